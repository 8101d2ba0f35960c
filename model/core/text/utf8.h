/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef UTF8_H
#define UTF8_H

#include <cstddef>
#include <string>
#include <string_view>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * Well-formed UTF-8: no surrogates, no overlong forms, nothing above U+10FFFF.
 *
 * Source: Unicode 6.2, table 3-7.
 */

/// U+10FFFF, the last character.
inline constexpr const char* LAST_UTF8_CHARACTER = "\xf4\x8f\xbf\xbf";

/// @return [B] the size of the first character of @p text, or 0 if it is ill-formed
/// @param text not empty
std::size_t GetUtf8CharacterSize(std::string_view text);

/// @return [B] how much of @p text, from its start, is well-formed
std::size_t GetUtf8Prefix(std::string_view text);

/// @return [B] how much of @p text, from its start, is well-formed and has no control characters
/// except tabs and ends of lines, as in text that people write (YAML 1.2, 5.1)
std::size_t GetTextPrefix(std::string_view text);

/// @return @p text as error messages quote it: on one line, well-formed, cut after @p most bytes
std::string QuoteText(std::string_view text, std::size_t most = 80);

} // namespace iotledger
} // namespace ns3

#endif /* UTF8_H */
