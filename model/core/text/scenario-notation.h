/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_NOTATION_H
#define SCENARIO_NOTATION_H

#include <functional>
#include <string>

namespace ns3
{
namespace iotledger
{

/// Says whether a key takes a text as its value. @ingroup iot-ledger
using TextFilter = std::function<bool(const std::string& text)>;

/**
 * @ingroup iot-ledger
 * @brief Says how a scenario writes a quantity that a paper writes in another notation.
 *
 * It knows commas and spaces in a number, a power of ten such as `2.3 x 10^-3`, and a unit that is
 * ambiguous or in the wrong case. If the text has several meanings, the hint has all of them.
 *
 * @return a hint such as `write 160bit or 160B`; empty if the key takes no spelling of the text
 */
std::string ExplainNotation(const std::string& text, const TextFilter& isTaken);

/// Does the same for a key that takes all that a reader such as quantity::ParseTime reads.
template <typename Value>
std::string
ExplainNotation(const std::string& text, Value (*parse)(const std::string&))
{
    return ExplainNotation(text, [parse](const auto& plain) { return parse(plain).has_value(); });
}

} // namespace iotledger
} // namespace ns3

#endif // SCENARIO_NOTATION_H
