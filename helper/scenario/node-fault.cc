/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "node-fault.h"

#include "ns3/error-recovery.h"
#include "ns3/fault-groups.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-parts.h"
#include "ns3/text-format.h"

#include <algorithm>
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

/// The nodes that can suffer a type of fault.
class FaultVictims
{
  public:
    FaultVictims(const std::string& name, const ScenarioParts& parts)
    {
        for (const auto* section : parts.GetAll())
        {
            for (const auto& type : section->faults)
            {
                m_type = type.name == name && HasNodes(type) ? &type : m_type;
            }
        }
        const bool isOfEvery = m_type && m_type->target == FaultType::Target::EVERY_NODE;
        std::vector<std::string> globs;
        for (const auto& role : parts.GetRoles())
        {
            if (isOfEvery || std::ranges::contains(role.faults, name))
            {
                globs.insert(globs.end(), role.globs.begin(), role.globs.end());
                m_aliases.insert(role.alias);
            }
        }
        m_aliases.erase("");
        m_nodes = NodeSelection(isOfEvery ? std::vector<std::string>{"*"} : globs);
    }

    /// @return those that the name or glob of @p fault selects @throws ScenarioError if none
    std::vector<std::string> Choose(const NodeFault& fault, FaultTargets& targets) const
    {
        if (m_aliases.count(fault.node) > 0)
        {
            return {fault.node};
        }
        auto victims = targets.Match(fault.node);
        const auto isImmune = [this](const auto& node) { return !m_nodes.Matches(node); };
        std::erase_if(victims, isImmune);
        if (victims.empty())
        {
            throw ScenarioError(DiagnosticCode::UNKNOWN_NODE,
                                fault.location,
                                "faults[].node",
                                m_type ? m_type->nodes : "no node",
                                fault.node);
        }
        return victims;
    }

  private:
    const FaultType* m_type{nullptr};
    NodeSelection m_nodes;
    std::set<std::string> m_aliases;
};

/// @return the names and globs of a fault's field `node`, each with its own location. The resolved
/// scenario gets them too: with roles expanded, and a single one without a list.
std::vector<ScenarioValue>
ReadFaultNodes(ScenarioFields& fault, const std::vector<NodeRole>& roles)
{
    const auto* node = fault.Find("node");
    if (!node)
    {
        fault.Refuse("node", "a name or a list of names", "[]");
    }
    std::vector<ScenarioValue> names;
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

Time
ReadFaultEnd(const ScenarioFields& fault)
{
    if (fault.Find("duration"))
    {
        return fault.GetTime("at") + fault.GetTime("duration");
    }
    return fault.Find("until") ? fault.GetTime("until") : Time();
}

std::vector<NodeFault>
ReadNodeFaults(ScenarioFields& scenario, const ScenarioParts& parts)
{
    std::vector<NodeFault> faults;
    const auto roles = parts.GetRoles();
    scenario.AttemptEach("faults", [&](ScenarioFields& entry) {
        const auto& type = FindFaultType(entry, parts);
        std::vector<std::string> known{"type", "at", "node"};
        known.resize(HasNodes(type) ? 3 : 2);
        known.insert(known.end(), type.fields.begin(), type.fields.end());
        std::map<std::string, std::string> fields;
        for (const auto& field : ScenarioValue(entry.GetValue()).entries)
        {
            if (std::ranges::contains(known, field.key))
            {
                fields[field.key] = field.value.text;
            }
            else if (entry.FindWritten(field.key))
            {
                entry.Refuse(field.key,
                             Format("{} with {}", ListNames(known, " or "), type.name),
                             field.key);
            }
            else
            {
                entry.Erase(field.key);
            }
        }
        if (entry.Find("until") && entry.Find("duration"))
        {
            entry.Refuse("duration", "either until or duration", "both");
        }
        if (entry.Find("duration") && entry.GetTime("duration").IsZero())
        {
            entry.Refuse("duration", "a time above 0s");
        }
        const Time until = ReadFaultEnd(entry);
        if (entry.Find("until") && until <= entry.GetTime("at"))
        {
            entry.Refuse("until",
                         "an end time (not a duration) later than the start at " +
                             entry.GetText("at"));
        }
        if (!HasNodes(type))
        {
            return;
        }
        if (entry.IsDoubted(""))
        {
            entry.GetRecovery().Abandon(); // a default may stand for the nodes that were meant
        }
        std::string names; // of the other side
        if (type.name == "partition" || type.name == "degrade")
        {
            fields["group"] = std::to_string(faults.size()); // the same for the entry's nodes
            fields.erase("from");
            const auto* from = entry.Find("from");
            for (const auto& name :
                 from && from->IsScalar() ? std::vector{from->text} : entry.GetTexts("from"))
            {
                for (const auto& glob : ExpandRole(name, roles))
                {
                    names += glob + "\n";
                }
            }
        }
        const auto otherSide = names.empty() ? nullptr : std::make_shared<const std::string>(names);
        for (const auto& node : ReadFaultNodes(entry, roles))
        {
            fields["node"] = node.text;
            faults.push_back({type.name,
                              node.text,
                              node.location,
                              entry.GetTime("at"),
                              until,
                              fields,
                              otherSide});
        }
    });
    return faults;
}

std::vector<NodeFault>
PlaceNodeFaults(const std::vector<NodeFault>& faults,
                const ScenarioParts& parts,
                const std::vector<std::string>& nodes)
{
    FaultTargets targets(nodes);
    return PlaceNodeFaults(faults, parts, targets);
}

std::vector<NodeFault>
PlaceNodeFaults(const std::vector<NodeFault>& faults,
                const ScenarioParts& parts,
                FaultTargets& targets)
{
    constexpr std::size_t MOST = 1'000'000; // some hundred bytes each
    std::map<std::string, FaultVictims> byType;
    std::vector<std::vector<std::string>> victims; // of each fault
    std::size_t count = 0;
    for (const auto& fault : faults)
    {
        const auto& ofType = byType.try_emplace(fault.type, fault.type, parts).first->second;
        auto& chosen = victims.emplace_back();
        targets.Attempt(fault, [&] { chosen = ofType.Choose(fault, targets); });
        count += chosen.size();
        if (count > MOST)
        {
            throw ScenarioError(DiagnosticCode::TOO_LARGE,
                                fault.location,
                                "faults[].node",
                                Format("at most {} faults of all nodes", MOST),
                                fault.node);
        }
    }
    std::vector<NodeFault> placed;
    placed.reserve(count);
    for (std::size_t i = 0; i < faults.size(); ++i)
    {
        for (const auto& node : victims[i])
        {
            placed.emplace_back(faults[i]).node = node;
        }
    }
    return placed;
}

} // namespace iotledger
} // namespace ns3
