/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "caliper-row.h"

namespace ns3
{
namespace iotledger
{

const ResultTable&
CaliperRow::Describe()
{
    using Row = CaliperRow;
    // clang-format off
    static const auto table = DescribeTable("caliper", ResultTable::Join::APPEND,
        "One row per round of the workload, except those with report: false, with the columns of a "
        "Caliper report. A transaction that is retried counts once. A value that is not defined is "
        "empty.", {
        AsInteger(Column("run", &Row::run, "", "Number of the run.")),
        Column("Name", &Row::name, "", "Label of the round."),
        Column("Succ", &Row::succeeded, "", "Number of successful transactions."),
        Column("Fail", &Row::failed, "", "Number of failed transactions."),
        Column("Asked Rate (TPS)", &Row::askedRate, "1/s",
            "Target rate of the controller; not a column of Caliper. Empty for replay-rate and "
            "for controllers that react to responses (fixed-load, maximum-rate, closed-loop)."),
        Column("Send Rate (TPS)", &Row::sendRate, "1/s",
            "(Succ + Fail) / (last create time - first create time)."),
        Column("Max Latency (s)", &Row::maxLatency, "s",
            "Maximum of finish time - create time, over successful transactions."),
        Column("Min Latency (s)", &Row::minLatency, "s",
            "Minimum of finish time - create time, over successful transactions."),
        Column("Avg Latency (s)", &Row::meanLatency, "s",
            "Mean of finish time - create time, over successful transactions."),
        Column("Throughput (TPS)", &Row::throughput, "1/s",
            "(Succ + Fail) / (last finish time - first create time)."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
