/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-overrides.h"

#include "ns3/diagnostic-code.h"
#include "ns3/key-editor.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-yaml.h"
#include "ns3/scenario.h"
#include "ns3/secret-keys.h"

#include <algorithm>
#include <string_view>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return the parts of a text between those commas that no quotes, brackets or braces enclose.
std::vector<std::string>
SplitAtOuterCommas(const std::string& text)
{
    std::vector<std::size_t> commas;
    std::vector<std::size_t> opened; // for each open bracket, the number of commas before it
    char quote = 0;                  // that is open
    char previous = ',';             // the last sign that is no space
    for (std::size_t at = 0; at < text.size(); ++at)
    {
        const char sign = text[at];
        if (quote != 0)
        {
            const bool isEscape =
                quote == '"' ? sign == '\\' : text.compare(at, 2, "''") == 0; // YAML 1.2, 7.3
            if (isEscape)
            {
                ++at;
            }
            else if (sign == quote)
            {
                quote = 0;
            }
        }
        else if ((sign == '"' || sign == '\'') &&
                 std::string_view(",:[{").find(previous) != std::string_view::npos)
        {
            quote = sign;
        }
        else if (sign == '[' || sign == '{')
        {
            opened.push_back(commas.size());
        }
        else if ((sign == ']' || sign == '}') && !opened.empty())
        {
            commas.resize(opened.back());
            opened.pop_back();
        }
        else if (sign == ',')
        {
            commas.push_back(at);
        }
        previous = sign == ' ' ? previous : sign;
    }
    commas.push_back(text.size());
    std::vector<std::string> parts;
    std::size_t begin = 0;
    for (const auto end : commas)
    {
        parts.push_back(text.substr(begin, end - begin));
        begin = end + 1;
    }
    return parts;
}

/// Reads the values of an axis. Within brackets, YAML refuses some texts that it takes alone, such
/// as a/{node}. Each value of such a list is read alone. @throws ScenarioError
ScenarioValue
ReadAxisValues(const std::string& yaml, const ScenarioLocation& location, const std::string& key)
{
    try
    {
        return ReadScenarioYaml(yaml, location, key);
    }
    catch (const ScenarioError& error)
    {
        const bool isList = yaml.size() > 1 && yaml.front() == '[' && yaml.back() == ']';
        if (!isList || error.GetDiagnostics().front().code != DiagnosticCode::INVALID_SYNTAX)
        {
            throw;
        }
    }
    auto texts = SplitAtOuterCommas(yaml.substr(1, yaml.size() - 2));
    if (texts.back().find_first_not_of(' ') == std::string::npos) // a comma may end a list
    {
        texts.pop_back();
    }
    ScenarioValue list;
    list.kind = ScenarioValue::Kind::LIST;
    list.location = location;
    for (const auto& text : texts)
    {
        list.items.push_back(ReadScenarioYaml(text, location, key));
    }
    return list;
}

/// Applies one override. Arguments and result are those of KeyEditor::Set. @throws ScenarioError
std::optional<std::string>
ApplyOverride(const ScenarioOverride& change,
              ScenarioValue& written,
              KeyEditor& editor,
              bool mayWait)
{
    const auto& key = change.key;
    const ScenarioLocation location{change.source, 0};
    if (!change.yaml)
    {
        throw ScenarioError(
            Diagnostic{DiagnosticCode::INVALID_VALUE, location, "", "KEY=VALUE", key});
    }
    if (key.empty() || key == "include" || key.back() == '.' || key.front() == '.')
    {
        throw ScenarioError(location, key, "a key that can be set", key);
    }
    if (key != "sweep" && IsWithin(key, "sweep")) // the rest is one axis, dots included
    {
        const auto values = ReadAxisValues(*change.yaml, location, key);
        editor.SetAxis({key.substr(key.find('.') + 1), location, values});
        return key;
    }
    const auto value = ReadScenarioYaml(*change.yaml, location, key);
    if (change.isDefault && written.FindPath(key))
    {
        return key;
    }
    if (key == "workload.caliper" && IsEditedCopy(GetField(written, "workload.rounds")))
    {
        written.PutPath("workload.rounds", {}); // they were those of the previous file
    }
    return editor.Set({key, location, value}, mayWait);
}

} // namespace

AppliedOverrides
ApplyOverrides(ScenarioValue& written, const std::vector<ScenarioOverride>& overrides)
{
    AppliedOverrides applied;
    if (overrides.empty() || !written.IsMap())
    {
        return applied;
    }
    ExpandShortForms(written);
    ValuesByType cache;
    KeyEditor editor(written, cache);
    std::vector<AppliedOverrides> outcomes(overrides.size());
    const auto apply = [&](std::size_t number, bool mayWait) {
        try
        {
            if (const auto key = ApplyOverride(overrides[number], written, editor, mayWait))
            {
                outcomes[number] = {{*key}, {}};
            }
        }
        catch (const ScenarioError& error)
        {
            if (outcomes[number].keys.empty()) // else it was set, and has renamed its own entry
            {
                outcomes[number].errors = error.GetDiagnostics();
            }
        }
    };
    for (std::size_t number = 0; number < overrides.size(); ++number)
    {
        apply(number, true);
    }
    // Those after one that has waited are applied again, so that the later one always holds.
    const auto waiting = std::find_if(outcomes.begin(), outcomes.end(), [](const auto& outcome) {
        return outcome.keys.empty() && outcome.errors.empty();
    });
    for (std::size_t number = waiting - outcomes.begin(); number < overrides.size(); ++number)
    {
        apply(number, false);
    }
    for (const auto& [keys, errors] : outcomes)
    {
        applied.keys.insert(applied.keys.end(), keys.begin(), keys.end());
        applied.errors.insert(applied.errors.end(), errors.begin(), errors.end());
    }
    return applied;
}

} // namespace iotledger
} // namespace ns3
