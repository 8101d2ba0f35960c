/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "battery-spec.h"

#include "ns3/energy-figures.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"

namespace ns3
{
namespace iotledger
{
namespace
{

BatterySpec
ReadBattery(ScenarioFields& host)
{
    constexpr double YEAR = 365.25 * 86400; // [s]
    const auto capacity = host.FindText("battery.capacity");
    const auto charge = quantity::ParseIn(capacity, "C");
    const auto energy = quantity::ParseIn(capacity, "J");
    if (charge.value_or(0) == 0 && energy.value_or(0) == 0)
    {
        host.Refuse("battery.capacity",
                    "a capacity such as 2400mAh or 8.6Wh (units mAh Ah mWh Wh kWh J kJ), or a map "
                    "such as { capacity: 2400mAh, voltage: 3.6V }");
    }
    if (charge)
    {
        host.SetDefault("battery.voltage", "3.6V"); // of a lithium thionyl chloride cell
    }
    const auto voltage = FindVoltage(host, "battery.voltage");
    if (energy && voltage && (!HasCurrent(host) || host.Find("power.voltage")))
    {
        host.Warn("battery.voltage", "no effect, because the capacity is an energy");
    }
    BatterySpec battery;
    battery.energy = charge ? *charge * *voltage : *energy;
    battery.voltage = charge ? voltage : std::nullopt;
    battery.usable = host.GetNumber("battery.usable");
    if (battery.usable <= 0 || battery.usable > 1)
    {
        host.Refuse("battery.usable", "a share above 0 and up to 100%, such as 80%");
    }
    const double yearly = host.GetNumber("battery.selfDischarge");
    if (yearly < 0 || yearly >= 1)
    {
        host.Refuse("battery.selfDischarge", "a share per year from 0 to below 100%, such as 1%");
    }
    battery.selfDischarge = yearly * battery.energy / YEAR;
    return battery;
}

} // namespace

BatterySpecs
ReadBatteries(ScenarioPoint& point)
{
    BatterySpecs batteries;
    point.ReadEach("hosts", [&](ScenarioFields& host) {
        if (host.Find("battery") && (host.Find("battery.capacity") || !point.MayBeIncomplete()))
        {
            batteries[host.GetLabel()] = ReadBattery(host);
        }
    });
    return batteries;
}

void
CheckBatteries(const ScenarioPoint& point)
{
    for (const auto& host : point.GetEntries("hosts"))
    {
        WarnOfUnusedVoltage(host);
        if (host.Find("battery") && !MachineEnergy::Read(host).idle)
        {
            host.Refuse("battery",
                        "a host with power figures",
                        host.GetText("profile"),
                        "this profile has none, so choose one such as esp32, or set " +
                            host.GetName("power") + ": { idle: 10uW, busy: 100mW }");
        }
    }
}

} // namespace iotledger
} // namespace ns3
