/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LIMITED_TABLE_H
#define LIMITED_TABLE_H

#include "ns3/csv-table.h"
#include "ns3/result-table.h"

#include <cstdint>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @brief A result table that is written whole, or not at all if its file would exceed a size.
 * Internal.
 *
 * It is not cut off, because a check of the remaining rows could pass where the whole would fail.
 */
class LimitedTable
{
  public:
    /// @param description outlives this @param limit [B] of the file
    LimitedTable(const ResultTable& description, uint64_t limit);

    /// Adds a row, or discards all rows if it is one too many.
    /// @param row the struct of the description
    void Add(const void* row);

    bool IsTooLarge() const;            //!< further rows are ignored
    const std::string& GetName() const; //!< of its file, without .csv

    /// Writes the file unless it is too large. @throws std::runtime_error if it cannot
    void Write(const std::string& folder) const;

  private:
    const ResultTable& m_description;
    uint64_t m_limit;                //!< [B]
    std::optional<CsvTable> m_table; //!< none: too large
    uint64_t m_headerBytes;          //!< [B]
    uint64_t m_bytes;                //!< [B] of the file
};

} // namespace iotledger
} // namespace ns3

#endif /* LIMITED_TABLE_H */
