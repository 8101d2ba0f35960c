/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "raft-chain.h"

#include "fabric-common.pb.h"

#include "ns3/block-causes.h"
#include "ns3/channel-config.h"
#include "ns3/class-log.h"
#include "ns3/cluster-link.h"
#include "ns3/equivocation.h"
#include "ns3/orderer-ledger.h"
#include "ns3/raft-codec.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(RaftChain);

namespace
{

bool
IsCandidate(RaftRole role)
{
    return role == RaftRole::PRE_CANDIDATE || role == RaftRole::CANDIDATE;
}

} // namespace

const Time RaftChain::RPC_TIMEOUT = Seconds(7);

RaftChain::RaftChain(const OrdererContext& context,
                     OrdererCluster& cluster,
                     const OrdererObserver& observer,
                     OrdererLedger& ledger,
                     RaftStorage& storage)
    : m_context(context),
      m_cluster(cluster),
      m_observer(observer),
      m_ledger(ledger),
      m_storage(storage),
      m_consenters(ledger.GetRaftState(), ledger.GetConfig().raft.consenters),
      m_id(m_consenters.FindId(context.environment.name)),
      m_maxInflight(ledger.GetConfig().raft.maxInflightBlocks),
      m_cutter([this] {
          m_hasExpired = true;
          Next();
      }, context.makeCutRule),
      m_intake(CreateObject<Strand>(context.environment.process)),
      m_proposer(CreateObject<Strand>(context.environment.process)),
      m_applied(m_consenters.GetState().raftIndex)
{
    const auto& raft = ledger.GetConfig().raft;
    RaftSettings settings;
    settings.id = m_id;
    settings.electionTick = raft.electionTick;
    settings.heartbeatTick = raft.heartbeatTick;
    settings.maxInflightMessages = raft.maxInflightBlocks;
    settings.maxSizePerMessage = ledger.GetConfig().batchSize.preferredMaxBytes;
    settings.draw = [random = context.random](uint32_t bound) {
        return random->GetInteger(0, bound - 1);
    };
    RaftLoop::Hooks hooks;
    hooks.apply = [this](RaftLoop::Apply apply, RaftLoop::Taken taken) {
        m_apply = PendingApply{std::move(apply), std::move(taken)};
        Next();
    };
    hooks.restore = [this](RaftSnapshot snapshot, RaftLoop::Taken taken) {
        m_restore = PendingRestore{std::move(snapshot), std::move(taken)};
        Next();
    };
    hooks.send = [this](const RaftMessage& message, const SharedBytes& metadata) {
        return Send(message, metadata);
    };
    m_loop = std::make_unique<RaftLoop>(context, settings, raft.tickInterval, storage, hooks);
    Configure();
}

RaftChain::~RaftChain()
{
    m_intake->Dispose();
    m_proposer->Dispose();
}

void
RaftChain::Start()
{
    if (!m_storage.GetSnapshot().IsEmpty())
    {
        // Before entries behind it, which may be committed too: node.go, run.
        m_restore = PendingRestore{m_storage.GetSnapshot(), [] {}};
        Next();
    }
    const bool isFirst = IsFresh() && m_ledger.GetLast().GetNumber() == 0;
    if (isFirst)
    {
        m_loop->Bootstrap(m_consenters.GetState().consenters);
    }
    m_loop->Start(isFirst && m_consenters.ChooseFirstLeader(m_ledger.GetConfig().channel) == m_id);
    Next();
}

void
RaftChain::Submit(Submission submission)
{
    if (!submission.isForwarded)
    {
        Enqueue(std::move(submission));
        return;
    }
    m_observer.handled(submission.envelope, "accepted");
    const auto cost = m_context.costs->forwarded.Of(submission.envelope.GetSize());
    m_intake->Submit(cost, m_life.Bind([this, submission = std::move(submission)] {
        Enqueue(submission);
    }));
}

void
RaftChain::Enqueue(Submission submission)
{
    if (m_isHalted)
    {
        submission.done("chain is stopped");
        return;
    }
    HoldEnvelope(submission.envelope);
    submission.queued = Simulator::Now();
    m_submissions.push_back(std::move(submission));
    Next();
}

void
RaftChain::Receive(uint64_t /* sender */, const SharedBytes& message, const SharedBytes& metadata)
{
    if (!m_isHalted)
    {
        m_loop->Receive(message, metadata);
    }
}

