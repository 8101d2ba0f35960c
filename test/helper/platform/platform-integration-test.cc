/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Services of the IoT platform in whole runs.

#include "scenario-run.h"

#include <algorithm>
#include <cmath>
#include <gtest/gtest.h>
#include <map>
#include <set>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

using Row = ScenarioRunFiles::Row;

// Of figure 4 of the paper, in their order.
const std::vector<std::string> STEPS{"start_s",
                                     "broker_s",
                                     "gateway_s",
                                     "forwarded_s",
                                     "queried_s",
                                     "stored_s",
                                     "requested_s",
                                     "request_ordered_s",
                                     "request_committed_s",
                                     "request_notified_s",
                                     "request_fetched_s",
                                     "retrieved_s",
                                     "acted_s",
                                     "responded_s",
                                     "response_ordered_s",
                                     "response_committed_s",
                                     "response_notified_s",
                                     "response_fetched_s",
                                     "delivered_s"};

/// @return how long the step took that ends when @p column says [s].
double
GetStep(const Row& row, const std::string& column)
{
    const auto end = std::find(STEPS.begin(), STEPS.end(), column);
    return std::stod(row.at(*end)) - std::stod(row.at(*(end - 1)));
}

void
ExpectStepsToAddUp(const Row& row)
{
    double sum = 0;
    for (auto step = STEPS.begin() + 1; step != STEPS.end(); ++step)
    {
        EXPECT_GE(GetStep(row, *step), 0) << *step;
        sum += GetStep(row, *step);
    }
    EXPECT_NEAR(sum, std::stod(row.at("latency_s")), 1e-9);
}

std::size_t
Count(const std::vector<Row>& rows, const std::string& column, const std::string& text)
{
    return std::count_if(rows.begin(), rows.end(), [&](const Row& row) {
        return row.at(column) == text;
    });
}

} // namespace

// A single request waits alone for its block, which BatchTimeout cuts, and so does its response.
TEST(Platform, StepsOfARequestAddUpAndBlocksWaitForTheirTimeout)
{
    const ScenarioRunFiles run("network: { link: { delay: 1ms } }\n"
                               "fabric: { BatchTimeout: 700ms }\n"
                               "platform:\n"
                               "  duration: 100s\n"
                               "  providers: { services: lock, actTime: 400ms }\n"
                               "  applications: { service: lock, interval: 10s }\n");
    const auto rows = run.GetRows("requests.csv");
    ASSERT_EQ(rows.size(), 10U);
    for (const auto& row : rows)
    {
        ASSERT_EQ(row.at("outcome"), "ok");
        ExpectStepsToAddUp(row);
        EXPECT_NEAR(GetStep(row, "request_ordered_s"), 0.7, 0.07);
        EXPECT_NEAR(GetStep(row, "acted_s"), 0.4, 0.001);
        EXPECT_NEAR(GetStep(row, "response_ordered_s"), 0.7, 0.07);
    }
}

TEST(Platform, AnApplicationTurnsToAnotherDeviceWhenItsOwnLeaves)
{
    const ScenarioRunFiles run(
        "fabric: { BatchTimeout: 100ms }\n"
        "platform:\n"
        "  duration: 100s\n"
        "  providers: [{ services: lock, leavesAfter: 50s }, { services: lock }]\n"
        "  applications: { service: lock, interval: 10s }\n");
    const auto rows = run.GetRows("requests.csv");
    ASSERT_EQ(rows.size(), 11U) << "ten, and one to a device that was not there any more";
    EXPECT_EQ(Count(rows, "outcome", "ok"), 10U);
    const auto away = std::find_if(rows.begin(), rows.end(), [](const Row& row) {
        return row.at("outcome") == "unavailable";
    });
    ASSERT_NE(away, rows.end());
    EXPECT_EQ(away->at("provider"), "provider1");
    EXPECT_EQ((away + 1)->at("attempt"), "2");
    EXPECT_TRUE(std::all_of(away + 1, rows.end(), [](const Row& row) {
        return row.at("provider") == "provider2";
    }));
}

