/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-run.h"

#include "ns3/alarm.h"
#include "ns3/direct-simulator.h"
#include "ns3/simulated-clock.h"

#include <array>
#include <gtest/gtest.h>
#include <memory>
#include <random>
#include <tuple>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// Events that schedule, cancel and look at others at random, and note all that they see.
class RandomEvents
{
  public:
    using Note = std::tuple<uint32_t, int64_t, uint32_t, bool, int64_t>;

    static std::vector<Note> Run(uint32_t seed)
    {
        RandomEvents events(seed);
        for (int i = 0; i < 300; ++i)
        {
            events.Add();
        }
        Simulator::Stop(MicroSeconds(50));
        Simulator::Run();
        events.Look(0);
        Simulator::Run();
        events.Look(static_cast<uint32_t>(Simulator::GetEventCount()));
        Simulator::Destroy();
        return events.m_notes;
    }

  private:
    explicit RandomEvents(uint32_t seed)
        : m_random(seed)
    {
    }

    void Add()
    {
        const auto happen = [this, number = ++m_count] {
            Look(number);
            for (auto more = m_count < 5000 ? m_random() % 4 : 0; more > 0; --more)
            {
                Add();
            }
        };
        // At once, soon, over a link, or by a timer.
        const std::array<uint64_t, 4> delays{0,
                                             m_random() % 5,
                                             5000 + m_random() % 5,
                                             m_random() % 100000};
        const Time delay = NanoSeconds(delays[m_random() % 4]);
        switch (m_random() % 5)
        {
        case 0:
            ScheduleTask(delay, happen);
            break;
        case 1:
            Simulator::ScheduleWithContext(m_count, delay, happen);
            break;
        case 2:
            m_ids.push_back(Simulator::ScheduleNow(happen));
            break;
        case 3:
            m_ids[m_random() % m_ids.size()].Cancel();
            break;
        default:
            m_ids.push_back(Simulator::Schedule(delay, happen));
        }
    }

    void Look(uint32_t number)
    {
        const EventId& id =
            m_ids[m_ids.size() - 1 - m_random() % std::min<std::size_t>(m_ids.size(), 8)];
        m_notes.emplace_back(number,
                             GetNow().GetTimeStep(),
                             Simulator::GetContext(),
                             id.IsExpired(),
                             Simulator::GetDelayLeft(id).GetTimeStep());
    }

    std::mt19937 m_random;
    uint32_t m_count{0};
    std::vector<EventId> m_ids{EventId()};
    std::vector<Note> m_notes;
};

bool
IsDirect()
{
    return DynamicCast<DirectSimulator>(Simulator::GetImplementation()) != nullptr;
}

/// Runs a test under ns-3's simulator, and under ours.
class EitherSimulator : public testing::TestWithParam<bool>
{
  protected:
    void SetUp() override
    {
        Simulator::Destroy();
        if (GetParam())
        {
            DirectSimulator::Use();
        }
        ASSERT_EQ(IsDirect(), GetParam());
    }

    void TearDown() override
    {
        Simulator::Destroy();
    }
};

} // namespace

INSTANTIATE_TEST_SUITE_P(DirectSimulator, EitherSimulator, testing::Bool());

TEST(DirectSimulator, ShowsEventsWhatNs3sSimulatorShowsThem)
{
    for (uint32_t seed = 1; seed <= 3; ++seed)
    {
        Simulator::Destroy();
        ASSERT_FALSE(IsDirect());
        const auto expected = RandomEvents::Run(seed);

        DirectSimulator::Use();
        ASSERT_TRUE(IsDirect());

        EXPECT_GT(expected.size(), 3000U);
        EXPECT_EQ(RandomEvents::Run(seed), expected) << "seed " << seed;
    }
}

TEST(DirectSimulator, RunsAScenario)
{
    static bool isDirect = false;
    Simulator::Destroy();
    SimulatedClock::SetWatcher([] { isDirect = IsDirect(); });

    const ScenarioRunFiles run("keyVerification: { devices: 3, rounds: 2 }\n");

    SimulatedClock::SetWatcher(nullptr);
    EXPECT_TRUE(isDirect);
}

TEST(DirectSimulator, LeavesASimulatorThatHasEventsAlready)
{
    Simulator::Destroy();
    bool hasHappened = false;
    Simulator::Schedule(Seconds(1), [&] { hasHappened = true; });

    DirectSimulator::Use();
    Simulator::Run();

    EXPECT_TRUE(hasHappened);
    Simulator::Destroy();
}

TEST_P(EitherSimulator, DestroysTasksThatAreNotDueAndRunsWhatIsLeftForTheEnd)
{
    const auto owned = std::make_shared<int>(0);
    ScheduleTask(Seconds(1), [owned] { *owned += 1; });
    const EventId last = Simulator::ScheduleDestroy([&] { *owned += 10; });
    Simulator::ScheduleDestroy([&] { *owned += 100; }).Cancel();
    EXPECT_FALSE(last.IsExpired());

    Simulator::Destroy();

    EXPECT_EQ(*owned, 10);
    EXPECT_EQ(owned.use_count(), 1);
}

TEST_P(EitherSimulator, RingsAnAlarmOnlyForWhatWasSetLast)
{
    std::vector<Time> rung;
    Alarm alarm;
    const auto ring = [&] { rung.push_back(alarm.IsSet() ? Time() : GetNow()); };
    alarm.Set(Seconds(1), ring);
    alarm.Set(Seconds(2), ring);
    Alarm().Set(Seconds(3), ring); // it is destroyed at once

    Simulator::Run();
    alarm.Set(Seconds(1), ring);
    Simulator::Destroy();

    EXPECT_EQ(rung, std::vector<Time>{Seconds(2)});
    EXPECT_FALSE(alarm.IsSet());
}
