/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "authentication-scheme.h"

#include "ns3/abort.h"
#include "ns3/name-list.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

using Flaw = AuthenticationScheme::Flaw;

/// @return the party that a step names as a group; empty if @p written is a plain name.
std::string
ReadGroupName(const std::string& written)
{
    const std::string all = AuthenticationScheme::ALL;
    return written.starts_with(all) ? written.substr(all.size()) : "";
}

/// Removes the word "all" from the steps. @return the first party that had it; empty: none
std::string
RemoveGroupMarks(std::vector<AuthenticationStep>& steps)
{
    std::string group;
    for (auto& step : steps)
    {
        for (std::string* party : {&step.from, &step.to})
        {
            const std::string marked = ReadGroupName(*party);
            *party = marked.empty() ? *party : marked;
            group = group.empty() ? marked : group;
        }
    }
    return group;
}

/// @param step as it is written @param group of the scheme
std::optional<Flaw>
FindGroupFlaw(const AuthenticationStep& step, std::size_t number, const std::string& group)
{
    const std::string all = AuthenticationScheme::ALL + group;
    for (const auto& [field, party] : {std::pair("from", step.from), std::pair("to", step.to)})
    {
        if (!ReadGroupName(party).empty() && party != all)
        {
            return Flaw{number, field, "no group but " + all + ": a scheme has only one", party};
        }
    }
    const std::string expected =
        all + ", as in the scheme's other steps, or a party of its own for a single node";
    if (!group.empty() && step.to == group)
    {
        return Flaw{number, "to", expected, step.to};
    }
    if (!group.empty() && number == 0 && step.from == group)
    {
        return Flaw{number, "from", expected, step.from};
    }
    return std::nullopt;
}

/// @param counted the party that n stands for so far; empty: none @param parties of the scheme
std::optional<Flaw>
FindCountFlaw(const AuthenticationStep& step,
              std::size_t number,
              const std::string& counted,
              const std::set<std::string>& parties)
{
    const PerNodeCosts& per = step.per;
    if (per.party.empty() && per.compute.empty() && per.bits == 0 && per.time.IsZero())
    {
        return std::nullopt;
    }
    const char* field = !per.compute.empty() ? "compute" : per.bits > 0 ? "size" : "time";
    if (!counted.empty() && !per.party.empty() && per.party != counted)
    {
        const auto expected = "per " + counted + ": a scheme counts only one party";
        return Flaw{number, field, expected, "per " + per.party};
    }
    if (per.party.empty())
    {
        return Flaw{number, field, "the counted party in per.party", ""};
    }
    if (parties.count(per.party) == 0)
    {
        const auto expected = "per and a party of this scheme (" + ListNames(parties, " or ") + ")";
        return Flaw{number, field, expected, "per " + per.party};
    }
    for (const auto& [operation, fewer] : per.fewer)
    {
        if (per.compute.count(operation) == 0 || per.compute.at(operation) < fewer)
        {
            const auto expected = "a count that is not negative for one " + per.party;
            return Flaw{number, "compute", expected, Format("- {}", fewer)};
        }
    }
    return std::nullopt;
}

std::optional<Flaw>
FindMessageFlaw(const AuthenticationStep& step, std::size_t number)
{
    const std::string bits = std::to_string(step.bits) + "bit";
    if (step.to == step.from)
    {
        return Flaw{number, "to", "another party than the sender", step.to};
    }
    if (step.to.empty() && step.bits > 0)
    {
        return Flaw{number, "to", "the party that gets the message", ""};
    }
    if (step.to.empty() && !step.name.empty())
    {
        return Flaw{number, "name", "a name only for a step that sends a message", step.name};
    }
    const bool fits = step.bits >= AuthenticationScheme::FEWEST_BITS &&
                      step.GetBytes() <= AuthenticationScheme::MOST_BYTES;
    if (!step.to.empty() && !fits)
    {
        return Flaw{number, "size", "a size from 32bit to 1MB", step.bits > 0 ? bits : ""};
    }
    return std::nullopt;
}

} // namespace

uint64_t
AuthenticationStep::GetBytes() const
{
    return (bits + 7) / 8;
}

AuthenticationStep
AuthenticationStep::Evaluate(uint32_t n) const
{
    AuthenticationStep sum = *this;
    sum.per = {};
    sum.bits += n * per.bits;
    sum.time += n * per.time;
    for (const auto& [operation, each] : per.compute)
    {
        sum.compute[operation] += n * each;
    }
    for (const auto& [operation, fewer] : per.fewer)
    {
        sum.compute[operation] -= fewer;
    }
    return sum;
}

