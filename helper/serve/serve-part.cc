/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "serve-part.h"

#include "ns3/names.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/simulated-clock.h"
#include "ns3/simulation.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <memory>
#include <sstream>

namespace ns3
{
namespace iotledger
{
namespace
{

const PartMaker SERVE_PART("serve", [](Simulation& simulation) { simulation.Add<ServePart>(); });

bool
IsVerdict(const RelayEntry& entry)
{
    return entry.kind == RelayEntry::Kind::ACCEPTED || entry.kind == RelayEntry::Kind::REJECTED;
}

} // namespace

ServePart::ServePart(SharedNetwork& network)
    : m_network(network),
      m_relay(network.run)
{
    SimulatedClock::Use();
    for (const auto& port : network.scenario.Get<ServeSettings>().ports)
    {
        m_ways.push_back({port});
    }
}

void
ServePart::AddNodes()
{
    for (const auto& name : m_network.scenario.Get<ServeSettings>().guests)
    {
        const auto node = CreateObject<Node>();
        Names::Add(name, node);
        m_machines.push_back(m_network.hosts.Place(name));
        m_network.AddNode(node, name);
    }
}

void
ServePart::Install(int64_t /* stream */)
{
    auto machine = m_machines.begin();
    for (const auto& name : m_network.scenario.Get<ServeSettings>().guests)
    {
        m_network.resources->Watch(
            ResourceRecorder::Source::Of(Names::Find<Node>(name), name, "guest", *machine++));
    }
    m_network.faults.Watch([this](const NodeFault& fault, bool begins) {
        if (begins && fault.EndsPrograms())
        {
            m_relay.Crash(fault.node);
        }
    });
}

void
ServePart::Start(std::function<void()> ended)
{
    m_ended = std::move(ended);
    const auto& scenario = m_network.scenario;
    const auto warmUp = [this, time = scenario.GetTime("serve.warmUp")] {
        Simulator::Schedule(time, &ServePart::Open, this);
    };
    if (m_network.faults.IsHeld() && !scenario.GetFlag("serve.realBroker"))
    {
        m_network.events.Listen(
            [warmUp](const auto& /* node */, const auto& event, const auto& /* detail */) {
                if (event == "load-began")
                {
                    warmUp();
                }
            });
    }
    else
    {
        warmUp();
    }
}

std::string
ServePart::GetAwaited() const
{
    return m_isOver ? "" : "real programs";
}

void
ServePart::Finish()
{
    EndRecording();
    m_relay.Finish();
}

void
ServePart::Write(const std::string& folder) const
{
    m_relay.GetTable().Write(folder + "/guests.csv");
}

void
ServePart::Describe(RunStatistics& statistics) const
{
    statistics.diagnostics.insert(statistics.diagnostics.end(),
                                  m_warnings.begin(),
                                  m_warnings.end());
}

void
ServePart::Dispose()
{
    m_relay.Finish();
}

std::vector<ServePart::Way>&
ServePart::GetWays()
{
    return m_ways;
}

ServePart::Facts&
ServePart::GetCredentials()
{
    return m_credentials;
}

Relay&
ServePart::GetRelay()
{
    return m_relay;
}

bool
ServePart::JudgeSecret(const std::string& user, bool isRight)
{
    using Kind = RelayEntry::Kind;
    if (m_recording)
    {
        m_recording->Add(
            {isRight ? Kind::ACCEPTED : Kind::REJECTED, 0, SharedBytes(user), Simulator::Now()});
    }
    else if (auto& verdicts = m_verdicts[user]; !verdicts.empty())
    {
        isRight = verdicts.front();
        verdicts.pop_front();
    }
    return isRight;
}

std::optional<Time>
ServePart::GetRealClock() const
{
    return m_realClock;
}

std::vector<std::string>
ServePart::GetLocalHosts()
{
    return {"localhost", "127.0.0.1", "::1"};
}

void
ServePart::Serve(std::function<void()> opened)
{
    m_opened = std::move(opened);
    const auto& scenario = m_network.scenario;
    m_recording.emplace(scenario.GetText("serve.recording"),
                        scenario.GetSize("serve.maxRecording"));
    m_relay.KeepAnswers();
}

void
ServePart::Feed(RelayEntry entry)
{
    entry.time = std::max({entry.time,
                           Simulator::Now() + NanoSeconds(1),
                           m_due.empty() ? Time() : m_due.back().time});
    m_due.push_back(std::move(entry));
    if (m_due.size() == 1)
    {
        PlanNext();
    }
}

std::string
ServePart::Flush()
{
    m_recording->Flush();
    return m_recording->GetFailure();
}

void
ServePart::Open()
{
    const auto& scenario = m_network.scenario;
    if (m_opened)
    {
        m_opened();
    }
    else if (scenario.Find("serve.recording"))
    {
        StartReplay(scenario.GetText("serve.recording"));
    }
    if (scenario.Find("serve.duration"))
    {
        Simulator::Schedule(scenario.GetTime("serve.duration"), [] { Simulator::Stop(); });
    }
    else if (m_ways.empty() ||
             (!m_recording && !m_replay)) // the other parts decide when the run ends
    {
        m_isOver = true;
        m_ended();
    }
}

void
ServePart::StartReplay(const std::string& path)
{
    constexpr uint32_t LAST_WITH_PASSWORDS = 4; // the version of recordings
    RelayReplay ahead(path);
    while (const auto entry = ahead.Next())
    {
        if (IsVerdict(*entry))
        {
            m_verdicts[entry->data.ToString()].push_back(entry->kind == RelayEntry::Kind::ACCEPTED);
        }
    }
    if (ahead.GetVersion() <= LAST_WITH_PASSWORDS)
    {
        m_relay.FingerprintAllBytes();
    }
    m_replay.emplace(path);
    m_due.push_back(ReadNext());
    PlanNext();
}

RelayEntry
ServePart::ReadNext()
{
    auto entry = m_replay->Next();
    while (entry && IsVerdict(*entry))
    {
        entry = m_replay->Next();
    }
    return entry.value_or(RelayEntry{RelayEntry::Kind::STOP});
}

/// A replay always has a next one.
RelayEntry
ServePart::TakeNext()
{
    RelayEntry entry = std::move(m_due.front());
    m_due.pop_front();
    if (m_replay)
    {
        m_due.push_back(ReadNext());
    }
    return entry;
}

void
ServePart::PlanNext()
{
    if (!m_due.empty())
    {
        Simulator::Schedule(std::max(m_due.front().time - Simulator::Now(), Time()),
                            &ServePart::ApplyDue,
                            this);
    }
}

void
ServePart::ApplyDue()
{
    if (SimulatedClock::GetNextTime() == Simulator::Now())
    {
        Simulator::ScheduleNow(&ServePart::ApplyDue, this);
        return;
    }
    while (!m_due.empty() && m_due.front().time <= Simulator::Now())
    {
        if (m_due.front().kind == RelayEntry::Kind::STOP)
        {
            Simulator::Stop(); // EndRecording takes the entry
            return;
        }
        Apply(TakeNext());
    }
    PlanNext();
}

void
ServePart::Apply(const RelayEntry& entry)
{
    using Kind = RelayEntry::Kind;
    if (m_recording)
    {
        m_recording->Add(m_relay.ErasePasswords(entry));
    }
    if (entry.kind == Kind::OPEN)
    {
        Connect(entry.connection, entry.data.ToString());
    }
    else if (entry.kind == Kind::CLOCK)
    {
        const auto seconds = quantity::ParseCount(entry.data.ToString());
        const bool isKnown = seconds && *seconds <= UINT32_MAX;
        m_realClock =
            isKnown ? std::optional(Seconds(static_cast<uint32_t>(*seconds))) : std::nullopt;
    }
    else if (entry.kind == Kind::PORTS)
    {
        std::istringstream numbers(entry.data.ToString());
        for (auto& way : m_ways)
        {
            numbers >> way.number;
        }
    }
    else if (entry.kind == Kind::WARNING)
    {
        const auto text = entry.data.ToString();
        const auto event = text.substr(0, text.find(' '));
        const auto detail = text.substr(std::min(text.size(), event.size() + 1));
        m_network.events.Add("run", event, detail);
        m_warnings.push_back(
            Diagnostic::Because(DiagnosticCode::REAL_PROGRAM, {}, "serve", detail));
    }
    else
    {
        m_relay.Apply(entry);
    }
}

/// @param port its number as text; a replay with another scenario may name one that is not there
void
ServePart::Connect(uint64_t connection, const std::string& port)
{
    const auto number = quantity::ParseCount(port).value_or(m_ways.size());
    if (number >= m_ways.size() || connection % 2 == 0)
    {
        return;
    }
    const auto& way = m_ways[number];
    Ptr<MessageChannel> channel;
    if (!m_network.faults.IsDown(way.port.node))
    {
        channel = m_network.transport->Connect(Names::Find<Node>(way.port.node),
                                               way.server,
                                               std::make_shared<StreamFraming>());
    }
    const bool hasPort =
        channel && !channel->GetPeer().IsInvalid(); // the node's 16,384 may all be in use
    m_relay.Add(connection, way.port, hasPort ? channel : nullptr);
}

/// Takes the warnings that were not due yet. Then it writes the last entry, or compares the replay
/// with it.
void
ServePart::EndRecording()
{
    while (!m_due.empty() && (m_recording || m_due.front().kind == RelayEntry::Kind::WARNING))
    {
        if (const auto entry = TakeNext(); entry.kind == RelayEntry::Kind::WARNING)
        {
            Apply({entry.kind, 0, entry.data, Simulator::Now()});
        }
    }
    const auto warn = [this](const std::string& reason) {
        m_warnings.push_back(
            Diagnostic::Because(DiagnosticCode::REAL_PROGRAM, {}, "serve.recording", reason));
    };
    const SharedBytes answers(std::to_string(m_relay.GetFingerprint()));
    if (m_recording)
    {
        m_recording->Add({RelayEntry::Kind::STOP, 0, answers, Simulator::Now()});
        if (const auto failure = Flush(); !failure.empty())
        {
            warn("the recording ends before the run, because " + failure);
        }
    }
    else if (m_replay && m_due.front().kind == RelayEntry::Kind::STOP &&
             m_due.front().data.IsEmpty())
    {
        warn("the recording is shorter than the original run, "
             "so the replay ends early");
    }
    else if (m_replay && m_due.front().data != answers)
    {
        warn("the simulation responds differently than during the recording, so "
             "the real programs might have sent different data");
    }
}

} // namespace iotledger
} // namespace ns3
