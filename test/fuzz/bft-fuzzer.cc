/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Lets the fuzzer choose the crashes, partitions and lies of four SmartBFT nodes (LLVM's
// libFuzzer). Input: the numbers that BftSchedule draws.

#include "bft-schedule.h"

#include "ns3/abort.h"
#include "ns3/simulator.h"

#include <fuzzer/FuzzedDataProvider.h>

using namespace ns3;
using namespace ns3::iotledger;

extern "C" int
LLVMFuzzerTestOneInput(const uint8_t* data, std::size_t size)
{
    constexpr int MOST_STEPS = 100;
    Simulator::Run(); // until the first run, ns-3 keeps a list of all Times
    FuzzedDataProvider input(data, size);
    BftSchedule schedule(4, input.ConsumeBool() ? 1 : 0, [&input](uint64_t bound) {
        return input.ConsumeIntegralInRange<uint64_t>(0, bound - 1);
    });
    for (int step = 0; step < MOST_STEPS && input.remaining_bytes() > 0; ++step)
    {
        schedule.Step();
    }
    const auto end = schedule.Heal();
    NS_ABORT_MSG_UNLESS(schedule.GetViolation().empty(), schedule.GetViolation());
    NS_ABORT_MSG_IF(end == BftSchedule::End::UNEXPLAINED, schedule.Describe());
    return 0;
}
