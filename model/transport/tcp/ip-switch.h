/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef IP_SWITCH_H
#define IP_SWITCH_H

#include "ns3/address.h"
#include "ns3/net-device.h"
#include "ns3/node.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/random-variable-stream.h"

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class NatPackets;

/**
 * @ingroup iot-ledger
 * @brief A store-and-forward switch of point-to-point links, aggregated to a node.
 *
 * The switch looks up a packet's IPv4 or IPv6 destination and forwards the packet to the port
 * behind which that address is, or to the uplink if it does not know the address. End nodes see it
 * like an Ethernet switch: it is no hop (the time to live stays), and each port has a queue (that
 * of its device). Each packet takes one binary search among the addresses. The switch takes
 * all that the node's devices receive, so the node needs no Internet stack.
 */
class IpSwitch : public Object
{
  public:
    static TypeId GetTypeId();

    IpSwitch();
    ~IpSwitch() override;

    /// Tells the switch that @p address (Ipv4Address or Ipv6Address) is behind @p port.
    void AddAddress(const Address& address, Ptr<NetDevice> port);

    /// Sets the port for unknown addresses. Without an uplink, packets to them are dropped.
    void SetUplink(Ptr<NetDevice> port);

    /// Says that the switch stands for a machine's loopback interface, which no NAT is on.
    void SetLoopback();

    /// Delays and loses packets of the link at @p port from now on, in both directions. Packets keep
    /// their order when the delay falls. @param loss share of packets @param random decides which
    void Degrade(Ptr<NetDevice> port, Time delay, double loss, Ptr<UniformRandomVariable> random);

  protected:
    void NotifyNewAggregate() override;
    void DoDispose() override;

  private:
    using Key = std::pair<uint64_t, uint64_t>; //!< an address as a number, its high half first
    using Ports = std::vector<std::pair<Key, Ptr<NetDevice>>>;

    struct Degradation
    {
        Time delay;
        double loss{0};
        Ptr<UniformRandomVariable> random;
        std::array<Time, 2> cleared; //!< when the last packet goes on: inward, outward
    };

    /// Calls @p next when a packet has passed the degradation of @p port, unless it is lost there.
    template <typename Next>
    bool Pass(const Ptr<NetDevice>& port, bool isOutward, Next next);

    static Key MakeKey(const uint8_t* bytes, std::size_t size);

    Ports::iterator Find(const Key& key); //!< @return where @p key is, or belongs

    void Listen(Ptr<NetDevice> port);
    bool PassNats(const Packet& packet); //!< @return whether this IPv4 packet goes on

    /// @param device that has received the packet; null: it comes from a NAT at this switch
    bool Forward(Ptr<NetDevice> device,
                 Ptr<const Packet> packet,
                 uint16_t protocol,
                 const Address& from);

    Ptr<Node> m_node;
    Ports m_ports; //!< in the order of their addresses
    Ptr<NetDevice> m_uplink;
    bool m_isLoopback{false};
    std::unique_ptr<NatPackets> m_nats; //!< null until a packet comes in a network with NATs
    std::map<uint32_t, Degradation> m_degradations; //!< by the port's number at the node
};

} // namespace iotledger
} // namespace ns3

#endif /* IP_SWITCH_H */
