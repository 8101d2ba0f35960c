/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mosquitto-keys.h"

namespace ns3
{
namespace iotledger
{

std::vector<ScenarioKey>
DescribeMosquittoKeys()
{
    using namespace keytable;
    // clang-format off
    return {
        Own("mqtt.config", Form::TEXT, "",
            "Path of a mosquitto.conf to read the broker's settings from, including its bridge, "
            "its acl_file and the user names in its password_file. Keys in the scenario override "
            "the values from that file. A warning lists the options that are ignored. none: no "
            "file is read.").NotSwept(),
    };
    // clang-format on
}

} // namespace iotledger
} // namespace ns3
