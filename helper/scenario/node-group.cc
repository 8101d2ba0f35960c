/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "node-group.h"

#include "ns3/abort.h"
#include "ns3/arrival-schedule.h"
#include "ns3/input-file.h"
#include "ns3/object-base.h"
#include "ns3/own-parts.h"
#include "ns3/recorded-times.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/section-description.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Reads a file of times, in their order.
std::vector<Time>
ReadTimes(const std::string& path, const ScenarioLocation& location, const std::string& name)
{
    const RecordedTimesForm form{Seconds(1), Seconds(1e9), true};
    const auto text = ReadNamedFile(path, location, name, InputKind::FILE, LARGEST_RECORDING);
    try
    {
        return ReadRecordedTimes(text, form);
    }
    catch (const RecordedTimesError& error)
    {
        throw ScenarioError({path, error.line}, name, error.expected, error.got, error.hint);
    }
}

/// Checks that the fields of arrivals fit each other. @return the recorded times, if any
/// @param prefix of these fields in @p map @param interval overrides that field unless it is zero
std::vector<Time>
ReadArrivalFields(ScenarioFields& map, const std::string& prefix, Time interval = Time())
{
    const auto arrivals = map.FindText(prefix + "arrivals");
    const auto times = prefix + "times";
    if (map.Find(times))
    {
        if (map.FindWritten(prefix + "arrivals") && arrivals != "recorded")
        {
            map.Refuse(prefix + "arrivals", "recorded, because times names a file");
        }
        map.Set(prefix + "arrivals", "recorded");
        return ReadTimes(map.GetText(times), map.GetLocation(times), map.GetName(times));
    }
    if (arrivals == "recorded")
    {
        map.Refuse(times, "a string");
    }
    if (arrivals == "periodic")
    {
        map.Attempt({}, [&] {
            const Time most = interval.IsZero() ? map.GetTime(prefix + "interval") : interval;
            if (map.GetTime(prefix + "jitter") > most)
            {
                map.Refuse(prefix + "jitter",
                           "at most the interval, " + quantity::FormatTime(most));
            }
        });
    }
    return {};
}

/// @return the key of a field of a list of groups, or of a section.
const ScenarioKey&
GetFieldKey(const std::string& section, const std::string& field)
{
    const auto* ofGroup = ScenarioSchema::Find(section + "[]." + field);
    return ofGroup ? *ofGroup : ScenarioSchema::Get(section + "." + field);
}

/// @param prefix of the keys' names @param arrivals what their conditions call the first of them
std::vector<ScenarioKey>
MakeArrivalKeys(const std::string& prefix, const std::string& arrivals, const std::string& what)
{
    using namespace keytable;
    const std::string type = "ArrivalSchedule";
    return {
        Attribute(prefix + "arrivals", type, "Arrivals")
            .WithChoices({"periodic", "poisson", "bursts", "recorded"})
            .OrOwn(OWN_ARRIVALS.kind)
            .AsLoad(Load::UNORDERED),
        Attribute(prefix + "interval", type, "Interval")
            .OnlyWith({{arrivals, "recorded", true}})
            .AsSetting("time between " + what)
            .AsLoad(Load::LOWER),
        Attribute(prefix + "jitter", type, "Jitter")
            .OnlyWith({{arrivals, "periodic"}})
            .AsLoad(Load::UNORDERED),
        Attribute(prefix + "burstLength", type, "BurstLength")
            .OnlyWith({{arrivals, "bursts"}})
            .AsLoad(),
        Attribute(prefix + "pause", type, "Pause")
            .OnlyWith({{arrivals, "bursts"}})
            .AsLoad(Load::LOWER),
        Own(prefix + "times",
            Form::TEXT,
            "",
            "A file with the times of the " + what +
                " in seconds, one per line. This key applies only with `arrivals: recorded`.")
            .As(Shape::FILE)
            .AsLoad(Load::UNORDERED),
        OwnParameters(prefix + "parameters", "the arrival process plug-in").AsLoad(Load::UNORDERED),
    };
}

} // namespace

