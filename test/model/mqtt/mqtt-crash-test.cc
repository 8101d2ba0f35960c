/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// What a broker keeps is what mosquitto 2.0.11 had after SIGKILL and a new start, with the same
// clients and `autosave_interval 3`.

#include "mqtt-world.h"

#include "ns3/boolean.h"
#include "ns3/host.h"
#include "ns3/uinteger.h"

#include <map>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

using Texts = std::vector<std::string>;

class MqttCrashTest : public MqttWorld
{
  protected:
    /// @return a client that subscribes to @p filter at QoS 1 when the broker has no session of it.
    Ptr<MqttClient> AddClient(const std::string& id, bool isClean, const std::string& filter = "")
    {
        auto client = CreateObject<MqttClient>();
        client->SetTransport(transport);
        client->SetAttribute("ClientId", StringValue(id));
        client->SetAttribute("CleanStart", BooleanValue(isClean));
        client->SetAttribute("Remote",
                             AddressValue(InetSocketAddress(Ipv4Address::GetLoopback(), 1883)));
        client->SetCallbacks(
            [own = PeekPointer(client), filter] {
                if (!filter.empty() && !own->GetConnack().sessionPresent)
                {
                    own->Subscribe({{filter, 1}}, nullptr);
                }
            },
            [this, id](const MqttPublish& publish, Time /* arrived */) {
                heard[id].push_back(publish.payload.ToString() + (publish.dup ? " again" : ""));
            },
            [this, id](MessageChannel::CloseReason reason) {
                ends[id].emplace_back(MessageChannel::Describe(reason));
            });
        CreateObject<Node>()->AddApplication(client);
        return client;
    }

    void Publish(const std::string& topic, const std::string& text, bool retain = false)
    {
        broker->PublishLocally({topic, SharedBytes(text), 1, retain});
    }

    void Persist()
    {
        broker->SetAttribute("Persistence", BooleanValue(true));
        broker->SetAttribute("AutosaveInterval", TimeValue(Seconds(3))); // saves at 4 s, 8 s
    }

    void Bounce()
    {
        broker->Crash();
        broker->Restart();
    }

    std::map<std::string, Texts> heard; //!< by client
    std::map<std::string, Texts> ends;  //!< of its connections
};

} // namespace

TEST_F(MqttCrashTest, BrokerRefusesUntilItsRestartAndClientsSubscribeAgain)
{
    const auto client = AddClient("c", false, "a/#");
    RunUntil(Seconds(10));
    broker->Crash();
    Publish("a/1", "down");
    RunUntil(Seconds(15));
    broker->Restart();

    RunUntil(Seconds(16.9)); // attempts come 1, 3 and 7 s after the loss
    EXPECT_FALSE(client->IsConnected());
    RunUntil(Seconds(17.1));
    Publish("a/1", "up");
    RunUntil(Seconds(18));

    EXPECT_EQ(ends["c"],
              (Texts{"connection reset by peer", "connection refused", "connection refused"}));
    EXPECT_FALSE(client->GetConnack().sessionPresent);
    EXPECT_EQ(heard["c"], Texts{"up"});
}

TEST_F(MqttCrashTest, BrokerDropsThePacketsThatItHasNotRead)
{
    broker->SetStrand(CreateObject<Strand>(CreateObject<Host>()));
    broker->SetAttribute("PacketCost", TimeValue(MilliSeconds(100)));
    const auto client = AddClient("c", true);
    RunUntil(Seconds(1));
    for (int i = 0; i < 10; ++i)
    {
        client->Publish("a", SharedBytes("x"), 0, nullptr);
    }
    RunUntil(Seconds(1.35));

    Bounce();
    RunUntil(Seconds(5));

    EXPECT_EQ(arrivals.size(), 3U);
    EXPECT_TRUE(client->IsConnected());
}

TEST_F(MqttCrashTest, WithPersistenceTheBrokerHasWhatItSavedLast)
{
    Persist();
    const auto away = AddClient("away", false, "a/#");
    RunUntil(Seconds(1));
    away->Crash();
    RunUntil(Seconds(3.9));
    Publish("a/1", "before");
    Publish("r/1", "before", true);
    RunUntil(Seconds(4.1));
    Publish("a/2", "after");
    Publish("r/2", "after", true);
    const auto late = AddClient("late", false, "r/#");
    away->Restart();
    RunUntil(Seconds(5));
    ASSERT_EQ(heard["away"], (Texts{"before", "after"}));
    heard.clear();

    Bounce();
    Publish("a/3", "new");
    RunUntil(Seconds(7));

    EXPECT_TRUE(away->GetConnack().sessionPresent);
    EXPECT_EQ(heard["away"], (Texts{"before", "new"}));
    EXPECT_FALSE(late->GetConnack().sessionPresent);
    EXPECT_EQ(heard["late"], Texts{"before"});
}

