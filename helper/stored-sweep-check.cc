/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "stored-sweep-check.h"

#include "ns3/diagnostic-code.h"
#include "ns3/name-list.h"
#include "ns3/released-defaults.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-sweep.h"
#include "ns3/stored-sweep.h"
#include "ns3/sweep-points.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

using KeyPaths = std::set<KeyPath>;

/// The keys whose defaults follow another key in a release up to 1.1.0; no later one belongs here.
/// The rates and the delay stand for all values of a link profile.
constexpr const char* FOLLOWING_KEYS[]{
    "fabric.chaincode",
    "fabric.costs",
    "fabric.gossip.blockGossipEnabled",
    "fabric.gossip.membership",
    "fabric.orderers",
    "fabric.version",
    "hosts.*.profile",
    "network.link.delay",
    "network.link.downRate",
    "network.link.rate",
    "network.links.delay",
    "network.links.downRate",
    "network.links.rate",
    "platform.gateways.count",
    "platform.gateways.protocol",
    "results.ledgerContents",
    "traffic.publishers.qos",
    "traffic.subscribers.qos",
    "workload.clients",
    "workload.connections",
    "workload.identities",
    "workload.language",
    "workload.operations.*",
};

/// Keys that a stored sweep has at all points, although their own files differ in them.
const std::vector<std::string> HARMLESS_KEYS{
    "fabric.BatchSize.PreferredMaxBytes", // BFT reads neither this nor the next
    "fabric.BatchTimeout",
    "mqtt.notSimulated", // it only names options
    "timeLimit",         // it is the longest of all points, so it cuts none off
};

/// @return whether a file is that of a sweep, as results store it with all defaults.
bool
IsWholeSweep(const ScenarioValue& written, const std::string& file)
{
    for (const char* key : {"faults", "seed", "timeLimit", "sweep.repetitions"})
    {
        if (!written.FindPath(key))
        {
            return false;
        }
    }
    std::error_code ignored;
    if (!ListsReleasedDefaults(written) || !std::filesystem::is_regular_file(file, ignored))
    {
        return false;
    }
    std::ifstream stream(file);
    std::string line;
    return std::getline(stream, line) && line.rfind(STORED_SWEEP_NOTE, 0) != 0;
}

/// @return the scenario file of each point that is next to that of a sweep, by the point's number.
std::map<std::size_t, std::string>
FindPointFiles(const std::string& sweepFile)
{
    constexpr std::size_t MOST_DIGITS = 5; // of a point's number, which has at least four
    const std::filesystem::path file(sweepFile);
    std::map<std::size_t, std::string> files;
    if (file.filename() != "scenario.yaml")
    {
        return files;
    }
    std::error_code ignored;
    const auto folder = file.has_parent_path() ? file.parent_path() : ".";
    for (const auto& entry : std::filesystem::directory_iterator(folder, ignored))
    {
        const auto name = entry.path().filename().string();
        const auto digits = std::min(name.find_first_not_of("0123456789"), name.size());
        const auto path = file.parent_path() / name / "scenario.yaml";
        if (digits >= 4 && digits <= MOST_DIGITS && std::filesystem::is_regular_file(path, ignored))
        {
            files[std::stoul(name)] = path.string();
        }
    }
    return files;
}

/// @return a point's own file as it is resolved today; nothing if it cannot be read.
std::optional<ScenarioValue>
ResolvePointFile(const std::string& file)
{
    try
    {
        return SweepPoints(ReadScenarioFile(file)).Resolve(0);
    }
    catch (const ScenarioError&)
    {
        return std::nullopt;
    }
}

/// Notes where the points of a sweep differ from each other.
class VaryingKeys
{
  public:
    void Add(const ScenarioValue& point)
    {
        if (!m_first)
        {
            m_first = point;
        }
        const auto places = FindDifferences(*m_first, point);
        m_places.insert(places.begin(), places.end());
    }

    const KeyPaths& Get() const
    {
        return m_places;
    }

  private:
    std::optional<ScenarioValue> m_first;
    KeyPaths m_places;
};

/// @return whether a place is one of @p others, or is above or below one.
template <typename Places>
bool
OverlapsAny(const KeyPath& place, const Places& others)
{
    return std::any_of(others.begin(), others.end(), [&place](const KeyPath& other) {
        const auto [own, theirs] =
            std::mismatch(place.begin(), place.end(), other.begin(), other.end());
        return own == place.end() || theirs == other.end();
    });
}

/// Erases the fields that a key stands for, except at and around the places @p kept.
/// @param key dotted, below @p value; * is any name @param path of the value
/// @return whether there were any
bool
EraseFields(ScenarioValue& value,
            const std::string& key,
            const std::vector<KeyPath>& kept,
            const KeyPath& path = {})
{
    const auto enter = [&path](const KeyPath::value_type& step) {
        auto inner = path;
        inner.push_back(step);
        return inner;
    };
    bool hasErased = false;
    for (std::size_t i = 0; i < value.items.size(); ++i)
    {
        hasErased = EraseFields(value.items[i], key, kept, enter(i)) || hasErased;
    }
    const auto dot = key.find('.');
    const auto field = key.substr(0, dot);
    for (auto& entry : std::exchange(value.entries, {}))
    {
        const bool matches = field == "*" || field == entry.key;
        if (matches && dot != std::string::npos)
        {
            hasErased =
                EraseFields(entry.value, key.substr(dot + 1), kept, enter(entry.key)) || hasErased;
        }
        else if (matches && !OverlapsAny(enter(entry.key), kept))
        {
            hasErased = true;
            continue;
        }
        value.entries.push_back(std::move(entry));
    }
    return hasErased;
}

