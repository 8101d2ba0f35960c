/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "verification-records.h"

#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

VerificationRecords::VerificationRecords(KeyOperationFeed& feed, EventLog& events)
    : m_feed(feed),
      m_events(events)
{
}

void
VerificationRecords::Offer(const Key& key, const KeyOwner& target, uint32_t devices)
{
    m_open.Open(key, m_feed.Start("pubcheck", key.first, target, devices)).row.queue.reset();
}

void
VerificationRecords::Drop(const Key& key, const char* outcome)
{
    if (m_open.Find(key))
    {
        m_feed.End(m_open.Close(key).row, outcome);
    }
}

void
VerificationRecords::Start(const Key& key, const KeyOwner& target, uint32_t devices)
{
    if (auto* offered = m_open.Find(key))
    {
        offered->row.queue = Simulator::Now() - offered->row.start;
        return;
    }
    m_open.Open(key, m_feed.Start("pubcheck", key.first, target, devices));
}

void
VerificationRecords::ReachBroker(const Key& key, uint32_t witness, MessageHop hop)
{
    auto* verification = m_open.Find(key);
    if (verification && witness == 0)
    {
        verification->question = hop;
    }
    else if (verification)
    {
        verification->questions.push_back({witness, hop});
    }
}

void
VerificationRecords::ReachWitness(const Key& key, uint32_t witness, MessageHop hop)
{
    if (auto* verification = m_open.Find(key))
    {
        verification->requests.push_back({witness, hop});
    }
}

void
VerificationRecords::AnswerBroker(const Key& key, uint32_t witness, MessageHop hop)
{
    if (auto* verification = m_open.Find(key))
    {
        verification->answers.push_back({witness, hop});
    }
}

void
VerificationRecords::Compile(const Key& key, uint32_t responder, MessageHop hop)
{
    if (auto* verification = m_open.Find(key))
    {
        verification->last = hop;
        verification->lastResponder = responder;
    }
}

std::vector<MessageHop>
VerificationRecords::Verification::GetHops(uint32_t responder) const
{
    const auto findLatest = [responder](const std::vector<Way>& ways, const MessageHop& otherwise) {
        const auto isIts = [responder](const Way& way) { return way.witness == responder; };
        const auto found = std::find_if(ways.rbegin(), ways.rend(), isIts);
        return found == ways.rend() ? otherwise : found->hop;
    };
    const MessageHop asked = findLatest(questions, question);
    const MessageHop answer = findLatest(answers, {});
    // A broker that answers in a device's name does so before that device's own answer has come.
    const bool answered = !answer.came.IsZero() && answer.came <= last.left;
    return answered ? std::vector<MessageHop>{asked, findLatest(requests, {}), answer, last}
                    : std::vector<MessageHop>{asked, last};
}

std::optional<KeyOwner>
VerificationRecords::End(const Key& key, const VerificationResult& result)
{
    if (!m_open.Find(key))
    {
        return std::nullopt; // it was given up
    }
    auto verification = m_open.Close(key);
    auto& row = verification.row;
    row.replies = result.replies;
    row.mismatches = static_cast<uint32_t>(result.errors.size()) + (result.finding.empty() ? 0 : 1);
    row.cutShort = result.outcome == VerificationOutcome::TIMEOUT;
    if (verification.lastResponder)
    {
        row.hops = verification.GetHops(*verification.lastResponder);
    }
    Log(row, result);
    m_feed.End(row, GetName(result.outcome));
    return row.target;
}

const char*
VerificationRecords::GetName(VerificationOutcome outcome)
{
    static const char* const names[] = {"ok", "mismatch", "timeout", "undeliverable"};
    return names[static_cast<int>(outcome)];
}

void
VerificationRecords::Log(const KeyOperation& row, const VerificationResult& result)
{
    const auto sender = KeyOwner::Device(row.source).GetName();
    const auto target = m_feed.Describe(row.target);
    for (const uint32_t device : result.errors)
    {
        m_events.Add(sender,
                     "key-mismatch",
                     Format("{} answered Error on the key of {}",
                            KeyOwner::Device(device).GetName(),
                            target));
    }
    if (!result.finding.empty())
    {
        m_events.Add(sender,
                     "key-mismatch",
                     Format("{}, on the key of {}", result.finding, target));
    }
    if (result.outcome == VerificationOutcome::TIMEOUT)
    {
        for (const uint32_t device : result.missing)
        {
            m_events.Add(sender,
                         "answer-missing",
                         Format("{} did not answer on the key of {}",
                                KeyOwner::Device(device).GetName(),
                                target));
        }
    }
    else if (result.outcome == VerificationOutcome::UNDELIVERABLE)
    {
        m_events.Add(sender, "undeliverable", "no key of " + target + " is held");
    }
}

} // namespace iotledger
} // namespace ns3
