/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "block-cutter.h"

#include "ns3/abort.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ns3
{
namespace iotledger
{

const char*
ToString(BlockCutReason reason)
{
    switch (reason)
    {
    case BlockCutReason::COUNT:
        return "count";
    case BlockCutReason::BYTES:
        return "bytes";
    case BlockCutReason::OVERSIZE:
        return "oversize";
    case BlockCutReason::TIMEOUT:
        return "timeout";
    case BlockCutReason::CONFIG:
        return "config";
    default:
        return "rule";
    }
}

std::string
BlockCutter::Batch::GetReason() const
{
    return ownReason.empty() ? ToString(reason) : ownReason;
}

BlockCutter::BlockCutter(Limits limits)
{
    SetLimits(limits);
}

void
BlockCutter::SetLimits(Limits limits)
{
    m_pending.maxMessageCount = limits.maxMessageCount;
    m_pending.preferredMaxBytes = limits.preferredMaxBytes;
}

void
BlockCutter::SetRule(std::shared_ptr<BlockCutRule> rule)
{
    m_rule = std::move(rule);
}

void
BlockCutter::SetClock(Time now, Time batchTimeout)
{
    m_pending.now = now;
    m_pending.batchTimeout = batchTimeout;
}

BlockCutter::Outcome
BlockCutter::Order(Message message)
{
    Add(std::move(message));
    auto batches = Ask(PendingBatch::Event::ARRIVAL).batches;
    return {std::move(batches), !m_envelopes.empty()};
}

void
BlockCutter::Add(Message message)
{
    m_envelopes.push_back(std::move(message.envelope));
    m_pending.envelopes.push_back({message.size, m_pending.now});
    m_pending.bytes += message.size;
}

BlockCutter::Decisions
BlockCutter::Ask(PendingBatch::Event event)
{
    Decisions decisions;
    m_pending.event = event;
    while (!m_envelopes.empty())
    {
        const CutDecision decision = m_rule->Decide(m_pending);
        if (decision.count == 0)
        {
            decisions.timer = decision.timer;
            break;
        }
        NS_ABORT_MSG_IF(decision.reason == ToString(BlockCutReason::CONFIG),
                        "BlockCutRule: expected another reason than 'config'");
        decisions.batches.push_back(Cut(decision.reason, decision.count));
        m_pending.event = PendingBatch::Event::CUT;
    }
    return decisions;
}

BlockCutter::Batch
BlockCutter::Cut(BlockCutReason reason)
{
    return Cut(ToString(reason), m_envelopes.size());
}

BlockCutter::Batch
BlockCutter::Cut(const std::string& reason, std::size_t count)
{
    using Reason = BlockCutReason;
    Batch batch{{}, 0, Reason::RULE, reason};
    for (const auto known :
         {Reason::COUNT, Reason::BYTES, Reason::OVERSIZE, Reason::TIMEOUT, Reason::CONFIG})
    {
        if (reason == ToString(known))
        {
            batch.reason = known;
            batch.ownReason.clear();
        }
    }
    const auto taken = static_cast<uint32_t>(std::min(count, m_envelopes.size()));
    if (taken == 0)
    {
        return batch;
    }
    std::move(m_envelopes.begin(), m_envelopes.begin() + taken, std::back_inserter(batch.envelopes));
    m_envelopes.erase(m_envelopes.begin(), m_envelopes.begin() + taken);
    for (uint32_t i = 0; i < taken; ++i)
    {
        batch.bytes += m_pending.envelopes.front().size;
        batch.waited += m_pending.now - m_pending.envelopes.front().arrived;
        batch.arrivals.push_back(m_pending.envelopes.front().arrived);
        m_pending.envelopes.pop_front();
    }
    m_pending.bytes -= batch.bytes;

    ++m_pending.blocksCut;
    m_pending.blocks.push_back({taken, batch.bytes, m_pending.now, batch.GetReason()});
    if (m_pending.blocks.size() > PendingBatch::RECENT_BLOCKS)
    {
        m_pending.blocks.pop_front();
    }
    return batch;
}

std::size_t
BlockCutter::Clear()
{
    m_pending.envelopes.clear();
    m_pending.bytes = 0;
    return std::exchange(m_envelopes, {}).size();
}

std::size_t
BlockCutter::GetPendingCount() const
{
    return m_envelopes.size();
}

uint64_t
BlockCutter::GetPendingBytes() const
{
    return m_pending.bytes;
}

} // namespace iotledger
} // namespace ns3