void
RaftChain::ReportUnreachable()
{
    for (const auto& [id, consenter] : m_consenters.GetKnown())
    {
        const auto link = m_cluster.Find(consenter.address);
        if (!link || !link->GetClient()->IsConnected())
        {
            m_loop->ReportUnreachable(id);
        }
    }
}

std::string
RaftChain::CheckConfig(const SharedBytes& envelope) const
{
    const auto config = OrderedEnvelope::Parse(envelope);
    const auto wanted = config ? GetConsentersOfConfig(config->data) : std::nullopt;
    const auto& present = m_consenters.GetState().consenters;
    const auto active = m_loop->GetActiveNodes().value_or(present);
    if (!wanted || !m_consenters.LosesQuorum(*wanted, active))
    {
        return "";
    }
    return Format("{} out of {} nodes are alive, configuration will result in quorum loss",
                  active.size(),
                  present.size());
}

bool
RaftChain::IsErrored() const
{
    return m_isErrored;
}

bool
RaftChain::IsLeader() const
{
    return m_soft.leader == m_id && m_id != 0;
}

std::size_t
RaftChain::CountVoters() const
{
    return m_loop->GetStatus().voters.size();
}

uint64_t
RaftChain::GetUnsharedCount() const
{
    uint64_t count = m_cutter.GetPendingCount() + m_unproposed;
    for (const auto& submission : m_submissions)
    {
        count += submission.isForwarded ? 1 : 0;
    }
    return count;
}

uint64_t
RaftChain::GetMemoryBytes() const
{
    uint64_t bytes = m_cutter.GetPendingBytes();
    for (const auto& submission : m_submissions)
    {
        bytes += submission.size;
    }
    for (auto index = m_storage.GetFirstIndex(); index <= m_storage.GetLastIndex(); ++index)
    {
        bytes += m_storage.GetEntry(index).data.GetSize();
    }
    return bytes;
}

bool
RaftChain::IsFresh() const
{
    return m_storage.GetLastIndex() == 0 && m_storage.GetHardState().term == 0 &&
           m_storage.GetSnapshot().IsEmpty();
}

void
RaftChain::Next()
{
    if (m_isBusy || m_isHalted)
    {
        return;
    }
    if (m_apply)
    {
        auto next = std::move(*std::exchange(m_apply, std::nullopt));
        m_isBusy = true;
        next.taken();
        HandleApply(next.apply);
    }
    else if (m_restore)
    {
        auto next = std::move(*std::exchange(m_restore, std::nullopt));
        m_isBusy = true;
        next.taken();
        HandleRestore(next.snapshot);
    }
    else if (std::exchange(m_hasExpired, false))
    {
        m_isBusy = true;
        HandleExpiry();
    }
    else if (m_accepts && !m_submissions.empty())
    {
        m_isBusy = true;
        TakeSubmission();
    }
}

void
RaftChain::Begin(Time cost, std::function<void()> task)
{
    m_context.environment.process->Submit(cost, m_life.Bind(std::move(task)));
}

void
RaftChain::Done()
{
    m_isBusy = false;
    Next();
}

void
RaftChain::TakeSubmission()
{
    auto submission = std::move(m_submissions.front());
    m_submissions.pop_front();
    ResumeEnvelope(submission.envelope);
    const Time ready = std::max(submission.queued, m_reopened);
    m_observer.admitted(ready - submission.queued, Simulator::Now() - ready);
    const Time cost = m_context.costs->order.Of(submission.envelope.GetSize());
    Begin(cost,
          [this, submission = std::move(submission)] { Handle(submission); });
}

void
RaftChain::Handle(const Submission& submission)
{
    if (m_context.lie == OrdererLie::OMIT)
    {
        m_observer.handled(submission.envelope, "omitted");
        submission.done("");
        Done();
        return;
    }
    if (IsCandidate(m_soft.role) || m_soft.leader == 0)
    {
        if (submission.isForwarded) // the follower has acknowledged it already
        {
            m_observer.handled(submission.envelope, "misdirected");
        }
        submission.done("no Raft leader");
        Done();
    }
    else if (m_soft.leader == m_id)
    {
        if (!submission.isForwarded)
        {
            m_observer.handled(submission.envelope, "accepted");
        }
        submission.done("");
        Order(submission);
    }
    else
    {
        m_observer.handled(submission.envelope, "forwarded");
        Forward(m_soft.leader, submission);
        Done();
    }
}