// Figure 2 of the paper ends with the revocation. From the next configuration on, the device's own
// peer refuses to read for it (core/endorser: "access denied"), so that it learns of no request any
// more; a device whose certificate has expired reads, but nobody endorses its response.
TEST(Platform, ADeviceWithoutAValidCertificateServesNoMore)
{
    const ScenarioRunFiles run(
        "fabric: { BatchTimeout: 200ms }\n"
        "platform:\n"
        "  duration: 100s\n"
        "  providers: [{ services: lock }, { services: light }]\n"
        "  applications: [{ service: lock, interval: 5s, responseTimeout: 8s },\n"
        "                 { service: light, interval: 5s, responseTimeout: 8s }]\n"
        "faults: [{ type: revoke, node: provider1, at: 50s }, { type: expire, node: provider2, at: "
        "50s "
        "}]\n");
    const auto rows = run.GetRows("requests.csv");
    EXPECT_EQ(rows.size(), 40U);
    std::map<std::string, bool> isOver; // by service: it has been asked for in vain
    for (const auto& row : rows)
    {
        auto& isAway = isOver[row.at("service")];
        isAway = isAway || row.at("outcome") == "timeout";
        EXPECT_EQ(row.at("outcome"), isAway ? "timeout" : "ok") << row.at("start_s");
    }
    EXPECT_TRUE(isOver["lock"] && isOver["light"]);
    std::set<std::string> failures;
    for (const auto& row : run.GetRows("transactions.csv"))
    {
        if (row.at("code") != "VALID" && row.at("code") != "OK")
        {
            failures.insert(row.at("client") + " " + row.at("operation") + " " + row.at("code"));
        }
    }
    EXPECT_EQ(failures,
              (std::set<std::string>{"provider1 service_broker:Get FAILED_PRECONDITION",
                                     "provider2 service_broker:Respond ABORTED"}));
}

// Figure 3 of the paper: a device's wallet holds identities of several organisations.
TEST(Platform, ADeviceServesInEachOrganisationThatItHasAnIdentityOf)
{
    const ScenarioRunFiles run("fabric: { BatchTimeout: 100ms }\n"
                               "platform:\n"
                               "  duration: 20s\n"
                               "  providers: { services: lock, organizations: [Org1, Org2] }\n"
                               "  applications: [{ service: lock, organization: Org1 }, { service: "
                               "lock, organization: Org2 "
                               "}]\n");
    const auto transactions = run.GetRows("transactions.csv");
    EXPECT_EQ(Count(transactions, "operation", "device_registry:Register"), 2U);
    const auto rows = run.GetRows("requests.csv");
    EXPECT_EQ(Count(rows, "outcome", "ok"), 4U);
    EXPECT_EQ(rows.size(), 4U);
}

// Figure 3 of the paper: organisation 1 is in consortium A with organisation 2, and in B with 3.
TEST(Platform, ADeviceServesInTwoConsortia)
{
    const std::string start = "fabric:\n"
                              "  BatchTimeout: 100ms\n"
                              "  channels: 2\n"
                              "  organizations: [{ name: Org1 },\n"
                              "                  { name: Org2, channels: [mychannel1] },\n"
                              "                  { name: Org3, channels: [mychannel2] }]\n"
                              "platform:\n"
                              "  duration: 20s\n"
                              "  applications: [{ service: lock, organization: Org2 },\n"
                              "                 { service: lock, organization: Org3 }]\n"
                              "  providers: { services: lock, organizations: ";
    for (const std::string wallet : {"[Org3, Org2]", "[Org1]"}) // on one channel each, or on both
    {
        const ScenarioRunFiles run(start + wallet + " }\n");
        const auto rows = run.GetRows("requests.csv");
        EXPECT_EQ(rows.size(), 4U) << wallet;
        EXPECT_EQ(Count(rows, "outcome", "ok"), 4U) << wallet;
        const auto transactions = run.GetRows("transactions.csv");
        EXPECT_EQ(Count(transactions, "operation", "device_registry:Register"), 2U) << wallet;
    }
}

// As nexus-lab/iot-service-blockchain's SDK does it: the look into the registry waits for a block,
// too.
TEST(Platform, ReadsCanBeOrdered)
{
    const ScenarioRunFiles run("fabric: { BatchTimeout: 1s }\n"
                               "platform:\n"
                               "  duration: 10s\n"
                               "  orderReads: true\n"
                               "  providers: { services: lock }\n"
                               "  applications: { service: lock }\n");
    const auto rows = run.GetRows("requests.csv");
    ASSERT_EQ(rows.size(), 1U);
    for (const auto* step : {"queried_s", "request_fetched_s", "response_fetched_s"})
    {
        EXPECT_GT(GetStep(rows[0], step), 1) << step;
        EXPECT_LT(GetStep(rows[0], step), 1.3) << step;
    }
}

