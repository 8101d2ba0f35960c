/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "node-fault.h"

#include "ns3/scenario-fields.h"
#include "ns3/scenario-parts.h"

#include <set>

namespace ns3
{
namespace iotledger
{
namespace
{

bool
HasNodes(const FaultType& type)
{
    return type.target != FaultType::Target::NO_NODE;
}

/// @return the type of an entry. Of those with its name, the one that has nodes if it names one.
const FaultType&
FindFaultType(const ScenarioFields& fault, const ScenarioParts& parts)
{
    const FaultType* found = nullptr;
    std::set<std::string> names;
    std::vector<std::string> elsewhere; // sections that have the type and are missing
    for (const auto& section : GetSections())
    {
        for (const auto& type : section.faults)
        {
            const bool isMeant = type.name == fault.GetText("type") &&
                                 fault.FindText(type.variant.key) == type.variant.value;
            if (parts.Has(section.name))
            {
                names.insert(type.name);
                const bool isBetter =
                    !found || HasNodes(type) == (fault.FindWritten("node") != nullptr);
                found = isMeant && isBetter ? &type : found;
            }
            else if (isMeant)
            {
                elsewhere.push_back(section.name);
            }
        }
    }
    if (!found)
    {
        fault.Refuse("type",
                     ListNames(names, " or "),
                     {},
                     "it is a fault of " + ListNames(elsewhere, " or "));
    }
    return *found;
}

/// @return those of the nodes that a fault's name matches which suffer it. @throws ScenarioError
std::vector<std::string>
ChooseVictims(const NodeFault& fault,
              const ScenarioParts& parts,
              const std::vector<std::string>& matches)
{
    const FaultType* type = nullptr;
    for (const auto* section : parts.GetAll())
    {
        for (const auto& own : section->faults)
        {
            type = own.name == fault.type && HasNodes(own) ? &own : type;
        }
    }
    const bool isOfEvery = type && type->target == FaultType::Target::EVERY_NODE;
    std::vector<std::string> globs; // of the roles that list the fault
    for (const auto& role : parts.GetRoles())
    {
        const bool isListed = IsAmong(fault.type, role.faults);
        if (role.alias == fault.node && (isListed || isOfEvery))
        {
            return {role.alias};
        }
        globs.insert(globs.end(),
                     role.globs.begin(),
                     isListed ? role.globs.end() : role.globs.begin());
    }
    std::vector<std::string> victims;
    std::copy_if(
        matches.begin(),
        matches.end(),
        std::back_inserter(victims),
        [listed = NodeSelection(globs)](const auto& node) { return listed.Matches(node); });
    if (victims.empty() && (!isOfEvery || matches.empty()))
    {
        throw ScenarioError(fault.location,
                            "faults[].node",
                            type ? type->nodes : "no node",
                            fault.node);
    }
    return victims.empty() ? matches : victims;
}

/// @return the names and globs of a fault's field `node`, each with its own location. The resolved
/// scenario gets them too: with roles expanded, and a single one without a list.
std::vector<ScenarioValue>
ReadFaultNodes(ScenarioFields& fault, const ScenarioParts& parts)
{
    const auto* node = fault.Find("node");
    if (!node)
    {
        fault.Refuse("node", "a name or a list of names", "[]");
    }
    std::vector<ScenarioValue> names;
    const auto roles = parts.GetRoles();
    for (const auto& item : node->IsScalar() ? std::vector{*node} : node->items)
    {
        for (const auto& glob : ExpandRole(item.text, roles))
        {
            names.emplace_back(item).text = glob;
        }
    }
    fault.Edit("node") = names.size() == 1 ? names.front() : ScenarioValue::MakeList(names);
    return names;
}

} // namespace

std::vector<NodeFault>
ReadNodeFaults(ScenarioFields& scenario, const ScenarioParts& parts)
{
    std::vector<NodeFault> faults;
    for (auto& entry : scenario.GetEntries("faults"))
    {
        const auto& type = FindFaultType(entry, parts);
        std::vector<std::string> known{"type", "at", "node"};
        known.resize(HasNodes(type) ? 3 : 2);
        known.insert(known.end(), type.fields.begin(), type.fields.end());
        std::map<std::string, std::string> fields;
        for (const auto& field : ScenarioValue(entry.GetValue()).entries)
        {
            if (IsAmong(field.key, known))
            {
                fields[field.key] = field.value.text;
            }
            else if (entry.FindWritten(field.key))
            {
                entry.Refuse(field.key, ListNames(known, " or ") + " with " + type.name, field.key);
            }
            else
            {
                entry.Erase(field.key);
            }
        }
        const Time until = entry.Find("until") ? entry.GetTime("until") : Time();
        if (entry.Find("until") && until <= entry.GetTime("at"))
        {
            entry.Refuse("until",
                         "an end time (not a duration) later than the start at " +
                             entry.GetText("at"));
        }
        if (!HasNodes(type))
        {
            continue;
        }
        if (type.name == "partition" || type.name == "degrade")
        {
            fields["group"] = std::to_string(faults.size()); // the same for the entry's nodes
            fields.erase("from");
            const auto* from = entry.Find("from");
            for (const auto& name :
                 from && from->IsScalar() ? std::vector{from->text} : entry.GetTexts("from"))
            {
                for (const auto& glob : ExpandRole(name, parts.GetRoles()))
                {
                    fields["from"] += glob + "\n";
                }
            }
        }
        for (const auto& node : ReadFaultNodes(entry, parts))
        {
            fields["node"] = node.text;
            faults.push_back(
                {type.name, node.text, node.location, entry.GetTime("at"), until, fields});
        }
    }
    return faults;
}

std::vector<NodeFault>
PlaceNodeFaults(const std::vector<NodeFault>& faults,
                const ScenarioParts& parts,
                const std::vector<std::string>& nodes)
{
    constexpr std::size_t MOST = 1'000'000; // some hundred bytes each
    NodeIndex index;
    for (const auto& fault : faults)
    {
        index.Add(NodeSelection({fault.node}));
    }
    std::vector<std::vector<std::string>> matches(faults.size());
    std::size_t count = 0;
    for (std::size_t i = 0; i < nodes.size() && !faults.empty(); ++i)
    {
        for (const auto fault : index.Find(nodes[i]))
        {
            matches[fault].push_back(nodes[i]);
            if (++count > MOST)
            {
                throw ScenarioError(faults[fault].location,
                                    "faults[].node",
                                    "at most " + std::to_string(MOST) + " faults of all nodes",
                                    faults[fault].node);
            }
        }
    }
    std::vector<NodeFault> placed;
    for (std::size_t i = 0; i < faults.size(); ++i)
    {
        for (const auto& node : ChooseVictims(faults[i], parts, matches[i]))
        {
            placed.emplace_back(faults[i]).node = node;
        }
    }
    return placed;
}

} // namespace iotledger
} // namespace ns3