void
RaftChain::Forward(uint64_t leader, const Submission& submission)
{
    // Who waits, until the message has left or the time is up, whichever is first.
    const auto waiter = std::make_shared<std::function<void(const std::string&)>>(submission.done);
    const auto answer = [waiter](const std::string& error) {
        if (const auto done = std::exchange(*waiter, nullptr))
        {
            done(error);
        }
    };
    Simulator::Schedule(RPC_TIMEOUT, m_life.Bind([answer, leader] {
        answer(Format("timed out (7s) waiting on forwarding to {}", leader));
    }));
    const auto consenter = m_consenters.GetKnown().find(leader);
    if (consenter == m_consenters.GetKnown().end())
    {
        return;
    }
    m_context.environment.process->Submit(
        m_context.costs->forward.Of(submission.envelope.GetSize()),
        m_life.Bind([this,
                     address = consenter->second.address,
                     envelope = submission.envelope,
                     sequence = submission.sequence,
                     answer] {
            const auto& channel = m_ledger.GetConfig().channel;
            const auto link = m_cluster.Find(address);
            if (link && link->DropStaleSubmitStream(channel))
            {
                answer("EOF");
            }
            else if (link)
            {
                link->SendSubmit(channel, envelope, sequence, [answer] { answer(""); });
            }
        }));
}

void
RaftChain::BecomeLeader()
{
    IOT_LOG_INFO(RaftChain, "starts to cut blocks as the leader");
    ++m_leadership;
    m_inflight = 0;
    m_justElected = true;
    m_accepts = false;
    if (m_ledger.GetLast().GetNumber() > 0 && m_ledger.GetLast().IsConfig())
    {
        // Its predecessor may have agreed on a change of the consenters and failed before it told
        // Raft: chain.go, getInFlightConfChange.
        ProposeConfChange(m_loop->GetStatus().voters);
    }
    m_observer.elected(m_loop->GetStatus().hardState.term);
}

void
RaftChain::BecomeFollower()
{
    IOT_LOG_INFO(RaftChain, "stops cutting blocks as a follower");
    const auto lost = m_cutter.Clear() + std::exchange(m_unproposed, 0);
    m_hasExpired = false;
    ++m_leadership;
    m_inflight = 0;
    m_justElected = false;
    m_accepts = true;
    m_configInflight = m_confChange.has_value(); // a block in flight may be lost
    m_observer.noticed("stepped-down", m_loop->GetStatus().hardState.term, "");
    if (lost > 0)
    {
        m_observer.lost(lost);
    }
}

/// Has Raft, whose voters are @p voters, follow the configuration, if they differ. What a follower
/// proposes is dropped.
void
RaftChain::ProposeConfChange(const std::vector<uint64_t>& voters)
{
    if (const auto change = m_consenters.FindChange(voters))
    {
        m_confChange = change;
        m_configInflight = true;
        m_loop->ProposeConfChange(*change);
    }
}

void
RaftChain::Order(const Submission& submission)
{
    auto envelope = submission.envelope;
    if (submission.sequence < m_ledger.GetValidator().GetSequence())
    {
        auto verdict = Reprocess(submission);
        if (!verdict.IsAccepted())
        {
            m_observer.handled(envelope, "invalidated");
            Begin(verdict.cost, [this] { Done(); });
            return;
        }
        envelope = verdict.envelope;
    }
    if (submission.isConfig && Abdicates(submission))
    {
        Done();
        return;
    }
    HoldEnvelope(envelope);
    BlockCutter::Message message{envelope, submission.size};
    auto batches = submission.isConfig ? m_cutter.OrderConfig(std::move(message))
                                       : m_cutter.Order(std::move(message));
    const bool hasConfig = submission.isConfig || m_configInflight;
    if (hasConfig || m_inflight + batches.size() >= m_maxInflight)
    {
        m_accepts = false; // an expired timer does not look: chain.go, run
    }
    Propose(std::move(batches));
}

void
RaftChain::HandleExpiry()
{
    Propose(m_cutter.CutExpired());
}

