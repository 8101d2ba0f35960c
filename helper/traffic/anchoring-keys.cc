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
    section.tables = {AnchorRow::Describe()};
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

const ResultTable&
AnchorRow::Describe()
{
    using Row = AnchorRow;
    // clang-format off
    static const auto table = DescribeTable("anchors", ResultTable::Join::APPEND,
        "One row for each reading (a publisher's message) and each subscriber that should record "
        "it on the ledger (see traffic.subscribers[].anchorEvery). A reading has a row even if it "
        "never reached the subscriber. A timestamp is empty if the reading did not reach that "
        "stage.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("publisher", &Row::publisher, "", "The node that published the reading."),
        Column("reading", &Row::reading, "",
            "Sequence number of the reading at its publisher, from 0."),
        Column("topic", &Row::topic, "", "Topic of the reading."),
        Column("subscriber", &Row::subscriber, "",
            "The subscriber that should record the reading on the ledger. If no member of a shared "
            "subscription received the reading, the cell contains the subscription's topic "
            "filter."),
        Column("sent_s", &Row::sent, "s", "When the publisher generated the reading."),
        Column("arrived_s", &Row::arrived, "s", "When the reading first reached the broker."),
        Column("forwarded_s", &Row::forwarded, "s",
            "When the broker last sent the reading to the subscriber."),
        Column("received_s", &Row::received, "s",
            "When the subscriber received the reading and began the transaction."),
        Column("endorsed_s", &Row::endorsed, "s",
            "When the subscriber received the endorsed transaction."),
        Column("ordered_s", &Row::ordered, "s",
            "When the subscriber's Submit call was acknowledged, as in transactions.csv."),
        Column("committed_s", &Row::committed, "s",
            "When the subscriber received the commit status."),
        Column("latency_s", &Row::latency, "s",
            "Time from sent_s to committed_s. Empty unless the outcome is ok."),
        Column("outcome", &Row::outcome, "",
            "What happened to the reading: ok (committed as valid), lost (in MQTT), unsubmitted "
            "(it arrived after the timeout traffic.patience, too late for a transaction), failed "
            "(the subscriber got an error, and no peer committed the transaction), invalid "
            "(committed as invalid), unconfirmed (committed as valid, but the subscriber got an "
            "error) or in-flight (still pending in MQTT or at the ledger at the end of the run)."),
        Column("cause", &Row::cause, "",
            "For a reading that did not arrive, the cause as in balance.csv. For the outcomes failed "
            "and unconfirmed, the gRPC status. For the outcome invalid, the validation code."),
        Column("transaction", &Row::transaction, "",
            "Index of the reading's transaction. In transactions.csv, that transaction has the "
            "same run, the round named traffic, and this index as its id. Empty if the reading was "
            "not submitted."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
