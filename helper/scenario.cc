/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario.h"

#include "ns3/diagnostic-code.h"
#include "ns3/error-list.h"
#include "ns3/hidden-passwords.h"
#include "ns3/input-file.h"
#include "ns3/key-editor.h"
#include "ns3/omissions.h"
#include "ns3/resolved-yaml.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-migration.h"
#include "ns3/scenario-overrides.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-yaml.h"
#include "ns3/secret-keys.h"
#include "ns3/section.h"
#include "ns3/stored-files.h"
#include "ns3/stored-sweep.h"
#include "ns3/sweep-defaults.h"
#include "ns3/text-format.h"
#include "ns3/unused-values.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <stdexcept>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Adds the warnings of Section::Review to those of earlier points: one for each code and key.
void
AddReview(const ScenarioPoint& point, std::vector<Diagnostic>& warnings)
{
    std::vector<Diagnostic> found;
    for (const auto* part : point.GetParts().GetAll())
    {
        Section::Get(part->name).Review(point, found);
    }
    for (const auto& warning : found)
    {
        const auto isAlike = [&warning](const Diagnostic& known) {
            return known.code == warning.code && known.key == warning.key;
        };
        if (std::none_of(warnings.begin(), warnings.end(), isAlike))
        {
            warnings.push_back(warning);
        }
    }
}

/// @return whether a file is in the folder of the shipped scenarios, which is next to the schema.
bool
IsAmongShippedScenarios(const std::string& file)
{
    std::error_code ignored;
    const auto folder = std::filesystem::absolute(file, ignored).parent_path();
    return folder.filename() == "scenarios" &&
           std::filesystem::exists(folder / "../schema/scenario.schema.json", ignored);
}

/// @return whether @p others have a diagnostic of the same kind about the same place.
bool
HasSamePlace(const std::vector<Diagnostic>& others, const Diagnostic& one)
{
    return std::ranges::any_of(others, [&one](const Diagnostic& other) {
        return other.code == one.code && other.location == one.location && other.key == one.key;
    });
}

} // namespace

/// What the files of a scenario have shown while they were read.
struct Scenario::Reading
{
    std::vector<Diagnostic> warnings;  //!< of the migrations
    std::set<std::string> storedFiles; //!< that have the key `format`

    /// @return what migrates each file, and fills this.
    FileMigration Migrate()
    {
        return [this](ScenarioValue& file) {
            if (file.Find("format"))
            {
                storedFiles.insert(file.location.file);
            }
            warnings.append_range(MigrateScenario(file));
        };
    }
};

ScenarioOverride
ScenarioOverride::Parse(const std::string& setting, const std::string& source)
{
    const auto equals = setting.find('=');
    if (equals == 0 || equals == std::string::npos)
    {
        return {setting, std::nullopt, source};
    }
    auto key = setting.substr(0, equals);
    key.erase(0, key.find_first_not_of(" \t"));
    key.erase(key.find_last_not_of(" \t") + 1);
    return {key, setting.substr(equals + 1), source};
}

