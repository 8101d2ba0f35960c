/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/diagnostic-code.h"
#include "ns3/scenario-parts.h"
#include "ns3/section-description.h"
#include "ns3/traffic-rows.h"

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return the first value of `traffic.subscribers[].anchorEvery`; null: no group has the field
const ScenarioValue*
FindAnchorEvery(const ScenarioValue& scenario)
{
    const auto* groups = scenario.FindPath("traffic.subscribers");
    const auto* found = groups ? groups->Find("anchorEvery") : nullptr;
    for (std::size_t i = 0; groups && !found && i < groups->items.size(); ++i)
    {
        found = groups->items[i].Find("anchorEvery");
    }
    return found;
}

} // namespace

/// Subscribers of `traffic` submit readings to the ledger. The keys are fields of their groups.
SectionDescription
DescribeAnchoring()
{
    SectionDescription section{"anchoring", {}};
    section.isAskedFor = [](const ScenarioValue& scenario) {
        return FindAnchorEvery(scenario) != nullptr;
    };
    section.checkParts = [](const ScenarioValue& scenario, const ScenarioParts& parts) {
        if (!parts.Has("fabric"))
        {
            throw ScenarioError(
                Diagnostic::Because(DiagnosticCode::MISSING_SECTION,
                                    FindAnchorEvery(scenario)->location,
                                    "traffic.subscribers[].anchorEvery",
                                    "the scenario has no ledger for the readings",
                                    "add one, such as fabric: { organizations: 3 }"));
        }
    };
    section.related = {"traffic.subscribers", "fabric.organizations", "fabric.chaincode"};
    return section;
}

/// The table of the readings that subscribers or gateways submit to the ledger.
SectionDescription
DescribeAnchors()
{
    SectionDescription section{"anchors", {}};
    section.tables = {AnchorRow::Describe()};
    section.events = {
        {"no-readings",
         "The gateways or the anchoring subscribers had no reading to record on the "
         "ledger. A condition on all traffic then fails."},
        {"unused-rule", "A rule of platform.gateways.topics matched none of the readings."}};
    section.isAskedFor = [](const ScenarioValue& scenario) {
        const auto* rules = scenario.FindPath("platform.gateways.topics");
        return FindAnchorEvery(scenario) || (rules && (rules->IsMap() || !rules->items.empty()));
    };
    return section;
}

const ResultTable&
AnchorRow::Describe()
{
    using Row = AnchorRow;
    // clang-format off
    static const auto table = DescribeTable("anchors", ResultTable::Join::APPEND,
        "One row for each reading and each subscriber that should record it on the ledger "
        "(traffic.subscribers[].anchorEvery), and for each reading that the gateways should "
        "forward there (platform.gateways.topics). A reading has a row even if it never arrived. A "
        "timestamp is empty if the reading did not reach that stage. The timestamps follow each "
        "other in this order: sent_s, verified_s, published_s, arrived_s, forwarded_s, received_s, "
        "decrypted_s, submitted_s, endorsed_s, ordered_s, committed_s.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("publisher", &Row::publisher, "", "The node that published the reading."),
        Column("reading", &Row::reading, "",
            "Sequence number of the reading at its publisher, from 0."),
        Column("topic", &Row::topic, "", "Topic of the reading, as published."),
        Column("subscriber", &Row::subscriber, "",
            "The subscriber or gateway that should record the reading on the ledger. If no member "
            "of a shared subscription received the reading, the cell contains the subscription's "
            "topic filter. Several gateways share a subscription for each plain MQTT topic."),
        Column("sent_s", &Row::sent, "s",
            "When the publisher generated the reading. For a real client, when the broker read it."),
        Column("arrived_s", &Row::arrived, "s",
            "When the reading first reached the publisher's broker."),
        Column("forwarded_s", &Row::forwarded, "s",
            "When the subscriber's broker last sent the reading to the subscriber. Bridges lie "
            "between arrived_s and this time."),
        Column("received_s", &Row::received, "s", "When the subscriber received the reading."),
        Column("endorsed_s", &Row::endorsed, "s",
            "When the subscriber received the endorsed transaction."),
        Column("ordered_s", &Row::ordered, "s",
            "When the subscriber's Submit call was acknowledged, as in transactions.csv."),
        Column("committed_s", &Row::committed, "s",
            "When the subscriber received the commit status."),
        Column("latency_s", &Row::latency, "s",
            "Time from sent_s to committed_s. Empty unless the outcome is ok."),
        Column("outcome", &Row::outcome, "",
            "What happened to the reading: ok (committed as valid), unverified (the verification "
            "of the key failed, so it was not sent), lost (in the publisher, in MQTT or in a "
            "crashed gateway), rejected (by the gateway, at decryption), unsubmitted (it arrived "
            "after the inactivity timeout, or at a gateway that could not enroll), failed "
            "(the subscriber got an error, and no peer committed the transaction), invalid "
            "(committed as invalid), unconfirmed (committed as valid, but the subscriber got an "
            "error) or in-flight (still pending at the end of the run)."),
        Column("cause", &Row::cause, "",
            "For a reading that did not arrive, the cause as in balance.csv. For the outcome "
            "unverified, the outcome in operations.csv. For rejected, wrong key or not fresh. For "
            "failed and unconfirmed, the gRPC status. For invalid, the validation code."),
        Column("transaction", &Row::transaction, "",
            "The id in transactions.csv of the reading's transaction, which the readings of a "
            "batch share. If the reading was submitted several times, the first that succeeded. "
            "Empty if it was not submitted."),
        Column("round", &Row::round, "",
            "The round of that transaction: traffic for a subscriber, platform for a gateway."),
        Column("role", &Row::role, "", "Role of the publisher, as in nodes.csv."),
        Column("verified_s", &Row::verified, "s",
            "When the publisher had verified the key. Without MTP or SSCP, equal to sent_s."),
        Column("published_s", &Row::published, "s",
            "When the publisher had encrypted the reading, and published it. Without MTP or SSCP, "
            "equal to sent_s."),
        Column("decrypted_s", &Row::decrypted, "s",
            "When the gateway had decrypted the reading. Without MTP or SSCP, equal to "
            "received_s."),
        Column("submitted_s", &Row::submitted, "s",
            "When the subscriber began the transaction. A gateway first waits for its batch and "
            "for its earlier calls."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
