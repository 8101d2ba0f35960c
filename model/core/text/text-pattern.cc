/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "text-pattern.h"

#include <regex>

namespace ns3
{
namespace iotledger
{

struct TextPattern::Expression
{
    std::regex regex;
};

TextPattern::TextPattern(const std::string& expression, bool ignoresCase)
    : m_expression(std::make_shared<Expression>(Expression{std::regex(
          expression,
          ignoresCase ? std::regex::ECMAScript | std::regex::icase : std::regex::ECMAScript)}))
{
}

bool
TextPattern::Matches(const std::string& text) const
{
    return !Split(text).empty();
}

std::vector<std::string>
TextPattern::Split(const std::string& text) const
{
    std::smatch match;
    if (!std::regex_match(text, match, m_expression->regex))
    {
        return {};
    }
    return {match.begin(), match.end()};
}

} // namespace iotledger
} // namespace ns3
