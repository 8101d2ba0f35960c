/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "layered-channel.h"

#include "ns3/nstime.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

LayeredChannel::LayeredChannel(Ptr<MessageChannel> below)
    : m_below(std::move(below))
{
}

void
LayeredChannel::Send(const SharedBytes& message)
{
    m_below->Send(message);
}

uint64_t
LayeredChannel::GetBacklog() const
{
    return m_below ? m_below->GetBacklog() : 0;
}

void
LayeredChannel::Close()
{
    m_below->Close();
}

void
LayeredChannel::Abort()
{
    m_below->Abort();
}

Address
LayeredChannel::GetPeer() const
{
    return m_below ? m_below->GetPeer() : Address();
}

Time
LayeredChannel::GetLastReceived() const
{
    return m_below ? m_below->GetLastReceived() : Time();
}

void
LayeredChannel::SetNoDelay(bool isSet)
{
    m_below->SetNoDelay(isSet);
}

void
LayeredChannel::SetBuffers(uint32_t send, uint32_t receive)
{
    m_below->SetBuffers(send, receive);
}

void
LayeredChannel::SetReading(bool isReading)
{
    m_below->SetReading(isReading);
}

void
LayeredChannel::DoDispose()
{
    DetachFromBelow();
    MessageChannel::DoDispose();
}

void
LayeredChannel::DetachFromBelow()
{
    if (m_below)
    {
        m_below->SetConnectedCallback(nullptr);
        m_below->SetReceivedCallback(nullptr);
        m_below->SetClosedCallback(nullptr);
        m_below->SetDrainedCallback(nullptr);
    }
}

} // namespace iotledger
} // namespace ns3
