/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-schedule.h"

#include "bft-member.h"

#include <algorithm>
#include <array>
#include <sstream>
#include <utility>

namespace ns3
{
namespace iotledger
{

BftSchedule::BftSchedule(uint64_t size, uint64_t liars, Draw draw)
    : m_draw(std::move(draw))
{
    m_options.requestBatchMaxCount = 1 + m_draw(4);
    m_options.syncOnStart = m_draw(4) == 3;
    m_options.speedUpViewChange = m_draw(4) == 3;
    for (uint64_t id = 1; id <= size; ++id)
    {
        m_ids.push_back(id);
        m_members.push_back(std::make_unique<Member>(*this, id, id <= liars));
        if (id > liars && m_draw(2) == 1)
        {
            m_deceived.insert(id);
        }
    }
    m_decided.push_back(m_members.front()->ledger.front().proposal->digest);
    for (const auto& member : m_members)
    {
        member->lie = member->isLiar ? Member::Lie::EQUIVOCATE : Member::Lie::NONE;
        member->Start();
    }
}

BftSchedule::~BftSchedule() = default;

BftSchedule::Member&
BftSchedule::Pick()
{
    return *m_members[m_draw(m_members.size())];
}

void
BftSchedule::Step()
{
    auto& member = Pick();
    switch (m_draw(16))
    {
    case 0:
        member.Crash();
        break;
    case 1:
        member.isFrozen = member.node.has_value();
        break;
    case 2:
        Divide();
        break;
    case 3:
        m_links[{member.id, Pick().id}].delay = MilliSeconds(1 + m_draw(200));
        break;
    case 4:
        member.lie = static_cast<Member::Lie>(member.isLiar ? m_draw(Member::LIES) : 0);
        break;
    case 5:
    case 6:
        for (auto& [ends, link] : m_links)
        {
            link.isCut = false;
        }
        break;
    case 7:
    case 8:
        for (const auto& other : m_members)
        {
            other->Start();
            other->Thaw();
        }
        break;
    default:
        Submit(m_draw(4) > 0);
    }
    // Short times let the next fault strike in the middle of a decision or a view change.
    constexpr std::array<uint64_t, 4> LONGEST{5, 100, 3'000, 30'000}; // [ms]
    Run(MilliSeconds(m_draw(LONGEST[m_draw(LONGEST.size())])));
}

void
BftSchedule::Divide()
{
    const auto side = m_draw(1ULL << m_ids.size());
    const bool isOneWay = m_draw(4) == 0;
    for (const auto from : m_ids)
    {
        for (const auto to : m_ids)
        {
            const bool isFromIn = (side >> (from - 1) & 1) != 0;
            const bool isToIn = (side >> (to - 1) & 1) != 0;
            m_links[{from, to}].isCut = isFromIn != isToIn && (isFromIn || !isOneWay);
        }
    }
}

void
BftSchedule::Submit(bool isForAll)
{
    const auto request = std::to_string(++m_requests);
    for (const auto& member : m_members)
    {
        if (isForAll || m_draw(2) == 0)
        {
            member->Submit(request);
        }
    }
}

BftSchedule::End
BftSchedule::Heal()
{
    for (auto& [ends, link] : m_links)
    {
        link.isCut = false;
        link.delay = Link().delay;
    }
    for (const auto& member : m_members)
    {
        member->lie = Member::Lie::NONE;
        member->Start();
        member->Thaw();
    }
    const auto isBehind = [before = m_requests](const auto& member) {
        return member->newest <= before;
    };
    const Time period = Minutes(5);
    auto outcome = End::UNEXPLAINED;
    for (const auto last = m_now + Hours(1); outcome == End::UNEXPLAINED && m_now < last;)
    {
        for (const auto end = m_now + period; m_now < end; Run(Seconds(5)))
        {
            if (std::none_of(m_members.begin(), m_members.end(), isBehind))
            {
                return End::RECOVERED;
            }
            Submit(true);
        }
        outcome = ExplainStall(period);
    }
    return outcome;
}

void
BftSchedule::Run(Time duration)
{
    for (const auto end = m_now + duration; m_violation.empty();)
    {
        auto& first = **std::min_element(m_members.begin(), m_members.end(), [](auto& a, auto& b) {
            return a->GetDeadline() < b->GetDeadline();
        });
        const bool isEvent = !m_events.empty() && m_events.begin()->first <= first.GetDeadline();
        m_now = std::max(m_now, isEvent ? m_events.begin()->first : first.GetDeadline());
        if (m_now > end)
        {
            m_now = end;
            return;
        }
        isEvent ? m_events.extract(m_events.begin()).mapped()() : first.node->Wake(m_now);
    }
    m_now += duration;
}

/// A link keeps the order. What is on its way is lost if the link is cut or either end crashes.
void
BftSchedule::Post(Member& from, uint64_t to, std::function<void(Member& receiver)> arrive)
{
    auto& link = m_links[{from.id, to}];
    auto& receiver = *m_members[to - 1];
    // Nodes that help a lagging one answer each other's help, which only the link's rate limits.
    const Time gap = MilliSeconds(1);
    if (link.lastArrival > m_now + link.delay + gap * 100)
    {
        ++link.overflows; // of the send buffer, which ends the stream and empties the buffer
        link.lastArrival = m_now;
        return;
    }
    link.lastArrival = std::max(link.lastArrival + gap, m_now + link.delay);
    m_events.emplace(link.lastArrival,
                     [&, arrive, stream = from.starts + receiver.starts + link.overflows] {
                         if (!link.isCut && from.node &&
                             stream == from.starts + receiver.starts + link.overflows)
                         {
                             receiver.Handle([&receiver, arrive] { arrive(receiver); });
                         }
                     });
}

/// Judges the last decision of @p member.
void
BftSchedule::Check(const Member& member)
{
    const auto sequence = member.ledger.size() - 1;
    const auto& [proposal, signatures] = member.ledger.back();
    if (member.isLiar || !m_violation.empty())
    {
        return;
    }
    if (sequence == m_decided.size())
    {
        m_decided.push_back(proposal->digest);
        ++m_coverage.decisions;
    }
    std::set<uint64_t> signers;
    for (const auto& signature : signatures)
    {
        signers.insert(signature.signer());
    }
    // Any two sets of more than (n + f) / 2 have an honest node in common.
    const bool isQuorum = 2 * signers.size() > m_ids.size() + (m_ids.size() - 1) / 3;
    const char* fault = proposal->GetSequence() != sequence       ? "a gap"
                        : proposal->digest != m_decided[sequence] ? "a fork"
                        : !isQuorum                               ? "too few signatures"
                                                                  : nullptr;
    if (fault)
    {
        m_violation = fault + (" at decision " + std::to_string(sequence)) + " of node " +
                      std::to_string(member.id);
    }
}

BftSchedule::End
BftSchedule::ExplainStall(Time quiet) const
{
    const auto quorum = CountBftQuorum(m_ids.size());
    std::map<std::pair<uint64_t, bool>, std::size_t> groups; // by view, and whether it is awaited
    std::size_t largest = 0;
    uint64_t latest = 0;
    for (const auto& member : m_members)
    {
        const auto view = member->node->GetView();
        largest =
            std::max(largest, ++groups[{std::max(view, member->asked), member->asked > view}]);
        latest = std::max(latest, member->asked);
    }
    if (m_lastComplaint + quiet <= m_now)
    {
        return largest < quorum ? End::SPLIT : End::UNEXPLAINED;
    }
    std::size_t asking = 0;
    std::vector<BftViewData> reports;
    for (const auto& member : m_members)
    {
        // Their timeouts do not end at the same time.
        if (const auto& report = member->report;
            report && member->asked > member->node->GetView() && member->asked + 1 >= latest)
        {
            ++asking;
            if (!report->inFlight ||
                report->inFlight->GetSequence() > report->lastDecision.proposal->GetSequence())
            {
                reports.push_back(*report);
            }
        }
    }
    if (asking < quorum || FindInFlight(reports, CountToleratedFaults(m_ids.size()), quorum))
    {
        return End::UNEXPLAINED;
    }
    return reports.size() < quorum ? End::STALE : End::UNDECIDABLE;
}

std::string
BftSchedule::Describe() const
{
    std::ostringstream text;
    for (const auto& member : m_members)
    {
        text << "node " << member->id << ": view " << member->node->GetView() << ", asked for "
             << member->asked << ", decided " << member->ledger.size() - 1;
        if (const auto& report = member->report)
        {
            text << ", reported for view " << report->nextView;
            if (report->inFlight)
            {
                text << (report->isPrepared ? " the prepared" : " the") << " proposal "
                     << report->inFlight->GetSequence() << " of view "
                     << report->inFlight->metadata.view_id() << ": "
                     << report->inFlight->fields.payload();
            }
        }
        text << "\n";
    }
    return text.str();
}

const std::string&
BftSchedule::GetViolation() const
{
    return m_violation;
}

const BftSchedule::Coverage&
BftSchedule::GetCoverage() const
{
    return m_coverage;
}

} // namespace iotledger
} // namespace ns3
