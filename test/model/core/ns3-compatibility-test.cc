/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Every side of each difference, on stand-ins for the classes of older and newer releases of ns-3.

#include "ns3/node.h"
#include "ns3/ns3-compatibility.h"
#include "ns3/tcp-l4-protocol.h"

#include <gtest/gtest.h>
#include <string>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

struct RoutingByValue // ns-3.38
{
    bool RouteInput(int, std::string)
    {
        return true;
    }
};

struct RoutingByReference // ns-3.39
{
    bool RouteInput(int, const std::string&)
    {
        return true;
    }
};

struct StackHelperWithTcp // ns-3.38
{
    void SetTcp(std::string type)
    {
        tcp = type;
    }

    void Install(NodeContainer nodes) const
    {
        EXPECT_FALSE(nodes.Get(0)->GetObject<TcpL4Protocol>());
    }

    std::string tcp;
};

struct StackHelperWithoutTcp // ns-3.39
{
    void Install(NodeContainer nodes) const
    {
        EXPECT_TRUE(nodes.Get(0)->GetObject<TcpL4Protocol>());
    }
};

struct WpanHelperOfOld // ns-3.38
{
    void AssociateToPan(const std::string& /* devices */, uint16_t pan)
    {
        associated = pan;
    }

    uint16_t associated{0};
};

struct WpanHelper // ns-3.39
{
    void CreateAssociatedPan(const std::string& /* devices */, uint16_t pan)
    {
        associated = pan;
    }

    uint16_t associated{0};
};

} // namespace

TEST(Ns3Compatibility, ArgumentsAreThoseOfTheOverriddenMethod)
{
    using ByValue = ArgumentOf<&RoutingByValue::RouteInput, 1>;
    using ByReference = ArgumentOf<&RoutingByReference::RouteInput, 1>;

    EXPECT_TRUE((std::is_same_v<ByValue, std::string>));
    EXPECT_TRUE((std::is_same_v<ByReference, const std::string&>));
}

TEST(Ns3Compatibility, ATcpIsSetAtTheHelperOrGivenToTheNode)
{
    const std::string tcp = "ns3::TcpL4Protocol";
    StackHelperWithTcp older;
    InstallWithTcp(older, NodeContainer(1), tcp);
    EXPECT_EQ(older.tcp, tcp);

    StackHelperWithoutTcp newer;
    InstallWithTcp(newer, NodeContainer(1), tcp);
}

TEST(Ns3Compatibility, APanIsMadeUnderEitherName)
{
    WpanHelperOfOld older;
    AssociateToPan(older, std::string(), 7);
    EXPECT_EQ(older.associated, 7);

    WpanHelper newer;
    AssociateToPan(newer, std::string(), 7);
    EXPECT_EQ(newer.associated, 7);
}
