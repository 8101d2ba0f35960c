/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-view-changer.h"

#include "ns3/class-log.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(BftViewChanger);

namespace
{

bool
HasStaleProposal(const BftViewData& report)
{
    return report.inFlight &&
           report.inFlight->GetSequence() != report.lastDecision.proposal->GetSequence() + 1;
}

} // namespace

BftViewChanger::BftViewChanger(BftState& state, BftRequestPool& pool, Hooks hooks)
    : m_state(state),
      m_pool(pool),
      m_hooks(std::move(hooks))
{
}

void
BftViewChanger::Start(uint64_t view, bool hasLeft)
{
    m_entered = m_view = m_wanted = view;
    m_lastTick = m_lastResend = m_state.now;
    if (hasLeft)
    {
        Ask({view, true, "restart during a view change"});
        Leave(true);
    }
}

void
BftViewChanger::Receive(uint64_t sender, const fabric::BftMessage& message)
{
    m_inbox.emplace_back(sender, message);
}

void
BftViewChanger::ReceiveVote(uint64_t sender, const fabric::BftMessage& message)
{
    if (m_commit)
    {
        m_commit->view.Receive(sender, message);
    }
}

bool
BftViewChanger::Advance()
{
    if (m_commit)
    {
        return AdvanceCommit();
    }
    if (const auto view = std::exchange(m_informed, std::nullopt); view && *view >= m_view)
    {
        m_view = m_wanted = *view;
        m_votes.clear();
        m_reports.clear();
        Settle();
    }
    if (!m_state.complaints.empty())
    {
        const auto complaint = m_state.complaints.front();
        m_state.complaints.pop_front();
        Ask(complaint);
        return true;
    }
    if (m_inbox.empty() || m_state.isSyncing)
    {
        return false;
    }
    const auto [sender, message] = std::move(m_inbox.front());
    m_inbox.pop_front();
    if (message.has_view_change())
    {
        HandleViewChange(sender, message.view_change().next_view());
    }
    else if (message.has_view_data())
    {
        HandleViewData(sender, message.view_data());
    }
    else if (sender == m_state.GetLeader(m_view))
    {
        HandleNewView(message.new_view());
    }
    return true;
}

void
BftViewChanger::Tick()
{
    if (m_commit && m_commit->ticksLeft > 0)
    {
        if (--m_commit->ticksLeft == 0)
        {
            m_commit->view.Resume(m_commit->record);
        }
        return;
    }
    m_lastTick = m_state.now;
    if (!m_commit && m_isTiming &&
        m_lastTick >= m_lastResend + m_state.options.viewChangeResendInterval)
    {
        SendViewChange(m_wanted);
        m_lastResend = m_lastTick;
    }
    if (CheckTimeout() && m_commit)
    {
        m_commit->view.Stop();
    }
}

bool
BftViewChanger::CheckTimeout()
{
    if (!m_isTiming || m_lastTick < m_began + m_state.options.viewChangeTimeout * m_backOff)
    {
        return false;
    }
    m_isTiming = false;
    ++m_backOff;
    m_state.wantsSync = true;
    m_state.Complain({m_view, false, "view change timeout"});
    return true;
}

void
BftViewChanger::Inform(uint64_t view)
{
    m_informed = view;
}

void
BftViewChanger::Ask(const BftState::Complaint& complaint)
{
    if (complaint.view < m_view)
    {
        return;
    }
    m_isTiming = true;
    if (m_wanted == m_view + 1)
    {
        return;
    }
    m_wanted = m_view + 1;
    m_began = m_lastTick;
    m_pool.StopTimers();
    m_state.application.NotifyComplaint(m_wanted, complaint.cause);
    SendViewChange(m_wanted);
    if (complaint.stopsView)
    {
        m_hooks.abortView(m_view);
    }
}

