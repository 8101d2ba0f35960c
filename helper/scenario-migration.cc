/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-migration.h"

#include "ns3/diagnostic-code.h"
#include "ns3/key-editor.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-parts.h"
#include "ns3/scenario-yaml.h"
#include "ns3/stored-files.h"
#include "ns3/sweep-points.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <functional>
#include <span>
#include <string_view>

namespace ns3
{
namespace iotledger
{
namespace
{

using FieldVisitor = std::function<void(ScenarioValue& map, const std::string& field)>;

/// Visits each map that a key belongs to, also in lists. @param key dotted; * is any name
void
VisitField(ScenarioValue& value, std::string_view key, const FieldVisitor& visit)
{
    for (auto& item : value.items)
    {
        VisitField(item, key, visit);
    }
    const auto dot = key.find('.');
    if (dot == std::string_view::npos)
    {
        if (value.kind == ScenarioValue::Kind::MAP)
        {
            visit(value, std::string(key));
        }
        return;
    }
    for (auto& entry : value.entries)
    {
        if (key.starts_with("*.") || key.substr(0, dot) == entry.key)
        {
            VisitField(entry.value, key.substr(dot + 1), visit);
        }
    }
}

/// Erases the field at a place. @return whether it was there
bool
ErasePlace(ScenarioValue& value, std::span<const KeyPath::value_type> place)
{
    if (const auto* position = std::get_if<std::size_t>(&place.front()))
    {
        return place.size() > 1 && *position < value.items.size() &&
               ErasePlace(value.items[*position], place.subspan(1));
    }
    const auto entry =
        std::ranges::find(value.entries, std::get<std::string>(place.front()), &ScenarioEntry::key);
    if (entry == value.entries.end())
    {
        return false;
    }
    if (place.size() > 1)
    {
        return ErasePlace(entry->value, place.subspan(1));
    }
    value.entries.erase(entry);
    return true;
}

/// Erases what HasOnlyDefaults finds in a map. @param prefix of the names of its keys
void
EraseDefaults(ScenarioValue& map, const std::string& prefix)
{
    for (auto& item : map.items)
    {
        EraseDefaults(item, prefix);
    }
    std::erase_if(map.entries, [&prefix](const ScenarioEntry& entry) {
        return HasOnlyDefaults(prefix + entry.key, entry.value);
    });
    for (auto& [field, location, value] : map.entries)
    {
        EraseDefaults(value, prefix + field + (value.items.empty() ? "." : "[]."));
    }
}

/// Renames a type in each field `type` at any depth, also in a swept one.
void
RenameTypeWithin(ScenarioValue& value,
                 const std::string& former,
                 const std::string& today,
                 bool isType)
{
    if (isType && value.text == former)
    {
        value.text = today;
    }
    for (auto& item : value.items)
    {
        RenameTypeWithin(item, former, today, isType);
    }
    for (auto& entry : value.entries)
    {
        RenameTypeWithin(entry.value, former, today, ("." + entry.key).ends_with(".type"));
    }
}

/// The edits of which a step consists. Keys are dotted and have no brackets; * is any name.
class Migration
{
  public:
    explicit Migration(ScenarioValue& scenario)
        : m_scenario(scenario)
    {
    }

    /// For a key whose default has changed: the scenario has the former one, which nobody wrote.
    void KeepDefault(std::string_view key, const std::string& former)
    {
        VisitValues(key, [&former](ScenarioValue& value) {
            value.isFormerDefault = value.isFormerDefault || value.text == former;
        });
    }

    /// For a new key: the scenario gets the value that simulates what its release did.
    /// @param key in a map that the scenario has already @param yaml the value
    void AddKey(std::string_view key, const std::string& yaml)
    {
        VisitField(m_scenario, key, [&yaml](ScenarioValue& map, const std::string& field) {
            if (!map.Find(field))
            {
                map.Put(field, ReadYaml(yaml, {map.location.file, 0})).isFormerDefault = true;
            }
        });
    }

    /// @return whether a key has a value, at least at some point of the sweep.
    bool HasValue(std::string_view key, const std::string& text)
    {
        bool isFound = false;
        VisitValues(key, [&](const ScenarioValue& value) { isFound |= value.text == text; });
        return isFound;
    }

    /// For a key whose default has changed, and that some releases did not store.
    void KeepOrAddDefault(std::string_view key, const std::string& former)
    {
        AddKey(key, former);
        KeepDefault(key, former);
    }

    /// @return whether a key has a value that passes @p test, also at some point of the sweep.
    bool HasValue(std::string_view key, const std::function<bool(const std::string& text)>& test)
    {
        bool has = false;
        VisitValues(key, [&](ScenarioValue& value) {
            has = has || (value.IsScalar() && test(value.text));
        });
        return has;
    }

