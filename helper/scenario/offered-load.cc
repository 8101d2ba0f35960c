/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "offered-load.h"

#include "ns3/node-group.h"

#include <algorithm>
#include <array>

namespace ns3
{
namespace iotledger
{

NodeLoad
OfferedLoad::Get(const std::string& key) const
{
    const auto found = nodes.find(key);
    return found == nodes.end() ? NodeLoad() : found->second;
}

double
OfferedLoad::GetArrivalRate(const NodeGroup& group, const Time& duration)
{
    const bool isKnown =
        std::ranges::contains(std::array{"periodic", "poisson", "bursts", "recorded"},
                              group.fields.at("arrivals"));
    return isKnown && !duration.IsZero() ? group.CountMessages(duration) / duration.GetSeconds()
                                         : 0;
}

} // namespace iotledger
} // namespace ns3
