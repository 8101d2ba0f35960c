/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-call.h"

#include "fabric-peer.pb.h"

#include "ns3/lifecycle-chaincode.h"
#include "ns3/utf8.h"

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

// shim/stub.go: a range without a start begins behind the composite keys.
const std::string FIRST_SIMPLE_KEY = "\x01";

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
    PagedIterator(Source source, Fetched fetched, std::function<void()> closed)
        : m_source(std::move(source)),
          m_fetched(std::move(fetched)),
          m_closed(std::move(closed))
    {
        Fetch();
    }

    bool HasNext() const override
    {
        return m_position < m_page.size();
    }

    T Next() override
    {
        if (!HasNext())
        {
            throw ChaincodeError("no such key");
        }
        auto result = std::move(m_page[m_position++]);
        if (m_position == m_page.size() && m_hasMore)
        {
            Fetch();
        }
        return result;
    }

    void Close() override
    {
        m_closed();
    }

  private:
    void Fetch()
    {
        m_page = std::exchange(m_pending, {});
        m_position = 0;
        m_hasMore = false;
        while (m_total < ChaincodeContainer::QUERY_LIMIT)
        {
            auto result = m_source();
            if (!result)
            {
                break;
            }
            m_total++;
            if (m_page.size() == ChaincodeContainer::PAGE_SIZE)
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
    if (!m_transaction.running.insert(m_name).second)
    {
        failure = "execute failed: txid: " + GetTxId() + "(" + GetChannelId() + ") exists";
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
    m_transaction.running.erase(m_name);
    m_transaction.counts.bytesOut += response.message.size() + response.payload.size() +
                                     m_eventName.size() + m_eventPayload.size();
    return response;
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
    auto value = m_transaction.simulator.GetState(m_name, key);
    m_transaction.counts.gets++;
    m_transaction.counts.bytesOut += key.size();
    m_transaction.counts.bytesIn += value ? value->size() : 0;
    return value;
}

void
ChaincodeCall::PutState(const std::string& key, std::string value)
{
    if (key.empty())
    {
        throw ChaincodeError("key must not be an empty string");
    }
    CheckEncoding(key);
    CountWrite(key, m_transaction.counts.puts);
    m_transaction.counts.bytesOut += key.size() + value.size();
    m_transaction.simulator.PutState(m_name, key, std::move(value));
}

void
ChaincodeCall::DelState(const std::string& key)
{
    CheckEncoding(key);
    CountWrite(key, m_transaction.counts.deletes);
    m_transaction.counts.bytesOut += key.size();
    m_transaction.simulator.DeleteState(m_name, key);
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

ChaincodeStub::StateIterator
ChaincodeCall::GetStateByRange(const std::string& start, const std::string& end)
{
    const auto& first = start.empty() ? FIRST_SIMPLE_KEY : start;
    for (const auto* key : {&first, &end})
    {
        CheckEncoding(*key);
        if (!key->empty() && key->front() == '\0')
        {
            throw ChaincodeError("first character of the key [" + *key +
                                 "] contains a null character which is not allowed");
        }
    }
    return QueryRange(first, end);
}

ChaincodeStub::StateIterator
ChaincodeCall::GetStateByPartialCompositeKey(const std::string& objectType,
                                             const std::vector<std::string>& attributes)
{
    const auto start = CreateCompositeKey(objectType, attributes);
    return QueryRange(start, start + LAST_UTF8_CHARACTER);
}

ChaincodeStub::Page
ChaincodeCall::Query(const StateQuery& query)
{
    if (query.rich || query.pageSize != 0 || !query.collection.empty())
    {
        return ChaincodeStub::Query(query);
    }
    return {QueryRange(query.start, query.end), 0, {}};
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
    return std::make_unique<PagedIterator<KeyModification>>(std::move(source), fetched, [&counts] {
        counts.closes++;
    });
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
    // core/chaincode/handler.go, checkACL: a caller without access learns nothing of the chaincode.
    if (name != LifecycleChaincode::NAME && isAllowed && !isAllowed(CHAINCODE_TO_CHAINCODE))
    {
        failure =
            std::string("failed evaluating policy on signed data for ") + CHAINCODE_TO_CHAINCODE;
    }
    else
    {
        response = ChaincodeCall(m_transaction, name, args).Run(false, failure);
    }
    if (!failure.empty())
    {
        return {ChaincodeResponse::ERROR,
                {},
                "INVOKE_CHAINCODE failed: transaction ID: " + GetTxId() + ": " + failure};
    }
    return response;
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

ChaincodeStub::StateIterator
ChaincodeCall::QueryRange(const std::string& start, const std::string& end)
{
    auto& counts = m_transaction.counts;
    counts.bytesOut += start.size() + end.size();
    auto range = m_transaction.simulator.GetStateRange(m_name, start, end);
    auto source = [range]() mutable -> std::optional<KeyValue> {
        auto next = range.Next();
        return next ? std::make_optional(KeyValue{std::move(next->key), std::move(next->value)})
                    : std::nullopt;
    };
    auto fetched = [&counts](const std::vector<KeyValue>& page) {
        counts.rangePages++;
        counts.rangeResults += page.size();
        for (const auto& result : page)
        {
            counts.bytesIn += result.key.size() + result.value.size();
        }
    };
    return std::make_unique<PagedIterator<KeyValue>>(std::move(source), fetched, [&counts] {
        counts.closes++;
    });
}

} // namespace iotledger
} // namespace ns3
