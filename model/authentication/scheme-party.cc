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

SchemeParty::SchemeParty(std::shared_ptr<const Settings> settings,
                         std::size_t party,
                         const PartyNode& local,
                         Equipment equipment,
                         std::unique_ptr<SchemeCarrier> carrier)
    : m_settings(std::move(settings)),
      m_party(party),
      m_local(local),
      m_member(m_settings->layout->GetMember(party, local)),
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
    Begin(Open(session), std::nullopt);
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
    using Arrival = SchemeInbox::Arrival;
    const auto arrival = session ? session->inbox.Add(*m_settings->layout, *header) : Arrival::PART;
    if (arrival == Arrival::REPEATED)
    {
        Answer(*header, *session, input);
        return;
    }
    if (arrival == Arrival::NEW)
    {
        input.cost += GetConnectionCost(header->step);
        if (CanBegin(*session))
        {
            session->after = {header->step, header->member};
            Begin(*session, input);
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
    m_sessions.erase(number);
    return m_sessions.try_emplace(number, serial, GetScheme().GetFirstTurn(m_party), number)
        .first->second;
}

SchemeParty::Session*
SchemeParty::FindAgain(uint32_t number, uint64_t serial)
{
    const auto found = m_sessions.find(number);
    return found != m_sessions.end() && found->second.serial == serial ? &found->second : nullptr;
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

bool
SchemeParty::CanBegin(const Session& session) const
{
    return session.turn != NO_TURN && session.phase == Phase::WAITING &&
           (GetTurn(session.turn).awaited & ~session.inbox.GetReceived()) == 0;
}

/// Begins the session's turn. @param input the last of its messages, if that has just arrived
void
SchemeParty::Begin(Session& session, const std::optional<Input>& input)
{
    session.retransmission.Cancel();
    if (m_settings->observer)
    {
        m_settings->observer->HandleTurnBegun(session.number);
    }
    const uint32_t n = m_settings->layout->GetCount(session.number);
    const Time cost = m_equipment.costs->Draw(session.turn, n, *m_equipment.random);
    const auto& steps = GetScheme().GetSteps();
    const auto* step = session.turn < steps.size() ? &steps[session.turn] : nullptr;
    if (step && (!step->ledger.empty() || !step->wait.IsZero()))
    {
        session.phase = Phase::PREPARING;
        Compute(session, input, cost, &SchemeParty::CallLedger);
        return;
    }
    session.phase = Phase::ENDING;
    Compute(session, input, cost + GetFirstWriteCost(session), &SchemeParty::Emit);
}

void
SchemeParty::Compute(Session& session,
                     const std::optional<Input>& input,
                     Time cost,
                     void (SchemeParty::*next)(Session&))
{
    const Time computed = m_equipment.host->GetCoreTime(input ? input->cost + cost : cost);
    session.times.computed += computed;
    const Time earliest = GetNow() + computed;
    Submit(input, cost, [this, number = session.number, serial = session.serial, earliest, next] {
        if (Session* same = FindAgain(number, serial))
        {
            same->times.waited += GetNow() - earliest;
            (this->*next)(*same);
        }
    });
}

void
SchemeParty::CallLedger(Session& session)
{
    const std::string& operation = GetScheme().GetSteps()[session.turn].ledger;
    if (operation.empty())
    {
        Wait(session);
        return;
    }
    const auto done = [this, number = session.number, serial = session.serial, asked = GetNow()](
                          const std::string& failure) {
        Session* same = FindAgain(number, serial);
        if (same && failure.empty())
        {
            same->times.ledger = GetNow() - asked;
            Wait(*same);
        }
        else if (same)
        {
            same->turn = NO_TURN; // it is kept, so that a repeated message begins nothing
            same->phase = Phase::WAITING;
            m_settings->observer->HandleTransactionFailed(number, failure);
        }
    };
    const bool isMember = m_party == GetScheme().GetGroup();
    const PartyNode& subject = isMember ? m_local : m_settings->layout->FindOwner(session.number);
    m_settings->callLedger({m_local, subject, operation, done});
}

void
SchemeParty::Wait(Session& session)
{
    session.times.paused = GetScheme().GetSteps()[session.turn].wait;
    if (session.times.paused.IsZero())
    {
        Write(session);
        return;
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->NameDelay(CauseObserver::Kind::TIMER, "step-wait");
    }
    ScheduleTask(session.times.paused, [this, number = session.number, serial = session.serial] {
        if (Session* same = FindAgain(number, serial))
        {
            Write(*same);
        }
    });
}

void
SchemeParty::Write(Session& session)
{
    session.phase = Phase::ENDING;
    Compute(session, std::nullopt, GetFirstWriteCost(session), &SchemeParty::Emit);
}

void
SchemeParty::Emit(Session& session)
{
    const std::size_t receiver = GetTurn(session.turn).to;
    const bool hasMessage = receiver != AuthenticationScheme::NONE;
    const bool isToGroup = hasMessage && receiver == GetScheme().GetGroup();
    const uint32_t count = isToGroup ? m_settings->layout->GetCount(session.number) : 1;
    auto* const observer = m_settings->observer;
    while (true)
    {
        const NodeTurn ended{session.turn, isToGroup ? session.written : m_member};
        if (observer)
        {
            observer->HandleTurnEnded(session.number, ended, session.after, session.times);
        }
        if (hasMessage)
        {
            Send(session.number, Steps{1} << ended.turn, ended.member);
        }
        session.after = ended;
        session.times = {};
        if (++session.written == count)
        {
            EndTurn(session);
            return;
        }
        if (observer)
        {
            observer->HandleTurnBegun(session.number);
        }
        if (const Time cost = GetFirstWriteCost(session); !cost.IsZero())
        {
            Compute(session, std::nullopt, cost, &SchemeParty::Emit);
            return;
        }
    }
}

void
SchemeParty::EndTurn(Session& session)
{
    const uint32_t number = session.number;
    const auto& turn = GetTurn(session.turn);
    session.sent |= turn.to == AuthenticationScheme::NONE ? 0 : Steps{1} << session.turn;
    session.written = 0;
    session.phase = Phase::WAITING;
    session.turn = turn.next;
    if (session.turn != NO_TURN)
    {
        CanBegin(session) ? Begin(session, std::nullopt) : StartRetransmissions(session);
        return;
    }
    if (EndsConnections())
    {
        m_carrier->EndSession(number, true);
    }
    // Otherwise it may be asked for its answer again, or must recognize a duplicate of MQTT.
    if (!m_carrier->LosesMessages() && !GetScheme().CallsLedger(m_party))
    {
        m_sessions.erase(number);
    }
}

/// Reads a repeated message, and sends its answer again, unless the timer is going to.
void
SchemeParty::Answer(const SchemeLayout::Header& header, Session& session, const Input& input)
{
    // A step that waits for a core is ahead of this read, and may have sent its message by then.
    const bool isSending = session.phase == Phase::ENDING && GetTurn(session.turn).to != NO_TURN;
    Steps sent = session.sent | (isSending ? Steps{1} << session.turn : 0);
    sent = m_carrier->LosesMessages() ? sent : 0;
    Steps answer = GetTurn(header.step).answer & sent;
    std::vector<uint32_t> members;
    if (GetTurn(header.step).party == GetScheme().GetGroup())
    {
        answer = FindAnswerToMember(header.step, answer, sent, session);
        members = {header.member};
    }
    if (session.retransmission.IsSet())
    {
        answer &= ~GetScheme().FindRepeated(session.turn, session.inbox.GetReceived());
    }
    Repeat(session, input, answer, members);
}

/// @return what a member gets, or sets off, by repeating the message of a step.
/// @param answer to the messages of all members @param sent by this node
SchemeParty::Steps
SchemeParty::FindAnswerToMember(std::size_t step, Steps answer, Steps sent, Session& session) const
{
    const Steps following = GetScheme().GetStepsToGroup() >> step << step;
    // The members of one round of retransmissions ask a third party once, and not each for itself.
    if ((following & ~sent) == 0 || GetNow() < session.quietUntil)
    {
        return following & sent;
    }
    if (answer != 0)
    {
        session.quietUntil = GetNow() + m_settings->retransmissionTimeout / 2;
    }
    return answer | (following & sent);
}

void
SchemeParty::Repeat(const Session& session,
                    const std::optional<Input>& input,
                    Steps steps,
                    const std::vector<uint32_t>& members)
{
    const uint32_t number = session.number;
    const auto submit = [&](const std::optional<Input>& read, Steps some, uint32_t member) {
        const auto send = [this, number, serial = session.serial, some, member] {
            if (const Session* same = FindAgain(number, serial))
            {
                Send(number, some & same->sent, member);
            }
        };
        Submit(read, GetWriteCost(number, some), send);
    };
    const Steps toGroup = steps & GetScheme().GetStepsToGroup();
    submit(input, steps & ~toGroup, m_member);
    const std::size_t count =
        members.empty() ? m_settings->layout->GetCount(number) : members.size();
    for (uint32_t place = 0; toGroup != 0 && place < count; ++place)
    {
        submit(std::nullopt, toGroup, members.empty() ? place : members[place]);
    }
}

void
SchemeParty::Send(uint32_t number, Steps steps, uint32_t member)
{
    const auto& layout = *m_settings->layout;
    for (std::size_t step = 0; steps != 0; ++step, steps >>= 1)
    {
        if ((steps & 1) == 0)
        {
            continue;
        }
        const PartyNode& receiver = layout.Find(GetTurn(step).to, number, member);
        bool hasRoute = true;
        for (std::size_t part = 0; part < layout.GetParts(step, number).size(); ++part)
        {
            const SharedBytes message =
                layout.Encode({step, number, member, static_cast<uint16_t>(part)});
            if (m_equipment.traces)
            {
                m_equipment.traces->NoteSent(message);
            }
            if (m_settings->observer && m_carrier->LosesMessages())
            {
                m_settings->observer->HandleDatagramSent(number);
            }
            hasRoute = m_carrier->Send(receiver, number, message) && hasRoute;
        }
        if (m_settings->observer)
        {
            m_settings->observer->HandleSent(number, {step, member}, hasRoute);
        }
    }
}

void
SchemeParty::StartRetransmissions(Session& session)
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
    PlanRetransmission(session, delay, 0);
}

/// @param count of the retransmissions so far
void
SchemeParty::PlanRetransmission(Session& session, const Time& delay, uint32_t count)
{
    if (count >= m_settings->retransmissions)
    {
        return;
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->NameDelay(CauseObserver::Kind::RETRANSMISSION, "UDP retransmission");
    }
    // Members that began together would otherwise repeat in one order, and lose the same messages.
    constexpr double SLACK = 0.001; // of a timeout of poll: Linux, fs/select.c, __estimate_accuracy
    const bool isMember = m_party == GetScheme().GetGroup();
    const Time slack = isMember ? delay * (SLACK * m_equipment.random->GetValue()) : Time();
    session.retransmission.Set(delay + slack, [this, &session, delay, count] {
        const uint32_t number = session.number;
        const Steps received = session.inbox.GetReceived();
        const Steps repeated = GetScheme().FindRepeated(session.turn, received);
        if (repeated == 0)
        {
            return;
        }
        std::vector<uint32_t> silent;
        if (const Steps ofMembers = GetTurn(session.turn).awaited & GetScheme().GetStepsFromGroup())
        {
            silent =
                session.inbox.ListSilentMembers(ofMembers, m_settings->layout->GetCount(number));
        }
        if (m_settings->observer)
        {
            m_settings->observer->HandleRetransmission(number, delay);
        }
        Repeat(session, std::nullopt, repeated, silent);
        PlanRetransmission(session, 2 * delay, count + 1);
    });
}

Time
SchemeParty::GetReadCost(uint64_t bytes) const
{
    return m_settings->paysForSockets ? m_equipment.costs->GetSockets().GetRead(bytes) : Time();
}

Time
SchemeParty::GetWriteCost(uint32_t number, Steps steps) const
{
    Time cost;
    for (std::size_t step = 0; m_settings->paysForSockets && steps != 0; ++step, steps >>= 1)
    {
        if ((steps & 1) == 0)
        {
            continue;
        }
        for (const uint32_t bytes : m_settings->layout->GetParts(step, number))
        {
            cost += m_equipment.costs->GetSockets().GetWrite(bytes);
        }
    }
    return cost;
}

Time
SchemeParty::GetFirstWriteCost(const Session& session) const
{
    if (GetTurn(session.turn).to == AuthenticationScheme::NONE)
    {
        return {};
    }
    return GetConnectionCost(session.turn) + GetWriteCost(session.number, Steps{1} << session.turn);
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

const AuthenticationScheme&
SchemeParty::GetScheme() const
{
    return m_settings->layout->GetScheme();
}

const AuthenticationScheme::Turn&
SchemeParty::GetTurn(std::size_t turn) const
{
    return GetScheme().GetTurns()[turn];
}

} // namespace iotledger
} // namespace ns3
