/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GO_STRING_H
#define GO_STRING_H

#include <string>
#include <string_view>

namespace ns3
{
namespace iotledger
{

/// @return @p text as a JSON string, byte for byte as Go writes it. Internal.
/// Source: Go 1.19, encoding/json/encode.go.
std::string QuoteGoString(std::string_view text);

} // namespace iotledger
} // namespace ns3

#endif /* GO_STRING_H */
