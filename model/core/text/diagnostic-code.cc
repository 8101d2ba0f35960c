/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "diagnostic-code.h"

namespace ns3
{
namespace iotledger
{

const std::vector<DiagnosticCodeDescription>&
GetDiagnosticCodes()
{
    using Code = DiagnosticCode;
    // clang-format off
    static const std::vector<DiagnosticCodeDescription> codes{
        {Code::INVALID_VALUE, "invalid-value",
            "A value has the wrong form, is out of range, or does not fit the other keys."},
        {Code::MISSING_VALUE, "missing-value", "A required key is missing, or has no value."},
        {Code::MISSING_SECTION, "missing-section",
            "The scenario simulates nothing, or lacks a section that another section needs."},
        {Code::UNKNOWN_KEY, "unknown-key",
            "A key does not exist, or belongs to a section that the scenario does not have."},
        {Code::UNKNOWN_NODE, "unknown-node", "A name or a wildcard pattern selects no node."},
        {Code::TOO_LARGE, "too-large",
            "The file, the network, the sweep or the work of a run exceeds a limit of the simulator."},
        {Code::INVALID_SYNTAX, "invalid-syntax", "A file or a value is not valid YAML or JSON."},
        {Code::EMPTY_FILE, "empty-file", "The file is empty, or has only comments."},
        {Code::UNREADABLE_FILE, "unreadable-file", "A file does not exist, or cannot be read."},
        {Code::INVALID_PLUG_IN, "invalid-plug-in",
            "A plug-in cannot be imported, or does not fit its key or its parameters."},
        {Code::MORE_ERRORS, "more-errors",
            "Stands for errors that are not listed one by one. Its value is their number."},
        {Code::NO_EFFECT, "no-effect", "A key has no effect, given the other keys."},
        {Code::OVERRIDDEN, "overridden", "Another key overrides this one."},
        {Code::IGNORED, "ignored", "Fabric or Caliper would ignore this file, or this part of it."},
        {Code::SURPRISING_VALUE, "surprising-value",
            "A value does not have the effect that it suggests."},
        {Code::UNUSED_ENTRIES, "unused-entries",
            "The run ends before it has used all entries of a list."},
        {Code::ALWAYS_FAILS, "always-fails", "A connection or a transaction cannot succeed."},
        {Code::NOT_SIMULATED, "not-simulated",
            "The results depend on something that the model leaves out."},
        {Code::MODELED_ANYWAY, "modeled-anyway",
            "An algorithm is modeled, although the scenario asks for real execution."},
        {Code::UNSUITABLE_PROFILE, "unsuitable-profile",
            "A profile's figures do not fit the way in which it is used."},
        {Code::NO_FAULT_TOLERANCE, "no-fault-tolerance",
            "There are too few orderers to tolerate a faulty one."},
        {Code::EXPIRED_TICKETS, "expired-tickets",
            "TLS session tickets expire before they are used."},
        {Code::LOWER_QOS, "lower-qos", "Subscribers use a lower QoS than their publishers."},
        {Code::CUT_OFF, "cut-off", "timeLimit ends the run before a duration is over."},
        {Code::LARGE_TABLE, "large-table", "A result table may get very many rows."},
        {Code::IDLE_FAULT, "idle-fault", "A fault affects nothing."},
        {Code::LATE_FAULT, "late-fault", "A fault is due after the end of the load, or after timeLimit."},
        {Code::SWEEP_DEFAULTS, "sweep-defaults",
            "The points of a sweep would differ in more than the swept keys."},
        {Code::CHANGED_DEFAULT, "changed-default",
            "A stored scenario has a value that is left out today."},
        {Code::GAVE_UP, "gave-up", "The run stopped waiting for something."},
        {Code::MISSED_FAULT, "missed-fault", "The run ended before a fault was due."},
        {Code::CHAINCODE, "chaincode", "A real chaincode failed, or did something doubtful."},
        {Code::WORKLOAD_MODULE, "workload-module", "A Caliper workload module failed."},
        {Code::REAL_PROGRAM, "real-program",
            "A run with real programs, or its replay, is not faithful."},
        {Code::CHANGED_INPUT, "changed-input",
            "A program differs from the copy that is stored with the results."},
        {Code::LEDGER_NOT_STARTED, "ledger-not-started",
            "The ledger did not become ready for its load."},
        {Code::OTHER, "other",
            "An error or a warning that was given as text. Its whole line is the reason."},
        {Code::AMBIGUOUS_KEY, "ambiguous-key", "An abbreviated key fits several keys."},
        {Code::UNKNOWN_ENTRY, "unknown-entry", "A key selects an entry that its list does not have."},
        {Code::SHORT_RUN, "short-run", "A load ends before its first cycle is complete."},
        {Code::NOT_BRIDGED, "not-bridged",
            "Messages reach no subscriber, because the bridge does not forward their topic."},
        {Code::TIGHT_MARGIN, "tight-margin",
            "A connection survives an idle timeout only because simulated timers are exact."},
        {Code::MISSING_UNIT, "missing-unit",
            "A list has two readings, because some values lack a unit or a comma divides a number."},
        {Code::STORED_SWEEP, "stored-sweep",
            "A stored sweep does not give the points that it ran."},
        {Code::UNKNOWN_COSTS, "unknown-costs",
            "A run charged costs that were not measured for a host's profile."},
        {Code::UNUSED_VALUE, "unused-value", "No node takes a value, at any point of the sweep."},
        {Code::UNUSED_COST, "unused-cost", "Nothing charges the cost that is given for an operation."},
        {Code::ASSUMED_UNIT, "assumed-unit",
            "A data length in an operation's brackets has no unit."},
        {Code::UNAVAILABLE_METRIC, "unavailable-metric",
            "The scenario cannot have a metric that 'answer' or 'best' names."},
        {Code::SHORT_TIMEOUT, "short-timeout",
            "A timeout is shorter than the computation that it waits for."},
        {Code::LOST_FRAGMENTS, "lost-fragments",
            "A run has lost whole datagrams because some of their IP fragments were lost."},
    };
    // clang-format on
    return codes;
}

std::string
GetCodeName(DiagnosticCode code)
{
    for (const auto& described : GetDiagnosticCodes())
    {
        if (described.code == code)
        {
            return described.name;
        }
    }
    return "";
}

} // namespace iotledger
} // namespace ns3
