/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-database.h"

#include "ns3/mqtt-broker-statistics.h"

namespace ns3
{
namespace iotledger
{

void
MqttDatabase::Save(const MqttSessions& sessions, const MqttRouter& router)
{
    m_clients.clear();
    const MqttTopicTree& subscriptions = router.GetSubscriptions().GetUnshared();
    sessions.ForEach([&](const MqttSession& session) {
        if (!session.isCleanStart && session.expiry > 0)
        {
            m_clients.push_back({session, subscriptions.GetFilters(session.id.slot)});
        }
    });
    m_retained = router.GetRetained().GetAll();
    router.GetRetained().SortAsMosquitto(m_retained, "#");
}

void
MqttDatabase::Load(MqttSessions& sessions, MqttRouter& router) const
{
    for (const Client& client : m_clients)
    {
        const MqttSession& session = sessions.Restore(client.session);
        for (const auto& [filter, grant] : client.filters)
        {
            router.Subscribe(session,
                             {filter, grant.qos, grant.noLocal, grant.retainAsPublished},
                             grant.qos,
                             grant.identifier);
        }
    }
    for (const auto& message : m_retained)
    {
        if (!MqttSysTopics::IsAbout(message->publish.topic))
        {
            router.Retain(message);
        }
    }
}

} // namespace iotledger
} // namespace ns3
