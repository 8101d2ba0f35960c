/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "anchoring-section.h"

#include "ns3/argument-template.h"
#include "ns3/fabric-section.h"
#include "ns3/mqtt-string.h"
#include "ns3/name-list.h"
#include "ns3/node-plan.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"
#include "ns3/traffic-section.h"

#include <algorithm>
#include <map>
#include <set>

namespace ns3
{
namespace iotledger
{
namespace
{

const std::string ANCHORING_GROUPS = "traffic.subscribers";

/// @return whether an operation writes, and refers only to what a subscriber knows.
bool
CanAnchor(const OperationSpec& operation)
{
    const std::vector<std::string> known{"publisher", "reading", "topic", "payload", "digest"};
    for (const auto& text : operation.GetTemplates())
    {
        const ArgumentTemplate parsed(text);
        const auto names = parsed.GetArgumentNames();
        const auto isKnown = [&known](const auto& name) {
            return std::ranges::contains(known, name);
        };
        if (!std::all_of(names.begin(), names.end(), isKnown) || !parsed.GetClientNames().empty())
        {
            return false;
        }
    }
    return !operation.isReadOnly;
}

/// @param entry of `traffic.subscribers`, with the field anchorEvery @throws ScenarioError
AnchoringGroup
ReadAnchoringGroup(const ScenarioPoint& point, const ScenarioFields& entry)
{
    const auto& ledger = point.Get<LedgerSettings>();
    const auto organization = entry.FindText("organization");
    std::vector<std::string> known;
    known.reserve(ledger.organizations.size());
    for (const auto& own : ledger.organizations)
    {
        known.push_back(own.name);
    }
    if (!organization.empty() && !std::ranges::contains(known, organization))
    {
        entry.Refuse("organization", "one of fabric.organizations: " + ListNames(known));
    }
    const auto name = entry.FindText("operation");
    // Each subscriber has a key of its own for each reading, so that transactions do not conflict.
    const auto operations =
        name.empty() ? ListAnchorOperations("${client}/${argument:publisher}/${argument:reading}")
                     : ledger.operations;
    const auto found = operations.find(name.empty() ? point.GetText("fabric.chaincode") : name);
    if (found == operations.end() || !CanAnchor(found->second))
    {
        entry.Refuse("operation",
                     "one of workload.operations that writes, and needs no ${argument:…} but "
                     "publisher, reading, topic, payload and digest",
                     name,
                     name.empty() ? "only asset-transfer-basic and key-value have a default" : "");
    }
    if (!found->second.organization.empty() && organization.empty())
    {
        entry.Warn("operation",
                   "its organization applies only to rounds; set the subscribers' organization");
    }
    return {static_cast<uint32_t>(entry.GetCount("anchorEvery")),
            organization,
            name.empty() ? found->second.function : name,
            found->second};
}

/// Refuses groups that share a subscription, but would not anchor the same readings of it.
void
CheckSharedAnchors(const ScenarioPoint& point)
{
    std::map<std::string, std::string> every; // by filter
    for (const auto& entry : point.GetEntries(ANCHORING_GROUPS))
    {
        const auto own = entry.FindText("anchorEvery");
        for (const auto& filter : entry.GetTexts("topics"))
        {
            if (IsMarkedAsShared(filter) && every.emplace(filter, own).first->second != own)
            {
                entry.Refuse("anchorEvery",
                             "the same value in all groups that share " + filter,
                             own);
            }
        }
    }
}

/// @return how many transactions the subscribers will submit in the mean, at most.
double
CountAnchors(const ScenarioPoint& point)
{
    const auto& traffic = point.Get<TrafficSettings>();
    const auto& groups = point.Get<AnchoringSettings>().groups;
    double anchors = 0;
    for (std::size_t group = 0; group < groups.size(); ++group)
    {
        if (groups[group].every == 0)
        {
            continue;
        }
        const auto reach =
            FindReach({traffic.publishers, {traffic.subscribers[group]}, traffic.bridgeTopics});
        for (std::size_t i = 0; i < traffic.publishers.size(); ++i)
        {
            const auto& publishers = traffic.publishers[i];
            anchors += publishers.CountMessages(point.GetLength("traffic.duration")) /
                       publishers.count * reach.subscribers[i] / groups[group].every;
        }
    }
    return anchors;
}

class AnchoringSection : public Section
{
  public:
    using Section::Section;

    void Check(ScenarioPoint& point) const override
    {
        auto& groups = point.GetSettings<AnchoringSettings>().groups;
        for (const auto& entry : point.GetEntries(ANCHORING_GROUPS))
        {
            groups.push_back(entry.Find("anchorEvery") ? ReadAnchoringGroup(point, entry)
                                                       : AnchoringGroup());
        }
        CheckSharedAnchors(point);
        for (const auto& round : point.Get<LedgerSettings>().workload.rounds)
        {
            if (round.label == ANCHORING_ROUND || round.label == "anchor")
            {
                point.Refuse("workload.rounds",
                             "labels other than anchor and traffic, which name the results of "
                             "anchorEvery",
                             round.label);
            }
        }
        const double anchors = CountAnchors(point);
        point.CheckAmount(ANCHORING_GROUPS + "[].anchorEvery",
                          anchors,
                          MOST_TRANSACTIONS,
                          "transactions in traffic.duration");
        point.AddWork({0, anchors});
    }

    void Assign(const ScenarioPoint& point, NodePlan& plan) const override
    {
        const auto& groups = point.Get<AnchoringSettings>().groups;
        const auto subscribers = plan.Edit("subscriber");
        uint64_t clients = 0; // only the subscribers that anchor readings take a turn
        for (std::size_t place = 0; place < groups.size(); ++place)
        {
            if (groups[place].every > 0)
            {
                auto& nodes = *subscribers.at(place);
                plan.AssignLedgerClients(nodes, groups[place].organization, clients);
                clients += nodes.names.count;
            }
        }
    }
};

const AnchoringSection ANCHORING_SECTION("anchoring");
const Section ANCHORS_SECTION("anchors");

} // namespace

OperationTable
ListAnchorOperations(const std::string& key)
{
    const std::string digest = "${argument:digest}";
    return {{"asset-transfer-basic", {"CreateAsset", {key, digest, "1", "${client}", "0"}, false}},
            {"key-value", {"Put", {key, digest}, false}}};
}

} // namespace iotledger
} // namespace ns3
