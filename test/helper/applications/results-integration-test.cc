/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "own-lan.h"

#include "ns3/fabric-helper.h"
#include "ns3/iot-ledger-results-helper.h"
#include "ns3/key-verification-helper.h"
#include "ns3/mqtt-helper.h"
#include "ns3/paced-sender.h"
#include "ns3/uinteger.h"

#include <filesystem>
#include <fstream>
#include <gtest/gtest.h>
#include <sstream>
#include <unistd.h>

namespace ns3
{
namespace iotledger
{
namespace
{

using BalanceCounts = std::map<std::string, int>;

class HelperResults : public testing::Test
{
  protected:
    void RunFor(Time duration)
    {
        if (!std::exchange(m_isInstalled, true))
        {
            results.InstallAll();
        }
        Simulator::Stop(duration);
        Simulator::Run();
    }

    /// @return a file that the helper writes.
    std::string Read(const std::string& name)
    {
        const auto folder = testing::TempDir() + "helper-results-" + std::to_string(getpid());
        results.Write(folder);
        std::stringstream text;
        text << std::ifstream(folder + "/" + name).rdbuf();
        std::filesystem::remove_all(folder);
        return text.str();
    }

    /// @return the counts of balance.csv, by "subscriber,outcome,cause".
    BalanceCounts ReadBalance()
    {
        BalanceCounts counts;
        std::istringstream text(Read("balance.csv"));
        std::string line;
        std::getline(text, line);
        while (std::getline(text, line))
        {
            const auto begin = std::string("1,publisher,").size();
            line.erase(line.rfind(',', line.rfind(',') - 1)); // duplicates and reordered
            const auto last = line.rfind(',');
            const auto end = line.rfind(',', last - 1);
            counts[line.substr(begin, end - begin)] += std::stoi(line.substr(last + 1));
        }
        return counts;
    }

    /// Publishes once in each of ten seconds, from the first on.
    ApplicationContainer Publish(uint32_t node, uint32_t broker, const std::string& topic) const
    {
        MqttPublisherHelper publisher(lan.addresses[broker], topic);
        publisher.SetAttribute("MaxCount", UintegerValue(10));
        publisher.SetAttribute("Arrivals", StringValue("recorded"));
        auto application = publisher.Install(lan.nodes.Get(node));
        std::vector<Time> times;
        times.reserve(10);
        for (int second = 1; second <= 10; ++second)
        {
            times.push_back(Seconds(second));
        }
        dynamic_cast<PacedSender&>(*application.Get(0)).GetSchedule()->SetTimes(times);
        return application;
    }

    ApplicationContainer Subscribe(uint32_t node, uint32_t broker, const std::string& filter) const
    {
        return MqttSubscriberHelper(lan.addresses[broker], filter).Install(lan.nodes.Get(node));
    }

    OwnLan lan{4};
    IotLedgerResultsHelper results;

  private:
    bool m_isInstalled{false};
};

TEST_F(HelperResults, ASubscriberLosesWhatIsPublishedBeforeItsStartAndAfterItsStop)
{
    MqttBrokerHelper().Install(lan.nodes.Get(0));
    auto subscriber = Subscribe(0, 0, "t");
    subscriber.Start(Seconds(2.5));
    subscriber.Stop(Seconds(7.5));
    Publish(1, 0, "t");

    RunFor(Seconds(11));

    EXPECT_EQ(
        ReadBalance(),
        (BalanceCounts{{"subscriber0,ok,", 5}, {"subscriber0,lost,subscriber not subscribed", 5}}));
}

TEST_F(HelperResults, WhatAPublisherDropsIsLostAtOnce)
{
    MqttBrokerHelper().Install(lan.nodes.Get(0)).Stop(Seconds(6.5));
    Subscribe(2, 0, "t");
    Publish(1, 0, "t");

    RunFor(Seconds(11));

    EXPECT_EQ(
        ReadBalance(),
        (BalanceCounts{{"subscriber2,ok,", 6}, {"subscriber2,lost,publisher not connected", 4}}));
}

TEST_F(HelperResults, AMessageIsAwaitedOnlyWhereBridgesTakeIt)
{
    MqttBrokerHelper().Install(NodeContainer(lan.nodes.Get(0), lan.nodes.Get(1), lan.nodes.Get(2)));
    MqttBridgeHelper(lan.addresses[1], "topic # out 0 t/ site/").Install(lan.nodes.Get(0));
    Subscribe(0, 0, "#");
    Subscribe(1, 1, "site/#");
    Subscribe(2, 2, "#");
    Publish(3, 0, "t/bridged");
    Publish(3, 0, "local");
    Publish(3, 2, "t/elsewhere");

    RunFor(Seconds(30));

    EXPECT_EQ(
        ReadBalance(),
        (BalanceCounts{{"subscriber0,ok,", 20}, {"subscriber1,ok,", 10}, {"subscriber2,ok,", 10}}));
}

TEST_F(HelperResults, TheRecordingEndsWithTheLastApplication)
{
    auto applications = MqttBrokerHelper().Install(lan.nodes.Get(0));
    applications.Add(Publish(1, 0, "t"));
    applications.Stop(Seconds(12));

    RunFor(Hours(1));

    const auto record = Read("iot-ledger-run.json");
    const auto seconds = record.substr(record.find(':', record.find("simulatedSeconds")) + 1);
    EXPECT_NEAR(std::stod(seconds), 12, 1e-6);
}

TEST_F(HelperResults, ReadingChangesNothingAndWhatIsUnderWayHasNotFailed)
{
    FabricHelper fabric;
    fabric.SetOrderers(lan.nodes.Get(0));
    fabric.AddOrganization("Org1", lan.nodes.Get(1));
    fabric.Install();
    FabricClientHelper load(fabric, "Org1", "CreateAsset");
    load.SetAttribute("Interval", TimeValue(MilliSeconds(100)));
    load.Install(lan.nodes.Get(2));
    KeyVerificationHelper keys(lan.addresses[0]);
    keys.SetAttribute("Interval", TimeValue(MilliSeconds(1))); // so that one is always under way
    keys.InstallRegistry(MqttBrokerHelper().Install(lan.nodes.Get(0)));
    keys.Install(NodeContainer(lan.nodes.Get(2), lan.nodes.Get(3))).Start(Seconds(12));

    RunFor(Seconds(12));
    const auto earlier = results.GetLatencies("CreateAsset").size();
    RunFor(Seconds(4));

    // Two blocks of 2 s. The 21st transaction of each arrives as its timer ends.
    EXPECT_NEAR(static_cast<double>(results.GetLatencies("CreateAsset").size() - earlier), 41, 1);
    EXPECT_EQ(Read("transactions.csv").find("DEADLINE_EXCEEDED"), std::string::npos);
    for (const auto* failure : {"timeout", "undeliverable"})
    {
        EXPECT_EQ(Read("operations.csv").find(failure), std::string::npos);
    }
    EXPECT_NE(Read("iot-ledger-run.json").find("pending at the end"), std::string::npos);
}

TEST_F(HelperResults, PrintSaysWhatHasNotSucceeded)
{
    Subscribe(0, 0, "t");
    Publish(1, 0, "t");

    RunFor(Seconds(11));

    std::ostringstream printed;
    results.Print(printed);
    EXPECT_EQ(printed.str(), "telemetry: 0 succeeded; 10 not arrived\n");
}

} // namespace
} // namespace iotledger
} // namespace ns3
