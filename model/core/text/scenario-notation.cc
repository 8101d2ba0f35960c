/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-notation.h"

#include "ns3/name-list.h"
#include "ns3/scenario-quantity.h"

#include <algorithm>
#include <cctype>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr const char* DECIMAL_DIGITS = "0123456789";

std::string
ReplaceSign(std::string text, const std::string& sign, const std::string& plain)
{
    for (auto at = text.find(sign); at != std::string::npos;
         at = text.find(sign, at + plain.size()))
    {
        text.replace(at, sign.size(), plain);
    }
    return text;
}

/// @return a typeset quantity in ASCII, without spaces, and with `^` before each raised character.
std::string
RemoveTypesetting(std::string text)
{
    // clang-format off
    static constexpr std::pair<const char*, const char*> SIGNS[]{
        {" ", ""}, {"\u00a0", ""}, {"\u2009", ""}, {"\u202f", ""}, {"'", ""}, {"{", ""}, {"}", ""},
        {"~", ""}, {"\u2248", ""}, {"\u2212", "-"}, {"\u2013", "-"},
        {"\u00d7", "x"}, {"\u00b7", "x"}, {"*", "x"},
        {"\u207b", "^-"}, {"\u2070", "^0"}, {"\u00b9", "^1"}, {"\u00b2", "^2"}, {"\u00b3", "^3"},
        {"\u2074", "^4"}, {"\u2075", "^5"}, {"\u2076", "^6"}, {"\u2077", "^7"}, {"\u2078", "^8"},
        {"\u2079", "^9"}};
    // clang-format on
    for (const auto& [sign, plain] : SIGNS)
    {
        text = ReplaceSign(text, sign, plain);
    }
    text = text.starts_with("10^") ? "1x" + text : text;
    return ReplaceSign(ReplaceSign(ReplaceSign(text, "x10^", "e"), "x10-", "e-"), "^", "");
}

/// @return whether the commas of a number divide its whole part into groups of three digits.
bool
HasThousands(const std::string& number)
{
    const auto whole = number.substr(0, number.find_first_of(".eE"));
    for (std::size_t i = 0; i < whole.size(); ++i)
    {
        if ((whole[i] == ',') != ((whole.size() - i) % 4 == 0))
        {
            return false;
        }
    }
    return !whole.empty() && whole.front() != '0';
}

/// @return the symbols of the units that @p symbol may stand for.
std::vector<std::string>
ListMeantUnits(const std::string& symbol)
{
    constexpr std::size_t LONGEST = 6; // letters whose case is varied
    if (const auto* unit = quantity::FindUnit(symbol))
    {
        return {std::string(unit->name)};
    }
    if (symbol.size() > LONGEST)
    {
        return {};
    }
    std::vector<std::string> spellings{symbol + "it", ReplaceSign(symbol, "ps", "/s")};
    for (unsigned capitals = 0; capitals < 1U << symbol.size(); ++capitals)
    {
        auto& spelling = spellings.emplace_back(symbol);
        for (std::size_t i = 0; i < symbol.size(); ++i)
        {
            const auto letter = static_cast<unsigned char>(symbol[i]);
            const bool isCapital = (capitals >> i & 1U) != 0;
            spelling[i] =
                static_cast<char>(isCapital ? std::toupper(letter) : std::tolower(letter));
        }
    }
    std::vector<std::string> symbols;
    for (const auto& spelling : spellings)
    {
        const auto* unit = quantity::FindUnit(spelling);
        if (unit && !std::ranges::contains(symbols, std::string(unit->name)))
        {
            symbols.emplace_back(unit->name);
        }
    }
    return symbols;
}

} // namespace

std::string
ExplainNotation(const std::string& text, const TextFilter& isTaken)
{
    const auto plain = RemoveTypesetting(text);
    const auto lastDigit = plain.find_last_of(DECIMAL_DIGITS);
    if (lastDigit == std::string::npos)
    {
        return "";
    }
    const auto number = plain.substr(0, lastDigit + 1);
    const auto symbol = ReplaceSign(ReplaceSign(plain.substr(lastDigit + 1), "-", ""), ".", "");
    std::vector<std::string> spellings;
    for (const auto& unit : ListMeantUnits(symbol))
    {
        const auto* known = quantity::FindUnit(unit);
        const bool isIndivisible = known && known->base == "B" && known->factor <= 1;
        const bool isGrouped = number.find(',') != std::string::npos && HasThousands(number);
        if (isGrouped)
        {
            spellings.push_back(ReplaceSign(number, ",", "") + unit);
        }
        if (!isGrouped || !isIndivisible)
        {
            spellings.push_back(ReplaceSign(number, ",", ".") + unit);
        }
    }
    const auto isRefused = [&](const std::string& one) { return one == text || !isTaken(one); };
    std::erase_if(spellings, isRefused);
    return spellings.empty() ? "" : "write " + ListNames(spellings, " or ");
}

} // namespace iotledger
} // namespace ns3
