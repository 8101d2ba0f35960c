/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-node.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr int64_t TICK = 1;             //!< [s] Fabric v3.1.4, orderer/consensus/smartbft/chain.go
constexpr uint64_t TICKS_TO_FORGET = 5; //!< requestpool.go, defaultEraseTimeout

/// @return the first of @p time, time + period, ... that is after @p now.
Time
SkipTo(Time time, Time period, Time now)
{
    return time > now ? time
                      : time + period * ((now - time).GetTimeStep() / period.GetTimeStep() + 1);
}

} // namespace

BftNode::BftNode(uint64_t id,
                 std::vector<uint64_t> nodes,
                 SmartBftOptions options,
                 BftApplication& application,
                 BftDecision last,
                 bool losesDecisionCount)
    : m_state(id, std::move(nodes), std::move(options), application, std::move(last)),
      m_pool(m_state.options),
      m_monitor(m_state),
      m_changer(m_state,
                m_pool,
                {[this](uint64_t view) { AbortView(view); },
                 [this](uint64_t view) { ChangeView(view, m_state.GetDecided() + 1, 0); }}),
      m_losesDecisionCount(losesDecisionCount)
{
}

void
BftNode::Start(const BftRecord& logged, Time now, double phase)
{
    m_state.now = now;
    m_nextTick = now + Seconds(TICK * (1 - phase));
    m_logged = logged;
    const auto& last = m_state.checkpoint.proposal->metadata;
    const auto decided = m_state.GetDecided();
    m_number = last.view_id();
    m_decisions = decided == 0 ? 0 : last.decisions_in_view() + 1;
    const bool hasLeft = logged.kind == BftRecord::Kind::VIEW_CHANGE && logged.view >= m_number;
    const bool hasEntered = logged.kind == BftRecord::Kind::NEW_VIEW && logged.sequence >= decided;
    m_number = hasLeft || hasEntered ? logged.view : m_number;
    m_decisions = hasEntered ? 0 : m_decisions;
    if (logged.kind == BftRecord::Kind::NONE && decided == 0 && IsLeader())
    {
        m_state.application.NotifyLeading(m_number);
    }
    m_state.wantsSync = m_state.options.syncOnStart;
    if (!m_state.wantsSync)
    {
        StartView(decided + 1);
    }
    m_changer.Start(m_number, hasLeft);
    Settle();
}

void
BftNode::Submit(const BftRequestId& id,
                const SharedBytes& request,
                Time now,
                BftRequestPool::Done done)
{
    if (!m_view)
    {
        done("no leader");
        return;
    }
    if (m_batchDeadline && m_pool.GetSize() == 0) // the empty batches took no events
    {
        m_batchDeadline = SkipTo(*m_batchDeadline, m_state.options.requestBatchMaxInterval, now);
    }
    m_pool.Submit(id, request, now, std::move(done));
}

void
BftNode::Receive(uint64_t sender, const fabric::BftMessage& message, Time now)
{
    m_state.now = std::move(now);
    switch (message.content_case())
    {
    case fabric::BftMessage::kPrePrepare:
    case fabric::BftMessage::kPrepare:
    case fabric::BftMessage::kCommit:
        if (m_view)
        {
            m_view->Receive(sender, message);
        }
        m_changer.ReceiveVote(sender, message);
        if (sender == m_state.GetLeader(m_number))
        {
            m_monitor.HandleHeartbeat(sender, GetViewAndSequence(message), true);
        }
        break;
    case fabric::BftMessage::kViewChange:
    case fabric::BftMessage::kViewData:
    case fabric::BftMessage::kNewView:
        m_changer.Receive(sender, message);
        break;
    case fabric::BftMessage::kHeartBeat:
        m_monitor.HandleHeartbeat(sender, message.heart_beat(), false);
        break;
    case fabric::BftMessage::kHeartBeatResponse:
        m_monitor.HandleResponse(sender, message.heart_beat_response().view());
        break;
    case fabric::BftMessage::kStateTransferRequest: {
        fabric::BftMessage response;
        response.mutable_state_transfer_response()->set_view(m_number);
        response.mutable_state_transfer_response()->set_seq(m_state.viewSequence);
        m_state.application.Send({sender}, response);
        break;
    }
    case fabric::BftMessage::kStateTransferResponse:
        Collect(sender, message.state_transfer_response());
        break;
    case fabric::BftMessage::CONTENT_NOT_SET:
        break;
    }
    Settle();
}

