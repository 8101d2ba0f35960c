/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHAINCODE_STUB_H
#define CHAINCODE_STUB_H

#include "ns3/caller-identity.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <exception>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// What a chaincode answers. Source: fabric-chaincode-go v2, shim/response.go.
struct ChaincodeResponse
{
    static constexpr int32_t OK{200};
    static constexpr int32_t ERROR_THRESHOLD{400};
    static constexpr int32_t ERROR{500};

    int32_t status{OK};
    std::string message; //!< of an error
    std::string payload;

    static ChaincodeResponse Success(std::string payload = {});
    static ChaincodeResponse Error(std::string message);
};

/// Ends a chaincode's call with status 500 and a message. GetMessage() returns the whole message.
/// what() ends at the first zero byte, of which composite keys have some.
class ChaincodeError : public std::exception
{
  public:
    explicit ChaincodeError(std::string message);

    const std::string& GetMessage() const;
    const char* what() const noexcept override;

  private:
    std::string m_message;
};

/// Results of a query, fetched from the peer a page at a time.
template <typename T>
class ChaincodeIterator
{
  public:
    virtual ~ChaincodeIterator() = default;
    virtual bool HasNext() const = 0;
    virtual T Next() = 0;     //!< throws ChaincodeError after the last one
    virtual void Close() = 0; //!< tells the peer to end the query
};

/// A time since 1970-01-01T00:00:00Z, in the form of google.protobuf.Timestamp.
struct ChaincodeTimestamp
{
    int64_t seconds{0};
    int32_t nanoseconds{0};
};

/**
 * @ingroup iot-ledger
 * @brief Gives a chaincode access to the ledger, and to the proposal, during one call.
 *
 *     stub.PutState("sensor3", "21.5");
 *     const auto readings = stub.GetStateByRange("sensor1", "sensor9"); // without the new one
 *     while (readings->HasNext())
 *     {
 *         sum += std::stod(readings->Next().value);
 *     }
 *
 * Reads return the committed state, never the call's own writes. Where the Go shim returns an
 * error, the stub throws a ChaincodeError with the same message.
 *
 * Source: fabric-chaincode-go v2, shim/interfaces.go and shim/stub.go.
 *
 * The methods for pages, rich queries, private data and key-level endorsement throw a
 * ChaincodeError unless a derived class implements them, as the peer's stub does.
 */
class ChaincodeStub
{
  public:
    struct KeyValue
    {
        std::string key;
        std::string value;
    };

    struct KeyModification
    {
        std::string txId;
        std::string value; //!< empty if deleted
        ChaincodeTimestamp timestamp;
        bool isDelete{false};
    };

    using StateIterator = std::unique_ptr<ChaincodeIterator<KeyValue>>;
    using HistoryIterator = std::unique_ptr<ChaincodeIterator<KeyModification>>;

    /// A range query or a rich query, as the shim sends it to its peer.
    struct StateQuery
    {
        std::string collection;          //!< empty: the public state
        std::string start;               //!< of a range; it may be a composite key
        std::string end;                 //!< is not included; empty: the range has no end
        std::optional<std::string> rich; //!< a CouchDB query in JSON, in place of the range
        int32_t pageSize{0};             //!< 0: no pagination
        std::string bookmark;            //!< where the page begins; empty: it is the first

        bool IsPaginated() const; //!< @return whether it has a page size or a bookmark
    };

    /// The results of a query. Without pagination, only `results` is set.
    struct Page
    {
        StateIterator results;
        int32_t count{0};     //!< of the results
        std::string bookmark; //!< where the next page begins
    };

    virtual ~ChaincodeStub();

    virtual const std::vector<std::string>& GetArgs() const = 0; //!< the function's name first
    std::string GetFunction() const;                //!< empty if there are no arguments
    std::vector<std::string> GetParameters() const; //!< all arguments after the first

    virtual std::optional<std::string> GetState(const std::string& key) = 0;
    virtual void PutState(const std::string& key, std::string value) = 0;
    virtual void DelState(const std::string& key) = 0;

    /// From Fabric 3.1 on, gathers writes to send them to the peer many at a time: at the end of
    /// the call, or at FinishWriteBatch(). With an earlier peer it has no effect.
    virtual void StartWriteBatch();
    virtual void FinishWriteBatch();

    /// @return the keys from @p start up to, but not including, @p end, with their values. An empty
    /// @p start stands for the first key, an empty @p end for no end. Composite keys are left out.
    virtual StateIterator GetStateByRange(const std::string& start, const std::string& end);

