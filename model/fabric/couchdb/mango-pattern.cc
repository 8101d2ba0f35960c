/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mango-pattern.h"

#include <algorithm>
#include <boost/iterator/iterator_adaptor.hpp>
#include <boost/xpressive/xpressive_dynamic.hpp>
#include <cstdint>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{

namespace
{

/// What one search may use. Xpressive backtracks without a limit, and recurses for each repetition
/// of a group.
class SearchBudget
{
  public:
    /// @throws std::length_error if it is used up
    void Spend()
    {
        constexpr uint64_t MOST_STEPS = 10'000'000;
        constexpr uintptr_t MOST_STACK = 1 << 20; // [B]
        const auto here = GetStackAddress();
        if (++m_steps > MOST_STEPS ||
            std::max(here, m_stack) - std::min(here, m_stack) > MOST_STACK)
        {
            throw std::length_error("the search is too long");
        }
    }

  private:
    static uintptr_t GetStackAddress()
    {
        return reinterpret_cast<uintptr_t>(__builtin_frame_address(0));
    }

    uint64_t m_steps{0};
    uintptr_t m_stack{GetStackAddress()}; //!< where the search began
};

/// A position in a text. Every step of a search compares one with the end, which is charged.
class BudgetedPosition : public boost::iterator_adaptor<BudgetedPosition, const char*>
{
  public:
    BudgetedPosition() = default;

    BudgetedPosition(const char* position, SearchBudget& budget)
        : iterator_adaptor_(position),
          m_budget(&budget)
    {
    }

    bool equal(const BudgetedPosition& other) const // NOLINT: Boost calls it by this name
    {
        if (m_budget)
        {
            m_budget->Spend();
        }
        return base() == other.base();
    }

  private:
    SearchBudget* m_budget{nullptr};
};

} // namespace

std::function<bool(const std::string&)>
CompileMangoPattern(const std::string& pattern)
{
    namespace xp = boost::xpressive;
    constexpr std::size_t LONGEST = 8192; // [B] the compiler recurses too
    constexpr std::ptrdiff_t MOST_GROUPS = 250;
    if (pattern.size() > LONGEST || std::count(pattern.begin(), pattern.end(), '(') > MOST_GROUPS)
    {
        return nullptr;
    }
    xp::basic_regex<BudgetedPosition> expression;
    try
    {
        // As in PCRE, ^ and $ are the ends of the text, and a dot matches no newline.
        expression = xp::basic_regex<BudgetedPosition>::compile("(?-m)(?-s)" + pattern);
    }
    catch (const xp::regex_error&)
    {
        return nullptr;
    }
    return [expression](const std::string& text) {
        SearchBudget budget;
        try
        {
            return xp::regex_search(BudgetedPosition(text.data(), budget),
                                    BudgetedPosition(text.data() + text.size(), budget),
                                    expression);
        }
        catch (const std::length_error&)
        {
            return false;
        }
    };
}

} // namespace iotledger
} // namespace ns3
