/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-view.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

fabric::BftViewAndSequence
GetViewAndSequence(const fabric::BftMessage& message)
{
    const auto of = [](const auto& content) {
        fabric::BftViewAndSequence position;
        position.set_view(content.view());
        position.set_seq(content.seq());
        return position;
    };
    return message.has_pre_prepare() ? of(message.pre_prepare())
           : message.has_prepare()   ? of(message.prepare())
                                     : of(message.commit());
}

BftView::BftView(BftState& state, uint64_t leader, fabric::BftViewMetadata position)
    : m_state(state),
      m_leader(leader),
      m_position(std::move(position))
{
}

void
BftView::Resume(const BftRecord& record)
{
    m_current.proposal = record.proposal;
    record.kind == BftRecord::Kind::PREPARED ? SendCommit(record.signature) : SendPrepare();
}

void
BftView::Propose(BftProposalPtr proposal)
{
    if (!m_isStopped && !m_current.proposal)
    {
        m_current.proposal = std::move(proposal);
    }
}

void
BftView::Receive(uint64_t sender, const fabric::BftMessage& message)
{
    if (m_isStopped)
    {
        return;
    }
    const auto of = GetViewAndSequence(message);
    const auto view = m_position.view_id();
    const auto sequence = m_position.latest_sequence();
    if (of.view() != view && sender == m_leader)
    {
        m_state.Complain({view, false, "wrong view"});
        m_state.wantsSync |= of.view() > view;
        Stop();
        return;
    }
    if (of.view() == view && of.seq() + 1 == sequence)
    {
        Assist(sender, message);
        return;
    }
    if (of.view() != view || (of.seq() != sequence && of.seq() != sequence + 1))
    {
        CheckIfBehind(sender, message);
        return;
    }
    auto& slot = of.seq() == sequence ? m_current : m_next;
    if (message.has_prepare())
    {
        slot.prepares.Add(sender, message.prepare().digest());
    }
    else if (message.has_commit() && message.commit().signature().signer() == sender)
    {
        slot.commits.Add(sender, message.commit());
    }
    else if (message.pre_prepare().has_proposal() && sender == m_leader && !slot.proposal)
    {
        slot.proposal = BftProposal::Make(message.pre_prepare().proposal());
    }
}

std::optional<BftView::Outcome>
BftView::Advance()
{
    if (!m_isStopped && m_phase == Phase::COMMITTED && m_current.proposal)
    {
        Accept();
    }
    if (!m_isStopped && m_phase == Phase::PROPOSED)
    {
        CountPrepares();
    }
    // The controller takes no decision while it synchronizes.
    if (m_isStopped || m_phase != Phase::PREPARED || !CountCommits() || m_state.isSyncing)
    {
        return std::nullopt;
    }
    m_state.viewSequence = m_position.latest_sequence();
    m_state.isViewActive = true;
    m_position.set_latest_sequence(m_position.latest_sequence() + 1);
    m_position.set_decisions_in_view(m_position.decisions_in_view() + 1);
    m_phase = Phase::COMMITTED;
    m_previous = std::exchange(m_current, std::exchange(m_next, {}));
    m_previous.signatures.push_back(m_previous.ownCommit->commit().signature());
    return Outcome{{std::move(m_previous.proposal), std::move(m_previous.signatures)},
                   std::move(m_previous.requests)};
}

void
BftView::Accept()
{
    const auto& proposal = *m_current.proposal;
    if (!m_state.application.VerifyProposal(proposal) ||
        proposal.metadata.view_id() != m_position.view_id() ||
        proposal.metadata.latest_sequence() != m_position.latest_sequence() ||
        proposal.metadata.decisions_in_view() != m_position.decisions_in_view())
    {
        m_state.Complain({m_position.view_id(), false, "bad proposal"});
        m_state.wantsSync = true;
        Stop();
        return;
    }
    m_current.requests = m_state.application.GetRequests(proposal);
    m_state.Save({BftRecord::Kind::PROPOSED,
                  m_position.view_id(),
                  m_position.latest_sequence(),
                  m_current.proposal});
    if (m_leader == m_state.id)
    {
        fabric::BftMessage message;
        message.mutable_pre_prepare()->set_view(m_position.view_id());
        message.mutable_pre_prepare()->set_seq(m_position.latest_sequence());
        *message.mutable_pre_prepare()->mutable_proposal() = proposal.fields;
        m_state.Broadcast(message);
    }
    SendPrepare();
}

