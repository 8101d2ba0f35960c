/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Telemetry in whole runs.

#include "scenario-run.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <map>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

using Rows = std::vector<ScenarioRunFiles::Row>;

std::size_t
CountLost(const Rows& rows)
{
    return std::count_if(rows.begin(), rows.end(), [](const auto& row) {
        return row.at("outcome") == "lost";
    });
}

} // namespace

// A message takes its time on the publisher's link and on that of the broker's and the
// subscriber's, which are fast: (payload + headers) / rate + delay. Headers: MQTT 2 + 1 (remaining
// length of two bytes)
// + topic (2 + 20), TCP 32 with timestamps, IPv4 20, PPP 2.
TEST(Traffic, LatencyIsThatOfTheLink)
{
    const ScenarioRunFiles run("network: { topology: star, link: { rate: 250kbps, delay: 20ms } }\n"
                               "traffic: { duration: 100s, publishers: { payload: 1000B } }\n");
    const auto rows = run.GetRows("telemetry.csv");
    ASSERT_EQ(rows.size(), 10U);
    for (const auto& row : rows)
    {
        EXPECT_EQ(row.at("outcome"), "ok");
        EXPECT_NEAR(std::stod(row.at("latency_s")), (1000 + 25 + 54) * 8 / 250e3 + 0.020, 0.0005);
    }
}

// MQTT 5.0, 4.8.2: each message goes to one of its members.
TEST(Traffic, ASharedSubscriptionIsOneReceiver)
{
    const std::string shared =
        "traffic:\n"
        "  duration: 100s\n"
        "  publishers: { topic: a, count: 3, qos: 1 }\n"
        "  subscribers: [{ topics: [$share/g/a], count: 3, qos: 1 }, { topics: [a], qos: 1 }]\n";
    std::map<std::string, uint32_t> received;
    for (const auto& row : ScenarioRunFiles(shared).GetRows("telemetry.csv"))
    {
        ++received[row.at("receiver") + " " + row.at("outcome")];
    }

    EXPECT_EQ(received,
              (std::map<std::string, uint32_t>{{"$share/g/a ok", 30}, {"subscriber4 ok", 30}}));
}

TEST(Traffic, EachGetsWhatItSubscribesTo)
{
    const ScenarioRunFiles run("traffic:\n"
                               "  duration: 60s\n"
                               "  publishers: [{ topic: a/b }, { topic: a/c, count: 2 }]\n"
                               "  subscribers: [{ topics: [a/b] }, { topics: [a/+], count: 2 }]\n");
    std::map<std::string, uint32_t> received;
    for (const auto& row : run.GetRows("telemetry.csv"))
    {
        ++received[row.at("receiver") + row.at("topic")];
    }
    EXPECT_EQ(received,
              (std::map<std::string, uint32_t>{{"subscriber1a/b", 6},
                                               {"subscriber2a/b", 6},
                                               {"subscriber2a/c", 12},
                                               {"subscriber3a/b", 6},
                                               {"subscriber3a/c", 12}}));
}

// The broker crashes nobody here; what is lost is lost with a connection that TCP gave up.
TEST(Traffic, QosOneLosesNothingWhereQosZeroDoes)
{
    const std::string network =
        "network: { topology: star, link: { loss: 0.35 }, tcp: { dataRetries: 3 } }\n";
    const std::string traffic =
        "traffic: { duration: 10min, publishers: { count: 5, interval: 5s } }\n";
    const ScenarioRunFiles atMostOnce(network + traffic);
    const ScenarioRunFiles atLeastOnce(network + traffic + "mqtt: { qos: 1 }\n");
    EXPECT_GT(CountLost(atMostOnce.GetRows("telemetry.csv")), 0U);
    EXPECT_EQ(CountLost(atLeastOnce.GetRows("telemetry.csv")), 0U);
}

