/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "result-row.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

template <typename Value>
const Value&
GetMember(const void* row, const ResultColumn& column)
{
    return *reinterpret_cast<const Value*>(static_cast<const char*>(row) + column.offset);
}

template <typename Value>
void
AddOptionalCell(CsvTable& table, const std::optional<Value>& value)
{
    value ? table.Cell(*value) : table.Cell(std::string_view());
}

} // namespace

TimeCell
TimeCell::IfReached(const Time& time)
{
    return time.IsStrictlyNegative() ? TimeCell() : TimeCell(time);
}

TimeCell
TimeCell::Between(const Time& begin, const Time& end)
{
    return begin.IsStrictlyNegative() || end.IsStrictlyNegative() ? TimeCell()
                                                                  : TimeCell(end - begin);
}

ResultColumn
OrNumber(ResultColumn text)
{
    text.mayBeNumber = true;
    return text;
}

ResultColumn
AsInteger(ResultColumn text)
{
    text.type = ResultColumn::Type::INTEGER;
    return text;
}

std::string
GuardCell(std::string_view word, std::string_view text)
{
    const bool isPlain = text.substr(0, 1).find_first_of("=+-@ \t\r\n") == std::string_view::npos;
    return isPlain ? std::string(text) : std::string(word).append(" ").append(text);
}

ResultTable
DescribeTable(const char* name,
              ResultTable::Join join,
              const char* row,
              std::initializer_list<ResultColumn> columns)
{
    ResultTable table{name, {}, columns, row, join};
    for (const auto& column : columns)
    {
        if (column.type == ResultColumn::Type::TEXT && !column.mayBeNumber)
        {
            table.texts.emplace_back(column.name);
        }
    }
    return table;
}

CsvTable
MakeCsvTable(const ResultTable& description, const std::vector<std::string>& further)
{
    std::vector<std::string> names;
    names.reserve(description.columns.size() + further.size());
    for (const auto& column : description.columns)
    {
        names.emplace_back(column.name);
    }
    names.insert(names.end(), further.begin(), further.end());
    return CsvTable(std::move(names));
}

void
AddCells(CsvTable& table, const ResultTable& description, const void* row)
{
    using Member = ResultColumn::Member;
    for (const auto& column : description.columns)
    {
        switch (column.member)
        {
        case Member::STRING_VIEW:
            table.Cell(GetMember<std::string_view>(row, column));
            break;
        case Member::STRING:
            table.Cell(GetMember<std::string>(row, column));
            break;
        case Member::UINT64:
            table.Cell(GetMember<uint64_t>(row, column));
            break;
        case Member::OPTIONAL_UINT64:
            AddOptionalCell(table, GetMember<std::optional<uint64_t>>(row, column));
            break;
        case Member::OPTIONAL_DOUBLE:
            AddOptionalCell(table, GetMember<std::optional<double>>(row, column));
            break;
        case Member::TIME_CELL: {
            const int64_t steps = GetMember<TimeCell>(row, column).steps;
            steps == TimeCell::EMPTY ? table.Cell(std::string_view()) : table.Cell(Time(steps));
            break;
        }
        }
    }
}

} // namespace iotledger
} // namespace ns3
