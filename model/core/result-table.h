/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RESULT_TABLE_H
#define RESULT_TABLE_H

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A column of a result table. Its texts are string literals. @ingroup iot-ledger
struct ResultColumn
{
    /// What a cell holds, unless it is empty.
    enum class Type : uint8_t
    {
        TEXT,
        INTEGER,
        REAL,
    };

    /// The C++ type of the member that a cell's value comes from.
    enum class Member : uint8_t
    {
        STRING_VIEW,
        STRING,
        UINT64,
        OPTIONAL_UINT64,
        OPTIONAL_DOUBLE,
        TIME_CELL,
    };

    std::string_view name;
    Type type{Type::TEXT};
    std::string_view unit; //!< such as s or B; empty for texts, counts and fractions
    std::string_view meaning;
    Member member{Member::STRING_VIEW};
    std::size_t offset{0};   //!< [B] of that member in the table's row struct
    bool mayBeNumber{false}; //!< Python reads this text as numbers if all its cells are numbers
};

/// A result table that a section's part writes. @ingroup iot-ledger
struct ResultTable
{
    /// How the tables of a run's partitions become one.
    enum class Join : uint8_t
    {
        APPEND,     //!< one after the other
        BY_TIME,    //!< sorted by time_s
        ADD_COUNTS, //!< `count` and later columns are summed over rows that agree in the others
        BUSIEST,    //!< the busiest node of each kind, role and time is kept
        DISTINCT,   //!< one after the other, without the rows that an earlier partition has
    };

    std::string name;               //!< of its file, without .csv
    std::vector<std::string> texts; //!< columns that Python reads as text, also 007 or NA
    std::vector<ResultColumn> columns{};
    std::string row{}; //!< what a row is, for the manual
    Join join{Join::APPEND};
};

} // namespace iotledger
} // namespace ns3

#endif // RESULT_TABLE_H
