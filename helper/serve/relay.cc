/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "relay.h"

#include "ns3/serve-rows.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

Relay::Relay(uint64_t run)
    : m_run(run),
      m_table(MakeCsvTable(GuestRow::Describe()))
{
}

void
Relay::Add(uint64_t connection, const GuestPort& port, Ptr<MessageChannel> channel)
{
    using Kind = RelayEntry::Kind;
    ++m_count;
    const uint64_t id = connection == 0 ? 2 * m_count : connection;
    const auto added =
        m_connections.insert_or_assign(id, Connection{channel, port, m_count, Simulator::Now()})
            .first;
    if (!channel)
    {
        End(id, Kind::ABORT, "refused");
        return;
    }
    if (connection == 0)
    {
        added->second.quiet = Simulator::Now();
        Answer(Kind::OPEN, id);
    }
    else
    {
        added->second.eraser = PasswordEraser::Make(port.protocol);
    }
    channel->SetConnectedCallback([this, id, &own = added->second] {
        own.quiet = Simulator::Now();
        if (own.isClosed)
        {
            Close(id);
        }
    });
    channel->SetReceivedCallback([this, id, &own = added->second](const SharedBytes& bytes) {
        own.sent += bytes.GetSize();
        Answer(Kind::DATA, id, bytes);
    });
    channel->SetDrainedCallback([this, id, &own = added->second] {
        if (std::exchange(own.isFull, false))
        {
            Answer(Kind::RESUME, id);
        }
    });
    channel->SetClosedCallback(
        [this, id](MessageChannel::CloseReason reason) { HandleClosed(id, reason); });
}

void
Relay::Apply(const RelayEntry& entry)
{
    using Kind = RelayEntry::Kind;
    const auto found = m_connections.find(entry.connection);
    if (found == m_connections.end())
    {
        return;
    }
    auto& own = found->second;
    const auto channel = own.channel; // the connection may end in a call
    if (entry.kind == Kind::DATA)
    {
        own.received += entry.data.GetSize();
        own.quiet = std::max(own.quiet, Simulator::Now());
        channel->Send(entry.data);
        if (channel->GetBacklog() >= MOST_BACKLOG && !std::exchange(own.isFull, true))
        {
            Answer(Kind::PAUSE, entry.connection);
        }
    }
    else if (entry.kind == Kind::CLOSE)
    {
        own.isClosed = true;
        Close(entry.connection);
    }
    else if (entry.kind == Kind::ABORT)
    {
        channel->Abort();
        End(entry.connection, Kind::ABORT, "broken-off");
    }
    else
    {
        channel->SetReading(entry.kind == Kind::RESUME);
    }
}

void
Relay::Crash(const std::string& node)
{
    for (auto next = m_connections.begin(); next != m_connections.end();)
    {
        if (const auto& [id, own] = *next++; own.port.node == node)
        {
            own.channel->Abort();
            End(id, RelayEntry::Kind::ABORT, "crashed");
        }
    }
}

void
Relay::FingerprintAllBytes()
{
    m_fingerprintsAll = true;
}

RelayEntry
Relay::ErasePasswords(RelayEntry entry)
{
    if (entry.kind != RelayEntry::Kind::DATA)
    {
        return entry;
    }
    const auto found = m_connections.find(entry.connection);
    if (found == m_connections.end()) // Apply ignores the bytes
    {
        entry.data = {};
    }
    else if (const auto& eraser = found->second.eraser)
    {
        auto bytes = entry.data.ToString();
        eraser->Erase(bytes);
        entry.data = SharedBytes(bytes);
    }
    return entry;
}

void
Relay::KeepAnswers()
{
    m_keepsAnswers = true;
}

std::vector<RelayEntry>
Relay::TakeAnswers()
{
    return std::exchange(m_answers, {});
}

uint64_t
Relay::GetFingerprint() const
{
    return m_fingerprint.Get();
}

void
Relay::Finish()
{
    while (!m_connections.empty())
    {
        End(m_connections.begin()->first, RelayEntry::Kind::CLOSE, "open");
    }
}

const CsvTable&
Relay::GetTable() const
{
    return m_table;
}

void
Relay::Answer(RelayEntry::Kind kind, uint64_t connection, const SharedBytes& data)
{
    m_fingerprint.Add(Simulator::Now().GetNanoSeconds())
        .Add(static_cast<uint64_t>(kind))
        .Add(connection);
    // A real broker gets passwords, and a certificate authority repeats a secret that it registers.
    if (kind == RelayEntry::Kind::DATA && !m_fingerprintsAll &&
        (connection % 2 == 0 || m_connections.at(connection).port.protocol == "ca"))
    {
        m_fingerprint.Add(data.GetSize());
    }
    else
    {
        m_fingerprint.Add(data);
    }
    if (m_keepsAnswers)
    {
        m_answers.push_back({kind, connection, data});
    }
}

void
Relay::Close(uint64_t id)
{
    // A channel that is closed by its peer sends nothing more. But a program may close only its own
    // direction, as nc does, and await the answers: so a server gets this time for them.
    const Time grace = MilliSeconds(2);
    const auto found = m_connections.find(id);
    if (found == m_connections.end() ||
        (found->second.quiet == Time::Max() && found->second.received > 0))
    {
        return; // it has ended, or is to be closed once it is connected
    }
    const auto& own = found->second;
    if (own.received > 0 && Simulator::Now() < own.quiet + grace)
    {
        Simulator::Schedule(own.quiet + grace - Simulator::Now(), &Relay::Close, this, id);
        return;
    }
    const auto channel = own.channel; // the connection may end in a call
    channel->SetReading(true);
    channel->Close();
}

void
Relay::HandleClosed(uint64_t id, MessageChannel::CloseReason reason)
{
    using Kind = RelayEntry::Kind;
    using Reason = MessageChannel::CloseReason;
    if (reason == Reason::REFUSED || reason == Reason::TIMED_OUT)
    {
        End(id, Kind::ABORT, reason == Reason::REFUSED ? "refused" : "timed-out");
        return;
    }
    // Where a simulated server resets, a real one's kernel closes in order unless bytes are unread.
    End(id, Kind::CLOSE, m_connections.at(id).isClosed ? "closed" : "closed-by-simulation");
}

void
Relay::End(uint64_t id, RelayEntry::Kind answer, const std::string& how)
{
    const auto ended = m_connections.extract(id);
    const auto& own = ended.mapped();
    Answer(answer, id);
    GuestRow row;
    row.run = m_run;
    row.connection = own.number;
    row.protocol = own.port.protocol;
    row.node = own.port.node;
    row.server = own.port.server;
    row.opened = own.opened;
    row.ended = Simulator::Now();
    row.end = how;
    row.fromProgram = own.received;
    row.toProgram = own.sent;
    AddRow(m_table, row);
    if (own.channel)
    {
        own.channel->SetConnectedCallback(nullptr);
        own.channel->SetReceivedCallback(nullptr);
        own.channel->SetDrainedCallback(nullptr);
        own.channel->SetClosedCallback(nullptr);
        Simulator::ScheduleNow([channel = own.channel] {}); // we may be in a callback of it
    }
}

} // namespace iotledger
} // namespace ns3
