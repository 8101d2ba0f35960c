/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-dispatcher.h"

#include "ns3/direct-simulator.h"
#include "ns3/message-traces.h"
#include "ns3/mqtt-bridge-session.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

MqttDispatcher::MqttDispatcher(const Broker& broker, Reader read)
    : m_broker(broker),
      m_read(std::move(read)),
      m_router(broker.sessions,
               {[this](const MqttSession& session, const std::string& topic) {
                    return MayRead(session, topic);
                },
                [this](uint32_t loop,
                       const MqttMessagePtr& message,
                       std::vector<MqttRecipient> recipients) {
                    m_loops[loop]->GetDeliveries().Add(message, std::move(recipients));
                }})
{
    AddLoop(); // a plug-in may publish before the start
}

std::vector<Ptr<Strand>>
MqttDispatcher::Start(uint32_t threads, const Ptr<Strand>& strand)
{
    std::vector<Ptr<Strand>> strands{strand};
    m_loops.front()->SetStrand(strand);
    while (m_loops.size() < threads)
    {
        AddLoop();
        if (strand)
        {
            strands.push_back(CreateObject<Strand>(strand->GetExecutor()));
            m_loops.back()->SetStrand(strands.back());
        }
    }
    return strands;
}

void
MqttDispatcher::Clear()
{
    for (const auto& loop : m_loops)
    {
        loop->Clear();
    }
}

void
MqttDispatcher::Flush()
{
    for (const auto& loop : m_loops)
    {
        loop->Flush();
    }
}

void
MqttDispatcher::SetPaused(bool isPaused)
{
    for (const auto& loop : m_loops)
    {
        loop->SetPaused(isPaused);
    }
}

bool
MqttDispatcher::IsRoundOver(uint32_t loop) const
{
    return m_loops[loop]->IsRoundOver();
}

void
MqttDispatcher::Dispose()
{
    for (const auto& loop : m_loops)
    {
        loop->Clear();
        loop->SetStrand(nullptr);
    }
    m_router.RemovePlugIns();
}

uint32_t
MqttDispatcher::GetLoops() const
{
    return static_cast<uint32_t>(m_loops.size());
}

MqttRouter&
MqttDispatcher::GetRouter()
{
    return m_router;
}

const MqttRouter&
MqttDispatcher::GetRouter() const
{
    return m_router;
}

void
MqttDispatcher::Receive(const MqttConnection& from, MqttEventLoop::Inbound inbound)
{
    m_loops[from.loop]->Receive(std::move(inbound));
}

void
MqttDispatcher::Pump()
{
    for (const auto& loop : m_loops)
    {
        loop->Pump();
    }
}

uint32_t
MqttDispatcher::Publish(const MqttMessagePtr& message,
                        uint32_t publisher,
                        const std::string& except,
                        const std::string& counted)
{
    if (message->publish.retain && m_broker.retains)
    {
        m_router.Retain(message);
        if (!MqttSysTopics::IsAbout(message->publish.topic))
        {
            m_broker.sessions.NoteChange();
        }
    }
    return m_router.Route(message, publisher, except, counted);
}

uint32_t
MqttDispatcher::PublishFor(const MqttSession& session, const MqttMessagePtr& message)
{
    if (session.bridge)
    {
        return session.bridge->Publish(message);
    }
    const uint32_t plugIns = m_router.SendToPlugIns(session.clientId, message->publish);
    return plugIns + Publish(message, session.id.slot);
}

void
MqttDispatcher::AfterDeliveries(const MqttConnection& from,
                                const MqttMessagePtr& message,
                                MqttDeliveryQueue::DoneCallback done)
{
    m_loops[from.loop]->GetDeliveries().Add(message, {}, std::move(done));
}

void
MqttDispatcher::Hold(const MqttConnection& to, std::function<void(MqttConnection&)> then)
{
    to.session->outbox.SetHolding(true);
    const auto release = [this, id = to.session->id, connection = to.id, then = std::move(then)] {
        MqttSession* session = m_broker.sessions.Find(id);
        if (session && session->connection && session->connection->id == connection)
        {
            session->outbox.Flush();
            then(*session->connection);
        }
    };
    AfterDeliveries(to, std::make_shared<MqttMessage>(), release);
}

std::vector<uint16_t>
MqttDispatcher::Resume(const MqttConnection& to)
{
    std::vector<uint16_t> released;
    for (auto& retry : to.session->outbox.TakeRetries())
    {
        if (retry.publish)
        {
            m_loops[to.loop]->GetDeliveries().Add(to.session->id, std::move(*retry.publish));
        }
        else
        {
            released.push_back(retry.packetId);
        }
    }
    return released;
}

void
MqttDispatcher::SendNext(const MqttConnection& to)
{
    m_loops[to.loop]->GetDeliveries().AddWaiting(to);
}

void
MqttDispatcher::SendBacklog(const MqttConnection& to)
{
    SendNext(to);
    auto& deliveries = m_loops[to.loop]->GetDeliveries();
    deliveries.CountHeldBack(*to.session, to.session->outbox.GetQueueLength());
}

void
MqttDispatcher::SendStored(const MqttConnection& to)
{
    m_loops[to.loop]->GetDeliveries().AddStored(to);
}

void
MqttDispatcher::Leave(MqttSession& session)
{
    HandOver(session, session.id.slot);
}

