/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-world.h"

#include "ns3/host.h"
#include "ns3/uinteger.h"

using namespace ns3;
using namespace ns3::iotledger;

/// A broker on one core.
class MqttBrokerCosts : public MqttWorld
{
  protected:
    MqttBrokerCosts()
    {
        broker->SetStrand(CreateObject<Strand>(CreateObject<Host>()));
    }
};

// [ns] What the default profile adds for the few bytes and recipients of these tests, at most.
constexpr double FEW_BYTES = 60;

TEST_F(MqttBrokerCosts, DefaultsAreThoseOfTheShippedProfile)
{
    constexpr auto LOAD = MqttBrokerProfile::Load::BUSY;
    const auto shipped = MqttBrokerProfile::Read("mosquitto");
    auto client = MakePeer("client");
    RunUntil(MilliSeconds(10));

    EXPECT_EQ(broker->GetProfile().GetPublishCost(LOAD, 2), shipped.GetPublishCost(LOAD, 2));
    EXPECT_EQ(broker->GetProfile().GetDeliveryCost(LOAD, 2), shipped.GetDeliveryCost(LOAD, 2));
    EXPECT_EQ(broker->GetProfile().GetConnectCost(), shipped.GetConnectCost());
    EXPECT_EQ(broker->GetMemory(), shipped.GetConnectionMemory());
}

TEST_F(MqttBrokerCosts, TheHostAddsToEachPacket)
{
    broker->SetAttribute("PacketCost", TimeValue(Time(0)));
    broker->SetAttribute("DeliveryCost", TimeValue(Time(0)));
    auto receiver = MakePeer("receiver", "t");
    auto sender = MakePeer("sender");
    RunUntil(MilliSeconds(10));
    broker->SetCosts([](uint64_t) { return MilliSeconds(1); },
                     [](uint64_t) { return MilliSeconds(2); });
    sender->Publish("t", SharedBytes(), 1);
    RunUntil(MilliSeconds(20));

    ASSERT_EQ(deliveries.size(), 1u);
    const Time expected = MilliSeconds(11 + 1 + 2 + 2); // PUBLISH, PUBACK and PUBLISH
    EXPECT_NEAR(deliveries[0].at.GetNanoSeconds(), expected.GetNanoSeconds(), FEW_BYTES);
}

// mosquitto 2.0.11, src/mux_epoll.c: a turn is one packet, so who sends much holds nobody else up.
TEST_F(MqttBrokerCosts, ReadsOnePacketOfEachConnectionInTurn)
{
    auto ofMany = MakePeer("of-many", "many");
    auto ofFew = MakePeer("of-few", "few");
    auto sendsMany = MakePeer("sends-many");
    auto sendsFew = MakePeer("sends-few");
    RunUntil(MilliSeconds(10));
    for (int i = 0; i < 5; ++i)
    {
        sendsMany->Publish("many", SharedBytes::Zeros(16), 0);
    }
    sendsFew->Publish("few", SharedBytes::Zeros(16), 0);
    sendsFew->Publish("few", SharedBytes::Zeros(16), 0);
    RunUntil(MilliSeconds(20));

    std::string order;
    for (const auto& delivery : deliveries)
    {
        order += delivery.to == "of-many" ? 'm' : 'f';
    }
    EXPECT_EQ(order, "mfmfmmm");
}

// Packet cost first, then one delivery after another, in order of subscription.
TEST_F(MqttBrokerCosts, PaysForReadingThenForEachDelivery)
{
    broker->SetAttribute("PacketCost", TimeValue(MicroSeconds(100)));
    broker->SetAttribute("DeliveryCost", TimeValue(MicroSeconds(10)));
    auto third = MakePeer("c", "t");
    auto first = MakePeer("a", "t", 1);
    auto second = MakePeer("b", "t");
    auto sender = MakePeer("sender");
    RunUntil(MilliSeconds(10));
    sender->Publish("t", SharedBytes::Zeros(3), 0);
    RunUntil(MilliSeconds(20));

    ASSERT_EQ(arrivals, std::vector<Time>{MilliSeconds(11)});
    ASSERT_EQ(deliveries.size(), 3u);
    EXPECT_EQ(deliveries[0].to, "c");
    EXPECT_NEAR(deliveries[0].at.GetNanoSeconds(), 11'110'000, FEW_BYTES);
    EXPECT_EQ(deliveries[1].to, "a");
    EXPECT_NEAR(deliveries[1].at.GetNanoSeconds(), 11'120'000, FEW_BYTES);
    EXPECT_EQ(deliveries[2].to, "b");
    EXPECT_NEAR(deliveries[2].at.GetNanoSeconds(), 11'130'000, FEW_BYTES);
}

