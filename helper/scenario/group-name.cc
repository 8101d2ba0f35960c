/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "group-name.h"

#include "ns3/scenario-parts.h"
#include "ns3/text-pattern.h"

namespace ns3
{
namespace iotledger
{

void
CheckGroupName(const ScenarioEntry& group,
               const std::string& key,
               const std::string& example,
               bool hasNodes,
               const ScenarioParts& parts)
{
    static const TextPattern word("[A-Za-z][A-Za-z_-]*");
    // With a node's number, it fits the common name of a certificate: 64 characters (RFC 5280,
    // A.1).
    constexpr std::size_t LONGEST = 57;
    const auto refuse = [&](const std::string& expected) {
        throw ScenarioError(group.location, key, expected, group.key);
    };
    if (!word.Matches(group.key) || group.key.size() > LONGEST)
    {
        refuse("a group's name of up to 57 letters, hyphens and underscores, such as " + example);
    }
    if (group.key == "system" || group.key == "chaincode")
    {
        refuse("a name that is not a role in resources.csv");
    }
    for (const auto* part : parts.GetAll())
    {
        for (const auto& role : part->roles)
        {
            for (const auto& glob : role.globs)
            {
                const bool hasStem = group.key.starts_with(glob.substr(0, glob.find('*')));
                if (hasNodes && (group.key == role.name || hasStem))
                {
                    refuse("a name that does not begin like the names of other nodes (" + glob +
                           ")");
                }
            }
        }
    }
}

} // namespace iotledger
} // namespace ns3