void
MqttDispatcher::End(MqttSession& session)
{
    m_router.UnsubscribeAll(session);
    HandOver(session, std::nullopt);
}

void
MqttDispatcher::TakeKept(const MqttSession& session)
{
    for (const uint32_t slot : m_router.TakeKeepers(session))
    {
        MqttSession* keeper = m_broker.sessions.GetAt(slot);
        if (keeper && !keeper->connection)
        {
            Leave(*keeper);
        }
    }
}

void
MqttDispatcher::Send(MqttConnection& to, const SharedBytes& bytes)
{
    ++m_broker.statistics.packetsSent;
    m_broker.statistics.bytesSent += bytes.GetSize();
    if (!to.bridge) // a bridge has its own
    {
        m_broker.traces.NoteSent(bytes);
    }
    to.channel->Send(bytes);
    to.unsent.Add(bytes.GetSize(), *to.channel);
}

void
MqttDispatcher::AddLoop()
{
    using Inbound = MqttEventLoop::Inbound;
    MqttEventLoop::Handlers loop;
    loop.readCost = [this](const Inbound& inbound) {
        return inbound.closed ? Time(0) : m_broker.costs.OfPacket(inbound.bytes);
    };
    loop.read = [this](const Inbound& inbound) {
        m_read(inbound);
        Pump(); // other threads may have to deliver
    };
    loop.deliveryCost = [this](const MqttPublish& publish, uint64_t bytes) {
        return m_broker.costs.OfDelivery(publish, bytes);
    };
    loop.comparisonCost = [this](uint64_t count) { return m_broker.costs.OfComparisons(count); };
    loop.deliver = [this](MqttConnection& to,
                          const MqttPublish& publish,
                          const SharedBytes& bytes) { Deliver(to, publish, bytes); };
    MqttDeliveryQueue::Handlers queue;
    queue.dropped = [this](const std::string& clientId, const MqttMessage& message) {
        Drop(clientId, message);
    };
    queue.limited = [this](const std::string& clientId) {
        m_broker.restricted(clientId, MqttRestriction::DELIVERY_DROPPED, "");
    };
    queue.handOver =
        [this](const MqttMessagePtr& message, MqttSlotId group, std::optional<uint32_t> keeper) {
            return m_broker.redispatchesShared && m_router.HandOver(message, group, keeper);
        };
    m_loops.push_back(
        std::make_unique<MqttEventLoop>(m_broker.sessions, std::move(loop), std::move(queue)));
}

bool
MqttDispatcher::MayRead(const MqttSession& session, const std::string& topic) const
{
    // src/security.c, mosquitto_acl_check: without a listener, it finds no rules to allow anything.
    const auto& limits = m_broker.sessions.GetLimits();
    const bool hasRules =
        !limits.options.perListenerSettings || !limits.release.deviates || session.hasListener;
    const auto& access = m_broker.access;
    const auto isAllowed = [&] {
        // src/mosquitto.c, main: of the restored sessions, only those with a user get their rules.
        return limits.release.deviates && session.isRestored && session.userName.empty()
                   ? access->MayReadByPattern(session.clientId, topic)
                   : access->MayRead(session.clientId, session.userName, topic);
    };
    if (session.bridge || (hasRules && (!access || isAllowed())))
    {
        return true;
    }
    m_broker.restricted(session.clientId, MqttRestriction::READ_DENIED, topic);
    return false;
}

void
MqttDispatcher::Deliver(MqttConnection& to, const MqttPublish& publish, const SharedBytes& bytes)
{
    ++m_broker.statistics.publishSent;
    m_broker.statistics.publishBytesSent += publish.payload.GetSize();
    MqttCopy::Report(publish.copy, MqttCopy::Step::SENT);
    Send(to, bytes);
    if (!to.bridge)
    {
        m_broker.delivered(to.clientId, publish, static_cast<uint32_t>(bytes.GetSize()));
    }
}

void
MqttDispatcher::Drop(const std::string& clientId, const MqttMessage& message)
{
    if (message.GetRemaining(Simulator::Now()) >= 0) // it has not expired
    {
        ++m_broker.statistics.publishDropped;
    }
    m_broker.dropped(clientId, message.publish);
}

void
MqttDispatcher::HandOver(MqttSession& session, std::optional<uint32_t> keeper)
{
    if (m_broker.redispatchesShared)
    {
        session.outbox.HandOver([this, keeper](const MqttDelivery& delivery) {
            return m_router.HandOver(delivery.message, delivery.group, keeper);
        });
    }
}

Time
MqttDispatcher::GetWait() const
{
    Time longest;
    for (const auto& loop : m_loops)
    {
        longest = std::max(longest, loop->GetWait());
    }
    return longest;
}

MqttBrokerTotals
MqttDispatcher::GetTotals() const
{
    MqttBrokerTotals sums;
    for (const auto& loop : m_loops)
    {
        const auto& totals = loop->GetDeliveries().GetTotals();
        sums.inbox += totals.inbox;
        sums.fanOut += totals.fanOut;
        sums.outbox += totals.outbox;
        sums.offline += totals.offline;
        sums.stored += totals.stored;
        sums.deliveryCosts += totals.deliveryCosts;
        sums.checkCosts += totals.checkCosts;
        for (const auto& [window, ofWindow] : totals.windows)
        {
            sums.windows[window] += ofWindow;
        }
    }
    return sums;
}

} // namespace iotledger
} // namespace ns3
