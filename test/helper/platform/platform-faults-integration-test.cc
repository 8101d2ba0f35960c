/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// The nodes of the platform and of its stores crash and restart, in whole runs.

#include "scenario-run.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <string>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

using Texts = std::vector<std::string>;

const std::string LEDGER = "network: { fidelity: message }\n"
                           "fabric: { BatchTimeout: 100ms, orderers: 1 }\n";

/// @return the rows of events.csv with this event, each as its node and its detail.
Texts
ListEvents(const ScenarioRunFiles& run, const std::string& event)
{
    Texts found;
    for (const auto& row : run.GetRows("events.csv"))
    {
        if (row.at("event") == event)
        {
            found.push_back(row.at("node") + ": " + row.at("detail"));
        }
    }
    return found;
}

/// @return when an event first happened [s], from @p after on; -1: never.
double
FindEvent(const ScenarioRunFiles& run, const std::string& event, double after = 0)
{
    for (const auto& row : run.GetRows("events.csv"))
    {
        if (row.at("event") == event && std::stod(row.at("time_s")) >= after)
        {
            return std::stod(row.at("time_s"));
        }
    }
    return -1;
}

/// @return the outcomes of the requests that began from @p from until @p until [s], with codes.
Texts
ListOutcomes(const ScenarioRunFiles& run, double from = 0, double until = 1e9)
{
    Texts outcomes;
    for (const auto& row : run.GetRows("requests.csv"))
    {
        const double start = std::stod(row.at("start_s"));
        if (start >= from && start < until)
        {
            outcomes.push_back(row.at("outcome") + " " + row.at("code"));
        }
    }
    return outcomes;
}

/// @return a scenario in which a sensor sends a record each second, for 30 s.
std::string
MakeQueueScenario(const std::string& queue, const std::string& faults)
{
    return LEDGER + "approximate: true\nstorage: { queue: { " + queue + " } }\n" +
           "platform:\n"
           "  duration: 30s\n"
           "  providers: { services: map }\n"
           "  applications: { service: map, interval: 1s, payload: 20KB, data: queue }\n"
           "faults: [" +
           faults + "]\n";
}

/// The follower is away for five seconds, which is too short to be fenced. Then the leader dies.
const std::string LEADER_DIES = "{ type: crash, node: queue2, at: 10s, until: 15s },"
                                "{ type: crash, node: queue1, at: 15s, until: 27s }";

} // namespace

TEST(PlatformFaults, AnApplicationLosesItsRequestsAndAsksAgainAfterItsRestart)
{
    const ScenarioRunFiles run(LEDGER + "platform:\n"
                                        "  duration: 20s\n"
                                        "  providers: { services: lock, actTime: 2s }\n"
                                        "  applications: { service: lock, interval: 1s }\n"
                                        "faults: [{ type: crash, node: application1, at: 8s, "
                                        "until: 12s }]\n");
    const double crash = FindEvent(run, "crash");

    EXPECT_EQ(ListOutcomes(run).size(), 20U);
    EXPECT_EQ(ListOutcomes(run, crash - 2, crash + 4), Texts(6, "failed CRASHED"));
    EXPECT_EQ(ListOutcomes(run, crash + 4, crash + 9), Texts(5, "ok 0"));
}

TEST(PlatformFaults, AProviderMissesTheRequestsOfItsAbsenceAndRegistersOnlyOnce)
{
    const ScenarioRunFiles run(LEDGER + "platform:\n"
                                        "  duration: 20s\n"
                                        "  providers: { services: lock, actTime: 2s }\n"
                                        "  applications: { service: lock, interval: 1s }\n"
                                        "faults: [{ type: crash, node: provider1, at: 8s, "
                                        "until: 12s }]\n");
    const double crash = FindEvent(run, "crash");

    EXPECT_EQ(ListOutcomes(run, crash - 2, crash + 3), Texts(5, "timeout "));
    EXPECT_EQ(ListOutcomes(run, crash + 4, crash + 9), Texts(5, "ok 0"));
    const auto transactions = run.GetRows("transactions.csv");
    EXPECT_EQ(std::count_if(transactions.begin(),
                            transactions.end(),
                            [](const auto& row) {
                                return row.at("operation") == "service_registry:Register";
                            }),
              1);
}

TEST(PlatformFaults, AGatewayLosesTheCallsOfItsBatch)
{
    const ScenarioRunFiles run(LEDGER +
                               "platform:\n"
                               "  duration: 20s\n"
                               "  gateways: { count: 1, batchSize: 20, batchTimeout: 1min }\n"
                               "  providers: { services: archive }\n"
                               "  applications: { service: archive, interval: 1s }\n"
                               "faults: [{ type: restart, node: gateway1, at: 10s }]\n");
    const double crash = FindEvent(run, "crash");

    EXPECT_EQ(ListOutcomes(run).size(), 20U);
    EXPECT_EQ(ListOutcomes(run, crash - 5.5, crash - 0.5), Texts(5, "failed CRASHED"));
    EXPECT_EQ(ListOutcomes(run, crash + 1, crash + 6), Texts(5, "ok 0"));
}

