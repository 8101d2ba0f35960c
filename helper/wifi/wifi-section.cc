/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "wifi-section.h"

#include "ns3/error-recovery.h"
#include "ns3/name-list.h"
#include "ns3/network-section.h"
#include "ns3/node-plan.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/section.h"
#include "ns3/text-format.h"
#include "ns3/text-pattern.h"
#include "ns3/wifi-work.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

constexpr double FARTHEST = 100'000; //!< [m] from the origin

/// Every frame reaches every station, so a run's work grows with the square of their number.
constexpr std::size_t MOST_STATIONS = 1000;

constexpr uint64_t WIFI_MTU = 2296; //!< [B] IEEE 802.11's largest MSDU, less the LLC/SNAP header

double
ReadBetween(const ScenarioFields& fields, const std::string& field, double least, double most)
{
    fields.Attempt({}, [&] {
        if (fields.GetNumber(field) < least || fields.GetNumber(field) > most)
        {
            fields.Refuse(field,
                          Format("a number from {} to {}",
                                 quantity::FormatNumber(least),
                                 quantity::FormatNumber(most)));
        }
    });
    return std::clamp(fields.GetNumber(field), least, most);
}

Vector
ReadPosition(const ScenarioFields& fields)
{
    return {ReadBetween(fields, "x", -FARTHEST, FARTHEST),
            ReadBetween(fields, "y", -FARTHEST, FARTHEST),
            0};
}

Time
ReadAtMost(const ScenarioFields& fields, const std::string& field, const Time& most)
{
    fields.Attempt({}, [&] {
        if (fields.GetTime(field) > most)
        {
            fields.Refuse(field, "at most " + quantity::FormatTime(most));
        }
    });
    return std::min(fields.GetTime(field), most);
}

WifiStation::Sleep
ReadSleep(const ScenarioFields& entry)
{
    WifiStation::Sleep sleep;
    sleep.joinTime = ReadAtMost(entry, "joinTime", Hours(1));
    if (entry.GetFlag("powerSave"))
    {
        sleep.dozeAfter = ReadAtMost(entry, "sleepAfter", Hours(1));
        sleep.listenInterval = MicroSeconds(BEACON_INTERVAL * entry.GetCount("dtim"));
    }
    return sleep;
}

RadioEnergy
ReadEnergy(const ScenarioFields& entry, const Time& beaconTime)
{
    WarnOfUnusedVoltage(entry);
    const auto voltage = FindVoltage(entry, "power.voltage");
    RadioEnergy energy;
    energy.active = FindPower(entry, "power.transmit", voltage).value_or(0);
    energy.awake = FindPower(entry, "power.listen", voltage).value_or(0);
    energy.listen = energy.awake * beaconTime.GetSeconds();
    energy.join =
        std::max(FindPower(entry, "power.join", voltage).value_or(0) - energy.awake, 0.0) *
        entry.GetTime("joinTime").GetSeconds();
    return energy;
}

void
CheckCellName(const ScenarioFields& entry)
{
    static const TextPattern word("[A-Za-z][A-Za-z0-9_-]*");
    if (!word.Matches(entry.GetLabel())) // whatever errors its fields have, so not by Refuse
    {
        throw ScenarioError(
            entry.GetLocation(),
            entry.GetName(""),
            "a cell's name of letters, digits, hyphens and underscores, such as hall",
            entry.GetLabel());
    }
}

