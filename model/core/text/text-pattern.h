/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TEXT_PATTERN_H
#define TEXT_PATTERN_H

#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A regular expression, as std::regex has it, that whole texts match or not.
 *
 * Each source that uses std::regex takes five seconds longer to compile: only this class does.
 */
class TextPattern
{
  public:
    explicit TextPattern(const std::string& expression, bool ignoresCase = false);

    bool Matches(const std::string& text) const;

    /// @return @p text, and what its groups match; empty if it does not match.
    std::vector<std::string> Split(const std::string& text) const;

  private:
    struct Expression;
    std::shared_ptr<const Expression> m_expression;
};

} // namespace iotledger
} // namespace ns3

#endif /* TEXT_PATTERN_H */
