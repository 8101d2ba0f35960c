/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "broker-events.h"

#include "ns3/cause-code.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"

#include <iterator>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

std::string
DescribeClient(const std::string& clientId)
{
    return clientId.empty() ? "a client" : clientId;
}

/// @return a detail that does not begin with the client's own text, which a spreadsheet might take
/// for a formula.
std::string
BlameClient(const std::string& clientId, const std::string& reason)
{
    return (clientId.empty() ? "a client" : "client " + clientId) + ": " + reason;
}

} // namespace

BrokerEvents::BrokerEvents(EventLog& events, Ptr<MqttBroker> broker, std::string node)
    : m_events(events),
      m_windows(broker),
      m_node(std::move(node))
{
    broker->TraceConnectWithoutContext("Malformed", MakeSink(&BrokerEvents::HandleMalformed, this));
    broker->TraceConnectWithoutContext("Refused", MakeSink(&BrokerEvents::HandleRefused, this));
    broker->TraceConnectWithoutContext("Dropped", MakeSink(&BrokerEvents::HandleDropped, this));
    broker->TraceConnectWithoutContext("Restricted",
                                       MakeSink(&BrokerEvents::HandleRestricted, this));
    broker->TraceConnectWithoutContext("SubscriptionsLost",
                                       MakeSink(&BrokerEvents::HandleSubscriptionsLost, this));
}

BrokerWindows&
BrokerEvents::GetWindows()
{
    return m_windows;
}

void
BrokerEvents::SetUnconfigured()
{
    m_dropFields = EventFields().Cause(BrokerWindows::UNCONFIGURED);
}

void
BrokerEvents::Watch(Ptr<ListenBacklog> backlog)
{
    backlog->TraceConnectWithoutContext("Overflowed", MakeSink<bool>([this](bool isSyn) {
                                            ++m_overflows;
                                            m_syns += isSyn ? 1 : 0;
                                        }));
}

void
BrokerEvents::Watch(Ptr<MqttBridge> bridge, const std::string& remote)
{
    const auto handle = [this, remote](const MqttPublish& publish, MqttReasonCode why) {
        if (why == MqttReasonCode::QUOTA_EXCEEDED)
        {
            HandleDropped(remote, publish);
        }
    };
    bridge->TraceConnectWithoutContext("Discarded",
                                       MakeSink<const MqttPublish&, MqttReasonCode>(handle));
}

void
BrokerEvents::HandleSubscriptionsLost(uint32_t sessions, bool hasPersistence)
{
    const char* key = hasPersistence ? "mqtt.autosaveInterval" : "mqtt.persistence";
    m_events.Add(m_node,
                 "subscriptions-lost",
                 Format("sessions not restored: {}", sessions),
                 EventFields().Count(sessions).Cause(key));
}

void
BrokerEvents::HandleMalformed(const std::string& clientId, const std::string& reason)
{
    m_events.Add(m_node,
                 "malformed",
                 BlameClient(clientId, reason),
                 EventFields().Peer(clientId).Cause(CauseCode::PROTOCOL_VIOLATION, reason));
}

void
BrokerEvents::HandleRefused(const std::string& clientId, MqttReasonCode reason)
{
    if (std::exchange(m_isRefusalTold, false))
    {
        return;
    }
    const std::string why = Describe(reason);
    m_events.Add(m_node,
                 "refused",
                 BlameClient(clientId, why),
                 EventFields().Peer(clientId).Cause(CauseCode::CONNECT_REFUSED, why));
}

void
BrokerEvents::HandleRestricted(const std::string& clientId,
                               MqttRestriction restriction,
                               const std::string& subject)
{
    m_isRefusalTold = IsOfConnect(restriction);
    if (++m_restricted[{clientId, restriction}] == 1)
    {
        const std::string label = IsOfConnect(restriction) ? ", user " : ", topic ";
        RecordRestricted(clientId, restriction, subject.empty() ? "" : label + subject, 1);
    }
}

void
BrokerEvents::RecordRestricted(const std::string& clientId,
                               MqttRestriction restriction,
                               const std::string& more,
                               uint64_t count)
{
    using R = MqttRestriction;
    using C = CauseCode;
    static constexpr CauseCode CAUSES[]{C::NO_USER_NAME,
                                      C::UNKNOWN_USER,
                                      C::WRONG_PASSWORD,
                                      C::KEEP_ALIVE_TOO_LONG,
                                      C::CONNECT_RATE,
                                      C::WRITE_DENIED,
                                      C::READ_DENIED,
                                      C::PUBLISH_DROPPED,
                                      C::DELIVERY_DROPPED,
                                      C::PUBLISH_DELAYED,
                                      C::DELIVERY_DELAYED,
                                      C::BYTES_IN_DELAYED,
                                      C::BYTES_OUT_DELAYED,
                                      C::CLIENT_ID_PREFIX,
                                      C::PAYLOAD_TOO_LARGE,
                                      C::INBOUND_WINDOW_FULL};
    static_assert(std::size(CAUSES) == static_cast<std::size_t>(R::INBOUND_WINDOW) + 1);
    const CauseCode cause = CAUSES[static_cast<std::size_t>(restriction)];
    const auto detail = BlameClient(clientId, DescribeCause(cause) + more);
    const EventFields fields = EventFields().Peer(clientId).Count(count).Cause(cause);
    if (restriction == R::CONNECT_RATE ||
        (restriction >= R::PUBLISH_DROPPED && restriction <= R::BYTES_OUT_DELAYED))
    {
        m_events.Add(m_node, "rate-limited", detail, fields);
    }
    else
    {
        m_events.Add(m_node, "denied", detail, fields);
    }
}

void
BrokerEvents::HandleDropped(const std::string& clientId, const MqttPublish& publish)
{
    if (++m_dropped[clientId] <= MOST_TOLD)
    {
        m_events.Add(m_node,
                     "message-dropped",
                     Format("of {} for {}", publish.topic, DescribeClient(clientId)),
                     EventFields(m_dropFields).Peer(clientId).Count(1));
    }
}

void
BrokerEvents::RecordWindows()
{
    if (m_windows.HasQuota())
    {
        return; // the broker stands for a service, whatever the release
    }
    for (const auto& [key, totals] : m_windows.GetTotals())
    {
        if (totals.heldBack > 0)
        {
            m_events.Add(m_node,
                         "window-full",
                         Format("{} held back", totals.heldBack),
                         EventFields().Count(totals.heldBack).Cause(key));
        }
        if (totals.exceeded > 0)
        {
            m_events.Add(m_node,
                         "window-exceeded",
                         Format("{} sent beyond the limit", totals.exceeded),
                         EventFields().Count(totals.exceeded).Cause(key));
        }
    }
}

void
BrokerEvents::Finish()
{
    RecordWindows();
    if (m_overflows > 0)
    {
        m_events.Add(m_node,
                     "backlog-overflow",
                     Format("{} dropped, {} of them SYNs", m_overflows, m_syns),
                     EventFields().Count(m_overflows));
    }
    for (const auto& [key, count] : m_restricted)
    {
        if (count > 1)
        {
            const auto more = Format(", {} more", count - 1);
            RecordRestricted(key.first, key.second, more, count - 1);
        }
    }
    for (const auto& [clientId, dropped] : m_dropped)
    {
        if (dropped > MOST_TOLD)
        {
            m_events.Add(m_node,
                         "message-dropped",
                         Format("{} more for {}", dropped - MOST_TOLD, DescribeClient(clientId)),
                         EventFields(m_dropFields).Peer(clientId).Count(dropped - MOST_TOLD));
        }
    }
}

} // namespace iotledger
} // namespace ns3