Scenario::Scenario(ScenarioValue written, KnownPasswords known)
    : m_written(std::move(written))
{
    ErrorList errors;
    for (const auto& error : ScenarioParts::CorrectNames(m_written))
    {
        errors.Add(error);
    }
    ExpandShortForms(m_written);
    ValuesByType cache;
    KeyEditor(m_written, cache).SpellOutAxes();
    HidePasswords(m_written, known);
    ScenarioValue scenario = m_written;
    m_sweep = ScenarioSweep::Read(scenario, errors);
    const bool isPoint = m_sweep.IsPoint();
    const auto relations = isPoint ? ScenarioRelations::CHECKED : ScenarioRelations::IGNORED;
    const auto point = std::make_shared<ScenarioPoint>(scenario, relations, cache, &errors);
    point->GetSettings<KnownPasswords>() = std::move(known);
    m_point = point;
    if (!IsFileName(GetName())) // the folder keeps the results
    {
        errors.Add(ScenarioError(point->GetLocation("name"),
                                 "name",
                                 "a valid folder name (1 to 255 bytes, no /, no leading .)",
                                 GetName()));
    }
    Omissions omissions;
    UnusedValues unused(m_written);
    std::vector<Diagnostic> reviewed;
    Time timeLimit; // the longest of any point
    PartialScenario partial;
    const auto check = [&](const ScenarioPoint& checked) {
        partial.AddOwnParts(checked.GetOwnParts());
        if (errors.IsEmpty())
        {
            unused.AddPoint(checked);
            AddReview(checked, reviewed);
            omissions.Check(checked);
            timeLimit = std::max(timeLimit, checked.GetTime("timeLimit"));
        }
    };
    const auto& shared = m_point->Get<SweepDefaults>();
    shared.ApplyTo(scenario);
    m_diagnostics = isPoint ? point->GetSureWarnings() : m_sweep.Diagnose(scenario, check, errors);
    if (isPoint)
    {
        check(*m_point);
    }
    if (!errors.IsEmpty())
    {
        partial.keys = point->ScenarioTree::Print();
        partial.warnings = m_diagnostics;
        partial.isComplete = errors.IsComplete();
        throw InvalidScenario(errors.Get(), std::move(partial));
    }
    if (!isPoint && !m_written.Find("sweep")->Find("timeLimit")) // so that it cuts no point off
    {
        point->SetDefault("timeLimit", quantity::FormatTime(timeLimit));
    }
    if (GetAxes().size() > 1) // Diagnose has not visited all their combinations
    {
        unused.AddRemainingPoints(m_written);
    }
    m_unhonored = unused.GetUnhonored();
    if (point->FindText("approximate") != "true")
    {
        m_unhonored.append_range(omissions.GetRefusals());
    }
    const auto untaken = unused.GetDiagnostics(m_diagnostics);
    m_diagnostics.insert(m_diagnostics.end(), untaken.begin(), untaken.end());
    for (const auto* more :
         {&shared.warnings, &std::as_const(reviewed), &omissions.GetDiagnostics()})
    {
        m_diagnostics.insert(m_diagnostics.end(), more->begin(), more->end());
    }
    m_warnings = ToLines(m_diagnostics);
}

Scenario
Scenario::Load(const std::string& path, const ScenarioOverrides& overrides)
{
    Reading reading;
    auto written = ReadScenarioFile(path, reading.Migrate());
    return FromRead(std::move(written), std::move(reading), overrides);
}

Scenario
Scenario::LoadWith(const std::string& path, const std::string& yaml, const std::string& source, const ScenarioOverrides& overrides)
{
    Reading reading;
    auto written = ReadScenarioFile(path, reading.Migrate());
    written.Inherit(ReadScenarioYaml(yaml, {source, 0}));
    return FromRead(std::move(written), std::move(reading), overrides);
}

Scenario
Scenario::Parse(const std::string& yaml, const std::string& source, const ScenarioOverrides& overrides)
{
    Reading reading;
    auto written = ReadScenarioText(yaml, source, reading.Migrate());
    return FromRead(std::move(written), std::move(reading), overrides);
}

Scenario
Scenario::FromWritten(ScenarioValue written, const ScenarioOverrides& overrides)
{
    return FromRead(std::move(written), {}, overrides);
}

Scenario
Scenario::FromRead(ScenarioValue written, Reading reading, const ScenarioOverrides& overrides)
{
    if (const auto warning = CheckStoredSweep(written))
    {
        reading.warnings.push_back(*warning);
    }
    const auto file = written.location.file;
    const auto unchanged = overrides.empty() ? nullptr : std::make_shared<ScenarioValue>(written);
    auto scenario = Validate(std::move(written), overrides);
    scenario.m_file = unchanged;
    if (!reading.storedFiles.contains(file) && !FindResultRecord(file))
    {
        scenario.m_ownSources.insert(file);
    }
    scenario.Adopt(overrides);
    scenario.SetFileWarnings(std::move(reading.warnings));
    return scenario;
}

