/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "unknown-key.h"

#include "ns3/diagnostic-code.h"
#include "ns3/near-names.h"
#include "ns3/scenario-parts.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-yaml.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <map>
#include <vector>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Adds the keys and maps of the name @p word that are in @p section or below it.
void
FindKeysNamed(const std::string& word, const std::string& section, std::vector<std::string>& found)
{
    for (const auto& map : {section, section + "[]"})
    {
        for (const auto& field : ScenarioSchema::GetFields(map))
        {
            if (SimplifyName(field) == word)
            {
                found.push_back(JoinKey(map, field));
            }
            FindKeysNamed(word, JoinKey(map, field), found);
        }
    }
}

/// @return the top-level section of a key.
std::string
GetTopSection(const std::string& key)
{
    return key.substr(0, key.find_first_of(".["));
}

/// @return the keys that a right word in the wrong map may stand for: the least nested ones within
/// the same top-level section, or else those in the scenario's other sections, or else any.
std::vector<std::string>
FindMisplacedKeys(const std::string& section, const std::string& word, const ScenarioParts* parts)
{
    constexpr std::size_t MOST = 4; // more are no help
    const auto top = GetTopSection(section);
    std::vector<std::string> all;
    FindKeysNamed(SimplifyName(word), "", all);
    std::map<std::pair<int, std::ptrdiff_t>, std::vector<std::string>> byDistance;
    for (const auto& key : all)
    {
        // A fault's fields, such as delay and rate, have the names of the keys that they modify.
        if (GetTopSection(key) == "faults" && top != "faults")
        {
            continue;
        }
        const bool isKnown = !parts || parts->Know(key);
        if (isKnown && (top.empty() || GetTopSection(key) == top))
        {
            byDistance[{0, std::count(key.begin(), key.end(), '.')}].push_back(key);
        }
        else
        {
            byDistance[{isKnown ? 1 : 2, 0}].push_back(key);
        }
    }
    if (byDistance.empty())
    {
        return {};
    }
    auto nearest = byDistance.begin()->second;
    nearest.resize(std::min(nearest.size(), MOST));
    return nearest;
}

/// @return the hint for @p word, which the map @p section does not have.
std::string
SuggestKey(const std::string& section, const std::string& word, const ScenarioParts* parts)
{
    if (auto explanation = ExplainAbsentKey(section, word); !explanation.empty())
    {
        return explanation;
    }
    auto fields = ScenarioSchema::GetFields(section);
    if (fields.empty()) // the section is a value, and no map
    {
        return "";
    }
    std::erase(fields, "*");
    if (std::ranges::contains(fields, word)) // the key is known, but an entry takes no dotted keys
    {
        const auto map = section.substr(section.rfind('.') + 1);
        return Format("write it as {}: {{ {}: ... }}", map, word);
    }
    const auto misplaced = FindMisplacedKeys(section, word, parts);
    if (misplaced.empty() || !FindMisspeltName(word, fields).empty())
    {
        return SuggestName(word, fields);
    }
    std::vector<std::string> quoted;
    quoted.reserve(misplaced.size());
    for (const auto& key : misplaced)
    {
        quoted.push_back("'" + key + "'");
    }
    return "did you mean " + ListNames(quoted, " or ") + "?";
}

} // namespace

void
RefuseUnknownKey(const ScenarioLocation& location,
                 const std::string& name,
                 const std::string& pattern,
                 const ScenarioParts* parts)
{
    std::size_t begin = 0; // of the first unknown step
    auto end = pattern.find('.');
    while (end != std::string::npos && (ScenarioSchema::Find(pattern.substr(0, end)) ||
                                        ScenarioSchema::IsSection(pattern.substr(0, end))))
    {
        begin = end + 1;
        end = pattern.find('.', begin);
    }
    const auto section = pattern.substr(0, begin > 0 ? begin - 1 : 0);
    const auto word = pattern.substr(begin, end - begin);
    throw ScenarioError(DiagnosticCode::UNKNOWN_KEY,
                        location,
                        name,
                        "a known key",
                        word,
                        SuggestKey(section, word, parts));
}

std::string
SuggestSweep(const std::string& name, const ScenarioValue& value)
{
    constexpr std::size_t LONGEST = 60; // [B] of a list that is repeated
    const auto* key = ScenarioSchema::Find(name);
    const auto fits = [key](const ScenarioValue& item) {
        return item.IsScalar() && (!key || key->Canonicalize(item.text));
    };
    // A text may be a secret.
    if ((key && (!key->IsSweepable() || key->GetForm() == ScenarioForm::TEXT)) ||
        !std::ranges::contains(ScenarioSchema::GetFields(""),
                               name.substr(0, name.find_first_of(".["))) ||
        IsWithin(name, "sweep") || value.items.size() < 2 ||
        !std::all_of(value.items.begin(), value.items.end(), fits))
    {
        return "";
    }
    const auto list = WriteYamlLine(value);
    return Format("to run each value, write sweep: {{ {}: {} }}",
                  WriteYamlLine(ScenarioValue::MakeScalar(name)),
                  list.size() > LONGEST ? "[...]" : list);
}

} // namespace iotledger
} // namespace ns3
