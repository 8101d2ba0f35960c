/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "workload-modules.h"

#include "ns3/near-names.h"
#include "ns3/scenario-fields.h"

#include <algorithm>
#include <functional>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string MODULES = "workload.modules";

/// @throws ScenarioError unless @p entry is a map of what a module does.
void
CheckEntry(const ScenarioValue& entry, const std::string& name)
{
    const std::vector<std::string> known =
        {"when", "operation", "operations", "readOnly", "txPerTurn", "prepare", "organization"};
    if (entry.kind != ScenarioValue::Kind::MAP)
    {
        RefuseValue(
            entry,
            name,
            "an operation, or a map with an operation and the arguments for which it applies");
    }
    for (const auto& [key, location, value] : entry.entries)
    {
        if (!std::ranges::contains(known, key))
        {
            throw ScenarioError(location,
                                name + "." + key,
                                "a known key",
                                key,
                                SuggestName(key, known));
        }
    }
    const ScenarioValue* when = entry.Find("when");
    if (when && !when->IsMap())
    {
        RefuseValue(*when, name + ".when", "a map of arguments, such as { consensus: true }");
    }
}

/// @return whether a round with these arguments is meant by an entry.
bool
IsMet(const ScenarioValue& entry, const RoundArguments& arguments)
{
    const ScenarioValue* when = entry.Find("when");
    const auto isGiven = [&arguments](const ScenarioEntry& wanted) {
        const auto argument = arguments.find(wanted.key);
        return argument != arguments.end() && argument->second == wanted.value.text;
    };
    return !when || std::all_of(when->entries.begin(), when->entries.end(), isGiven);
}

/// Has @p replace take the name of each argument that a text within names, and puts what it returns
/// in its place.
void
ReplaceArguments(
    ScenarioValue& value,
    const std::function<std::string(const ScenarioValue& text, const std::string&)>& replace)
{
    const std::string mark = "${argument:";
    for (auto begin = value.text.find(mark); begin != std::string::npos;
         begin = value.text.find(mark, begin))
    {
        const auto end = std::min(value.text.find('}', begin), value.text.size());
        const auto name = value.text.substr(begin + mark.size(), end - begin - mark.size());
        const auto replacement = replace(value, name);
        value.text.replace(begin, end + 1 - begin, replacement);
        begin += replacement.size();
    }
    for (auto& item : value.items)
    {
        ReplaceArguments(item, replace);
    }
    for (auto& entry : value.entries)
    {
        ReplaceArguments(entry.value, replace);
    }
}

} // namespace

WorkloadModules::WorkloadModules(const ScenarioValue& table)
{
    if (!table.IsMap())
    {
        RefuseValue(table, MODULES, "a map of operations by workload module");
    }
    for (const auto& [module, location, value] : table.entries)
    {
        ScenarioValue entries =
            value.kind == ScenarioValue::Kind::LIST ? value : ScenarioValue::MakeList({value});
        entries.location = location;
        for (auto& entry : entries.items)
        {
            if (entry.IsScalar()) // only an operation
            {
                ScenarioValue whole;
                whole.Put("operation", entry);
                whole.location = value.IsScalar() ? location : entry.location;
                entry = std::move(whole);
            }
            CheckEntry(entry, GetKey(module));
        }
        m_entries[module] = std::move(entries);
    }
}

std::string
WorkloadModules::GetKey(const std::string& module)
{
    return MODULES + "." + module;
}

bool
WorkloadModules::Has(const std::string& module) const
{
    return m_entries.count(module) > 0;
}

std::set<std::string>
WorkloadModules::GetArguments(const std::string& module) const
{
    std::set<std::string> names;
    for (ScenarioValue entry : m_entries.at(module).items)
    {
        for (const auto& wanted :
             entry.Find("when") ? entry.Find("when")->entries : std::vector<ScenarioEntry>())
        {
            names.insert(wanted.key);
        }
        ReplaceArguments(entry, [&names](const ScenarioValue&, const std::string& name) {
            names.insert(name);
            return std::string();
        });
    }
    return names;
}

ScenarioValue
WorkloadModules::Find(const ScenarioValue& module,
                      const std::string& name,
                      const RoundArguments& arguments) const
{
    const auto found = m_entries.find(module.text);
    if (found == m_entries.end())
    {
        const auto known = ListNames(ListKeys(m_entries));
        RefuseValue(module,
                    name,
                    known.empty() ? "a module from the table of modules, which is empty"
                                  : "one of the modules in the table: " + known);
    }
    const auto& entries = found->second.items;
    const auto entry = std::find_if(entries.begin(), entries.end(), [&](const auto& candidate) {
        return IsMet(candidate, arguments);
    });
    if (entry == entries.end())
    {
        throw ScenarioError(found->second.location,
                            GetKey(module.text),
                            "an entry for the arguments of the round at " +
                                module.location.ToString(),
                            "");
    }
    ScenarioValue work = *entry;
    work.Erase("when");
    ReplaceArguments(work, [&](const ScenarioValue& text, const std::string& argument) {
        const auto given = arguments.find(argument);
        if (given == arguments.end())
        {
            throw ScenarioError(text.location,
                                GetKey(module.text),
                                "an argument that the round at " + module.location.ToString() +
                                    " has",
                                argument);
        }
        return given->second;
    });
    return work;
}

} // namespace iotledger
} // namespace ns3