// mosquitto drops QoS 0 while 1,000 packets wait for a socket: what comes later than the end of
// publishing is those, and what TCP's buffers hold (128 KB at each end), at 100 kbps.
TEST(Traffic, ASlowSubscriberLosesWhatTheBrokerCannotHold)
{
    const ScenarioRunFiles run("network: { tcp: { sendBuffer: 128KB, receiveBuffer: 128KB },\n"
                               "  links: [{ nodes: subscriber1, rate: 100kbps, delay: 10ms }] }\n"
                               "traffic: { duration: 1min, publishers: { interval: 5ms } }\n");
    const auto rows = run.GetRows("telemetry.csv");
    ASSERT_EQ(rows.size(), 12000U);
    EXPECT_GT(CountLost(rows), 12000U / 4);
    for (const auto& row : rows)
    {
        if (row.at("outcome") == "ok")
        {
            const double most = (1000 * 130 + 2 * 131072) * 8 / 100e3; // [s]
            ASSERT_LT(std::stod(row.at("latency_s")), most);
        }
    }
}

// eclipse-paho/paho.mqtt.java, issue 135, and mosquitto_sub 2.0.11: PINGRESP waits behind a message
// that takes longer than twice the keep-alive, so the client gives up, again and again.
TEST(Traffic, AMessageTooLongForTheKeepAliveNeverArrives)
{
    const std::string yaml = "network: { links: [{ nodes: subscriber1, rate: 1Mbps, delay: 10ms }] "
                             "}\n"
                             "traffic:\n"
                             "  duration: 10s\n"
                             "  patience: 1min\n"
                             "  publishers: { payload: 1MB, interval: 10s, qos: 1 }\n"
                             "  subscribers: { qos: 1 }\n";
    EXPECT_EQ(CountLost(ScenarioRunFiles(yaml + "mqtt: { keepAlive: 10s }\n") // it takes 8.5 s
                            .GetRows("telemetry.csv")),
              0U);
    EXPECT_EQ(CountLost(ScenarioRunFiles(yaml + "mqtt: { keepAlive: 3s }\n") //
                            .GetRows("telemetry.csv")),
              1U);
}

// A CONNECT above the broker's maximum, and one client too many: the run goes on without them.
TEST(Traffic, DoesNotWaitForNodesThatTheBrokerRefuses)
{
    for (const std::string mqtt : {"maxPacketSize: 15B",
                                   "maxConnections: 1",
                                   "maxConnections: 1, "
                                   "protocolVersion: 5"})
    {
        const ScenarioRunFiles run("traffic: { duration: 10s, publishers: { count: 1 } }\n"
                                   "mqtt: { " +
                                   mqtt + " }\n");
        ASSERT_FALSE(run.statistics.warnings.empty()) << mqtt;
        EXPECT_TRUE(run.statistics.warnings.front().starts_with("goes on without "));
        EXPECT_EQ(CountLost(run.GetRows("telemetry.csv")), 1U);
        EXPECT_LT(std::stod(run.GetRows("events.csv").back().at("time_s")), 60);
    }
}

TEST(Traffic, SpeaksTlsBesideDevicesThatVerifyKeys)
{
    const ScenarioRunFiles run("network: { transport: tls }\n"
                               "keyVerification: { devices: 3, rounds: 2 }\n"
                               "traffic: { duration: 30s, publishers: { count: 2 } }\n");
    EXPECT_EQ(CountLost(run.GetRows("telemetry.csv")), 0U);
    for (const auto& row : run.GetRows("operations.csv"))
    {
        EXPECT_EQ(row.at("outcome"), "ok") << row.at("operation") << " " << row.at("id");
    }
    EXPECT_EQ(run.GetOperations("datasend").size(), 2U);
}

TEST(Traffic, RepeatsItselfToTheByte)
{
    const std::string yaml = "network: { link: { loss: 0.05 } }\n"
                             "traffic:\n"
                             "  duration: 5min\n"
                             "  publishers: [{ arrivals: poisson }, { arrivals: bursts, pause: "
                             "1min }, { jitter: 1s }]\n";
    EXPECT_EQ(ScenarioRunFiles(yaml).GetText("telemetry.csv"),
              ScenarioRunFiles(yaml).GetText("telemetry.csv"));
}