TEST_F(MqttCrashTest, SavedMessageInFlightIsSentAgainAsADuplicate)
{
    Persist();
    AddClient("c", false, "a/#");
    RunUntil(Seconds(3.9995));
    Publish("a/1", "x");
    RunUntil(Seconds(5));

    Bounce();
    RunUntil(Seconds(7));

    EXPECT_EQ(heard["c"], (Texts{"x", "x again"}));
}

TEST_F(MqttCrashTest, CleanSessionsSharedSubscriptionsAndWillsAreNotSaved)
{
    Persist();
    AddClient("listener", false, "will");
    AddClient("member", false, "$share/g/a/#");
    AddClient("clean", true);
    const auto testator = AddClient("testator", false);
    testator->SetWill({"will", SharedBytes("dead"), 1});
    RunUntil(Seconds(5));

    Bounce();
    EXPECT_EQ(broker->GetSessions(), 3U);
    RunUntil(Seconds(7));
    Publish("a/1", "x");
    RunUntil(Seconds(8));

    EXPECT_TRUE(heard.empty());
}

TEST_F(MqttCrashTest, RestoredMessagesCountInTheBrokersMemoryUntilTheyAreDelivered)
{
    Persist();
    broker->SetAttribute("ConnectionMemory", UintegerValue(0));
    const auto away = AddClient("away", false, "a/#");
    RunUntil(Seconds(1));
    away->Crash();
    RunUntil(Seconds(2));
    Publish("a/1", "seven B");
    RunUntil(Seconds(5));
    EXPECT_EQ(broker->GetMemory(), 329U + 7); // profiles/brokers/mosquitto.yaml

    Bounce();
    EXPECT_EQ(broker->GetMemory(), 329U + 7);
    away->Restart();
    RunUntil(Seconds(9));

    EXPECT_EQ(broker->GetMemory(), 0U);
}

TEST_F(MqttCrashTest, BeforeItsFirstSaveABrokerKeepsNothing)
{
    broker->SetAttribute("Persistence", BooleanValue(true));
    AddClient("c", false, "a/#");
    RunUntil(Seconds(1800));

    Bounce();

    EXPECT_EQ(broker->GetSessions(), 0U);
}

// MQTT 3.1.1, [MQTT-3.1.2-8]: the will is published when the connection ends without DISCONNECT.
TEST_F(MqttCrashTest, CrashedClientLosesWhatWaitsAndTheBrokerPublishesItsWill)
{
    AddClient("listener", true, "#");
    const auto client = AddClient("c", false);
    client->SetAttribute("SendMaximum", UintegerValue(1));
    client->SetWill({"will", SharedBytes("dead"), 1});
    RunUntil(Seconds(1));
    client->Publish("a", SharedBytes("sent"), 1, nullptr);
    client->Publish("a", SharedBytes("waits"), 1, nullptr);

    client->Crash();
    client->Crash();
    client->Publish("a", SharedBytes("down"), 1, nullptr);
    RunUntil(Seconds(100));
    EXPECT_EQ(broker->GetConnectedClients(), 1U);
    client->Restart();
    client->Publish("a", SharedBytes("up"), 0, nullptr);
    RunUntil(Seconds(101));

    EXPECT_EQ(ends["c"], Texts{"connection reset by peer"});
    EXPECT_TRUE(client->GetConnack().sessionPresent);
    EXPECT_EQ(heard["listener"], (Texts{"sent", "dead", "up"}));
}

TEST_F(MqttCrashTest, ProgramsThatCrashBeforeTheirStartWaitForTheRestart)
{
    const auto client = AddClient("c", true);
    broker->Crash();
    client->Crash();
    RunUntil(Seconds(5));
    client->Restart();
    RunUntil(Seconds(5.5));
    EXPECT_EQ(ends["c"], Texts{"connection refused"});

    broker->Restart();
    broker->Restart();
    RunUntil(Seconds(7));

    EXPECT_TRUE(client->IsConnected());
}
