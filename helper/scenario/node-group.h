/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NODE_GROUP_H
#define NODE_GROUP_H

#include "ns3/nstime.h"
#include "ns3/scenario-key.h"
#include "ns3/scenario-value.h"
#include "ns3/type-id.h"

#include <map>
#include <string>
#include <vector>

namespace ns3
{

class ObjectBase;

namespace iotledger
{

class ArrivalSchedule;
class ScenarioFields;

/// Nodes that are alike, as one entry of a list such as `traffic.publishers` describes them.
/// @ingroup iot-ledger
struct NodeGroup
{
    std::string section;                       //!< the list's dotted name
    uint32_t count{1};                         //!< of nodes
    std::map<std::string, std::string> fields; //!< its single values by name, in canonical form
    std::vector<Time> times;                   //!< when to send, if a file has the times
    ScenarioValue parameters{};                //!< of a part of the user's that a field names

    /// What a field sets in an object.
    struct Setting
    {
        Ptr<const AttributeAccessor> attribute;
        Ptr<const AttributeValue> value;
    };

    /// By type of the object. Configure parses the fields once, for all nodes of the group.
    mutable std::map<TypeId, std::vector<Setting>> parsed{};

    /// Takes the single values of an entry, and reads the file of its field `times`.
    /// @throws ScenarioError if its arrivals do not fit each other
    void Read(ScenarioFields& entry);

    /// Takes the fields of ListSectionArrivalKeys, for @p nodes that all follow them.
    /// @param name of the section @param interval overrides the field of that name unless it is 0
    /// @throws ScenarioError if its arrivals do not fit each other
    void ReadSection(ScenarioFields& scenario, const std::string& name, uint32_t nodes, Time interval);

    /// Sets those attributes of an object that fields stand for. The fields must not change later.
    void Configure(ObjectBase& object) const;

    /// Has @p schedule say when @p node sends, by the fields of ListArrivalKeys.
    void ConfigureArrivals(ArrivalSchedule& schedule, const std::string& node) const;

    /// @return how often its nodes send in the mean, by the fields of ListArrivalKeys.
    double CountMessages(Time duration) const;
};

/// @return the fields that say when the nodes of a list of groups send.
/// @param groups its dotted name @param what they send, such as messages
std::vector<ScenarioKey> ListArrivalKeys(const std::string& groups, const std::string& what);

/// @return the same as keys directly in a section, all of whose nodes send alike.
std::vector<ScenarioKey> ListSectionArrivalKeys(const std::string& section, const std::string& what);

/// @return how many nodes all groups have.
template <typename Group>
uint32_t
CountNodes(const std::vector<Group>& groups)
{
    uint32_t count = 0;
    for (const auto& group : groups)
    {
        count += group.count;
    }
    return count;
}

/// @return role1, role2 …
std::vector<std::string> NameNodes(const std::string& role, uint64_t count);

/// Refuses a key such as `traffic.publishers.count` in a scenario that has a list of groups.
/// @throws ScenarioError
void CheckGroupKey(const ScenarioValue& scenario,
                   const std::string& key,
                   const ScenarioLocation& location);

} // namespace iotledger
} // namespace ns3

#endif // NODE_GROUP_H
