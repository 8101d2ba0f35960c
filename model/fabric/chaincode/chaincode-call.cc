/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-call.h"

#include "fabric-peer.pb.h"

#include "ns3/collection-config.h"
#include "ns3/couch-state.h"
#include "ns3/lifecycle-chaincode.h"
#include "ns3/signature-policy.h"
#include "ns3/text-format.h"
#include "ns3/utf8.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr const char* CHAINCODE_TO_CHAINCODE = "peer/ChaincodeToChaincode";

const std::string NO_TEXT = "string field contains invalid UTF-8";

/// @return whether @p text is UTF-8. A chaincode can send no other text to its peer, since protobuf
/// strings are UTF-8.
bool
IsText(const std::string& text)
{
    return GetUtf8Prefix(text) == text.size();
}

/**
 * @brief Both ends of a query between a chaincode and its peer. The peer collects results into
 * pages. The chaincode takes them one by one, and fetches the next page when it takes the last one.
 *
 * To learn whether there is another page, the peer reads one result more than fits on the page.
 *
 * Source: Hyperledger Fabric v2.4.3, core/chaincode/query_response_generator.go (pages);
 * fabric-chaincode-go v2, shim/stub.go, CommonIterator.
 */
template <typename T>
class PagedIterator : public ChaincodeIterator<T>
{
  public:
    using Source = std::function<std::optional<T>()>;
    using Fetched = std::function<void(const std::vector<T>& page)>;

    /// @param source returns the peer's next result, or none after the last one
    /// @param fetched is called with each page that goes to the chaincode
    /// @param closed is called when the chaincode closes the iterator
    /// @param prefetches false: a page is fetched only when its first result is taken
    /// @param limit of all results, if they go in one message; 0: they go a page at a time
    PagedIterator(Source source,
                  Fetched fetched,
                  std::function<void()> closed,
                  bool prefetches,
                  uint32_t limit = 0)
        : m_source(std::move(source)),
          m_fetched(std::move(fetched)),
          m_closed(std::move(closed)),
          m_prefetches(prefetches),
          m_limit(limit > 0 ? limit : ChaincodeContainer::QUERY_LIMIT),
          m_pageSize(limit > 0 ? limit : ChaincodeContainer::RESULTS_PER_PAGE)
    {
        Fetch();
    }

    bool HasNext() const override
    {
        return m_position < m_page.size() || m_hasMore;
    }

    T Next() override
    {
        if (!HasNext())
        {
            throw ChaincodeError("no such key");
        }
        if (m_position == m_page.size())
        {
            Fetch();
        }
        auto result = std::move(m_page[m_position++]);
        if (m_prefetches && m_position == m_page.size() && m_hasMore)
        {
            Fetch();
        }
        return result;
    }

    void Close() override
    {
        m_closed();
    }

    uint32_t GetTotal() const //!< @return how many results the peer has read so far
    {
        return m_total;
    }

  private:
    void Fetch()
    {
        m_page = std::exchange(m_pending, {});
        m_position = 0;
        m_hasMore = false;
        while (m_total < m_limit)
        {
            auto result = m_source();
            if (!result)
            {
                break;
            }
            m_total++;
            if (m_page.size() == m_pageSize)
            {
                m_pending.push_back(std::move(*result));
                m_hasMore = true;
                break;
            }
            m_page.push_back(std::move(*result));
        }
        m_fetched(m_page);
    }

    Source m_source;
    Fetched m_fetched;
    std::function<void()> m_closed;
    bool m_prefetches;
    uint32_t m_limit;
    uint32_t m_pageSize;
    std::vector<T> m_page;    //!< the chaincode has them
    std::vector<T> m_pending; //!< the peer has read them ahead
    std::size_t m_position{0};
    uint32_t m_total{0};
    bool m_hasMore{false};
};

} // namespace

ChaincodeCall::ChaincodeCall(ChaincodeTransaction& transaction,
                             const std::string& name,
                             const std::vector<std::string>& args)
    : m_transaction(transaction),
      m_name(name),
      m_args(args)
{
}

