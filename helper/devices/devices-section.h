/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DEVICES_SECTION_H
#define DEVICES_SECTION_H

#include "ns3/nstime.h"
#include "ns3/scenario-value.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Devices that run the same program. @ingroup iot-ledger
struct DeviceGroup
{
    std::string name;    //!< with a number from 1, that of each device
    std::string program; //!< one of OWN_DEVICES
    ScenarioValue parameters;
    uint32_t count;
    bool hasLastingSession;
    bool hasKeys;    //!< they take part in the scenario's key verification
    bool usesLedger; //!< if the scenario has one
    /// The organization that issues their identities. Empty: all organizations in turn.
    std::string organization{};
    std::optional<uint32_t> broker{}; //!< see ReadBrokerChoice
    Time startDelay{};
};

/// The groups of `devices:`, sorted by name. @ingroup iot-ledger
struct DeviceSettings
{
    std::vector<DeviceGroup> groups;
    Time startSpread; //!< devices.startSpread, or its default
    Time duration;    //!< from the start of the first program until all end
};

} // namespace iotledger
} // namespace ns3

#endif // DEVICES_SECTION_H
