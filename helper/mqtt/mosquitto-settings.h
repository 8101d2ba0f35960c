/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MOSQUITTO_SETTINGS_H
#define MOSQUITTO_SETTINGS_H

#include "ns3/scenario-value.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * Replaces `mqtt.config` by what that mosquitto.conf says, with its include_dir, acl_file and
 * password_file. The scenario's own keys override it. Each new value has the location of its line.
 *
 * An omitted option has mosquitto's default. A file with a `connection` describes the bridged
 * brokers, and the main broker is its remote one.
 *
 * @param scenario as written @return warnings about its lines @throws ScenarioError
 */
std::vector<Diagnostic> ImportMosquittoConfig(ScenarioValue& scenario);

} // namespace iotledger
} // namespace ns3

#endif // MOSQUITTO_SETTINGS_H