void
NodeGroup::ReadSection(ScenarioFields& scenario,
                       const std::string& name,
                       uint32_t nodes,
                       Time interval)
{
    const auto prefix = name + ".";
    section = name;
    count = nodes;
    parameters = GetField(scenario.GetValue(), prefix + "parameters");
    times = ReadArrivalFields(scenario, prefix, interval);
    for (const char* field : {"arrivals", "interval", "jitter", "burstLength", "pause"})
    {
        fields[field] = scenario.GetText(prefix + field);
    }
    if (!interval.IsZero())
    {
        fields["interval"] = quantity::FormatTime(interval);
    }
}

void
NodeGroup::Read(ScenarioFields& entry)
{
    section = entry.GetName("").substr(0, entry.GetName("").rfind('['));
    count = static_cast<uint32_t>(entry.GetCount("count"));
    parameters = GetField(entry.GetValue(), "parameters");
    times = ReadArrivalFields(entry, "");
    for (const auto& [field, location, value] : entry.GetValue().entries)
    {
        if (value.IsScalar())
        {
            fields[field] = value.text;
        }
    }
}

void
NodeGroup::Configure(ObjectBase& object) const
{
    const auto type = object.GetInstanceTypeId();
    const auto [settings, isNew] = parsed.try_emplace(type);
    if (isNew)
    {
        for (const auto& [field, text] : fields)
        {
            const auto& key = GetFieldKey(section, field);
            TypeId::AttributeInformation attribute;
            if (key.GetTypeName() == type.GetName() &&
                type.LookupAttributeByName(key.GetAttribute(), &attribute))
            {
                settings->second.push_back({attribute.accessor, key.MakeValue(text)});
            }
        }
    }
    for (const auto& [attribute, value] : settings->second)
    {
        const bool isSet = attribute->Set(&object, *value);
        NS_ABORT_MSG_IF(!isSet, type.GetName() << " refuses a field of " << section);
    }
}

void
NodeGroup::ConfigureArrivals(ArrivalSchedule& schedule, const std::string& node) const
{
    Configure(schedule);
    schedule.SetTimes(times);
    const auto& arrivals = fields.at("arrivals");
    if (!std::ranges::contains(GetFieldKey(section, "arrivals").GetChoices(), arrivals))
    {
        schedule.SetSource(OWN_ARRIVALS.Make(arrivals, parameters, node));
    }
}

double
NodeGroup::CountMessages(Time duration) const
{
    const auto get = [this](const std::string& field) {
        return *quantity::ParseTime(fields.at(field));
    };
    const auto& arrivals = fields.at("arrivals");
    if (arrivals == "recorded")
    {
        return static_cast<double>(count * times.size());
    }
    const double ofOne =
        arrivals == "bursts"
            ? ArrivalSchedule::GetBurstRate(get("interval"), get("burstLength"), get("pause"))
            : 1 / get("interval").GetSeconds();
    return count * ofOne * duration.GetSeconds();
}

std::vector<ScenarioKey>
ListArrivalKeys(const std::string& groups, const std::string& what)
{
    return MakeArrivalKeys(groups + "[].", "arrivals", what);
}

std::vector<ScenarioKey>
ListSectionArrivalKeys(const std::string& section, const std::string& what)
{
    return MakeArrivalKeys(section + ".", section + ".arrivals", what);
}

std::vector<std::string>
NameNodes(const std::string& role, uint64_t count)
{
    std::vector<std::string> names;
    for (uint64_t number = 1; number <= count; ++number)
    {
        names.push_back(role + std::to_string(number));
    }
    return names;
}

void
CheckGroupKey(const ScenarioValue& scenario,
              const std::string& key,
              const ScenarioLocation& location)
{
    for (const auto& section : ScenarioSchema::GetGroups())
    {
        const auto* groups = scenario.FindPath(section);
        if (groups && groups->kind == ScenarioValue::Kind::LIST && key.starts_with(section + "."))
        {
            throw ScenarioError(location, key, "a scenario with a single group there", "a list");
        }
    }
}

} // namespace iotledger
} // namespace ns3
