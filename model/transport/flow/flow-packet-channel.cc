/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "flow-packet-channel.h"

#include "ns3/flow-channel.h"
#include "ns3/node-list.h"
#include "ns3/packet.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <array>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(FlowPacketChannel);

TypeId
FlowPacketChannel::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::FlowPacketChannel")
                            .SetParent<PointToPointChannel>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<FlowPacketChannel>();
    return tid;
}

void
FlowPacketChannel::SetNetwork(Ptr<FlowNetwork> network)
{
    m_network = network;
}

bool
FlowPacketChannel::TransmitStart(Ptr<const Packet> packet,
                                 Ptr<PointToPointNetDevice> source,
                                 Time /* duration */)
{
    constexpr uint32_t DESTINATION = FlowChannel::PPP_HEADER + 16; // RFC 791, section 3.1
    std::array<uint8_t, DESTINATION + 4> header;
    packet->CopyData(header.data(), header.size());
    const auto address = Ipv4Address::Deserialize(header.data() + DESTINATION);
    const uint32_t to = FlowNetwork::FindNode(address);
    const uint32_t size = packet->GetSize();
    const auto passage = m_network->Send(source->GetNode()->GetId(), to, {1, size, size, size});
    if (passage.lost == 0)
    {
        Time& arrival = m_arrivals[to];
        arrival = std::max(arrival, passage.last);
        const auto device = NodeList::GetNode(to)->GetDevice(DEVICE);
        Simulator::ScheduleWithContext(to,
                                       arrival - Simulator::Now(),
                                       &PointToPointNetDevice::Receive,
                                       DynamicCast<PointToPointNetDevice>(device),
                                       packet->Copy());
    }
    return true;
}

void
FlowPacketChannel::DoDispose()
{
    m_network = nullptr;
    for (std::size_t device = 0; device < GetNDevices(); ++device)
    {
        GetDevice(device)->Dispose(); // one of them has no node, which would do it
    }
    PointToPointChannel::DoDispose();
}

} // namespace iotledger
} // namespace ns3