CellSpec
ReadCell(const ScenarioFields& entry)
{
    CellSpec cell;
    cell.name = entry.GetLabel();
    cell.nodes = entry.GetNodes("nodes");
    cell.settings.standard = entry.GetText("standard");
    entry.Take("rate", &ScenarioFields::GetRate, cell.settings.rate);
    cell.settings.position = ReadPosition(entry);
    cell.settings.txPower = ReadBetween(entry, "txPower", -30, 40);
    cell.settings.sensitivity = ReadBetween(entry, "sensitivity", -100, -40);
    cell.settings.pathLossExponent = ReadBetween(entry, "pathLossExponent", 1, 10);
    cell.settings.hasRtsCts = entry.GetFlag("rtsCts");
    cell.settings.queue = static_cast<uint32_t>(entry.GetCount("queue"));
    entry.Take("channel", &ScenarioFields::GetCount, cell.channel);
    cell.delay = entry.GetTime("delay");
    cell.radius = ReadBetween(entry, "radius", 0, FARTHEST);
    cell.isRing = entry.GetText("layout") == "ring";
    for (const auto& place : entry.GetEntries("positions"))
    {
        cell.places.push_back({place.GetNodes("nodes"), ReadPosition(place)});
    }
    cell.backgroundStations = static_cast<uint32_t>(entry.GetCount("background.stations"));
    cell.background.size = static_cast<uint32_t>(entry.GetSize("background.packet"));
    entry.Take("background.rate", &ScenarioFields::GetRate, cell.background.rate);
    cell.sleep = ReadSleep(entry);
    return cell;
}

void
CheckRates(const ScenarioFields& entry, const CellSpec& cell)
{
    const auto rates = WifiCell::GetRates(cell.settings.standard);
    entry.Attempt({"enabled", "standard"}, [&] {
        if (const auto& rate = cell.settings.rate;
            rate && std::find(rates.begin(), rates.end(), *rate) == rates.end())
        {
            std::vector<std::string> names(rates.size());
            std::transform(rates.begin(), rates.end(), names.begin(), quantity::FormatRate);
            entry.Refuse("rate",
                         Format("a rate of {}: {}", cell.settings.standard, ListNames(names)));
        }
    });
    entry.Attempt({"enabled", "standard"}, [&] {
        if (cell.background.rate && *cell.background.rate > rates.back())
        {
            entry.Refuse("background.rate",
                         "at most " + quantity::FormatRate(rates.back()),
                         {},
                         "omit the key to saturate the channel");
        }
    });
}

/// Checks a cell against one that is @p earlier in the scenario.
void
CheckNeighbor(const ScenarioFields& entry, const CellSpec& cell, const CellSpec& earlier)
{
    if (!cell.channel || cell.channel != earlier.channel)
    {
        return;
    }
    const auto expected = "that of the cell " + earlier.name + ", which has the same channel";
    const auto compare = [&](const std::string& field, bool isSame) {
        entry.Attempt({"enabled", "channel", field}, [&] {
            for (const auto& ofEarlier : {std::string("enabled"), std::string("channel"), field})
            {
                entry.GetRecovery().DependOn("wifi." + earlier.name + "." + ofEarlier);
            }
            if (!isSame)
            {
                entry.Refuse(field, expected);
            }
        });
    };
    compare("standard", cell.settings.standard == earlier.settings.standard);
    compare("pathLossExponent",
            cell.settings.pathLossExponent == earlier.settings.pathLossExponent);
}

/// @param stations their names
void
CheckStations(const ScenarioPoint& point,
              const ScenarioFields& entry,
              const CellSpec& cell,
              const std::vector<std::string>& stations)
{
    point.GetRecovery().DependOnNodes();
    const auto count = stations.size() + cell.backgroundStations;
    if (count > MOST_STATIONS)
    {
        entry.Refuse("nodes",
                     Format("at most {} stations in a cell", MOST_STATIONS),
                     std::to_string(count));
    }
    const auto hasAny = [](const NodeSelection& nodes, const std::vector<std::string>& names) {
        return std::any_of(names.begin(), names.end(), [&nodes](const std::string& name) {
            return nodes.Matches(name);
        });
    };
    if (stations.empty() && hasAny(cell.nodes, point.GetNodeNames()))
    {
        entry.Warn("nodes", "no effect, because earlier cells have all these nodes");
    }
    for (const auto& place : entry.GetEntries("positions"))
    {
        const auto nodes = place.GetNodes("nodes");
        if (!hasAny(nodes, stations) && hasAny(nodes, point.GetNodeNames()))
        {
            place.Warn("nodes", "no effect, because none of these nodes is in the cell");
        }
    }
    if (point.GetText("network.topology.type") != "sites")
    {
        return;
    }
    point.GetRecovery().DependOn("network.topology.sites");
    const auto& sites = point.Get<NetworkSettings>().sites;
    for (const auto& station : stations)
    {
        if (FindSite(sites, station) != FindSite(sites, stations.front()))
        {
            entry.Refuse("nodes",
                         "nodes of one site",
                         Format("{} and {}", stations.front(), station));
        }
    }
}