// Fabric CA compares a secret for 68 ms (FabricCaServer::CheckSecret), one after the other on a
// single core.
TEST(Platform, NodesEnrolOneAfterTheOtherWhereTheirAuthorityHasOneCore)
{
    const auto getStart = [](const std::string& enroll) {
        const ScenarioRunFiles run("fabric: { organizations: [{ name: Org1, peers: 1 }] }\n"
                                   "hosts: { ca: { cores: 1 } }\n"
                                   "platform:\n"
                                   "  enroll: " +
                                   enroll +
                                   "\n"
                                   "  duration: 1s\n"
                                   "  startSpread: 0s\n"
                                   "  providers: { services: lock, count: 50 }\n");
        return std::stod(run.GetRows("transactions.csv").at(0).at("submit_s"));
    };
    EXPECT_NEAR(getStart("true") - getStart("false"), 50 * 0.068, 0.3);
}

TEST(Platform, StandsBesideAWorkloadAndRepeatsItselfToTheByte)
{
    const std::string yaml = "network: { transport: tls }\n"
                             "platform:\n"
                             "  duration: 30s\n"
                             "  providers: { services: lock, computeTime: 100ms, variation: 0.5 }\n"
                             "  applications: { service: lock, count: 4, arrivals: poisson }\n"
                             "workload:\n"
                             "  clients: 2\n"
                             "  rounds:\n"
                             "    - { label: more, operation: registerDevice, txNumber: 2,\n"
                             "        rateControl: { type: fixed-rate, opts: { tps: 10 } } }\n";
    const ScenarioRunFiles first(yaml);
    const ScenarioRunFiles second(yaml);
    EXPECT_EQ(first.GetText("requests.csv"), second.GetText("requests.csv"));
    EXPECT_EQ(first.GetText("transactions.csv"), second.GetText("transactions.csv"));
    EXPECT_EQ(Count(first.GetRows("requests.csv"), "outcome", "ok"),
              first.GetRows("requests.csv").size());
    EXPECT_EQ(Count(first.GetRows("transactions.csv"), "round", "more"), 2U);
}

// The link's delay counts twice on the way to the broker and back, the broker's once more.
TEST(PlatformGateway, SpeaksToTheLedgerForWhoAsksAndWhoServes)
{
    const ScenarioRunFiles run(
        "network: { topology: star, link: { delay: 30ms }, trunk: { delay: 2ms },\n"
        "           links: [{ nodes: [peer*, orderer*, client*], delay: 1ms }] }\n"
        "fabric: { BatchTimeout: 100ms }\n"
        "platform:\n"
        "  duration: 60s\n"
        "  gateways: { count: 2 }\n"
        "  providers: { services: lock, actTime: 400ms }\n"
        "  applications: { service: lock, count: 2, interval: 20s }\n");
    const auto rows = run.GetRows("requests.csv");
    ASSERT_EQ(rows.size(), 6U);
    for (const auto& row : rows)
    {
        ASSERT_EQ(row.at("outcome"), "ok");
        ExpectStepsToAddUp(row);
        EXPECT_NEAR(GetStep(row, "broker_s"), 0.032, 0.002);
        EXPECT_NEAR(GetStep(row, "gateway_s"), 0.004, 0.001);
        EXPECT_NEAR(GetStep(row, "acted_s"), 0.4 + 2 * 0.036, 0.005) << "the lock is asked by MQTT";
        EXPECT_NEAR(GetStep(row, "delivered_s"), 0.036, 0.003);
    }
    for (const auto& transaction : run.GetRows("transactions.csv"))
    {
        EXPECT_EQ(transaction.at("client").substr(0, 7), "gateway");
    }
}