void
Scenario::Adopt(const ScenarioOverrides& overrides)
{
    for (const auto& change : overrides)
    {
        if (!change.isDefault)
        {
            m_ownSources.insert(change.source);
        }
    }
    ErrorList errors;
    PartialScenario partial;
    for (const auto& found : m_diagnostics)
    {
        const bool isAmbiguous = found.code == DiagnosticCode::MISSING_UNIT ||
                                 found.code == DiagnosticCode::ASSUMED_UNIT;
        if (isAmbiguous && IsUsersOwn(found.location))
        {
            errors.Add(found);
        }
        else
        {
            partial.warnings.push_back(found);
        }
    }
    if (!errors.IsEmpty())
    {
        partial.keys = m_point->ScenarioTree::Print();
        throw InvalidScenario(errors.Get(), std::move(partial));
    }
}

bool
Scenario::IsUsersOwn(const ScenarioLocation& location) const
{
    return m_ownSources.contains(location.file);
}

std::vector<Diagnostic>
Scenario::FindUnhonored() const
{
    auto found = m_unhonored;
    std::erase_if(found, [this](const Diagnostic& one) { return !IsUsersOwn(one.location); });
    if (m_file && !found.empty())
    {
        try
        {
            const auto ofFile = Scenario(*m_file, {}).m_unhonored;
            const auto& file = m_file->location.file;
            std::erase_if(found, [&](const Diagnostic& one) {
                return one.location.file == file && !HasSamePlace(ofFile, one) &&
                       (one.code != DiagnosticCode::LATE_FAULT || IsAmongShippedScenarios(file));
            });
        }
        catch (const ScenarioError&) // NOLINT(bugprone-empty-catch)
        {
            // The file is no scenario without its overrides, so it has no use for a value either.
        }
    }
    ErrorList errors;
    for (const auto& error : found)
    {
        errors.Add(error);
    }
    return errors.Get();
}

void
Scenario::RefuseUnhonored() const
{
    if (const auto errors = FindUnhonored(); !errors.empty())
    {
        throw ScenarioError(errors);
    }
}

void
Scenario::SetFileWarnings(std::vector<Diagnostic> warnings)
{
    m_fileWarnings = std::move(warnings);
    m_diagnostics.insert(m_diagnostics.begin(), m_fileWarnings.begin(), m_fileWarnings.end());
    m_warnings = ToLines(m_diagnostics);
}

Scenario
Scenario::Validate(ScenarioValue written, const ScenarioOverrides& overrides)
{
    auto [keys, errors] = ApplyOverrides(written, overrides);
    std::transform(errors.begin(), errors.end(), errors.begin(), HideSecrets);
    try
    {
        Scenario scenario(std::move(written), {});
        if (errors.empty())
        {
            scenario.m_overridden = std::move(keys);
            return scenario;
        }
        PartialScenario partial;
        partial.keys = scenario.m_point->ScenarioTree::Print();
        partial.warnings = scenario.m_diagnostics;
        if (scenario.GetAxes().empty())
        {
            partial.AddOwnParts(scenario.m_point->GetOwnParts());
        }
        throw InvalidScenario(std::exchange(errors, {}), std::move(partial));
    }
    catch (const InvalidScenario& error)
    {
        errors.insert(errors.begin(), error.GetDiagnostics().begin(), error.GetDiagnostics().end());
        throw InvalidScenario(errors, error.GetPartial());
    }
}

void
Scenario::Set(const std::string& key, const std::string& yaml, const std::string& source)
{
    SetAll({{key, yaml, source}});
}

void
Scenario::SetAll(const ScenarioOverrides& overrides)
{
    auto written = m_written;
    RevealPasswords(written, m_point->Get<KnownPasswords>());
    auto changed = Validate(std::move(written), overrides);
    changed.m_file = m_file ? m_file : std::make_shared<const ScenarioValue>(m_written);
    changed.m_ownSources = m_ownSources;
    changed.Adopt(overrides);
    changed.SetFileWarnings(m_fileWarnings);
    *this = std::move(changed);
}

