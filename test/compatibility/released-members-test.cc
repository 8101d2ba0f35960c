/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// What restored members do. test/released/members.py checks that all members still compile.

#include "ns3/connection-traces.h"
#include "ns3/fabric-network.h"
#include "ns3/node-group.h"
#include "ns3/progress-watchdog.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{
namespace
{

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"

TEST(ReleasedMembers, SettingsOfANetworkKeepTheirOrder)
{
    const FabricNetwork::Settings settings{{}, 3, 1, 1, 1, false, {"peer1.org1"}, {"iot"}};

    EXPECT_EQ(settings.gateways, std::vector<std::string>{"peer1.org1"});
    EXPECT_EQ(settings.channels, std::vector<std::string>{"iot"});
}

TEST(ReleasedMembers, CopyOfAWatchdogIsStoppedAndLeavesTheOriginalRunning)
{
    std::vector<Time> stalls;
    ProgressWatchdog original;
    original.Start(Seconds(2), [&] {
        stalls.push_back(Simulator::Now());
        original.Stop();
    });
    std::vector<ProgressWatchdog> copies(2, original);
    copies.pop_back();

    Simulator::Run();
    Simulator::Destroy();

    EXPECT_EQ(stalls, std::vector<Time>{Seconds(2)});
}

TEST(ReleasedMembers, PublicTraceSourceReachesSinksOfEitherReference)
{
    const auto traces = CreateObject<ConnectionTraces>();
    std::string heard;
    const auto sink = [&heard](const std::string& mark) {
        return MakeSink<const std::string&>(
            [&heard, mark](const std::string& remote) { heard += mark + remote; });
    };
    TracedCallback<const std::string&>& traced = traces->made;
    TraceSource<const std::string&>& source = traces->made;
    source.ConnectWithoutContext(sink("c"));
    EXPECT_FALSE(traces->made.IsEmpty());
    traced.ConnectWithoutContext(sink("a"));
    traces->TraceConnectWithoutContext(ConnectionTraces::GetTypeId().GetTraceSource(0).name,
                                       sink("b"));

    traces->made("1");

    EXPECT_EQ(heard, "a1b1c1");
}

TEST(ReleasedMembers, NodeGroupReadsNamedFieldsAndArrivals)
{
    const auto scenario = Scenario::Parse("traffic: { publishers: { count: 7, interval: 4s } }");
    const auto entry = scenario.GetPoint().GetEntries("traffic.publishers").at(0);
    std::vector<std::string> warnings;
    IneffectiveKeys ineffective(warnings, false);
    NodeGroup named;
    NodeGroup sending;

    named.Read(entry, {"interval"});
    sending.ReadArrivals(entry, ineffective);

    EXPECT_EQ(named.count, 7U);
    EXPECT_EQ(named.fields, (std::map<std::string, std::string>{{"interval", "4s"}}));
    EXPECT_EQ(sending.CountMessages(Seconds(8)), 14);
}

#pragma GCC diagnostic pop

} // namespace
} // namespace iotledger
} // namespace ns3
