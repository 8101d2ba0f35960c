/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "event-log.h"

#include "ns3/cause-code.h"
#include "ns3/event-row.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return @p text with spaces for control characters. Fabric quotes composite keys, whose parts
/// are separated by U+0000, in its messages.
std::string
MakeOneLine(std::string text)
{
    std::replace_if(
        text.begin(),
        text.end(),
        [](uint8_t c) { return c < 0x20; },
        ' ');
    return text;
}

} // namespace

EventFields&
EventFields::Peer(std::string peer)
{
    m_peer = std::move(peer);
    return *this;
}

EventFields&
EventFields::Channel(std::string channel)
{
    m_channel = std::move(channel);
    return *this;
}

EventFields&
EventFields::Round(std::string round)
{
    m_round = std::move(round);
    return *this;
}

EventFields&
EventFields::Count(uint64_t count)
{
    m_count = count;
    return *this;
}

EventFields&
EventFields::Duration(Time duration)
{
    m_duration = duration;
    return *this;
}

EventFields&
EventFields::Code(std::string code)
{
    m_code = std::move(code);
    return *this;
}

EventFields&
EventFields::Cause(std::string cause)
{
    m_cause = std::move(cause);
    return *this;
}

EventFields&
EventFields::Cause(CauseCode code, const std::string& cause, std::string message)
{
    m_causeCode = code;
    m_message = std::move(message);
    return Cause(cause.empty() ? DescribeCause(code) : cause);
}

EventLog::EventLog(uint64_t run)
    : m_run(run),
      m_table(MakeCsvTable(EventRow::Describe()))
{
}

void
EventLog::Add(const std::string& node, const std::string& event, const std::string& detail)
{
    Add(node, event, detail, EventFields());
}

void
EventLog::Add(const std::string& node,
              const std::string& event,
              const std::string& detail,
              const EventFields& fields)
{
    EventRow row;
    row.run = m_run;
    row.time = Simulator::Now();
    row.node = node;
    row.event = event;
    row.detail = MakeOneLine(detail);
    row.peer = GuardCell("client", MakeOneLine(fields.m_peer));
    row.channel = GuardCell("channel", MakeOneLine(fields.m_channel));
    row.round = MakeOneLine(fields.m_round);
    row.count = fields.m_count;
    row.seconds = fields.m_duration ? TimeCell(*fields.m_duration) : TimeCell();
    row.code = MakeOneLine(fields.m_code);
    row.cause = GuardCell("reason", MakeOneLine(fields.m_cause));
    AddRow(m_table, row);
    if (!row.cause.empty())
    {
        const auto message = GuardCell("reason", MakeOneLine(fields.m_message));
        ++m_causes[{event, row.cause, fields.m_causeCode, message}];
    }
    for (const auto& listener : m_listeners)
    {
        listener(node, event, detail);
    }
}

void
EventLog::Listen(Listener listener)
{
    m_listeners.push_back(std::move(listener));
}

std::size_t
EventLog::BeginFault(const std::string& node, const std::string& type, Time end)
{
    m_faults.push_back({node, type, Simulator::Now(), std::move(end)});
    return m_faults.size() - 1;
}

void
EventLog::EndFault(std::size_t number)
{
    Time& end = m_faults.at(number).end;
    end = std::min(end, Simulator::Now());
}

const CsvTable&
EventLog::GetTable() const
{
    return m_table;
}

void
EventLog::Write(const std::string& folder) const
{
    m_table.Write(folder + "/events.csv");
    auto causes = MakeCsvTable(CauseRow::Describe());
    for (const auto& [key, count] : m_causes)
    {
        const auto& [event, cause, code, message] = key;
        AddRow(causes, CauseRow{m_run, event, cause, GetCauseType(code).name, message, count});
    }
    causes.Write(folder + "/causes.csv");
    if (m_faults.empty())
    {
        return;
    }
    auto faults = MakeCsvTable(FaultRow::Describe());
    for (const auto& [node, type, begin, end] : m_faults)
    {
        const TimeCell ended = end == Time::Max() ? TimeCell() : TimeCell(end);
        AddRow(faults, FaultRow{m_run, type, node, begin, ended});
    }
    faults.Write(folder + "/faults.csv");
}

} // namespace iotledger
} // namespace ns3
