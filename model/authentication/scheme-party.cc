/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scheme-party.h"

#include "ns3/cause-observer.h"
#include "ns3/message-traces.h"
#include "ns3/process.h"
#include "ns3/program-loop.h"

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr std::size_t NO_TURN = AuthenticationScheme::NONE;

} // namespace

StepCosts::StepCosts(const AuthenticationScheme& scheme,
                     std::size_t party,
                     const std::shared_ptr<const CryptoProfile>& profile,
                     const GivenCosts& given)
    : m_turns(scheme.GetTurns().size()),
      m_sockets(profile, given)
{
    const auto& steps = scheme.GetSteps();
    for (std::size_t step = 0; step < steps.size(); ++step)
    {
        if (scheme.GetTurns()[step].party != party)
        {
            continue;
        }
        m_turns[step].fixed = steps[step].time;
        for (const auto& [name, count] : steps[step].compute)
        {
            m_turns[step].operations.emplace_back(OperationCost(name, profile, given), count);
        }
    }
}

Time
StepCosts::Draw(std::size_t turn, UniformRandomVariable& random) const
{
    Time sum = m_turns[turn].fixed;
    for (const auto& [operation, count] : m_turns[turn].operations)
    {
        for (uint32_t done = 0; done < count; ++done)
        {
            sum += operation.Draw(random.GetValue());
        }
    }
    return sum;
}

const SocketCosts&
StepCosts::GetSockets() const
{
    return m_sockets;
}

SchemeParty::SchemeParty(std::shared_ptr<const Settings> settings,
                         std::size_t party,
                         Equipment equipment,
                         std::unique_ptr<SchemeCarrier> carrier)
    : m_settings(std::move(settings)),
      m_party(party),
      m_equipment(std::move(equipment)),
      m_carrier(std::move(carrier))
{
}

template <typename Done>
void
SchemeParty::Submit(const std::optional<Input>& input, Time cost, Done done)
{
    cost += input ? input->cost : Time();
    if (cost.IsZero() && !(input && m_carrier->LosesMessages()))
    {
        done();
        return;
    }
    // The executor begins the tasks in their order, so counting them tells when each gets a core.
    if (m_running < m_equipment.host->GetCores())
    {
        ++m_running;
        if (input)
        {
            m_carrier->NoteRead(input->bytes);
        }
    }
    else
    {
        m_waiting.push_back(input ? std::optional(input->bytes) : std::nullopt);
    }
    m_equipment.executor->Submit(cost, [this, crashes = m_crashes, done = std::move(done)] {
        if (crashes == m_crashes)
        {
            HandleCoreFreed();
            done();
        }
    });
}

void
SchemeParty::HandleCoreFreed()
{
    if (m_waiting.empty())
    {
        --m_running;
        return;
    }
    if (const auto bytes = m_waiting.front())
    {
        m_carrier->NoteRead(*bytes);
    }
    m_waiting.pop_front();
}

void
SchemeParty::Start(std::function<void()> ready)
{
    m_isDown = false;
    m_carrier->Start(*this, std::move(ready));
}

void
SchemeParty::Authenticate(uint32_t session)
{
    if (m_isDown)
    {
        Fail(session, AuthenticationObserver::Failure::DEVICE_DOWN);
        return;
    }
    Begin(session, Open(session), std::nullopt);
}

void
SchemeParty::Crash()
{
    if (std::exchange(m_isDown, true))
    {
        return;
    }
    for (const auto& expiry : std::exchange(m_expiries, {}))
    {
        const auto found = m_sessions.find(expiry.session);
        if (found != m_sessions.end() && found->second.turn != NO_TURN)
        {
            Fail(expiry.session, AuthenticationObserver::Failure::DEVICE_DOWN);
        }
    }
    m_sessions.clear();
    m_expiry.Cancel();
    ++m_crashes;
    m_running = 0;
    m_waiting.clear();
    m_carrier->Stop();
    if (const auto process = DynamicCast<Process>(m_equipment.executor))
    {
        process->Kill();
    }
    if (const auto loop = DynamicCast<ProgramLoop>(m_equipment.executor))
    {
        loop->DropWaiting();
    }
}

void
SchemeParty::Restart()
{
    if (m_isDown)
    {
        Start(nullptr);
    }
}

void
SchemeParty::HandleMessage(const SharedBytes& message)
{
    if (m_isDown)
    {
        return;
    }
    auto header = m_settings->layout->Decode(message);
    if (header && GetTurn(header->step).to != m_party)
    {
        header.reset();
    }
    if (header && m_equipment.traces)
    {
        m_equipment.traces->NoteReceived(message);
    }
    if (header && m_settings->observer && m_carrier->LosesMessages())
    {
        m_settings->observer->HandleDatagramReceived(header->session);
    }
    Input input{message.GetSize(), GetReadCost(message.GetSize())};
    Session* session = header ? Find(*header) : nullptr;
    if (session && Assemble(*session, *header))
    {
        const Steps step = Steps{1} << header->step;
        if ((session->received & step) != 0)
        {
            Answer(*header, *session, input);
            return;
        }
        session->received |= step;
        input.cost += GetConnectionCost(header->step);
        if (CanBegin(*session))
        {
            session->after = header->step;
            Begin(header->session, *session, input);
            return;
        }
    }
    Submit(input, Time(), [] {});
}

