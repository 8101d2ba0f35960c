/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-schema.h"

#include "ns3/name-list.h"
#include "ns3/scenario-error.h"
#include "ns3/section-description.h"
#include "ns3/unknown-key.h"

#include <algorithm>
#include <stdexcept>
#include <unordered_map>

namespace ns3
{
namespace iotledger
{
namespace
{

/// A key, or a map of keys, or both.
struct SchemaNode
{
    const ScenarioKey* key{nullptr};
    const SectionDescription* owner{nullptr}; //!< null: several sections have keys in it
    std::vector<std::string> fields{};
};

/// @return all keys, and all maps that lead to one, by dotted name.
const std::unordered_map<std::string, SchemaNode>&
GetSchemaNodes()
{
    static const auto all = [] {
        std::unordered_map<std::string, SchemaNode> nodes{{"", {}}};
        auto key = ScenarioSchema::GetKeys().begin();
        for (const auto& section : GetSections())
        {
            for (const auto end = key + static_cast<std::ptrdiff_t>(section.keys.size());
                 key != end;
                 ++key)
            {
                const auto& name = key->GetName();
                for (std::size_t begin = 0, dot = 0; dot < name.size(); begin = dot + 1)
                {
                    dot = std::min(name.find('.', begin), name.size());
                    const auto [node, isNew] =
                        nodes.try_emplace(name.substr(0, dot), SchemaNode{nullptr, &section});
                    node->second.owner = node->second.owner == &section ? &section : nullptr;
                    if (isNew && name[dot - 1] != ']')
                    {
                        nodes.at(name.substr(0, begin > 0 ? begin - 1 : 0))
                            .fields.push_back(name.substr(begin, dot - begin));
                    }
                }
                nodes.at(name).key = &*key;
            }
        }
        return nodes;
    }();
    return all;
}

std::vector<std::string>
ListKeysOf(ScenarioShape shape)
{
    std::vector<std::string> names;
    for (const auto& key : ScenarioSchema::GetKeys())
    {
        if (key.GetShape() == shape)
        {
            names.push_back(key.GetName());
        }
    }
    return names;
}

/// @return @p name with the name that the user gave an entry replaced by *, and a field of the only
/// group of nodes named as one in a list of groups.
std::string
ToPattern(const std::string& name)
{
    for (const auto& groups : ScenarioSchema::GetGroups())
    {
        if (name != groups && IsWithin(name, groups))
        {
            return groups + "[]" + name.substr(groups.size());
        }
    }
    static const auto named = ListKeysOf(ScenarioShape::NAMED);
    const std::size_t last = name.rfind('.');
    for (const auto& map : named)
    {
        if (IsWithin(name, map) && last != std::string::npos && last > map.size())
        {
            // The user's name may have dots, and a map of the entry may follow it.
            const std::size_t inner = name.rfind('.', last - 1);
            const auto found = GetSchemaNodes().find(map + ".*" + name.substr(inner, last - inner));
            const bool isInner = inner > map.size() && found != GetSchemaNodes().end() &&
                                 !found->second.fields.empty();
            return map + ".*" + name.substr(isInner ? inner : last);
        }
    }
    return name;
}

const SchemaNode&
FindSchemaNode(const std::string& pattern)
{
    static const SchemaNode none;
    const auto found = GetSchemaNodes().find(pattern);
    return found == GetSchemaNodes().end() ? none : found->second;
}

/// @return the FREE map that @p name is in; null if it is in none.
const ScenarioKey*
FindFreeMap(const std::string& name)
{
    for (auto dot = name.find('.'); dot != std::string::npos; dot = name.find('.', dot + 1))
    {
        const auto* key = FindSchemaNode(ToPattern(name.substr(0, dot))).key;
        if (key && key->GetShape() == ScenarioShape::FREE)
        {
            return key;
        }
    }
    return nullptr;
}

} // namespace

const std::vector<ScenarioKey>&
ScenarioSchema::GetKeys()
{
    static const auto keys = [] {
        std::vector<ScenarioKey> all;
        for (const auto& section : GetSections())
        {
            all.insert(all.end(), section.keys.begin(), section.keys.end());
        }
        return all;
    }();
    return keys;
}

const std::vector<std::string>&
ScenarioSchema::GetGroups()
{
    static const auto groups = ListKeysOf(ScenarioShape::GROUPS);
    return groups;
}

const ScenarioKey*
ScenarioSchema::Find(const std::string& name)
{
    const auto* key = FindSchemaNode(name).key;
    key = key ? key : FindFreeMap(name);
    return key ? key : FindSchemaNode(ToPattern(name)).key;
}

const ScenarioKey&
ScenarioSchema::Get(const std::string& name)
{
    const ScenarioKey* key = Find(name);
    if (!key)
    {
        throw std::logic_error(name + " is not a scenario key");
    }
    return *key;
}

bool
ScenarioSchema::IsSection(const std::string& name)
{
    return !name.empty() && !GetFields(name).empty();
}

const std::vector<std::string>&
ScenarioSchema::GetFields(const std::string& name)
{
    return FindSchemaNode(name).fields;
}

const SectionDescription*
ScenarioSchema::FindOwner(const std::string& name)
{
    return FindSchemaNode(ToPattern(name)).owner;
}

bool
ScenarioSchema::IsSetting(const ScenarioKey& key)
{
    const std::string& name = key.GetName();
    const bool isInStructure =
        name.find('.') != std::string::npos && Find(name.substr(0, name.rfind('.')));
    return key.GetForm() != ScenarioForm::STRUCTURE &&
           name.find_first_of("*[") == std::string::npos && !isInStructure && name != "include";
}

void
ScenarioSchema::RefuseUnknown(const ScenarioLocation& location, const std::string& name)
{
    RefuseUnknownKey(location, name, ToPattern(name), nullptr);
}

} // namespace iotledger
} // namespace ns3
