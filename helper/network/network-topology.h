/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NETWORK_TOPOLOGY_H
#define NETWORK_TOPOLOGY_H

#include "ns3/address.h"
#include "ns3/data-rate.h"
#include "ns3/flow-network.h"
#include "ns3/network-builder.h"
#include "ns3/node-container.h"
#include "ns3/nstime.h"
#include "ns3/object.h"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Connects servers and devices by links and switches, and gives them addresses.
 *
 * Every end node has one link, to a switch; the subclass decides how the switches are connected.
 * The Link… attributes describe the link of a device, the Trunk… attributes the link of a server
 * and those between switches. The default trunk delay is zero, so that in a star or a tree the
 * one-way delay between a device and a server is that of the device's link.
 *
 * End nodes get an Internet stack (IPv4, TCP with an index of connections) and an address of
 * 10.0.0.0/8; switches need neither. An end node's own queue is unbounded, as an operating system
 * holds back a sender whose link is busy; a switch drops what its port's queue has no room for.
 *
 * With a FlowNetwork there are no devices, stacks and packets, but for the nodes that are to have
 * them: the network works out when messages arrive.
 *
 *     auto topology = CreateObject<StarTopology>();
 *     topology->SetAttribute("LinkDelay", TimeValue(MilliSeconds(20)));
 *     topology->Build(NodeContainer(broker), devices);
 *     const Address remote = topology->GetSocketAddress(broker, 1883);
 */
class NetworkTopology : public Object
{
  public:
    using LinkSpec = FlowNetwork::LinkSpec; //!< the properties of a link

    /// Changes @p link, which has the properties that the attributes give the link of @p endNode.
    using LinkAdjuster = std::function<void(Ptr<Node> endNode, LinkSpec& link)>;

    static TypeId GetTypeId();

    void SetLinkAdjuster(LinkAdjuster adjuster);

    using NodeFilter = FlowNetworkBuilder::NodeFilter;

    /// Has messages travel without packets. Call it before Build.
    /// @param hasPackets which nodes have packets beside; null: none
    void SetFlowNetwork(Ptr<FlowNetwork> flows, NodeFilter hasPackets = nullptr);

    /// Connects @p servers and @p devices, which have no Internet stack yet.
    void Build(const NodeContainer& servers, const NodeContainer& devices);

    /// Has @p endNodes, which run on one machine, reach one another over a second link each. What
    /// happens to a node's link, by SetLinkUp or Degrade, also happens to this one, but GetLinks
    /// does not list it. Call it after Build.
    void AddLoopback(const NodeContainer& endNodes, const LinkSpec& link);

    /// Takes the link of @p endNode down or up again. While it is down it carries nothing in either
    /// direction, and no node is told: TCP retransmits and gives up, and keep-alives expire. Call
    /// it after Build.
    void SetLinkUp(Ptr<Node> endNode, bool isUp);

    /// @return whether the links between two end nodes carry anything: none is down, and none is
    /// degraded so that it loses every packet. @param a, b the nodes' ids
    bool Connects(uint32_t a, uint32_t b) const;

    /// @return the network-layer address of an end node. Before Build, its IP stack is asked.
    Address GetAddress(Ptr<Node> endNode) const;

    /// @return address and port, as a socket connects to it.
    Address GetSocketAddress(Ptr<Node> endNode, uint16_t port) const;

    /// @return the switches made.
    const NodeContainer& GetSwitches() const;

    /// A link from an end node, or from a switch, to a switch.
    struct Link
    {
        uint32_t from; //!< the id of the end node, or the number of the switch
        uint32_t to;
        bool isTrunk; //!< it joins two switches
        Time delay{}; //!< one way
    };

    const std::vector<Link>& GetLinks() const;

    /// @param link its place in GetLinks @param isBack from the switch `to`, not towards it
    ResourceLoad GetLoad(std::size_t link, bool isBack);
    QueueTotals GetTotals(std::size_t link, bool isBack) const; //!< see GetLoad

    /// Replaces the degradations of a link from now on. Packets keep their order.
    /// @param link its place in GetLinks @param random draws the losses at packet level
    void Degrade(std::size_t link,
                 const DegradationTimeline& timeline,
                 Ptr<UniformRandomVariable> random);

    /// Pins the random streams of packet loss. @return how many were taken.
    int64_t AssignStreams(int64_t stream);

  protected:
    void DoDispose() override;

    using Switch = uint32_t; //!< number of a switch

    /// Makes the switches (AddSwitch, then Join) and attaches every end node to one (Attach…).
    virtual void DoBuild(const NodeContainer& servers, const NodeContainer& devices) = 0;

    Switch AddSwitch();
    void AttachServer(Ptr<Node> server, Switch at);
    void AttachDevice(Ptr<Node> device, Switch at);

    /// Links two switches by a trunk, @p delay longer than the attribute says. Each knows what is
    /// attached to the other.
    void Join(Switch a, Switch b, Time delay = Time());

    /// Links @p access to @p core, likewise; what @p access does not know is behind @p core.
    void JoinUplink(Switch access, Switch core);

  private:
    void Attach(Ptr<Node> endNode, Switch at, LinkSpec link, uint32_t portQueue);
    LinkSpec GetTrunk() const;

    DataRate m_linkRate;
    Time m_linkDelay;
    double m_linkLoss;
    uint32_t m_linkQueue; //!< [packets]
    DataRate m_trunkRate;
    Time m_trunkDelay;
    double m_trunkLoss;
    uint32_t m_trunkQueue; //!< [packets]
    uint16_t m_mtu;        //!< [B]
    LinkAdjuster m_adjust;
    std::vector<Link> m_links;
    std::map<uint32_t, std::size_t> m_loopbacks; //!< by node, the builder's number of that link
    std::vector<Switch> m_homes;                     //!< of the end nodes, by id
    std::set<uint32_t> m_down;                       //!< end nodes whose link is down
    std::set<uint32_t> m_losing;                     //!< those whose link loses every packet
    std::set<std::pair<Switch, Switch>> m_cutTrunks; //!< likewise; the lower switch first
    Ptr<FlowNetwork> m_flows;                  //!< null: packets travel
    NodeFilter m_hasPackets;                   //!< beside the flows; null: no node
    std::unique_ptr<NetworkBuilder> m_builder; //!< null before Build
};

} // namespace iotledger
} // namespace ns3

#endif /* NETWORK_TOPOLOGY_H */