void
RaftChain::Propose(TimedBlockCutter::Batches batches)
{
    Time cost;
    std::vector<OrderedBlock> blocks;
    GatherEnvelopes(batches, m_ledger.GetConfig().channel, m_nextNumber);
    for (const auto& batch : batches)
    {
        blocks.push_back(OrderedBlock::Make(m_nextNumber++, m_nextPrevious, batch.envelopes));
        m_nextPrevious = blocks.back().GetHash();
        m_configInflight |= blocks.back().IsConfig();
        ++m_inflight;
        m_unproposed += batch.envelopes.size();
        cost += m_context.costs->propose.Of(blocks.back().GetBytes().GetSize());
        m_observer.cut(blocks.back().GetNumber(), batch);
    }
    if (blocks.empty())
    {
        Done();
        return;
    }
    Begin(cost, [this, blocks = std::move(blocks)] {
        for (const auto& block : blocks)
        {
            HandToRaft(block);
        }
        Done();
    });
}

void
RaftChain::HandToRaft(const OrderedBlock& block)
{
    m_proposer->Submit(Time(0), m_life.Bind([this, block, leadership = m_leadership] {
        if (leadership != m_leadership)
        {
            return; // counted as lost already
        }
        m_loop->Propose(block.GetBytes(), [this, &block](bool isTaken) {
            if (isTaken)
            {
                m_unproposed -= block.GetEnvelopes().size();
                return;
            }
            // What follows would leave a gap: all of it is lost, and numbers start anew.
            m_observer.lost(std::exchange(m_unproposed, 0));
            ++m_leadership;
            m_inflight = 0;
            m_justElected = true;
            m_accepts = false;
            StartAccepting();
            Next();
        });
    }));
}

/// Judges @p submission anew, since the configuration has changed.
EnvelopeVerdict
RaftChain::Reprocess(const Submission& submission)
{
    const auto envelope = OrderedEnvelope::Parse(submission.envelope);
    if (!envelope)
    {
        EnvelopeVerdict verdict;
        verdict.status = 0;
        return verdict;
    }
    auto filter = m_ledger.GetFilter();
    if (!submission.isConfig)
    {
        return filter.ProcessNormal(*envelope, m_context.GetEpoch());
    }
    auto verdict = filter.ProcessConfig(*envelope, m_context.GetEpoch());
    verdict.RefuseIf(verdict.IsAccepted() ? CheckConfig(verdict.envelope) : "");
    return verdict;
}

// chain.go, ordered: a leader does not order its own removal.
bool
RaftChain::Abdicates(const Submission& submission)
{
    const auto envelope = OrderedEnvelope::Parse(submission.envelope);
    const auto wanted = envelope ? GetConsentersOfConfig(envelope->data) : std::nullopt;
    const auto& own = m_consenters.GetKnown().at(m_id);
    if (!wanted || std::find(wanted->begin(), wanted->end(), own) != wanted->end())
    {
        return false;
    }
    const auto status = m_loop->GetStatus();
    uint64_t heir = 0;
    uint64_t match = 0;
    for (const auto& [id, progress] : status.progress)
    {
        if (id != m_id && progress.GetMatch() >= match)
        {
            heir = id;
            match = progress.GetMatch();
        }
    }
    if (heir == 0)
    {
        return false; // the only one
    }
    m_abdication = submission;
    m_loop->TransferLeadership(heir);
    return true;
}

// chain.go, run: once all its predecessors' entries are written.
void
RaftChain::StartAccepting()
{
    if (m_justElected)
    {
        if (m_loop->GetStoredIndex() > m_applied || m_configInflight)
        {
            return;
        }
        m_nextNumber = m_ledger.GetLast().GetNumber() + 1;
        m_nextPrevious = m_ledger.GetLast().GetHash();
        m_justElected = false;
        m_reopened = m_accepts ? m_reopened : Simulator::Now();
        m_accepts = true;
    }
    else if (m_configInflight)
    {
        m_accepts = false;
    }
    else if (m_inflight < m_maxInflight)
    {
        m_reopened = m_accepts ? m_reopened : Simulator::Now();
        m_accepts = true;
    }
}

void
RaftChain::HandleApply(const RaftLoop::Apply& apply)
{
    if (apply.softState)
    {
        HandleSoftState(*apply.softState);
    }
    ApplyFrom(std::make_shared<const RaftEntries>(apply.entries), 0);
}

