/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "caliper-report.h"

#include "ns3/caliper-row.h"

#include <algorithm>
#include <iomanip>
#include <iterator>
#include <sstream>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return how many transactions ended in @p duration [1/s]; none if it is no time at all.
std::optional<double>
GetRate(const TransactionStatistics& statistics, Time duration)
{
    if (!duration.IsStrictlyPositive())
    {
        return std::nullopt;
    }
    return (statistics.GetSuccessful().count + statistics.GetFailed().count) /
           duration.GetSeconds();
}

std::string
FormatFigure(const std::optional<double>& value, int digits)
{
    if (!value)
    {
        return "-";
    }
    std::ostringstream text;
    text << std::fixed << std::setprecision(digits) << *value;
    return text.str();
}

std::vector<std::string>
FormatRow(const CaliperReport::Row& row)
{
    constexpr int RATE_DIGITS = 1;
    constexpr int LATENCY_DIGITS = 2;
    const auto& successful = row.statistics.GetSuccessful();
    const auto latency = [&](Time value) {
        return FormatFigure(successful.count > 0 ? std::optional(value.GetSeconds()) : std::nullopt,
                            LATENCY_DIGITS);
    };
    return {row.name,
            std::to_string(successful.count),
            std::to_string(row.statistics.GetFailed().count),
            FormatFigure(row.askedRate, RATE_DIGITS),
            FormatFigure(row.GetSendRate(), RATE_DIGITS),
            latency(successful.maxLatency),
            latency(successful.minLatency),
            FormatFigure(row.GetMeanLatency(), LATENCY_DIGITS),
            FormatFigure(row.GetThroughput(), RATE_DIGITS)};
}

} // namespace

std::optional<double>
CaliperReport::Row::GetSendRate() const
{
    return GetRate(statistics, statistics.GetLastCreated() - statistics.GetFirstCreated());
}

std::optional<double>
CaliperReport::Row::GetThroughput() const
{
    return GetRate(statistics, statistics.GetLastFinished() - statistics.GetFirstCreated());
}

std::optional<double>
CaliperReport::Row::GetMeanLatency() const
{
    const auto& successful = statistics.GetSuccessful();
    if (successful.count == 0)
    {
        return std::nullopt;
    }
    return successful.totalLatency.GetSeconds() / successful.count;
}

void
CaliperReport::Add(Row row)
{
    m_rows.push_back(std::move(row));
}

const std::vector<CaliperReport::Row>&
CaliperReport::GetRows() const
{
    return m_rows;
}

CsvTable
CaliperReport::MakeTable()
{
    return MakeCsvTable(CaliperRow::Describe());
}

void
CaliperReport::AddTo(CsvTable& table, const std::string& run) const
{
    for (const Row& round : m_rows)
    {
        const auto& successful = round.statistics.GetSuccessful();
        CaliperRow row;
        row.run = run;
        row.name = round.name;
        row.succeeded = successful.count;
        row.failed = round.statistics.GetFailed().count;
        row.askedRate = round.askedRate;
        row.sendRate = round.GetSendRate();
        if (successful.count > 0)
        {
            row.maxLatency = successful.maxLatency;
            row.minLatency = successful.minLatency;
        }
        row.meanLatency = round.GetMeanLatency();
        row.throughput = round.GetThroughput();
        AddRow(table, row);
    }
}

std::string
CaliperReport::ToText() const
{
    std::vector<std::vector<std::string>> lines(1);
    for (const auto& column : CaliperRow::Describe().columns)
    {
        if (column.name != "run")
        {
            lines.front().emplace_back(column.name);
        }
    }
    std::transform(m_rows.begin(), m_rows.end(), std::back_inserter(lines), FormatRow);
    lines.front().resize(FormatRow({}).size()); // later columns are only in the file
    std::vector<std::size_t> widths(lines.front().size(), 0);
    for (const auto& line : lines)
    {
        for (std::size_t i = 0; i < line.size(); ++i)
        {
            widths[i] = std::max(widths[i], line[i].size());
        }
    }
    std::ostringstream text;
    for (const auto& line : lines)
    {
        text << std::left << std::setw(static_cast<int>(widths[0])) << line[0] << std::right;
        for (std::size_t i = 1; i < line.size(); ++i)
        {
            text << "  " << std::setw(static_cast<int>(widths[i])) << line[i];
        }
        text << "\n";
    }
    return text.str();
}

} // namespace iotledger
} // namespace ns3
