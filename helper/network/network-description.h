/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NETWORK_DESCRIPTION_H
#define NETWORK_DESCRIPTION_H

#include "ns3/battery-spec.h"
#include "ns3/host-placement.h"
#include "ns3/link-nats.h"
#include "ns3/node-plan.h"
#include "ns3/packet-needs.h"
#include "ns3/result-row.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/// A group of nodes that have all of this in common: a row of nodes.csv. @ingroup iot-ledger
struct NodeDescription
{
    /// Numbers of nodes at equal distances.
    struct Numbers
    {
        uint64_t first;
        uint64_t last;
        uint64_t step;
    };

    const NodeSet* set{nullptr};  //!< that they belong to, with their role, tier and rhythm
    std::vector<Numbers> numbers; //!< of the nodes, ascending
    uint64_t count{0};

    std::string site; //!< empty: the topology has no sites
    const HostPlacement* host{nullptr};
    const BatterySpec* battery{nullptr}; //!< null: the host has none
    GeneralLink generalLink{GeneralLink::ACCESS};
    LinkDescription link;
    std::vector<std::size_t> linkEntries; //!< places in `network.links` of those that apply to them
    std::optional<NatDescription> nat;

    /// The MQTT broker that they connect to. 0: the node `broker`; 1: `broker1`, and so on.
    std::optional<uint32_t> broker;
    LedgerAccess ledger;

    std::string GetFirstName() const;
    std::string GetNames() const; //!< @return all of them in short, such as device[1-9/2,12]
};

/**
 * @ingroup iot-ledger
 * @brief What a scenario builds, worked out without simulating it.
 *
 * The parts of a run take each node's organization, broker, gateway and kind of link from here, and
 * the run stores the tables:
 *
 *     const NetworkDescription network(scenario.GetPoint());
 *     const Time delay = network.Get("device1").link.delay;
 *     network.MakeTables(1).at("nodes").Write("nodes.csv");
 *
 * Making it takes time in proportion to the nodes and the entries of the scenario. Besides its
 * groups, it keeps 4 B for each node.
 */
class NetworkDescription
{
  public:
    enum class Extent
    {
        NODES, //!< MakeTables then returns none
        NODES_AND_TABLES,
    };

    /// @param point without a sweep; it must outlive this
    explicit NetworkDescription(const ScenarioPoint& point,
                                Extent extent = Extent::NODES_AND_TABLES);

    NetworkDescription(const NetworkDescription&) = delete; //!< its groups point into it
    NetworkDescription& operator=(const NetworkDescription&) = delete;

    /// @return the groups, in the order of their first nodes in ScenarioPoint::GetNodeNames.
    const std::vector<NodeDescription>& GetGroups() const;

    /// @return the group of a node; null if the scenario has none of this name.
    const NodeDescription* Find(const std::string& node) const;

    const NodeDescription& Get(const std::string& node) const; //!< of a node that the scenario has

    const PacketNeeds& GetPacketNeeds() const;

    /// Adds a table, for Section::Describe. The section lists it in SectionDescription::tables.
    /// Further calls with the same type of rows add to the table.
    /// @param rows with a member `run`, which MakeTables sets. Their texts must outlive this
    template <typename Row>
    void AddRows(std::vector<Row> rows)
    {
        m_rows.push_back(
            {&Row::Describe(), [rows = std::move(rows)](CsvTable& table, uint64_t run) {
                 for (Row row : rows)
                 {
                     row.run = run;
                     AddRow(table, row);
                 }
             }});
    }

    /// @return nodes.csv and the tables that sections have added, by name without the extension.
    /// @param run number of the run; nothing: the tables get no rows
    std::map<std::string, CsvTable> MakeTables(std::optional<uint64_t> run) const;

  private:
    /// What one call of AddRows has added.
    struct Rows
    {
        const ResultTable* table;
        std::function<void(CsvTable& table, uint64_t run)> add;
    };

    void GroupNodes(const ScenarioPoint& point);

    NodePlan m_plan;
    std::vector<NodeDescription> m_groups;
    std::vector<std::vector<uint32_t>> m_places; //!< in m_groups, by NodeSet and index of the node
    std::vector<Rows> m_rows;
    PacketNeeds m_packetNeeds;
};

} // namespace iotledger
} // namespace ns3

#endif // NETWORK_DESCRIPTION_H
