/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/fabric-keys.h"
#include "ns3/node-group.h"
#include "ns3/scenario-fields.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

// Deprecated members of today's classes.

std::vector<std::string>
ScenarioParts::GetNodeStems()
{
    std::vector<std::string> stems;
    for (const auto& part : GetSections())
    {
        for (const auto& role : part.roles)
        {
            for (const auto& glob : role.globs)
            {
                stems.push_back(glob.substr(0, glob.find('*')));
            }
        }
    }
    return stems;
}

bool
ScenarioParts::HasPlatform() const
{
    return NeedsPlatformChaincode(*this);
}

ScenarioValue
NodeGroup::Write() const
{
    return WriteTexts(fields);
}

void
NodeGroup::Read(const ScenarioFields& entry, std::initializer_list<const char*> names)
{
    for (const auto* name : names)
    {
        fields[name] = entry.FindText(name);
    }
    count = static_cast<uint32_t>(entry.GetCount("count"));
}

void
NodeGroup::ReadArrivals(const ScenarioFields& entry, IneffectiveKeys& /* ineffective */)
{
    ScenarioFields view = entry;
    Read(view);
}

} // namespace iotledger
} // namespace ns3
