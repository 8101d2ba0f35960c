/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PACKET_NEEDS_H
#define PACKET_NEEDS_H

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class NetworkDescription;
class ScenarioPoint;
struct NodeDescription;

/**
 * @brief Which TCP connections are simulated with packets although their `fidelity` is message,
 * because message level would make them too fast. Internal.
 *
 * A connection needs packets
 * - if its way loses more than MOST_LOSS of the packets, on the links of both ends and the trunks
 *   together, with every `degrade` fault that the scenario lists for them;
 * - if an end's link has a duty cycle or very different rates in its two directions, since message
 *   level's acknowledgments take no time on a link;
 * - if an end's NAT may drop it silently, since the time until TCP gives up depends on its exact
 *   estimate of the round trip.
 *
 * `network.autoPackets: false` turns this off. Datagrams never need packets.
 */
class PacketNeeds
{
  public:
    /// The share of lost packets up to which the mean and the 95th percentile of latency agree
    /// within 4 % at both levels. At 5 %, message level halves the percentile (doc/network.rst).
    static constexpr double MOST_LOSS = 0.01;

    /// @return false if no connection can need packets, without describing the network.
    static bool ArePossible(const ScenarioPoint& point);

    /// @return whether message level is wrong with this share of lost packets. It is right if all
    /// are lost, which is an outage.
    static bool IsTooLossy(double loss);

    PacketNeeds() = default; //!< no connection needs packets

    /// @param network has its groups, and outlives this
    PacketNeeds(const ScenarioPoint& point, const NetworkDescription& network);

    bool IsEmpty() const; //!< @return whether no connection needs packets

    /// @return whether a connection of some of these nodes may need packets.
    bool Includes(const NodeDescription& nodes) const;

    bool Includes(const std::string& node) const; //!< the same for one node

    /// @return whether a connection between two nodes needs packets.
    /// @param trunks the number of links between switches on its way
    bool Includes(const std::string& one, const std::string& other, uint32_t trunks) const;

  private:
    /// Some links of a connection.
    struct Stretch
    {
        double survival{1};    //!< share of the packets that they do not lose
        bool isSpecial{false}; //!< one of them needs packets, whatever the loss

        Stretch operator+(const Stretch& other) const; //!< @return both, one after the other
        void KeepWorse(const Stretch& other);          //!< in each respect
        bool NeedsPackets() const;
    };

    /// What is known of a NodeDescription.
    struct Group
    {
        Stretch link;            //!< without faults
        double faultSurvival{1}; //!< of its worst node
        Stretch beyond;          //!< the worst rest of a connection, behind the link
        bool hasPartner{false};  //!< with which its connections are at message level otherwise

        Stretch GetWorstLink() const;
    };

    void ReadFaults(const ScenarioPoint& point);
    void FindPartners(const ScenarioPoint& point);

    std::size_t GetPlace(const NodeDescription& nodes) const; //!< @return in m_groups
    Stretch GetLink(const std::string& node, const NodeDescription& nodes) const;
    Stretch GetTrunks(const NodeDescription& one,
                      const NodeDescription& other,
                      uint32_t count) const;

    const NetworkDescription* m_network{nullptr};
    std::vector<Group> m_groups; //!< as in the description; empty: no connection needs packets
    double m_trunkSurvival{1};

    // The share of the packets that `degrade` faults do not lose, by the name of a node or a site.
    std::map<std::string, double> m_nodeFaults;
    std::map<std::string, double> m_siteFaults;
};

} // namespace iotledger
} // namespace ns3

#endif // PACKET_NEEDS_H
