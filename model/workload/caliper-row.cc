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
        "One row per round of the workload, with the columns of a Caliper report. A round is "
        "omitted if its key 'report' is false. A transaction that is retried counts once.", {
        AsInteger(Column("run", &Row::run, "", "Number of the run.")),
        Column("Name", &Row::name, "", "Label of the round."),
        Column("Succ", &Row::succeeded, "", "Number of successful transactions."),
        Column("Fail", &Row::failed, "", "Number of failed transactions."),
        Column("Asked Rate (TPS)", &Row::askedRate, "1/s",
            "Target send rate of all workers together, or its mean if the round's rate controller "
            "varies it. Caliper's own report does not have this column. Empty for the controller "
            "replay-rate, for plug-ins, and for controllers that react to responses (fixed-load, "
            "fixed-feedback-rate, maximum-rate, closed-loop)."),
        Column("Send Rate (TPS)", &Row::sendRate, "1/s",
            "Number of transactions (Succ + Fail), divided by the time from the creation of the "
            "first transaction to the creation of the last."),
        Column("Max Latency (s)", &Row::maxLatency, "s",
            "Maximum latency of the successful transactions, measured from creation to "
            "completion."),
        Column("Min Latency (s)", &Row::minLatency, "s",
            "Minimum latency of the successful transactions, measured from creation to "
            "completion."),
        Column("Avg Latency (s)", &Row::meanLatency, "s",
            "Mean latency of the successful transactions, measured from creation to completion."),
        Column("Throughput (TPS)", &Row::throughput, "1/s",
            "Number of transactions (Succ + Fail), divided by the time from the creation of the "
            "first transaction until the last one finished."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
