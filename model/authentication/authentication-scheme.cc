/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "authentication-scheme.h"

#include "ns3/abort.h"
#include "ns3/name-list.h"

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

std::optional<Flaw>
AuthenticationScheme::FindFlaw(const std::vector<AuthenticationStep>& steps)
{
    if (steps.empty() || steps.size() > MOST_STEPS)
    {
        return Flaw{NONE, "", "a list of 1 to 32 steps", ""};
    }
    std::set<std::string> woken{steps.front().from}; // by a message, or by their previous step
    for (std::size_t number = 0; number < steps.size(); ++number)
    {
        const auto& step = steps[number];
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
        if (auto flaw = FindMessageFlaw(step, number))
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
        const auto place =
            flaw->step == NONE ? "" : "step " + std::to_string(flaw->step + 1) + ": ";
        NS_ABORT_MSG("AuthenticationScheme: " << place << "expected " << flaw->expected << ", got '"
                                              << flaw->value << "'");
    }
    std::vector<Steps> unread; // by party: the messages that none of its steps has waited for
    for (const auto& step : m_steps)
    {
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
}

std::size_t
AuthenticationScheme::AddParty(const std::string& name)
{
    if (!IsAmong(name, m_parties))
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

} // namespace iotledger
} // namespace ns3
