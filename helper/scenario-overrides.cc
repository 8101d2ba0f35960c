/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-overrides.h"

#include "ns3/diagnostic-code.h"
#include "ns3/key-editor.h"
#include "ns3/released-defaults.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-yaml.h"
#include "ns3/scenario.h"
#include "ns3/secret-keys.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{
namespace
{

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
    const auto value = ReadScenarioYaml(*change.yaml, location, key);
    if (key != "sweep" && IsWithin(key, "sweep")) // the rest is one axis, dots included
    {
        editor.SetAxis({key.substr(key.find('.') + 1), location, value});
        return key;
    }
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
    KeyEditor editor(written, cache, ForgetReleasedDefaults);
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
