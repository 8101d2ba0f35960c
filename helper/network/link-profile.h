/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LINK_PROFILE_H
#define LINK_PROFILE_H

#include "ns3/energy-figures.h"

#include <map>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;
struct ScenarioValue;

/**
 * @ingroup iot-ledger
 * @brief A kind of access link, with the source of each figure.
 *
 *     name: NAME
 *     description: TEXT
 *     link:
 *       rate: FIGURE             see ReadFigure
 *       delay: FIGURE            other keys of the node's own link may follow
 *     energy: ...                see RadioEnergy; may be left out
 */
struct LinkProfile
{
    std::string name;                          //!< as the manifest has it: links/NAME, or the file
    std::string digest;                        //!< hexadecimal SHA-256 of the file
    std::map<std::string, std::string> values; //!< in canonical form, by key of `network.link`
    std::optional<RadioEnergy> energy;

    /// @param nameOrPath a name in profiles/links, or a file
    /// @throws std::invalid_argument with one line: file, line, key, what was expected
    static LinkProfile Load(const std::string& nameOrPath);
};

/// Gives each link of a scenario that names a profile its values, for the keys that are not
/// written. A `rate` that is written holds for both directions. @throws ScenarioError
void FillInLinkProfiles(ScenarioPoint& point);

} // namespace iotledger
} // namespace ns3

#endif /* LINK_PROFILE_H */
