/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NETWORK_BUILDER_H
#define NETWORK_BUILDER_H

#include "ns3/flow-network.h"
#include "ns3/internet-stack-helper.h"
#include "ns3/net-device-container.h"
#include "ns3/node-container.h"
#include "ns3/point-to-point-channel.h"
#include "ns3/point-to-point-net-device.h"

#include <cstdint>
#include <functional>
#include <vector>

namespace ns3
{

namespace iotledger
{

/// The link of a node to its machine's loopback interface, at packet level. @ingroup iot-ledger
class LoopbackChannel : public PointToPointChannel
{
};

/**
 * @ingroup iot-ledger
 * @brief Makes the switches and links that a NetworkTopology decides on.
 *
 * Switches have numbers, from 0. The queues of switch ports hold the given number of packets and
 * drop what comes beyond; an end node's own queue is unbounded.
 */
class NetworkBuilder
{
  public:
    using LinkSpec = FlowNetwork::LinkSpec; //!< the properties of a link

    virtual ~NetworkBuilder() = default;

    virtual uint32_t AddSwitch() = 0; //!< @return its number

    /// Links two switches. Each knows what is attached to the other.
    virtual void Join(uint32_t a, uint32_t b, const LinkSpec& link, uint32_t queue) = 0;

    /// Links @p access to @p core, likewise; what @p access does not know is behind @p core.
    virtual void JoinUplink(uint32_t access,
                            uint32_t core,
                            const LinkSpec& link,
                            uint32_t queue) = 0;

    /// Links an end node to a switch, and gives it its address.
    virtual void Attach(Ptr<Node> endNode, uint32_t at, const LinkSpec& link, uint32_t queue) = 0;

    /// Gives attached end nodes a second link each, in their order, over which they reach one
    /// another.
    virtual void AddLoopback(const NodeContainer& endNodes, const LinkSpec& link) = 0;

    /// Pins the random streams of packet loss. @return how many were taken.
    virtual int64_t AssignStreams(int64_t stream) = 0;

    /// @param direction as FlowNetwork::GetLoad has it. By packets, ask before it has carried 4 GB
    /// more
    virtual ResourceLoad GetLoad(std::size_t /* direction */)
    {
        return {};
    }

    /// @return of the packets or trains of a direction; see GetLoad.
    virtual QueueTotals GetTotals(std::size_t /* direction */) const
    {
        return {};
    }

    /// Replaces the degradation of the n-th link, from 0. @param random draws the packets' losses
    virtual void Degrade(std::size_t /* link */,
                         const DegradationTimeline& /* timeline */,
                         Ptr<UniformRandomVariable> /* random */)
    {
    }

    const NodeContainer& GetSwitches() const; //!< @return those that are nodes

  protected:
    NodeContainer m_switches;
};

/**
 * @ingroup iot-ledger
 * @brief Builds a network of devices, over which packets travel.
 *
 * End nodes get an Internet stack: IPv4, and TCP with an index of connections. Switches need none.
 */
class PacketNetworkBuilder : public NetworkBuilder
{
  public:
    explicit PacketNetworkBuilder(uint16_t mtu); //!< @param mtu of all links [B]

    uint32_t AddSwitch() override;
    void Join(uint32_t a, uint32_t b, const LinkSpec& link, uint32_t queue) override;
    void JoinUplink(uint32_t access, uint32_t core, const LinkSpec& link, uint32_t queue) override;
    void Attach(Ptr<Node> endNode, uint32_t at, const LinkSpec& link, uint32_t queue) override;
    void AddLoopback(const NodeContainer& endNodes, const LinkSpec& link) override;
    int64_t AssignStreams(int64_t stream) override;

    ResourceLoad GetLoad(std::size_t direction) override;
    QueueTotals GetTotals(std::size_t direction) const override;
    void Degrade(std::size_t link,
                 const DegradationTimeline& timeline,
                 Ptr<UniformRandomVariable> random) override;

    /// Has both ends of the links of @p endNode drop every packet that arrives, or no longer.
    void SetLinkUp(Ptr<Node> endNode, bool isUp);

  private:
    /// The way from another switch to this one.
    struct Trunk
    {
        uint32_t to;         //!< the other one
        Ptr<NetDevice> port; //!< there, to this one
        bool isUplink;       //!< the other one's: it needs no addresses of what is here
    };

    /// The sending end of a direction.
    struct Port
    {
        PointToPointNetDevice* device; //!< its node owns it, so that Simulator::Destroy frees it
        DataRate rate;
        uint64_t sent{0}; //!< [B] when GetLoad last looked; ns-3's queues count in 32 bits
        std::optional<DegradationTimeline> timeline{}; //!< none: it has never been degraded
        Time busy{}; //!< with a timeline: for all packets that it has begun to send
        Time free{}; //!< likewise: when the last of them has left
    };

    /// Sets the rate of a degraded port for the packet that it begins to send. @param size [B]
    static void Pace(Port& port, uint32_t size);

    NetDeviceContainer MakeLink(Ptr<Node> a,
                                uint32_t queueA,
                                Ptr<Node> b,
                                uint32_t queueB,
                                const LinkSpec& link);
    Ptr<PointToPointNetDevice> MakePort(Ptr<Node> node, uint32_t queue, const LinkSpec& link);

    uint16_t m_mtu;
    InternetStackHelper m_internet;
    std::vector<Port> m_ports;
    std::vector<std::vector<Trunk>> m_trunks; //!< of each switch
    NetDeviceContainer m_lossy;               //!< devices with a loss model, in order of creation
};

/**
 * @ingroup iot-ledger
 * @brief Builds a FlowNetwork, over which messages travel as a whole.
 *
 * Some nodes may have packets beside: an Internet stack, and a device whose packets go over the
 * FlowNetwork, too.
 */
class FlowNetworkBuilder : public NetworkBuilder
{
  public:
    using NodeFilter = std::function<bool(Ptr<Node>)>;

    /// @param hasPackets which nodes have packets; null: none @param mtu of their links [B]
    FlowNetworkBuilder(Ptr<FlowNetwork> flows, NodeFilter hasPackets, uint16_t mtu);

    uint32_t AddSwitch() override;
    void Join(uint32_t a, uint32_t b, const LinkSpec& link, uint32_t queue) override;
    void JoinUplink(uint32_t access, uint32_t core, const LinkSpec& link, uint32_t queue) override;
    void Attach(Ptr<Node> endNode, uint32_t at, const LinkSpec& link, uint32_t queue) override;
    void AddLoopback(const NodeContainer& endNodes, const LinkSpec& link) override;
    int64_t AssignStreams(int64_t stream) override;

    ResourceLoad GetLoad(std::size_t direction) override;
    QueueTotals GetTotals(std::size_t direction) const override;
    void Degrade(std::size_t link,
                 const DegradationTimeline& timeline,
                 Ptr<UniformRandomVariable> random) override;

  private:
    Ptr<FlowNetwork> m_flows;
    NodeFilter m_hasPackets;
    uint16_t m_mtu;
    InternetStackHelper m_internet;
};

} // namespace iotledger
} // namespace ns3

#endif /* NETWORK_BUILDER_H */