    /// For a value that is refused today: @p today has the same meaning.
    void Replace(std::string_view key, const std::string& former, const std::string& today)
    {
        VisitValues(key, [&](ScenarioValue& value) {
            if (value.text == former)
            {
                value.text = today;
            }
        });
    }

    /// Does what Replace does for the `type` of structures that can be nested.
    void ReplaceType(const std::string& former, const std::string& today)
    {
        RenameTypeWithin(m_scenario, former, today, false);
    }

    /// Erases keys that had no effect while @p key had @p value, but would have one today.
    void EraseIdleKeys(const std::string& key,
                       const std::string& value,
                       std::initializer_list<const char*> idleKeys)
    {
        const auto* found = m_scenario.FindPath(key);
        if (found && found->text == value)
        {
            EraseIdleKeys(key, ScenarioLocation(found->location), idleKeys);
        }
    }

    /// Erases keys that had no effect, with a warning about @p key.
    void EraseIdleKeys(const std::string& key,
                       const ScenarioLocation& location,
                       std::initializer_list<const char*> idleKeys)
    {
        std::string erased;
        for (const std::string idleKey : idleKeys)
        {
            VisitField(m_scenario, idleKey, [&](ScenarioValue& map, const std::string& field) {
                if (const auto* idle = map.Find(field); idle && !HasOnlyDefaults(idleKey, *idle))
                {
                    erased += (erased.empty() ? "" : ", ") + idleKey;
                }
                map.Erase(field);
            });
        }
        if (!erased.empty())
        {
            m_warnings.push_back(Diagnostic::Because(
                DiagnosticCode::CHANGED_DEFAULT,
                location,
                key,
                "these keys are left out, as they had no effect in the stored result: " + erased,
                "to apply them, use --set"));
        }
    }

    /// Gives a sweep a key that only the files of its points have.
    void CopyFromPoints(const std::string& key)
    {
        if (!m_scenario.Find("sweep") || m_scenario.FindPath(key))
        {
            return;
        }
        const auto point = ReadPointFile(m_scenario.location.file, 0);
        if (const auto* value = point ? point->FindPath(key) : nullptr)
        {
            m_scenario.PutPath(key, *value);
        }
    }

    /// Erases from a sweep the defaults that depend on a swept key: the file of some point has
    /// another value there, and the scenario apart from its sweep is the same without them.
    void LeaveDefaultsToPoints()
    {
        if (GetField(m_scenario, "sweep").entries.size() < 2) // one is `repetitions`
        {
            return;
        }
        const auto base = TryToResolveBase(m_scenario);
        if (!base)
        {
            return;
        }
        std::set<KeyPath> places;
        for (const auto number : SweepPoints(m_scenario).ListSamples())
        {
            if (const auto point = ReadPointFile(m_scenario.location.file, number))
            {
                places.insert_range(FindDifferences(m_scenario, *point));
            }
        }
        places.erase({"sweep"});
        places.erase(KeyPath()); // of a damaged file
        for (const auto& place : places)
        {
            auto without = m_scenario;
            const auto other =
                ErasePlace(without, place) ? TryToResolveBase(without) : std::nullopt;
            if (other && FindDifferences(*other, *base).empty())
            {
                m_scenario = std::move(without);
            }
        }
    }

    const ScenarioValue& GetScenario() const
    {
        return m_scenario;
    }

    const std::vector<Diagnostic>& GetWarnings() const
    {
        return m_warnings;
    }

  private:
    /// Visits the values of a key, also those in the sweep.
    void VisitValues(std::string_view key, const std::function<void(ScenarioValue&)>& visit)
    {
        const auto visitField = [&visit](ScenarioValue& map, const std::string& field) {
            const auto entry = std::ranges::find(map.entries, field, &ScenarioEntry::key);
            if (entry != map.entries.end())
            {
                visit(entry->value);
                std::ranges::for_each(entry->value.items, visit);
            }
        };
        VisitField(m_scenario, key, visitField);
        VisitField(m_scenario, "sweep.*", [&](ScenarioValue& sweep, const std::string&) {
            visitField(sweep, std::string(key));
        });
    }

    /// @return nothing for a wrong scenario, which the validation reports.
    static std::optional<ScenarioValue> TryToResolveBase(const ScenarioValue& scenario)
    {
        try
        {
            return SweepPoints(scenario).GetBase();
        }
        catch (const ScenarioError&)
        {
            return std::nullopt;
        }
    }

