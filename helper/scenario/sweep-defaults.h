/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SWEEP_DEFAULTS_H
#define SWEEP_DEFAULTS_H

#include "ns3/scenario-value.h"

#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Defaults that some points of a sweep need and that all of its points get, so that the
 * points differ only in the swept keys.
 *
 * A section adds them to the settings of the ScenarioPoint that still has the sweep.
 */
struct SweepDefaults
{
    std::map<std::string, std::string> texts; //!< by dotted key
    std::vector<Diagnostic> warnings;         //!< that tell the user of them

    void ApplyTo(ScenarioValue& scenario) const
    {
        for (const auto& [key, text] : texts)
        {
            auto value = ScenarioValue::MakeScalar(text);
            value.location = scenario.location;
            scenario.PutPath(key, std::move(value));
        }
    }
};

} // namespace iotledger
} // namespace ns3

#endif // SWEEP_DEFAULTS_H
