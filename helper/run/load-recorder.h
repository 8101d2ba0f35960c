/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LOAD_RECORDER_H
#define LOAD_RECORDER_H

#include "ns3/csv-table.h"
#include "ns3/network-topology.h"
#include "ns3/resource-load.h"
#include "ns3/resource-recorder.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class WaitRecorder;
struct LoadRow;

/**
 * @ingroup iot-ledger
 * @brief Samples how full the cores, threads, disks, links and queues of a run are, for load.csv.
 *
 * Things of one kind whose nodes have one role are a group, such as the cores of all peers. A row
 * names the member that was busy for the greatest share of the time since the group's last sample,
 * and the member at which work waits longest now. A group that was idle has no row.
 *
 * Members may take turns, so the mean of these shares can exceed that of every member. Therefore a
 * row also names the member that has been busy for longest since the period began, see BeginPeriod.
 *
 * So that sampling costs little, samples become rarer as the run goes on: a sample covers the
 * interval, or a 256th of the time so far if that is longer. Of a group of more than 64 it covers a
 * 16th, and a second for each 10,000 members at least.
 */
class LoadRecorder
{
  public:
    explicit LoadRecorder(uint64_t run);

    /// Watches a queue of a program. @param kind as load.csv names it
    void Watch(const std::string& kind,
               const std::string& node,
               const std::string& role,
               std::function<Time()> getWait);

    /// Watches a program that is busy for a part of the time. @param getBusy returns that time
    void WatchBusyTime(const std::string& kind,
                       const std::string& node,
                       const std::string& role,
                       std::function<Time()> getBusy);

    /// Watches something that is busy for a part of the time and has a queue.
    void WatchLoad(const std::string& kind,
                   const std::string& node,
                   const std::string& role,
                   std::function<ResourceLoad()> getLoad);

    /// The same for a queue whose items need not be operations of a flow, which have their own
    /// rows. @param getTotals counts an arrival when it leaves the queue
    void WatchDepartures(const std::string& kind,
                         const std::string& node,
                         const std::string& role,
                         std::function<ResourceLoad()> getLoad,
                         std::function<QueueTotals()> getTotals);

    /// Watches the machines and links of all that @p resources watches, and the links between
    /// switches. Both must outlive the sampling.
    void Start(const ResourceRecorder& resources, NetworkTopology& topology, Time interval);
    void Start(const ResourceRecorder& resources, Time interval); //!< the same without links
    void StopSamplingAt(Time end); //!< so that a simulation can run out of events

    void BeginPeriod(); //!< ends the samples of all groups, and counts their busy times from zero

    /// Has a period begin now and another after @p warmUp, and samples end after @p duration.
    void BeginLoad(Time warmUp, Time duration);

    const CsvTable& Finish(); //!< adds the last rows: the run ends now

    WaitRecorder& GetWaits(); //!< which has the same machines, links and periods

  private:
    /// What a group has of each member.
    struct Gauge
    {
        const std::string* name;
        std::size_t number; //!< what the group's `read` gets
        int64_t busy{0};    //!< [ns] at the last sample
        int64_t before{0};  //!< [ns] when the period began
    };

    /// The items that have passed a member of a group.
    struct Counter
    {
        std::function<QueueTotals()> read;
        uint64_t departures{0}; //!< at the last sample
        uint64_t drops{0};      //!< at the last sample
    };

    struct Group
    {
        std::function<ResourceLoad(std::size_t)> read;
        std::vector<Gauge> gauges;
        Time since;                      //!< its last sample
        std::vector<Counter> counters{}; //!< none, or one for each gauge
    };

    void Add(const std::string& kind,
             const std::string& role,
             const std::string& name,
             std::size_t number,
             const std::function<ResourceLoad(std::size_t)>& read);
    void WatchMachines();
    void WatchLinks(NetworkTopology& topology);
    /// Has the WaitRecorder watch all groups of a kind.
    void WatchWaits(const std::string& kind,
                    const std::string& key,
                    const std::function<QueueTotals(std::size_t)>& read);
    ResourceLoad ReadThreads(std::size_t source);
    void Sample();
    void SampleAll(); //!< whether or not a group is due
    void AddRow(const std::string& kind, const std::string& role, Group& group);

    /// Samples a group's counters. @param node the name of the gauge that @p row is about
    static void Count(Group& group, const std::string* node, LoadRow& row);

    uint64_t m_run;
    Time m_interval;
    Time m_end{Time::Max()};     //!< of the sampling
    Time m_period;               //!< when it began
    Time m_sampled;              //!< when samples were last due; a later group begins then
    std::set<Time> m_boundaries; //!< the times for which SampleAll is scheduled
    CsvTable m_table;
    std::shared_ptr<WaitRecorder> m_waits;
    std::map<std::pair<std::string, std::string>, Group> m_groups; //!< by kind and role
    std::vector<const ResourceRecorder::Source*> m_sources;
    std::deque<std::string> m_names;                      //!< that no source has
    std::vector<std::function<ResourceLoad()>> m_watched; //!< by WatchLoad

    /// Of the strands of a node.
    struct Threads
    {
        std::vector<std::vector<Time>> busy; //!< at the last sample, by executor and strand
        Time fullest; //!< the sum over all samples of what the fullest one was busy
        std::vector<std::vector<Time>> before; //!< `busy` when the period began
        Time top;                              //!< the longest that one strand was busy since then
    };

    std::vector<Threads> m_threads; //!< by source
};

} // namespace iotledger
} // namespace ns3

#endif // LOAD_RECORDER_H
