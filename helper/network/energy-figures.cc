/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "energy-figures.h"

#include "ns3/profile-file.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"

#include <array>
#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

const char* const POWER = "a power such as 2.7W (uW, mW, W, kW)";
const char* const ENERGY = "an energy such as 130uJ (nJ, uJ, mJ, J)";

/// @return a number with a prefix of the SI and @p unit, in that unit; nothing if it is none.
std::optional<double>
Parse(const std::string& text, const std::string& unit)
{
    static const std::array<std::pair<const char*, double>, 6> prefixes{
        {{"n", 1e-9}, {"u", 1e-6}, {"µ", 1e-6}, {"m", 1e-3}, {"k", 1e3}, {"", 1}}};
    if (text == "0")
    {
        return 0;
    }
    for (const auto& [prefix, factor] : prefixes)
    {
        const std::string ending = prefix + unit;
        if (text.size() > ending.size() && text.substr(text.size() - ending.size()) == ending)
        {
            auto digits = text.substr(0, text.size() - ending.size());
            digits.resize(digits.size() - (digits.back() == ' ' ? 1 : 0));
            const auto number = quantity::ParseNumber(digits);
            const bool fits = number && *number >= 0 && *number < 1e12;
            return fits ? std::optional(*number * factor) : std::nullopt;
        }
    }
    return std::nullopt;
}

/// @return a figure in @p unit, W or J.
double
ReadAmount(const ProfileValue& figure, const std::string& unit)
{
    const auto value = ReadFigure(figure);
    const auto amount = Parse(value.value.text, unit);
    if (!amount)
    {
        value.Refuse(unit == "W" ? POWER : ENERGY);
    }
    return *amount;
}

/// @return the figure @p name of a map; zero if it has none.
double
FindAmount(const ProfileValue& map, const std::string& name, const std::string& unit)
{
    const auto figure = map.Find(name);
    return figure ? ReadAmount(*figure, unit) : 0;
}

/// @return the figure @p name of a map, a time; zero if it has none.
Time
FindTime(const ProfileValue& map, const std::string& name)
{
    const auto figure = map.Find(name);
    return figure ? NanoSeconds(std::llround(ReadFigure(*figure).GetTime())) : Time();
}

/// @return the figures of a crypto profile.
MachineEnergy
Load(const std::string& nameOrPath)
{
    const ProfileFile file(HOST_PROFILES, nameOrPath);
    const auto energy =
        file.GetRoot(
                {"name", "description", "library", "date", "quantiles", "operations", "energy"})
            .Find("energy");
    MachineEnergy machine;
    if (!energy)
    {
        return machine;
    }
    energy->CheckKeys({"idle", "busy", "cores", "sent", "received", "sleep", "wakeTime", "wake"});
    machine.idle = ReadAmount(energy->Get("idle"), "W");
    const double busy = ReadAmount(energy->Get("busy"), "W");
    const double cores = energy->Get("cores").GetNumber(1e6);
    if (cores < 1 || cores != std::floor(cores))
    {
        energy->Get("cores").Refuse("a whole number from 1");
    }
    if (busy < *machine.idle)
    {
        ReadFigure(energy->Get("busy")).Refuse("at least the idle power");
    }
    machine.perCore = (busy - *machine.idle) / cores;
    if (const auto sleep = energy->Find("sleep"))
    {
        machine.sleep = ReadAmount(*sleep, "W");
    }
    machine.wakeTime = FindTime(*energy, "wakeTime");
    if (const auto wake = energy->Find("wake"))
    {
        if (machine.wakeTime.IsZero())
        {
            wake->RefuseName("a wakeTime above 0 with it");
        }
        machine.booting = ReadAmount(*wake, "J") / machine.wakeTime.GetSeconds();
    }
    if (energy->Find("sent") || energy->Find("received"))
    {
        machine.radio.emplace();
        machine.radio->sent = FindAmount(*energy, "sent", "J");
        machine.radio->received = FindAmount(*energy, "received", "J");
    }
    return machine;
}

} // namespace

ProfileValue
ReadFigure(const ProfileValue& figure)
{
    figure.GetEntries("a map with value and source");
    figure.CheckKeys({"value", "source", "estimated"});
    figure.Get("source").GetText();
    const auto estimated = figure.Find("estimated");
    if (estimated && !quantity::ParseFlag(estimated->value.text).has_value())
    {
        estimated->Refuse("true or false");
    }
    return figure.Get("value");
}

std::optional<double>
FindPower(const ScenarioFields& fields, const std::string& field)
{
    const auto power = Parse(fields.FindText(field), "W");
    if (fields.Find(field) && !power)
    {
        fields.Refuse(field, POWER);
    }
    return power;
}

RadioEnergy
RadioEnergy::Read(const ProfileValue& energy)
{
    energy.CheckKeys(
        {"sent", "received", "active", "activeTime", "awake", "wake", "listen", "join"});
    return {FindAmount(energy, "sent", "J"),
            FindAmount(energy, "received", "J"),
            FindAmount(energy, "active", "W"),
            FindTime(energy, "activeTime"),
            FindAmount(energy, "awake", "W"),
            FindAmount(energy, "wake", "J"),
            FindAmount(energy, "listen", "J"),
            FindAmount(energy, "join", "J")};
}

bool
RadioEnergy::DependsOnTime() const
{
    return active > 0 || awake > 0 || wake > 0 || listen > 0 || join > 0;
}

MachineEnergy
MachineEnergy::Read(const ScenarioFields& host)
{
    auto machine = Load(host.GetText("profile"));
    const auto idle = FindPower(host, "power.idle");
    const auto busy = FindPower(host, "power.busy");
    if (!machine.idle && idle.has_value() != busy.has_value())
    {
        host.Refuse(idle ? "power.busy" : "power.idle",
                    std::string(POWER) + ", because the host's profile has no energy figures");
    }
    if (idle)
    {
        machine.idle = idle;
    }
    if (busy && machine.idle)
    {
        if (*busy < *machine.idle)
        {
            host.Refuse("power.busy", "at least the idle power");
        }
        machine.perCore = (*busy - *machine.idle) / static_cast<double>(host.GetCount("cores"));
    }
    if (const auto sleep = FindPower(host, "power.sleep"))
    {
        if (!machine.idle)
        {
            host.Refuse("power.idle",
                        std::string(POWER) + ", because the host's profile has no energy figures");
        }
        machine.sleep = sleep;
    }
    host.Take("wakeTime", &ScenarioFields::GetTime, machine.wakeTime);
    return machine;
}

} // namespace iotledger
} // namespace ns3
