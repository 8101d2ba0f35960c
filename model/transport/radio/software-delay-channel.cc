/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "software-delay-channel.h"

#include "ns3/packet.h"
#include "ns3/point-to-point-net-device.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(SoftwareDelayChannel);

TypeId
SoftwareDelayChannel::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::SoftwareDelayChannel")
                            .SetParent<PointToPointChannel>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<SoftwareDelayChannel>();
    return tid;
}

void
SoftwareDelayChannel::SetProgram(Ptr<Executor> program, Time cost)
{
    m_program = std::move(program);
    m_cost = cost;
}

bool
SoftwareDelayChannel::TransmitStart(Ptr<const Packet> packet,
                                    Ptr<PointToPointNetDevice> source,
                                    Time duration)
{
    m_program->Submit(m_cost, [self = Ptr<SoftwareDelayChannel>(this), packet, source, duration] {
        self->PointToPointChannel::TransmitStart(packet, source, duration);
    });
    return true;
}

void
SoftwareDelayChannel::DoDispose()
{
    m_program = nullptr;
    PointToPointChannel::DoDispose();
}

} // namespace iotledger
} // namespace ns3