TEST(PlatformFaults, ANodeThatCrashesWhileItEnrolsHoldsTheOthersUpForPatienceAtMost)
{
    const std::string scenario = LEDGER +
                                 "platform:\n"
                                 "  duration: 2s\n"
                                 "  patience: 10s\n"
                                 "  providers: { services: lock }\n"
                                 "  applications: { count: 2, service: lock, interval: 2s }\n"
                                 "faults: [{ type: crash, node: application2, at: 0s";

    const ScenarioRunFiles back(scenario + ", until: 5s }]\n");
    EXPECT_EQ(ListOutcomes(back, FindEvent(back, "restart")), Texts(2, "ok 0"));
    EXPECT_TRUE(back.statistics.warnings.empty());

    const ScenarioRunFiles gone(scenario + " }]\n");
    const double crash = FindEvent(gone, "crash");
    auto outcomes = ListOutcomes(gone, crash + 10, crash + 15);
    std::sort(outcomes.begin(), outcomes.end());
    EXPECT_EQ(outcomes, (Texts{"failed CRASHED", "ok 0"}));
}

// Kafka 3.9 documentation, acks=1: should the leader fail immediately after acknowledging the
// record but before the followers have replicated it then the record will be lost.
TEST(QueueFaults, AnElectionLosesWhatOnlyTheLeaderHadIfAcksIsOne)
{
    const ScenarioRunFiles run(MakeQueueScenario("brokers: 2, replicas: 2, acks: 1", LEADER_DIES));

    EXPECT_EQ(ListEvents(run, "partition-leader"), Texts{"queue2: map-0 in epoch 1"});
    EXPECT_EQ(ListEvents(run, "log-truncated"), Texts{"queue1: 5 records of map-0"});
    EXPECT_EQ(ListEvents(run, "records-lost"),
              Texts{"queue-controller: 5 of 30 acknowledged records"});
}

// The same, acks=all: the record will not be lost as long as at least one in-sync replica remains
// alive.
TEST(QueueFaults, AnElectionLosesNothingIfAcksIsAll)
{
    const ScenarioRunFiles run(
        MakeQueueScenario("brokers: 2, replicas: 2, readers: 1", LEADER_DIES));

    EXPECT_EQ(ListEvents(run, "partition-leader"), Texts{"queue2: map-0 in epoch 1"});
    EXPECT_EQ(ListEvents(run, "records-lost"),
              Texts{"queue-controller: 0 of 30 acknowledged records"});
    EXPECT_EQ(ListOutcomes(run), Texts(30, "ok 0"));
}

// Kafka 3.9, broker.session.timeout.ms is 9 s, and broker.heartbeat.interval.ms 2 s.
TEST(QueueFaults, ABrokerWithoutALinkIsFencedWhenItsSessionIsOver)
{
    const ScenarioRunFiles run(
        MakeQueueScenario("brokers: 2, replicas: 2",
                          "{ type: link-down, node: queue2, at: 5s, until: 20s }"));
    const double down = FindEvent(run, "link-down");
    const double fenced = FindEvent(run, "fenced");

    EXPECT_NEAR(fenced - down, 8, 1);
    EXPECT_GT(FindEvent(run, "unfenced"), down + 15);
    for (const auto& row : run.GetRows("requests.csv"))
    {
        const double start = std::stod(row.at("start_s"));
        if (start > down && start < fenced) // the leader waits for all in-sync replicas
        {
            EXPECT_NEAR(std::stod(row.at("stored_s")), fenced, 0.2);
        }
    }
}

// Kafka 3.9 documentation, session.timeout.ms: if no heartbeats are received before its expiration,
// the broker will remove this client from the group and initiate a rebalance. Heartbeats come each
// 3 s: the last one of the dead reader, and that by which the other hears of it.
TEST(QueueFaults, AReaderTakesOverThePartitionsOfOneThatHasCrashed)
{
    const ScenarioRunFiles run(MakeQueueScenario("partitions: 4, readers: 2, sessionTimeout: 10s",
                                                 "{ type: crash, node: reader2, at: 10s }"));
    const double crash = FindEvent(run, "crash");

    auto assignments = ListEvents(run, "rebalanced");
    std::sort(assignments.begin(), assignments.end());
    EXPECT_EQ(assignments,
              (Texts{"reader1: 2 partitions in generation 1",
                     "reader1: 4 partitions in generation 2",
                     "reader2: 2 partitions in generation 1"}));
    EXPECT_NEAR(FindEvent(run, "rebalanced", crash) - crash, 10, 3);
    EXPECT_EQ(ListEvents(run, "records-read").at(0).find("queue-controller: 30 records;"), 0U);
}
