/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PRIVATE_WRITE_SET_H
#define PRIVATE_WRITE_SET_H

#include <string>
#include <string_view>
#include <utility>

namespace ns3
{
namespace iotledger
{

/// What one transaction writes to one private data collection, in the clear. Internal.
struct PrivateWriteSet
{
    std::string chaincode;
    std::string collection;
    std::string writes; //!< an encoded KVRWSet, whose SHA-256 is in the transaction
};

constexpr std::string_view PRIVATE_NAMESPACE_MARK = "$$p";

/// @return the namespace of a StateDatabase that has a collection's keys and values. Only its
/// members' peers have it. Source: Hyperledger Fabric v3.1.4, privacyenabledstate/db.go.
inline std::string
GetPrivateNamespace(const std::string& chaincode, const std::string& collection)
{
    return chaincode + std::string(PRIVATE_NAMESPACE_MARK) + collection;
}

/// @return the chaincode and the collection of such a namespace; of any other, @p name and nothing
inline std::pair<std::string, std::string>
SplitPrivateNamespace(const std::string& name)
{
    const auto mark = name.find(PRIVATE_NAMESPACE_MARK);
    return {name.substr(0, mark),
            mark == std::string::npos ? "" : name.substr(mark + PRIVATE_NAMESPACE_MARK.size())};
}

constexpr std::string_view HASHED_NAMESPACE_MARK = "$$h";

/// @return the namespace that has the SHA-256 of these keys and values. Every peer has it.
inline std::string
GetHashedNamespace(const std::string& chaincode, const std::string& collection)
{
    return chaincode + std::string(HASHED_NAMESPACE_MARK) + collection;
}

/// @return the collection whose hashes are in the namespace @p name; empty for other namespaces
inline std::string_view
FindHashedCollection(std::string_view name)
{
    const auto mark = name.find(HASHED_NAMESPACE_MARK);
    return mark == std::string_view::npos ? std::string_view()
                                          : name.substr(mark + HASHED_NAMESPACE_MARK.size());
}

} // namespace iotledger
} // namespace ns3

#endif /* PRIVATE_WRITE_SET_H */
