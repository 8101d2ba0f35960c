/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "authentication-recorder.h"

#include "ns3/authentication-rows.h"
#include "ns3/cause-code.h"
#include "ns3/cause-observer.h"
#include "ns3/event-log.h"
#include "ns3/freezer.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

std::string_view
AuthenticationRecorder::GetOutcomeName(Outcome outcome)
{
    static constexpr std::string_view NAMES[]{"in-flight",
                                              "ok",
                                              "timeout",
                                              "no answer",
                                              "disconnected",
                                              "device down",
                                              "no route",
                                              "transaction failed"};
    return NAMES[static_cast<std::size_t>(outcome)];
}

AuthenticationRecorder::Outcome
AuthenticationRecorder::Record::GetFinalOutcome() const
{
    return outcome == Outcome::IN_FLIGHT && lacksRoute ? Outcome::NO_ROUTE : outcome;
}

AuthenticationRecorder::AuthenticationRecorder(Settings settings, std::function<void(bool)> ended)
    : m_settings(std::move(settings)),
      m_ended(std::move(ended))
{
}

void
AuthenticationRecorder::SetListener(Listener& listener)
{
    m_listener = &listener;
}

void
AuthenticationRecorder::HandleStarted(uint32_t session)
{
    Record& record = m_records.emplace_back(Record{GetNow()});
    record.session = session;
    const SchemeLayout& layout = *m_settings.layout;
    const std::size_t turns = layout.GetScheme().GetTurns().size();
    Progress progress{&record, 1, {}, 0};
    for (std::size_t turn = 0; turn < turns; ++turn)
    {
        const uint32_t ends = IsPerMember(turn) ? layout.GetCount(session) : 1;
        progress.members = std::max(progress.members, ends);
        progress.turnsLeft += ends;
    }
    progress.paths.resize(turns * progress.members);
    m_inFlight[session] = std::move(progress);
    if (m_settings.isOverUdp)
    {
        m_overUdp[session] = &record;
    }
    if (!m_timeout.IsSet())
    {
        PlanTimeout();
    }
    if (m_listener)
    {
        m_listener->HandleStarted(record);
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->Begin(m_settings.layout->FindOwner(session).id, "operation", &record);
    }
}

void
AuthenticationRecorder::HandleTurnBegun(uint32_t session)
{
    if (const auto found = m_inFlight.find(session); found != m_inFlight.end())
    {
        ++found->second.working;
    }
}

void
AuthenticationRecorder::HandleTurnEnded(uint32_t session,
                                        const NodeTurn& turn,
                                        const NodeTurn& after,
                                        const HostTimes& times)
{
    const auto found = m_inFlight.find(session);
    if (found == m_inFlight.end())
    {
        return;
    }
    Progress& progress = found->second;
    --progress.working;
    // The message of another party has arrived, so TCP has found a route by itself.
    const auto& turns = m_settings.layout->GetScheme().GetTurns();
    if (progress.record->lacksRoute && after.turn != AuthenticationScheme::NONE &&
        turns[after.turn].party != turns[turn.turn].party)
    {
        HandleSent(session, after, true);
    }
    const HostTimes before = after.turn == AuthenticationScheme::NONE
                                 ? HostTimes()
                                 : GetPath(progress, after).value_or(HostTimes());
    const HostTimes path{before.computed + times.computed,
                         before.waited + times.waited,
                         before.ledger + times.ledger,
                         before.paused + times.paused};
    // A party that has forgotten a session may take a turn again.
    const bool isFirstEnd = !std::exchange(GetPath(progress, turn), path);
    if (isFirstEnd && --progress.turnsLeft == 0)
    {
        progress.record->times = path;
        End(found, Outcome::OK);
    }
}

bool
AuthenticationRecorder::IsPerMember(std::size_t turn) const
{
    const auto& scheme = m_settings.layout->GetScheme();
    const std::size_t group = scheme.GetGroup();
    return group != AuthenticationScheme::NONE &&
           (scheme.GetTurns()[turn].party == group || scheme.GetTurns()[turn].to == group);
}

std::optional<HostTimes>&
AuthenticationRecorder::GetPath(Progress& progress, const NodeTurn& turn) const
{
    const uint32_t member = IsPerMember(turn.turn) ? turn.member : 0;
    return progress.paths[turn.turn * progress.members + member];
}

void
AuthenticationRecorder::HandleSent(uint32_t session, const NodeTurn& step, bool hasRoute)
{
    const auto found = m_inFlight.find(session);
    if (found == m_inFlight.end())
    {
        return;
    }
    auto& unrouted = found->second.unrouted;
    if (hasRoute)
    {
        unrouted.erase({step.turn, step.member});
    }
    else
    {
        unrouted.emplace(step.turn, step.member);
    }
    found->second.record->lacksRoute = !unrouted.empty();
}

void
AuthenticationRecorder::HandleDatagramSent(uint32_t session)
{
    if (const auto found = m_overUdp.find(session); found != m_overUdp.end())
    {
        ++found->second->missingDatagrams;
    }
}

void
AuthenticationRecorder::HandleDatagramReceived(uint32_t session)
{
    const auto found = m_overUdp.find(session);
    if (found != m_overUdp.end() && found->second->missingDatagrams > 0)
    {
        --found->second->missingDatagrams;
    }
}

void
AuthenticationRecorder::HandleRetransmission(uint32_t session, Time timeout)
{
    if (const auto found = m_inFlight.find(session); found != m_inFlight.end())
    {
        ++found->second.record->retransmissions;
        m_expired[m_settings.layout->FindOwner(session).id].Add(timeout.GetTimeStep());
    }
}

