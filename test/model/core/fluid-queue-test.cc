/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "process-world.h"

#include "ns3/fluid-queue.h"
#include "ns3/random-variable-stream.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <cmath>
#include <gtest/gtest.h>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// @return a second's flow that needs @p cores, in tasks of a millisecond.
TaskFlow
MakeTaskFlow(double cores)
{
    return {Seconds(1), Seconds(cores), 1000 * cores, 1000 * cores, Time()};
}

void
RunFluidUntil(Time end)
{
    Simulator::Stop(end - Simulator::Now());
    Simulator::Run();
}

/// Submits the tasks of @p flow one by one.
void
SubmitOneByOne(const Ptr<Process>& process, const TaskFlow& flow)
{
    const auto uniform = CreateObject<UniformRandomVariable>();
    const auto normal = CreateObject<NormalRandomVariable>();
    uniform->SetStream(1);
    normal->SetStream(2);
    std::vector<double> centers(static_cast<std::size_t>(flow.bunches));
    for (auto& center : centers)
    {
        center = uniform->GetValue(0, flow.period.GetSeconds());
    }
    const Time each = Seconds(flow.work.GetSeconds() / flow.tasks);
    for (int task = 0; task < flow.tasks; ++task)
    {
        const double center = centers[uniform->GetInteger(0, centers.size() - 1)];
        const double time = center + flow.deviation.GetSeconds() * normal->GetValue();
        Simulator::Schedule(Seconds(std::abs(time)), [=] { process->Submit(each, nullptr); });
    }
}

} // namespace

TEST(FluidQueue, TakesTheCpuTimeOfItsTasksWithTheirWakeUps)
{
    const auto measure = [](const TaskFlow& flow, bool isFluid, uint32_t cores = 1) {
        ProcessWorld world(cores);
        const auto process = world.MakeProcess();
        process->SetAttribute("WakeUpCost", TimeValue(MicroSeconds(85)));
        process->SetAttribute("SleepCost", TimeValue(MicroSeconds(88)));
        process->SetAttribute("ColdCost", TimeValue(MilliSeconds(1)));
        process->SetAttribute("ColdAfter", TimeValue(MilliSeconds(4)));
        isFluid ? process->SetFlow(flow) : SubmitOneByOne(process, flow);
        RunFluidUntil(flow.period);
        return process->GetBusyTime().GetSeconds();
    };
    for (const double period : {3, 15, 150})
    {
        for (const int deviation : {0, 2, 30})
        {
            const TaskFlow flow{Seconds(period), Seconds(1.5), 3000, 1000, MilliSeconds(deviation)};

            EXPECT_NEAR(measure(flow, true) / measure(flow, false), 1, 0.05)
                << period << " s, " << deviation << " ms";
        }
    }
    const TaskFlow dense{Seconds(1.5), Seconds(1.5), 3000, 1000, MilliSeconds(30)};
    EXPECT_NEAR(measure(dense, true, 4) / measure(dense, false, 4), 1, 0.05);
}

TEST(FluidQueue, ProcessesShareTheIdleCoresAndKeepTheRest)
{
    ProcessWorld world(1);
    const auto first = world.MakeProcess();
    const auto second = world.MakeProcess();
    first->SetFlow(MakeTaskFlow(0.8));
    second->SetFlow(MakeTaskFlow(0.8));

    RunFluidUntil(Seconds(1));

    EXPECT_NEAR(first->GetHost()->GetBusyTime().GetSeconds(), 1, 1e-6);
    EXPECT_NEAR(first->GetFlowBacklog().GetSeconds(), 0.3, 1e-6);
    EXPECT_NEAR(second->GetFlowBacklog().GetSeconds(), 0.3, 1e-6);
}

TEST(FluidQueue, UnequalFlowsThatFitLeaveNoGrowingBacklog)
{
    ProcessWorld world(1);
    const auto large = world.MakeProcess();
    const auto small = world.MakeProcess();

    for (int second = 1; second <= 20; ++second)
    {
        large->SetFlow(MakeTaskFlow(0.7));
        small->SetFlow(MakeTaskFlow(0.1));
        RunFluidUntil(Seconds(second));
    }

    EXPECT_NEAR(large->GetBusyTime().GetSeconds(), 20 * 0.7, 0.25);
    EXPECT_NEAR(small->GetBusyTime().GetSeconds(), 20 * 0.1, 0.05);
}

TEST(FluidQueue, GetsItsFairShareAgainstAnotherProcess)
{
    const ProcessWorld world(1);
    const auto host = CreateObjectWithAttributes<Host>("Scheduling", StringValue("fair"));
    const auto flowing = CreateObject<Process>(host);
    const auto neighbor = CreateObject<Process>(host);
    flowing->SetFlow(MakeTaskFlow(0.4));
    Time end;

    neighbor->Submit(MilliSeconds(300), [&end] { end = Simulator::Now(); });
    Simulator::Run();

    EXPECT_NEAR(end.GetSeconds(), 0.3 / (1 - 0.4), 0.01);
}

// With a share u of the core taken, a chain of tasks takes 1 / (1 - u) times as long.
TEST(FluidQueue, SlowsOtherTasksByItsShareOfTheCore)
{
    ProcessWorld world(1);
    const auto process = world.MakeProcess();
    process->SetFlow(MakeTaskFlow(0.6));
    int left = 200;
    Time end;
    Executor::Task next = [&] {
        if (left-- > 0)
        {
            process->Submit(MilliSeconds(1), next);
        }
        end = Simulator::Now();
    };

    next();
    Simulator::Run();

    EXPECT_NEAR(end.GetSeconds(), 0.2 / (1 - 0.6), 0.005);
}

TEST(FluidQueue, CountsAsServiceOnIdleCoresAndAheadOfTasks)
{
    ProcessWorld world(1);
    const auto process = world.MakeProcess();
    process->SetFlow(MakeTaskFlow(0.4));
    process->Submit(MilliSeconds(10), [&] { process->Submit(MilliSeconds(10), nullptr); });

    RunFluidUntil(Seconds(1));
    process->SetFlow(MakeTaskFlow(0.4));

    EXPECT_NEAR(process->GetHost()->GetTotals().served, Seconds(0.42).GetDouble(), 1000);
}

// Go looks at the line of returning threads after so many tasks, and the fluid's are tasks too.
TEST(FluidQueue, ItsTasksGiveAReturningThreadItsTurn)
{
    const auto host = CreateObject<Host>();
    host->SetAttribute("Scheduling", StringValue("fair"));
    ProcessWorld world(1);
    const auto process = CreateObject<Process>(host);
    process->SetAttribute("ReturnEvery", UintegerValue(40));
    process->SetAttribute("PreemptAfter", TimeValue(MilliSeconds(10)));
    process->SetFlow(MakeTaskFlow(0.4));
    Time returned;

    process->Submit(Seconds(1), nullptr);
    process->SubmitAfterBlocking(Time(), [&returned] { returned = Simulator::Now(); });
    Simulator::Run();

    EXPECT_NEAR(returned.GetSeconds(), 40.0 / 400, 0.04); // within two turns of the long task
}

TEST(FluidQueue, EndsWithItsProcess)
{
    ProcessWorld world(1);
    const auto process = world.MakeProcess();
    process->SetFlow(MakeTaskFlow(2));
    RunFluidUntil(Seconds(0.5));

    process->Kill();
    RunFluidUntil(Seconds(1));

    EXPECT_EQ(process->GetBusyTime(), Seconds(0.5));
    EXPECT_EQ(process->GetFlowBacklog(), Time());
}
