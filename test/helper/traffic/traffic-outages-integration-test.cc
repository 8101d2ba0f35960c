/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// What outages cost telemetry. Twenty publishers send a message a second each, so an outage of
// T seconds hits 20 T messages. A client tries to connect 1, 3, 7, 15, 31 and 63 s after its loss.

#include "scenario-run.h"

#include <gtest/gtest.h>
#include <map>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

using Causes = std::map<std::string, int>;

/// What a run says of its outages.
struct Outcome
{
    Causes lost;               //!< messages of all receivers
    std::vector<double> heard; //!< [s] after each outage; negative: never

    /// @return the causes of more messages than can be under way at one time.
    std::vector<std::string> GetMainCauses() const
    {
        std::vector<std::string> main;
        for (const auto& [cause, count] : lost)
        {
            if (count > 3)
            {
                main.push_back(cause);
            }
        }
        return main;
    }
};

/// The parameter is the scenario's `network:`.
class TrafficOutages : public testing::TestWithParam<std::string>
{
  protected:
    static Outcome Run(const std::string& faults,
                       const std::string& mqtt = "",
                       const std::string& subscribers = "count: 1",
                       const std::string& network = "")
    {
        const ScenarioRunFiles run(
            "network: { " + GetParam() + network + " }\nmqtt: { " + mqtt + " }\nfaults: [" +
            faults + "]\ntraffic: { duration: 100s, publishers: { count: 20, interval: 1s }, " +
            "subscribers: { " + subscribers + " } }\n");
        Outcome outcome;
        int unexplained = 0;
        for (const auto& row : run.GetRows("telemetry.csv"))
        {
            unexplained += row.at("outcome") == "lost" ? 1 : 0;
        }
        for (const auto& row : run.GetRows("events.csv"))
        {
            const std::string& detail = row.at("detail");
            if (row.at("event") == "telemetry-lost")
            {
                outcome.lost[detail.substr(detail.find(' ') + 1)] += std::stoi(detail);
                unexplained -= std::stoi(detail);
            }
            else if (row.at("event") == "telemetry-heard")
            {
                outcome.heard.push_back(detail.front() == 'n' ? -1 : std::stod(detail));
            }
        }
        EXPECT_EQ(unexplained, 0);
        EXPECT_EQ(outcome.lost.count("connection lost"), 0U);
        return outcome;
    }
};

using MainCauses = std::vector<std::string>;

const std::string BROKER_DIES = "{ type: crash, node: broker, at: 20s, until: 50s }";

} // namespace

TEST_P(TrafficOutages, AtQosZeroAllIsLostUntilTheClientsAreBack)
{
    auto outcome = Run(BROKER_DIES, "", "count: 2");

    EXPECT_EQ(outcome.GetMainCauses(), (MainCauses{"broker down", "publisher not connected"}));
    EXPECT_EQ(outcome.lost["broker down"], 2 * 20 * 30);
    EXPECT_NEAR(outcome.lost["publisher not connected"], 2 * 20 * 1, 8);
    ASSERT_EQ(outcome.heard.size(), 1U);
    EXPECT_NEAR(outcome.heard[0], 1 + 1, 0.25); // the next attempt, then the next message
}

TEST_P(TrafficOutages, OnlyASavedSubscriptionKeepsWhatComesBeforeItsSubscriber)
{
    const std::string far = ", links: [{ nodes: subscriber1, delay: 50ms }]";
    const std::string saves = "qos: 1, persistence: true, autosaveInterval: 10s";

    auto forgetful = Run(BROKER_DIES, "qos: 1", "count: 1", far);
    const auto persistent = Run(BROKER_DIES, saves, "count: 1", far);

    EXPECT_EQ(forgetful.GetMainCauses(), MainCauses{"subscriber not subscribed"});
    EXPECT_NEAR(forgetful.lost["subscriber not subscribed"], 20 * 31.7, 20);
    EXPECT_EQ(persistent.GetMainCauses(), MainCauses{});
}

TEST_P(TrafficOutages, BrokerLosesWhatItHasQueuedSinceItsLastSave)
{
    auto outcome = Run("{ type: crash, node: subscriber1, at: 10s, until: 60s }, "
                       "{ type: restart, node: broker, at: 30s }",
                       "qos: 1, persistence: true, autosaveInterval: 20s");

    EXPECT_EQ(outcome.GetMainCauses(), MainCauses{"in the crashed broker"});
    EXPECT_NEAR(outcome.lost["in the crashed broker"], 20 * (30 - 21), 3);
}

TEST_P(TrafficOutages, CrashedPublisherMissesItsReadingsAndKeepsItsSchedule)
{
    const auto outcome = Run("{ type: crash, node: publisher3, at: 20s, until: 50s }", "qos: 1");

    EXPECT_EQ(outcome.lost, (Causes{{"publisher down", 30}}));
    ASSERT_EQ(outcome.heard.size(), 1U);
    EXPECT_LT(outcome.heard[0], 1.1);
}

TEST_P(TrafficOutages, CrashedSubscriberFindsWhatItsQueueHadRoomFor)
{
    const std::string fault = "{ type: crash, node: subscriber1, at: 20s, until: 80s }";

    auto atMostOnce = Run(fault);
    auto atLeastOnce = Run(fault, "qos: 1");

    EXPECT_NEAR(atMostOnce.lost["subscriber down"], 20 * 60, 1);
    EXPECT_EQ(atLeastOnce.GetMainCauses(), MainCauses{"dropped by the broker"});
    EXPECT_NEAR(atLeastOnce.lost["dropped by the broker"], 20 * 60 - 1000, 3);
}