ChaincodeResponse
ChaincodeCall::Run(bool isInit, std::string& failure)
{
    m_isInit = isInit;
    if (!IsDefined())
    {
        failure = "chaincode " + m_name + " not found";
        return {};
    }
    const auto installed = m_transaction.container.m_chaincodes.find(m_name);
    if (installed == m_transaction.container.m_chaincodes.end())
    {
        failure =
            "chaincode definition for '" + m_name + "' exists, but chaincode is not installed";
        return {};
    }
    const auto instance = m_name + "/" + GetChannelId();
    if (!m_transaction.running.insert(instance).second)
    {
        failure = Format("execute failed: txid: {}({}) exists", GetTxId(), GetChannelId());
        return {};
    }
    for (const auto& arg : m_args)
    {
        m_transaction.counts.bytesIn += arg.size();
    }
    ChaincodeResponse response;
    try
    {
        auto& chaincode = *installed->second.chaincode;
        response = isInit ? chaincode.Init(*this) : chaincode.Invoke(*this);
    }
    catch (const ChaincodeUnreachable&)
    {
        m_transaction.running.erase(instance);
        throw;
    }
    catch (const ChaincodeError& error)
    {
        response = ChaincodeResponse::Error(error.GetMessage());
    }
    catch (const std::exception& error) // of a library that the chaincode uses
    {
        response = ChaincodeResponse::Error(error.what());
    }
    if (!IsText(response.message)) // internal/handler.go of the shim
    {
        response = ChaincodeResponse::Error("failed to marshal response: " + NO_TEXT);
    }
    FinishWriteBatch();
    m_transaction.running.erase(instance);
    m_transaction.counts.bytesOut += response.message.size() + response.payload.size() +
                                     m_eventName.size() + m_eventPayload.size();
    return response;
}

void
ChaincodeCall::LeaveOutShim()
{
    m_playsShim = false;
}

SharedBytes
ChaincodeCall::GetEvent() const
{
    if (m_eventName.empty())
    {
        return SharedBytes();
    }
    fabric::ChaincodeEvent event;
    event.set_chaincode_id(m_name);
    event.set_tx_id(GetTxId());
    event.set_event_name(m_eventName);
    event.set_payload(m_eventPayload);
    return SharedBytes(event.SerializeAsString());
}

const std::vector<std::string>&
ChaincodeCall::GetArgs() const
{
    return m_args;
}

std::optional<std::string>
ChaincodeCall::GetState(const std::string& key)
{
    CheckEncoding(key);
    CheckStorable("GET_STATE", key);
    auto value = m_transaction.simulator.GetState(m_name, key);
    m_transaction.counts.gets++;
    m_transaction.counts.bytesOut += key.size();
    m_transaction.counts.bytesIn += value ? value->size() : 0;
    return value;
}

void
ChaincodeCall::PutState(const std::string& key, std::string value)
{
    if (key.empty() && m_playsShim)
    {
        throw ChaincodeError("key must not be an empty string");
    }
    CheckEncoding(key);
    BeginWrite("PUT_STATE");
    CheckStorable("PUT_STATE", key, value);
    CountWrite(key, m_transaction.counts.puts);
    m_transaction.counts.bytesOut += key.size() + value.size();
    m_transaction.simulator.PutState(m_name, key, std::move(value));
}

void
ChaincodeCall::DelState(const std::string& key)
{
    CheckEncoding(key);
    BeginWrite("DEL_STATE");
    CheckStorable("DEL_STATE", key);
    CountWrite(key, m_transaction.counts.deletes);
    m_transaction.counts.bytesOut += key.size();
    m_transaction.simulator.DeleteState(m_name, key);
}

std::optional<std::string>
ChaincodeCall::GetPrivateData(const std::string& collection, const std::string& key)
{
    CheckEncoding(key);
    const auto name = OpenCollection("GET_STATE", collection, &CollectionAccess::mayRead);
    CheckStorable("GET_STATE", key);
    std::string error;
    auto value = m_transaction.privateData.Get(name, key, error);
    m_transaction.counts.gets++;
    m_transaction.counts.bytesOut += key.size();
    m_transaction.counts.bytesIn += value ? value->size() : 0;
    if (!error.empty())
    {
        FailRequest("GET_STATE", error);
    }
    return value;
}

