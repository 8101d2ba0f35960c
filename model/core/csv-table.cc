/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "csv-table.h"

#include "ns3/abort.h"
#include "ns3/assert.h"
#include "ns3/text-format.h"
#include "ns3/write-error.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cmath>
#include <cstdio>
#include <cstring>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint64_t NANOSECONDS = 1'000'000'000; //!< per second

/// [B] of the longest number, -1.7976931348623157e+308, or time, -9223372036.854775808.
constexpr std::size_t LONGEST_NUMBER = 24;

/// The digits of 000 to 999, each with a spare byte so that they are copied as one word.
constexpr auto TRIPLES = [] {
    std::array<std::array<char, 4>, 1000> triples{};
    for (int number = 0; number < 1000; ++number)
    {
        triples[number] = {static_cast<char>('0' + number / 100),
                           static_cast<char>('0' + number / 10 % 10),
                           static_cast<char>('0' + number % 10)};
    }
    return triples;
}();

/// Writes @p text in quotes (RFC 4180, section 2, rules 5 to 7). @return the end
char*
Quote(std::string_view text, char* out)
{
    *out++ = '"';
    for (char c : text)
    {
        out = std::fill_n(out, c == '"' ? 2 : 1, c);
    }
    *out++ = '"';
    return out;
}

[[noreturn]] void
Fail(const std::string& path, int error)
{
    throw WriteError(Format("{}: cannot write: {}", path, std::strerror(error)));
}

/// @return the name of the file that becomes @p path when it is whole.
std::string
GetTemporary(const std::string& path)
{
    return path + ".tmp";
}

std::FILE*
OpenTemporary(const std::string& path)
{
    std::FILE* file = std::fopen(GetTemporary(path).c_str(), "wb");
    if (!file)
    {
        Fail(path, errno);
    }
    return file;
}

/// Closes the temporary @p file and renames it to @p path, or removes it after an @p error.
void
CloseTemporary(std::FILE* file, const std::string& path, int error)
{
    if (std::fclose(file) != 0 && error == 0)
    {
        error = errno;
    }
    if (error == 0 && std::rename(GetTemporary(path).c_str(), path.c_str()) != 0)
    {
        error = errno;
    }
    if (error != 0)
    {
        std::remove(GetTemporary(path).c_str());
        Fail(path, error);
    }
}

} // namespace

void
CsvTable::Closer::operator()(std::FILE* file) const
{
    std::fclose(file);
}

CsvTable::CsvTable(std::vector<std::string> columns)
    : m_columns(columns.size())
{
    for (const auto& column : columns)
    {
        Cell(std::string_view(column));
    }
    EndRow();
    m_rows = 0;
}

inline char*
CsvTable::StartCell(std::size_t most)
{
    if (const std::size_t needed = m_size + 1 + most; needed > m_text.size())
    {
        m_text.resize(needed + needed / 4);
    }
    char* const next = m_text.data() + m_size;
    *next = ',';
    return next + (m_cells++ > 0 ? 1 : 0);
}

inline CsvTable&
CsvTable::EndCell(const char* end)
{
    m_size = end - m_text.data();
    return *this;
}

/// Adds @p value in the shortest decimal form that reads back exactly.
template <typename Number>
CsvTable&
CsvTable::AddNumber(Number value)
{
    char* const begin = StartCell(LONGEST_NUMBER);
    return EndCell(std::to_chars(begin, begin + LONGEST_NUMBER, value).ptr);
}

CsvTable&
CsvTable::Cell(std::string_view text)
{
    char* const begin = StartCell(2 * text.size() + 2);
    char* end = begin;
    for (const char c : text)
    {
        if (c <= ',' && (c == ',' || c == '"' || c == '\r' || c == '\n')) // it would end a field
        {
            return EndCell(Quote(text, begin));
        }
        *end++ = c;
    }
    return EndCell(end);
}

CsvTable&
CsvTable::Cell(uint64_t value)
{
    return AddNumber(value);
}

CsvTable&
CsvTable::Cell(int64_t value)
{
    return AddNumber(value);
}