class WifiSection : public Section
{
  public:
    using Section::Section;

    bool StandsAlone() const override
    {
        return true;
    }

    std::vector<std::string> ListAllowedValues(const std::string& key,
                                               const ScenarioValue& map) const override
    {
        if (key != "wifi.*.rate")
        {
            return {};
        }
        const auto rates = WifiCell::GetRates(GetField(map, "standard").text);
        std::vector<std::string> texts(rates.size());
        std::transform(rates.begin(), rates.end(), texts.begin(), quantity::FormatRate);
        return texts;
    }

    void Read(ScenarioPoint& point) const override
    {
        for (const auto& entry : point.GetEntries("wifi"))
        {
            auto cell = ReadCell(entry);
            if (!point.MayBeIncomplete()) // a sweep may set the voltage
            {
                const Time beaconTime =
                    ReadAtMost(entry, "beaconTime", MicroSeconds(BEACON_INTERVAL));
                entry.Attempt({}, [&] { cell.energy = ReadEnergy(entry, beaconTime); });
            }
            entry.Attempt({}, [&] { CheckCellName(entry); });
            if (entry.GetFlag("enabled"))
            {
                point.GetSettings<WifiSettings>().cells.push_back(std::move(cell));
            }
        }
    }

    void Check(ScenarioPoint& point) const override
    {
        const auto& wifi = point.Get<WifiSettings>();
        if (wifi.cells.empty())
        {
            return;
        }
        point.Attempt({}, [&] {
            if (point.GetSize("network.mtu") > WIFI_MTU)
            {
                point.Refuse("network.mtu", Format("at most {}B with a Wi-Fi cell", WIFI_MTU));
            }
        });
        const auto members = wifi.Assign(point.GetNodeNames());
        std::size_t number = 0;
        bool areMembersKnown = true; // a cell has the nodes that the earlier ones leave
        for (const auto& entry : point.GetEntries("wifi"))
        {
            areMembersKnown &= !entry.IsDoubted("enabled") && !entry.IsDoubted("nodes");
            if (!entry.GetFlag("enabled"))
            {
                continue;
            }
            const auto& cell = wifi.cells[number];
            CheckRates(entry, cell);
            for (std::size_t earlier = 0; earlier < number; ++earlier)
            {
                CheckNeighbor(entry, cell, wifi.cells[earlier]);
            }
            std::vector<std::string> stations;
            for (const std::size_t node : members[number++])
            {
                stations.push_back(point.GetNodeNames()[node]);
            }
            point.Attempt({}, [&] {
                if (!areMembersKnown)
                {
                    point.GetRecovery().Abandon();
                }
                CheckStations(point, entry, cell, stations);
                point.AddWork(CountCellWork(point, cell, stations));
            });
        }
    }

    void Assign(const ScenarioPoint& point, NodePlan& plan) const override
    {
        for (const auto& cell : point.Get<WifiSettings>().cells)
        {
            LinkDescription link;
            link.cell = cell.name;
            link.standard = cell.settings.standard;
            link.rate = cell.settings.rate;
            link.delay = cell.delay;
            link.hasPackets = true;
            link.energy = cell.energy;
            const auto radio = CreateObject<Radio>();
            cell.sleep.Configure(*radio);
            link.radio = radio;
            plan.AddCell({cell.nodes, std::move(link)});
        }
    }
};

const WifiSection WIFI_SECTION("wifi");

} // namespace

std::vector<std::vector<std::size_t>>
WifiSettings::Assign(const std::vector<std::string>& nodes) const
{
    std::vector<std::vector<std::size_t>> members(cells.size());
    const NodeIndex index(cells);
    for (std::size_t node = 0; node < nodes.size(); ++node)
    {
        if (const auto found = index.Find(nodes[node]); !found.empty())
        {
            members[found.front()].push_back(node);
        }
    }
    return members;
}

} // namespace iotledger
} // namespace ns3
