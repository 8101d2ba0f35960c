/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-fault-spec.h"

#include "ns3/error-recovery.h"
#include "ns3/node-fault.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <set>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Reads a field that is the number of a device. @throws ScenarioError
uint32_t
ReadDeviceField(const ScenarioFields& entry, const std::string& field, uint32_t devices)
{
    return ReadDevice(GetField(entry.GetValue(), field), entry.GetName(field), devices);
}

void
ReadTamper(const ScenarioFields& entry,
           uint32_t devices,
           uint32_t targets,
           const std::vector<std::string>& topics,
           Fault& fault)
{
    fault.device = ReadDeviceField(entry, "device", devices);
    fault.topic = entry.FindText("topic");
    fault.replacement = entry.GetText("replacement");
    if (fault.topic.empty())
    {
        fault.target = ReadDeviceField(entry, "target", targets);
    }
    else if (!std::ranges::contains(topics, fault.topic))
    {
        entry.Refuse("topic", "the name of a topic");
    }
    else if (entry.Find("target") || fault.replacement != "none")
    {
        entry.Refuse("topic", "a topic, without target and replacement, or a target");
    }
}

Fault
ReadKeyFault(ScenarioFields& entry,
             uint32_t devices,
             uint32_t targets,
             const std::vector<std::string>& topics)
{
    Fault fault;
    fault.type = entry.GetText("type");
    fault.at = entry.GetTime("at");
    fault.message = entry.FindText("message");
    fault.saysCheck = entry.FindText("answer") != "error";
    fault.until = ReadFaultEnd(entry);
    entry.Take("after", &ScenarioFields::GetTime, fault.after);
    entry.Take("rate", &ScenarioFields::GetCount, fault.rate);
    entry.Take("payload", &ScenarioFields::GetSize, fault.payload);
    entry.Take("broker", &ScenarioFields::GetFlag, fault.broker);
    entry.Take("forgeAnswers", &ScenarioFields::GetFlag, fault.forgesAnswers);
    if (fault.type == "tamper-key")
    {
        ReadTamper(entry, devices, targets, topics, fault);
    }
    else if (fault.broker)
    {
        fault.target = entry.Find("target") ? ReadDeviceField(entry, "target", targets) : 0;
        fault.victims = ReadDevices(entry, "victims", devices);
    }
    else if (fault.type == "compromise" || fault.type == "sybil")
    {
        if (!entry.Find("devices"))
        {
            entry.Refuse("",
                         fault.type == "sybil"
                             ? "devices with type sybil: the number of fake devices"
                             : "devices or broker: true with type compromise");
        }
        fault.devices = ReadDeviceShare(*entry.Find("devices"), entry.GetName("devices"));
        entry.Set("devices", fault.devices.ToText());
    }
    else if (fault.type == "flood"
                 ? !std::ranges::contains(std::array{"connect", "data"}, fault.message)
                 : fault.message == "connect")
    {
        entry.Refuse("message",
                     (fault.type == "flood" ? "connect or data with type "
                                            : "answer or data or register with type ") +
                         fault.type);
    }
    return fault;
}

} // namespace

uint32_t
DeviceShare::Of(uint32_t all) const
{
    return count > 0 ? count : static_cast<uint32_t>(std::llround(percent / 100 * all));
}

std::string
DeviceShare::ToText() const
{
    return count > 0 ? std::to_string(count) : quantity::FormatNumber(percent) + "%";
}

DeviceShare
ReadDeviceShare(const ScenarioValue& value, const std::string& key)
{
    const bool isShare = !value.text.empty() && value.text.back() == '%';
    const auto count = isShare ? 0 : quantity::ParseCount(value.text).value_or(0);
    const auto percent =
        isShare ? quantity::ParseNumber(value.text.substr(0, value.text.size() - 1)).value_or(0)
                : 0;
    const bool inRange = (count >= 1 && count <= std::numeric_limits<uint32_t>::max()) ||
                         (percent > 0 && percent <= 100);
    if (!value.IsScalar() || !inRange)
    {
        RefuseValue(value, key, "a number of devices, or a share of them such as 30%");
    }
    return {static_cast<uint32_t>(count), percent};
}

