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

std::string
GetCodeName(DiagnosticCode code)
{
    switch (code)
    {
    case DiagnosticCode::INVALID_VALUE:
        return "invalid-value";
    }
    return "";
}

} // namespace iotledger
} // namespace ns3
