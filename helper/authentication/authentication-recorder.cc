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
                                              "device down"};
    return NAMES[static_cast<std::size_t>(outcome)];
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
    const auto turns = static_cast<uint32_t>(m_settings.layout->GetScheme().GetTurns().size());
    m_inFlight[session] = {&record, std::vector<HostTimes>(turns), 0, turns};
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
        causes->Begin(m_settings.layout->FindDevice(session).id, "operation", &record);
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
                                        std::size_t turn,
                                        std::size_t after,
                                        const HostTimes& times)
{
    const auto found = m_inFlight.find(session);
    if (found == m_inFlight.end())
    {
        return;
    }
    Progress& progress = found->second;
    --progress.working;
    const HostTimes before =
        after == AuthenticationScheme::NONE ? HostTimes() : progress.paths[after];
    progress.paths[turn] = {before.computed + times.computed, before.waited + times.waited};
    const uint64_t bit = uint64_t{1} << turn;
    // A party that has forgotten a session may take a turn again.
    if ((std::exchange(progress.ended, progress.ended | bit) & bit) == 0 &&
        --progress.turnsLeft == 0)
    {
        progress.record->times = progress.paths[turn];
        End(found, Outcome::OK);
    }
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
        m_expired[m_settings.layout->FindDevice(session).id].Add(timeout.GetTimeStep());
    }
}

void
AuthenticationRecorder::HandleFailure(uint32_t session, Failure failure)
{
    if (const auto found = m_inFlight.find(session); found != m_inFlight.end())
    {
        End(found, failure == Failure::DEVICE_DOWN ? Outcome::DEVICE_DOWN : Outcome::DISCONNECTED);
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
AuthenticationRecorder::GetExpiredTimers(const PartyNode& device) const
{
    const auto found = m_expired.find(device.id);
    return found == m_expired.end() ? QueueTotals() : found->second;
}

void
AuthenticationRecorder::AddRows(CsvTable& table, uint64_t run) const
{
    for (const auto& record : m_records)
    {
        AuthenticationRow row;
        row.run = run;
        row.scheme = m_settings.scheme;
        row.node = m_settings.layout->FindDevice(record.session).name;
        row.start = record.start;
        row.end = record.outcome == Outcome::IN_FLIGHT ? TimeCell() : record.end;
        row.outcome = GetOutcomeName(record.outcome);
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
            row.network = latency - computed - waited;
        }
        AddRow(table, row);
    }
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
            events.Add(m_settings.layout->FindDevice(first->session).name,
                       "authentications-failed",
                       std::to_string(count) + ": " + DescribeCause(cause),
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
        causes->End(m_settings.layout->FindDevice(record.session).id, "operation", &record);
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
        End(found, isStalled ? Outcome::NO_ANSWER : Outcome::TIMEOUT);
    }
}

} // namespace iotledger
} // namespace ns3
