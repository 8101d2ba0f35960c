/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DIAGNOSTIC_CODE_H
#define DIAGNOSTIC_CODE_H

#include <cstdint>
#include <string>

namespace ns3
{
namespace iotledger
{

/// The kind of an error or a warning. A new code goes last. @ingroup iot-ledger
enum class DiagnosticCode : uint8_t
{
    INVALID_VALUE,
};

/// @return the name of a code in Python, JSON and the manual, such as invalid-value.
/// @ingroup iot-ledger
std::string GetCodeName(DiagnosticCode code);

} // namespace iotledger
} // namespace ns3

#endif // DIAGNOSTIC_CODE_H
