/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-point.h"

#include "ns3/error-list.h"
#include "ns3/fault-groups.h"
#include "ns3/object-base.h"
#include "ns3/object-factory.h"
#include "ns3/profile-file.h"
#include "ns3/run-length.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/section.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Adds the keys of conditions that a section might have made hold, had it been read to its end.
void
AssumeConditionsOf(const SectionDescription& section, std::set<std::string>& assumed)
{
    for (const auto& key : ScenarioSchema::GetKeys())
    {
        for (const auto& conditions : key.GetConditions())
        {
            for (const auto& condition : conditions)
            {
                const auto top = condition.key.substr(0, condition.key.find('.'));
                if (top == section.name || std::ranges::contains(section.brings, top))
                {
                    assumed.insert(condition.key);
                }
            }
        }
    }
}

/// @return whether an error is in a section whose keys may bring other sections or roles. Those of
/// a section that only needs others, such as fabric, do not.
bool
MayHideSection(const Diagnostic& error)
{
    return error.code != DiagnosticCode::MISSING_SECTION &&
           std::any_of(GetSections().begin(), GetSections().end(), [&error](const auto& section) {
               return !section.isAskedFor && (!section.checkParts || section.findRoles) &&
                      IsWithin(error.key, section.name);
           });
}

} // namespace

ScenarioWork&
ScenarioWork::operator+=(const ScenarioWork& more)
{
    messages += more.messages;
    transactions += more.transactions;
    queries += more.queries;
    bytes += more.bytes;
    servers += more.servers;
    notifications += more.notifications;
    realKeys += more.realKeys;
    frames += more.frames;
    beacons += more.beacons;
    receptions += more.receptions;
    sleepingReceptions += more.sleepingReceptions;
    isOpenEnded = isOpenEnded || more.isOpenEnded;
    roundSeconds += more.roundSeconds;
    blocks += more.blocks;
    gossipConnections += more.gossipConnections;
    gossipMessages += more.gossipMessages;
    gossipTasks += more.gossipTasks;
    return *this;
}

ScenarioPoint::ScenarioPoint(const ScenarioValue& scenario,
                             ScenarioRelations relations,
                             ValuesByType& cache,
                             ErrorList* errors)
    : ScenarioTree(scenario),
      m_relations(relations),
      m_cache(cache)
{
    if (!scenario.IsMap())
    {
        RefuseValue(scenario, "file", "a map of keys and values");
    }
    recovery.SetActive(true);
    ReadAndCheck();
    recovery.SetActive(false);
    if (!recovery.HasErrors())
    {
        return;
    }
    const auto isDoubted = [this](const OwnPartUse& use) {
        const auto parameters = use.key.substr(0, use.key.rfind('.') + 1) + "parameters";
        return recovery.IsDoubted(use.key) || recovery.IsDoubted(parameters);
    };
    std::erase_if(m_ownParts, isDoubted);
    ErrorList alone;
    (errors ? *errors : alone).Add(recovery);
    alone.ThrowIfAny();
}

void
ScenarioPoint::ReadAndCheck()
{
    m_parts = ScenarioParts::Find(written);
    const bool areSectionsKnown = m_parts.CheckSections(written, recovery);
    if (!areSectionsKnown)
    {
        recovery.SetNodesKnown("", false);
    }
    auto readings = ExpandSections();
    Resolve(m_parts);
    if (std::any_of(recovery.GetErrors().begin(), recovery.GetErrors().end(), MayHideSection))
    {
        recovery.Withhold(DiagnosticCode::MISSING_SECTION);
    }
    m_ownParts = ListOwnParts();
    if (!areSectionsKnown || !ReadSections(readings))
    {
        recovery.NoteUnchecked();
        return;
    }
    DoubtNodes(readings);
    for (const auto* part : m_parts.GetAll())
    {
        Section::Get(part->name).Complete(*this);
    }
    AttemptStep([this] { RunLength::SetDefaultLimit(*this); });
    if (!MayBeIncomplete())
    {
        CheckSections(readings);
    }
}

ScenarioPoint::Readings
ScenarioPoint::ExpandSections()
{
    Readings readings;
    for (const auto* part : m_parts.GetAll())
    {
        const auto& section = Section::Get(part->name);
        const bool isExpanded = recovery.Attempt([&] {
            AddDiagnostics(section.Import(written));
            section.Expand(written, m_parts);
        });
        readings[part->name] = isExpanded ? Reading::SURE : Reading::FAILED;
    }
    return readings;
}