void
BftViewChanger::SendViewChange(uint64_t view)
{
    IOT_LOG_INFO(BftViewChanger, "sends a view change to view " << view);
    fabric::BftMessage message;
    message.mutable_view_change()->set_next_view(view);
    m_state.Broadcast(message);
}

void
BftViewChanger::HandleViewChange(uint64_t sender, uint64_t view)
{
    IOT_LOG_DEBUG(BftViewChanger, "node " << sender << " asks for view " << view);
    auto& asked = m_asked[sender];
    asked = std::max(asked, view);
    if (view != m_view + 1)
    {
        if (m_wanted == m_view + 1 && view > m_entered && view <= m_view && view == asked)
        {
            SendViewChange(view); // helps a node that lags
        }
        return;
    }
    m_votes.insert(sender);
    const bool isQuorum = m_votes.size() + 1 >= m_state.quorum;
    if (isQuorum || (m_state.options.speedUpViewChange && m_votes.size() > m_state.faults))
    {
        Ask({m_view, true, "complaints of others"});
    }
    if (isQuorum)
    {
        Leave(false);
    }
}

void
BftViewChanger::Leave(bool isLogged)
{
    if (!isLogged)
    {
        m_state.Save({BftRecord::Kind::VIEW_CHANGE, m_view});
    }
    m_hooks.abortView(m_view);
    m_view = m_wanted;
    m_votes.clear();
    m_reports.clear();
    fabric::BftMessage message;
    *message.mutable_view_data() = MakeViewData();
    if (const auto leader = m_state.GetLeader(m_view); leader != m_state.id)
    {
        m_state.application.Send({leader}, message);
    }
    else if (auto own = BftViewData::Read(message.view_data()))
    {
        m_reports.push_back(std::move(*own));
    }
}

fabric::BftSignedViewData
BftViewChanger::MakeViewData()
{
    fabric::BftViewData data;
    data.set_next_view(m_view);
    *data.mutable_last_decision() = m_state.checkpoint.proposal->fields;
    for (const auto& signature : m_state.checkpoint.signatures)
    {
        *data.add_last_decision_signatures() = signature;
    }
    const auto decided = m_state.GetDecided();
    if (const auto& inFlight = m_state.inFlight;
        inFlight && inFlight->GetSequence() != decided &&
        (inFlight->GetSequence() + 1 != decided || m_caughtUp != decided))
    {
        *data.mutable_in_flight_proposal() = inFlight->fields;
    }
    data.set_in_flight_prepared(m_state.isInFlightPrepared);
    fabric::BftSignedViewData signedData;
    signedData.set_raw_view_data(data.SerializeAsString());
    signedData.set_signer(m_state.id);
    signedData.set_signature(m_state.application.Sign(signedData.raw_view_data()));
    return signedData;
}

void
BftViewChanger::HandleViewData(uint64_t sender, const fabric::BftSignedViewData& signedData)
{
    const bool isForThis = m_state.GetLeader(m_view) == m_state.id && signedData.signer() == sender;
    auto report = isForThis ? BftViewData::Read(signedData) : std::nullopt;
    const auto before = m_state.GetDecided();
    if (!report || report->nextView != m_view || !CatchUp(*report))
    {
        return; // also one that comes early, or from a node that is behind
    }
    m_caughtUp = m_state.GetDecided() > before ? m_state.GetDecided() : m_caughtUp;
    if (HasStaleProposal(*report))
    {
        return;
    }
    if (std::none_of(m_reports.begin(), m_reports.end(), [sender](const auto& earlier) {
            return earlier.signedData.signer() == sender;
        }))
    {
        m_reports.push_back(std::move(*report));
    }
    if (m_reports.size() < m_state.quorum ||
        !FindInFlight(m_reports, m_state.faults, m_state.quorum))
    {
        return;
    }
    fabric::BftMessage message;
    auto& newView = *message.mutable_new_view();
    *newView.add_signed_view_data() = MakeViewData(); // it may have changed
    for (const auto& other : std::exchange(m_reports, {}))
    {
        if (other.signedData.signer() != m_state.id)
        {
            *newView.add_signed_view_data() = other.signedData;
        }
    }
    m_state.Broadcast(message);
    HandleNewView(newView);
}