std::optional<std::string>
ChaincodeCall::GetPrivateDataHash(const std::string& collection, const std::string& key)
{
    CheckEncoding(key);
    const auto name = OpenCollection("GET_PRIVATE_DATA_HASH", collection, nullptr);
    const auto* hashed = m_transaction.privateData.GetHashed(name, key);
    m_transaction.counts.gets++;
    m_transaction.counts.bytesOut += key.size();
    m_transaction.counts.bytesIn += hashed ? hashed->value.size() : 0;
    return hashed ? std::make_optional(hashed->value) : std::nullopt;
}

void
ChaincodeCall::PutPrivateData(const std::string& collection,
                              const std::string& key,
                              std::string value)
{
    if (key.empty() && !collection.empty() && m_playsShim)
    {
        throw ChaincodeError("key must not be an empty string");
    }
    CheckEncoding(key);
    const auto name = OpenCollection("PUT_STATE", collection, &CollectionAccess::mayWrite);
    BeginWrite("PUT_STATE");
    CheckStorable("PUT_STATE", key, value);
    CountWrite(collection + '\xfe' + key, m_transaction.counts.puts);
    m_transaction.counts.bytesOut += key.size() + value.size();
    m_transaction.privateData.Put(name, key, std::move(value), false);
}

void
ChaincodeCall::DelPrivateData(const std::string& collection, const std::string& key)
{
    DeletePrivate(collection, key, false);
}

void
ChaincodeCall::PurgePrivateData(const std::string& collection, const std::string& key)
{
    DeletePrivate(collection, key, true);
}

std::string
ChaincodeCall::GetValidationParameter(const std::string& collection, const std::string& key)
{
    CheckEncoding(key);
    auto policy =
        collection.empty()
            ? m_transaction.simulator.GetPolicy(m_name, key)
            : m_transaction.privateData.GetPolicy(
                  OpenCollection("GET_STATE_METADATA", collection, &CollectionAccess::mayRead),
                  key);
    m_transaction.counts.gets++;
    m_transaction.counts.bytesOut += key.size();
    m_transaction.counts.bytesIn += policy.size();
    return policy;
}

void
ChaincodeCall::SetValidationParameter(const std::string& collection,
                                      const std::string& key,
                                      std::string policy)
{
    if (!collection.empty())
    {
        OpenCollection("PUT_STATE_METADATA", collection, &CollectionAccess::mayWrite);
    }
    CheckEncoding(key);
    BeginWrite("PUT_STATE_METADATA");
    // A batch has it in addition to the key's value.
    CountWrite(collection + '\xff' + key, m_transaction.counts.puts);
    m_transaction.counts.bytesOut += key.size() + policy.size();
    collection.empty()
        ? m_transaction.simulator.PutPolicy(m_name, key, std::move(policy))
        : m_transaction.privateData.PutPolicy({m_name, collection}, key, std::move(policy));
}

void
ChaincodeCall::StartWriteBatch()
{
    if (m_transaction.proposal.writeBatch > 1 && !m_batch)
    {
        m_batch.emplace();
    }
}

void
ChaincodeCall::FinishWriteBatch()
{
    const auto most = m_transaction.proposal.writeBatch;
    const auto writes = m_batch ? static_cast<uint32_t>(m_batch->size()) : 0;
    m_transaction.counts.writeBatches += (writes + most - 1) / most;
    m_batch.reset();
}

ChaincodeStub::Page
ChaincodeCall::Query(const StateQuery& query)
{
    m_transaction.hasUnrecordedReads |= query.rich || !query.collection.empty();
    for (const auto* text : {&query.start, &query.end, &query.bookmark})
    {
        CheckEncoding(*text);
    }
    if (query.IsPaginated() && query.collection.empty()) // a collection's queries have no pages
    {
        if (m_transaction.hasWritten) // tx_simulator.go, with its spelling
        {
            FailRequest(query.rich ? "GET_QUERY_RESULT" : "GET_STATE_BY_RANGE",
                        "txid [" + GetTxId() +
                            "]: unsuppored transaction. Paginated queries are "
                            "supported only in a read-only transaction");
        }
        m_transaction.hasReadPage = true;
    }
    if (!query.collection.empty())
    {
        BeginPrivateQuery(query);
    }
    if (query.rich)
    {
        return QueryRich(query);
    }
    return query.collection.empty() ? QueryRange(query) : QueryPrivateRange(query);
}

