/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// The random variables that the models use draw what those of ns-3.37 drew, in every release.

#include "recorded-draws.h"

#include "ns3/double.h"
#include "ns3/object-factory.h"
#include "ns3/portable-log-normal-variable.h"

#include <gtest/gtest.h>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

template <typename Variable>
Ptr<Variable>
MakeRecordedVariable()
{
    auto variable = CreateObject<Variable>();
    UseRecordedStream(*variable);
    return variable;
}

Ptr<RandomVariableStream>
MakeRecordedLogNormal()
{
    const auto variable = MakeRecordedVariable<PortableLogNormalVariable>();
    variable->SetAttribute("Mu", DoubleValue(-0.125));
    variable->SetAttribute("Sigma", DoubleValue(0.5));
    return variable;
}

} // namespace

TEST(PortableLogNormalVariable, DrawsTheRecordedValues)
{
    ExpectDraws(*MakeRecordedLogNormal(), RECORDED_LOG_NORMAL_DRAWS);
}

TEST(PortableLogNormalVariable, RejectsTheSamePointsUpToTheTenThousandthValue)
{
    const auto variable = MakeRecordedLogNormal();

    for (int draw = 1; draw < 10'000; ++draw)
    {
        variable->GetValue();
    }

    ExpectDraws(*variable, {1.4302540432284176});
}

TEST(PortableLogNormalVariable, DrawsTheRecordedAntitheticValues)
{
    const auto variable = MakeRecordedLogNormal();

    variable->SetAntithetic(true);

    ExpectDraws(*variable, {1.2536418922465045, 2.2220052693243577, 0.3934186999912867});
}

TEST(RandomVariablesOfNs3, UniformDrawsTheRecordedValuesAndIntegers)
{
    const auto integers = MakeRecordedVariable<UniformRandomVariable>();

    ExpectDraws(*MakeRecordedVariable<UniformRandomVariable>(),
                {0.1820644011882589, 0.24412155472144564, 0.35025337428150277});
    for (const uint32_t recorded : {183, 245, 351, 422})
    {
        EXPECT_EQ(integers->GetInteger(1, 1000), recorded);
    }
}

TEST(RandomVariablesOfNs3, ExponentialDrawsTheRecordedValues)
{
    ExpectDraws(*MakeRecordedVariable<ExponentialRandomVariable>(),
                {1.7033948018136962, 1.4100890026490556, 1.0490984598885065});
}

TEST(RandomVariablesOfNs3, NormalDrawsTheRecordedValuesWithAndWithoutABound)
{
    const auto bounded = MakeRecordedVariable<NormalRandomVariable>();
    bounded->SetAttribute("Bound", DoubleValue(0.5));

    ExpectDraws(*MakeRecordedVariable<NormalRandomVariable>(),
                {-0.70210565811193237, -0.56506319169793773, -1.8468201252954621});
    ExpectDraws(*bounded, {-0.1500417511076273, 0.1181825304401652, -0.034214126811925052});
}
