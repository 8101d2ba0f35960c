/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "shim-transaction.h"

#include "ns3/chaincode-call.h"
#include "ns3/written-keys.h"

namespace ns3
{
namespace iotledger
{

namespace
{

using ShimType = ShimMessage::Type;

SharedBytes
EncodeResult(const std::string& chaincode, const ChaincodeStub::KeyValue& result)
{
    return ProtobufWriter()
        .NonEmpty(1, SharedBytes(chaincode))
        .NonEmpty(2, SharedBytes(result.key))
        .NonEmpty(3, SharedBytes(result.value))
        .Take();
}

SharedBytes
EncodeResult(const ChaincodeStub::KeyModification& result)
{
    const auto time = ProtobufWriter()
                          .NonZero(1, result.timestamp.seconds)
                          .NonZero(2, result.timestamp.nanoseconds)
                          .Take();
    return ProtobufWriter()
        .NonEmpty(1, SharedBytes(result.txId))
        .NonEmpty(2, SharedBytes(result.value))
        .Bytes(3, time)
        .NonZero(4, result.isDelete ? 1 : 0)
        .Take();
}

} // namespace

ShimTransaction::ShimTransaction(ChaincodeStub& stub, const std::string& name, bool isInit)
    : m_stub(stub),
      m_name(name),
      m_isInit(isInit)
{
    if (auto* call = dynamic_cast<ChaincodeCall*>(&stub))
    {
        call->LeaveOutShim();
    }
}

ShimMessage
ShimTransaction::Begin() const
{
    ProtobufWriter input;
    for (const auto& argument : m_stub.GetArgs())
    {
        input.Bytes(1, SharedBytes(argument));
    }
    return {m_isInit ? ShimType::INIT : ShimType::TRANSACTION,
            input.NonZero(3, m_isInit ? 1 : 0).Take(),
            m_stub.GetTxId(),
            m_stub.GetChannelId(),
            m_stub.GetSignedProposal()};
}

bool
ShimTransaction::Owns(const ShimMessage& message) const
{
    return message.txId == m_stub.GetTxId() && message.channel == m_stub.GetChannelId();
}

ShimMessage
ShimTransaction::Answer(const ShimMessage& request)
{
    try
    {
        auto payload = Handle(request.type, ShimFields(request.payload));
        return {ShimType::RESPONSE, std::move(payload), request.txId, request.channel};
    }
    catch (const ChaincodeError& error)
    {
        // A stub that words its errors as the Go shim gets them has named the request already.
        const auto& reason = error.GetMessage();
        const auto named = " failed: transaction ID: " + request.txId + ": ";
        const auto place = reason.find(named);
        return request.Refuse(place == std::string::npos ? reason
                                                         : reason.substr(place + named.size()));
    }
}

ChaincodeResponse
ShimTransaction::End(const ShimMessage& last)
{
    if (last.type == ShimType::ERROR)
    {
        return ChaincodeResponse::Error("error in simulation: transaction returned with failure: " +
                                        last.payload.ToString());
    }
    const ShimFields event(last.event);
    if (const auto name = event.GetText(3); !name.empty())
    {
        m_stub.SetEvent(name, event.GetText(4));
    }
    const ShimFields response(last.payload);
    return {static_cast<int32_t>(response.GetNumber(1)), response.GetText(2), response.GetText(3)};
}

SharedBytes
ShimTransaction::Handle(ShimType type, const ShimFields& request)
{
    const auto first = request.GetText(1); // a key, a query, or the id of one
    ChaincodeStub::StateQuery query;
    switch (type)
    {
    case ShimType::GET_STATE:
        return SharedBytes(Get(request.GetText(2), first));
    case ShimType::GET_STATE_MULTIPLE: {
        ProtobufWriter values;
        for (const auto& key : request.GetAll(1))
        {
            values.Bytes(1, SharedBytes(Get(request.GetText(2), key.ToString())));
        }
        return values.Take();
    }
    case ShimType::GET_PRIVATE_DATA_HASH:
        return SharedBytes(
            m_stub.GetPrivateDataHash(CheckCollection(request.GetText(2)), first).value_or(""));
    case ShimType::GET_STATE_METADATA:
        return GetMetadata(request.GetText(2), first);
    case ShimType::PUT_STATE:
    case ShimType::PUT_STATE_METADATA:
        Apply({type, first, request.GetText(3), request});
        return {};
    case ShimType::DEL_STATE:
    case ShimType::PURGE_PRIVATE_DATA:
        Apply({type, first, request.GetText(2), request});
        return {};
    case ShimType::WRITE_BATCH_STATE:
        ApplyBatch(request);
        return {};
    case ShimType::GET_STATE_BY_RANGE:
        query.start = first;
        query.end = request.GetText(2);
        query.collection = request.GetText(3);
        return BeginQuery(std::move(query), request.GetMessage(4));
    case ShimType::GET_QUERY_RESULT:
        query.rich = first;
        query.collection = request.GetText(2);
        return BeginQuery(std::move(query), request.GetMessage(3));
    case ShimType::GET_HISTORY_FOR_KEY: {
        const auto id = std::to_string(m_queries.size());
        m_queries.emplace(id, Query{nullptr, m_stub.GetHistoryForKey(first)});
        return GetResults(id);
    }
    case ShimType::QUERY_STATE_NEXT:
        return GetResults(first);
    case ShimType::QUERY_STATE_CLOSE:
        if (auto* own = FindQuery(first))
        {
            own->states ? own->states->Close() : own->history->Close();
            *own = {};
        }
        return ProtobufWriter().NonEmpty(3, SharedBytes(first)).Take();
    case ShimType::INVOKE_CHAINCODE:
        return Invoke(request);
    default:
        throw ChaincodeError("unknown operation type");
    }
}

std::string
ShimTransaction::Get(const std::string& collection, const std::string& key)
{
    return (collection.empty() ? m_stub.GetState(key)
                               : m_stub.GetPrivateData(CheckCollection(collection), key))
        .value_or("");
}

void
ShimTransaction::Apply(const Write& write)
{
    const auto& collection = CheckCollection(write.collection);
    switch (write.type)
    {
    case ShimType::PUT_STATE:
        return collection.empty()
                   ? m_stub.PutState(write.key, write.fields.GetText(2))
                   : m_stub.PutPrivateData(collection, write.key, write.fields.GetText(2));
    case ShimType::DEL_STATE:
        return collection.empty() ? m_stub.DelState(write.key)
                                  : m_stub.DelPrivateData(collection, write.key);
    case ShimType::PURGE_PRIVATE_DATA:
        if (collection.empty())
        {
            throw ChaincodeError("only applicable for private data");
        }
        return m_stub.PurgePrivateData(collection, write.key);
    case ShimType::PUT_STATE_METADATA: {
        const auto entry = write.fields.GetMessage(4);
        if (entry.GetText(1) != VALIDATION_PARAMETER)
        {
            throw ChaincodeError(std::string("only the metadata ") + VALIDATION_PARAMETER +
                                 " is simulated");
        }
        return m_stub.SetValidationParameter(collection, write.key, entry.GetText(2));
    }
    default:
        throw ChaincodeError("unknown operation type");
    }
}

void
ShimTransaction::ApplyBatch(const ShimFields& batch)
{
    m_stub.StartWriteBatch();
    try
    {
        for (const auto& bytes : batch.GetAll(1))
        {
            const ShimFields record(bytes); // its types have the numbers of the single requests
            const auto type = static_cast<ShimType>(record.GetNumber(5));
            Apply({type, record.GetText(1), record.GetText(3), record});
        }
    }
    catch (const ChaincodeError&)
    {
        m_stub.FinishWriteBatch();
        throw;
    }
    m_stub.FinishWriteBatch();
}

SharedBytes
ShimTransaction::GetMetadata(const std::string& collection, const std::string& key)
{
    const auto policy = m_stub.GetValidationParameter(CheckCollection(collection), key);
    const auto entry = ProtobufWriter()
                           .Bytes(1, SharedBytes(std::string_view(VALIDATION_PARAMETER)))
                           .Bytes(2, SharedBytes(policy))
                           .Take();
    return policy.empty() ? SharedBytes() : ProtobufWriter().Bytes(1, entry).Take();
}

SharedBytes
ShimTransaction::BeginQuery(ChaincodeStub::StateQuery query, const ShimFields& paging)
{
    if (CheckCollection(query.collection).empty()) // the peer has no pages of private data
    {
        query.pageSize = static_cast<int32_t>(paging.GetNumber(1));
        query.bookmark = paging.GetText(2);
    }
    auto page = m_stub.Query(query);
    const auto id = std::to_string(m_queries.size());
    m_queries.emplace(id, Query{std::move(page.results), nullptr});
    const auto metadata =
        ProtobufWriter().NonZero(1, page.count).NonEmpty(2, SharedBytes(page.bookmark)).Take();
    return GetResults(id, query.IsPaginated() ? &metadata : nullptr);
}

ShimTransaction::Query*
ShimTransaction::FindQuery(const std::string& id)
{
    const auto found = m_queries.find(id);
    const bool isOpen = found != m_queries.end() && (found->second.states || found->second.history);
    return isOpen ? &found->second : nullptr;
}

SharedBytes
ShimTransaction::GetResults(const std::string& id, const SharedBytes* metadata)
{
    auto* query = FindQuery(id);
    if (!query)
    {
        throw ChaincodeError("query iterator not found");
    }
    const auto hasMore = [query] {
        return query->states ? query->states->HasNext() : query->history->HasNext();
    };
    ProtobufWriter response;
    for (uint32_t count = 0;
         (metadata || count < ChaincodeContainer::RESULTS_PER_PAGE) && hasMore();
         ++count)
    {
        const auto result = query->states ? EncodeResult(m_name, query->states->Next())
                                          : EncodeResult(query->history->Next());
        response.Bytes(1, ProtobufWriter().Bytes(1, result).Take());
    }
    response.NonZero(2, hasMore() ? 1 : 0).Bytes(3, SharedBytes(id));
    return metadata ? response.NonEmpty(4, *metadata).Take() : response.Take();
}

SharedBytes
ShimTransaction::Invoke(const ShimFields& spec)
{
    std::vector<std::string> arguments;
    for (const auto& argument : spec.GetMessage(3).GetAll(1))
    {
        arguments.push_back(argument.ToString());
    }
    const auto response = m_stub.InvokeChaincode(spec.GetMessage(2).GetText(2), arguments);
    if (response.status == ChaincodeResponse::ERROR && response.message.empty() &&
        response.payload.starts_with("INVOKE_CHAINCODE failed: "))
    {
        throw ChaincodeError(response.payload); // the peer has refused
    }
    const auto encoded = ProtobufWriter()
                             .NonZero(1, response.status)
                             .NonEmpty(2, SharedBytes(response.message))
                             .NonEmpty(3, SharedBytes(response.payload))
                             .Take();
    return ShimMessage{ShimType::COMPLETED, encoded, m_stub.GetTxId(), m_stub.GetChannelId()}
        .Encode();
}

/// @return @p collection @throws ChaincodeError if it is one, and may not be used now
const std::string&
ShimTransaction::CheckCollection(const std::string& collection) const
{
    if (m_isInit && !collection.empty())
    {
        throw ChaincodeError("private data APIs are not allowed in chaincode Init()");
    }
    return collection;
}

} // namespace iotledger
} // namespace ns3
