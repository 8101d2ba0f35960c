/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Only an ns-3 source tree compiles this file.

#include "ns3/type-id.h"

#include <gtest/gtest.h>

// Elsewhere the ledger is a library of its own, which is loaded when a scenario needs it.
TEST(Ns3Tree, OneLibraryHasTheTypesOfAllLayers)
{
    for (const std::string name : {"Host", "TcpTransport", "MqttBroker", "FabricPeer"})
    {
        ns3::TypeId type;
        ASSERT_TRUE(ns3::TypeId::LookupByNameFailSafe("ns3::iotledger::" + name, &type)) << name;
        EXPECT_EQ(type.GetGroupName(), "IotLedger");
    }
}
