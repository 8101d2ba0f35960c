/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-world.h"

#include "ns3/broker-events.h"
#include "ns3/uinteger.h"

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

class BrokerEventsTest : public MqttWorld
{
  protected:
    EventLog eventLog{1};
    BrokerEvents watcher{eventLog, broker, "broker"};
};

} // namespace

// MQTT 3.1.1, 3.1.2.2 and 3.1: an unknown version, and a packet before CONNECT. To connect takes 2
// ms, a packet 1 ms.
TEST_F(BrokerEventsTest, TellWhatTheBrokerDoesNotTake)
{
    RawPeer early(transport, 1883);
    early.Send("c000");
    RunUntil(MilliSeconds(5));
    RawPeer unknown(transport, 1883);
    unknown.Send("10 0c 0004 'MQTT' 06 02 0000 0000");
    RunUntil(MilliSeconds(10));

    EXPECT_EQ(eventLog.GetTable().ToString(),
              "run,time_s,node,event,detail,peer,channel,round,count,seconds,code,cause\n"
              "1,0.003,broker,malformed,a client: the first packet is not CONNECT "
              "[MQTT-3.1.0-1],,,,,,,the first packet is not CONNECT [MQTT-3.1.0-1]\n"
              "1,0.008,broker,refused,a client: reason code 0x84,,,,,,,reason code 0x84\n");
}

TEST_F(BrokerEventsTest, TellWhatTheBrokerCannotKeep)
{
    broker->SetAttribute("MaxInflightMessages", UintegerValue(1));
    broker->SetAttribute("MaxQueuedMessages", UintegerValue(1));
    auto reader = MakePeer("reader", "t", 1);
    auto sender = MakePeer("sender");
    RunUntil(MilliSeconds(10));
    for (int i = 0; i < 4; ++i) // one under way; as many as both limits together wait
    {
        sender->Publish("t", SharedBytes("x"), 1);
    }
    RunUntil(MilliSeconds(20));

    EXPECT_EQ(eventLog.GetTable().ToString(),
              "run,time_s,node,event,detail,peer,channel,round,count,seconds,code,cause\n"
              "1,0.011,broker,message-dropped,of t for reader,reader,,,1,,,\n");
    for (int i = 0; i < 20; ++i)
    {
        sender->Publish("t", SharedBytes("x"), 1);
    }
    RunUntil(MilliSeconds(30));
    watcher.Finish();
    const auto text = eventLog.GetTable().ToString();
    EXPECT_EQ(std::count(text.begin(), text.end(), '\n'), 1 + 10 + 1 + 1);
    EXPECT_NE(text.find("1,0.03,broker,message-dropped,11 more for reader,reader,,,11,,,\n"),
              std::string::npos);
    EXPECT_NE(text.find("1,0.03,broker,window-full,2 held back,,,,2,,,mqtt.maxInflightMessages\n"),
              std::string::npos);
}
