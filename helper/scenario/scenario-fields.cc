/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-fields.h"

#include "ns3/error-recovery.h"
#include "ns3/ineffective-keys.h"
#include "ns3/near-names.h"
#include "ns3/scenario-key.h"
#include "ns3/scenario-notation.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-yaml.h"
#include "ns3/text-format.h"
#include "ns3/unknown-key.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return the value of which a text is another spelling, as a hint; empty if there is none.
std::string
ExplainSpelling(const ScenarioKey& key, const std::string& text)
{
    if (key.GetChoices().empty())
    {
        return ExplainNotation(text, [&key](const std::string& plain) {
            return key.Canonicalize(plain).has_value();
        });
    }
    const auto meant = FindOtherSpelling(text, key.GetChoices());
    return meant.empty() ? "" : "did you mean '" + meant + "'?";
}

/// @return what a quantity's reader found. @throws std::logic_error if it found none.
template <typename T>
T
Expect(const std::optional<T>& value, const std::string& key, const char* type)
{
    if (!value)
    {
        throw std::logic_error(Format("{} is no {}", key, type));
    }
    return *value;
}

} // namespace

std::string
QuoteValue(const ScenarioValue& value)
{
    return value.IsScalar()                             ? value.text
           : value.kind == ScenarioValue::Kind::NOTHING ? ""
                                                        : WriteYamlLine(value);
}

void
RefuseValue(const ScenarioValue& value,
            const std::string& name,
            const std::string& expected,
            const std::string& hint)
{
    throw ScenarioError(value.location, name, expected, QuoteValue(value), hint);
}

ScenarioValue
GetField(const ScenarioValue& map, const std::string& field)
{
    const auto* value = map.FindPath(field);
    return value ? *value : ScenarioValue{ScenarioValue::Kind::NOTHING, map.location, {}, {}, {}};
}

const ScenarioLocation&
FindLocation(const ScenarioValue& scenario, const std::string& dottedKey)
{
    const size_t dot = dottedKey.find('.');
    for (const auto& entry : scenario.entries)
    {
        if (entry.key == dottedKey.substr(0, dot))
        {
            const auto& found = dot == std::string::npos
                                    ? entry.location
                                    : FindLocation(entry.value, dottedKey.substr(dot + 1));
            return &found == &entry.value.location ? entry.location : found;
        }
    }
    return scenario.location;
}

std::string
ReadScalar(const ScenarioKey& key, const ScenarioValue& value, const std::string& name)
{
    const auto text = value.IsScalar() ? key.Canonicalize(value.text) : std::nullopt;
    if (!text)
    {
        RefuseValue(value,
                    name,
                    key.GetExpected(),
                    value.items.empty() ? ExplainSpelling(key, value.text) : SuggestSweep(name, value));
    }
    return *text;
}

const std::vector<ScenarioValue>&
ReadList(const ScenarioValue& value, const std::string& name, const std::string& expected)
{
    if (!value.IsList())
    {
        RefuseValue(value, name, expected);
    }
    return value.items;
}

ScenarioValue
WriteNames(const std::vector<std::string>& names)
{
    std::vector<ScenarioValue> items;
    for (const auto& name : names)
    {
        items.push_back(ScenarioValue::MakeScalar(name));
    }
    return ScenarioValue::MakeList(std::move(items));
}

ScenarioValue
WriteTexts(const std::map<std::string, std::string>& texts, bool isDotted)
{
    ScenarioValue map;
    map.kind = ScenarioValue::Kind::MAP;
    for (const auto& [key, text] : texts)
    {
        const auto value = ScenarioValue::MakeScalar(text);
        isDotted ? map.PutPath(key, value) : static_cast<void>(map.Put(key, value));
    }
    return map;
}

ScenarioFields::ScenarioFields(const ScenarioValue& written,
                               ScenarioValue& resolved,
                               std::string name,
                               IneffectiveKeys& ineffective,
                               ErrorRecovery& recovery)
    : m_writtenMap(&written),
      m_resolvedMap(&resolved),
      m_name(std::move(name)),
      m_warnings(&ineffective),
      m_recovery(&recovery)
{
}

