/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RESOURCE_RECORDER_H
#define RESOURCE_RECORDER_H

#include "ns3/csv-table.h"
#include "ns3/data-rate.h"
#include "ns3/disk-account.h"
#include "ns3/flow-network.h"
#include "ns3/host.h"
#include "ns3/node.h"
#include "ns3/nstime.h"
#include "ns3/object.h"

#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class EnergyMeter;
struct Machine;

/**
 * @ingroup iot-ledger
 * @brief Samples what nodes use of their machines and links, for resources.csv.
 *
 * A row covers the time since the node's last row. It has the share of its host's cores that was
 * busy, with all programs on the host; the bytes that its links received and sent, link headers
 * included; the bytes of memory in use at the end of that time; and its joules, if it has an
 * EnergyMeter. Servers are sampled every Interval, and all nodes at the end of the run.
 *
 * After the first SEPARATE_SAMPLES samples, successive ones in which all servers were idle share one
 * row for each server. So the table of a long run grows with what happens, and loses nothing.
 */
class ResourceRecorder : public Object
{
  public:
    /// What is watched: a node, or a program on one.
    struct Source
    {
        Ptr<Node> node; //!< connected before; null: another source counts the bytes of its links
        std::string name;
        std::string role;
        std::string hostName;
        Ptr<Host> host;
        std::function<uint64_t()> memory;     //!< [B] in use now
        bool isSampled{false};                //!< every Interval, not only at the end
        std::vector<Ptr<Executor>> processes; //!< whose core-time the row has; may be none
        Ptr<DiskAccount> disk;                //!< null: it uses none
        DataRate sending{0};                  //!< steadily, beside what the links count
        DataRate writing{0};                  //!< steadily, beside what the disk counts

        /// @return a node on a machine that uses no memory, and has one row at the end.
        static Source Of(Ptr<Node> node,
                         const std::string& name,
                         const std::string& role,
                         const Machine& machine);
    };

    static constexpr uint64_t SEPARATE_SAMPLES = 3600; //!< an hour, by default

    static TypeId GetTypeId();

    ResourceRecorder();

    void SetRun(uint64_t run);

    /// Gives a node its meter. @return null: it has no figures of energy
    using MeterMaker = std::function<std::shared_ptr<EnergyMeter>(const Source&)>;

    void SetMeterMaker(MeterMaker make); //!< for the nodes that are watched from now on

    /// Has the bytes of links counted by @p flows, over which all travels.
    void SetFlowNetwork(Ptr<FlowNetwork> flows);

    void Watch(const Source& source);
    std::vector<const Source*> GetSources() const; //!< they last as long as the recorder

    /// Adds the last row of every node: the run ends now.
    void Finish();

    const CsvTable& GetTable() const;

  protected:
    void DoDispose() override;

  private:
    /// What a node has used since the run began.
    struct Reading
    {
        Time time;
        Time busy;                    //!< Host::GetBusyTime
        Time process;                 //!< busy time of the processes
        uint64_t written{0};          //!< [B] to the disk
        uint64_t read{0};             //!< [B] from the disk
        FlowNetwork::Traffic traffic; //!< of its links
    };

    struct Watched
    {
        Source source;
        Reading last;                       //!< at the last sample
        FlowNetwork::Traffic packets;       //!< of its links until now, without a flow network
        std::shared_ptr<EnergyMeter> meter; //!< null: its joules are not known
    };

    struct Row;
    struct Server;

    Reading Read(const Watched& node) const;
    Row TakeRow(Watched& node) const; //!< @return what it used since its last sample
    static uint64_t CountBytes(DataRate rate, Time from, Time until);
    void Sample();
    void AddRow(const Source& source, const Row& row);
    void AddIdleRows();

    uint64_t m_run{0};
    Time m_interval;
    uint64_t m_samples{0};
    CsvTable m_table;
    MeterMaker m_makeMeter;
    Ptr<FlowNetwork> m_flows;    //!< null: packets travel
    std::deque<Watched> m_nodes; //!< callbacks point into it: a deque leaves its elements in place
    std::vector<std::shared_ptr<Server>> m_servers; //!< those of m_nodes that are sampled
};

} // namespace iotledger
} // namespace ns3

#endif /* RESOURCE_RECORDER_H */
