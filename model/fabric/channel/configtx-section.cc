/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "configtx-section.h"

#include "ns3/error-recovery.h"
#include "ns3/go-duration.h"
#include "ns3/near-names.h"
#include "ns3/scenario-error.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-yaml.h"

#include <algorithm>
#include <cctype>
#include <limits>
#include <optional>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint64_t KIBI = 1024;

/// @return [B] "512 KB", "99MB", "10m", "4096"; empty for anything else, or from 4 GiB on
std::optional<uint32_t>
ParseBytes(const std::string& text)
{
    const auto digits = text.find_first_not_of("0123456789");
    const auto number = quantity::ParseCount(text.substr(0, digits));
    auto unit = digits == std::string::npos ? std::string() : text.substr(digits);
    unit.erase(0, unit.find_first_not_of(" \t"));
    std::transform(unit.begin(), unit.end(), unit.begin(), [](unsigned char c) {
        return std::tolower(c);
    });
    uint64_t size = 1;
    for (const auto* name : {"", "k", "m", "g"})
    {
        if (unit == name || (size > 1 && unit == std::string(name) + "b"))
        {
            const auto fits = number && *number <= std::numeric_limits<uint32_t>::max() / size;
            return fits ? std::optional(static_cast<uint32_t>(*number * size)) : std::nullopt;
        }
        size *= KIBI;
    }
    return std::nullopt;
}

/// @return whether two keys differ in letter case at most.
bool
AreAlike(const std::string& a, const std::string& b)
{
    return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](unsigned char x, unsigned char y) {
        return std::tolower(x) == std::tolower(y);
    });
}

} // namespace

const ScenarioValue*
FindField(const ScenarioValue& structure, const std::string& key)
{
    if (const auto* value = structure.Find(key))
    {
        return value;
    }
    for (const auto& entry : structure.entries)
    {
        if (AreAlike(entry.key, key))
        {
            return &entry.value;
        }
    }
    return nullptr;
}

ConfigtxSection::ConfigtxSection(const ScenarioValue& map,
                                 const std::string& key,
                                 std::initializer_list<const char*> known,
                                 ErrorRecovery& recovery)
    : m_map(map),
      m_key(key),
      m_isStructure(known.size() > 0),
      m_recovery(recovery)
{
    if (!map.IsMap())
    {
        throw ScenarioError(map.location, key, "a map", WriteYamlLine(map));
    }
    const std::vector<std::string> names(known.begin(), known.end());
    for (const auto& entry : map.entries)
    {
        const auto isMeant = [&entry](const auto& name) { return AreAlike(name, entry.key); };
        if (m_isStructure && std::none_of(names.begin(), names.end(), isMeant))
        {
            const ScenarioError error(entry.location,
                                      GetKey(entry.key),
                                      "a key of configtx.yaml",
                                      entry.key,
                                      SuggestName(entry.key, names));
            recovery.Add(error.GetDiagnostics().front());
            const auto nearest = FindMisspeltName(entry.key, names);
            const auto meant = nearest.empty() ? names : std::vector{nearest};
            m_meant.insert(m_meant.end(), meant.begin(), meant.end());
        }
    }
}

bool
ConfigtxSection::Attempt(const std::function<void()>& step) const
{
    return m_recovery.Attempt(step);
}

void
ConfigtxSection::ReadEach(const std::string& key,
                          std::initializer_list<const char*> known,
                          const std::function<void(const ConfigtxSection& item)>& read) const
{
    for (const auto& item : GetList(key))
    {
        Attempt([&] { read(ConfigtxSection(item, GetKey(key), known, m_recovery)); });
    }
}

bool
ConfigtxSection::MayBeMisspelt(const std::string& key) const
{
    return Find(key) == nullptr && std::count(m_meant.begin(), m_meant.end(), key) > 0;
}

std::string
ConfigtxSection::GetKey(const std::string& key) const
{
    return m_key.empty() ? key : m_key + "." + key;
}

void
ConfigtxSection::Refuse(const std::string& key, const std::string& expected) const
{
    if (MayBeMisspelt(key))
    {
        m_recovery.Abandon();
    }
    const auto* value = Find(key);
    throw ScenarioError(value != nullptr ? value->location : m_map.location,
                        GetKey(key),
                        expected,
                        value == nullptr    ? "nothing"
                        : value->IsScalar() ? value->text
                                            : WriteYamlLine(*value));
}