CallerIdentity
ChaincodeCall::GetCaller() const
{
    auto caller = CallerIdentity::Read(GetCreator());
    if (!caller)
    {
        throw ChaincodeError("failed to parse the certificate of the transaction's creator");
    }
    return std::move(*caller);
}

std::string
ChaincodeCall::EncodePolicy(const std::string& text) const
{
    try
    {
        return SignaturePolicy::Parse(text).Encode().ToString();
    }
    catch (const PolicyError& error)
    {
        throw ChaincodeError(Format("invalid policy [{}]: {}", text, error.what()));
    }
}

std::string
ChaincodeCall::DescribePolicy(const std::string& policy) const
{
    const auto decoded = SignaturePolicy::Decode(SharedBytes(policy));
    if (!decoded)
    {
        throw ChaincodeError("the validation parameter is not a signature policy");
    }
    return decoded->ToString();
}

SharedBytes
ChaincodeCall::GetSignedProposal() const
{
    const auto& encode = m_transaction.proposal.encode;
    return encode ? encode() : SharedBytes();
}

ChaincodeStub::HistoryIterator
ChaincodeCall::GetHistoryForKey(const std::string& key)
{
    CheckEncoding(key);
    auto& counts = m_transaction.counts;
    counts.bytesOut += key.size();
    if (!m_transaction.ledger.IsHistoryEnabled())
    {
        throw ChaincodeError("history database not enabled");
    }
    auto history = m_transaction.ledger.GetHistory(m_name, key);
    auto source = [history = std::move(history),
                   next = std::size_t{0}]() mutable -> std::optional<KeyModification> {
        if (next == history.size())
        {
            return std::nullopt;
        }
        auto& found = history[next++];
        return KeyModification{std::move(found.txId),
                               std::move(found.value),
                               {found.seconds, found.nanoseconds},
                               found.isDelete};
    };
    auto fetched = [&counts](const std::vector<KeyModification>& page) {
        counts.historyPages++;
        for (const auto& result : page)
        {
            counts.bytesIn += result.txId.size() + result.value.size();
        }
    };
    return std::make_unique<PagedIterator<KeyModification>>(
        std::move(source),
        fetched,
        [&counts] { counts.closes++; },
        m_playsShim);
}

const SharedBytes&
ChaincodeCall::GetCreator() const
{
    return m_transaction.proposal.creator;
}

const std::string&
ChaincodeCall::GetTxId() const
{
    return m_transaction.proposal.txId;
}

const std::string&
ChaincodeCall::GetChannelId() const
{
    return m_transaction.proposal.channel;
}

ChaincodeTimestamp
ChaincodeCall::GetTxTimestamp() const
{
    return m_transaction.proposal.timestamp;
}

const std::map<std::string, std::string>&
ChaincodeCall::GetTransient() const
{
    return m_transaction.proposal.transient;
}

void
ChaincodeCall::SetEvent(const std::string& name, std::string payload)
{
    if (name.empty())
    {
        throw ChaincodeError("event name can not be empty string");
    }
    CheckEncoding(name);
    m_eventName = name;
    m_eventPayload = std::move(payload);
}

