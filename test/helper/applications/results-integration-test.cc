/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "own-lan.h"

#include "ns3/authentication-helper.h"
#include "ns3/fabric-helper.h"
#include "ns3/host-profile.h"
#include "ns3/iot-ledger-results-helper.h"
#include "ns3/key-device.h"
#include "ns3/key-verification-helper.h"
#include "ns3/mqtt-client.h"
#include "ns3/mqtt-helper.h"
#include "ns3/paced-sender.h"
#include "ns3/profile-file.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <gtest/gtest.h>
#include <map>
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

    std::string Print() const
    {
        std::ostringstream printed;
        results.Print(printed);
        return printed.str();
    }

    /// @return how many lines of a file have all of @p texts.
    int CountLines(const std::string& name, const std::vector<std::string>& texts)
    {
        int count = 0;
        std::istringstream file(Read(name));
        for (std::string line; std::getline(file, line);)
        {
            const auto isThere = [&line](const auto& text) {
                return line.find(text) != std::string::npos;
            };
            count += std::all_of(texts.begin(), texts.end(), isThere) ? 1 : 0;
        }
        return count;
    }

    Ptr<MqttClient> AddClient(uint32_t node) const
    {
        MqttClientHelper client(lan.addresses[0]);
        client.SetAttribute("ProtocolVersion", UintegerValue(5));
        return DynamicCast<MqttClient>(client.Install(lan.nodes.Get(node)).Get(0));
    }

    /// Installs three devices that send to the first of them.
    ApplicationContainer AddDevices(const ApplicationContainer& broker) const
    {
        KeyVerificationHelper keys(lan.addresses[0]);
        keys.SetAttribute("Recipient", UintegerValue(1));
        keys.InstallRegistry(broker);
        return keys.Install(NodeContainer(lan.nodes.Get(1), lan.nodes.Get(2), lan.nodes.Get(3)));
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

TEST_F(HelperResults, AnUnknownCostHasAWarningIfItIsCharged)
{
    std::stringstream shipped;
    shipped << std::ifstream(ProfilePlace::Find(HOST_PROFILES, "raspberry-pi-4")->path).rdbuf();
    auto text = shipped.str();
    for (const std::string row : {"  socket-write:\n", "  ed25519-sign:\n"})
    {
        text.insert(text.find(row) + row.size(), "    base: esp32\n");
    }
    const auto path = testing::TempDir() + "board-" + std::to_string(getpid()) + ".yaml";
    std::ofstream(path) << text;
    HostProfileHelper(path).Install(lan.nodes.Get(1));
    MqttBrokerHelper().Install(lan.nodes.Get(0));
    Publish(1, 0, "t");

    RunFor(Seconds(2));
    std::filesystem::remove(path);

    EXPECT_EQ(CountLines("charges.csv", {"taken from esp32"}), 1);
    EXPECT_EQ(CountLines("iot-ledger-run.json", {"charged socket costs that are unknown"}), 1);
}

TEST_F(HelperResults, AnUnusedCostAndALengthWithoutAUnitAreRefused)
{
    const auto install = [this](const std::string& hash, const std::string& cost) {
        AuthenticationHelper helper(AuthenticationScheme({
            {"device", {{"ec-p256-multiply", 1}}, "server", 640},
            {"server", {{hash, 1}}, "device", 640},
        }));
        helper.SetCost("device", cost, MilliSeconds(2));
        helper.Install({{"device", lan.nodes.Get(0)}, {"server", lan.nodes.Get(1)}});
    };

    EXPECT_DEATH(install("sha-256", "ec-p256-multi"), "did you mean 'ec-p256-multiply'");
    EXPECT_DEATH(install("sha-256(1056)", "ec-p256-multiply"), "may be bytes or bits");
}

TEST_F(HelperResults, AServerPaysForItsSocketAndDropsWhatItsBufferCannotHold)
{
    AuthenticationHelper helper(AuthenticationScheme({
        {"device", {}, "server", 640},
        {"server", {}, "device", 640},
    }));
    helper.SetCost("server", "socket-read", MilliSeconds(300));
    helper.SetAttribute("ReceiveBuffer", UintegerValue(832)); // for one datagram
    helper.SetAttribute("Retransmissions", UintegerValue(0));
    helper.SetAttribute("Interval", TimeValue(MilliSeconds(50)));
    helper.SetAttribute("MaxCount", UintegerValue(5));
    helper.Install({{"device", lan.nodes.Get(0)}, {"server", lan.nodes.Get(1)}});

    RunFor(Seconds(40));

    EXPECT_EQ(CountLines("authentications.csv", {",ok,"}), 2); // one is read, and one waits
    EXPECT_EQ(CountLines("authentications.csv", {",no answer,"}), 3);
    EXPECT_EQ(CountLines("charges.csv", {"socket-write"}), 2); // of both parties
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

TEST_F(HelperResults, ASubscriberThatNoRuleReachesLosesItsMessages)
{
    MqttBrokerHelper().Install(NodeContainer(lan.nodes.Get(0), lan.nodes.Get(1)));
    MqttBridgeHelper(lan.addresses[1], "topic us out 0 t/ site/").Install(lan.nodes.Get(0));
    Subscribe(0, 0, "#");
    Subscribe(1, 1, "site/us/#");
    Publish(3, 0, "t/us/child");

    RunFor(Seconds(30));

    EXPECT_EQ(ReadBalance(),
              (BalanceCounts{{"subscriber0,ok,", 10}, {"subscriber1,lost,no route", 10}}));
}

TEST_F(HelperResults, AnIntervalOfZeroPausesAPublisher)
{
    MqttBrokerHelper().Install(lan.nodes.Get(0));
    Subscribe(1, 0, "t");
    const auto publisher =
        MqttPublisherHelper(lan.addresses[0], "t").Install(lan.nodes.Get(2)).Get(0);
    std::size_t before = 0;
    Simulator::Schedule(Seconds(3.5), [&] {
        publisher->SetAttribute("Interval", TimeValue(Time()));
        before = results.GetLatencies("telemetry").size();
    });
    Simulator::Schedule(Seconds(20),
                        [&] { publisher->SetAttribute("Interval", TimeValue(Seconds(2))); });

    RunFor(Seconds(25));

    EXPECT_EQ(results.GetLatencies("telemetry").size(), before + 2);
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

    EXPECT_EQ(
        Print(),
        "telemetry: 0 succeeded; 10 lost (publisher not connected)\n"
        "waiting for a connection to the broker (connection refused): subscriber0, publisher1\n");
}

// MQTT 5.0, 4.8.2: each message goes to one member of each group.
TEST_F(HelperResults, ASharedSubscriptionIsOneReceiver)
{
    MqttBrokerHelper().Install(lan.nodes.Get(0));
    Subscribe(0, 0, "$share/late/s/#").Start(Seconds(3.5));
    Subscribe(1, 0, "$share/g/s/#").Stop(Seconds(5.5));
    Subscribe(2, 0, "$share/g/s/#");
    Subscribe(3, 0, "s/#");
    Publish(3, 0, "s/a");

    RunFor(Seconds(11));

    EXPECT_EQ(ReadBalance(),
              (BalanceCounts{{"$share/g/s/#,ok,", 10},
                             {"$share/late/s/#,ok,", 7},
                             {"$share/late/s/#,lost,subscriber not subscribed", 3},
                             {"subscriber3,ok,", 10}}));
}

TEST_F(HelperResults, AProgramsOwnMessagesCountWhateverTheirPayload)
{
    MqttBrokerHelper().Install(lan.nodes.Get(0));
    const auto subscriber = AddClient(1);
    subscriber->Subscribe({{"s/#", 2}}, nullptr);
    const auto publisher = AddClient(2);
    publisher->SetStartTime(Seconds(0.5));
    publisher->Subscribe({{"s/#", 0, true /* No Local */}}, nullptr);
    publisher->Publish("s/early", SharedBytes(), 1, nullptr); // before the helper is installed
    for (int second = 1; second < 10; ++second)
    {
        Simulator::Schedule(Seconds(second), [publisher, second] {
            publisher->Publish("s/a", SharedBytes("on"), second % 3, nullptr);
        });
    }
    std::vector<Time> latencies;
    const auto receive = [&latencies](const auto&, const auto&) {
        latencies.push_back(Simulator::Now() - Seconds(static_cast<double>(latencies.size())));
    };
    subscriber->SetCallbacks(nullptr, receive, nullptr);

    RunFor(Seconds(11));

    EXPECT_EQ(results.GetLatencies("telemetry"), latencies);
    EXPECT_EQ(ReadBalance(), (BalanceCounts{{"mqtt-client1,ok,", 10}}));
}

TEST_F(HelperResults, AMessageHasTheTopicAndTheSubscribersOfItsTime)
{
    MqttBrokerHelper().Install(lan.nodes.Get(0));
    Subscribe(1, 0, "s/#");
    Subscribe(2, 0, "s/b");
    const auto leaver = AddClient(0);
    leaver->Subscribe({{"#", 0}}, nullptr);
    const auto publisher = Publish(3, 0, "s/a").Get(0);
    Simulator::Schedule(Seconds(6.5), [publisher, leaver] {
        publisher->SetAttribute("Topic", StringValue("s/b"));
        leaver->Unsubscribe({0, {"#"}}, nullptr);
    });

    RunFor(Seconds(11));

    EXPECT_EQ(
        ReadBalance(),
        (BalanceCounts{{"subscriber1,ok,", 10}, {"subscriber2,ok,", 4}, {"mqtt-client0,ok,", 6}}));
    EXPECT_EQ(CountLines("telemetry.csv", {"subscriber1,s/b,"}), 4);
}

TEST_F(HelperResults, WillsAndRetainedMessagesCount)
{
    MqttBrokerHelper().Install(lan.nodes.Get(0));
    const auto publisher = AddClient(1);
    publisher->SetWill({"gone", SharedBytes("x")});
    publisher->Publish(MqttPublish{"state", SharedBytes("on"), 1, true}, nullptr);
    Simulator::Schedule(Seconds(2), [publisher] { publisher->Crash(); });
    const auto subscriber = AddClient(2);
    subscriber->SetStartTime(Seconds(1));
    subscriber->Subscribe({{"#", 0}}, nullptr);

    RunFor(Seconds(3));

    EXPECT_EQ(ReadBalance(), (BalanceCounts{{"mqtt-client2,ok,", 2}, {",no-subscriber,", 1}}));
}

TEST_F(HelperResults, PrintSaysThatNobodySubscribes)
{
    MqttBrokerHelper().Install(lan.nodes.Get(0));
    Publish(1, 0, "t");

    RunFor(Seconds(11));

    EXPECT_EQ(Print(), "telemetry: 0 succeeded; 10 published without a subscriber\n");
    EXPECT_EQ(ReadBalance(), (BalanceCounts{{",no-subscriber,", 10}}));
}

TEST_F(HelperResults, WhatABridgeDoesNotCarryIsLostBehindIt)
{
    MqttBrokerHelper().Install(NodeContainer(lan.nodes.Get(0), lan.nodes.Get(1)));
    MqttBridgeHelper(lan.addresses[1], "topic # both 0")
        .Install(lan.nodes.Get(0))
        .Start(Seconds(3.5));
    Subscribe(0, 0, "down");
    Subscribe(1, 1, "up");
    Publish(2, 0, "up");
    Publish(3, 1, "down");

    RunFor(Seconds(11));

    EXPECT_EQ(ReadBalance(),
              (BalanceCounts{{"subscriber0,ok,", 7},
                             {"subscriber0,lost,bridge not connected", 3},
                             {"subscriber1,ok,", 7},
                             {"subscriber1,lost,bridge not connected", 3}}));
}

TEST_F(HelperResults, TwoHelpersRecordTheirOwnClientsOfOneBroker)
{
    MqttBrokerHelper().Install(lan.nodes.Get(0));
    IotLedgerResultsHelper other;
    for (const uint32_t node : {1, 2})
    {
        Subscribe(node, 0, "t");
        Publish(node, 0, "t");
        (node == 1 ? results : other).Install(lan.nodes.Get(node));
    }

    Simulator::Stop(Seconds(11));
    Simulator::Run();

    EXPECT_EQ(ReadBalance(), (BalanceCounts{{"subscriber1,ok,", 10}}));
    EXPECT_EQ(other.GetLatencies("telemetry").size(), 10U);
}

TEST_F(HelperResults, PrintNamesForgedKeys)
{
    const auto devices = AddDevices(MqttBrokerHelper().Install(lan.nodes.Get(0)));
    Simulator::Schedule(Seconds(5), [mtp = DynamicCast<KeyDevice>(devices.Get(1))->GetMtp()] {
        mtp->TamperKey({KeyOwner::Device(1), mtp->GetKeys().Get(KeyOwner::Device(3))});
    });

    RunFor(Seconds(10));

    const auto printed = Print();
    const int forged = CountLines("operations.csv", {",pubcheck,", ",mismatch,"});
    const int verified = CountLines("operations.csv", {",pubcheck,", ",ok,"});
    EXPECT_GT(forged, 0);
    EXPECT_PRED_FORMAT2(testing::IsSubstring,
                        "pubcheck: " + std::to_string(verified) + " succeeded, " +
                            std::to_string(forged) + " found a forged key",
                        printed);
}

TEST_F(HelperResults, PrintHasTheTimeoutsThatWriteStores)
{
    auto broker = MqttBrokerHelper().Install(lan.nodes.Get(0));
    broker.Stop(Seconds(5));
    AddDevices(broker);

    RunFor(Seconds(30));

    const auto printed = Print();
    const int timeouts = CountLines("operations.csv", {",pubcheck,", ",timeout,"});
    // Two devices begin an operation in each of the last ten seconds.
    EXPECT_PRED_FORMAT2(testing::IsSubstring,
                        "; 20 pending; " + std::to_string(timeouts) + " timeout\n",
                        printed);
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "): device1, device2, device3\n", printed);
    EXPECT_EQ(Print(), printed);
}

TEST_F(HelperResults, PrintNamesWhoWaitsAndForWhat)
{
    AddDevices(MqttBrokerHelper().Install(lan.nodes.Get(0))).Get(0)->SetStartTime(Hours(1));
    FabricHelper fabric;
    fabric.SetOrderers(lan.nodes.Get(0));
    fabric.AddOrganization("Org1", lan.nodes.Get(1));
    fabric.Install().Get(0)->SetStartTime(Hours(1));
    FabricClientHelper(fabric, "Org1", "CreateAsset").Install(lan.nodes.Get(2));

    RunFor(Seconds(10));

    for (const auto* line : {"waiting for the start time: orderer1, device1",
                             "waiting for the key of device1: device2, device3",
                             "waiting for the chaincode's definition (UNAVAILABLE"})
    {
        EXPECT_PRED_FORMAT2(testing::IsSubstring, line, Print());
        EXPECT_PRED_FORMAT2(testing::IsSubstring, line, Read("iot-ledger-run.json"));
    }
}

} // namespace
} // namespace iotledger
} // namespace ns3
