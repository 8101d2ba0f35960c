/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CARRIER_NAT_H
#define CARRIER_NAT_H

#include "ns3/alarm.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace ns3
{
namespace iotledger
{

class NatPackets;

/**
 * @ingroup iot-ledger
 * @brief The NAT between one node and the rest of the network, which drops idle connections.
 *
 * Each TCP connection of the node has a Mapping. A mapping expires when no segment has passed in
 * either direction for the timeout, and no segment of that connection passes afterwards. The NAT is
 * at the switch end of the node's link. NatPackets applies it at packet level, FlowNat at message
 * level.
 *
 * The node's UDP socket has one mapping for all peers. Each datagram from the node renews it, and
 * datagrams to the node are dropped once the timeout has passed since.
 *
 * Source: RFC 5382, section 5: a NAT may abandon an idle connection, either silently or with a
 * reset to both ends. RFC 4787: the mapping and the filtering of UDP are endpoint-independent
 * (REQ-1 and REQ-8), and outbound datagrams refresh the mapping (section 4.3, REQ-6).
 * Left out: translation of addresses and ports, and filtering of TCP connections to the node.
 */
class CarrierNat
{
  public:
    /// What the NAT tells the ends of a connection whose mapping has expired.
    enum class Action
    {
        DROP,   //!< nothing
        REJECT, //!< it answers the node's next segment with a reset
        RESET,  //!< the same, and it sends a reset to both ends when the mapping expires
    };

    /// The time from the expiry of a mapping until the node has a new connection to the same peer.
    struct Outage
    {
        Time begin;
        Time end; //!< Time::Max(): it lasts
    };

    /// What the NAT knows of one connection. Destroying it ends the connection without an expiry.
    class Mapping
    {
      public:
        Mapping(CarrierNat& nat, uint32_t peer); //!< for a connection that is established now
        Mapping(const Mapping&) = delete;
        Mapping& operator=(const Mapping&) = delete;

        void Refresh(Time at); //!< @param at when a segment passes; now or later
        bool IsExpired() const;
        bool Rejects() const; //!< @return whether a segment from the node gets a reset now

        std::function<void()> resetNode; //!< sends the reset of Action::RESET; may be null
        std::function<void()> resetPeer; //!< likewise

      private:
        void Check(); //!< expires, or waits until it may

        CarrierNat& m_nat;
        uint32_t m_peer;
        uint64_t m_number; //!< among the node's connections to that peer, from 1
        Time m_lastSegment;
        Alarm m_check; //!< not set: the mapping has expired
    };

    using ExpiredCallback = std::function<void(uint32_t peer)>;

    /// Puts a node behind a NAT until Simulator::Destroy. Nodes are given by their ns-3 numbers.
    /// @param timeout more than zero @param expired is called when a connection's mapping has
    /// expired, and for the first datagram that an expired mapping drops
    static void Install(uint32_t node, Time timeout, Action action, ExpiredCallback expired);

    static bool IsUsed() //!< @return whether any node is behind a NAT
    {
        return !g_nats.empty();
    }

    static CarrierNat* Find(uint32_t node) //!< @return null: the node is behind none
    {
        return node < g_nats.size() ? g_nats[node].get() : nullptr;
    }

    CarrierNat(Time timeout, Action action, ExpiredCallback expired);

    /// @return the first outage towards @p peer that had not ended at @p time; null: there is none
    const Outage* FindOutage(uint32_t peer, Time time) const;

    void SetDatagramFiltering(bool isOn); //!< off: all datagrams pass, as with port forwarding

    /// Says how long the node has been silent when a datagram comes before it has sent any.
    void SetInitialSilence(Time silence);

    /// Applies the NATs of two nodes, if they have any, to a datagram that is sent now.
    /// @return whether it reaches @p to
    static bool PassDatagram(uint32_t from, uint32_t to);

  private:
    friend class NatPackets;

    struct Peer
    {
        uint64_t connections{0};
        std::vector<Outage> outages; //!< in order
    };

    static std::vector<std::unique_ptr<CarrierNat>> g_nats; //!< by node

    Time m_timeout;
    Action m_action;
    ExpiredCallback m_expired;
    std::map<uint32_t, Peer> m_peers;
    bool m_filtersDatagrams{true};
    Time m_initialSilence;
    std::optional<Time> m_lastDatagram;  //!< from the node
    bool m_hasDropped{false};            //!< a datagram to the node since then
    const NatPackets* m_switch{nullptr}; //!< where the NAT is; null until the node sends a packet
};

inline std::vector<std::unique_ptr<CarrierNat>> CarrierNat::g_nats; // it needs the complete class

} // namespace iotledger
} // namespace ns3

#endif // CARRIER_NAT_H