ChaincodeResponse
ChaincodeCall::InvokeChaincode(const std::string& name, const std::vector<std::string>& args)
{
    m_transaction.counts.calls++;
    std::string failure;
    ChaincodeResponse response;
    const auto& isAllowed = m_transaction.proposal.isAllowed;
    // core/chaincode/handler.go, ParseName: NAME:VERSION/CHANNEL, where the version is ignored.
    const auto called = name.substr(0, name.find_first_of(":/"));
    const auto slash = name.find('/');
    const auto channel = slash == std::string::npos ? "" : name.substr(slash + 1);
    try
    {
        if (!channel.empty() && channel != GetChannelId())
        {
            response = InvokeOnChannel(channel, called, args, failure);
        }
        // core/chaincode/handler.go, checkACL: a caller without access learns nothing of the
        // chaincode.
        else if (called != LifecycleChaincode::NAME && isAllowed &&
                 !isAllowed(CHAINCODE_TO_CHAINCODE))
        {
            failure = std::string("failed evaluating policy on signed data for ") +
                      CHAINCODE_TO_CHAINCODE;
        }
        else
        {
            response = ChaincodeCall(m_transaction, called, args).Run(false, failure);
        }
    }
    catch (const ChaincodeUnreachable& error)
    {
        failure = std::string("execute failed: ") + error.what();
    }
    if (!failure.empty())
    {
        return {ChaincodeResponse::ERROR,
                {},
                Format("INVOKE_CHAINCODE failed: transaction ID: {}: {}", GetTxId(), failure)};
    }
    return response;
}

ChaincodeResponse
ChaincodeCall::InvokeOnChannel(const std::string& channel,
                               const std::string& name,
                               const std::vector<std::string>& args,
                               std::string& failure)
{
    auto proposal = m_transaction.proposal;
    const auto* other = proposal.enter ? m_transaction.proposal.enter(channel, proposal) : nullptr;
    if (!other)
    {
        failure = "failed to find ledger for channel: " + channel;
        return {};
    }
    if (proposal.isAllowed && !proposal.isAllowed(CHAINCODE_TO_CHAINCODE))
    {
        failure =
            std::string("failed evaluating policy on signed data for ") + CHAINCODE_TO_CHAINCODE;
        return {};
    }
    auto transaction = other->Begin(proposal);
    transaction.counts = m_transaction.counts;
    transaction.running = m_transaction.running;
    auto response = ChaincodeCall(transaction, name, args).Run(false, failure);
    m_transaction.counts = transaction.counts;
    return response;
}

void
ChaincodeCall::FailRequest(const char* request, const std::string& reason) const
{
    throw ChaincodeError(Format("{} failed: transaction ID: {}: {}", request, GetTxId(), reason));
}

void
ChaincodeCall::BeginWrite(const char* request)
{
    if (m_transaction.hasQueriedPrivateData)
    {
        FailRequest(request,
                    "txid [" + GetTxId() +
                        "]: unsuppored transaction. Transaction has already performed queries on "
                        "pvt data. Writes are not allowed");
    }
    if (m_transaction.hasReadPage) // tx_simulator.go, with its spelling
    {
        FailRequest(request,
                    "txid [" + GetTxId() +
                        "]: unsuppored transaction. Transaction has already "
                        "performed a paginated query. Writes are not allowed");
    }
    m_transaction.hasWritten = true;
}

void
ChaincodeCall::CheckEncoding(const std::string& text)
{
    if (!IsText(text))
    {
        throw ChaincodeError(NO_TEXT);
    }
}

/// @param single the count that grows if the write is sent by itself
void
ChaincodeCall::CountWrite(const std::string& key, uint32_t& single)
{
    if (m_batch)
    {
        m_batch->insert(key); // a later write of the key replaces it (batch.go of the shim)
    }
    else
    {
        single++;
    }
}

bool
ChaincodeCall::IsDefined()
{
    return m_name == LifecycleChaincode::NAME ||
           m_transaction.simulator.GetState(LifecycleChaincode::NAME,
                                            LifecycleChaincode::GetSequenceKey(m_name));
}