const ScenarioValue*
ScenarioFields::Find(const std::string& field) const
{
    NoteReading(field);
    return m_resolvedMap->FindPath(field);
}

const ScenarioValue*
ScenarioFields::FindWritten(const std::string& field) const
{
    NoteReading(field);
    return m_writtenMap->FindPath(field);
}

const std::string&
ScenarioFields::GetText(const std::string& field) const
{
    const auto* value = Find(field);
    if (!value || !value->IsScalar())
    {
        throw std::logic_error(GetName(field) + " is no single value of a scenario");
    }
    return value->text;
}

std::string
ScenarioFields::FindText(const std::string& field) const
{
    const auto* value = Find(field);
    return value ? value->text : "";
}

bool
ScenarioFields::GetFlag(const std::string& field) const
{
    return Expect(quantity::ParseFlag(GetText(field)), field, "flag");
}

uint64_t
ScenarioFields::GetCount(const std::string& field) const
{
    return Expect(quantity::ParseCount(GetText(field)), field, "count");
}

double
ScenarioFields::GetNumber(const std::string& field) const
{
    return Expect(quantity::ParseNumber(GetText(field)), field, "number");
}

uint64_t
ScenarioFields::GetSize(const std::string& field) const
{
    return Expect(quantity::ParseSize(GetText(field)), field, "size");
}

Time
ScenarioFields::GetTime(const std::string& field) const
{
    return Expect(quantity::ParseTime(GetText(field)), field, "time");
}

DataRate
ScenarioFields::GetRate(const std::string& field) const
{
    return Expect(quantity::ParseRate(GetText(field)), field, "rate");
}

std::vector<std::string>
ScenarioFields::GetTexts(const std::string& field) const
{
    std::vector<std::string> texts;
    if (const auto* list = Find(field))
    {
        for (const auto& item : list->items)
        {
            texts.push_back(item.text);
        }
    }
    return texts;
}

NodeSelection
ScenarioFields::GetNodes(const std::string& field) const
{
    return NodeSelection(GetTexts(field), GetLocation(field));
}

std::vector<ScenarioFields>
ScenarioFields::GetEntries(const std::string& field) const
{
    std::vector<ScenarioFields> entries;
    auto* resolved = const_cast<ScenarioValue*>(m_resolvedMap->FindPath(field));
    const auto* written = m_writtenMap->FindPath(field);
    const auto path = JoinKey(m_path, field);
    m_recovery->DependOnEntries(path);
    for (std::size_t i = 0; written && resolved && i < resolved->items.size(); ++i)
    {
        const auto& own = written->items.empty() ? *written : written->items[i];
        entries.push_back({own, resolved->items[i], GetName(field) + "[]", *m_warnings, *m_recovery});
        entries.back().m_path = path + "[" + std::to_string(i) + "]";
    }
    for (std::size_t i = 0; written && resolved && i < resolved->entries.size(); ++i)
    {
        auto& [label, location, value] = resolved->entries[i];
        if (value.IsScalar())
        {
            continue; // a field beside the maps
        }
        entries.push_back(
            {written->entries[i].value, value, GetName(field) + "." + label, *m_warnings, *m_recovery});
        entries.back().m_path = JoinKey(path, label);
        entries.back().m_label = label;
    }
    return entries;
}

bool
ScenarioFields::AttemptEach(const std::string& field,
                            const std::function<void(ScenarioFields& entry)>& read) const
{
    bool areRead = true;
    for (auto& entry : GetEntries(field))
    {
        areRead = m_recovery->Attempt([&] { read(entry); }, entry.m_path) && areRead;
    }
    return areRead;
}

void
ScenarioFields::ReadEach(const std::string& field,
                         const std::function<void(ScenarioFields& entry)>& read) const
{
    if (!AttemptEach(field, read))
    {
        m_recovery->Abandon();
    }
}

