/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "event-row.h"

namespace ns3
{
namespace iotledger
{

const ResultTable&
EventRow::Describe()
{
    using Row = EventRow;
    // clang-format off
    static const auto table = DescribeTable("events", ResultTable::Join::BY_TIME,
        "One row per event, such as a fault, an attack or its detection, a lost connection, a "
        "leader election, a timeout, or a line that a device logged. The columns from peer to "
        "cause are optional fields; each is empty if it does not apply to the event.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("time_s", &Row::time, "s",
            "When the event happened. An event that summarizes a workload round or a run has the "
            "time at which that round or run ended."),
        Column("node", &Row::node, "",
            "Node at which the event happened. For an event of the simulation as a whole, the cell "
            "contains the word run."),
        Column("event", &Row::event, "", "Name of the event."),
        Column("detail", &Row::detail, "",
            "Human-readable description; its wording may change. Control characters are replaced "
            "by spaces, in this column and in the columns after it."),
        Column("peer", &Row::peer, "",
            "The other end of a connection. A name that a spreadsheet could mistake for a formula "
            "is prefixed with the word client."),
        Column("channel", &Row::channel, "",
            "Channel of the ledger. A name that a spreadsheet could mistake for a formula is "
            "prefixed with the word channel."),
        Column("round", &Row::round, "", "Label of the round, as in transactions.csv."),
        Column("count", &Row::count, "",
            "A count whose meaning depends on the event, such as a number of lost messages."),
        Column("seconds", &Row::seconds, "s",
            "A duration whose meaning depends on the event, such as a recovery time."),
        Column("code", &Row::code, "", "Validation code or gRPC status of a transaction."),
        Column("cause", &Row::cause, "",
            "Reason or error message. A text that a spreadsheet could mistake for a formula is "
            "prefixed with the word reason."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
