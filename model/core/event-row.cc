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
            "Reason or error message; causes.csv gives its code. A text that a spreadsheet could "
            "mistake for a formula is prefixed with the word reason."),
    });
    // clang-format on
    return table;
}

const ResultTable&
CauseRow::Describe()
{
    using Row = CauseRow;
    // clang-format off
    static const auto table = DescribeTable("causes", ResultTable::Join::ADD_COUNTS,
        "One row per combination of event and cause in events.csv, with the code of that cause. "
        "Scripts should test the code, because the wording of a cause may change.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("event", &Row::event, "", "Name of the event."),
        Column("cause", &Row::cause, "", "The cause, as in events.csv."),
        Column("cause_code", &Row::code, "",
            "Code of the cause, from the list of causes. Empty if the cause has no code."),
        Column("message", &Row::message, "",
            "For the event failed, the error of the chaincode or of the last node that was asked, "
            "without what the gateway has added. Empty for other events."),
        Column("events", &Row::events, "", "Number of rows of events.csv."),
    });
    // clang-format on
    return table;
}

const ResultTable&
FaultRow::Describe()
{
    using Row = FaultRow;
    // clang-format off
    static const auto table = DescribeTable("faults", ResultTable::Join::APPEND,
        "One row per fault or attack that began, and per node that it affected, in the order of "
        "their start. Faults that overlap have a row each. The table is written only if a fault "
        "began.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("type", &Row::type, "",
            "Type of the fault. A restart has no row: it ends a crash or a stop. The restart of a "
            "running node is a crash that ends immediately."),
        Column("node", &Row::node, "", "The affected node, or the attacker's own node."),
        Column("begin_s", &Row::begin, "s", "When the fault began."),
        Column("end_s", &Row::end, "s",
            "When the fault ended. Equal to begin_s for a single action, such as revoke. Empty if "
            "the fault outlasted the run, except that an attacker with a node of its own has the "
            "end that the scenario gives it."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
