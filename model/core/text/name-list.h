/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NAME_LIST_H
#define NAME_LIST_H

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// @param last what stands before the last name @return the names as a message says them: "a, b, c"
template <typename Names = std::vector<std::string>>
std::string
ListNames(const Names& names, const char* last = ", ")
{
    std::string list;
    std::size_t number = 0;
    for (const auto& name : names)
    {
        ++number;
        list += (number == 1 ? "" : number == names.size() ? last : ", ") + name;
    }
    return list;
}

/// @return the keys of a map, in its order.
template <typename Map>
std::vector<std::string>
ListKeys(const Map& map)
{
    std::vector<std::string> names;
    names.reserve(map.size());
    for (const auto& entry : map)
    {
        names.push_back(entry.first);
    }
    return names;
}

/// @return the dotted key of a field in a map; either may be empty.
inline std::string
JoinKey(const std::string& map, const std::string& field)
{
    return map + (map.empty() || field.empty() ? "" : ".") + field;
}

/// @return whether a dotted key is @p section itself, or a key in it.
inline bool
IsWithin(const std::string& key, const std::string& section)
{
    return key.starts_with(section) && (key.size() == section.size() || key[section.size()] == '.');
}

} // namespace iotledger
} // namespace ns3

#endif // NAME_LIST_H
