/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CSV_TABLE_H
#define CSV_TABLE_H

#include "ns3/nstime.h"

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The rows of one result file, which is written whole or not at all.
 *
 * Fields are quoted as RFC 4180 says; lines end in LF alone, as line-based tools expect.
 * Rows are kept until Write(), the first of many in a nameless file of the operating system's.
 * Write() makes a temporary file beside the target and renames it, so a broken run never leaves a
 * partial file under a result's name. Times are printed as decimal seconds that read back exactly,
 * to the nanosecond; doubles in the shortest form that reads back exactly.
 */
class CsvTable
{
  public:
    explicit CsvTable(std::vector<std::string> columns);

    /// Adds cells to the row under construction, in column order.
    CsvTable& Cell(std::string_view text);
    CsvTable& Cell(uint64_t value);
    CsvTable& Cell(int64_t value);
    CsvTable& Cell(double value);
    CsvTable& Cell(Time value); //!< [s]

    /// Adds a cell of any other integer type.
    template <typename T,
              typename = std::enable_if_t<std::is_integral_v<T> && !std::is_same_v<T, bool> &&
                                          !std::is_same_v<T, char>>>
    CsvTable& Cell(T value);

    /// Ends the row, which must have as many cells as there are columns.
    void EndRow();

    uint64_t GetRows() const;
    std::string ToString() const; //!< header and ended rows

    /// Writes the table to @p path. @throws std::runtime_error naming the path and the reason.
    void Write(const std::string& path) const;

    /// Does the same for a table without rows, to which @p addRows adds them. They go straight to
    /// the file, and the table is of no further use.
    void Write(const std::string& path, const std::function<void()>& addRows);

  private:
    struct Closer
    {
        void operator()(std::FILE* file) const;
    };

    using File = std::unique_ptr<std::FILE, Closer>;

    static constexpr std::size_t PIECE = 1'000'000; //!< [B]

    /// Separates the cells. @return where the new one's text goes, with room for @p most bytes
    char* StartCell(std::size_t most);

    CsvTable& EndCell(const char* end); //!< @param end of its text
    template <typename Number>
    CsvTable& AddNumber(Number value);

    /// Frees the memory of the rows. @return 0, or why the operating system does not take them
    int MoveToFile();

    /// Hands over header and ended rows, piece by piece. @return 0, or why a piece cannot be read
    template <typename Take>
    int Read(Take take) const;

    File m_file;                       //!< has the first rows; null: m_text has them all
    std::size_t m_moved{0};            //!< [B] that it has
    std::size_t m_mostInMemory{PIECE}; //!< [B] of ended rows
    std::vector<char> m_text;          //!< header, rows, the row under construction, and room
    std::size_t m_size{0};             //!< [B] of m_text without the room
    std::size_t m_ended{0};            //!< [B] of m_text up to the last ended row
    std::size_t m_columns{0};          //!< cells per row
    std::size_t m_cells{0};            //!< cells in the row under construction
    uint64_t m_rows{0};                //!< ended rows
};

template <typename T, typename>
CsvTable&
CsvTable::Cell(T value)
{
    if constexpr (std::is_signed_v<T>)
    {
        return Cell(static_cast<int64_t>(value));
    }
    else
    {
        return Cell(static_cast<uint64_t>(value));
    }
}

} // namespace iotledger
} // namespace ns3

#endif /* CSV_TABLE_H */
