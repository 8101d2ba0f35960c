/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "message-balance.h"

#include "ns3/mqtt-rows.h"

namespace ns3
{
namespace iotledger
{

std::string_view
MessageFate::GetOutcomeName() const
{
    constexpr std::string_view NAMES[]{"ok", "no-subscriber", "in-flight", "lost"};
    return NAMES[outcome];
}

std::string_view
MessageFate::GetCauseName() const
{
    return GetCauseType(cause).text;
}

void
MessageBalance::Add(std::string_view group,
                    std::string_view subscriber,
                    MessageFate fate,
                    std::string_view node,
                    uint64_t count,
                    std::optional<MessageDisorder> disorder)
{
    if (count == 0)
    {
        return;
    }
    std::string key;
    for (const auto text : {group, subscriber, fate.GetOutcomeName(), fate.GetCauseName(), node})
    {
        key.append(text).push_back('\0');
    }
    auto& counts = m_counts[std::move(key)];
    counts.messages += count;
    if (disorder)
    {
        const auto before = counts.disorder.value_or(MessageDisorder());
        counts.disorder = {before.duplicates + disorder->duplicates,
                           before.reordered + disorder->reordered};
    }
}

CsvTable
MessageBalance::MakeTable(uint64_t run) const
{
    auto table = MakeCsvTable(BalanceRow::Describe());
    for (const auto& [key, counts] : m_counts)
    {
        BalanceRow row;
        row.run = run;
        std::string_view rest = key;
        for (auto* text : {&row.group, &row.subscriber, &row.outcome, &row.cause, &row.node})
        {
            *text = rest.substr(0, rest.find('\0'));
            rest.remove_prefix(text->size() + 1);
        }
        row.count = counts.messages;
        if (counts.disorder)
        {
            row.duplicates = counts.disorder->duplicates;
            row.reordered = counts.disorder->reordered;
        }
        AddRow(table, row);
    }
    return table;
}

} // namespace iotledger
} // namespace ns3