TEST_P(TrafficOutages, OtherMembersTakeOverASharedSubscription)
{
    const auto outcome = Run("{ type: crash, node: subscriber1, at: 20s }",
                             "",
                             "count: 2, topics: [\"$share/g/#\"]");

    EXPECT_EQ(outcome.GetMainCauses(), MainCauses{});
}

// TCP sends again 1, 2, 4 ... 128 time-outs after the first segment that the link has lost. A
// time-out is 200 ms more than the round trip of 10 ms and the delayed acknowledgement of 40 ms.
TEST_P(TrafficOutages, LinkThatIsBackWithinTheKeepAliveOnlyDelays)
{
    const auto outcome = Run("{ type: link-down, node: publisher3, at: 20s, until: 40s }, "
                             "{ type: link-down, node: publisher3, at: 30s, until: 50s }",
                             "",
                             "count: 1",
                             ", tcp: { quickAck: false }");

    EXPECT_EQ(outcome.lost, Causes{});
    ASSERT_EQ(outcome.heard.size(), 1U);
    EXPECT_NEAR(outcome.heard[0], 0.5 + 128 * 0.25 - 30, 1.5);
}

TEST_P(TrafficOutages, LinkThatIsDownBeyondTheKeepAliveLosesQosZeroAlone)
{
    const std::string fault = "{ type: link-down, node: broker, at: 20s, until: 50s }";

    auto atMostOnce = Run(fault, "keepAlive: 5s");
    const auto atLeastOnce = Run(fault, "keepAlive: 5s, qos: 1");

    EXPECT_NEAR(atMostOnce.lost["link down"], 20 * 30, 3);
    EXPECT_EQ(atLeastOnce.lost, Causes{});
}

// The bridges try again after 5 s. Half of the publishers are at the subscriber's broker.
TEST_P(TrafficOutages, WithoutTheFirstBrokerOnlyBridgedMessagesAreLost)
{
    auto outcome = Run("{ type: crash, node: broker, at: 20s, until: 22s }", "bridgedBrokers: 2");

    EXPECT_EQ(outcome.GetMainCauses(), (MainCauses{"bridge not connected", "broker down"}));
    EXPECT_NEAR(outcome.lost["broker down"], 10 * 2, 1);
    EXPECT_NEAR(outcome.lost["bridge not connected"], 10 * 3, 2);
    ASSERT_EQ(outcome.heard.size(), 1U);
    EXPECT_NEAR(outcome.heard[0], 3 + 1, 0.4);
}

TEST_P(TrafficOutages, BridgedBrokerComesBackWithItsBridge)
{
    auto outcome = Run("{ type: crash, node: broker2, at: 20s, until: 50s }", "bridgedBrokers: 2");

    EXPECT_EQ(outcome.lost["broker down"], 10 * 30);
    ASSERT_EQ(outcome.heard.size(), 1U);
    EXPECT_NEAR(outcome.heard[0], 1 + 1, 0.4);
}

TEST_P(TrafficOutages, AfterABrokerThatStaysDownNobodyIsHeard)
{
    const auto outcome = Run("{ type: crash, node: broker, at: 20s }", "qos: 1");

    EXPECT_EQ(outcome.GetMainCauses(), MainCauses{"broker down"});
    EXPECT_EQ(outcome.heard, std::vector<double>{-1});
}

TEST_P(TrafficOutages, PublishingWaitsForNodesThatAreDownAtTheStart)
{
    const auto outcome = Run("{ type: crash, node: broker1, at: 0s, until: 10s }, "
                             "{ type: crash, node: publisher1, at: 0s, until: 20s }",
                             "bridgedBrokers: 1");

    EXPECT_EQ(outcome.lost, Causes{});
}

INSTANTIATE_TEST_SUITE_P(Networks,
                         TrafficOutages,
                         testing::Values("fidelity: packet",
                                         "fidelity: message",
                                         "fidelity: message, transport: tls"));

// At QoS 1 with persistent sessions, none of these may lose a reading. The sanitizers see them
// here.
TEST(TrafficOfBatteries, SleepersAndNatsLoseNothingAtAThrottledBrokerThatIsStopped)
{
    for (const std::string fidelity : {"packet", "message"})
    {
        const ScenarioRunFiles run("network.fidelity: " + fidelity + R"(
network.link: { profile: lte-m, psm: true, releaseAssistance: true, natTimeout: 15s }
network.transport: tls
crypto.execution: modelled
hosts: { publisher: { profile: nrf9160, battery: 1Ah } }
mqtt:
  qos: 1
  keepAlive: 30s
  persistence: true
  webSocket: true
  users: [{ name: "{node}", password: secret, nodes: "*" }]
  acl: [{ topic: "#", access: readwrite }]
  rateLimit: { publishes: 1, action: delay }
traffic:
  duration: 200s
  publishers: [{ interval: 20s }, { interval: 10s, sleep: true, batch: 2 }]
faults: [{ type: stop, node: broker, at: 50s, until: 55s }]
)");
        std::map<std::string, int> outcomes;
        for (const auto& row : run.GetRows("telemetry.csv"))
        {
            ++outcomes[row.at("outcome")];
        }

        EXPECT_EQ(outcomes, (std::map<std::string, int>{{"ok", 10 + 20}})) << fidelity;
        EXPECT_EQ(run.GetRows("battery.csv").size(), 2U);
    }
}
