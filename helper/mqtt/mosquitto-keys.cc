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
            "Path of a mosquitto.conf to read the broker's settings from, including its bridges, "
            "its acl_file and the user names in its password_file. An option that the file omits "
            "has mosquitto's default. Keys in the scenario override the values from that file. "
            "none: no file is read.").NotSwept(),
        Own("mqtt.listener", Form::COUNT, "",
            "Port of the listener in mqtt.config to which the simulated clients connect. Default: "
            "the first listener that other hosts can reach, or else the first one.")
            .FromZero().UpTo(65535).NotSwept(),
        Structure("mqtt.notSimulated", Shape::TEXTS, "a list of options such as [memory_limit]",
            "An option of mqtt.config that may change the results, but is not simulated, is refused "
            "unless this key waives it. An empty list waives all such options. A list of names "
            "waives only these, and the answer and the verdict name them.")
            .Optional().NotSwept().AsOutput(),
        Own("mqtt.allowUnknownUsers", Form::FLAG, "",
            "Whether a client may connect with a user name that is not in mqtt.users. mosquitto "
            "allows that only with allow_anonymous and without a password_file. Default: false if "
            "the scenario has mqtt.users, and true otherwise.").AsLimit(),
        Own("mqtt.useIdentityAsUsername", Form::FLAG, "",
            "Whether a simulated client without a user name has the name of its node as one. That "
            "name stands for the one in its certificate (mosquitto's use_identity_as_username). "
            "Default: false.").AsLimit(),
    };
    // clang-format on
}

} // namespace iotledger
} // namespace ns3
