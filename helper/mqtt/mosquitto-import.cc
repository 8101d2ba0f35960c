/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mosquitto-import.h"

#include "ns3/scenario-fields.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-tree.h"
#include "ns3/text-format.h"
#include "ns3/utf8.h"

#include <algorithm>
#include <filesystem>

namespace ns3
{
namespace iotledger
{
namespace
{

bool
MentionsText(const ScenarioValue& value, const std::string& text)
{
    const auto mentions = [&text](const ScenarioValue& part) { return MentionsText(part, text); };
    return value.text.contains(text) || std::ranges::any_of(value.items, mentions) ||
           std::ranges::any_of(value.entries, mentions, &ScenarioEntry::value);
}

} // namespace

MosquittoImport::MosquittoImport(const ScenarioValue& scenario, const ScenarioValue& file)
    : m_scenario(scenario),
      m_origin{"mqtt.config", ResolvePath(file.text, file.location), file.location}
{
}

const MosquittoOption&
MosquittoImport::GetOrigin() const
{
    return m_origin;
}

bool
MosquittoImport::IsWritten(const std::string& key) const
{
    return m_scenario.FindPath(key) != nullptr;
}

std::string
MosquittoImport::FindWritten(const std::string& key) const
{
    const auto* value = m_scenario.FindPath(key);
    if (!value || value->kind == ScenarioValue::Kind::NOTHING)
    {
        return "";
    }
    return ReadScalar(ScenarioSchema::Get(key), *value, key);
}

bool
MosquittoImport::IsBefore(const std::string& release) const
{
    const std::string key = "mqtt.mosquitto";
    const auto written = FindWritten(key);
    // The releases sort as texts.
    return (written.empty() ? ScenarioSchema::Get(key).GetDefault() : written) < release;
}

bool
MosquittoImport::HasFaults() const
{
    const auto* faults = m_scenario.Find("faults");
    return (faults && (!faults->items.empty() || !faults->entries.empty())) ||
           IsWritten("sweep.faults") || IsWritten("faultSchedule.program");
}

bool
MosquittoImport::HasProgramClients() const
{
    return IsWritten("devices") || IsWritten("serve");
}

bool
MosquittoImport::MayUseTopics(const std::string& prefix) const
{
    return HasProgramClients() || MentionsText(m_scenario, prefix);
}

std::optional<std::string>
MosquittoImport::FindFile(const MosquittoOption& option, const std::string& consequence)
{
    auto path = option.FindFile(std::filesystem::path(m_origin.value).parent_path().string());
    const auto text = option.GetText();
    if (text != option.value)
    {
        WarnOfStart(option, "it takes the remark for a part of the path");
    }
    if (!path)
    {
        // Anything else may be a password that was written in place of the path.
        const bool isPath = text.find('/') != std::string::npos &&
                            text.find_first_of(" \t:$=") == std::string::npos;
        LeaveOut(&option,
                 Format("{} was not found, so {}; copy it into the folder of the configuration",
                        isPath ? "'" + QuoteText(text) + "'" : "it",
                        consequence),
                 "the missing " + option.name);
    }
    return path;
}

std::string
MosquittoImport::Convert(const MosquittoOption& option, const std::string& key)
{
    const auto& known = ScenarioSchema::Get(key);
    const auto number = std::max<int64_t>(option.GetNumber(), 0); // below 0, there is no limit
    std::string text = option.value;
    switch (known.GetForm())
    {
    case ScenarioForm::FLAG:
        text = option.GetFlag() ? "true" : "false";
        break;
    case ScenarioForm::COUNT:
        text = std::to_string(number);
        break;
    case ScenarioForm::SIZE:
        text = std::to_string(number) + "B";
        break;
    case ScenarioForm::TIME:
        text = std::to_string(std::min(number, LONGEST_TIME)) + "s";
        break;
    case ScenarioForm::CHOICE:
        text = option.GetWord();
        break;
    default:
        break;
    }
    if (!known.Canonicalize(text))
    {
        option.Refuse(Format("a value that fits {}: {}", key, known.GetExpected()));
    }
    return text;
}

ScenarioValue
MosquittoImport::MakeText(const std::string& text, const MosquittoOption& source)
{
    return {ScenarioValue::Kind::SCALAR, source.location, text, {}, {}};
}

ScenarioValue
MosquittoImport::MakeList(std::vector<ScenarioValue> items, const MosquittoOption& source)
{
    return {ScenarioValue::Kind::LIST, source.location, "", std::move(items), {}};
}

ScenarioValue
MosquittoImport::MakeMap(const std::map<std::string, std::string>& texts,
                         const MosquittoOption& source)
{
    ScenarioValue map{ScenarioValue::Kind::MAP, source.location, "", {}, {}};
    for (const auto& [field, text] : texts)
    {
        map.entries.push_back({field, source.location, MakeText(text, source)});
    }
    return map;
}

void
MosquittoImport::Put(const std::string& key, ScenarioValue value)
{
    m_keys.PutPath(key, std::move(value));
}

void
MosquittoImport::Put(const std::string& key, const std::string& text, const MosquittoOption& source)
{
    Put(key, MakeText(text, source));
}

void
MosquittoImport::Put(const MosquittoMapping& mapping, const MosquittoOption* option)
{
    if (option)
    {
        Put(mapping.key, Convert(*option, mapping.key), *option);
    }
    else if (mapping.omitted)
    {
        Put(mapping.key, mapping.omitted, m_origin);
    }
}

void
MosquittoImport::Warn(const MosquittoOption& option,
                      const std::string& reason,
                      const std::string& hint,
                      DiagnosticCode code)
{
    for (auto& earlier : m_warnings)
    {
        if (earlier.key == option.name && earlier.reason == reason)
        {
            ++earlier.more;
            return;
        }
    }
    m_warnings.push_back(Diagnostic::Because(code, option.location, option.name, reason, hint));
}

void
MosquittoImport::WarnOfStart(const MosquittoOption& option, const std::string& reason)
{
    Warn(option, "mosquitto 2.0 would not start, because " + reason);
}

std::vector<MosquittoOption>
MosquittoImport::ReadFile(const std::string& path, const MosquittoOption& source)
{
    auto file = MosquittoFile::Read(path, source.location, source.name);
    if (file.misspelled)
    {
        WarnOfStart({source.name, "", *file.misspelled},
                    "of a tab, a capital letter, an indented comment or the file's encoding");
    }
    for (auto& option : file.options)
    {
        // If a line break is missing, a password is part of a value that results may store.
        for (const std::string joined : {"remote_password ", "local_password ", " password "})
        {
            const auto place = option.value.find(joined);
            if (source.name != "acl_file" && place != std::string::npos)
            {
                option.value.replace(place + joined.size(), std::string::npos, "(hidden)");
            }
        }
    }
    return std::move(file.options);
}

void
MosquittoImport::LeaveOut(const MosquittoOption* option,
                          const std::string& what,
                          const std::string& label)
{
    if (!option)
    {
        return;
    }
    const auto& name = label.empty() ? option->name : label;
    const auto* waived = m_scenario.FindPath("mqtt.notSimulated");
    if (waived && waived->kind != ScenarioValue::Kind::NOTHING &&
        (waived->text == name || (!waived->IsScalar() && waived->items.empty()) ||
         std::ranges::contains(waived->items, name, &ScenarioValue::text)))
    {
        return;
    }
    m_refusals.push_back(Diagnostic::Because(
        DiagnosticCode::NOT_SIMULATED,
        option->location,
        option->name,
        "not simulated: " + what,
        Format("if it does not matter, list '{}' in mqtt.notSimulated, or waive all such options "
               "with mqtt.notSimulated: []",
               name)));
}

const ScenarioValue&
MosquittoImport::GetKeys() const
{
    return m_keys;
}

const std::vector<Diagnostic>&
MosquittoImport::GetWarnings() const
{
    return m_warnings;
}

const std::vector<Diagnostic>&
MosquittoImport::GetRefusals() const
{
    return m_refusals;
}

} // namespace iotledger
} // namespace ns3
