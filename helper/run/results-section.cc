/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/cost-models.h"
#include "ns3/cost-parameters.h"
#include "ns3/network-description.h"
#include "ns3/node-table.h"
#include "ns3/scenario-outline.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/section.h"
#include "ns3/text-format.h"
#include "ns3/work-size.h"

namespace ns3
{
namespace iotledger
{
namespace
{

/// Describes the nodes, the costs and the work of all sections.
class ResultsSection : public Section
{
  public:
    using Section::Section;

    void Check(ScenarioPoint& point) const override
    {
        const std::string key = "results.warmUp";
        if (!point.Find(key))
        {
            return;
        }
        const auto checkLoad = [&](const std::string& load, double seconds) {
            if (seconds > 0 && GetSecondsOf(point, key) >= seconds)
            {
                point.Refuse(
                    key,
                    Format("a time shorter than {} ({}s)", load, quantity::FormatNumber(seconds)));
            }
        };
        const auto& outline = point.Get<ScenarioOutline>();
        for (const auto& [section, seconds] : outline.durations)
        {
            checkLoad(section + ".duration", seconds);
        }
        for (const auto& round : outline.rounds)
        {
            checkLoad("the round " + round.label, round.isReported ? round.duration : 0);
        }
    }

    void Describe(const ScenarioPoint& point, NetworkDescription& network) const override
    {
        AddNodeTable(point, network);
        AddNetworkTable(point, network);
        auto costs = CollectCosts(point, network);
        std::vector<ProfileRow> profiles;
        for (const auto& [kind, role, host, key, place] : costs.models.Get())
        {
            profiles.push_back(
                {0, kind, role, host, key, place ? place->name : "", place ? place->digest : ""});
        }
        network.AddRows(std::move(profiles));
        network.AddRows(ListCostParameters(point, network));
        network.AddRows(std::move(costs.properties));
        network.AddRows(std::vector{MeasureWork(point)});
    }
};

const ResultsSection RESULTS_SECTION("results");

} // namespace

} // namespace iotledger
} // namespace ns3
