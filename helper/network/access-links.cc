/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "access-links.h"

#include "ns3/node-list.h"
#include "ns3/node-plan.h"
#include "ns3/node.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"

#include <algorithm>
#include <array>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return whether `network.link` is a radio. Jitter alone is not: wide-area links have it too.
bool
HasGeneralRadio(const ScenarioFields& scenario)
{
    const auto profile = scenario.FindText("network.link.profile");
    return (!profile.empty() && profile != "none") ||
           (scenario.Find("network.link.duty") && scenario.GetNumber("network.link.duty") < 1) ||
           (scenario.Find("network.link.sleepAfter") &&
            !scenario.GetTime("network.link.sleepAfter").IsZero());
}

/// @return the link of `profile: none`.
FlowNetwork::LinkSpec
MakeDefaultWire()
{
    return {quantity::ParseRate(ScenarioSchema::Get("network.link.rate").GetDefault()).value(),
            quantity::ParseTime(ScenarioSchema::Get("network.link.delay").GetDefault()).value(),
            0};
}

std::string
NameGeneralKey(GeneralLink general, const std::string& field)
{
    return general == GeneralLink::ACCESS  ? "network.link." + field
           : general == GeneralLink::TRUNK ? "network.trunk." + field
                                           : "";
}

} // namespace

GeneralLink
FindGeneralLink(const ScenarioFields& scenario, const NodeSet& nodes)
{
    if (nodes.hasTrunk)
    {
        return GeneralLink::TRUNK;
    }
    const bool isWired = nodes.tier != NodeTier::CLIENT && HasGeneralRadio(scenario) &&
                         !scenario.GetFlag("network.serverRadios");
    return isWired ? GeneralLink::WIRE : GeneralLink::ACCESS;
}

bool
DescribesLink(const ScenarioValue& link)
{
    const std::array
        fields{"profile", "rate", "downRate", "delay", "loss", "jitter", "duty", "sleepAfter"};
    return link.IsScalar() || // the name of a profile
           std::ranges::any_of(fields, [&link](const char* field) { return link.Find(field); });
}

AccessLinks::AccessLinks(const ScenarioFields& scenario, int64_t stream)
    : m_general(Read(scenario, "network.link.")),
      m_stream(stream)
{
    for (const auto& entry : scenario.GetEntries("network.links"))
    {
        m_entries.push_back(Read(entry, ""));
        m_index.Add(entry.GetNodes("nodes"));
    }
}

bool
AccessLinks::IsPlain() const
{
    return m_entries.empty() && !m_general.isWhole && !m_general.downRate && !HasRadios();
}

bool
AccessLinks::HasRadios() const
{
    const auto hasRadio = [](const Settings& settings) {
        return !settings.radio.empty() || (settings.energy && settings.energy->DependsOnTime());
    };
    return hasRadio(m_general) || std::any_of(m_entries.begin(), m_entries.end(), hasRadio);
}

std::vector<std::size_t>
AccessLinks::FindEntries(const std::string& node) const
{
    return m_index.Find(node);
}

LinkDescription
AccessLinks::Describe(const std::vector<std::size_t>& entries,
                      GeneralLink general,
                      FlowNetwork::LinkSpec link) const
{
    LinkDescription description;
    if (const auto* whole = Apply(entries, general, link))
    {
        description.profile = whole->profile;
        if (whole->energy)
        {
            description.energy = *whole->energy;
        }
    }
    description.rate = link.rate;
    description.downRate = link.downRate;
    description.delay = link.delay;
    description.loss = link.loss;
    description.radio = link.radio;
    return description;
}

std::string
AccessLinks::GetRateKey(const std::string& node, GeneralLink general, bool isDown) const
{
    std::string key = NameGeneralKey(general, "rate");
    const auto apply = [&](const Settings& settings, const std::string& place) {
        if (isDown && settings.downRate)
        {
            key = place + ".downRate";
        }
        else if (settings.rate)
        {
            key = place + ".rate";
        }
    };
    if (general == GeneralLink::ACCESS)
    {
        apply(m_general, "network.link");
    }
    for (const auto number : FindEntries(node))
    {
        apply(m_entries[number], "network.links[" + std::to_string(number) + "]");
    }
    return key;
}

std::string
AccessLinks::GetKey(const std::vector<std::size_t>& entries,
                    GeneralLink general,
                    const std::string& field) const
{
    std::string key = NameGeneralKey(general, field);
    for (const auto number : entries)
    {
        if (m_entries[number].fields.count(field) > 0)
        {
            key = NameListEntry("network.links", number) + "." + field;
        }
    }
    return key;
}

