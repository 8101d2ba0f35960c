/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "censorship-monitor.h"

#include "fabric-common.pb.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/decoded-block.h"
#include "ns3/fabric-message.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

Time
GetBftDeliveryBackoff(uint32_t doublings)
{
    constexpr uint32_t ENOUGH = 16; // doublings that exceed the hour
    return Min(MilliSeconds(uint64_t{100} << std::min(doublings, ENOUGH)), Hours(1));
}

CensorshipMonitor::CensorshipMonitor(const PeerRuntime& runtime,
                                     PeerChannel& channel,
                                     const ChainTip& received,
                                     Suspected suspected)
    : m_runtime(runtime),
      m_channel(channel),
      m_received(received),
      m_suspected(std::move(suspected))
{
}

void
CensorshipMonitor::Start(const std::vector<const FabricEndpoint*>& witnesses)
{
    Stop();
    m_receivers.clear();
    for (const auto* orderer : witnesses)
    {
        auto& receiver = *m_receivers.emplace_back(std::make_unique<Receiver>());
        receiver.orderer = orderer;
        receiver.stream = std::make_unique<OrdererStream>(
            m_runtime,
            [this, &receiver](const SharedBytes& block) { Verify(receiver, block); },
            [&receiver] { receiver.hasFailed = true; });
    }
    Check();
}

void
CensorshipMonitor::Stop()
{
    m_watch++;
    m_suspicion.reset();
    for (const auto& receiver : m_receivers)
    {
        receiver->stream->Close();
    }
}

void
CensorshipMonitor::Check()
{
    if (IsCensored())
    {
        const auto waited = Simulator::Now() - m_suspicion->arrival;
        Stop();
        m_suspected(m_received.next, waited);
        return;
    }
    OpenStreams();
    constexpr int64_t CHECKS = 100; // per timeout
    m_runtime.After(m_runtime.settings.blockCensorshipTimeout / CHECKS, [this, watch = m_watch] {
        if (watch == m_watch)
        {
            Check();
        }
    });
}

bool
CensorshipMonitor::IsCensored()
{
    if (m_suspicion && m_suspicion->number >= m_received.next)
    {
        return Simulator::Now() > m_suspicion->arrival + m_runtime.settings.blockCensorshipTimeout;
    }
    m_suspicion.reset();
    for (const auto& receiver : m_receivers)
    {
        const auto& last = receiver->last;
        if (last && last->number >= m_received.next &&
            (!m_suspicion || last->arrival < m_suspicion->arrival))
        {
            m_suspicion = last;
        }
    }
    return false;
}

void
CensorshipMonitor::OpenStreams()
{
    const auto now = Simulator::Now();
    for (const auto& pointer : m_receivers)
    {
        auto& receiver = *pointer;
        receiver.hasConnected |= receiver.stream->IsConnected();
        if (std::exchange(receiver.hasFailed, false))
        {
            if (receiver.hasConnected)
            {
                receiver.connectFailures = 0;
            }
            auto& failures =
                receiver.hasConnected ? receiver.streamFailures : receiver.connectFailures;
            receiver.retryAt = now + GetBftDeliveryBackoff(failures++);
        }
        if (receiver.stream->IsOpen() || receiver.retryAt > now)
        {
            continue;
        }
        // As in Fabric, a new stream must link to the last block, even if it starts behind the
        // last header. So it fails while the blocks lag; that header still counts as evidence.
        receiver.tip = m_received;
        receiver.hasConnected = false;
        receiver.stream->Open(
            *receiver.orderer,
            m_channel.GetName(),
            std::max(m_received.next, receiver.last ? receiver.last->number + 1 : 0),
            OrdererStream::Content::HEADERS);
    }
}

void
CensorshipMonitor::Verify(Receiver& receiver, const SharedBytes& block)
{
    receiver.hasConnected = true;
    Time cost =
        m_runtime.costs.receiveBlock + CostOfBytes(m_runtime.costs.blockByte, block.GetSize());
    const auto number = receiver.tip.next;
    auto error = receiver.tip.Advance(block);
    if (error.empty())
    {
        const auto decoded = DecodedBlock::Share(block);
        error = !decoded                    ? "it is no block"
                : decoded->Get().has_data() ? m_channel.VerifyBlock(*decoded, cost)
                                            : m_channel.VerifySignatures(decoded->Get(), cost);
    }
    const auto finish = [this,
                         &receiver,
                         number,
                         isValid = error.empty(),
                         watch = m_watch,
                         call = receiver.stream->GetCall()] {
        if (watch != m_watch || call != receiver.stream->GetCall())
        {
            return; // it has been given up since
        }
        if (isValid)
        {
            receiver.last = Header{number, Simulator::Now()};
            receiver.stream->Resume();
        }
        else
        {
            receiver.stream->Close();
            receiver.hasFailed = true;
        }
    };
    m_runtime.Run(cost, finish);
}

} // namespace iotledger
} // namespace ns3