/// @return a scenario without those values of FOLLOWING_KEYS that are the defaults, as long as its
/// sweep sets no value. @param base what the scenario resolves to
ScenarioValue
EraseFollowingDefaults(ScenarioValue scenario, const ScenarioValue& base)
{
    for (const char* key : FOLLOWING_KEYS)
    {
        // The first attempt shows which of the key's places have other values than the defaults.
        std::vector<KeyPath> chosen;
        for (int attempt = 0; attempt < 2; ++attempt)
        {
            auto without = scenario;
            if (!EraseFields(without, key, chosen))
            {
                break;
            }
            try
            {
                chosen = FindDifferences(SweepPoints(without).GetBase(), base);
            }
            catch (const ScenarioError&) // it cannot do without the key
            {
                break;
            }
            if (chosen.empty())
            {
                scenario = std::move(without);
                break;
            }
        }
    }
    return scenario;
}

/// The keys that a stored sweep has fixed.
struct FixedKeys
{
    KeyPaths sure;   //!< the points' own files have other values
    KeyPaths likely; //!< at points that have no file
};

/// @param files of the points, by their numbers @throws ScenarioError
FixedKeys
FindFixedKeys(const ScenarioValue& written, const std::map<std::size_t, std::string>& files)
{
    SweepPoints stored(written);
    SweepPoints withoutDefaults(EraseFollowingDefaults(written, stored.GetBase()));
    FixedKeys fixed;
    VaryingKeys variedThen;
    VaryingKeys variesNow;
    for (const auto point : stored.ListSamples())
    {
        const auto now = stored.TryToResolve(point);
        if (!now)
        {
            continue;
        }
        const auto suspects =
            FindDifferences(*now, withoutDefaults.TryToResolve(point).value_or(*now));
        const auto file = files.find(point + 1);
        const auto then = file == files.end() ? std::nullopt : ResolvePointFile(file->second);
        if (!then)
        {
            fixed.likely.insert(suspects.begin(), suspects.end());
            continue;
        }
        // Other differences come from an edit of the sweep's file.
        for (const auto& place : FindDifferences(*now, *then))
        {
            if (OverlapsAny(place, suspects))
            {
                fixed.sure.insert(place);
            }
        }
        variedThen.Add(*then);
        variesNow.Add(*now);
    }
    if (written.Find("precision")) // it has given each point a length of its own
    {
        return fixed;
    }
    // These include values that are no defaults, such as a round's that maxTxNumber has limited.
    for (const auto& place : variedThen.Get())
    {
        if (!OverlapsAny(place, variesNow.Get()) && !IsAmong(NameKeyPath(place), HARMLESS_KEYS))
        {
            fixed.sure.insert(place);
        }
    }
    return fixed;
}

/// @return the first few of some names, and the number of the others.
std::string
ListFirstNames(std::vector<std::string> names)
{
    constexpr std::size_t MOST_NAMES = 3;
    const auto more = names.size() - std::min(names.size(), MOST_NAMES);
    names.resize(names.size() - more);
    std::string list;
    for (const auto& name : names)
    {
        list += (list.empty() ? "" : ", ") + name;
    }
    return more == 0 ? list : list + " and " + std::to_string(more) + " more";
}

Diagnostic
DescribeFixedKeys(const FixedKeys& fixed,
                  const ScenarioLocation& location,
                  const std::map<std::size_t, std::string>& files)
{
    const bool isSure = !fixed.sure.empty();
    std::set<std::string> keys;
    for (const auto& place : isSure ? fixed.sure : fixed.likely)
    {
        keys.insert(NameKeyPath(place));
    }
    std::vector<std::string> paths;
    paths.reserve(files.size());
    for (const auto& [number, path] : files)
    {
        paths.push_back(path);
    }
    const auto listed = ListFirstNames({keys.begin(), keys.end()});
    return Diagnostic::Because(
        DiagnosticCode::STORED_SWEEP,
        location,
        "sweep",
        isSure ? "the points are not those that ran, because this stored sweep has fixed values "
                 "that followed a swept key (" +
                     listed + ")"
               : "the points may not be those that ran, because releases up to 1.1.0 also stored "
                 "the defaults that follow a swept key (" +
                     listed + ")",
        "run the original scenario, or each point's own file: " +
            (paths.empty() ? "0001-*/scenario.yaml and so on, in the result"
                           : ListFirstNames(paths)));
}

} // namespace

std::optional<Diagnostic>
CheckStoredSweep(const ScenarioValue& written)
{
    const auto* sweep = written.Find("sweep");
    if (!sweep || sweep->entries.size() < 2 || !IsWholeSweep(written, sweep->location.file))
    {
        return std::nullopt;
    }
    try
    {
        auto scenario = written;
        ForgetReleasedDefaults(scenario);
        if (ScenarioSweep::Read(scenario).GetAxes().size() + 1 != sweep->entries.size())
        {
            return std::nullopt; // the scenario has an error
        }
        const auto files = FindPointFiles(sweep->location.file);
        const auto fixed = FindFixedKeys(written, files);
        if (fixed.sure.empty() && fixed.likely.empty())
        {
            return std::nullopt;
        }
        return DescribeFixedKeys(fixed, sweep->location, files);
    }
    catch (const ScenarioError&) // the validation reports it, unless an override corrects it
    {
        return std::nullopt;
    }
}

} // namespace iotledger
} // namespace ns3