bool
ScenarioFields::Attempt(const std::vector<std::string>& needs,
                        const std::function<void()>& step) const
{
    return m_recovery->Attempt([&] {
        if (std::any_of(needs.begin(), needs.end(), [this](auto& key) { return IsDoubted(key); }))
        {
            m_recovery->Abandon();
        }
        step();
    });
}

bool
ScenarioFields::IsDoubted(const std::string& field) const
{
    return m_recovery->HasErrors() && m_recovery->IsDoubted(JoinKey(m_path, field));
}

ErrorRecovery&
ScenarioFields::GetRecovery() const
{
    return *m_recovery;
}

void
ScenarioFields::NoteReading(const std::string& field) const
{
    if (IsDoubted(field))
    {
        m_recovery->PutInDoubt();
    }
}

const std::string&
ScenarioFields::GetLabel() const
{
    return m_label;
}

std::string
ScenarioFields::GetName(const std::string& field) const
{
    return JoinKey(m_name, field);
}

const ScenarioValue&
ScenarioFields::GetValue() const
{
    NoteReading(""); // of an entry; readers of the whole scenario want only some of its keys
    return *m_resolvedMap;
}

const ScenarioLocation&
ScenarioFields::GetLocation(const std::string& field) const
{
    const auto path = field.substr(0, field.find('[')); // of a field of all entries: the list
    const auto* written = m_writtenMap->FindPath(path);
    return written && written->entries.empty() ? written->location
                                               : FindLocation(*m_writtenMap, path);
}

void
ScenarioFields::Refuse(const std::string& field,
                       const std::string& expected,
                       const std::optional<std::string>& got,
                       const std::string& hint) const
{
    const auto* value = Find(field);
    throw ScenarioError(GetLocation(field),
                        GetName(field),
                        expected,
                        got     ? *got
                        : value ? QuoteValue(*value)
                                : "",
                        hint);
}

void
ScenarioFields::RefuseEach(const std::string& field,
                           const std::string& expected,
                           const std::vector<std::string>& wrong) const
{
    NoteReading(field);
    std::vector<Diagnostic> errors;
    for (const auto& value : wrong)
    {
        const ScenarioError error(GetLocation(field), GetName(field), expected, value);
        errors.push_back(error.GetDiagnostics().front());
    }
    if (!errors.empty())
    {
        throw ScenarioError(errors);
    }
}

void
ScenarioFields::Warn(DiagnosticCode code,
                     const std::string& field,
                     const std::string& reason,
                     const std::string& hint) const
{
    auto warning = Diagnostic::Because(code, GetLocation(field), GetName(field), reason, hint);
    if (const auto* value = Find(field); value && value->IsScalar())
    {
        warning.value = value->text;
    }
    m_warnings->Warn(std::move(warning));
}

void
ScenarioFields::Warn(const Diagnostic& warning) const
{
    m_warnings->Warn(warning);
}

void
ScenarioFields::Warn(const std::string& field, const std::string& reason) const
{
    Warn(DiagnosticCode::NO_EFFECT, field, reason);
}

ScenarioValue&
ScenarioFields::Edit(const std::string& field)
{
    if (!Find(field))
    {
        m_resolvedMap->PutPath(field, {});
    }
    return const_cast<ScenarioValue&>(*Find(field));
}

void
ScenarioFields::Set(const std::string& field, const std::string& text)
{
    Edit(field) = ScenarioValue::MakeScalar(text);
}

void
ScenarioFields::SetDefault(const std::string& field, const std::string& text)
{
    if (!FindWritten(field))
    {
        Set(field, text);
    }
}

void
ScenarioFields::Erase(const std::string& field)
{
    const auto dot = field.rfind('.');
    (dot == std::string::npos ? *m_resolvedMap : Edit(field.substr(0, dot)))
        .Erase(field.substr(dot + 1));
}

} // namespace iotledger
} // namespace ns3