Time
BftNode::GetDeadline() const
{
    if (m_mayPropose && !m_state.isSyncing)
    {
        return m_state.now;
    }
    Time deadline = std::min(m_nextTick, m_pool.GetDeadline());
    if (m_batchDeadline && m_pool.GetSize() > 0)
    {
        deadline = std::min(deadline, m_pool.HasFullBatch() ? m_state.now : *m_batchDeadline);
    }
    return m_collection ? std::min(deadline, m_collection->deadline) : deadline;
}

void
BftNode::Wake(Time now)
{
    m_state.now = now;
    if (m_collection && m_collection->deadline <= now)
    {
        FinishSync(std::nullopt);
    }
    const auto expired = m_pool.Expire(now);
    if (!IsLeader())
    {
        for (const auto& request : expired.forward)
        {
            m_state.application.Forward(m_state.GetLeader(m_number), request);
        }
    }
    if (expired.complains)
    {
        IsLeader() ? m_monitor.Silence() : m_state.Complain({m_number, true, "request timeout"});
    }
    if (m_nextTick <= now)
    {
        Tick();
    }
    Settle();
    Batch();
    Settle();
}

void
BftNode::Tick()
{
    m_nextTick = SkipTo(m_nextTick, Seconds(TICK), m_state.now);
    if (m_view)
    {
        m_monitor.Tick();
        m_changer.Tick();
    }
    if (++m_ticks % TICKS_TO_FORGET == 0)
    {
        m_pool.Forget();
    }
}

void
BftNode::Batch()
{
    const auto next = m_state.now + m_state.options.requestBatchMaxInterval;
    if (!m_state.isSyncing && std::exchange(m_mayPropose, false) && !m_isBatcherClosed)
    {
        m_batchDeadline = next;
    }
    if (!m_batchDeadline || m_pool.GetSize() == 0 ||
        (!m_pool.HasFullBatch() && m_state.now < *m_batchDeadline))
    {
        return;
    }
    m_batchDeadline.reset();
    auto batch = m_pool.GetBatch();
    if (!batch.requests.empty()) // else the first request is larger than a batch, and blocks all
    {
        m_view->Propose(m_state.application.Assemble(m_view->GetPosition(),
                                                     std::move(batch),
                                                     m_state.now - m_pool.GetOldestArrival()));
    }
}

/// Lets the parts work until none has anything to do.
void
BftNode::Settle()
{
    for (bool goesOn = true; goesOn;)
    {
        goesOn = false;
        if (const auto outcome = m_view ? m_view->Advance() : std::nullopt)
        {
            m_state.Deliver(outcome->decision);
            m_pool.Remove(outcome->requests, m_state.now);
            ++m_decisions;
            m_mayPropose = IsLeader();
            goesOn = true;
        }
        if (std::exchange(m_state.wantsSync, false) && !m_state.isSyncing)
        {
            if (m_view && IsLeader())
            {
                CloseBatcher();
            }
            m_state.isSyncing = true;
            m_state.application.Synchronize();
        }
        goesOn = m_changer.Advance() || goesOn || m_state.wantsSync;
    }
}

void
BftNode::StartView(uint64_t sequence)
{
    m_state.viewSequence = sequence;
    m_state.isViewActive = true;
    fabric::BftViewMetadata position;
    position.set_view_id(m_number);
    position.set_latest_sequence(sequence);
    position.set_decisions_in_view(m_decisions);
    const auto logged = std::exchange(m_logged, {});
    const bool resumes = logged.proposal && logged.sequence == sequence && logged.view >= m_number;
    m_view.emplace(m_state,
                   m_state.GetLeader(m_number),
                   resumes ? logged.proposal->metadata : position);
    if (logged.proposal && logged.sequence == sequence)
    {
        m_state.inFlight = logged.proposal;
        m_state.isInFlightPrepared = logged.kind == BftRecord::Kind::PREPARED;
    }
    if (resumes)
    {
        m_view->Resume(logged);
    }
    m_mayPropose = IsLeader() && m_view->IsIdle();
    m_batchDeadline.reset();
    m_monitor.EnterView(m_number);
}

