/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chain-support.h"

#include "ns3/abort.h"
#include "ns3/block-causes.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

ChainSupport::ChainSupport(const OrdererContext& context,
                           OrdererCluster& cluster,
                           const OrdererObserver& observer,
                           OrdererLedger& ledger,
                           const BlockStore& blocks)
    : m_context(context),
      m_cluster(cluster),
      m_observer(observer),
      m_ledger(ledger),
      m_blocks(blocks),
      m_sender(CreateObject<Strand>(context.environment.process)),
      m_cutter(
          [this] {
              m_ordering->hasExpired = true;
              OrderNext();
          },
          context.makeCutRule),
      m_ordering(std::make_unique<Ordering>()),
      m_lastAgreed(ledger.GetLast())
{
    Configure();
}

ChainSupport::~ChainSupport()
{
    m_sender->Dispose();
}

const ChannelConfig&
ChainSupport::GetConfig() const
{
    return m_ledger.GetConfig();
}

uint64_t
ChainSupport::GetId() const
{
    return GetConfig().bft.FindId(m_context.environment.name);
}

uint64_t
ChainSupport::CountConsenters() const
{
    return GetConfig().bft.consenters.size();
}

void
ChainSupport::SetCutCallback(Cut cut)
{
    m_cut = std::move(cut);
}

void
ChainSupport::Order(ConsensusChain::Submission submission)
{
    NS_ABORT_MSG_IF(!m_cut, "ConsenterSupport: SetCutCallback must come before Order");
    HoldEnvelope(submission.envelope);
    m_ordering->waiting.push_back(std::move(submission));
    OrderNext();
}

void
ChainSupport::StopOrdering()
{
    const auto stopped = std::exchange(m_ordering, std::make_unique<Ordering>());
    if (const auto lost = m_cutter.Clear() + stopped->unproposed; lost > 0)
    {
        m_observer.lost(lost);
    }
    for (const auto& submission : stopped->waiting)
    {
        submission.done("this orderer is no longer the leader");
    }
}

bool
ChainSupport::Write(const SharedBytes& bytes)
{
    const auto block = OrderedBlock::Parse(bytes);
    if (!block || block->GetNumber() != GetHeight() || !block->Follows(m_lastAgreed.GetHash()))
    {
        return false;
    }
    m_lastAgreed = *block;
    const bool isOwn =
        m_ordering->lastCut && m_ordering->lastCut->GetNumber() >= block->GetNumber();
    NoteAgreement(GetConfig().channel, block->GetNumber(), isOwn, "consensus behind other blocks");
    m_observer.agreed(block->GetNumber());
    m_unwritten.push_back(*block);
    if (m_unwritten.size() == 1)
    {
        WriteNext();
    }
    return true;
}

uint64_t
ChainSupport::GetHeight() const
{
    return m_lastAgreed.GetNumber() + 1;
}

SharedBytes
ChainSupport::GetBlock(uint64_t number) const
{
    return number < m_blocks.GetHeight() ? m_blocks.GetBlock(number) : SharedBytes();
}

void
ChainSupport::Send(uint64_t to, const SharedBytes& message)
{
    if (auto* link = FindLink(to))
    {
        m_sender->Submit(m_context.costs->send.Of(message.GetSize()),
                         m_life.Bind([this, link, message] {
                             link->SendNodeConsensus(GetConfig().channel, GetId(), message);
                         }));
    }
}

void
ChainSupport::Forward(uint64_t to, ConsensusChain::Submission submission)
{
    auto* link = FindLink(to);
    if (!link)
    {
        submission.done(Format("there is no other orderer with the id {}", to));
        return;
    }
    m_sender->Submit(m_context.costs->forward.Of(submission.envelope.GetSize()),
                     m_life.Bind([this, link, submission] {
                         link->SendNodeSubmit(GetConfig().channel,
                                              GetId(),
                                              submission.envelope,
                                              submission.sequence);
                         submission.done("");
                     }));
}

void
ChainSupport::Compute(Time cost, std::function<void()> task)
{
    m_context.environment.process->Submit(cost, m_life.Bind(std::move(task)));
}

void
ChainSupport::Schedule(Time delay, std::function<void()> task)
{
    Simulator::Schedule(delay, m_life.Bind(std::move(task)));
}

void
ChainSupport::ReportElected(uint64_t term)
{
    m_observer.elected(term);
}

uint64_t
ChainSupport::GetPendingCount() const
{
    return m_cutter.GetPendingCount() + m_ordering->unproposed;
}

