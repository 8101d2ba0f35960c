/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NODE_FAULT_H
#define NODE_FAULT_H

#include "ns3/nstime.h"
#include "ns3/scenario-error.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioFields;
class ScenarioParts;

/// An entry of `faults:` that happens to a node. @ingroup iot-ledger
struct NodeFault
{
    std::string type;          //!< name of its FaultType
    std::string node;          //!< its name or a role's alias; until it is placed, any glob
    ScenarioLocation location; //!< of the name
    Time at;
    Time until;                                //!< zero: for good
    std::map<std::string, std::string> fields; //!< all that its type has, in canonical form

    /// The names in the field `from`, each on a line; null: it has none. The faults of an entry
    /// share them, so they are not in `fields`.
    std::shared_ptr<const std::string> otherSide{};

    bool EndsPrograms() const //!< @return whether it is a crash or a stop, which a restart ends
    {
        return type == "crash" || type == "stop";
    }
};

/// Finds the FaultType of each entry of `faults:`. Refuses written fields that the type does not
/// have, and erases their defaults.
/// @return those that happen to nodes, one for each name in a list @throws ScenarioError
std::vector<NodeFault> ReadNodeFaults(ScenarioFields& scenario, const ScenarioParts& parts);

/// @return when an entry of `faults:` ends, by its field until or duration; zero if it has neither.
Time ReadFaultEnd(const ScenarioFields& fault);

/// @return a fault for each node that a fault's name or glob matches, and that can suffer it.
/// @param nodes names of all @throws ScenarioError if there is none for a fault
std::vector<NodeFault> PlaceNodeFaults(const std::vector<NodeFault>& faults,
                                       const ScenarioParts& parts,
                                       const std::vector<std::string>& nodes);

} // namespace iotledger
} // namespace ns3

#endif // NODE_FAULT_H
