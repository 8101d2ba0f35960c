/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "stored-files.h"

#include "ns3/diagnostic-code.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-sweep.h"
#include "ns3/secret-keys.h"
#include "ns3/sweep-points.h"

#include <algorithm>
#include <filesystem>
#include <fnmatch.h>
#include <set>
#include <span>
#include <string_view>

namespace ns3
{
namespace iotledger
{
namespace
{

namespace fs = std::filesystem;

constexpr const char* SCENARIO_FILE = "scenario.yaml";
constexpr const char* MANIFEST_FILE = "manifest.json";
constexpr const char* POINT_FOLDER = "[0-9][0-9][0-9][0-9]*";

/// @return the folder of a file that has the name of a result's scenario.
std::optional<fs::path>
FindFolder(const std::string& file)
{
    std::error_code error;
    const auto path = fs::canonical(file, error);
    return path.filename() == SCENARIO_FILE ? std::optional(path.parent_path()) : std::nullopt;
}

/// @return the first file below a folder whose path has these globs as its steps; empty if none.
fs::path
FindFile(const fs::path& folder, std::span<const char* const> globs)
{
    std::error_code ignored;
    if (globs.size() == 1)
    {
        return fs::is_regular_file(folder / globs[0], ignored) ? folder / globs[0] : "";
    }
    for (const auto& entry : fs::directory_iterator(folder, ignored))
    {
        if (fnmatch(globs[0], entry.path().filename().c_str(), 0) == 0)
        {
            if (auto found = FindFile(entry.path(), globs.subspan(1)); !found.empty())
            {
                return found;
            }
        }
    }
    return {};
}

/// @return a record of the sweep in a folder. Its own manifest is missing while it is unfinished.
std::optional<ResultRecord>
FindRecordOfSweep(const fs::path& folder)
{
    const std::vector<std::vector<const char*>> places{
        {MANIFEST_FILE},
        {POINT_FOLDER, "run*", MANIFEST_FILE},
        {"stages", POINT_FOLDER, POINT_FOLDER, "run*", MANIFEST_FILE},
        {POINT_FOLDER, "run*", "iot-ledger-run.json"},
    };
    for (const auto& globs : places)
    {
        const auto path = FindFile(folder, globs);
        try
        {
            auto json = path.empty() ? "" : ReadInputFile(path.string(), LARGEST_RECORDING);
            // The manifest of a single run may lie next to the user's own file.
            if (json.contains(globs.size() == 1 ? R"("points": [)" : R"("scenario")") &&
                json.contains(R"("profileDigests")"))
            {
                return ResultRecord{std::move(json), path.filename() == MANIFEST_FILE};
            }
        }
        catch (const std::invalid_argument&)
        {
            continue;
        }
    }
    return std::nullopt;
}

/// @return whether one place is at or below the other.
bool
Overlap(const KeyPath& one, const KeyPath& other)
{
    const auto [inOne, inOther] = std::ranges::mismatch(one, other);
    return inOne == one.end() || inOther == other.end();
}

/// @return the keys in which the files of a sweep's points differ, but its points do not.
/// @throws ScenarioError
std::set<std::string>
FindFixedKeys(const ScenarioValue& sweep)
{
    constexpr std::string_view HARMLESS[]{
        "fabric.BatchSize.PreferredMaxBytes", // BFT reads neither this nor the next
        "fabric.BatchTimeout",
        "mqtt.notSimulated", // it only names options
        "timeLimit",         // it is the longest of all points, so it cuts none off
    };
    SweepPoints points(sweep);
    std::optional<std::pair<ScenarioValue, ScenarioValue>> first; // its file, and as it is now
    std::set<KeyPath> variedThen;
    std::set<KeyPath> variesNow;
    for (const auto number : points.ListSamples())
    {
        const auto then = ReadPointFile(sweep.location.file, number);
        const auto now = then ? points.TryToResolve(number) : std::nullopt;
        if (!now)
        {
            continue;
        }
        if (!first)
        {
            first.emplace(*then, *now);
        }
        variedThen.insert_range(FindDifferences(first->first, *then));
        variesNow.insert_range(FindDifferences(first->second, *now));
    }
    std::set<std::string> keys;
    for (const auto& place : variedThen)
    {
        const auto overlaps = [&place](const KeyPath& other) { return Overlap(place, other); };
        if (std::ranges::none_of(variesNow, overlaps) &&
            !std::ranges::contains(HARMLESS, NameKeyPath(place)))
        {
            keys.insert(NameKeyPath(place));
        }
    }
    return keys;
}

} // namespace

std::optional<ResultRecord>
FindResultRecord(const std::string& file)
{
    const auto folder = FindFolder(file);
    if (!folder)
    {
        return std::nullopt;
    }
    auto record = FindRecordOfSweep(*folder);
    if (!record && fnmatch(POINT_FOLDER, folder->filename().c_str(), 0) == 0)
    {
        record = FindRecordOfSweep(folder->parent_path());
    }
    return record;
}

std::optional<ScenarioValue>
ReadPointFile(const std::string& sweepFile, std::size_t point)
{
    constexpr std::size_t DIGITS = 4; // of a point's number, at least
    const auto folder = FindFolder(sweepFile);
    auto name = std::to_string(point + 1);
    name.insert(0, DIGITS - std::min(name.size(), DIGITS), '0');
    for (const auto& glob : {name + "-*=*", name})
    {
        const char* const globs[]{glob.c_str(), SCENARIO_FILE};
        const auto path = folder ? FindFile(*folder, globs).string() : "";
        try
        {
            if (!path.empty())
            {
                return ReadScenarioYaml(ReadNamedFile(path, {path, 0}, ""), {path, 1});
            }
        }
        catch (const ScenarioError&)
        {
            break;
        }
    }
    return std::nullopt;
}

std::optional<Diagnostic>
CheckStoredSweep(const ScenarioValue& written)
{
    const auto* sweep = written.Find("sweep");
    // `precision` gives each point a length of its own.
    if (!sweep || written.Find("precision") || !FindResultRecord(written.location.file))
    {
        return std::nullopt;
    }
    try
    {
        if (ScenarioSweep::Read(written).GetAxes().size() + 1 != sweep->entries.size())
        {
            return std::nullopt; // the scenario has an error
        }
        const auto keys = FindFixedKeys(written);
        if (keys.empty())
        {
            return std::nullopt;
        }
        return Diagnostic::Because(
            DiagnosticCode::STORED_SWEEP,
            sweep->location,
            "sweep",
            "the points are not those that ran, which differed in " + *keys.begin(),
            "run the original scenario, or the scenario.yaml in each point's folder");
    }
    catch (const ScenarioError&) // the validation reports it, unless an override corrects it
    {
        return std::nullopt;
    }
}

} // namespace iotledger
} // namespace ns3
