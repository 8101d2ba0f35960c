/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-world.h"

#include "ns3/connection-events.h"
#include "ns3/connection-traces.h"

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

class ConnectionEventsTest : public MqttWorld
{
  protected:
    EventLog eventLog{1};
    ConnectionEvents watcher{eventLog};
};

} // namespace

TEST_F(ConnectionEventsTest, TellWhyAConnectionIsLostAndWhenItIsBack)
{
    auto client = CreateObject<MqttClient>();
    CreateObject<Node>()->AddApplication(client);
    client->SetTransport(transport);
    client->SetAttribute("ClientId", StringValue("device1"));
    client->SetAttribute("ReconnectJitter", TimeValue(Time(0)));
    client->SetAttribute("Remote",
                         AddressValue(InetSocketAddress(Ipv4Address::GetLoopback(), 1883)));
    watcher.Watch(client, "device1", "broker");
    watcher.Watch(broker, "broker");
    RunUntil(MilliSeconds(10));
    transport->BreakAll();
    client->Publish("t", SharedBytes("x"), 0, nullptr);
    client->Publish("t", SharedBytes("x"), 0, nullptr);
    client->Publish("t", SharedBytes("x"), 1, nullptr); // waits
    RunUntil(Seconds(2));

    // To connect takes 2 ms, a packet 1 ms.
    EXPECT_EQ(eventLog.GetTable().ToString(),
              "run,time_s,node,event,detail,peer,channel,round,count,seconds,code,cause\n"
              "1,0.01,device1,connection-lost,broker: connection reset by "
              "peer,broker,,,,,,connection reset by peer\n"
              "1,0.01,broker,connection-lost,device1: ended without DISCONNECT,device1,,,,,,ended "
              "without DISCONNECT\n"
              "1,1.013,broker,connection-restored,device1,device1,,,,,,\n"
              "1,1.014,device1,connection-restored,broker,broker,,,,,,\n"
              "1,1.014,device1,message-dropped,2 messages of QoS 0 without a connection,,,,2,,,\n");
}

TEST_F(ConnectionEventsTest, CountWhatHappensAgainAndAgain)
{
    auto node = CreateObject<Node>();
    watcher.Watch(node, "peer1");
    const auto traces = node->GetObject<ConnectionTraces>();
    for (uint32_t i = 0; i < ConnectionEvents::MOST_TOLD + 5; ++i)
    {
        traces->lost("orderer1:7050", "connection refused");
        traces->lost("orderer1:7050", "connection refused"); // an attempt to come back
        traces->made("orderer1:7050");
    }
    watcher.Finish();

    const auto text = eventLog.GetTable().ToString();
    const auto rows = static_cast<uint32_t>(std::count(text.begin(), text.end(), '\n')) - 1;
    EXPECT_EQ(rows, 2 * ConnectionEvents::MOST_TOLD + 1);
    EXPECT_NE(text.find("5 times more; the last: orderer1:7050: connection refused,,,,5,,,\n"),
              std::string::npos);
}
