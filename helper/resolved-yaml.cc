/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "resolved-yaml.h"

#include "ns3/diagnostic-code.h"
#include "ns3/input-file.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-yaml.h"
#include "ns3/text-pattern.h"
#include "ns3/yaml-limits.h"

#include <map>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

/// What the single values at and below a key are.
enum class ValueMeaning
{
    TEXT,
    TYPED,   //!< numbers, quantities, flags or choices
    UNKNOWN, //!< any of them, as in the parameters of a plug-in
};

ValueMeaning
GetValueMeaning(const ScenarioKey& key)
{
    // Their sections read these keys themselves, so the form does not tell.
    static const std::map<std::string, ValueMeaning> ofSections{
        {"devices.*.attributes", ValueMeaning::TEXT},
        {"fabric.organizations[].attributes", ValueMeaning::TEXT},
        {"workload.operations.*.transient", ValueMeaning::TEXT},
        {"faults[].devices", ValueMeaning::TYPED},
        {"faults[].victims", ValueMeaning::TYPED},
        {"keyVerification.topics.subscribersPerTopic", ValueMeaning::TYPED},
        {"keyVerification.topics[].subscribers", ValueMeaning::TYPED},
        {"workload.rounds[].txDuration", ValueMeaning::TYPED},
        {"workload.rounds[].txNumber", ValueMeaning::TYPED},
    };
    if (const auto found = ofSections.find(key.GetName()); found != ofSections.end())
    {
        return found->second;
    }
    const auto shape = key.GetShape();
    if (key.GetForm() == ScenarioForm::TEXT || shape == ScenarioShape::TEXTS ||
        shape == ScenarioShape::NAMES || shape == ScenarioShape::NODES)
    {
        return ValueMeaning::TEXT;
    }
    return key.GetForm() == ScenarioForm::STRUCTURE ? ValueMeaning::UNKNOWN : ValueMeaning::TYPED;
}

/// @return whether a text that WriteYamlLine leaves plain needs quotes to keep its meaning.
/// Source: YAML 1.1, type repository: bool, int and float.
bool
WouldChangeType(const std::string& text, ValueMeaning meaning)
{
    static const TextPattern typed("true|false|0[xob][0-9a-fA-F_]+|"
                                   "([0-9][0-9_]*\\.?|\\.[0-9])[0-9_]*([eE][-+]?[0-9]+)?");
    static const TextPattern respelled("0[0-9xob].*|.*_.*"); // a number would lose characters
    return meaning != ValueMeaning::TYPED && typed.Matches(text) &&
           (meaning == ValueMeaning::TEXT || respelled.Matches(text));
}

/// The place of a value in the schema.
struct SchemaPosition
{
    std::string pattern;             //!< such as mqtt.users[].name
    const ScenarioKey* key{nullptr}; //!< of the pattern, or the nearest one above it
    std::size_t depth{0};            //!< lists and maps around the value

    SchemaPosition Enter(const std::string& field) const
    {
        if (pattern == "sweep")
        {
            SchemaPosition swept;
            std::size_t begin = 0;
            for (std::size_t end = 0; end != std::string::npos; begin = end + 1)
            {
                end = field.find('.', begin);
                const auto step = field.substr(begin, end - begin);
                swept = swept.Enter(step.substr(0, step.find('[')));
            }
            return {swept.pattern, swept.key, depth + 1};
        }
        for (const auto& name : {JoinKey(pattern, field), pattern + "[]." + field, pattern + ".*"})
        {
            const auto* found = ScenarioSchema::Find(name);
            if (found || ScenarioSchema::IsSection(name))
            {
                return {name, found ? found : key, depth + 1};
            }
        }
        return {JoinKey(pattern, field), key, depth + 1};
    }
};

/// Writes one scenario, and measures it against the limits of the reader.
class ResolvedWriter
{
  public:
    explicit ResolvedWriter(const ScenarioPoint& point)
        : m_point(point)
    {
    }

    std::string Write(const ScenarioValue& scenario)
    {
        constexpr std::size_t ROOM = 100; // a hundredth is left for the paths of a result's copies
        AddBlock(scenario, {}, "");
        m_key = m_largestKey;
        RequireRoom(m_text.size() + m_text.size() / ROOM <= LARGEST_TEXT_FILE, "4 MB");
        RequireRoom(m_values + m_values / ROOM <= YamlLimits::VALUES, "1000000 keys and values");
        return std::move(m_text);
    }

  private:
    void AddBlock(const ScenarioValue& map, const SchemaPosition& position, const std::string& name)
    {
        Count(map, position);
        for (const auto& entry : map.entries)
        {
            const auto begin = m_text.size();
            m_key = JoinKey(name, entry.key);
            m_text.append(2 * position.depth, ' ');
            AddKey(entry.key);
            if (!entry.value.entries.empty())
            {
                m_text += '\n';
                AddBlock(entry.value, position.Enter(entry.key), JoinKey(name, entry.key));
                continue;
            }
            m_text += ' ';
            AddLine(entry.value, position.Enter(entry.key));
            m_text += '\n';
            if (m_text.size() - begin > m_largestSize)
            {
                m_largestSize = m_text.size() - begin;
                m_largestKey = m_key;
            }
        }
    }

    void AddLine(const ScenarioValue& value, const SchemaPosition& position)
    {
        Count(value, position);
        if (value.items.empty() && value.entries.empty())
        {
            AddSingle(value, position.key ? GetValueMeaning(*position.key) : ValueMeaning::UNKNOWN);
            return;
        }
        const char* separator = value.items.empty() ? "{" : "[";
        for (const auto& item : value.items)
        {
            m_text += std::exchange(separator, ", ");
            AddLine(item, {position.pattern, position.key, position.depth + 1});
        }
        for (const auto& entry : value.entries)
        {
            m_text += std::exchange(separator, ", ");
            AddKey(entry.key);
            m_text += ' ';
            AddLine(entry.value, position.Enter(entry.key));
        }
        m_text += value.items.empty() ? '}' : ']';
    }

    void AddKey(const std::string& key)
    {
        ++m_values;
        AddSingle(ScenarioValue::MakeScalar(key), ValueMeaning::TEXT);
        m_text += ':';
    }

    void AddSingle(const ScenarioValue& value, ValueMeaning meaning)
    {
        RequireRoom(value.text.size() <= YamlLimits::TEXT, "strings of up to 4096 bytes");
        const auto text = WriteYamlLine(value);
        m_text += WouldChangeType(text, meaning) ? '"' + text + '"' : text;
    }

    void Count(const ScenarioValue& value, const SchemaPosition& position)
    {
        ++m_values;
        RequireRoom(value.IsScalar() || position.depth < YamlLimits::DEPTH,
                    "64 levels of lists and maps");
    }

    void RequireRoom(bool holds, const char* limit) const
    {
        if (!holds)
        {
            const std::string reason =
                "with its defaults and the contents of its files, a scenario may have only ";
            throw ScenarioError(Diagnostic::Because(DiagnosticCode::TOO_LARGE,
                                                    m_point.GetLocation(m_key),
                                                    m_key,
                                                    reason + limit));
        }
    }

    const ScenarioPoint& m_point;
    std::string m_text;
    std::size_t m_values{0};      //!< keys and values in the text
    std::string m_key;            //!< dotted, of the line that an error names
    std::string m_largestKey;     //!< of the longest line
    std::size_t m_largestSize{0}; //!< [B] of that line
};

} // namespace

std::string
WriteResolvedYaml(const ScenarioPoint& point, const ScenarioValue& printed)
{
    return ResolvedWriter(point).Write(printed);
}

} // namespace iotledger
} // namespace ns3
