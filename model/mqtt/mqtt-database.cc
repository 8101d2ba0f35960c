/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-database.h"

#include "ns3/mqtt-broker-statistics.h"

#include <unordered_set>

namespace ns3
{
namespace iotledger
{

void
MqttDatabase::Save(const MqttSessions& sessions, const MqttRouter& router)
{
    // The chunks of src/persist.h, with a short client id and without properties.
    constexpr uint64_t HEADER = 47;  // [B] of the file
    constexpr uint64_t MESSAGE = 50; // [B] in addition to its topic and payload
    constexpr uint64_t ENTRY = 30;   // [B] of a session, a subscription or a place in a queue

    m_clients.clear();
    m_size = HEADER;
    m_records = 0;
    std::unordered_set<const MqttMessage*> written; // never iterated
    const auto addMessage = [&](const MqttMessagePtr& message) {
        m_size += ENTRY;
        if (written.insert(message.get()).second)
        {
            m_size += MESSAGE + message->publish.topic.size() + message->publish.payload.GetSize();
            ++m_records;
        }
    };
    const MqttTopicTree& subscriptions = router.GetSubscriptions().GetUnshared();
    sessions.ForEach([&](const MqttSession& session) {
        if (!session.isCleanStart && session.expiry > 0)
        {
            m_clients.push_back({session, subscriptions.GetFilters(session.id.slot)});
            const uint64_t entries = 1 + m_clients.back().filters.size();
            m_size += entries * ENTRY;
            m_records += entries;
            session.outbox.ForEach(addMessage);
        }
    });
    m_retained = router.GetRetained().GetAll();
    router.GetRetained().SortAsMosquitto(m_retained, "#");
    for (const auto& message : m_retained)
    {
        addMessage(message);
    }
}

uint64_t
MqttDatabase::GetSize() const
{
    return m_size;
}

Time
MqttDatabase::GetSaveCost() const
{
    // Measured with mosquitto 2.0.11 on a virtual machine with two cores: during a save, a ping
    // waited 17 to 28 ms at 3 MB, 20 to 53 ms at 9 MB, and 0.32 to 0.42 s at 125 MB. Of the about
    // 4 ns for each byte, the default Disk takes one.
    constexpr uint64_t BYTE = 3; // [ns]
    return NanoSeconds(m_size * BYTE);
}

Time
MqttDatabase::GetLoadCost() const
{
    // Measured likewise: the start took 0.35 s longer with 100,000 retained messages of 100 B, and
    // 0.06 s longer with 1,000 of 100 KB, which is about the default Disk's time to read them.
    constexpr uint64_t RECORD = 3; // [us]
    return MicroSeconds(m_records * RECORD);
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
