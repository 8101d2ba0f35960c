/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "csv-table.h"

#include "ns3/abort.h"
#include "ns3/assert.h"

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

/// Appends @p value in the shortest decimal form that reads back exactly.
template <typename T>
void
AppendNumber(std::string& out, T value)
{
    std::array<char, 32> digits; // the longest is a double: -1.7976931348623157e+308
    const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr;
    out.append(digits.data(), end - digits.data());
}

/// Appends @p text, quoted if it holds what would end a field (RFC 4180, section 2, rules 5 to 7).
void
AppendText(std::string& out, std::string_view text)
{
    const auto ends = [](char c) { return c == ',' || c == '"' || c == '\r' || c == '\n'; };
    if (std::none_of(text.begin(), text.end(), ends)) // find_first_of calls memchr for each letter
    {
        out += text;
        return;
    }
    out += '"';
    for (char c : text)
    {
        out.append(c == '"' ? 2 : 1, c);
    }
    out += '"';
}

[[noreturn]] void
Fail(const std::string& path, int error)
{
    throw std::runtime_error(path + ": cannot write: " + std::strerror(error));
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

std::string&
CsvTable::StartCell()
{
    if (m_cells++ > 0)
    {
        m_text += ',';
    }
    return m_text;
}

CsvTable&
CsvTable::Cell(std::string_view text)
{
    AppendText(StartCell(), text);
    return *this;
}

CsvTable&
CsvTable::Cell(uint64_t value)
{
    AppendNumber(StartCell(), value);
    return *this;
}

CsvTable&
CsvTable::Cell(int64_t value)
{
    AppendNumber(StartCell(), value);
    return *this;
}

CsvTable&
CsvTable::Cell(double value)
{
    // The sign of a NaN differs between machines.
    AppendNumber(StartCell(), std::isnan(value) ? std::fabs(value) : value);
    return *this;
}

CsvTable&
CsvTable::Cell(Time value)
{
    const int64_t signedNs = value.GetNanoSeconds();
    const uint64_t ns = signedNs < 0 ? -static_cast<uint64_t>(signedNs) : signedNs;
    std::array<char, 32> text; // the longest is -9223372036.854775808
    text[0] = '-';
    char* end = text.data() + (signedNs < 0 ? 1 : 0);
    end = std::to_chars(end, end + 16, ns / NANOSECONDS).ptr;
    if (const uint64_t fraction = ns % NANOSECONDS; fraction > 0)
    {
        char* const point = end;
        // The 1 in front keeps the fraction's leading zeros.
        end = std::to_chars(point, point + 10, static_cast<uint32_t>(NANOSECONDS + fraction)).ptr;
        *point = '.';
        while (end[-1] == '0')
        {
            --end;
        }
    }
    StartCell().append(text.data(), end - text.data());
    return *this;
}

void
CsvTable::EndRow()
{
    NS_ASSERT_MSG(m_cells == m_columns,
                  "a row of " << m_cells << " cells in a table of " << m_columns << " columns");
    m_text += '\n';
    m_ended = m_text.size();
    m_cells = 0;
    ++m_rows;
    if (m_ended >= m_mostInMemory)
    {
        MoveToFile();
    }
}

void
CsvTable::MoveToFile()
{
    if (!m_file)
    {
        m_file.reset(std::tmpfile());
    }
    if (m_file && std::fseek(m_file.get(), static_cast<long>(m_moved), SEEK_SET) == 0 &&
        std::fwrite(m_text.data(), 1, m_ended, m_file.get()) == m_ended &&
        std::fflush(m_file.get()) == 0)
    {
        m_moved += m_ended;
        m_ended = 0;
        m_text.clear();
    }
    else
    {
        m_mostInMemory *= 2; // before the next attempt
    }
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
    const std::string temporary = path + ".tmp";
    std::FILE* file = std::fopen(temporary.c_str(), "wb");
    if (!file)
    {
        Fail(path, errno);
    }
    int error = 0;
    const int unread = Read([&error, file](std::string_view piece) {
        if (error == 0 && std::fwrite(piece.data(), 1, piece.size(), file) != piece.size())
        {
            error = errno;
        }
    });
    error = error == 0 ? unread : error;
    if (std::fclose(file) != 0 && error == 0)
    {
        error = errno;
    }
    if (error == 0 && std::rename(temporary.c_str(), path.c_str()) != 0)
    {
        error = errno;
    }
    if (error != 0)
    {
        std::remove(temporary.c_str());
        Fail(path, error);
    }
}

} // namespace iotledger
} // namespace ns3
