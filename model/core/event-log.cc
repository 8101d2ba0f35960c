/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "event-log.h"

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

/// @return @p text in one line, after @p word if a spreadsheet might take it for a formula: a real
/// program can choose it.
std::string
GuardAgainstFormula(const char* word, const std::string& text)
{
    auto line = MakeOneLine(text);
    if (line.find_first_of("=+-@ ") == 0)
    {
        line.insert(0, " ").insert(0, word);
    }
    return line;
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
    row.peer = GuardAgainstFormula("client", fields.m_peer);
    row.channel = GuardAgainstFormula("channel", fields.m_channel);
    row.round = MakeOneLine(fields.m_round);
    row.count = fields.m_count;
    row.seconds = fields.m_duration ? TimeCell(*fields.m_duration) : TimeCell();
    row.code = MakeOneLine(fields.m_code);
    row.cause = GuardAgainstFormula("reason", fields.m_cause);
    AddRow(m_table, row);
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

const CsvTable&
EventLog::GetTable() const
{
    return m_table;
}

} // namespace iotledger
} // namespace ns3