void
AuthenticationRecorder::HandleFailure(uint32_t session, Failure failure)
{
    const auto found = m_inFlight.find(session);
    if (found == m_inFlight.end())
    {
        return;
    }
    switch (failure)
    {
    case Failure::DEVICE_DOWN:
        End(found, Outcome::DEVICE_DOWN);
        break;
    case Failure::NO_ROUTE:
        End(found, Outcome::NO_ROUTE);
        break;
    case Failure::DISCONNECTED:
        End(found, Outcome::DISCONNECTED);
        break;
    }
}

void
AuthenticationRecorder::HandleTransactionFailed(uint32_t session, const std::string& code)
{
    if (const auto found = m_inFlight.find(session); found != m_inFlight.end())
    {
        found->second.record->code = &*m_codes.insert(code).first;
        End(found, Outcome::TRANSACTION_FAILED);
    }
}

void
AuthenticationRecorder::HandleHandshake(uint32_t session,
                                        Time connected,
                                        const HostTimes& times,
                                        bool isResumed)
{
    if (const auto found = m_inFlight.find(session); found != m_inFlight.end())
    {
        Record& record = *found->second.record;
        record.start = m_settings.includesConnecting ? record.start : connected;
        record.times = times;
        record.isResumed = isResumed;
        End(found, Outcome::OK);
    }
}

std::size_t
AuthenticationRecorder::CountInFlight() const
{
    return m_inFlight.size();
}

const std::deque<AuthenticationRecorder::Record>&
AuthenticationRecorder::GetRecords() const
{
    return m_records;
}

QueueTotals
AuthenticationRecorder::GetExpiredTimers(const PartyNode& owner) const
{
    const auto found = m_expired.find(owner.id);
    return found == m_expired.end() ? QueueTotals() : found->second;
}

uint64_t
AuthenticationRecorder::AddRows(CsvTable& table, uint64_t run, const Time& lostBefore) const
{
    uint64_t pending = 0;
    for (const auto& record : m_records)
    {
        if (record.outcome == Outcome::IN_FLIGHT && record.start >= lostBefore)
        {
            ++pending;
            continue;
        }
        AuthenticationRow row;
        row.run = run;
        row.scheme = m_settings.scheme;
        row.node = m_settings.layout->FindOwner(record.session).name;
        row.start = record.start;
        row.end = record.outcome == Outcome::IN_FLIGHT ? TimeCell() : record.end;
        row.outcome = GetOutcomeName(record.GetFinalOutcome());
        row.code = record.code ? std::string_view(*record.code) : "";
        row.retransmissions = record.retransmissions;
        row.isResumed = record.isResumed;
        if (m_settings.isOverUdp)
        {
            row.missingDatagrams = record.missingDatagrams;
        }
        if (record.outcome == Outcome::OK)
        {
            // Both ends of a TLS handshake may work at once, but only for a short time.
            const Time latency = record.end - record.start;
            const Time computed = Min(record.times.computed, latency);
            const Time waited = Min(record.times.waited, latency - computed);
            row.latency = latency;
            row.compute = computed;
            row.coreWait = waited;
            row.ledger = record.times.ledger;
            row.wait = record.times.paused;
            row.network = latency - computed - waited - record.times.ledger - record.times.paused;
        }
        AddRow(table, row);
    }
    return pending;
}

void
AuthenticationRecorder::AddEvents(EventLog& events) const
{
    for (const auto& [outcome, cause] :
         {std::pair(Outcome::TIMEOUT, CauseCode::AUTHENTICATION_TIMEOUT),
          std::pair(Outcome::NO_ANSWER, CauseCode::NO_MORE_RETRANSMISSIONS)})
    {
        const auto hasIt = [wanted = outcome](const Record& record) {
            return record.outcome == wanted;
        };
        if (const auto first = std::find_if(m_records.begin(), m_records.end(), hasIt);
            first != m_records.end())
        {
            const auto count = static_cast<uint64_t>(std::count_if(first, m_records.end(), hasIt));
            events.Add(m_settings.layout->FindOwner(first->session).name,
                       "authentications-failed",
                       Format("{}: {}", count, DescribeCause(cause)),
                       EventFields().Count(count).Cause(cause));
        }
    }
}

void
AuthenticationRecorder::End(InFlight::iterator progress, Outcome outcome)
{
    Record& record = *progress->second.record;
    record.end = GetNow();
    record.outcome = outcome;
    m_inFlight.erase(progress);
    if (m_listener)
    {
        m_listener->HandleEnded(record);
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->End(m_settings.layout->FindOwner(record.session).id, "operation", &record);
    }
    if (m_ended)
    {
        m_ended(outcome == Outcome::TIMEOUT || outcome == Outcome::NO_ANSWER);
    }
}

/// Ends the authentications whose time is up, and sets the alarm for the oldest of the others.
void
AuthenticationRecorder::PlanTimeout()
{
    for (; m_oldest < m_records.size(); ++m_oldest)
    {
        const Record& record = m_records[m_oldest];
        const auto found = record.outcome == Outcome::IN_FLIGHT ? m_inFlight.find(record.session)
                                                                : m_inFlight.end();
        if (found == m_inFlight.end() || found->second.record != &record)
        {
            continue;
        }
        if (const Time left = record.start + m_settings.timeout - GetNow();
            left.IsStrictlyPositive())
        {
            const Freezer::Scope ofRun;
            m_timeout.Set(left, [this] { PlanTimeout(); });
            return;
        }
        const bool isStalled = m_settings.isOverUdp && found->second.working == 0;
        const Outcome withRoute = isStalled ? Outcome::NO_ANSWER : Outcome::TIMEOUT;
        End(found, record.lacksRoute ? Outcome::NO_ROUTE : withRoute);
    }
}

} // namespace iotledger
} // namespace ns3
