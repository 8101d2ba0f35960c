/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-stub.h"

#include "ns3/shared-bytes.h"
#include "ns3/text-format.h"
#include "ns3/utf8.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Throws unless @p part may stand in a composite key, with the messages of shim/stub.go,
/// validateCompositeKeyAttribute.
void
CheckCompositeKeyPart(const std::string& part)
{
    if (GetUtf8Prefix(part) != part.size())
    {
        throw ChaincodeError("not a valid utf8 string: [" + SharedBytes(part).ToHex() + "]");
    }
    const auto zero = part.find('\0');
    const auto last = part.find(LAST_UTF8_CHARACTER);
    const auto first = std::min(zero, last);
    if (first != std::string::npos)
    {
        throw ChaincodeError(
            Format("input contains unicode {} starting at position [{}]. U+0000 and U+10FFFF are "
                   "not allowed in the input attribute of a composite key",
                   first == zero ? "U+0000" : "U+10FFFF",
                   first));
    }
}

using StateQuery = ChaincodeStub::StateQuery;

[[noreturn]] void
RefuseMissing(const std::string& what)
{
    throw ChaincodeError("this stub does not implement " + what);
}

/// @return a query for keys that are not composite (shim/stub.go, validateSimpleKeys)
StateQuery
MakeRangeQuery(const std::string& start, const std::string& end)
{
    StateQuery query;
    query.start = start.empty() ? "\x01" : start; // behind the composite keys
    query.end = end;
    for (const auto* key : {&start, &end})
    {
        if (!key->empty() && key->front() == '\0')
        {
            throw ChaincodeError("first character of the key [" + *key +
                                 "] contains a null character which is not allowed");
        }
    }
    return query;
}

StateQuery
MakeCompositeQuery(const std::string& objectType, const std::vector<std::string>& attributes)
{
    StateQuery query;
    query.start = ChaincodeStub::CreateCompositeKey(objectType, attributes);
    query.end = query.start + LAST_UTF8_CHARACTER;
    return query;
}

StateQuery
MakeRichQuery(const std::string& json)
{
    StateQuery query;
    query.rich = json;
    return query;
}

StateQuery
Paginate(StateQuery query, int32_t pageSize, const std::string& bookmark)
{
    query.pageSize = pageSize;
    query.bookmark = bookmark;
    return query;
}

StateQuery
InCollection(const std::string& collection, StateQuery query)
{
    if (collection.empty())
    {
        throw ChaincodeError("collection must not be an empty string");
    }
    query.collection = collection;
    return query;
}

} // namespace

ChaincodeResponse
ChaincodeResponse::Success(std::string payload)
{
    return {OK, {}, std::move(payload)};
}

ChaincodeResponse
ChaincodeResponse::Error(std::string message)
{
    return {ERROR, std::move(message), {}};
}

ChaincodeError::ChaincodeError(std::string message)
    : m_message(std::move(message))
{
}

const std::string&
ChaincodeError::GetMessage() const
{
    return m_message;
}

const char*
ChaincodeError::what() const noexcept
{
    return m_message.c_str();
}

bool
ChaincodeStub::StateQuery::IsPaginated() const
{
    return pageSize != 0 || !bookmark.empty(); // handler.go, isMetadataSetForPagination
}

ChaincodeStub::~ChaincodeStub() = default;

void
ChaincodeStub::StartWriteBatch()
{
}

void
ChaincodeStub::FinishWriteBatch()
{
}

ChaincodeStub::Page
ChaincodeStub::Query(const StateQuery& /* query */)
{
    RefuseMissing("this query");
}

ChaincodeStub::StateIterator
ChaincodeStub::GetStateByRange(const std::string& start, const std::string& end)
{
    return Query(MakeRangeQuery(start, end)).results;
}

ChaincodeStub::StateIterator
ChaincodeStub::GetStateByPartialCompositeKey(const std::string& objectType,
                                             const std::vector<std::string>& attributes)
{
    return Query(MakeCompositeQuery(objectType, attributes)).results;
}

ChaincodeStub::Page
ChaincodeStub::GetStateByRangeWithPagination(const std::string& start,
                                             const std::string& end,
                                             int32_t pageSize,
                                             const std::string& bookmark)
{
    return Query(Paginate(MakeRangeQuery(start, end), pageSize, bookmark));
}

