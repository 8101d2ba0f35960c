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