std::optional<Flaw>
AuthenticationScheme::FindFlaw(const std::vector<AuthenticationStep>& written)
{
    auto steps = written;
    const std::string group = RemoveGroupMarks(steps);
    if (steps.empty() || steps.size() > MOST_STEPS)
    {
        return Flaw{NONE, "", "a list of 1 to 32 steps", ""};
    }
    std::set<std::string> parties;
    for (const auto& step : steps)
    {
        parties.insert({step.from, step.to});
    }
    parties.erase("");
    if (!group.empty() && parties.size() == 1)
    {
        return Flaw{0, "to", "a party that gets messages from the group", ""};
    }
    std::string counted = group;
    std::set<std::string> woken{steps.front().from}; // by a message, or by their previous step
    for (std::size_t number = 0; number < steps.size(); ++number)
    {
        const auto& step = steps[number];
        if (auto flaw = FindGroupFlaw(written[number], number, group))
        {
            return flaw;
        }
        if (auto flaw = FindCountFlaw(step, number, counted, parties))
        {
            return flaw;
        }
        if (const Time least = Min(step.wait, Min(step.time, step.per.time)); least < Time())
        {
            const auto seconds = std::to_string(least.GetSeconds()) + "s";
            return Flaw{number, least == step.wait ? "wait" : "time", "a time from 0", seconds};
        }
        counted = counted.empty() ? step.per.party : counted;
        const bool goesOn = number > 0 && steps[number - 1].from == step.from;
        if (woken.erase(step.from) == 0 && !goesOn)
        {
            woken.insert(steps[number - 1].from);
            return Flaw{number,
                        "from",
                        "a party that has been sent a message since its last step, or that of the "
                        "step before (" +
                            ListNames(woken, " or ") + ")",
                        step.from};
        }
        if (auto flaw = FindMessageFlaw(step.Evaluate(1), number))
        {
            return flaw;
        }
        if (!step.to.empty())
        {
            woken.insert(step.to);
        }
        for (const auto& [operation, count] : step.compute)
        {
            if (count > MOST_OPERATIONS)
            {
                return Flaw{number, "compute", "a count of up to 10000", std::to_string(count)};
            }
        }
    }
    return std::nullopt;
}

AuthenticationScheme::AuthenticationScheme(std::vector<AuthenticationStep> steps)
    : m_steps(std::move(steps))
{
    if (const auto flaw = FindFlaw(m_steps))
    {
        const auto place = flaw->step == NONE ? "" : Format("step {}: ", flaw->step + 1);
        NS_ABORT_MSG("AuthenticationScheme: " << place << "expected " << flaw->expected << ", got '"
                                              << flaw->value << "'");
    }
    const std::string group = RemoveGroupMarks(m_steps);
    std::vector<Steps> unread; // by party: the messages that none of its steps has waited for
    for (auto& step : m_steps)
    {
        for (const auto& [operation, each] : step.per.compute)
        {
            step.compute.emplace(operation, 0); // so that it names all operations
        }
        Turn turn{AddParty(step.from)};
        turn.to = step.to.empty() ? NONE : AddParty(step.to);
        unread.resize(m_parties.size());
        turn.awaited = std::exchange(unread[turn.party], 0);
        if (turn.to != NONE)
        {
            unread[turn.to] |= Steps{1} << m_turns.size();
        }
        m_turns.push_back(turn);
    }
    for (std::size_t party = 0; party < m_parties.size(); ++party)
    {
        if (unread[party] != 0)
        {
            m_turns.push_back({party, NONE, NONE, unread[party]});
        }
    }
    m_firstTurns.resize(m_parties.size(), NONE);
    for (std::size_t party = 0; party < m_parties.size(); ++party)
    {
        LinkTurns(party);
    }
    std::vector<Steps> received(m_parties.size()); // by party, before the turn
    for (std::size_t number = 0; number < m_turns.size(); ++number)
    {
        Turn& turn = m_turns[number];
        turn.repeated = FindRepeated(number, received[turn.party]);
        received[turn.party] |= turn.awaited;
        turn.causes = AddCauses(received[turn.party]);
    }
    FindGroup(group);
}

std::optional<Flaw>
AuthenticationScheme::FindFlawAt(uint32_t n) const
{
    const std::string setting = Format(" with n = {}", n);
    for (std::size_t number = 0; number < m_steps.size(); ++number)
    {
        const auto& step = m_steps[number];
        if (const uint64_t bytes = step.Evaluate(n).GetBytes(); bytes > MOST_BYTES)
        {
            return Flaw{number, "size", "at most 1MB" + setting, std::to_string(bytes) + "B"};
        }
        for (const auto& [operation, each] : step.per.compute)
        {
            if (const uint64_t count = uint64_t{n} * each; count > MOST_OPERATIONS_FOR_ALL)
            {
                const auto expected = "a count of up to 1000000" + setting;
                return Flaw{number, "compute", expected, std::to_string(count)};
            }
        }
    }
    return std::nullopt;
}