const ScenarioValue*
ConfigtxSection::Find(const std::string& key) const
{
    const auto* value = m_isStructure ? FindField(m_map, key) : m_map.Find(key);
    return value == nullptr || value->kind == ScenarioValue::Kind::NOTHING ? nullptr : value;
}

const ScenarioValue&
ConfigtxSection::Get(const std::string& key) const
{
    const auto* value = Find(key);
    if (value == nullptr)
    {
        Refuse(key, "a value");
    }
    return *value;
}

ConfigtxSection
ConfigtxSection::Enter(const std::string& key, std::initializer_list<const char*> known) const
{
    return ConfigtxSection(Get(key), GetKey(key), known, m_recovery);
}

std::vector<ScenarioValue>
ConfigtxSection::GetList(const std::string& key) const
{
    const auto* value = Find(key);
    if (value == nullptr)
    {
        return {};
    }
    return value->IsList() ? value->items : std::vector<ScenarioValue>{*value};
}

std::string
ConfigtxSection::GetText(const std::string& key) const
{
    const auto& value = Get(key);
    if (!value.IsScalar() || value.text.empty())
    {
        Refuse(key, "a string");
    }
    return value.text;
}

uint32_t
ConfigtxSection::GetCount(const std::string& key, uint32_t standard) const
{
    if (Find(key) == nullptr)
    {
        return standard;
    }
    const auto count = quantity::ParseCount(GetText(key));
    if (!count || *count > std::numeric_limits<uint32_t>::max())
    {
        Refuse(key, "a whole number");
    }
    return *count == 0 ? standard : static_cast<uint32_t>(*count);
}

uint32_t
ConfigtxSection::GetBytes(const std::string& key, uint32_t standard) const
{
    if (Find(key) == nullptr)
    {
        return standard;
    }
    const auto bytes = ParseBytes(GetText(key));
    if (!bytes)
    {
        Refuse(key, "a size below 4 GB such as 512 KB or 99 MB (KB, MB, GB: 1024 each)");
    }
    return *bytes == 0 ? standard : *bytes;
}

Time
ConfigtxSection::GetTime(const std::string& key, Time standard) const
{
    if (Find(key) == nullptr)
    {
        return standard;
    }
    const auto time = ParseGoDuration(GetText(key));
    if (!time)
    {
        Refuse(key, "a time such as 2s or 500ms (ns, us, ms, s, m, h)");
    }
    return time->IsZero() ? standard : *time;
}

std::set<std::string>
ConfigtxSection::GetCapabilities(std::set<std::string> standard) const
{
    if (Find("Capabilities") == nullptr)
    {
        return standard;
    }
    const auto section = Enter("Capabilities", {});
    std::set<std::string> capabilities;
    for (const auto& entry : section.m_map.entries)
    {
        const auto isOn =
            entry.value.IsScalar() ? quantity::ParseFlag(entry.value.text) : std::nullopt;
        if (!isOn)
        {
            Attempt([&] { section.Refuse(entry.key, "true or false"); });
        }
        else if (*isOn)
        {
            capabilities.insert(entry.key);
        }
    }
    return capabilities;
}

PolicyDefinitions
ConfigtxSection::GetPolicies(std::initializer_list<const char*> required) const
{
    const auto section = Enter("Policies", {});
    PolicyDefinitions policies;
    for (const auto& entry : section.m_map.entries)
    {
        Attempt([&] {
            const auto policy = section.Enter(entry.key, {"Type", "Rule"});
            const auto type = policy.GetText("Type");
            if (type != "Signature" && type != "ImplicitMeta")
            {
                policy.Refuse("Type", "Signature or ImplicitMeta");
            }
            const auto rule = policy.GetText("Rule");
            try
            {
                policies.emplace(entry.key, PolicyDefinition::Parse(type, rule));
            }
            catch (const PolicyError& error)
            {
                throw ScenarioError(policy.Get("Rule").location,
                                    policy.GetKey("Rule"),
                                    type == "Signature" ? "a signature policy"
                                                        : "an implicit meta policy",
                                    rule,
                                    error.what());
            }
        });
    }
    for (const auto* name : required)
    {
        if (section.m_map.Find(name) == nullptr)
        {
            Attempt([&] { section.Refuse(name, "a policy"); });
        }
    }
    return policies;
}

} // namespace iotledger
} // namespace ns3