void
SchemeParty::HandleDisconnected(uint32_t session)
{
    if (m_party == 0 && m_sessions.erase(session) > 0)
    {
        m_carrier->EndSession(session, false);
        Fail(session, AuthenticationObserver::Failure::DISCONNECTED);
    }
}

SchemeParty::Session*
SchemeParty::Find(const SchemeLayout::Header& header)
{
    if (const auto found = m_sessions.find(header.session); found != m_sessions.end())
    {
        return &found->second;
    }
    return m_party == 0 ? nullptr : &Open(header.session); // the first party has given it up
}

SchemeParty::Session&
SchemeParty::Open(uint32_t number)
{
    const uint64_t serial = m_serials++;
    m_expiries.push_back({GetNow() + m_settings->timeout, number, serial});
    if (!m_expiry.IsSet())
    {
        m_expiry.Set(m_settings->timeout, [this] { Expire(); });
    }
    const std::size_t first = m_settings->layout->GetScheme().GetFirstTurn(m_party);
    return m_sessions[number] = Session{serial, first};
}

void
SchemeParty::Expire()
{
    for (; !m_expiries.empty(); m_expiries.pop_front())
    {
        const Expiry& expiry = m_expiries.front();
        const auto found = m_sessions.find(expiry.session);
        if (found == m_sessions.end() || found->second.serial != expiry.serial)
        {
            continue;
        }
        if (expiry.time > GetNow())
        {
            m_expiry.Set(expiry.time - GetNow(), [this] { Expire(); });
            return;
        }
        if (EndsConnections() && found->second.turn != NO_TURN)
        {
            m_carrier->EndSession(expiry.session, false);
        }
        m_sessions.erase(found);
    }
}

/// Keeps a part. @return whether it stands for its whole message: it completes the message, or it
/// repeats the part that did. So each repetition of the message is answered once.
bool
SchemeParty::Assemble(Session& session, const SchemeLayout::Header& header) const
{
    const std::size_t parts = m_settings->layout->GetParts(header.step).size();
    if (parts == 1)
    {
        return true;
    }
    Assembly& assembly = session.assemblies[header.step];
    if (assembly.hasPart.empty())
    {
        assembly = {std::vector<bool>(parts), parts};
    }
    if (!assembly.hasPart[header.part])
    {
        assembly.hasPart[header.part] = true;
        --assembly.missing;
        assembly.latest = header.part;
    }
    return assembly.missing == 0 && header.part == assembly.latest;
}

bool
SchemeParty::CanBegin(const Session& session) const
{
    return session.turn != NO_TURN && !session.isComputing &&
           (GetTurn(session.turn).awaited & ~session.received) == 0;
}

/// Begins the session's turn. @param input the last of its messages, if that has just arrived
void
SchemeParty::Begin(uint32_t number, Session& session, const std::optional<Input>& input)
{
    session.retransmission.Cancel();
    if (m_settings->observer)
    {
        m_settings->observer->HandleTurnBegun(number);
    }
    Time cost = m_equipment.costs->Draw(session.turn, *m_equipment.random);
    if (GetTurn(session.turn).to != AuthenticationScheme::NONE)
    {
        cost += GetConnectionCost(session.turn) + GetWriteCost(Steps{1} << session.turn);
    }
    const Time computed = m_equipment.host->GetCoreTime(input ? input->cost + cost : cost);
    session.isComputing = true;
    Submit(input, cost, [this, number, serial = session.serial, computed, asked = GetNow()] {
        const auto found = m_sessions.find(number);
        if (found != m_sessions.end() && found->second.serial == serial)
        {
            EndTurn(number, found->second, {computed, GetNow() - asked - computed});
        }
    });
}

void
SchemeParty::EndTurn(uint32_t number, Session& session, const HostTimes& times)
{
    const std::size_t ended = session.turn;
    const auto& turn = GetTurn(ended);
    if (m_settings->observer)
    {
        m_settings->observer->HandleTurnEnded(number, ended, session.after, times);
    }
    session.isComputing = false;
    session.after = ended;
    session.turn = turn.next;
    if (turn.to != AuthenticationScheme::NONE)
    {
        session.sent |= Steps{1} << ended;
        Send(number, Steps{1} << ended);
    }
    if (session.turn != NO_TURN)
    {
        CanBegin(session) ? Begin(number, session, std::nullopt)
                          : StartRetransmissions(number, session);
        return;
    }
    if (EndsConnections())
    {
        m_carrier->EndSession(number, true);
    }
    if (!m_carrier->LosesMessages()) // otherwise it may be asked for its answer again
    {
        m_sessions.erase(number);
    }
}