void
RaftChain::HandleSoftState(const RaftSoftState& state)
{
    const auto before = std::exchange(m_soft, state);
    if (state.leader != before.leader)
    {
        if (state.leader == m_id)
        {
            BecomeLeader();
        }
        else if (before.leader == m_id)
        {
            BecomeFollower();
        }
    }
    const bool hasHeir = state.leader != 0 && state.leader != m_id;
    if (hasHeir && m_abdication)
    {
        auto submission = std::move(*std::exchange(m_abdication, std::nullopt));
        submission.done = [](const std::string&) {}; // its sender has been answered
        submission.queued = Simulator::Now();
        m_submissions.push_back(std::move(submission));
    }
    const bool foundLeader = before.leader == 0 && state.leader != 0;
    const bool quitCandidate = IsCandidate(before.role) && !IsCandidate(state.role);
    if (foundLeader || quitCandidate)
    {
        m_isErrored = false;
    }
    if (IsCandidate(state.role) || state.leader == 0)
    {
        // Two consenters could not become three if one of them alone were in error.
        constexpr std::size_t LEAST = 3;
        if (!m_isErrored && m_consenters.GetState().consenters.size() >= LEAST)
        {
            m_isErrored = true;
            m_observer.erred();
        }
    }
}

void
RaftChain::ApplyFrom(const Entries& entries, std::size_t position)
{
    if (position == entries->size())
    {
        FinishApply(entries);
        return;
    }
    const auto& entry = (*entries)[position];
    const auto next = [this, entries, position] { ApplyFrom(entries, position + 1); };
    const bool isNew = entry.index > m_applied;
    m_applied = std::max(m_applied, entry.index);
    if (entry.type == RaftEntryType::CONF_CHANGE)
    {
        ApplyConfChange(entry);
        next();
        return;
    }
    m_accumulated += entry.data.GetSize();
    if (!isNew || entry.data.IsEmpty())
    {
        next();
        return;
    }
    ApplyBlock(entry, next);
}

void
RaftChain::ApplyBlock(const RaftEntry& entry, std::function<void()> next)
{
    const auto block = OrderedBlock::Parse(entry.data);
    if (!block || block->GetNumber() != m_ledger.GetLast().GetNumber() + 1)
    {
        next(); // it came by another way already
        return;
    }
    if (block->GetPreviousHash() != m_ledger.GetLast().GetHash())
    {
        // Only after a leader has lied. Fabric panics (blkstorage/blockfile_mgr.go, addBlock).
        m_observer.noticed("halted", block->GetNumber(), "unexpected previous block hash");
        m_isHalted = m_isErrored = true;
        m_observer.erred();
        for (const auto& submission : std::exchange(m_submissions, {}))
        {
            submission.done("chain is stopped");
        }
        return;
    }
    m_inflight -= std::min<uint32_t>(m_inflight, 1);
    m_consenters.SetRaftIndex(entry.index);
    NoteAgreement(m_ledger.GetConfig().channel,
                  block->GetNumber(),
                  m_soft.leader == m_id,
                  "Raft consensus behind other blocks");
    m_observer.agreed(block->GetNumber());
    if (block->IsConfig())
    {
        WriteConfig(*block);
    }
    m_ledger.Write(*block, m_consenters.GetState(), m_life.Bind(std::move(next)));
}

void
RaftChain::ApplyConfChange(const RaftEntry& entry)
{
    const auto change = DecodeRaftConfChange(entry.data);
    if (!change)
    {
        return;
    }
    m_loop->ApplyConfChange(*change);
    if (m_confChange && m_confChange->node == change->node && m_confChange->type == change->type)
    {
        m_confChange.reset();
        m_configInflight = false;
    }
    const bool removesThis =
        change->type == RaftConfChangeType::REMOVE_NODE && change->node == m_id;
    if (removesThis && !m_consenters.Has(m_id))
    {
        m_isHalted = true;
    }
}

void
RaftChain::WriteConfig(const OrderedBlock& block)
{
    m_configInflight = false;
    m_ledger.ApplyConfig(block);
    Configure();
    const auto before = m_consenters.GetState().consenters;
    m_consenters.Configure(m_ledger.GetConfig().raft.consenters);
    ProposeConfChange(before);
}

