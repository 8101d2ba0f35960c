/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-operation.h"

#include "ns3/mtp-topic.h"
#include "ns3/simulator.h"

namespace ns3
{
namespace iotledger
{

bool
KeyOperation::IsAttack() const
{
    return outcome == "accepted" || outcome == "refused";
}

LatencyParts
KeyOperation::GetParts() const
{
    LatencyParts parts{keygen, crypto, Time(), Time(), Time(), queue.value_or(end - start)};
    for (std::size_t i = 0; i < hops.size(); ++i)
    {
        parts.network += hops[i].came - hops[i].left;
        if (i % 2 == 1) // from the broker: it had the message since the hop before
        {
            parts.broker += hops[i].left - hops[i - 1].came - (i == 1 ? brokerWork : Time());
        }
    }
    const Time rest = end - start - parts.queue - keygen - crypto - parts.network - parts.broker;
    // An odd number of hops ends in the broker, and a wait for what never came is the network's.
    (cutShort ? parts.network : hops.size() % 2 == 1 ? parts.broker : parts.device) += rest;
    return parts;
}

KeyOperation
KeyOperationFeed::Start(const char* operation,
                        uint32_t source,
                        const KeyOwner& target,
                        uint32_t devices)
{
    KeyOperation row;
    row.operation = operation;
    row.id = ++m_started;
    row.source = source;
    row.target = target;
    row.devices = devices;
    row.start = Simulator::Now();
    return row;
}

void
KeyOperationFeed::NameTopic(uint32_t number, const std::string& name)
{
    m_topics[number] = name;
}

std::string
KeyOperationFeed::GetName(const KeyOwner& owner) const
{
    if (owner.IsDevice())
    {
        return owner.GetName();
    }
    const auto found = m_topics.find(owner.number);
    return found == m_topics.end() ? "unknown" : found->second;
}

std::string
KeyOperationFeed::Describe(const KeyOwner& owner) const
{
    return (owner.IsDevice() ? "" : "topic ") + GetName(owner);
}

void
KeyOperationFeed::End(KeyOperation row, const std::string& outcome)
{
    row.end = Simulator::Now();
    row.outcome = outcome;
    row.sourceName = mtptopic::ClientId(row.source);
    if (row.targetName.empty()) // set already for a topic without a number
    {
        row.targetName = GetName(row.target);
    }
    Report(row);
}

void
KeyOperationFeed::AddAttack(const std::string& type,
                            const std::string& attacker,
                            const std::string& target,
                            bool isAccepted)
{
    KeyOperation row = Start(type.c_str(), 0, {}, 0);
    row.sourceName = attacker;
    row.targetName = target;
    row.end = row.start;
    row.outcome = isAccepted ? "accepted" : "refused";
    Report(row);
}

void
KeyOperationFeed::Report(const KeyOperation& operation) const
{
    for (const auto& listener : m_listeners)
    {
        listener(operation);
    }
}

void
KeyOperationFeed::CutShort(KeyOperation operation, const std::string& outcome)
{
    operation.cutShort = true;
    End(std::move(operation), outcome);
}

void
KeyOperationFeed::Listen(EndedCallback listener)
{
    m_listeners.push_back(std::move(listener));
}

} // namespace iotledger
} // namespace ns3
