/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-throttle.h"

#include "ns3/abort.h"
#include "ns3/cause-observer.h"
#include "ns3/direct-simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

MqttThrottle::MqttThrottle(Ptr<MessageChannel> below,
                           const MqttRateLimits& limits,
                           Reporter report,
                           std::map<MqttRestriction, QueueTotals>& totals)
    : LayeredChannel(below),
      m_report(std::move(report)),
      m_totals(totals),
      m_drops(limits.action == "drop"),
      m_in{{limits.publishes, limits.burst}, {static_cast<double>(limits.bytesIn), limits.burst}},
      m_out{{limits.deliveries, limits.burst}, {static_cast<double>(limits.bytesOut), limits.burst}}
{
    NS_ABORT_MSG_IF(!m_drops && limits.action != "delay",
                    "MqttRateLimits: Action is " << limits.action << " instead of drop or delay");
    m_below->SetReceivedCallback([this](const SharedBytes& packet) { Offer(m_in, packet); });
    m_below->SetClosedCallback([this](CloseReason reason) {
        m_end = reason;
        Discard(m_out);
        ReportEnd();
    });
}

bool
MqttThrottle::AdmitPublish(Time arrived)
{
    if (!m_drops || m_in.messages.Take(arrived))
    {
        ++m_in.admissions.arrivals;
        return true;
    }
    ++m_in.admissions.drops;
    m_report(MqttRestriction::PUBLISH_DROPPED);
    return false;
}

bool
MqttThrottle::AdmitDelivery()
{
    if (!m_drops || m_out.messages.Take(GetNow()))
    {
        ++m_out.admissions.arrivals;
        return true;
    }
    ++m_out.admissions.drops;
    m_report(MqttRestriction::DELIVERY_DROPPED);
    return false;
}

bool
MqttThrottle::AdmitStored()
{
    return !m_drops || m_out.messages.Take(GetNow());
}

Time
MqttThrottle::GetWait() const
{
    const auto wait = [](const Direction& way) {
        return way.queue.empty() ? Time() : GetNow() - way.queue.front().since;
    };
    return std::max(wait(m_in), wait(m_out));
}

Time
MqttThrottle::GetBusyTime() const
{
    const Time now = GetNow();
    return std::max({m_in.messages.GetBusyTime(now),
                     m_in.bytes.GetBusyTime(now),
                     m_out.messages.GetBusyTime(now),
                     m_out.bytes.GetBusyTime(now)});
}

const QueueTotals&
MqttThrottle::GetAdmissions() const
{
    return m_out.admissions.drops > m_in.admissions.drops ? m_out.admissions : m_in.admissions;
}

void
MqttThrottle::Send(const SharedBytes& message)
{
    if (!m_end && !message.IsEmpty())
    {
        Offer(m_out, message);
    }
}

uint64_t
MqttThrottle::GetBacklog() const
{
    return LayeredChannel::GetBacklog() + m_out.queuedBytes;
}

void
MqttThrottle::Close()
{
    m_isClosed = true;
    Discard(m_in);
    if (m_end)
    {
        m_in.alarm.Set(Time(), [this] { ReportEnd(); });
        return;
    }
    // What was sent is still delivered, and at once: the broker may be about to exit.
    for (auto& delayed : m_out.queue)
    {
        delayed.due = GetNow();
    }
    m_out.alarm.Cancel();
    Release(m_out);
    m_below->Close();
}

void
MqttThrottle::Abort()
{
    m_isClosed = true;
    Discard(m_in);
    Discard(m_out);
    m_end.reset();
    m_below->Abort();
}

Time
MqttThrottle::GetLastReceived() const
{
    return m_in.queue.empty() ? LayeredChannel::GetLastReceived() : GetNow();
}

void
MqttThrottle::DoDispose()
{
    Discard(m_in);
    Discard(m_out);
    LayeredChannel::DoDispose();
}

void
MqttThrottle::Offer(Direction& way, const SharedBytes& packet)
{
    using R = MqttRestriction;
    constexpr uint8_t PUBLISH = 3; // MQTT 5.0, table 2-1
    if (m_isClosed)
    {
        return;
    }
    const bool isIn = &way == &m_in;
    const Time now = GetNow();
    const Time turn = way.queue.empty() ? now : std::max(now, way.queue.back().due);
    const Time paid = way.bytes.Reserve(turn, packet.GetSize());
    const Time due = !m_drops && packet[0] >> 4 == PUBLISH ? way.messages.Reserve(paid, 1) : paid;
    const R byMessages = isIn ? R::PUBLISH_DELAYED : R::DELIVERY_DELAYED;
    const R byBytes = isIn ? R::BYTES_IN_DELAYED : R::BYTES_OUT_DELAYED;
    if (due > turn)
    {
        way.lacksBytes = due == paid;
        m_report(way.lacksBytes ? byBytes : byMessages);
    }
    const int64_t wait = (due - now).GetTimeStep();
    m_totals[byMessages].Add(way.lacksBytes ? 0 : wait);
    m_totals[byBytes].Add(way.lacksBytes ? wait : 0);
    if (way.queue.empty() && due == now)
    {
        Pass(way, packet);
        return;
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->Enqueue({&way, 0, now.GetTimeStep()});
    }
    way.queue.push_back({packet, now, due});
    way.queuedBytes += packet.GetSize();
    if (way.queue.size() == 1)
    {
        way.alarm.Set(due - now, [this, &way] { Release(way); });
    }
    UpdateReading();
}

void
MqttThrottle::Release(Direction& way)
{
    const Ptr<MqttThrottle> alive(this);
    while (!way.queue.empty() && way.queue.front().due <= GetNow())
    {
        const Delayed first = std::move(way.queue.front());
        way.queue.pop_front();
        way.queuedBytes -= first.packet.GetSize();
        if (auto* causes = CauseObserver::Get())
        {
            causes->Dequeue({&way, 0, first.since.GetTimeStep()},
                            "wait for the broker's rate limit");
        }
        Pass(way, first.packet);
    }
    if (!way.queue.empty())
    {
        way.alarm.Set(way.queue.front().due - GetNow(), [this, &way] { Release(way); });
    }
    UpdateReading();
    ReportEnd();
}

void
MqttThrottle::Pass(const Direction& way, const SharedBytes& packet)
{
    if (&way == &m_out)
    {
        m_below->Send(packet);
    }
    else if (m_received)
    {
        m_received(packet);
    }
}

void
MqttThrottle::UpdateReading()
{
    // The queue stands for the socket's receive buffer. When it is full, TCP holds the client back.
    constexpr uint64_t BUFFER = 6 << 20; // [B] Linux, the maximum of tcp_rmem
    constexpr uint64_t OVERHEAD = 128; // [B] of our memory for each packet, so that tiny ones count
    const bool hasRoom = m_in.queuedBytes + OVERHEAD * m_in.queue.size() < BUFFER;
    if (!m_end && std::exchange(m_isReading, hasRoom) != hasRoom)
    {
        m_below->SetReading(hasRoom);
    }
}

void
MqttThrottle::ReportEnd()
{
    if (m_end && m_in.queue.empty() && m_closed)
    {
        const Ptr<MqttThrottle> alive(this);
        std::exchange(m_closed, nullptr)(*m_end);
    }
}

void
MqttThrottle::Discard(Direction& way)
{
    way.queue.clear();
    way.queuedBytes = 0;
    way.alarm.Cancel();
}

} // namespace iotledger
} // namespace ns3