void
AuthenticationScheme::FindGroup(const std::string& name)
{
    m_group = name.empty() ? NONE : AddParty(name);
    m_counted = m_group;
    for (std::size_t step = 0; step < m_steps.size(); ++step)
    {
        const Turn& turn = m_turns[step];
        if (!m_steps[step].per.party.empty())
        {
            m_counted = AddParty(m_steps[step].per.party);
        }
        if (turn.to == NONE || (turn.party != m_group && turn.to != m_group))
        {
            continue;
        }
        const bool isToGroup = turn.to == m_group;
        (isToGroup ? m_toGroup : m_fromGroup) |= Steps{1} << step;
        if (m_leader == NONE)
        {
            m_leader = isToGroup ? turn.party : turn.to;
        }
    }
}

std::size_t
AuthenticationScheme::AddParty(const std::string& name)
{
    if (!std::ranges::contains(m_parties, name))
    {
        m_parties.push_back(name);
    }
    return std::find(m_parties.begin(), m_parties.end(), name) - m_parties.begin();
}

void
AuthenticationScheme::LinkTurns(std::size_t party)
{
    std::size_t* link = &m_firstTurns[party];
    Steps read = 0; // the latest messages that the party has waited for
    Steps sent = 0; // since then
    for (std::size_t number = 0; number < m_turns.size(); ++number)
    {
        Turn& turn = m_turns[number];
        if (turn.party != party)
        {
            continue;
        }
        *std::exchange(link, &turn.next) = number;
        if (turn.awaited != 0)
        {
            read = turn.awaited;
            sent = 0;
        }
        turn.trigger = read;
        sent |= turn.to == NONE ? 0 : Steps{1} << number;
        for (std::size_t step = 0; step < m_steps.size(); ++step)
        {
            m_turns[step].answer |= (read >> step & 1) != 0 ? sent : 0;
        }
    }
}

AuthenticationScheme::Steps
AuthenticationScheme::AddCauses(Steps messages) const
{
    Steps all = messages;
    for (std::size_t step = 0; step < m_steps.size(); ++step)
    {
        all |= (messages >> step & 1) != 0 ? m_turns[step].causes : 0;
    }
    return all;
}

AuthenticationScheme::Steps
AuthenticationScheme::FindRepeated(std::size_t turn, Steps received) const
{
    // Any message on the way to the awaited ones may be lost, unless a received one followed it.
    Steps wanted = AddCauses(m_turns[turn].awaited) & ~AddCauses(received);
    Steps repeated = 0;
    for (std::size_t step = m_steps.size(); step-- > 0;)
    {
        if ((wanted >> step & 1) == 0)
        {
            continue;
        }
        if (m_turns[step].party == m_turns[turn].party)
        {
            repeated |= Steps{1} << step;
        }
        else // its sender repeats it when one of these comes again
        {
            wanted |= m_turns[step].trigger;
        }
    }
    return repeated;
}

const std::vector<AuthenticationStep>&
AuthenticationScheme::GetSteps() const
{
    return m_steps;
}

const std::vector<std::string>&
AuthenticationScheme::GetParties() const
{
    return m_parties;
}

const std::vector<AuthenticationScheme::Turn>&
AuthenticationScheme::GetTurns() const
{
    return m_turns;
}

std::size_t
AuthenticationScheme::GetFirstTurn(std::size_t party) const
{
    return m_firstTurns[party];
}

std::size_t
AuthenticationScheme::GetGroup() const
{
    return m_group;
}

std::size_t
AuthenticationScheme::GetLeader() const
{
    return m_leader;
}

std::size_t
AuthenticationScheme::GetOwner(std::size_t device) const
{
    return device == GetGroup() ? GetLeader() : device;
}

std::size_t
AuthenticationScheme::GetCounted() const
{
    return m_counted;
}

AuthenticationScheme::Steps
AuthenticationScheme::GetStepsToGroup() const
{
    return m_toGroup;
}

AuthenticationScheme::Steps
AuthenticationScheme::GetStepsFromGroup() const
{
    return m_fromGroup;
}

bool
AuthenticationScheme::CallsLedger(std::size_t party) const
{
    return std::any_of(m_steps.begin(), m_steps.end(), [this, party](const auto& step) {
        return step.from == m_parties[party] && !step.ledger.empty();
    });
}

} // namespace iotledger
} // namespace ns3
