/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-run.h"

#include "ns3/map-scheduler.h"
#include "ns3/object-factory.h"
#include "ns3/simulated-clock.h"
#include "ns3/simulator.h"

#include <gtest/gtest.h>
#include <random>
#include <utility>

using namespace ns3;
using namespace ns3::iotledger;

TEST(SimulatedClock, TellsTheTimeOfTheEventUnderWay)
{
    ObjectFactory clock;
    clock.SetTypeId(SimulatedClock::GetTypeId());
    Simulator::SetScheduler(clock);
    double seen = 0;
    Simulator::Schedule(MilliSeconds(1500), [&] { seen = SimulatedClock::GetSeconds(); });

    Simulator::Run();
    Simulator::Destroy();

    EXPECT_DOUBLE_EQ(seen, 1.5);
}

TEST(SimulatedClock, StaysAtTheEndOfARunWhateverWasStillToCome)
{
    const ScenarioRunFiles run("keyVerification: { devices: 3, rounds: 2 }\n");

    EXPECT_DOUBLE_EQ(SimulatedClock::GetSeconds(),
                     std::stod(run.GetRows("resources.csv").back().at("time_s")));
}

TEST(SimulatedClock, KeepsTheOrderOfNs3sScheduler)
{
    const auto clock = CreateObject<SimulatedClock>();
    const auto reference = CreateObject<MapScheduler>();
    std::mt19937 random(1);
    uint64_t now = 0;
    Scheduler::Event toRemove{};

    // The queue grows far beyond the reach of the row's ends, and runs empty again.
    for (uint32_t uid = 1; uid < 5000 || !reference->IsEmpty(); ++uid)
    {
        if (uid < 5000 && (random() % 10 < (uid % 1000 < 500 ? 7U : 3U) || reference->IsEmpty()))
        {
            const Scheduler::Event event{nullptr, {now + random() % (uid % 4 ? 5 : 500), uid, 0}};
            clock->Insert(event);
            reference->Insert(event);
            toRemove = random() % 4 == 0 ? event : toRemove;
        }
        else if (uid % 7 == 0 && toRemove.key.m_uid != 0)
        {
            clock->Remove(toRemove);
            reference->Remove(std::exchange(toRemove, {}));
        }
        else
        {
            const Scheduler::Event next = reference->RemoveNext();
            ASSERT_EQ(clock->PeekNext().key.m_uid, next.key.m_uid);
            ASSERT_EQ(clock->RemoveNext().key.m_uid, next.key.m_uid);
            now = next.key.m_ts;
            toRemove = next == toRemove ? Scheduler::Event{} : toRemove;
        }
        ASSERT_EQ(clock->IsEmpty(), reference->IsEmpty());
    }
}
