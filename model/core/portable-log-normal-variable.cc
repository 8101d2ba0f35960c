/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "portable-log-normal-variable.h"

#include "ns3/rng-stream.h"

#include <cmath>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(PortableLogNormalVariable);

TypeId
PortableLogNormalVariable::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::PortableLogNormalVariable")
                            .SetParent<LogNormalRandomVariable>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<PortableLogNormalVariable>();
    return tid;
}

double
PortableLogNormalVariable::GetValue()
{
    while (true)
    {
        const double x = DrawCoordinate();
        const double y = DrawCoordinate();
        const double squaredRadius = x * x + y * y;
        if (squaredRadius > 0 && squaredRadius <= 1)
        {
            const double normal = x * std::sqrt(-2 * std::log(squaredRadius) / squaredRadius);
            return std::exp(GetSigma() * normal + GetMu());
        }
    }
}

double
PortableLogNormalVariable::DrawCoordinate()
{
    const double uniform = Peek()->RandU01();
    return 2 * (IsAntithetic() ? 1 - uniform : uniform) - 1;
}

} // namespace iotledger
} // namespace ns3