void
BftView::SendPrepare()
{
    auto& prepare = *m_current.ownPrepare.emplace().mutable_prepare();
    prepare.set_view(m_current.proposal->metadata.view_id());
    prepare.set_seq(m_current.proposal->GetSequence());
    prepare.set_digest(m_current.proposal->digest);
    m_state.Broadcast(*m_current.ownPrepare);
    m_state.hasVoted = true;
    prepare.set_assist(true);
    m_phase = Phase::PROPOSED;
}

void
BftView::SendCommit(const fabric::BftSignature& signature)
{
    auto& commit = *m_current.ownCommit.emplace().mutable_commit();
    commit.set_view(m_position.view_id());
    commit.set_seq(m_position.latest_sequence());
    commit.set_digest(m_current.proposal->digest);
    *commit.mutable_signature() = signature;
    m_state.Broadcast(*m_current.ownCommit);
    m_state.hasVoted = true;
    commit.set_assist(true);
    m_phase = Phase::PREPARED;
}

void
BftView::CountPrepares()
{
    auto& pending = m_current.prepares.pending;
    m_current.prepared += std::count(pending.begin(), pending.end(), m_current.proposal->digest);
    pending.clear();
    if (m_current.prepared + 1 >= m_state.quorum)
    {
        const auto signature = m_state.application.SignProposal(*m_current.proposal);
        m_state.Save({BftRecord::Kind::PREPARED,
                      m_position.view_id(),
                      m_position.latest_sequence(),
                      m_current.proposal,
                      signature});
        SendCommit(signature);
    }
}

bool
BftView::CountCommits()
{
    const auto isEnough = [this] { return m_current.signatures.size() + 1 >= m_state.quorum; };
    for (auto& pending = m_current.commits.pending; !pending.empty() && !isEnough();
         pending.pop_front())
    {
        const auto& commit = pending.front();
        if (commit.digest() == m_current.proposal->digest &&
            m_state.application.VerifyVote(commit.signature(), *m_current.proposal))
        {
            m_current.signatures.push_back(commit.signature());
        }
    }
    return isEnough();
}

/// Repeats this node's vote for a sender that still works on the previous sequence.
void
BftView::Assist(uint64_t sender, const fabric::BftMessage& message)
{
    if (message.has_prepare() && !message.prepare().assist() && m_previous.ownPrepare)
    {
        m_state.application.Send({sender}, *m_previous.ownPrepare);
    }
    else if (message.has_commit() && !message.commit().assist() && m_previous.ownCommit)
    {
        m_state.application.Send({sender}, *m_previous.ownCommit);
    }
}

/// Asks for a synchronization if f + 1 nodes, and so an honest one, commit a later proposal.
void
BftView::CheckIfBehind(uint64_t sender, const fabric::BftMessage& message)
{
    if (!message.has_commit())
    {
        return;
    }
    const auto& commit = m_strayCommits[sender] = message.commit();
    const std::size_t equal =
        std::count_if(m_strayCommits.begin(), m_strayCommits.end(), [&commit](const auto& entry) {
            const auto& other = entry.second;
            return other.view() == commit.view() && other.seq() == commit.seq() &&
                   other.digest() == commit.digest();
        });
    if (equal > m_state.faults &&
        std::make_pair(commit.view(), commit.seq()) >
            std::make_pair(m_position.view_id(), m_position.latest_sequence()))
    {
        Stop();
        m_state.wantsSync = true;
    }
}

void
BftView::Stop()
{
    if (!std::exchange(m_isStopped, true))
    {
        m_state.viewSequence = m_position.latest_sequence();
        m_state.isViewActive = false;
    }
}

bool
BftView::IsStopped() const
{
    return m_isStopped;
}

bool
BftView::IsIdle() const
{
    return m_phase == Phase::COMMITTED;
}

const fabric::BftViewMetadata&
BftView::GetPosition() const
{
    return m_position;
}

} // namespace iotledger
} // namespace ns3
