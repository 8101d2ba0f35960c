/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ip-switch.h"

#include "ns3/direct-simulator.h"
#include "ns3/ipv4-address.h"
#include "ns3/nat-packets.h"
#include "ns3/network-cuts.h"
#include "ns3/packet.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(IpSwitch);

namespace
{

// EtherTypes: IEEE 802 Numbers registry; header layouts: RFC 791, section 3.1; RFC 8200, section 3.
constexpr uint16_t ETHERTYPE_IPV4 = 0x0800;
constexpr uint16_t ETHERTYPE_IPV6 = 0x86DD;
constexpr uint32_t IPV4_SOURCE = 12;      //!< [B] offset in the header
constexpr uint32_t IPV4_DESTINATION = 16; //!< [B] offset in the header
constexpr uint32_t IPV6_DESTINATION = 24; //!< [B] offset in the header
constexpr uint32_t IPV4_SIZE = 4;         //!< [B]
constexpr uint32_t IPV6_SIZE = 16;        //!< [B]

constexpr uint32_t ADDRESS_OF_NODE_0 = 0x0A000001; //!< 10.0.0.1, as FlowNetwork::GetAddress has it

} // namespace

TypeId
IpSwitch::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::IpSwitch")
                            .SetParent<Object>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<IpSwitch>();
    return tid;
}

IpSwitch::IpSwitch() = default;

IpSwitch::~IpSwitch() = default;

void
IpSwitch::AddAddress(const Address& address, Ptr<NetDevice> port)
{
    uint8_t bytes[Address::MAX_SIZE];
    const uint32_t size = address.CopyTo(bytes);
    const Key key = MakeKey(bytes, size);
    m_ports.emplace(Find(key), key, port); // before an older entry of this address, which it hides
}

void
IpSwitch::SetUplink(Ptr<NetDevice> port)
{
    m_uplink = port;
}

void
IpSwitch::SetLoopback()
{
    m_isLoopback = true;
}

void
IpSwitch::Degrade(Ptr<NetDevice> port, Time delay, double loss, Ptr<UniformRandomVariable> random)
{
    auto& degradation = m_degradations[port->GetIfIndex()];
    degradation = {delay, loss, random, degradation.cleared};
}

template <typename Next>
bool
IpSwitch::Pass(const Ptr<NetDevice>& port, bool isOutward, Next next)
{
    const auto found = m_degradations.find(port->GetIfIndex());
    if (found == m_degradations.end())
    {
        return next();
    }
    auto& [delay, loss, random, cleared] = found->second;
    if (loss > 0 && random->GetValue() < loss)
    {
        return false;
    }
    const Time now = GetNow();
    Time& last = cleared[isOutward ? 1 : 0];
    if (delay.IsZero() && last < now)
    {
        return next();
    }
    last = std::max(last, now + delay);
    ScheduleTask(last - now, std::move(next));
    return true;
}

void
IpSwitch::NotifyNewAggregate()
{
    if (!m_node && (m_node = GetObject<Node>()))
    {
        m_node->RegisterDeviceAdditionListener(MakeCallback(&IpSwitch::Listen, this));
    }
    Object::NotifyNewAggregate();
}

void
IpSwitch::DoDispose()
{
    m_ports.clear();
    m_uplink = nullptr;
    m_nats = nullptr;
    m_node = nullptr;
    Object::DoDispose();
}

void
IpSwitch::Listen(Ptr<NetDevice> port)
{
    port->SetReceiveCallback(MakeCallback(&IpSwitch::Forward, this));
}

bool
IpSwitch::PassNats(const Packet& packet)
{
    if (!m_nats)
    {
        m_nats = std::make_unique<NatPackets>([this](Ptr<Packet> reset, auto... /* nodes */) {
            Forward(nullptr, reset, ETHERTYPE_IPV4, Address());
        });
    }
    return m_nats->Pass(packet, 0);
}

bool
IpSwitch::Forward(Ptr<NetDevice> device,
                  Ptr<const Packet> packet,
                  uint16_t protocol,
                  const Address& /* from */)
{
    const bool ipv6 = protocol == ETHERTYPE_IPV6;
    const uint32_t offset = ipv6 ? IPV6_DESTINATION : IPV4_DESTINATION;
    const uint32_t size = ipv6 ? IPV6_SIZE : IPV4_SIZE;
    uint8_t header[IPV6_DESTINATION + IPV6_SIZE];
    if ((!ipv6 && protocol != ETHERTYPE_IPV4) ||
        packet->CopyData(header, offset + size) != offset + size)
    {
        return false;
    }
    if (!NetworkCuts::IsWhole() && !ipv6 &&
        NetworkCuts::Drops(Ipv4Address::Deserialize(header + IPV4_SOURCE).Get() - ADDRESS_OF_NODE_0,
                           Ipv4Address::Deserialize(header + offset).Get() - ADDRESS_OF_NODE_0))
    {
        return false;
    }
    if (CarrierNat::IsUsed() && device && !ipv6 && !m_isLoopback && !PassNats(*packet))
    {
        return false;
    }
    const Key key = MakeKey(header + offset, size);
    const auto found = Find(key);
    const auto& port = found != m_ports.end() && found->first == key ? found->second : m_uplink;
    if (!port || port == device)
    {
        return false;
    }
    if (m_degradations.empty())
    {
        return port->Send(packet->Copy(), port->GetBroadcast(), protocol);
    }
    const auto send = [port, packet, protocol] {
        return port->Send(packet->Copy(), port->GetBroadcast(), protocol);
    };
    const auto leave = [this, port, send] { return Pass(port, true, send); };
    return device ? Pass(device, false, leave) : leave();
}

IpSwitch::Key
IpSwitch::MakeKey(const uint8_t* bytes, std::size_t size)
{
    Key key{0, 0};
    for (std::size_t i = 0; i < size; ++i)
    {
        uint64_t& half = i < 8 ? key.first : key.second;
        half = half << 8 | bytes[i];
    }
    return key;
}

IpSwitch::Ports::iterator
IpSwitch::Find(const Key& key)
{
    return std::partition_point(m_ports.begin(), m_ports.end(), [&](const auto& entry) {
        return entry.first < key;
    });
}

} // namespace iotledger
} // namespace ns3