/// Delivers the last decision of @p report if it is the next one, and has a quorum's signatures.
/// @return whether the report is signed, and its last decision now is that of this node.
bool
BftViewChanger::CatchUp(const BftViewData& report)
{
    auto& application = m_state.application;
    const auto& [proposal, signatures] = report.lastDecision;
    if (proposal->GetSequence() == m_state.GetDecided() + 1)
    {
        std::set<uint64_t> signers;
        for (const auto& signature : signatures)
        {
            if (signers.insert(signature.signer()).second &&
                !application.VerifyVote(signature, *proposal))
            {
                return false;
            }
        }
        if (signers.size() < m_state.quorum)
        {
            return false;
        }
        m_state.Deliver(report.lastDecision);
        m_pool.Remove(application.GetRequests(*proposal), m_state.now);
    }
    const auto& data = report.signedData;
    return proposal->digest == m_state.checkpoint.proposal->digest &&
           application.Verify(data.signer(), data.raw_view_data(), data.signature());
}

void
BftViewChanger::HandleNewView(const fabric::BftNewView& message)
{
    std::vector<BftViewData> reports;
    std::set<uint64_t> signers;
    for (const auto& signedData : message.signed_view_data())
    {
        auto report = BftViewData::Read(signedData);
        if (!report || report->nextView != m_view || !signers.insert(signedData.signer()).second)
        {
            return;
        }
        const auto sequence = report->lastDecision.proposal->GetSequence();
        if (sequence > m_state.GetDecided() + 1)
        {
            m_state.wantsSync = true;
            return;
        }
        if ((sequence >= m_state.GetDecided() && !CatchUp(*report)) || HasStaleProposal(*report))
        {
            return;
        }
        reports.push_back(std::move(*report));
    }
    const auto found = FindInFlight(reports, m_state.faults, m_state.quorum);
    if (!found)
    {
        return;
    }
    const auto& proposal = *found;
    if (!proposal || proposal->digest == m_state.checkpoint.proposal->digest)
    {
        Enter();
    }
    else if (proposal->GetSequence() == m_state.GetDecided() + 1)
    {
        // It is committed in the view in which it was proposed, when all have had time to get here.
        constexpr uint32_t TICKS = 2; // commitInFlightProposal
        m_commit.emplace(Commit{{m_state, m_state.id, proposal->metadata},
                                {BftRecord::Kind::PREPARED,
                                 proposal->metadata.view_id(),
                                 proposal->GetSequence(),
                                 proposal,
                                 m_state.application.SignProposal(*proposal)},
                                TICKS});
    }
}

bool
BftViewChanger::AdvanceCommit()
{
    auto& view = m_commit->view;
    const auto outcome = m_commit->ticksLeft == 0 ? view.Advance() : std::nullopt;
    if (!outcome && !view.IsStopped())
    {
        return false;
    }
    view.Stop();
    m_commit.reset();
    if (outcome)
    {
        m_state.Deliver(outcome->decision); // its requests stay in the pool, and are ordered again
        Enter();
    }
    return true;
}

void
BftViewChanger::Enter()
{
    IOT_LOG_INFO(BftViewChanger, "enters the new view");
    m_state.Save({BftRecord::Kind::NEW_VIEW, m_view, m_state.GetDecided()});
    m_hooks.enterView(m_view);
    Settle();
}

/// Ends the view change: the node is in m_view.
void
BftViewChanger::Settle()
{
    m_entered = m_view;
    m_asked.clear();
    m_pool.RestartTimers(m_state.now);
    m_isTiming = false;
    m_backOff = 1;
}

} // namespace iotledger
} // namespace ns3