// A device waits 5 min for its gateway (AnswerTimeout).
TEST(PlatformGateway, MayAnswerWhenTheDeviceHasGivenUp)
{
    const ScenarioRunFiles run(
        "fabric: { BatchTimeout: 100ms }\n"
        "platform:\n"
        "  duration: 1s\n"
        "  gateways: { count: 1 }\n"
        "  providers: { services: lock, actTime: 310s }\n"
        "  applications: { service: lock, count: 2, interval: 1s, responseTimeout: 1000s }\n");

    const auto rows = run.GetRows("requests.csv");
    EXPECT_EQ(rows.size(), 2U);
    EXPECT_EQ(Count(rows, "outcome", "timeout"), 2U);
}

TEST(PlatformPart, ARunMayEndBeforeItsNodesAreConnected)
{
    const ScenarioRunFiles run("platform: { providers: { services: light }, patience: 1ms }\n");

    EXPECT_TRUE(run.GetRows("requests.csv").empty());
}

TEST(PlatformGateway, TakesWhatDevicesReportThatKnowNothingOfIt)
{
    const ScenarioRunFiles run(
        "fabric: { BatchTimeout: 200ms }\n"
        "traffic: { duration: 1min, publishers: [{ topic: plant/1, count: 3 }, { topic: alarm }] "
        "}\n"
        "platform:\n"
        "  duration: 1min\n"
        "  gateways: { count: 2, topics: [{ topic: plant/#, service: archive },\n"
        "                                 { topic: alarm, operation: look }] }\n"
        "  providers: { services: archive }\n"
        "workload:\n"
        "  operations: { look: { function: 'device_registry:GetAll',\n"
        "                        arguments: ['${argument:payload}'], readOnly: true } }\n");
    const auto rows = run.GetRows("requests.csv");
    EXPECT_EQ(rows.size(), 18U);
    EXPECT_EQ(Count(rows, "outcome", "ok"), 18U);
    EXPECT_EQ(Count(rows, "application", "gateway1"), 9U) << "they take them in turn";
    const auto transactions = run.GetRows("transactions.csv");
    EXPECT_EQ(Count(transactions, "operation", "look"), 6U);
    EXPECT_EQ(Count(transactions, "code", "OK") + Count(transactions, "code", "VALID"),
              transactions.size());
}

// The ledger takes transactions after some 10 s. Then 160 readings have come, 8 times as many as
// the peer takes at once.
TEST(PlatformGateway, SendsWhatItHasKeptOnlyAsFastAsThePeerTakesIt)
{
    for (const std::string rule : {"operation: registerDevice", "service: archive"})
    {
        const ScenarioRunFiles run(
            "network: { fidelity: message }\n"
            "crypto: { execution: modelled }\n"
            "fabric: { BatchTimeout: 200ms, limits: { gatewayService: 20 } }\n"
            "traffic: { startTime: 2s, duration: 15s,\n"
            "           publishers: { count: 20, topic: 'meter/{node}', interval: 1s } }\n"
            "platform:\n"
            "  duration: 15s\n"
            "  enroll: false\n"
            "  providers: { services: archive }\n"
            "  gateways: { count: 1, topics: { topic: meter/#, " +
            rule + " } }\n");
        const auto transactions = run.GetRows("transactions.csv");
        EXPECT_EQ(Count(transactions, "code", "OK") + Count(transactions, "code", "VALID"),
                  transactions.size())
            << rule;
        EXPECT_GE(transactions.size(), 300U) << rule;
    }
}

// A sender asks all devices about the recipient's key, and hears from the farthest, before it
// sends.
TEST(PlatformGateway, SpeaksMtpOrSscpWithThoseBehindIt)
{
    const std::string start =
        "network: { topology: star, link: { delay: 30ms }, trunk: { delay: 2ms },\n"
        "           links: [{ nodes: [peer*, orderer*, client*], delay: 1ms }] }\n"
        "fabric: { BatchTimeout: 100ms }\n"
        "mqtt: { noDelay: true }\n"
        "keyVerification: { protocol: sscp, devices: 2, rounds: 0,\n"
        "                   topics: { count: 1, subscribersPerTopic: 1 } }\n"
        "platform:\n"
        "  duration: 60s\n"
        "  providers: { services: lock, actTime: 400ms }\n"
        "  applications: { service: lock, interval: 10s }\n"
        "  gateways: { count: 2, protocol: ";
    const double toDevice = 0.032; // [s] from the broker, or back
    const double toGateway = 0.004;
    const double verifiedByDevice = 4 * toDevice;
    const double verifiedByGateway = 2 * toGateway + 2 * toDevice;
    for (const std::string protocol : {"mtp", "sscp"})
    {
        const ScenarioRunFiles run(start + protocol + " }\n");
        const auto rows = run.GetRows("requests.csv");
        ASSERT_EQ(rows.size(), 6U) << protocol;
        for (const auto& row : rows)
        {
            ASSERT_EQ(row.at("outcome"), "ok") << protocol;
            ExpectStepsToAddUp(row);
            EXPECT_NEAR(GetStep(row, "broker_s"), verifiedByDevice + toDevice, 0.015);
            EXPECT_NEAR(GetStep(row, "acted_s"),
                        verifiedByGateway + 0.4 + verifiedByDevice + 2 * (toDevice + toGateway),
                        0.02);
            EXPECT_NEAR(GetStep(row, "delivered_s"),
                        verifiedByGateway + toDevice + toGateway,
                        0.015);
        }
        const auto sends = run.GetOperations(protocol == "mtp" ? "datasend" : "topic-send");
        EXPECT_EQ(Count(sends, "outcome", "ok"), 24U) << "six calls and answers of either kind";
        EXPECT_EQ(sends.size(), 24U);
    }
}

