/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_OVERRIDES_H
#define SCENARIO_OVERRIDES_H

#include "ns3/scenario-value.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct ScenarioOverride;

/// What became of some overrides. @ingroup iot-ledger
struct AppliedOverrides
{
    std::vector<std::string> keys;  //!< the full key of each that was set, without list entries
    std::vector<Diagnostic> errors; //!< of those that could not be set
};

/**
 * Edits a scenario as a user would edit its file, so that defaults still follow other keys. The
 * scenario need not be valid, before or afterwards: it is validated once, by Scenario. That also
 * refuses a wrong value, and a key that means nothing.
 */
AppliedOverrides ApplyOverrides(ScenarioValue& written,
                                const std::vector<ScenarioOverride>& overrides);

} // namespace iotledger
} // namespace ns3

#endif // SCENARIO_OVERRIDES_H