    ScenarioValue& m_scenario;
    std::vector<Diagnostic> m_warnings;
};

// Source of the former defaults: doc/parameters.rst of each release.

void
MigrateFromRelease02(Migration& migration)
{
    migration.AddKey("mqtt.mosquitto", "2.0.11");
    migration.KeepDefault("hosts.*.profile", "x86-server");
    migration.KeepDefault("hosts.*.scheduling", "fair");
    migration.KeepDefault("hosts.*.scheduling", "fifo");
    migration.KeepDefault("mqtt.reconnectDelay", "0s");
    migration.KeepDefault("network.tcp.receiveBuffer", "128KB");
    migration.KeepDefault("network.tcp.sendBuffer", "128KB");
    migration.KeepDefault("network.tls.resumption", "true");
    migration.Replace("workload.identities", "1000000", "100000"); // today's maximum
    for (const auto* key :
         {"workload.timeouts.endorse", "workload.timeouts.evaluate", "workload.timeouts.submit"})
    {
        migration.KeepDefault(key, "0s");
        migration.Replace(key, "0s", "31536000s"); // no limit; no run takes a year
    }
}

void
MigrateFromRelease10(Migration& migration)
{
    migration.KeepDefault("fabric.costs", "none");
    migration.KeepDefault("mqtt.deliveryCost", "12346ns");
    migration.KeepDefault("mqtt.packetCost", "14681ns");
    migration.EraseIdleKeys(
        "mqtt.profile",
        "mosquitto",
        {"mqtt.packetCost", "mqtt.deliveryCost", "mqtt.connectCost", "mqtt.subscribeCost"});
    migration.CopyFromPoints("platform.gateways.topics");
}

void
MigrateFromRelease11(Migration& migration)
{
    migration.KeepDefault("mqtt.mosquitto", "2.0.11");
    migration.Replace("mqtt.profile", "none", "mosquitto"); // the next line reads the profile
    migration.LeaveDefaultsToPoints();
}

/// Keeps the sockets and the timing of connections that format 1 had.
void
KeepConnectionDefaults(Migration& migration)
{
    const auto isTrue = [](const std::string& text) { return text == "true"; };
    const auto isNotZero = [](const std::string& text) { return text != "0"; };
    const bool isImported = migration.HasValue("mqtt.config", [](const auto&) { return true; });
    const bool hasWebSocket = migration.HasValue("mqtt.webSocket", isTrue);
    migration.KeepDefault("mqtt.noDelay", "true");
    migration.KeepDefault("mqtt.listenBacklog", "0");
    if (!isImported) // a mosquitto.conf implied today's defaults
    {
        migration.AddKey("mqtt.noDelay", "true");
        migration.AddKey("mqtt.listenBacklog", "0");
        migration.AddKey("network.tcp.quickAck", "false");
    }
    if (hasWebSocket)
    {
        migration.AddKey("mqtt.brokerNoDelay", "false");
    }
    migration.AddKey("mqtt.pacedStart", "false");
    migration.KeepOrAddDefault("mqtt.reconnectJitter", "0s");
    migration.KeepDefault("devices.startSpread", "1s");
    if (migration.HasValue("mqtt.bridgedBrokers", isNotZero))
    {
        migration.AddKey("mqtt.bridge", "{}");
        migration.AddKey("mqtt.bridge.reconnectJitter", "0s");
        if (!migration.HasValue("mqtt.deviations", isTrue) && !isImported)
        {
            const bool isListed =
                migration.HasValue("mqtt.bridges.noDelay", [](const auto&) { return true; });
            migration.AddKey(isListed ? "mqtt.bridges.noDelay" : "mqtt.bridge.noDelay", "true");
        }
    }
}

/// Devices were servers, a host's profile did not decide on the programs that it ran, and only
/// schemes and device programs were charged given costs.
void
KeepHosts(Migration& migration)
{
    const auto& scenario = migration.GetScenario();
    migration.KeepDefault("crypto.profile", "x86-server");
    constexpr std::string_view SERVERS[]{"broker", "ca", "orderer", "peer", "queue", "store"};
    for (const auto& [name, location, host] : GetField(scenario, "hosts").entries)
    {
        const auto key = "hosts." + name;
        const auto hasOtherProfile = [&](std::initializer_list<std::string_view> profiles) {
            const auto isOther = [&](const std::string& text) {
                return !std::ranges::contains(profiles, text);
            };
            return migration.HasValue(key + ".profile", isOther) ||
                   (!host.Find("profile") && migration.HasValue("crypto.profile", isOther));
        };
        if (scenario.Find("fabric") && hasOtherProfile({"x86-server", "epyc-go-1.19"}))
        {
            migration.AddKey(key + ".ledgerSpeed", "1");
        }
        if ((host.Find("nodes") || std::ranges::contains(SERVERS, name)) &&
            hasOtherProfile({"x86-server", "epyc-go-1.19", "paper-mqtt-testbed", "raspberry-pi-4"}))
        {
            migration.AddKey(key + ".microcontroller", "false");
        }
    }
    if (!scenario.Find("authentication") && !scenario.Find("devices"))
    {
        migration.EraseIdleKeys("hosts",
                                scenario.location,
                                {"crypto.operations", "hosts.*.operations"});
    }
}

/// Format 1 is what releases 1.2.0 and 1.3.0 stored.
void
MigrateFromFormat1(Migration& migration)
{
    migration.AddKey("mixSeed", "false");
    if (migration.HasValue("mqtt.persistence", "true"))
    {
        migration.AddKey("mqtt.timedSaves", "false");
    }
    if (migration.HasValue("mqtt.webSocket", "true") &&
        migration.HasValue("mqtt.deviations", "true"))
    {
        migration.AddKey("mqtt.webSocketStall", "0s");
    }
    if (migration.HasValue("mqtt.rateLimit.profile", "aws-iot-core"))
    {
        migration.AddKey("mqtt.rateLimit", "{}");
        migration.AddKey("mqtt.rateLimit.storedMessages", "0");
    }
    migration.Replace("mqtt.profile", "none", "mosquitto");
    KeepConnectionDefaults(migration);
    KeepHosts(migration);
    if (migration.HasValue("authentication.transport", "udp"))
    {
        migration.AddKey("authentication.udp", "{}");
        migration.AddKey("authentication.udp.fragmentMemory", "0B");
    }
    migration.AddKey("mqtt.brokerChoice", "round-robin");
    migration.ReplaceType("fixed-feedback-rate", "documented-feedback-rate");
    migration.AddKey("network.autoPackets", "false");
    migration.AddKey("network.loopback", "never");
    migration.AddKey("network.natFiltering", "false");
    migration.AddKey("network.serverRadios", "true");
}

/// Each further step raises the format.
constexpr void (*STEPS[])(Migration&){
    MigrateFromRelease02,
    MigrateFromRelease10,
    MigrateFromRelease11,
    MigrateFromFormat1,
};

constexpr std::size_t FORMAT_1_STEP = 3;

/// @return the first step for a scenario without a format. @param version as its manifest has it
std::size_t
FindFirstStep(std::string_view version)
{
    constexpr std::string_view VERSIONS[]{"0.", "1.0.", "1.1.", "1."}; // by step
    for (std::size_t step = 0; step <= FORMAT_1_STEP; ++step)
    {
        if (version.empty() || version.starts_with(VERSIONS[step]))
        {
            return step;
        }
    }
    return std::size(STEPS); // later releases store a format, so the user has written this file
}

/// @return the version in the manifest of the result that has stored a file, if there is one.
std::optional<std::string>
FindStoringVersion(const std::string& file)
{
    const auto record = FindResultRecord(file);
    if (!record)
    {
        return std::nullopt;
    }
    if (!record->isManifest) // iot-ledger-run names no version; the steps from this one fit all
    {
        return "1.1.0";
    }
    constexpr std::string_view FIELD = R"("iot-ledger": ")"; // in `versions`
    const auto field = record->json.rfind(FIELD);
    if (field == std::string::npos)
    {
        return "";
    }
    const auto begin = field + FIELD.size();
    return record->json.substr(begin, record->json.find('"', begin) - begin);
}

/// @return the first step for a scenario with this value of `format`. @throws ScenarioError
std::size_t
ReadFirstStep(const ScenarioValue& format)
{
    for (unsigned number = 1; number <= GetScenarioFormat(); ++number)
    {
        if (format.text == std::to_string(number))
        {
            return FORMAT_1_STEP + number - 1;
        }
    }
    const bool isNumber = !format.text.empty() && !format.text.starts_with('0') &&
                          format.text.find_first_not_of("0123456789") == std::string::npos;
    RefuseValue(format,
                "format",
                Format("the format of a stored scenario, from 1 to {}", GetScenarioFormat()),
                isNumber ? "a higher one needs a later release of iot-ledger"
                         : "a new file needs none; that of the tables is results.format");
}

} // namespace

unsigned
GetScenarioFormat()
{
    return std::size(STEPS) - FORMAT_1_STEP + 1;
}

std::vector<Diagnostic>
MigrateScenario(ScenarioValue& scenario, std::optional<std::string> version)
{
    std::size_t first = std::size(STEPS);
    if (const auto* format = scenario.Find("format"))
    {
        first = ReadFirstStep(*format);
        scenario.Erase("format");
    }
    else if (const auto found = version ? version : FindStoringVersion(scenario.location.file))
    {
        first = FindFirstStep(*found);
    }
    Migration migration(scenario);
    for (const auto step : std::span(STEPS).subspan(first))
    {
        step(migration);
    }
    return migration.GetWarnings();
}

std::set<std::string>
ListChosenKeys(ScenarioValue migrated)
{
    EraseDefaults(migrated, "");
    std::set<std::string> keys;
    ListWrittenKeys(migrated, "", keys);
    return keys;
}

} // namespace iotledger
} // namespace ns3
