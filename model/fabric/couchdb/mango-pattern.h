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
 * As in CouchDB, the pattern is PCRE's and matches bytes, not characters. A search that takes more
 * than 10 million steps or 100 MiB of memory finds nothing.
 *
 * Source: Apache CouchDB 3.3.1, src/mango/src/mango_selector.erl (re:run without options).
 * @return what tells whether a text has a match; null if PCRE2 refuses @p pattern
 */
std::function<bool(const std::string&)> CompileMangoPattern(const std::string& pattern);

} // namespace iotledger
} // namespace ns3

#endif /* MANGO_PATTERN_H */