bool
ScenarioPoint::ReadSections(Readings& readings)
{
    AttemptStep([this] { m_faults = ReadNodeFaults(*this, m_parts); });
    for (const auto* part : m_parts.GetAll())
    {
        const auto& section = Section::Get(part->name);
        readings[part->name] = AttemptSection(part->name, readings, [&] { section.Read(*this); });
        if (part->name == "network" && readings[part->name] == Reading::FAILED)
        {
            return false; // all sections use its settings
        }
    }
    return true;
}

void
ScenarioPoint::DoubtNodes(const Readings& readings)
{
    if (!recovery.HasErrors())
    {
        return;
    }
    for (const auto* part : m_parts.GetAll())
    {
        auto roles = part->findRoles ? part->findRoles(written) : std::vector<NodeRole>();
        roles.insert(roles.end(), part->roles.begin(), part->roles.end());
        for (const auto& role : roles)
        {
            const auto keys = Section::Get(part->name).GetNodeKeys(role.name);
            const auto isDoubted = [this](const std::string& key) { return IsDoubted(key); };
            const bool areKnown =
                readings.at(part->name) != Reading::FAILED &&
                (keys.empty() ? !IsDoubted(part->name)
                              : std::none_of(keys.begin(), keys.end(), isDoubted));
            for (const auto& glob : role.globs)
            {
                recovery.SetNodesKnown(GetNodeStem(glob), areKnown);
            }
        }
    }
}

void
ScenarioPoint::CheckSections(const Readings& readings)
{
    for (const auto* part : m_parts.GetAll())
    {
        if (readings.at(part->name) == Reading::FAILED)
        {
            AssumeConditionsOf(*part, m_assumed);
        }
    }
    WarnOfNoEffect(m_assumed, m_nodes); // leaves out what depends on an error by itself
    m_isWarningSure.resize(GetDiagnostics().size(), true);
    AttemptStep([&] {
        if (recovery.HasErrors())
        {
            recovery.PutInDoubt(); // any key may decide how long a run is
        }
        RunLength::WarnOfLimit(*this);
    });
    AttemptStep([this] {
        FaultTargets targets(m_nodes, this);
        m_faults = PlaceNodeFaults(ResolveFaultGroups(std::exchange(m_faults, {}), targets),
                                   m_parts,
                                   targets);
        AddDiagnostics(MarkIdleFaults(m_faults, targets));
    });
    for (const auto* part : m_parts.GetAll())
    {
        AttemptSection(part->name, readings, [&] { Section::Get(part->name).Check(*this); });
    }
}

ScenarioPoint::Reading
ScenarioPoint::AttemptSection(const std::string& name,
                              const Readings& readings,
                              const std::function<void()>& step)
{
    Reading worst = readings.at(name);
    if (!Section::Get(name).StandsAlone())
    {
        for (const auto& [other, reading] : readings)
        {
            worst = std::max(worst, reading);
        }
    }
    return AttemptStep([&] {
        if (worst == Reading::FAILED)
        {
            recovery.Abandon();
        }
        if (worst == Reading::IN_DOUBT)
        {
            recovery.PutInDoubt();
        }
        step();
    });
}

ScenarioPoint::Reading
ScenarioPoint::AttemptStep(const std::function<void()>& step)
{
    const bool hasEnded = recovery.Attempt(step);
    m_isWarningSure.resize(GetDiagnostics().size(), !recovery.WasInDoubt());
    return !hasEnded ? Reading::FAILED : recovery.WasInDoubt() ? Reading::IN_DOUBT : Reading::SURE;
}

std::vector<Diagnostic>
ScenarioPoint::GetSureWarnings() const
{
    std::vector<Diagnostic> sure;
    for (std::size_t i = 0; i < m_isWarningSure.size(); ++i)
    {
        if (m_isWarningSure[i])
        {
            sure.push_back(GetDiagnostics()[i]);
        }
    }
    return sure;
}

bool
ScenarioPoint::Has(const std::string& section) const
{
    return m_parts.Has(section);
}

const ScenarioParts&
ScenarioPoint::GetParts() const
{
    return m_parts;
}

uint32_t
ScenarioPoint::GetSeed() const
{
    return static_cast<uint32_t>(GetCount("seed"));
}

const std::vector<std::string>&
ScenarioPoint::GetNodeNames() const
{
    GetRecovery().DependOnNodes();
    return m_nodes;
}

const std::vector<NodeFault>&
ScenarioPoint::GetNodeFaults() const
{
    return m_faults;
}

const ScenarioWork&
ScenarioPoint::GetWork() const
{
    return m_work;
}

const std::vector<OwnPartUse>&
ScenarioPoint::GetOwnParts() const
{
    return m_ownParts;
}

