/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RESULT_ROW_H
#define RESULT_ROW_H

#include "ns3/csv-table.h"
#include "ns3/nstime.h"
#include "ns3/result-table.h"

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * Writes the header and the cells of a result table from its description.
 *
 * Each table has a plain row struct, whose `Describe()` names a member for each column:
 *
 *     Column("sent_s", &Row::sent, "s", "When the message was published.")
 *
 * A recorder fills a row and adds it:
 *
 *     CsvTable table = MakeCsvTable(PingRow::Describe());
 *     PingRow row;
 *     row.sent = Simulator::Now();
 *     AddRow(table, row);
 *
 * A text, a time or an optional that is not set gives an empty cell. What a `std::string_view`
 * refers to must last until AddRow, so a text that is computed for the row is a `std::string`.
 */

/// A time in a row, or none. It is cheaper to make than a std::optional<Time>. @ingroup iot-ledger
struct TimeCell
{
    static constexpr int64_t EMPTY = INT64_MIN;

    TimeCell() = default;

    TimeCell(const Time& time)
        : steps(time.GetTimeStep())
    {
    }

    /// @return @p time, or none if it is negative, which stands for "not reached".
    static TimeCell IfReached(const Time& time);

    /// @return the time from @p begin to @p end, or none if one of them is negative.
    static TimeCell Between(const Time& begin, const Time& end);

    int64_t steps{EMPTY}; //!< as Time::GetTimeStep
};

/// @return the column that is filled from @p member. Its type follows from that of the member.
template <typename Row, typename Value>
ResultColumn
Column(const char* name, Value Row::*member, const char* unit, const char* meaning)
{
    using Type = ResultColumn::Type;
    using Member = ResultColumn::Member;
    static const Row row{};
    const auto offset = static_cast<std::size_t>(reinterpret_cast<const char*>(&(row.*member)) -
                                                 reinterpret_cast<const char*>(&row));
    if constexpr (std::is_same_v<Value, std::string_view>)
    {
        return {name, Type::TEXT, unit, meaning, Member::STRING_VIEW, offset};
    }
    else if constexpr (std::is_same_v<Value, std::string>)
    {
        return {name, Type::TEXT, unit, meaning, Member::STRING, offset};
    }
    else if constexpr (std::is_same_v<Value, uint64_t>)
    {
        return {name, Type::INTEGER, unit, meaning, Member::UINT64, offset};
    }
    else if constexpr (std::is_same_v<Value, std::optional<uint64_t>>)
    {
        return {name, Type::INTEGER, unit, meaning, Member::OPTIONAL_UINT64, offset};
    }
    else if constexpr (std::is_same_v<Value, std::optional<double>>)
    {
        return {name, Type::REAL, unit, meaning, Member::OPTIONAL_DOUBLE, offset};
    }
    else
    {
        static_assert(std::is_same_v<Value, TimeCell>, "see ResultColumn::Member for the types");
        return {name, Type::REAL, unit, meaning, Member::TIME_CELL, offset};
    }
}

ResultColumn OrNumber(ResultColumn text);  //!< @return it with ResultColumn::mayBeNumber
ResultColumn AsInteger(ResultColumn text); //!< for a member that has an integer as its digits

/// @return @p text, after @p word if a spreadsheet might take it for a formula. Every cell whose
/// beginning a real program can choose passes this: GuardCell("client", "=1") is "client =1".
std::string GuardCell(std::string_view word, std::string_view text);

/// @param row what a row is @param columns all of one row struct, in the order of the file
ResultTable DescribeTable(const char* name,
                          ResultTable::Join join,
                          const char* row,
                          std::initializer_list<ResultColumn> columns);

/// @return a table without rows. @param further names of columns that follow the described ones
CsvTable MakeCsvTable(const ResultTable& description, const std::vector<std::string>& further = {});

/// Adds the described cells of a row, without ending it. @param row the struct of @p description
void AddCells(CsvTable& table, const ResultTable& description, const void* row);

/// Adds a row to a table that was made of `Row::Describe()`.
template <typename Row>
void
AddRow(CsvTable& table, const Row& row)
{
    AddCells(table, Row::Describe(), &row);
    table.EndRow();
}

} // namespace iotledger
} // namespace ns3

#endif // RESULT_ROW_H