uint32_t
ReadDevice(const ScenarioValue& value, const std::string& key, uint32_t devices)
{
    const auto number = value.IsScalar() ? quantity::ParseCount(value.text) : std::nullopt;
    if (!number || *number < 1 || *number > devices)
    {
        RefuseValue(value, key, Format("the number of a device, from 1 to {}", devices));
    }
    return static_cast<uint32_t>(*number);
}

std::vector<uint32_t>
ReadDevices(ScenarioFields& entry, const std::string& field, uint32_t devices)
{
    std::vector<uint32_t> numbers;
    for (auto& item : entry.Edit(field).items)
    {
        numbers.push_back(ReadDevice(item, entry.GetName(field), devices));
        item.text = std::to_string(numbers.back());
    }
    return numbers;
}

std::vector<Fault>
ReadFaults(const ScenarioFields& scenario, uint32_t devices, const std::vector<std::string>& topics)
{
    // Gateways that forward readings have keys, too, with the numbers after the devices'.
    uint32_t targets = devices;
    if (devices != UINT32_MAX && scenario.Find("platform.gateways.topics"))
    {
        targets +=
            std::max(1U, static_cast<uint32_t>(scenario.GetCount("platform.gateways.count")));
    }
    std::vector<Fault> faults;
    scenario.ReadEach("faults", [&](ScenarioFields& entry) {
        if (!entry.Find("node"))
        {
            entry.GetRecovery().DependOn("keyVerification.devices");
            entry.GetRecovery().DependOn("keyVerification.topics");
            faults.push_back(ReadKeyFault(entry, devices, targets, topics));
        }
    });
    if (devices == UINT32_MAX || faults.empty())
    {
        return faults;
    }
    const auto unnamed = GetUnnamedDevices(faults, devices).size();
    for (const auto& fault : faults)
    {
        const bool isSybil = fault.type == "sybil";
        const auto most = isSybil ? MAX_CONNECTIONS : unnamed;
        if (fault.devices.Of(devices) > most)
        {
            scenario.Refuse(
                "faults[].devices",
                Format("at most {}{}",
                       most,
                       isSybil ? " fake devices, one for each port of the attacker's machine"
                               : ", the devices that no fault names"),
                fault.devices.ToText());
        }
    }
    return faults;
}

bool
Fault::HasAttacker() const
{
    return type == "replay" || type == "sybil" || type == "flood" || type == "revoked-certificate";
}

uint32_t
CountAttackers(const std::vector<Fault>& faults)
{
    return static_cast<uint32_t>(
        std::count_if(faults.begin(), faults.end(), [](const Fault& fault) {
            return fault.HasAttacker();
        }));
}

uint32_t
CountMadeUpDevices(const std::vector<Fault>& faults, uint32_t devices)
{
    uint32_t count = 0;
    for (const auto& fault : faults)
    {
        count += fault.type == "sybil" ? fault.devices.Of(devices) : 0;
    }
    return count;
}

std::vector<uint32_t>
GetUnnamedDevices(const std::vector<Fault>& faults, uint32_t all)
{
    std::set<uint32_t> named;
    for (const auto& fault : faults)
    {
        named.insert({fault.device, fault.target});
        named.insert(fault.victims.begin(), fault.victims.end());
    }
    std::vector<uint32_t> unnamed;
    for (uint32_t device = 1; device <= all; ++device)
    {
        if (named.count(device) == 0)
        {
            unnamed.push_back(device);
        }
    }
    return unnamed;
}

std::string
GetNodeName(uint32_t number)
{
    return number == 0 ? "broker" : "device" + std::to_string(number);
}

std::string
GetAttackerName(uint32_t number)
{
    return "attacker" + std::to_string(number);
}

} // namespace iotledger
} // namespace ns3