void
ScenarioPoint::Configure(ObjectBase& object, const std::string& section) const
{
    ForEachAttribute(object.GetInstanceTypeId(),
                     section,
                     [&object](const std::string& attribute, const AttributeValue& value) {
                         object.SetAttribute(attribute, value);
                     });
}

void
ScenarioPoint::Configure(ObjectFactory& factory, const std::string& section) const
{
    ForEachAttribute(factory.GetTypeId(),
                     section,
                     [&factory](const std::string& attribute, const AttributeValue& value) {
                         factory.Set(attribute, value);
                     });
}

ScenarioValue
ScenarioPoint::Print(const ScenarioValue* sweep) const
{
    auto printed = ScenarioTree::Print();
    auto faults = *printed.Find("faults");
    const auto namesPosition = [](const auto& axis) { return axis.key.starts_with("faults["); };
    if (!sweep || std::none_of(sweep->entries.begin(), sweep->entries.end(), namesPosition))
    {
        std::stable_partition(faults.items.begin(), faults.items.end(), [](const auto& fault) {
            return !fault.Find("node");
        });
    }
    printed.Put("faults", std::move(faults));
    if (sweep)
    {
        printed.Put("sweep", *sweep);
    }
    for (const auto* part : m_parts.GetAll())
    {
        Section::Get(part->name).Print(*this, printed);
    }
    const auto axes = sweep ? *printed.Find("sweep") : ScenarioValue(); // whose order counts
    printed.Erase("sweep");
    auto cells = printed.Find("wifi") ? *printed.Find("wifi") : ScenarioValue();
    printed.Sort();
    if (!cells.entries.empty()) // their order counts too: a node belongs to the first that has it
    {
        for (auto& cell : cells.entries)
        {
            cell.value.Sort();
        }
        printed.Put("wifi", cells);
    }
    if (sweep)
    {
        printed.Put("sweep", axes);
    }
    return printed;
}

bool
ScenarioPoint::MayBeIncomplete() const
{
    return m_relations == ScenarioRelations::IGNORED;
}

void
ScenarioPoint::AddNodes(const std::vector<std::string>& names)
{
    m_nodes.insert(m_nodes.end(), names.begin(), names.end());
}

void
ScenarioPoint::AddWork(const ScenarioWork& work)
{
    m_work += work;
}

void
ScenarioPoint::AddOwnPart(OwnPartUse use)
{
    m_ownParts.push_back(std::move(use));
}

void
ScenarioPoint::AssumeConditions(const std::string& key)
{
    m_assumed.insert(key);
}

Time
ScenarioPoint::GetLength(const std::string& key) const
{
    return std::min(GetTime(key), GetTime("timeLimit"));
}

void
ScenarioPoint::CheckAmount(const std::string& key,
                           double amount,
                           double most,
                           const std::string& what) const
{
    if (amount > most)
    {
        throw ScenarioError(DiagnosticCode::TOO_LARGE,
                            FindLocation(written, key.substr(0, key.find('['))),
                            key,
                            Format("at most {} {}", quantity::FormatNumber(most), what),
                            quantity::FormatNumber(std::round(amount)));
    }
}

void
ScenarioPoint::CheckProfile(const std::string& key,
                            const std::string& kind,
                            const std::function<void(const std::string& nameOrPath)>& read) const
{
    try
    {
        if (GetText(key) != "none")
        {
            read(GetText(key));
        }
    }
    catch (const std::invalid_argument& error)
    {
        Refuse(key, kind + " that can be read, or none", {}, ExplainProfileError(error));
    }
}

void
ScenarioPoint::ForEachAttribute(TypeId type,
                                const std::string& section,
                                const SetAttribute& set) const
{
    static const auto keys = [] {
        std::map<std::string, const ScenarioKey*> attributes;
        for (const auto& key : ScenarioSchema::GetKeys())
        {
            if (!key.GetTypeName().empty() &&
                key.GetName().find_first_of("*[") == std::string::npos)
            {
                attributes[key.GetName()] = &key;
            }
        }
        return attributes;
    }();
    for (auto next = keys.lower_bound(section);
         next != keys.end() && next->first.starts_with(section);
         ++next)
    {
        const auto& [name, key] = *next;
        TypeId owner;
        if ((section.empty() || IsWithin(name, section)) &&
            TypeId::LookupByNameFailSafe(key->GetTypeName(), &owner) &&
            (type == owner || type.IsChildOf(owner)) && Find(name))
        {
            set(key->GetAttribute(), *key->MakeValue(GetText(name)));
        }
    }
}

} // namespace iotledger
} // namespace ns3
