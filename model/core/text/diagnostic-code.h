/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DIAGNOSTIC_CODE_H
#define DIAGNOSTIC_CODE_H

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The kind of an error or a warning. A new code goes last, and gets a row in GetDiagnosticCodes.
/// @ingroup iot-ledger
enum class DiagnosticCode : uint8_t
{
    INVALID_VALUE,
    MISSING_VALUE,
    MISSING_SECTION,
    UNKNOWN_KEY,
    UNKNOWN_NODE,
    TOO_LARGE,
    INVALID_SYNTAX,
    EMPTY_FILE,
    UNREADABLE_FILE,
    INVALID_PLUG_IN,
    MORE_ERRORS,
    NO_EFFECT,
    OVERRIDDEN,
    IGNORED,
    SURPRISING_VALUE,
    UNUSED_ENTRIES,
    ALWAYS_FAILS,
    NOT_SIMULATED,
    MODELED_ANYWAY,
    UNSUITABLE_PROFILE,
    NO_FAULT_TOLERANCE,
    EXPIRED_TICKETS,
    LOWER_QOS,
    CUT_OFF,
    LARGE_TABLE,
    IDLE_FAULT,
    LATE_FAULT,
    SWEEP_DEFAULTS,
    CHANGED_DEFAULT,
    GAVE_UP,
    MISSED_FAULT,
    CHAINCODE,
    WORKLOAD_MODULE,
    REAL_PROGRAM,
    CHANGED_INPUT,
    LEDGER_NOT_STARTED,
    OTHER,
    AMBIGUOUS_KEY,
    UNKNOWN_ENTRY,
    SHORT_RUN,
    NOT_BRIDGED,
    TIGHT_MARGIN,
    MISSING_UNIT,
    STORED_SWEEP,
    UNKNOWN_COSTS,
    UNUSED_VALUE,
    UNUSED_COST,
    ASSUMED_UNIT,
    UNAVAILABLE_METRIC,
    SHORT_TIMEOUT,
    LOST_FRAGMENTS,
};

/// What the manual says of a code. @ingroup iot-ledger
struct DiagnosticCodeDescription
{
    DiagnosticCode code;
    const char* name; //!< in JSON and the manual, such as invalid-value
    const char* meaning;
};

/// @return all codes. @ingroup iot-ledger
const std::vector<DiagnosticCodeDescription>& GetDiagnosticCodes();

/// @return the name of a code in JSON and the manual, such as invalid-value. @ingroup iot-ledger
std::string GetCodeName(DiagnosticCode code);

} // namespace iotledger
} // namespace ns3

#endif // DIAGNOSTIC_CODE_H