const std::vector<std::string>&
Scenario::GetOverriddenKeys() const
{
    return m_overridden;
}

Scenario
Scenario::AtPoint(const std::map<std::string, std::string>& values) const
{
    ScenarioValue written{m_written.kind, m_written.location, m_written.text, {}, {}};
    std::copy_if(m_written.entries.begin(), // a copy of the sweep would cost as much as its lists
                 m_written.entries.end(),
                 std::back_inserter(written.entries),
                 [](const ScenarioEntry& entry) { return entry.key != "sweep"; });
    m_point->Get<SweepDefaults>().ApplyTo(written);
    ScenarioValue point;
    for (const auto& [key, yaml] : values)
    {
        const auto* swept = m_sweep.FindValue(key, yaml); // names files relative to its own
        point.Put(key, swept ? *swept : ReadScenarioYaml(yaml, {"sweep", 0}, key));
    }
    ValuesByType cache;
    KeyEditor(written, cache).SetPoint(point.entries);
    Scenario single(std::move(written), m_point->Get<KnownPasswords>());
    // What another point takes is no mistake at this one, whatever is set afterwards.
    std::erase_if(single.m_unhonored,
                  [this](const Diagnostic& one) { return !HasSamePlace(m_unhonored, one); });
    if (!single.m_unhonored.empty())
    {
        single.m_ownSources = m_ownSources;
        single.m_file = m_file;
    }
    return single;
}

std::string
Scenario::ToYaml() const
{
    const auto format = Format("format: {}\n", GetScenarioFormat());
    if (GetAxes().empty())
    {
        return format + WriteResolvedYaml(*m_point, m_point->Print());
    }
    if (m_sweepYaml.empty())
    {
        m_sweepYaml = WriteStoredSweep(*m_point, m_written, GetRepetitions());
    }
    return format + m_sweepYaml;
}

std::set<std::string>
Scenario::GetWrittenKeys() const
{
    std::set<std::string> keys;
    ListWrittenKeys(m_written, "", keys);
    return keys;
}

bool
Scenario::Has(const std::string& part) const
{
    return m_point->Has(part);
}

std::string
Scenario::GetName() const
{
    return GetText("name");
}

uint32_t
Scenario::GetSeed() const
{
    return m_point->GetSeed();
}

const std::string&
Scenario::GetText(const std::string& key) const
{
    return m_point->GetText(key);
}

uint64_t
Scenario::GetCount(const std::string& key) const
{
    return m_point->GetCount(key);
}

double
Scenario::GetNumber(const std::string& key) const
{
    return m_point->GetNumber(key);
}

uint64_t
Scenario::GetSize(const std::string& key) const
{
    return m_point->GetSize(key);
}

Time
Scenario::GetTime(const std::string& key) const
{
    return m_point->GetTime(key);
}

DataRate
Scenario::GetRate(const std::string& key) const
{
    return m_point->GetRate(key);
}

const std::vector<Diagnostic>&
Scenario::GetDiagnostics() const
{
    return m_diagnostics;
}

const std::vector<std::string>&
Scenario::GetWarnings() const
{
    return m_warnings;
}

const std::vector<SweepAxis>&
Scenario::GetAxes() const
{
    return m_sweep.GetAxes();
}

uint32_t
Scenario::GetRepetitions() const
{
    return m_sweep.GetRepetitions();
}

void
Scenario::RequirePasswords() const
{
    iotledger::RequirePasswords(m_written, m_point->Get<KnownPasswords>());
}

void
Scenario::Configure(ObjectBase& object, const std::string& section) const
{
    m_point->Configure(object, section);
}

void
Scenario::Configure(ObjectFactory& factory, const std::string& section) const
{
    m_point->Configure(factory, section);
}

const ScenarioPoint&
Scenario::GetPoint() const
{
    return *m_point;
}

} // namespace iotledger
} // namespace ns3
