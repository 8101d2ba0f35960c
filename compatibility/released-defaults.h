/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RELEASED_DEFAULTS_H
#define RELEASED_DEFAULTS_H

#include "ns3/scenario-value.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// @param key as ScenarioSchema names it, such as hosts.*.cores
/// @return its defaults in releases, the oldest first; nothing if it is newer than these
const std::vector<std::string>& GetReleasedDefaults(const std::string& key);

/**
 * Takes out of a scenario what refuses it today though nobody wrote it: the scenario beside the
 * results of a release has all defaults of then. These are keys that its parts do not have any
 * more, and defaults that are out of range by now, in whose place today's stand. Any other value
 * stays, right or wrong.
 *
 * It also takes out the broker's costs that releases up to 1.0.0-3 stored next to the profile
 * mosquitto. They had no effect then, and would change the profile today. A stored scenario that is
 * older than the key mqtt.mosquitto gets the release that its broker followed.
 * @return a warning for each value that changed
 */
std::vector<Diagnostic> ForgetReleasedDefaults(ScenarioValue& scenario);

/// Changes a resolved scenario in which the user has chosen these costs, so that
/// ForgetReleasedDefaults keeps them: it gets the profile none, with which they always applied.
void KeepFormerBrokerCosts(ScenarioValue& resolved);

/// @return whether a scenario lists released defaults in bulk, as the scenario of a result does.
bool ListsReleasedDefaults(const ScenarioValue& scenario);

} // namespace iotledger
} // namespace ns3

#endif /* RELEASED_DEFAULTS_H */
