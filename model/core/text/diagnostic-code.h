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