/// Reads a repeated message, and sends its answer again, unless the timer is going to.
void
SchemeParty::Answer(const SchemeLayout::Header& header, const Session& session, const Input& input)
{
    // A step that waits for a core is ahead of this read, and may have sent its message by then.
    const bool isSending = session.isComputing && GetTurn(session.turn).to != NO_TURN;
    const Steps sent = session.sent | (isSending ? Steps{1} << session.turn : 0);
    Steps answer = m_carrier->LosesMessages() ? GetTurn(header.step).answer & sent : 0;
    if (session.retransmission.IsSet())
    {
        answer &= ~m_settings->layout->GetScheme().FindRepeated(session.turn, session.received);
    }
    Submit(input,
           GetWriteCost(answer),
           [this, number = header.session, serial = session.serial, answer] {
               const auto found = m_sessions.find(number);
               if (found != m_sessions.end() && found->second.serial == serial)
               {
                   Send(number, answer & found->second.sent);
               }
           });
}

void
SchemeParty::Send(uint32_t number, Steps steps)
{
    const auto& layout = *m_settings->layout;
    for (std::size_t step = 0; steps != 0; ++step, steps >>= 1)
    {
        const std::size_t parts = (steps & 1) != 0 ? layout.GetParts(step).size() : 0;
        for (std::size_t part = 0; part < parts; ++part)
        {
            const SharedBytes message = layout.Encode({step, number, static_cast<uint16_t>(part)});
            if (m_equipment.traces)
            {
                m_equipment.traces->NoteSent(message);
            }
            if (m_settings->observer && m_carrier->LosesMessages())
            {
                m_settings->observer->HandleDatagramSent(number);
            }
            m_carrier->Send(layout.Find(GetTurn(step).to, number), number, message);
        }
    }
}

void
SchemeParty::StartRetransmissions(uint32_t number, Session& session)
{
    if (!m_carrier->LosesMessages() || GetTurn(session.turn).repeated == 0)
    {
        return;
    }
    Time delay = m_settings->retransmissionTimeout;
    if (!m_settings->retransmissionJitter.IsZero())
    {
        delay += m_settings->retransmissionJitter * m_equipment.random->GetValue();
    }
    PlanRetransmission(number, session, delay, 0);
}

/// @param count of the retransmissions so far
void
SchemeParty::PlanRetransmission(uint32_t number,
                                Session& session,
                                const Time& delay,
                                uint32_t count)
{
    if (count >= m_settings->retransmissions)
    {
        return;
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->NameDelay(CauseObserver::Kind::RETRANSMISSION, "UDP retransmission");
    }
    session.retransmission.Set(delay, [this, number, &session, delay, count] {
        const Steps repeated =
            m_settings->layout->GetScheme().FindRepeated(session.turn, session.received);
        if (repeated == 0)
        {
            return;
        }
        if (m_settings->observer)
        {
            m_settings->observer->HandleRetransmission(number, delay);
        }
        Submit(std::nullopt, GetWriteCost(repeated), [this, number, repeated] {
            Send(number, repeated);
        });
        PlanRetransmission(number, session, 2 * delay, count + 1);
    });
}

Time
SchemeParty::GetReadCost(uint64_t bytes) const
{
    return m_settings->paysForSockets ? m_equipment.costs->GetSockets().GetRead(bytes) : Time();
}

Time
SchemeParty::GetWriteCost(Steps steps) const
{
    Time cost;
    for (std::size_t step = 0; m_settings->paysForSockets && steps != 0; ++step, steps >>= 1)
    {
        if ((steps & 1) == 0)
        {
            continue;
        }
        for (const uint32_t bytes : m_settings->layout->GetParts(step))
        {
            cost += m_equipment.costs->GetSockets().GetWrite(bytes);
        }
    }
    return cost;
}

Time
SchemeParty::GetConnectionCost(std::size_t step) const
{
    const bool connects = (m_settings->connecting >> step & 1) != 0;
    return connects ? m_equipment.costs->GetSockets().GetConnection() : Time();
}

void
SchemeParty::Fail(uint32_t session, AuthenticationObserver::Failure failure) const
{
    if (m_party == 0 && m_settings->observer)
    {
        m_settings->observer->HandleFailure(session, failure);
    }
}

bool
SchemeParty::EndsConnections() const
{
    return m_party == 0 || m_party == m_settings->layout->GetDevice();
}

const AuthenticationScheme::Turn&
SchemeParty::GetTurn(std::size_t turn) const
{
    return m_settings->layout->GetScheme().GetTurns()[turn];
}

} // namespace iotledger
} // namespace ns3