    /// @return the composite keys of this type that begin with these attributes, with their values.
    virtual StateIterator GetStateByPartialCompositeKey(const std::string& objectType,
                                                        const std::vector<std::string>& attributes);

    /// @return all writes of a key, latest first.
    virtual HistoryIterator GetHistoryForKey(const std::string& key) = 0;

    virtual const SharedBytes& GetCreator() const = 0; //!< a SerializedIdentity
    virtual const std::string& GetTxId() const = 0;
    virtual const std::string& GetChannelId() const = 0;
    virtual ChaincodeTimestamp GetTxTimestamp() const = 0; //!< by the client's clock
    virtual const std::map<std::string, std::string>& GetTransient() const = 0;

    /// Sets the one event of the transaction; a later call replaces it.
    virtual void SetEvent(const std::string& name, std::string payload) = 0;

    /// Runs another chaincode within this transaction. If the peer refuses, the response has status
    /// 500 and the reason as its payload.
    /// @param name `NAME`, or `NAME/CHANNEL` for another channel of the peer. What a chaincode
    /// reads and writes on another channel is not part of the transaction.
    virtual ChaincodeResponse InvokeChaincode(const std::string& name,
                                              const std::vector<std::string>& args) = 0;

    /// Sends @p query to the peer as it is. The other queries check their keys and call this.
    virtual Page Query(const StateQuery& query);

    /// As in Fabric, a transaction that reads a page may not write.
    Page GetStateByRangeWithPagination(const std::string& start,
                                       const std::string& end,
                                       int32_t pageSize,
                                       const std::string& bookmark);
    Page GetStateByPartialCompositeKeyWithPagination(const std::string& objectType,
                                                     const std::vector<std::string>& attributes,
                                                     int32_t pageSize,
                                                     const std::string& bookmark);

    /// @return the JSON values that match a CouchDB query, such as `{"selector": {"size": 5}}`.
    /// Validation does not repeat the query, so it does not detect phantom reads.
    StateIterator GetQueryResult(const std::string& query);
    Page GetQueryResultWithPagination(const std::string& query,
                                      int32_t pageSize,
                                      const std::string& bookmark);

    StateIterator GetPrivateDataByRange(const std::string& collection,
                                        const std::string& start,
                                        const std::string& end);
    StateIterator GetPrivateDataByPartialCompositeKey(const std::string& collection,
                                                      const std::string& objectType,
                                                      const std::vector<std::string>& attributes);
    StateIterator GetPrivateDataQueryResult(const std::string& collection,
                                            const std::string& query);

    /// A private data collection's values stay with its members' peers. Blocks contain hashes.
    virtual std::optional<std::string> GetPrivateData(const std::string& collection,
                                                      const std::string& key);
    /// @return the value's SHA-256, which a peer outside the collection knows too
    virtual std::optional<std::string> GetPrivateDataHash(const std::string& collection,
                                                          const std::string& key);
    virtual void PutPrivateData(const std::string& collection,
                                const std::string& key,
                                std::string value);
    virtual void DelPrivateData(const std::string& collection, const std::string& key);
    /// Deletes a key together with its earlier values.
    virtual void PurgePrivateData(const std::string& collection, const std::string& key);

    /// @return the endorsement policy of a key, an encoded SignaturePolicyEnvelope; empty if it has
    /// none
    /// @param collection empty: the public state
    virtual std::string GetValidationParameter(const std::string& collection,
                                               const std::string& key);
    /// From the next transaction on, writes of @p key must meet @p policy instead of the
    /// chaincode's or the collection's policy.
    virtual void SetValidationParameter(const std::string& collection,
                                        const std::string& key,
                                        std::string policy);

    /// @return the encoded SignedProposal; empty unless a peer received one
    virtual SharedBytes GetSignedProposal() const;

    /// @return what the certificate in GetCreator() says of the client
    virtual CallerIdentity GetCaller() const;

    /// @return the validation parameter for a policy such as `AND('Org1MSP.peer', 'Org2MSP.peer')`
    virtual std::string EncodePolicy(const std::string& text) const;
    /// @return a validation parameter as such a text
    virtual std::string DescribePolicy(const std::string& policy) const;

    /// @return U+0000 type U+0000 attribute U+0000 …; throws if a part is not UTF-8 or holds
    /// U+0000 or U+10FFFF
    static std::string CreateCompositeKey(const std::string& objectType,
                                          const std::vector<std::string>& attributes);

    /// @return object type and attributes
    static std::pair<std::string, std::vector<std::string>> SplitCompositeKey(
        const std::string& key);
};

} // namespace iotledger
} // namespace ns3

#endif /* CHAINCODE_STUB_H */