void
RaftChain::FinishApply(const Entries& entries)
{
    // While entries are applied again after a restart, their last block is not the state at
    // m_applied (in Fabric only the failure of a whole machine, which loses what the log was not
    // synchronised for, makes a difference between the two).
    const bool isCurrent = entries->empty() || entries->back().index == m_applied;
    if (isCurrent && m_accumulated >= m_snapshotInterval)
    {
        for (auto entry = entries->rbegin(); entry != entries->rend(); ++entry)
        {
            if (entry->type == RaftEntryType::NORMAL && !entry->data.IsEmpty())
            {
                m_loop->TakeSnapshot(m_applied, m_loop->GetStatus().voters, entry->data);
                m_accumulated = 0;
                break;
            }
        }
    }
    StartAccepting();
    Done();
    if (m_isHalted)
    {
        for (const auto& submission : std::exchange(m_submissions, {}))
        {
            submission.done("chain is stopped");
        }
        m_observer.halted();
    }
}

// chain.go, catchUp.
void
RaftChain::HandleRestore(const RaftSnapshot& snapshot)
{
    const auto block = OrderedBlock::Parse(snapshot.data);
    if (snapshot.index <= m_applied || !block)
    {
        Done();
        return;
    }
    m_applied = snapshot.index;
    if (block->GetNumber() <= m_ledger.GetLast().GetNumber())
    {
        Done();
        return;
    }
    std::vector<HostPort> sources;
    for (const auto& [id, consenter] : m_consenters.GetKnown())
    {
        if (id != m_id)
        {
            sources.push_back(consenter.address);
        }
    }
    m_puller = std::make_unique<BlockPuller>(
        m_context,
        m_ledger.GetConfig().channel,
        m_cluster.GetClients(sources),
        BlockPuller::Range::Behind(m_ledger.GetLast(), block->GetNumber()),
        [this](const OrderedBlock& pulled, std::function<void()> next) {
            WritePulled(pulled, std::move(next));
        },
        [this] { Done(); });
    m_puller->Start();
}

void
RaftChain::WritePulled(const OrderedBlock& block, std::function<void()> next)
{
    if (block.IsConfig())
    {
        m_ledger.ApplyConfig(block);
        Configure();
        m_consenters.Configure(m_ledger.GetConfig().raft.consenters);
    }
    if (const auto state = block.GetRaftState())
    {
        m_consenters.SetRaftIndex(state->raftIndex);
    }
    m_observer.agreed(block.GetNumber());
    m_ledger.Write(block, m_consenters.GetState(), m_life.Bind(std::move(next)));
}

void
RaftChain::Configure()
{
    const auto& config = m_ledger.GetConfig();
    m_cutter.Configure({config.batchSize.maxMessageCount, config.batchSize.preferredMaxBytes},
                       config.batchTimeout);
    m_snapshotInterval = config.raft.snapshotIntervalSize;
}

bool
RaftChain::Send(const RaftMessage& message, const SharedBytes& metadata)
{
    const auto consenter = m_consenters.GetKnown().find(message.to);
    const auto link = consenter == m_consenters.GetKnown().end()
                          ? nullptr
                          : m_cluster.Find(consenter->second.address);
    if (!link)
    {
        return false;
    }
    const bool lies = m_context.lie == OrdererLie::EQUIVOCATE;
    const auto bytes = lies ? EncodeRaftMessage(Equivocate(message)) : EncodeRaftMessage(message);
    return link->SendConsensus(m_ledger.GetConfig().channel, bytes, metadata);
}

/// Replaces the blocks in @p message by a chain of twins, if its receiver is to be deceived.
RaftMessage
RaftChain::Equivocate(RaftMessage message)
{
    if (!IsDeceived(message.to, m_id, m_consenters.GetState().consenters))
    {
        return message;
    }
    for (auto& entry : message.entries)
    {
        const auto block =
            entry.type == RaftEntryType::NORMAL ? OrderedBlock::Parse(entry.data) : std::nullopt;
        if (block)
        {
            const auto previous = m_twins.find(block->GetNumber() - 1);
            const auto twin =
                MakeTwin(*block,
                         previous == m_twins.end() ? block->GetPreviousHash() : previous->second);
            m_twins[twin.GetNumber()] = twin.GetHash();
            entry.data = twin.GetBytes();
        }
    }
    return message;
}

} // namespace iotledger
} // namespace ns3
