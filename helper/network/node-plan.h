/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NODE_PLAN_H
#define NODE_PLAN_H

#include "ns3/access-links.h"
#include "ns3/node-selection.h"
#include "ns3/section-description.h"
#include "ns3/work-rhythm.h"

#include <compare>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioFields;
class ScenarioPoint;

/// The names of nodes that differ only in their numbers, such as peer1.org1 and peer2.org1.
/// @ingroup iot-ledger
struct NodeNames
{
    std::string stem; //!< without digits
    uint64_t count{1};
    uint64_t first{1};    //!< number of the first node; 0: it is a single node without a number
    std::string suffix{}; //!< empty, or with its dot

    /// @return the names of @p count nodes, from the one named @p first on.
    static NodeNames From(const std::string& first, uint64_t count = 1);

    std::string Get(uint64_t index) const; //!< @param index of the node, from 0
};

/// How a node takes part in the ledger. All fields are empty if it does not. @ingroup iot-ledger
struct LedgerAccess
{
    std::vector<std::string> organizations{}; //!< that it has an identity of
    std::string
        gateway{}; //!< the MQTT gateway that calls the ledger for it, and has its identities

    /// By organization, the peer whose gateway service the node calls. An MQTT gateway has one for
    /// each organization of its devices, too.
    std::map<std::string, std::string> peers{};

    auto operator<=>(const LedgerAccess&) const = default;
};

/// The nodes that one place in a scenario asks for. @ingroup iot-ledger
struct NodeSet
{
    std::string role; //!< as in resources.csv; no two sections have the same
    std::string key;  //!< of that place, such as traffic.publishers[1], devices.meter or mqtt
    NodeNames names;
    NodeTier tier{NodeTier::CLIENT};
    bool hasTrunk{false}; //!< `network.trunk` describes their links, not `network.link`
    WorkRhythm rhythm{};

    // Section::Assign sets the following.

    /// Returns NodeDescription::broker of a node, by its index. Null: no node has one.
    std::function<std::optional<uint32_t>(uint64_t index)> findBroker{};
    std::vector<LedgerAccess> access{}; //!< of each node; empty: they do not use the ledger
    Time addedDelay{};                  //!< of their links, by a cost profile; may be negative

    std::optional<uint32_t> chosenBroker{}; //!< see ReadBrokerChoice
    bool isDevice{false}; //!< unless the scenario says otherwise, they compute on a board
};

/// @return the broker that the field `broker` of a group names, as NodeDescription::broker; nothing
/// if the group has no such field. @throws ScenarioError @ingroup iot-ledger
std::optional<uint32_t> ReadBrokerChoice(const ScenarioPoint& point,
                                         const ScenarioFields& group,
                                         const std::string& field = "broker");

/// @return the node's name of a NodeDescription::broker. @ingroup iot-ledger
std::string NameBroker(uint32_t number);

/// @return the key of an entry of a list, such as traffic.publishers[0]. @ingroup iot-ledger
std::string NameListEntry(const std::string& list, std::size_t place);

/**
 * @ingroup iot-ledger
 * @brief The nodes that the sections of a scenario ask for, and the servers that they connect to.
 *
 * A section declares its nodes in Section::Read, and connects them in Section::Assign. Brokers and
 * peers get their clients round-robin, in the order of these calls:
 *
 *     NodePlan::Declare(point, {"reader", "storage.queue.readers", {"reader", 3}});
 *     ...
 *     plan.AssignLedgerClients("reader");
 *
 * NetworkDescription adds what depends on a node's name: its site, host and link.
 */
class NodePlan
{
  public:
    /// A Wi-Fi cell.
    struct Cell
    {
        NodeSelection nodes;
        LinkDescription link; //!< of each of its stations
    };

    /// Adds nodes to a scenario. A set without nodes is left out.
    static void Declare(ScenarioPoint& point, NodeSet nodes);

    const std::vector<NodeSet>& GetSets() const; //!< in the order of ScenarioPoint::GetNodeNames

    /// @return the places in GetSets of the sets of a role, in their order.
    const std::vector<std::size_t>& FindRole(const std::string& role) const;

    /// @return the place in GetSets of a node's set, and the node's index in that set; nothing if
    /// the scenario has no such node.
    std::optional<std::pair<std::size_t, uint64_t>> Locate(const std::string& node) const;

    const NodeSet* Find(const std::string& node) const; //!< @return null: there is no such node

    const std::vector<Cell>& GetCells() const; //!< the first that matches a node holds

    // For Section::Assign.

    std::vector<NodeSet*> Edit(const std::string& role); //!< @return the sets of a role

    /// Has AssignBrokers keep a client at its site, if a broker is there.
    /// @param sites the first selection that matches a node is its site
    void PreferLocalBrokers(NodeIndex sites);

    /// Gives them their chosen broker, or else makes them the next clients of the brokers.
    void AssignBrokers(NodeSet& nodes);
    void AssignBrokers(const std::string& role); //!< does so for all sets of a role

    /// Adds an organization of the ledger, after the others. @param peers their names, at least one
    void AddOrganization(const std::string& name, std::vector<std::string> peers);

    /// Gives each node an identity of each of @p organizations. If there are none, it gets one of
    /// the organization whose turn it is. @param turn of the first node, from 0
    void AssignIdentities(NodeSet& nodes,
                          const std::vector<std::string>& organizations,
                          uint64_t turn) const;

    /// Connects a node to the next peer of an organization, unless it has a peer there.
    void AssignPeer(LedgerAccess& access, const std::string& organization);

    /// Connects each node to a peer of each organization that it has an identity of.
    void AssignPeers(NodeSet& nodes);

    /// Gives each node one identity, and a peer. @param organization empty: all in turn
    /// @param turn of the first node, from 0
    void AssignLedgerClients(NodeSet& nodes, const std::string& organization, uint64_t turn);

    /// Does so for the nodes of a role, whose numbers say whose turn it is.
    void AssignLedgerClients(const std::string& role);

    void AddCell(Cell cell);

  private:
    /// The peers of an organization.
    struct Peers
    {
        std::vector<std::string> names;
        uint64_t clients{0}; //!< that they have so far
    };

    /// The brokers that share the clients of a site: its bridged ones, or else the main broker.
    struct LocalBrokers
    {
        std::vector<uint32_t> numbers;
        uint64_t clients{0}; //!< that they have so far
    };

    uint64_t CountBridgedBrokers() const;

    std::vector<NodeSet> m_sets;
    std::map<std::string, std::vector<std::size_t>> m_roles; //!< places in m_sets

    /// Places in m_sets, by stem, suffix and first number.
    std::map<std::tuple<std::string, std::string, uint64_t>, std::size_t> m_places;

    uint64_t m_mqttClients{0}; //!< so far, without those of m_localBrokers
    NodeIndex m_sites;
    std::map<std::size_t, LocalBrokers> m_localBrokers; //!< by site
    std::vector<std::string> m_organizations;
    std::map<std::string, Peers> m_peers; //!< by organization
    std::vector<Cell> m_cells;
};

/// @return the highest number of a broker, bridged or remote. @ingroup iot-ledger
uint32_t GetLastBroker(const ScenarioFields& scenario);

} // namespace iotledger
} // namespace ns3

#endif // NODE_PLAN_H
