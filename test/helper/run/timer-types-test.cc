/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/timer-types.h"

#include <gtest/gtest.h>

namespace ns3
{
namespace iotledger
{

TEST(TimerTypes, ACodeGivesTheName)
{
    EXPECT_EQ(NameTimer("mqtt-reconnect").name, "reconnect delay");
    EXPECT_EQ(NameTimer("grpc-deadline Submit").name, "deadline of Submit");
    EXPECT_EQ(NameTimer("grpc-deadline Submit").code, "grpc-deadline");
    EXPECT_EQ(NameTimer("").name, "timer");
}

// The labels are types, mangled as the Itanium C++ ABI says (section 5.1).
TEST(TimerTypes, AnEventsTypeNamesItsOwner)
{
    EXPECT_EQ(NameTimer("N3ns33PtrINS_9iotledger8RaftLoopEEE").code, "raft-tick");
    EXPECT_EQ(NameTimer("ZN3ns39MakeEventIZNKS_9iotledger8Lifeline4BindIZNS1_11BlockPuller12GiveUpS"
                        "ourceEvEUlvE_EEDaT_EUlDpOT_E_EEPNS_9EventImplES6_E19EventImplFunctional")
                  .code,
              "retry-delay");
    EXPECT_EQ(NameTimer("N3ns33PtrINS_13TcpSocketBaseEEE").code, "tcp-timer");
    EXPECT_EQ(NameTimer("N3ns33PtrINS_9iotledger9RaftLoopsEEE").name, "timer of RaftLoops");
    EXPECT_EQ(NameTimer("N3ns33PtrINS_9iotledger9RaftLoopsEEE").code, "");
}

} // namespace iotledger
} // namespace ns3
