/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PROGRAM_RESULTS_H
#define PROGRAM_RESULTS_H

#include "ns3/charge-table.h"
#include "ns3/connection-events.h"
#include "ns3/cost-rows.h"
#include "ns3/event-log.h"
#include "ns3/installation.h"
#include "ns3/load-recorder.h"
#include "ns3/mqtt-client.h"
#include "ns3/resource-recorder.h"
#include "ns3/run-statistics.h"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The recorders of the applications that helpers have installed. IotLedgerResultsHelper owns
 * it. Internal.
 */
class ProgramResults
{
  public:
    /// What has not ended after so long has failed [s]. Source: the default of MaxPerHopDelay in
    /// ns-3's FlowMonitor.
    static constexpr int64_t LOST_AFTER = 10;

    /// The messages, operations or transactions of one kind.
    struct Flow
    {
        std::vector<Time> latencies;            //!< of the successes and the mismatches
        uint64_t mismatches{0};                 //!< verifications that have found a forged key
        std::map<std::string, uint64_t> others; //!< counts, by what has become of them
    };

    using Flows = std::map<std::string, Flow>; //!< by name

    /// The recorders of MQTT, of key verification or of Fabric.
    struct System
    {
        virtual ~System() = default;
        virtual void Start() = 0; //!< all applications have been added

        /// Adds what the tables would say if Finish were called now, and changes nothing.
        virtual void AddTo(Flows& flows, Time lostBefore) = 0;

        /// Ends the recording, and leaves the simulation as it is.
        /// @param lostBefore what began earlier and has not ended has failed
        /// @return how many operations are under way, and so have no row
        virtual uint64_t Finish(Time lostBefore) = 0;

        virtual void Write(const std::string& folder) const = 0;
    };

    ProgramResults();

    /// @return the recorders of one class, which the first call makes.
    template <typename Recorders>
    Recorders& Get()
    {
        for (const auto& system : m_systems)
        {
            if (auto* own = dynamic_cast<Recorders*>(system.get()))
            {
                return *own;
            }
        }
        m_systems.push_back(std::make_unique<Recorders>(*this));
        return static_cast<Recorders&>(*m_systems.back());
    }

    /// @return what Watch needs of an application, which its caller may complete.
    static ResourceRecorder::Source MakeSource(const Installation& installation);

    /// Gives an application its rows in nodes.csv, resources.csv and load.csv.
    /// @param section of a scenario that has such applications
    void Watch(const Ptr<Installation>& installation,
               const std::string& section,
               const ResourceRecorder::Source& source);

    /// Has @p describe say what a started application waits for; an empty text means nothing. Of
    /// several waits of one application, the first is reported.
    void WatchWait(const Ptr<Installation>& installation, std::function<std::string()> describe);

    /// Records the connections of an application's @p client, and its wait for one.
    void WatchConnection(const Ptr<Installation>& installation, Ptr<MqttClient> client);

    /// Lists a profile or a built-in cost model in profiles.csv.
    /// @param row without a profile for a built-in one @param name under which a run has its digest
    void AddCosts(ProfileRow row, const std::string& name = "");

    /// Notes where a profile comes from. @param key of a scenario that would name it
    /// @param profile the name of a bundled one, or a path
    void NameProfile(const std::string& key, const std::string& profile);

    /// @return the profiles that NameProfile has noted, by key.
    const std::map<std::string, std::string>& GetProfiles() const;

    void Start();
    Flows GetFlows() const; //!< so far, or when the recording ended

    /// @return likewise, a line for each thing that applications wait for, with their names.
    std::vector<std::string> DescribeWaits() const;

    /// Ends the recording. It ends the program if the simulation has gone on since the last call.
    RunStatistics Write(const std::string& folder);

    uint64_t run;
    EventLog events;
    ConnectionEvents connections{events};
    Ptr<ResourceRecorder> resources;
    LoadRecorder load;
    std::vector<std::string> warnings; //!< that the helpers gave when they installed

  private:
    /// An application that Watch has added.
    struct Watched
    {
        Ptr<Installation> installation;
        std::string section;
        bool isServer;
        std::string profile; //!< the name or path of its host profile
    };

    void PlanEnd();
    void CheckIsRecorded() const;
    void Finish(); //!< only the first call has an effect
    CsvTable MakeNodes() const;

    std::vector<std::unique_ptr<System>> m_systems;
    std::vector<Watched> m_watched;
    std::set<std::string> m_names;                                    //!< of these
    std::multimap<std::string, std::function<std::string()>> m_waits; //!< by name
    std::vector<ProfileRow> m_costs;
    ChargeTable m_charges;
    std::map<std::string, std::string> m_digests; //!< by name
    const CsvTable* m_load{nullptr};              //!< null until Finish
    std::map<std::string, std::string> m_profiles;
    Time m_end;                           //!< of the recording, after Finish
    uint64_t m_underWay{0};               //!< operations at that time
    Flows m_lastFlows;                    //!< at that time
    std::vector<std::string> m_lastWaits; //!< at that time
    bool m_isCutShort{false};             //!< Write has ended it, and no stop time
};

/// @return the value of an attribute that is a TimeValue, a StringValue or the like. Internal.
template <typename Value>
auto
ReadAttribute(const ObjectBase& object, const std::string& name)
{
    Value value;
    object.GetAttribute(name, value);
    return value.Get();
}

} // namespace iotledger
} // namespace ns3

#endif /* PROGRAM_RESULTS_H */