PrivateSimulator::Name
ChaincodeCall::OpenCollection(const char* request,
                              const std::string& collection,
                              bool CollectionAccess::*needed)
{
    if (collection.empty())
    {
        throw ChaincodeError("collection must not be an empty string");
    }
    CheckEncoding(collection);
    const auto& proposal = m_transaction.proposal;
    if (m_isInit)
    {
        FailRequest(request, "private data APIs are not allowed in chaincode Init()");
    }
    PrivateSimulator::Name name{m_name, collection};
    if (m_transaction.access.count(name) == 0)
    {
        for (const auto& key : LifecycleChaincode::GetDefinitionKeys(m_name))
        {
            m_transaction.simulator.GetState(LifecycleChaincode::NAME, key);
        }
        const auto found =
            proposal.findAccess ? proposal.findAccess(m_name, collection) : std::nullopt;
        if (!found) // the check of permissions notices it first, or else the ledger does
        {
            FailRequest(
                request,
                needed && !CollectionConfig::FindImplicitOwner(collection)
                    ? Format("collection {}/{}/{} could not be found",
                             GetChannelId(),
                             m_name,
                             collection)
                    : Format(
                          "collection [{}] not defined in the collection config for chaincode [{}]",
                          collection,
                          m_name));
        }
        m_transaction.access.emplace(name, *found);
    }
    if (needed && !(m_transaction.access.at(name).*needed))
    {
        FailRequest(request,
                    Format("tx creator does not have {} access permission on privatedata in "
                           "chaincodeName:{} collectionName: {}",
                           needed == &CollectionAccess::mayRead ? "read" : "write",
                           m_name,
                           collection));
    }
    m_transaction.counts.bytesOut += collection.size();
    return name;
}

void
ChaincodeCall::DeletePrivate(const std::string& collection, const std::string& key, bool isPurge)
{
    const auto* request = isPurge ? "PURGE_PRIVATE_DATA" : "DEL_STATE";
    CheckEncoding(key);
    if (isPurge && !m_transaction.proposal.mayPurge)
    {
        FailRequest(request,
                    "purge private data is not enabled, channel application capability of V2_5 or "
                    "later is required");
    }
    const auto name = OpenCollection(request, collection, &CollectionAccess::mayWrite);
    BeginWrite(request);
    CheckStorable(request, key);
    CountWrite(collection + '\xfe' + key, m_transaction.counts.deletes);
    m_transaction.counts.bytesOut += key.size();
    m_transaction.privateData.Put(name, key, {}, isPurge);
}

void
ChaincodeCall::BeginPrivateQuery(const StateQuery& query)
{
    const auto* request = query.rich ? "GET_QUERY_RESULT" : "GET_STATE_BY_RANGE";
    OpenCollection(request, query.collection, &CollectionAccess::mayRead);
    if (m_transaction.hasWritten)
    {
        FailRequest(request,
                    "txid [" + GetTxId() +
                        "]: unsuppored transaction. Queries on pvt data is supported only in a "
                        "read-only transaction");
    }
    m_transaction.hasQueriedPrivateData = true;
}

ChaincodeStub::Page
ChaincodeCall::QueryPrivateRange(StateQuery query)
{
    m_transaction.counts.bytesOut += query.start.size() + query.end.size();
    query.pageSize = 0;
    query.bookmark.clear();
    // It returns the values that this peer has, and adds nothing to the read set.
    auto range =
        m_transaction.ledger.GetState().FindRange(GetPrivateNamespace(m_name, query.collection),
                                                  query.start,
                                                  query.end);
    auto next = [range]() mutable -> std::optional<KeyValue> {
        if (range.begin == range.end)
        {
            return std::nullopt;
        }
        const auto& [key, entry] = *range.begin++->second;
        return KeyValue{key, entry.value};
    };
    const auto name = GetPrivateNamespace(m_name, query.collection);
    return SendResults(query, FetchRange(name, query.start, query, next));
}

ChaincodeStub::Page
ChaincodeCall::QueryRange(const StateQuery& query)
{
    m_transaction.counts.bytesOut += query.start.size() + query.end.size() + query.bookmark.size();
    const auto& start = query.bookmark.empty() ? query.start : query.bookmark;
    auto range = m_transaction.simulator.GetStateRange(m_name, start, query.end);
    auto source = FetchRange(m_name, start, query, [range]() mutable -> std::optional<KeyValue> {
        auto next = range.Next();
        return next ? std::make_optional(KeyValue{std::move(next->key), std::move(next->value)})
                    : std::nullopt;
    });
    auto page = SendResults(query, std::move(source));
    if (query.IsPaginated())
    {
        // The bookmark is the next key, which is not added to the read set (stateleveldb.go).
        auto rest = m_transaction.ledger.GetState().FindRange(m_name, start, query.end);
        std::advance(rest.begin, page.count);
        const auto& last = FindCouchDb() ? query.end : ""; // statecouchdb/couchdb.go, readDocRange
        page.bookmark = rest.begin == rest.end ? last : rest.begin->second->first;
    }
    return page;
}

