/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/trace-handlers.h"
#include "ns3/trace-source.h"

#include <gtest/gtest.h>
#include <string>

using namespace ns3;
using namespace ns3::iotledger;

TEST(TraceSource, CallsItsSinksInOrderOfConnection)
{
    std::string calls;
    const auto sink = [&calls](char name) { return MakeSink<>([&calls, name] { calls += name; }); };
    const CallbackBase first = sink('a');
    TraceSource<> source;
    source.ConnectWithoutContext(first);
    source.ConnectWithoutContext(sink('b'));
    source.Connect(MakeSink<std::string>([&calls](const std::string& path) { calls += path; }),
                   "c");

    source();
    source.DisconnectWithoutContext(first);
    source.ConnectWithoutContext(first);
    source();

    EXPECT_EQ(calls, "abcbca");
}

TEST(TraceSource, CallsASinkThatAnotherConnects)
{
    TraceSource<> source;
    bool isCalled = false;
    const CallbackBase second = MakeSink<>([&] { isCalled = true; });
    const CallbackBase first = MakeSink<>([&] { source.ConnectWithoutContext(second); });
    source.ConnectWithoutContext(first);

    source();
    source.DisconnectWithoutContext(first);
    source.DisconnectWithoutContext(second);

    EXPECT_TRUE(isCalled);
    EXPECT_TRUE(source.IsEmpty());
}