TEST_F(MqttBrokerCosts, DeliversAPublishBeforeItReadsTheNextPacket)
{
    broker->SetAttribute("PacketCost", TimeValue(MicroSeconds(100)));
    broker->SetAttribute("DeliveryCost", TimeValue(MicroSeconds(10)));
    auto receiver = MakePeer("r", "t");
    auto sender = MakePeer("s");
    RunUntil(MilliSeconds(10));
    sender->Publish("t", SharedBytes(), 0);
    sender->Publish("t", SharedBytes(), 0);
    RunUntil(MilliSeconds(20));

    ASSERT_EQ(deliveries.size(), 2u);
    EXPECT_NEAR(deliveries[0].at.GetNanoSeconds(), 11'110'000, FEW_BYTES);
    EXPECT_NEAR(deliveries[1].at.GetNanoSeconds(), 11'220'000, FEW_BYTES);
}

TEST_F(MqttBrokerCosts, LeavesOutReceiversThatLeftWhileTheyWaited)
{
    broker->SetAttribute("DeliveryCost", TimeValue(MilliSeconds(5)));
    auto first = MakePeer("first", "t");
    auto second = MakePeer("second", "t");
    auto third = MakePeer("third", "t");
    auto sender = MakePeer("sender");
    RunUntil(MilliSeconds(10));
    sender->Publish("t", SharedBytes(), 0);
    second->Close();
    RunUntil(MilliSeconds(40));

    ASSERT_EQ(deliveries.size(), 2u);
    EXPECT_EQ(deliveries[0].to, "first");
    EXPECT_EQ(deliveries[1].to, "third");
    EXPECT_NEAR((deliveries[1].at - deliveries[0].at).GetNanoSeconds(), 5'000'000, FEW_BYTES);
}

// A busy broker of measured costs forwards 1 / (publish + delivery + their bytes) messages a
// second.
TEST_F(MqttBrokerCosts, FollowTheProfileOfAMeasuredBroker)
{
    constexpr int MESSAGES = 1000;
    constexpr auto LOAD = MqttBrokerProfile::Load::BUSY;
    const auto profile =
        std::make_shared<const MqttBrokerProfile>(MqttBrokerProfile::Read("mosquitto"));
    broker->SetProfile(profile);
    broker->SetCosts([](uint64_t) { return Seconds(1); }, nullptr); // contained in the profile
    auto receiver = MakePeer("receiver", "t", 0);
    auto sender = MakePeer("sender");
    RunUntil(MilliSeconds(10));
    for (int i = 0; i < MESSAGES; ++i)
    {
        sender->Publish("t", SharedBytes::Zeros(1000), 0);
    }
    RunUntil(Seconds(1));

    ASSERT_EQ(deliveries.size(), MESSAGES);
    const uint64_t packet = 3 + 3 + 1000; // 3.3: header, topic, payload
    const Time each = profile->GetPublishCost(LOAD, 0) + profile->GetReadCost(LOAD, packet) +
                      profile->GetDeliveryCost(LOAD, 0) + profile->GetWriteCost(LOAD, packet);
    EXPECT_EQ(deliveries.back().at - MilliSeconds(11), each * MESSAGES);
    EXPECT_EQ(broker->GetMemory(), 2 * profile->GetConnectionMemory());
}

/// Brokers of two threads.
class MqttBrokerThreads : public MqttWorld, public testing::WithParamInterface<uint32_t>
{
};

// Two threads on two cores take half as long for two clients' messages; on one core they do not.
TEST_P(MqttBrokerThreads, ShareTheCoresOfTheirHost)
{
    constexpr int MESSAGES = 100; // of each of two clients
    const uint32_t cores = GetParam();
    auto host = CreateObject<Host>();
    host->SetAttribute("Cores", UintegerValue(cores));
    broker->SetAttribute("Threads", UintegerValue(2));
    const Time puback = NanoSeconds(16'612); // profiles/brokers/mosquitto.yaml
    broker->SetAttribute("PacketCost", TimeValue(MilliSeconds(1) - puback));
    broker->SetStrand(CreateObject<Strand>(host));
    auto first = MakePeer("first");
    auto second = MakePeer("second");
    RunUntil(MilliSeconds(100));
    for (int i = 0; i < MESSAGES; ++i)
    {
        first->Publish("t", SharedBytes("x"), 1);
        second->Publish("t", SharedBytes("x"), 1);
    }
    // After half of the time that one core needs: 1 ms under way, 1 ms for each, 1 ms back.
    RunUntil(MilliSeconds(100 + 1 + MESSAGES + 1) + MicroSeconds(500));

    const std::size_t answers = first->received.size() + second->received.size() - 2; // CONNACKs
    EXPECT_EQ(answers, cores * MESSAGES);
}

INSTANTIATE_TEST_SUITE_P(Cores, MqttBrokerThreads, testing::Values(1, 2));