ChaincodeStub::Page
ChaincodeCall::QueryRich(const StateQuery& query)
{
    CheckEncoding(*query.rich);
    m_transaction.counts.bytesOut += query.rich->size() + query.bookmark.size();
    const bool isPublic = query.collection.empty();
    const bool hasPages = isPublic && query.IsPaginated();
    auto* couchDb = FindCouchDb();
    if (!couchDb)
    {
        FailRequest("GET_QUERY_RESULT",
                    hasPages ? "ExecuteQueryWithMetadata not supported for leveldb"
                             : "ExecuteQuery not supported for leveldb");
    }
    const auto pages = hasPages ? query : StateQuery();
    std::shared_ptr<CouchState::Cursor> cursor;
    try
    {
        const auto name = isPublic ? m_name : GetPrivateNamespace(m_name, query.collection);
        cursor = couchDb->Query(name, *query.rich, pages.pageSize, pages.bookmark);
    }
    catch (const std::invalid_argument& error)
    {
        FailRequest("GET_QUERY_RESULT", error.what());
    }
    auto& simulator = m_transaction.simulator;
    auto page = SendResults(pages, [&simulator, name = m_name, cursor, isPublic] {
        auto next = cursor->next();
        if (next && isPublic) // query_executor.go: the results of a collection are not recorded
        {
            simulator.AddRead(name, next->key, next->value.version);
        }
        return next ? std::make_optional(
                          KeyValue{std::move(next->key), std::move(next->value.value)})
                    : std::nullopt;
    });
    page.bookmark = hasPages ? cursor->bookmark : "";
    return page;
}

CouchState*
ChaincodeCall::FindCouchDb() const
{
    auto* observer = m_transaction.ledger.GetState().GetObserver();
    return observer ? AS_COUCH_STATE(observer) : nullptr;
}

void
ChaincodeCall::CheckStorable(const char* request,
                             const std::string& key,
                             std::string_view value) const
{
    const auto* couchDb = FindCouchDb();
    if (const auto error = couchDb ? couchDb->Check(key, value) : ""; !error.empty())
    {
        FailRequest(request, error);
    }
}

std::function<std::optional<ChaincodeStub::KeyValue>()>
ChaincodeCall::FetchRange(const std::string& name,
                          const std::string& start,
                          const StateQuery& query,
                          std::function<std::optional<KeyValue>()> source) const
{
    auto* couchDb = FindCouchDb();
    if (!couchDb)
    {
        return source;
    }
    const auto range = m_transaction.ledger.GetState().FindRange(name, start, query.end);
    return [fetch = couchDb->OpenRange(range, query.pageSize), source = std::move(source)] {
        fetch();
        return source();
    };
}

ChaincodeStub::Page
ChaincodeCall::SendResults(const StateQuery& query, std::function<std::optional<KeyValue>()> source)
{
    auto& counts = m_transaction.counts;
    auto fetched = [&counts](const std::vector<KeyValue>& page) {
        counts.rangePages++;
        counts.rangeResults += page.size();
        for (const auto& result : page)
        {
            counts.bytesIn += result.key.size() + result.value.size();
        }
    };
    // handler.go, calculateTotalReturnLimit
    constexpr auto MOST = static_cast<int32_t>(ChaincodeContainer::QUERY_LIMIT);
    const auto limit = query.pageSize > 0 ? std::min(query.pageSize, MOST) : MOST;
    auto results = std::make_unique<PagedIterator<KeyValue>>(
        std::move(source),
        fetched,
        [&counts] { counts.closes++; },
        m_playsShim,
        query.IsPaginated() ? limit : 0);
    const auto count = query.IsPaginated() ? static_cast<int32_t>(results->GetTotal()) : 0;
    return {std::move(results), count, {}};
}

} // namespace iotledger
} // namespace ns3