void
BftNode::ChangeView(uint64_t view, uint64_t sequence, uint64_t decisions)
{
    const bool isSame =
        m_view && !m_view->IsStopped() && view == m_number && decisions == m_decisions;
    if (view < m_number || isSame)
    {
        return;
    }
    const bool isLater = view > m_number;
    m_number = view;
    m_decisions = decisions;
    StartView(sequence);
    if (IsLeader())
    {
        m_isBatcherClosed = false;
        if (isLater)
        {
            m_state.application.NotifyLeading(view);
        }
    }
}

void
BftNode::AbortView(uint64_t view)
{
    CloseBatcher();
    if (m_state.isSyncing || !m_view)
    {
        m_abort = view;
    }
    else if (view >= m_number)
    {
        m_mayPropose = false;
        m_view->Stop();
    }
}

void
BftNode::CloseBatcher()
{
    m_isBatcherClosed = true;
    m_batchDeadline.reset();
}

void
BftNode::HandleSynchronized(const BftDecision& last, Time now)
{
    m_state.now = now;
    const bool hasFetched = last.proposal->GetSequence() > m_state.GetDecided();
    if (hasFetched)
    {
        m_state.checkpoint = last;
    }
    m_collection = {now + m_state.options.collectTimeout, last.proposal->metadata, hasFetched, {}};
    fabric::BftMessage request;
    request.mutable_state_transfer_request();
    m_state.Broadcast(request);
}

void
BftNode::Collect(uint64_t sender, const fabric::BftViewAndSequence& response)
{
    if (!m_collection)
    {
        return;
    }
    auto& responses = m_collection->responses;
    const auto named =
        responses.emplace(sender, std::make_pair(response.view(), response.seq())).first->second;
    const std::size_t equal =
        std::count_if(responses.begin(), responses.end(), [&named](const auto& other) {
            return other.second == named;
        });
    if (equal > m_state.faults)
    {
        FinishSync(named);
    }
}

/// @param agreed the view and the sequence that f + 1 nodes have named
void
BftNode::FinishSync(std::optional<std::pair<uint64_t, uint64_t>> agreed)
{
    const auto collection = std::move(*std::exchange(m_collection, std::nullopt));
    const auto& last = collection.last;
    const auto next = m_state.GetDecided() + 1;
    m_state.isSyncing = false;
    const bool isNoNews = agreed ? agreed->first <= m_number && last.view_id() < m_number
                                 : next == 1 || last.view_id() < m_number;
    if (isNoNews)
    {
        ChangeView(m_number, m_view ? m_state.viewSequence : next, m_decisions);
    }
    else
    {
        auto view = std::max(m_number, last.view_id());
        auto decisions = collection.hasFetched            ? last.decisions_in_view() + 1
                         : m_view && m_losesDecisionCount ? 0
                                                          : m_decisions;
        if (agreed && agreed->first > view && agreed->second == next)
        {
            view = agreed->first;
            decisions = 0;
            m_state.Save({BftRecord::Kind::NEW_VIEW, view, next - 1});
        }
        if (m_state.inFlight && m_state.inFlight->GetSequence() < next)
        {
            m_state.inFlight = nullptr;
            m_state.isInFlightPrepared = false;
        }
        if (view > m_number)
        {
            m_changer.Inform(view);
        }
        ChangeView(view, next, decisions);
    }
    if (const auto view = std::exchange(m_abort, std::nullopt); view && *view >= m_number)
    {
        AbortView(*view);
    }
}

void
BftNode::Configure(const SmartBftOptions& options)
{
    const auto poolSize = m_state.options.requestPoolSize; // the pool outlives the change
    m_state.options = options;
    m_state.options.requestPoolSize = poolSize;
}

BftRequestPool&
BftNode::GetPool()
{
    return m_pool;
}

const BftRequestPool&
BftNode::GetPool() const
{
    return m_pool;
}

uint64_t
BftNode::GetView() const
{
    return m_number;
}

bool
BftNode::IsLeader() const
{
    return m_state.GetLeader(m_number) == m_state.id;
}

} // namespace iotledger
} // namespace ns3
