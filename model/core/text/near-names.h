/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NEAR_NAMES_H
#define NEAR_NAMES_H

#include "ns3/name-list.h"
#include "ns3/scenario-error.h"

#include <algorithm>
#include <cctype>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// @return a name in lower case, without hyphens and underscores.
inline std::string
SimplifyName(const std::string& name)
{
    std::string simple;
    for (const unsigned char letter : name)
    {
        if (letter != '-' && letter != '_')
        {
            simple += static_cast<char>(std::tolower(letter));
        }
    }
    return simple;
}

/// @return the one of @p names that has the letters and digits of @p name, in any case and with any
/// signs between them: nb-iot for NB_IoT. Empty if there is none.
inline std::string
FindOtherSpelling(const std::string& name, const std::vector<std::string>& names)
{
    const auto strip = [](std::string text) {
        const auto isSign = [](unsigned char letter) { return std::isalnum(letter) == 0; };
        std::erase_if(text, isSign);
        return SimplifyName(text);
    };
    const auto found = std::find_if(names.begin(), names.end(), [&](const std::string& known) {
        return strip(known) == strip(name);
    });
    return found == names.end() ? "" : *found;
}

/// @return the one of @p names of which @p name is a misspelling; empty if there is none. Two
/// letters may be swapped, or one of every four may be wrong.
inline std::string
FindMisspeltName(const std::string& name, const std::vector<std::string>& names)
{
    constexpr std::size_t LONGEST = 100; // comparing takes the square of it
    std::vector<std::string> simple(names.size());
    std::transform(names.begin(), names.end(), simple.begin(), SimplifyName);
    const auto own = SimplifyName(name.substr(0, LONGEST));
    auto [nearest, edits] = FindNearestName(own, simple);
    for (std::size_t i = 1; edits > 1 && i < own.size(); ++i)
    {
        auto swapped = own;
        std::swap(swapped[i - 1], swapped[i]);
        if (std::ranges::contains(simple, swapped))
        {
            nearest = swapped;
            edits = 1;
        }
    }
    if (edits > std::max<std::size_t>(own.size() / 4, own.size() > 1 ? 1 : 0))
    {
        return "";
    }
    return names[std::find(simple.begin(), simple.end(), nearest) - simple.begin()];
}

/// @return whether @p part stands in @p name from the start of one of its words: timeout is in
/// BatchTimeout, but rate is not in strategy.
inline bool
IsPartOfName(const std::string& part, const std::string& name)
{
    constexpr std::size_t LONGEST = 100; // searching takes the square of it
    const auto wanted = SimplifyName(part);
    for (std::size_t at = 0; at < std::min(name.size(), LONGEST); ++at)
    {
        const bool startsWord = at == 0 || std::isupper(static_cast<unsigned char>(name[at])) ||
                                !std::isalpha(static_cast<unsigned char>(name[at - 1]));
        if (startsWord && SimplifyName(name.substr(at, LONGEST)).starts_with(wanted))
        {
            return true;
        }
    }
    return false;
}

/// @return the one of @p names that @p name misspells, or the only one that it contains or is part
/// of; empty if there is none.
inline std::string
FindSimilarName(const std::string& name, const std::vector<std::string>& names)
{
    constexpr std::size_t SHORTEST_WORD = 4; // shorter ones are in other words by chance
    const auto meant = FindMisspeltName(name, names);
    std::vector<std::string> alike;
    for (const auto& known : names)
    {
        if (std::min(SimplifyName(name).size(), SimplifyName(known).size()) >= SHORTEST_WORD &&
            (IsPartOfName(known, name) || IsPartOfName(name, known)))
        {
            alike.push_back(known);
        }
    }
    return meant.empty() && alike.size() == 1 ? alike.front() : meant;
}

/// @return the hint of an error for an unknown name: a similar one, or else all of @p names.
inline std::string
SuggestName(const std::string& name, const std::vector<std::string>& names)
{
    const auto meant = FindSimilarName(name, names);
    return !meant.empty()  ? "did you mean '" + meant + "'?"
           : names.empty() ? ""
                           : "known here: " + ListNames(names);
}

} // namespace iotledger
} // namespace ns3

#endif // NEAR_NAMES_H