void
AccessLinks::Adjust(uint32_t node,
                    const std::string& name,
                    GeneralLink general,
                    FlowNetwork::LinkSpec& link)
{
    const auto* whole = Apply(FindEntries(name), general, link);
    const Use use{link.radio, whole ? whole->energy : nullptr, whole && !whole->profile.empty()};
    if (use.radio)
    {
        if (!m_normal)
        {
            m_normal = CreateObject<NormalRandomVariable>();
            m_normal->SetStream(m_stream);
        }
        use.radio->SetRandom(m_normal);
        if (use.radio->HasReleaseAssistance())
        {
            NodeList::GetNode(node)->AggregateObject(use.radio); // for the node's MqttClient
        }
    }
    if (use.radio || use.hasProfile)
    {
        SetUse(node, use);
    }
}

void
AccessLinks::SetUse(uint32_t node, const Use& use)
{
    m_uses.resize(std::max<std::size_t>(m_uses.size(), node + 1));
    m_uses[node] = use;
}

AccessLinks::Use
AccessLinks::GetUse(uint32_t node) const
{
    return node < m_uses.size() ? m_uses[node] : Use();
}

std::vector<std::pair<std::string, std::string>>
AccessLinks::GetProfileDigests() const
{
    std::vector<std::pair<std::string, std::string>> digests;
    digests.reserve(m_profiles.size());
    for (const auto& [text, profile] : m_profiles)
    {
        digests.emplace_back(profile.name, profile.digest);
    }
    return digests;
}

const AccessLinks::Settings*
AccessLinks::Apply(const std::vector<std::size_t>& entries,
                   GeneralLink general,
                   FlowNetwork::LinkSpec& link) const
{
    const Settings* whole = nullptr;
    std::map<std::string, Ptr<AttributeValue>> attributes;
    const auto apply = [&](const Settings& settings) {
        if (settings.isWhole)
        {
            whole = &settings;
            attributes.clear();
        }
        link.rate = settings.rate.value_or(link.rate);
        link.downRate = settings.rate || settings.downRate ? settings.downRate : link.downRate;
        link.delay = settings.delay.value_or(link.delay);
        link.loss = settings.loss.value_or(link.loss);
        for (const auto& [attribute, value] : settings.radio)
        {
            attributes[attribute] = value;
        }
    };
    if (general == GeneralLink::ACCESS)
    {
        apply(m_general);
    }
    else if (general == GeneralLink::WIRE)
    {
        link = MakeDefaultWire();
    }
    for (const auto number : entries)
    {
        apply(m_entries[number]);
    }
    const auto* energy = whole ? whole->energy : nullptr;
    if (!attributes.empty() || (energy && energy->DependsOnTime()))
    {
        link.radio = CreateObject<Radio>();
        for (const auto& [attribute, value] : attributes)
        {
            link.radio->SetAttribute(attribute, *value);
        }
        if (energy && !energy->activeTime.IsZero()) // so long, it is busy with a packet
        {
            link.radio->SetAttribute("ReleaseTime", TimeValue(energy->activeTime));
        }
    }
    return whole;
}

AccessLinks::Settings
AccessLinks::Read(const ScenarioFields& fields, const std::string& prefix)
{
    Settings settings;
    const auto name = fields.FindText(prefix + "profile");
    settings.isWhole = !name.empty();
    if (settings.isWhole && name != "none")
    {
        settings.profile = name;
        if (m_profiles.count(name) == 0)
        {
            m_profiles.emplace(name, LinkProfile::Load(name));
        }
        const auto& energy = m_profiles.at(name).energy;
        settings.energy = energy ? &*energy : nullptr;
    }
    fields.Take(prefix + "rate", &ScenarioFields::GetRate, settings.rate);
    fields.Take(prefix + "downRate", &ScenarioFields::GetRate, settings.downRate);
    fields.Take(prefix + "delay", &ScenarioFields::GetTime, settings.delay);
    fields.Take(prefix + "loss", &ScenarioFields::GetNumber, settings.loss);
    for (const std::string field : {"delay", "loss"})
    {
        if (fields.Find(prefix + field))
        {
            settings.fields.insert(field);
        }
    }
    for (const std::string field : {"jitter",
                                    "duty",
                                    "wakeTime",
                                    "sleepAfter",
                                    "listenInterval",
                                    "joinTime",
                                    "releaseAssistance",
                                    "psm",
                                    "activeTimer"})
    {
        if (const auto* value = fields.Find(prefix + field))
        {
            const auto& key = ScenarioSchema::Get("network.link." + field);
            settings.radio[key.GetAttribute()] = key.MakeValue(value->text);
            settings.fields.insert(field);
        }
    }
    return settings;
}

} // namespace iotledger
} // namespace ns3