CsvTable&
CsvTable::Cell(double value)
{
    // The sign of a NaN differs between machines.
    return AddNumber(std::isnan(value) ? std::fabs(value) : value);
}

CsvTable&
CsvTable::Cell(Time value)
{
    const int64_t signedNs = value.GetNanoSeconds();
    const uint64_t ns = signedNs < 0 ? -static_cast<uint64_t>(signedNs) : signedNs;
    char* end = StartCell(LONGEST_NUMBER);
    *end = '-';
    end += signedNs < 0 ? 1 : 0;
    end = std::to_chars(end, end + 16, ns / NANOSECONDS).ptr;
    if (const auto fraction = static_cast<uint32_t>(ns % NANOSECONDS); fraction > 0)
    {
        *end = '.';
        std::memcpy(end + 1, &TRIPLES[fraction / 1'000'000], 4);
        std::memcpy(end + 4, &TRIPLES[fraction / 1000 % 1000], 4);
        std::memcpy(end + 7, &TRIPLES[fraction % 1000], 4);
        end += 10;
        while (end[-1] == '0')
        {
            --end;
        }
    }
    return EndCell(end);
}

void
CsvTable::EndRow()
{
    NS_ASSERT_MSG(m_cells == m_columns,
                  "a row of " << m_cells << " cells in a table of " << m_columns << " columns");
    m_text.resize(std::max(m_text.size(), m_size + 1));
    m_text[m_size++] = '\n';
    m_ended = m_size;
    m_cells = 0;
    ++m_rows;
    if (m_ended >= m_mostInMemory && MoveToFile() != 0)
    {
        m_mostInMemory *= 2; // before the next attempt
    }
}

int
CsvTable::MoveToFile()
{
    if (!m_file)
    {
        m_file.reset(std::tmpfile());
    }
    // A pipe cannot seek, and is always at its end.
    if (!m_file ||
        (std::fseek(m_file.get(), static_cast<long>(m_moved), SEEK_SET) != 0 && errno != ESPIPE) ||
        std::fwrite(m_text.data(), 1, m_ended, m_file.get()) != m_ended ||
        std::fflush(m_file.get()) != 0)
    {
        return errno != 0 ? errno : EIO;
    }
    m_moved += m_ended;
    m_ended = 0;
    m_size = 0;
    return 0;
}

template <typename Take>
int
CsvTable::Read(Take take) const
{
    std::vector<char> piece(std::min(m_moved, PIECE));
    for (std::size_t at = 0; at < m_moved; at += piece.size())
    {
        piece.resize(std::min(m_moved - at, piece.size()));
        if (std::fseek(m_file.get(), static_cast<long>(at), SEEK_SET) != 0 ||
            std::fread(piece.data(), 1, piece.size(), m_file.get()) != piece.size())
        {
            return errno != 0 ? errno : EIO;
        }
        take(std::string_view(piece.data(), piece.size()));
    }
    take(std::string_view(m_text.data(), m_ended));
    return 0;
}

uint64_t
CsvTable::GetRows() const
{
    return m_rows;
}

std::string
CsvTable::ToString() const
{
    std::string all;
    const int error = Read([&all](std::string_view piece) { all += piece; });
    NS_ABORT_MSG_IF(error != 0, "cannot read a table: " << std::strerror(error));
    return all;
}

void
CsvTable::Write(const std::string& path) const
{
    std::FILE* file = OpenTemporary(path);
    int error = 0;
    const int unread = Read([&error, file](std::string_view piece) {
        if (error == 0 && std::fwrite(piece.data(), 1, piece.size(), file) != piece.size())
        {
            error = errno;
        }
    });
    CloseTemporary(file, path, error == 0 ? unread : error);
}

void
CsvTable::Write(const std::string& path, const std::function<void()>& addRows)
{
    NS_ABORT_MSG_IF(m_rows > 0 || m_moved > 0, "the table of " << path << " has rows already");
    m_file.reset(OpenTemporary(path));
    addRows();
    const int error = MoveToFile();
    CloseTemporary(m_file.release(), path, error);
}

} // namespace iotledger
} // namespace ns3
