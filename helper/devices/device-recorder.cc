/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "device-recorder.h"

#include "ns3/devices-rows.h"
#include "ns3/name-list.h"
#include "ns3/scenario-error.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/text-pattern.h"
#include "ns3/trace-handlers.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

DeviceRecorder::DeviceRecorder(uint64_t run)
    : m_run(run),
      m_publishes(MakeCsvTable(PublishRow::Describe())),
      m_operations(MakeCsvTable(DeviceOperationRow::Describe()))
{
}

void
DeviceRecorder::Watch(DeviceNode& node, const std::string& group)
{
    const auto* name = &node.GetName();
    m_groups.insert(group);
    node.TraceConnectWithoutContext(
        "Published",
        MakeSink<const Publication&>([this, name, &group](const Publication& message) {
            PublishRow row;
            row.run = m_run;
            row.node = *name;
            row.group = group;
            row.topic = message.topic;
            row.qos = message.qos;
            row.bytes = message.bytes;
            row.start = message.start;
            if (message.outcome == Publication::Outcome::OK)
            {
                row.latency = message.latency;
            }
            row.outcome = Publication::GetName(message.outcome);
            AddRow(m_publishes, row);
        }));
    node.TraceConnectWithoutContext(
        "OperationBegan",
        MakeSink<const DeviceOperation&>(
            [this](const DeviceOperation& operation) { CheckOperationName(operation.name); }));
    node.TraceConnectWithoutContext(
        "OperationEnded",
        MakeSink<const DeviceOperation&>([this, name, &group](const DeviceOperation& operation) {
            DeviceOperationRow row;
            row.run = m_run;
            row.node = *name;
            row.group = group;
            row.operation = operation.name;
            row.start = operation.start;
            row.end = Simulator::Now();
            if (operation.outcome == DeviceOperation::Outcome::OK)
            {
                row.latency = Simulator::Now() - operation.start;
            }
            row.outcome = DeviceOperation::GetName(operation.outcome);
            row.cause = operation.cause;
            AddRow(m_operations, row);
        }));
    node.TraceConnectWithoutContext(
        "Recorded",
        MakeSink<const DeviceNode::Row&>([this, name, &group](const DeviceNode::Row& row) {
            std::vector<std::string> cells;
            for (const auto& [column, text] : row)
            {
                const std::size_t place = FindColumn(column);
                cells.resize(std::max(cells.size(), place + 1));
                cells[place] = text;
            }
            m_rows.push_back({Simulator::Now(), name, &group, std::move(cells)});
        }));
}

void
DeviceRecorder::Write(const std::string& folder) const
{
    auto table = MakeCsvTable(DeviceRow::Describe(), m_columns);
    for (const auto& [time, node, group, cells] : m_rows)
    {
        DeviceRow row;
        row.run = m_run;
        row.time = time;
        row.node = *node;
        row.group = *group;
        AddCells(table, DeviceRow::Describe(), &row);
        for (std::size_t column = 0; column < m_columns.size(); ++column)
        {
            table.Cell(column < cells.size() ? cells[column] : "");
        }
        table.EndRow();
    }
    table.Write(folder + "/devices.csv");
    m_publishes.Write(folder + "/publishes.csv");
    m_operations.Write(folder + "/device_operations.csv");
}

void
DeviceRecorder::CheckOperationName(const std::string& name)
{
    constexpr std::size_t MOST_NAMES = 100; // more are values, taken for names by mistake
    static const TextPattern word("[A-Za-z][A-Za-z0-9_-]*");
    if (m_operationNames.count(name) > 0)
    {
        return;
    }
    if (m_operationNames.size() == MOST_NAMES)
    {
        throw std::invalid_argument("expected at most 100 names of operations, got one more, '" +
                                    name + "'");
    }
    // A condition names the messages of a group as it names an operation.
    if (!word.Matches(name) || m_groups.count(name) > 0)
    {
        throw std::invalid_argument("expected an operation's name of letters, digits, hyphens and "
                                    "underscores, other than that of a group of devices, got '" +
                                    name + "'");
    }
    m_operationNames.insert(name);
}

std::size_t
DeviceRecorder::FindColumn(const std::string& name)
{
    constexpr std::size_t MOST_COLUMNS = 100; // more are values, taken for names by mistake
    static const TextPattern word("[A-Za-z][A-Za-z0-9_]*");
    const auto found = std::find(m_columns.begin(), m_columns.end(), name);
    if (found != m_columns.end())
    {
        return found - m_columns.begin();
    }
    // A sweep adds columns to the table, and a database takes names in any case of letters for the
    // same.
    std::vector<std::string> taken;
    for (const auto& column : DeviceRow::Describe().columns)
    {
        taken.emplace_back(column.name);
    }
    taken.insert(taken.end(), {"point", "seed", "timeLimit", "timeLimit_s", "faults"});
    taken.insert(taken.end(), m_columns.begin(), m_columns.end());
    if (m_columns.size() == MOST_COLUMNS)
    {
        throw std::invalid_argument("expected at most 100 columns, got one more, '" + name + "'");
    }
    if (!word.Matches(name) || FindNearestName(name, taken).second == 0)
    {
        throw std::invalid_argument(Format(
            "expected a column's name of letters, digits and underscores, other than {}, got '{}'",
            ListNames(taken),
            name));
    }
    m_columns.push_back(name);
    return m_columns.size() - 1;
}

} // namespace iotledger
} // namespace ns3
