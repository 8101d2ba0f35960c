/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MANGO_PATTERN_H
#define MANGO_PATTERN_H

#include <functional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Compiles the argument of `$regex`. Internal.
 *
 * The syntax is that of Boost.Xpressive: Perl's, without possessive quantifiers and Unicode
 * classes. A search that takes more than 10 million steps or 1 MB of stack finds nothing.
 *
 * @return what tells whether a text has a match; null if @p pattern is malformed, is longer than
 * 8,192 B or has more than 250 opening parentheses
 */
std::function<bool(const std::string&)> CompileMangoPattern(const std::string& pattern);

} // namespace iotledger
} // namespace ns3

#endif /* MANGO_PATTERN_H */
