/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "network-builder.h"

#include "ns3/cell-channel.h"
#include "ns3/double.h"
#include "ns3/drop-tail-queue.h"
#include "ns3/error-model.h"
#include "ns3/flow-packet-channel.h"
#include "ns3/ip-switch.h"
#include "ns3/ipv4-routing-helper.h"
#include "ns3/ipv4.h"
#include "ns3/mac48-address.h"
#include "ns3/ns3-compatibility.h"
#include "ns3/point-to-point-channel.h"
#include "ns3/point-to-point-net-device.h"
#include "ns3/pointer.h"
#include "ns3/radio-channel.h"
#include "ns3/simulator.h"
#include "ns3/single-link-routing.h"
#include "ns3/software-delay-channel.h"
#include "ns3/string.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace ns3
{
namespace iotledger
{

namespace
{

const Ipv4Mask NETWORK_MASK("255.0.0.0");
const char* const TCP = "ns3::iotledger::IndexedTcpL4Protocol";
constexpr uint32_t HOST_QUEUE = std::numeric_limits<uint32_t>::max(); //!< [packets] unbounded

/// Gives every node SingleLinkRouting.
class SingleLinkRoutingHelper : public Ipv4RoutingHelper
{
  public:
    SingleLinkRoutingHelper* Copy() const override
    {
        return new SingleLinkRoutingHelper(*this); // ns-3's helper takes ownership
    }

    Ptr<Ipv4RoutingProtocol> Create(Ptr<Node> /* node */) const override
    {
        return CreateObject<SingleLinkRouting>();
    }
};

/// Loses every packet, in the place of a device's own loss model.
class Outage : public ErrorModel
{
  public:
    explicit Outage(Ptr<ErrorModel> replaced)
        : m_replaced(replaced)
    {
    }

    Ptr<ErrorModel> GetReplaced() const //!< @return null: the device had none
    {
        return m_replaced;
    }

  private:
    bool DoCorrupt(Ptr<Packet> /* packet */) override
    {
        return true;
    }

    void DoReset() override
    {
    }

    Ptr<ErrorModel> m_replaced;
};

void
SetPortUp(PointToPointNetDevice& port, bool isUp)
{
    PointerValue model;
    port.GetAttribute("ReceiveErrorModel", model);
    const auto outage = DynamicCast<Outage>(model.GetObject());
    if (isUp && outage)
    {
        port.SetReceiveErrorModel(outage->GetReplaced());
    }
    else if (!isUp && !outage)
    {
        port.SetReceiveErrorModel(CreateObject<Outage>(model.Get<ErrorModel>()));
    }
}

/// ns-3's device, which parses its broadcast address from a text for every packet; this one does
/// not. It also totals the waits of its packets.
class LinkDevice : public PointToPointNetDevice
{
  public:
    Address GetBroadcast() const override
    {
        static const Address broadcast = Mac48Address::GetBroadcast();
        return broadcast;
    }

    void SetRate(const DataRate& rate)
    {
        SetDataRate(rate);
        m_byteTime = 8 * Seconds(1).GetDouble() / static_cast<double>(rate.GetBitRate());
    }

    bool Send(Ptr<Packet> packet, const Address& to, uint16_t protocol) override
    {
        const double now = Simulator::Now().GetDouble();
        const double queued = m_byteTime * GetQueue()->GetNBytes();
        if (!PointToPointNetDevice::Send(packet, to, protocol))
        {
            ++m_totals.drops;
            return false;
        }
        // Lindley's recursion, which the queue corrects after a change of the rate.
        const double wait = std::clamp(m_free - now, queued, queued + m_byteTime * GetMtu());
        const double duration = m_byteTime * packet->GetSize();
        m_free = now + wait + duration;
        m_totals += {1, wait, duration};
        return true;
    }

    const QueueTotals& GetTotals() const
    {
        return m_totals;
    }

  private:
    double m_byteTime{0}; //!< [steps of Time]
    double m_free{0};     //!< [steps of Time] when the last packet so far has left
    QueueTotals m_totals;
};

/// @return what installs an end node's Internet stack.
InternetStackHelper
MakeInternetHelper()
{
    InternetStackHelper internet;
    internet.SetIpv6StackInstall(false);
    internet.SetRoutingHelper(SingleLinkRoutingHelper());
    return internet;
}

Ptr<PointToPointNetDevice>
MakeDevice(const DataRate& rate, uint16_t mtu, uint32_t queue)
{
    auto device = CreateObject<LinkDevice>();
    device->SetAddress(Mac48Address::Allocate());
    device->SetRate(rate);
    device->SetMtu(mtu);
    auto packets = CreateObject<DropTailQueue<Packet>>();
    packets->SetMaxSize(QueueSize(QueueSizeUnit::PACKETS, queue));
    device->SetQueue(packets);
    return device;
}

/// @param node at the first end
Ptr<PointToPointChannel>
MakeChannel(const Node& node, const NetworkBuilder::LinkSpec& link)
{
    if (const auto station = node.GetObject<CellStation>())
    {
        auto channel = CreateObject<CellChannel>();
        channel->SetStation(*station, link.delay);
        return channel;
    }
    if (link.radio)
    {
        auto channel = CreateObject<RadioChannel>();
        channel->SetRadio(link.radio, link.delay);
        return channel;
    }
    if (!link.program)
    {
        return CreateObject<PointToPointChannel>();
    }
    auto channel = CreateObject<SoftwareDelayChannel>();
    channel->SetProgram(link.program, link.programCost);
    return channel;
}

/// Gives an end node with an Internet stack its address, at its device.
void
SetAddress(Ptr<Node> endNode, Ptr<NetDevice> device)
{
    auto ipv4 = endNode->GetObject<Ipv4>();
    const uint32_t interface = ipv4->AddInterface(device);
    const Ipv4Address address = FlowNetwork::GetAddress(endNode->GetId());
    ipv4->AddAddress(interface, Ipv4InterfaceAddress(address, NETWORK_MASK));
    ipv4->SetUp(interface);
}

} // namespace

const NodeContainer&
NetworkBuilder::GetSwitches() const
{
    return m_switches;
}

PacketNetworkBuilder::PacketNetworkBuilder(uint16_t mtu)
    : m_mtu(mtu),
      m_internet(MakeInternetHelper())
{
}

uint32_t
PacketNetworkBuilder::AddSwitch()
{
    auto node = CreateObject<Node>();
    node->AggregateObject(CreateObject<IpSwitch>());
    m_switches.Add(node);
    m_trunks.emplace_back();
    return m_switches.GetN() - 1;
}

void
PacketNetworkBuilder::Join(uint32_t a, uint32_t b, const LinkSpec& link, uint32_t queue)
{
    const auto ports = MakeLink(m_switches.Get(a), queue, m_switches.Get(b), queue, link);
    m_trunks[a].push_back({b, ports.Get(1), false});
    m_trunks[b].push_back({a, ports.Get(0), false});
}

void
PacketNetworkBuilder::JoinUplink(uint32_t access,
                                 uint32_t core,
                                 const LinkSpec& link,
                                 uint32_t queue)
{
    Join(core, access, link, queue);
    auto& trunk = m_trunks[core].back();
    trunk.isUplink = true;
    m_switches.Get(access)->GetObject<IpSwitch>()->SetUplink(trunk.port);
}

void
PacketNetworkBuilder::Attach(Ptr<Node> endNode, uint32_t at, const LinkSpec& link, uint32_t queue)
{
    InstallWithTcp(m_internet, endNode, TCP);
    const auto ports = MakeLink(endNode, HOST_QUEUE, m_switches.Get(at), queue, link);
    SetAddress(endNode, ports.Get(0));
    const Ipv4Address address = FlowNetwork::GetAddress(endNode->GetId());
    m_switches.Get(at)->GetObject<IpSwitch>()->AddAddress(address, ports.Get(1));
    for (const auto& trunk : m_trunks[at])
    {
        if (!trunk.isUplink)
        {
            m_switches.Get(trunk.to)->GetObject<IpSwitch>()->AddAddress(address, trunk.port);
        }
    }
}

void
PacketNetworkBuilder::AddLoopback(const NodeContainer& endNodes, const LinkSpec& link)
{
    const auto machine = m_switches.Get(AddSwitch());
    const auto forwarder = machine->GetObject<IpSwitch>();
    forwarder->SetLoopback();
    const auto addresses = std::make_shared<std::set<Ipv4Address>>();
    for (auto node = endNodes.Begin(); node != endNodes.End(); ++node)
    {
        const auto channel = CreateObject<LoopbackChannel>();
        channel->SetAttribute("Delay", TimeValue(link.delay));
        const auto device = MakePort(*node, HOST_QUEUE, link);
        const auto port = MakePort(machine, HOST_QUEUE, link);
        device->Attach(channel);
        port->Attach(channel);
        SetAddress(*node, device);
        const Ipv4Address address = FlowNetwork::GetAddress((*node)->GetId());
        forwarder->AddAddress(address, port);
        addresses->insert(address);
        DynamicCast<SingleLinkRouting>((*node)->GetObject<Ipv4>()->GetRoutingProtocol())
            ->SetLoopback(device, addresses);
    }
}

int64_t
PacketNetworkBuilder::AssignStreams(int64_t stream)
{
    int64_t next = stream;
    for (uint32_t i = 0; i < m_lossy.GetN(); ++i)
    {
        PointerValue model;
        m_lossy.Get(i)->GetAttribute("ReceiveErrorModel", model);
        next += model.Get<RateErrorModel>()->AssignStreams(next);
    }
    return next - stream;
}

void
PacketNetworkBuilder::SetLinkUp(Ptr<Node> endNode, bool isUp)
{
    for (uint32_t i = 0; i < endNode->GetNDevices(); ++i)
    {
        const auto channel = DynamicCast<PointToPointChannel>(endNode->GetDevice(i)->GetChannel());
        for (std::size_t end = 0; channel && end < channel->GetNDevices(); ++end)
        {
            SetPortUp(*DynamicCast<PointToPointNetDevice>(channel->GetDevice(end)), isUp);
        }
    }
}

ResourceLoad
PacketNetworkBuilder::GetLoad(std::size_t direction)
{
    auto& port = m_ports.at(direction);
    const auto queue = port.device->GetQueue();
    if (port.timeline)
    {
        const Time now = Simulator::Now();
        const Time next = std::max(port.free, now);
        return {port.busy - (next - now),
                port.timeline->GetEnd(port.rate, next, queue->GetNBytes()) - now};
    }
    port.sent +=
        queue->GetTotalReceivedBytes() - queue->GetNBytes() - static_cast<uint32_t>(port.sent);
    const double byteTime = 8e9 / static_cast<double>(port.rate.GetBitRate()); // [ns]
    return {NanoSeconds(std::llround(byteTime * static_cast<double>(port.sent))),
            NanoSeconds(std::llround(byteTime * queue->GetNBytes()))};
}

QueueTotals
PacketNetworkBuilder::GetTotals(std::size_t direction) const
{
    return static_cast<const LinkDevice*>(m_ports.at(direction).device)->GetTotals();
}

void
PacketNetworkBuilder::Degrade(std::size_t link,
                              const DegradationTimeline& timeline,
                              Ptr<UniformRandomVariable> random)
{
    for (const std::size_t direction : {2 * link, 2 * link + 1})
    {
        auto& port = m_ports.at(direction);
        if (!port.timeline)
        {
            port.busy = GetLoad(direction).busy;
            const auto pace = [this, direction](Ptr<const Packet> packet) {
                Pace(m_ports[direction], packet->GetSize());
            };
            port.device->TraceConnectWithoutContext("PhyTxBegin",
                                                    MakeSink<Ptr<const Packet>>(pace));
        }
        port.timeline = timeline;
    }
    const Ptr<NetDevice> port(m_ports[2 * link + 1].device); // this end is always at a switch
    const auto at = port->GetNode()->GetObject<IpSwitch>();
    const auto& degradation = timeline.At(Simulator::Now());
    at->Degrade(port, degradation.delay, degradation.loss, random);
}

void
PacketNetworkBuilder::Pace(Port& port, uint32_t size)
{
    const Time now = Simulator::Now();
    const auto& degradation = port.timeline->At(now);
    const Time end = port.timeline->GetEnd(port.rate, now, size);
    DataRate rate = degradation.Limit(port.rate);
    if (end > degradation.end) // a device sends a packet at one rate, so it gets the mean
    {
        rate = DataRate(static_cast<uint64_t>(std::ceil(8.0 * size / (end - now).GetSeconds())));
    }
    static_cast<LinkDevice*>(port.device)->SetRate(rate);
    port.free = now + rate.CalculateBytesTxTime(size);
    port.busy += port.free - now;
}

NetDeviceContainer
PacketNetworkBuilder::MakeLink(Ptr<Node> a,
                               uint32_t queueA,
                               Ptr<Node> b,
                               uint32_t queueB,
                               const LinkSpec& link)
{
    auto portA = MakePort(a, queueA, link);
    LinkSpec back = link;
    back.rate = link.downRate.value_or(link.rate);
    auto portB = MakePort(b, queueB, back);
    const auto channel = MakeChannel(*a, link);
    const bool delaysItself = link.radio || DynamicCast<CellChannel>(channel);
    channel->SetAttribute("Delay", TimeValue(delaysItself ? Time() : link.delay));
    portA->Attach(channel);
    portB->Attach(channel);
    NetDeviceContainer ports(portA);
    ports.Add(portB);
    return ports;
}

Ptr<PointToPointNetDevice>
PacketNetworkBuilder::MakePort(Ptr<Node> node, uint32_t queue, const LinkSpec& link)
{
    auto port = MakeDevice(link.rate, m_mtu, queue);
    if (link.loss > 0)
    {
        port->SetReceiveErrorModel(
            CreateObjectWithAttributes<RateErrorModel>("ErrorRate",
                                                       DoubleValue(link.loss),
                                                       "ErrorUnit",
                                                       StringValue("ERROR_UNIT_PACKET")));
        m_lossy.Add(port);
    }
    node->AddDevice(port);
    m_ports.push_back({PeekPointer(port), link.rate});
    return port;
}

FlowNetworkBuilder::FlowNetworkBuilder(Ptr<FlowNetwork> flows, NodeFilter hasPackets, uint16_t mtu)
    : m_flows(flows),
      m_hasPackets(std::move(hasPackets)),
      m_mtu(mtu),
      m_internet(MakeInternetHelper())
{
}

uint32_t
FlowNetworkBuilder::AddSwitch()
{
    return m_flows->AddSwitch();
}

void
FlowNetworkBuilder::Join(uint32_t a, uint32_t b, const LinkSpec& link, uint32_t queue)
{
    m_flows->Join(a, b, link, queue);
}

void
FlowNetworkBuilder::JoinUplink(uint32_t access, uint32_t core, const LinkSpec& link, uint32_t queue)
{
    m_flows->Join(core, access, link, queue);
    m_flows->SetUplink(access, core);
}

void
FlowNetworkBuilder::Attach(Ptr<Node> endNode, uint32_t at, const LinkSpec& link, uint32_t queue)
{
    m_flows->Attach(endNode->GetId(), at, link, queue);
    if (m_hasPackets && m_hasPackets(endNode))
    {
        InstallWithTcp(m_internet, endNode, TCP);
        auto channel = CreateObject<FlowPacketChannel>();
        channel->SetNetwork(m_flows);
        channel->SetStation(PeekPointer(endNode->GetObject<CellStation>()));
        auto device = MakeDevice(link.rate, m_mtu, HOST_QUEUE);
        device->Attach(channel);
        MakeDevice(link.rate, m_mtu, HOST_QUEUE)->Attach(channel); // stands for the switch's port
        endNode->AddDevice(device);
        SetAddress(endNode, device);
    }
}

void
FlowNetworkBuilder::AddLoopback(const NodeContainer& endNodes, const LinkSpec& link)
{
    const uint32_t machine = AddSwitch();
    for (auto node = endNodes.Begin(); node != endNodes.End(); ++node)
    {
        m_flows->AttachLoopback((*node)->GetId(), machine, link);
    }
}

int64_t
FlowNetworkBuilder::AssignStreams(int64_t stream)
{
    return m_flows->AssignStreams(stream);
}

ResourceLoad
FlowNetworkBuilder::GetLoad(std::size_t direction)
{
    return m_flows->GetLoad(direction);
}

QueueTotals
FlowNetworkBuilder::GetTotals(std::size_t direction) const
{
    return m_flows->GetTotals(direction);
}

void
FlowNetworkBuilder::Degrade(std::size_t link,
                            const DegradationTimeline& timeline,
                            Ptr<UniformRandomVariable> /* random */)
{
    m_flows->Degrade(link, timeline);
}

} // namespace iotledger
} // namespace ns3
