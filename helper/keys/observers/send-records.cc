/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "send-records.h"

#include "ns3/direct-simulator.h"

namespace ns3
{
namespace iotledger
{

SendRecords::SendRecords(KeyOperationFeed& feed, EventLog& events)
    : m_feed(feed),
      m_events(events)
{
}

void
SendRecords::Start(const Key& key,
                   const KeyOwner& target,
                   std::set<uint32_t> recipients,
                   const std::set<uint32_t>& others,
                   uint32_t devices)
{
    const char* operation = target.IsDevice() ? "datasend" : "topic-send";
    auto& sending = m_open.Open(key, m_feed.Start(operation, key.first, target, devices));
    for (const uint32_t device : recipients)
    {
        sending.awaited[device] = {};
    }
    for (const uint32_t device : others)
    {
        sending.awaited[device] = {};
    }
    sending.recipients = std::move(recipients);
}

void
SendRecords::Encrypt(const Key& key, bool ok)
{
    auto* sending = m_open.Find(key);
    if (!sending)
    {
        return;
    }
    auto& row = sending->row;
    row.crypto = GetNow() - row.start;
    if (!ok)
    {
        m_events.Add(KeyOwner::Device(row.source).GetName(),
                     "undeliverable",
                     "the key of " + m_feed.Describe(row.target) + " cannot encrypt");
        m_feed.End(m_open.Close(key).row, "undeliverable");
    }
}

void
SendRecords::ReachBroker(const Key& key, MessageHop hop)
{
    auto* sending = m_open.Find(key);
    if (!sending)
    {
        return;
    }
    sending->row.hops = {hop};
    if (sending->awaited.empty())
    {
        m_events.Add(KeyOwner::Device(key.first).GetName(),
                     "undeliverable",
                     "nobody else subscribed to " + m_feed.Describe(sending->row.target));
        m_feed.End(m_open.Close(key).row, "undeliverable");
    }
}

void
SendRecords::ReachDevice(const Key& key, uint32_t device, MessageHop hop)
{
    auto* sending = m_open.Find(key);
    if (sending && sending->awaited.count(device) > 0)
    {
        sending->awaited[device] = {hop, GetNow()};
    }
}

void
SendRecords::Try(const Key& key, uint32_t device, bool decrypted)
{
    auto* sending = m_open.Find(key);
    if (!sending || sending->awaited.count(device) == 0)
    {
        return;
    }
    const auto arrival = sending->awaited.extract(device).mapped();
    sending->failed = sending->failed || (!decrypted && sending->recipients.count(device) > 0);
    if (sending->awaited.empty())
    {
        sending->row.crypto += GetNow() - arrival.handled;
        sending->row.hops.push_back(arrival.down);
        const std::string outcome = sending->failed ? "undeliverable" : "ok";
        m_feed.End(m_open.Close(key).row, outcome);
    }
}

} // namespace iotledger
} // namespace ns3