void
ChainSupport::OrderNext()
{
    auto& ordering = *m_ordering;
    const bool awaitsConfig = ordering.lastCut && ordering.lastCut->IsConfig() &&
                              ordering.lastCut->GetNumber() > m_ledger.GetLast().GetNumber();
    if (ordering.isBusy || awaitsConfig)
    {
        return;
    }
    if (std::exchange(ordering.hasExpired, false))
    {
        if (const auto batches = m_cutter.CutExpired(); !batches.empty())
        {
            Propose(batches, Time());
            return;
        }
    }
    if (!ordering.waiting.empty())
    {
        ResumeEnvelope(ordering.waiting.front().envelope);
        Work(m_context.costs->order.Of(ordering.waiting.front().envelope.GetSize()), [this] {
            const auto submission = std::move(m_ordering->waiting.front());
            m_ordering->waiting.pop_front();
            Add(submission);
        });
    }
}

void
ChainSupport::Add(const ConsensusChain::Submission& submission)
{
    m_ordering->isBusy = true; // the answer may bring the sender's next envelope at once
    submission.done("");
    m_ordering->isBusy = false;
    if (m_context.lie == OrdererLie::OMIT)
    {
        m_observer.handled(submission.envelope, "omitted");
        return;
    }
    EnvelopeVerdict verdict;
    verdict.envelope = submission.envelope;
    if (submission.sequence < m_ledger.GetValidator().GetSequence()) // it is validated again
    {
        const auto envelope = *OrderedEnvelope::Parse(submission.envelope);
        auto filter = m_ledger.GetFilter();
        verdict = submission.isConfig ? filter.ProcessConfig(envelope, m_context.GetEpoch())
                                      : filter.ProcessNormal(envelope, m_context.GetEpoch());
    }
    TimedBlockCutter::Batches batches;
    if (verdict.IsAccepted())
    {
        HoldEnvelope(verdict.envelope);
        const BlockCutter::Message message{verdict.envelope, submission.size};
        batches = submission.isConfig ? m_cutter.OrderConfig(message) : m_cutter.Order(message);
    }
    if (!batches.empty() || verdict.cost.IsStrictlyPositive())
    {
        Propose(batches, verdict.cost);
    }
}

void
ChainSupport::Propose(const TimedBlockCutter::Batches& batches, Time cost)
{
    auto& last = m_ordering->lastCut;
    if (!last || last->GetNumber() <= m_lastAgreed.GetNumber())
    {
        last = m_lastAgreed;
    }
    GatherEnvelopes(batches, GetConfig().channel, last->GetNumber() + 1);
    std::vector<OrderedBlock> blocks;
    for (const auto& batch : batches)
    {
        last = OrderedBlock::Make(last->GetNumber() + 1, last->GetHash(), batch.envelopes);
        blocks.push_back(*last);
        cost += m_context.costs->propose.Of(last->GetBytes().GetSize());
        m_ordering->unproposed += batch.envelopes.size();
        m_observer.cut(last->GetNumber(), batch);
    }
    Work(cost, [this, blocks = std::move(blocks), leads = m_ordering->life.Watch()] {
        for (std::size_t i = 0; i < blocks.size() && leads(); ++i)
        {
            m_ordering->unproposed -= blocks[i].GetEnvelopes().size();
            m_cut(blocks[i].GetNumber(), blocks[i].GetBytes());
        }
    });
}

void
ChainSupport::Work(Time cost, std::function<void()> task)
{
    m_ordering->isBusy = true;
    Compute(cost, m_ordering->life.Bind([this, task = std::move(task)] {
        m_ordering->isBusy = false;
        task();
        OrderNext();
    }));
}

void
ChainSupport::WriteNext()
{
    const auto block = m_unwritten.front();
    if (block.IsConfig())
    {
        m_ledger.ApplyConfig(block);
        Configure();
    }
    // Continues in an event of its own, since the ledger may take the block at once.
    const auto next = [this] {
        m_unwritten.pop_front();
        if (!m_unwritten.empty())
        {
            WriteNext();
        }
        OrderNext();
    };
    const RaftBlockState none{{}, 0, 0}; // is encoded as no bytes
    m_ledger.Write(block, none, m_life.Bind([this, next] { Schedule(Time(), next); }));
}

void
ChainSupport::Configure()
{
    const auto& config = m_ledger.GetConfig();
    m_cutter.Configure({config.batchSize.maxMessageCount, config.batchSize.preferredMaxBytes},
                       config.batchTimeout);
}

ClusterLink*
ChainSupport::FindLink(uint64_t to)
{
    const auto* consenter = to == GetId() ? nullptr : GetConfig().bft.Find(to);
    return consenter ? m_cluster.Find(consenter->address) : nullptr;
}

} // namespace iotledger
} // namespace ns3