// A device does one verification at a time: the gateway's calls and answers wait for each other.
TEST(PlatformGateway, VerifiesOneKeyAfterTheOther)
{
    const ScenarioRunFiles run("fabric: { BatchTimeout: 100ms }\n"
                               "keyVerification: { devices: 2, rounds: 0 }\n"
                               "platform:\n"
                               "  duration: 10s\n"
                               "  gateways: { count: 1, protocol: mtp }\n"
                               "  providers: { services: lock }\n"
                               "  applications: { service: lock, count: 8 }\n");
    EXPECT_EQ(Count(run.GetRows("requests.csv"), "outcome", "ok"), 8U);
    EXPECT_EQ(Count(run.GetOperations("datasend"), "outcome", "ok"), 32U);
    EXPECT_EQ(Count(run.GetOperations("pubcheck"), "outcome", "ok"), 32U);
}

TEST(PlatformGateway, TakesWhatDevicesSendItByMtpOrSscp)
{
    for (const std::string protocol : {"mtp", "sscp"})
    {
        const bool isMtp = protocol == "mtp";
        const ScenarioRunFiles run(
            "fabric: { BatchTimeout: 100ms }\n"
            "keyVerification: { devices: 3, rounds: 5, payload: 100B, protocol: " +
            protocol + (isMtp ? "" : ", topics: [{ name: readings, subscribers: [1] }]") +
            " }\n"
            "platform:\n"
            "  duration: 10s\n"
            "  providers: { services: archive }\n"
            "  gateways: { count: 1, protocol: " +
            protocol + ", topics: { service: archive, topic: " +
            (isMtp ? "mtp/data" : "sscp/data/readings") + " } }\n");
        const auto rows = run.GetRows("requests.csv");
        EXPECT_EQ(rows.size(), 5U) << protocol;
        EXPECT_EQ(Count(rows, "outcome", "ok"), 5U) << protocol;
    }
}

TEST(PlatformGateway, MakesOneRequestOfSeveralCallsThatWaitForEachOther)
{
    const ScenarioRunFiles run("network: { transport: tls }\n"
                               "fabric: { BatchTimeout: 100ms }\n"
                               "platform:\n"
                               "  duration: 60s\n"
                               "  gateways: { count: 1, batchSize: 4, batchTimeout: 3s }\n"
                               "  providers: { services: archive, useGateway: false }\n"
                               "  applications: { service: archive, count: 10, interval: 1min }\n");
    const auto rows = run.GetRows("requests.csv");
    ASSERT_EQ(rows.size(), 10U);
    std::map<std::string, std::vector<Row>> requests;
    for (const auto& row : rows)
    {
        EXPECT_EQ(row.at("outcome"), "ok");
        requests[row.at("id")].push_back(row);
    }
    EXPECT_LT(requests.size(), rows.size());
    for (const auto& [id, calls] : requests)
    {
        EXPECT_LE(calls.size(), 4U);
        // The first of them waits until there are four, or until the time is over.
        const double wait = GetStep(calls[0], "forwarded_s");
        EXPECT_TRUE(calls.size() == 4 ? wait < 3 : std::abs(wait - 3) < 1e-6) << wait;
    }
}
