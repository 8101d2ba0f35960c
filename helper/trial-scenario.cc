/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "trial-scenario.h"

#include "ns3/scenario-outline.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-yaml.h"
#include "ns3/scenario.h"
#include "ns3/secret-keys.h"

#include <algorithm>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{

Scenario
MakeTrialScenario(const Scenario& scenario,
                  const std::string& load,
                  const LoadTrial& trial,
                  double longestBurst)
{
    constexpr double SAMPLES = 10; // of utilization during the load
    const std::string source = "the trial of " + load;
    const auto outline = OutlineScenario(scenario.GetPoint());
    const auto measured = std::find_if(outline.loads.begin(),
                                       outline.loads.end(),
                                       [&load](const auto& other) { return other.name == load; });
    if (measured == outline.loads.end() || !measured->obstacle.empty())
    {
        throw std::invalid_argument("the scenario has no load " + load + " with a rate to raise");
    }

    auto resolved = ReadScenarioYaml(scenario.ToYaml(), {source, 0});
    for (const char* key : {"question",
                            "answer",
                            "require",
                            "best",
                            "precision",
                            "budget",
                            "check",
                            "sweep",
                            "explore",
                            "results",
                            "timeLimit",
                            "faults",
                            "faultSchedule"})
    {
        resolved.Erase(key);
    }
    resolved.Put("name", ScenarioValue::MakeScalar("trial"));
    resolved.PutPath("results.interval", WriteSeconds(std::max(trial.duration / SAMPLES, 1e-3)));
    if (outline.mqtt && outline.mqtt->rateBurst > longestBurst)
    {
        resolved.PutPath("mqtt.rateLimit.burst", WriteSeconds(longestBurst));
    }

    const double end = trial.start + trial.duration;
    for (const auto& [section, seconds] : outline.durations)
    {
        resolved.PutPath(section + ".duration", WriteSeconds(end));
    }
    for (const auto& other : outline.loads)
    {
        if (other.setDuration && other.section != measured->section)
        {
            other.setDuration(resolved, end);
        }
    }
    measured->setTrial(resolved, trial);
    return Scenario::Parse(WriteYamlBlock(resolved), source);
}

} // namespace iotledger
} // namespace ns3
