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

/// @return the keys that a right word in the wrong section may stand for: the least nested ones
/// within the same top-level section, or else the only one of this name.
std::vector<std::string>
FindMisplacedKeys(const std::string& section, const std::string& word, const ScenarioParts* parts)
{
    constexpr std::size_t MOST = 4; // more are no help
    const auto top = section.substr(0, section.find_first_of(".["));
    const auto isFar = [&top](const std::string& key) { // a field of another section's entries
        const auto entry = key.find_first_of("[*");
        return entry != std::string::npos && key.substr(0, key.find_first_of(".[")) != top &&
               !(top.empty() && IsAmong(key.substr(0, entry), ScenarioSchema::GetGroups()));
    };
    std::vector<std::string> all;
    FindKeysNamed(SimplifyName(word), "", all);
    all.erase(std::remove_if(all.begin(), all.end(), isFar), all.end());
    std::map<std::ptrdiff_t, std::vector<std::string>> byDepth;
    for (const auto& key : all)
    {
        if ((top.empty() || key.substr(0, key.find_first_of(".[")) == top) &&
            (!parts || parts->Know(key)))
        {
            byDepth[std::count(key.begin(), key.end(), '.')].push_back(key);
        }
    }
    const auto& found = byDepth.empty() ? all : byDepth.begin()->second;
    return found.size() <= (byDepth.empty() ? 1 : MOST) ? found : std::vector<std::string>();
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
    fields.erase(std::remove(fields.begin(), fields.end(), "*"), fields.end());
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
        !IsAmong(name.substr(0, name.find_first_of(".[")), ScenarioSchema::GetFields("")) ||
        IsWithin(name, "sweep") || value.items.size() < 2 ||
        !std::all_of(value.items.begin(), value.items.end(), fits))
    {
        return "";
    }
    const auto list = WriteYamlLine(value);
    return "to run each value, write sweep: { " + WriteYamlLine(ScenarioValue::MakeScalar(name)) +
           ": " + (list.size() > LONGEST ? "[...]" : list) + " }";
}

} // namespace iotledger
} // namespace ns3
