/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SIMULATION_H
#define SIMULATION_H

#include "ns3/run-statistics.h"
#include "ns3/section-description.h"
#include "ns3/shared-network.h"
#include "ns3/simulation-part.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ChargeTable;
class NetworkWaits;
/**
 * @ingroup iot-ledger
 * @brief One run of a scenario: a network, and parts that live on it side by side.
 *
 * It ends when no part waits for anything any more, or when the scenario's `timeLimit` is over. The
 * parts decide what is simulated; this class knows no protocol.
 */
class Simulation
{
  public:
    /// @param partition the only one to simulate, if the run is cut. Then Advance goes on when
    /// nothing is awaited here, as the others may await something
    Simulation(const ScenarioPoint& scenario,
               uint64_t run,
               const RunTraces& traces,
               std::optional<uint32_t> partition = {});
    ~Simulation();

    /// Adds a part of the section whose turn it is. Its constructor gets the network and @p
    /// arguments.
    template <typename Part, typename... Arguments>
    void Add(Arguments&&... arguments)
    {
        auto part = std::make_unique<Part>(m_network, std::forward<Arguments>(arguments)...);
        m_parts.push_back({std::move(part), m_section});
    }

    /// @return the parts of a class that are added so far, by the names of their sections.
    template <typename Part>
    std::map<std::string, Part*> FindAll() const
    {
        std::map<std::string, Part*> found;
        for (const auto& [part, section] : m_parts)
        {
            if (auto* own = dynamic_cast<Part*>(part.get()))
            {
                found[section->name] = own;
            }
        }
        return found;
    }

    /// @return the only part of a class; null if none is added so far.
    template <typename Part>
    Part* Find() const
    {
        const auto found = FindAll<Part>();
        return found.empty() ? nullptr : found.begin()->second;
    }

    /// Makes the parts of the scenario's sections, and simulates. @param folder where the tables
    /// and traces go; it exists
    /// @throws RunError if a part came to no result, std::runtime_error if a file cannot be written
    RunStatistics Run(const std::string& folder);

    // Run in steps: Start, then Advance any number of times, then Finish.

    /// @throws ScenarioError if the scenario names a part that is not registered
    void Start(const std::string& folder);

    /// Simulates until a time, until Pause is called, or to the end. @return whether the run can go
    /// on
    bool Advance(Time until = Time::Max());

    void Pause(); //!< has Advance return, once the events that are due now have happened

    /// Ends the run where it is, and writes the tables. It throws what Run throws.
    RunStatistics Finish();

    SharedNetwork& GetNetwork();
    std::string GetAwaited() const; //!< @return in words, what all parts wait for

    /// Shows all applications of the nodes, and the other programs of the parts.
    void Visit(const SimulationPart::Visitor& visitor) const;

  private:
    /// ns-3's own state of a run. Its destructor clears that even after an exception, so that the
    /// process can run another simulation.
    struct World
    {
        World();
        ~World();
        void End();
    };

    /// A part and the section that has added it.
    struct Added
    {
        std::unique_ptr<SimulationPart> part;
        const SectionDescription* section;
    };

    void Connect();
    void WatchMachines();
    void StopIfDone() const; //!< stops the simulator if no part waits for anything

    std::vector<NodeRow> GetRows() const;
    void PauseAfter(Time delay);

    World m_world; //!< first, so that it is destroyed last
    SharedNetwork m_network;
    std::shared_ptr<NetworkWaits> m_networkWaits;
    std::unique_ptr<ChargeTable> m_charges;
    std::vector<Added> m_parts;
    const SectionDescription* m_section{nullptr}; //!< that adds its parts now
    std::string m_folder;
    EventId m_pause;
    bool m_isOver{false};
    std::unique_ptr<RunTracer> m_tracer; //!< outlives the programs and nodes that it watches
};

/**
 * @ingroup iot-ledger
 * @brief Makes a part for each run whose scenario has a section. It is a static object in the
 * source of the part, and may find the parts of the sections before its own:
 *
 *     const PartMaker TRAFFIC_PART("traffic", [](Simulation& simulation) {
 *         simulation.Add<TrafficPart>(simulation.Find<MqttPart>()->GetMqtt());
 *     });
 */
struct PartMaker
{
    PartMaker(const std::string& section, void (*make)(Simulation& simulation));
};

} // namespace iotledger
} // namespace ns3

#endif /* SIMULATION_H */