ChaincodeStub::Page
ChaincodeStub::GetStateByPartialCompositeKeyWithPagination(
    const std::string& objectType,
    const std::vector<std::string>& attributes,
    int32_t pageSize,
    const std::string& bookmark)
{
    return Query(Paginate(MakeCompositeQuery(objectType, attributes), pageSize, bookmark));
}

ChaincodeStub::StateIterator
ChaincodeStub::GetQueryResult(const std::string& query)
{
    return Query(MakeRichQuery(query)).results;
}

ChaincodeStub::Page
ChaincodeStub::GetQueryResultWithPagination(const std::string& query,
                                            int32_t pageSize,
                                            const std::string& bookmark)
{
    return Query(Paginate(MakeRichQuery(query), pageSize, bookmark));
}

ChaincodeStub::StateIterator
ChaincodeStub::GetPrivateDataByRange(const std::string& collection,
                                     const std::string& start,
                                     const std::string& end)
{
    return Query(InCollection(collection, MakeRangeQuery(start, end))).results;
}

ChaincodeStub::StateIterator
ChaincodeStub::GetPrivateDataByPartialCompositeKey(const std::string& collection,
                                                   const std::string& objectType,
                                                   const std::vector<std::string>& attributes)
{
    return Query(InCollection(collection, MakeCompositeQuery(objectType, attributes))).results;
}

ChaincodeStub::StateIterator
ChaincodeStub::GetPrivateDataQueryResult(const std::string& collection, const std::string& query)
{
    return Query(InCollection(collection, MakeRichQuery(query))).results;
}

std::optional<std::string>
ChaincodeStub::GetPrivateData(const std::string& /* collection */, const std::string& /* key */)
{
    RefuseMissing("private data");
}

std::optional<std::string>
ChaincodeStub::GetPrivateDataHash(const std::string& /* collection */, const std::string& /* key */)
{
    RefuseMissing("private data");
}

void
ChaincodeStub::PutPrivateData(const std::string& /* collection */,
                              const std::string& /* key */,
                              std::string /* value */)
{
    RefuseMissing("private data");
}

void
ChaincodeStub::DelPrivateData(const std::string& /* collection */, const std::string& /* key */)
{
    RefuseMissing("private data");
}

void
ChaincodeStub::PurgePrivateData(const std::string& /* collection */, const std::string& /* key */)
{
    RefuseMissing("private data");
}

std::string
ChaincodeStub::GetValidationParameter(const std::string& /* collection */,
                                      const std::string& /* key */)
{
    RefuseMissing("key-level endorsement");
}

void
ChaincodeStub::SetValidationParameter(const std::string& /* collection */,
                                      const std::string& /* key */,
                                      std::string /* policy */)
{
    RefuseMissing("key-level endorsement");
}

SharedBytes
ChaincodeStub::GetSignedProposal() const
{
    return SharedBytes();
}

CallerIdentity
ChaincodeStub::GetCaller() const
{
    RefuseMissing("client identities");
}

std::string
ChaincodeStub::EncodePolicy(const std::string& /* text */) const
{
    RefuseMissing("policies");
}

std::string
ChaincodeStub::DescribePolicy(const std::string& /* policy */) const
{
    RefuseMissing("policies");
}

std::string
ChaincodeStub::GetFunction() const
{
    return GetArgs().empty() ? std::string() : GetArgs().front();
}

std::vector<std::string>
ChaincodeStub::GetParameters() const
{
    const auto& args = GetArgs();
    return {args.begin() + (args.empty() ? 0 : 1), args.end()};
}

std::string
ChaincodeStub::CreateCompositeKey(const std::string& objectType,
                                  const std::vector<std::string>& attributes)
{
    CheckCompositeKeyPart(objectType);
    auto key = '\0' + objectType + '\0';
    for (const auto& attribute : attributes)
    {
        CheckCompositeKeyPart(attribute);
        key += attribute + '\0';
    }
    return key;
}

std::pair<std::string, std::vector<std::string>>
ChaincodeStub::SplitCompositeKey(const std::string& key)
{
    std::vector<std::string> parts;
    std::size_t start = 1;
    for (std::size_t i = 1; i < key.size(); i++)
    {
        if (key[i] == '\0')
        {
            parts.push_back(key.substr(start, i - start));
            start = i + 1;
        }
    }
    if (parts.empty())
    {
        throw ChaincodeError("not a composite key: [" + SharedBytes(key).ToHex() + "]");
    }
    return {parts.front(), {parts.begin() + 1, parts.end()}};
}

} // namespace iotledger
} // namespace ns3
