/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHAINCODE_CALL_H
#define CHAINCODE_CALL_H

#include "ns3/chaincode-container.h"
#include "ns3/tx-simulator.h"

#include <functional>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class CouchState;

/// What the chaincodes that run within one transaction share. Internal.
struct ChaincodeTransaction
{
    const ChaincodeContainer& container;
    const ChaincodeContainer::Proposal& proposal;
    const FabricLedger& ledger;
    TxSimulator simulator;
    ChaincodeCounts counts;
    std::set<std::string> running; //!< NAME/CHANNEL of the chaincodes that have not returned yet
    bool hasUnrecordedReads{false};
    bool hasWritten{false};
    bool hasReadPage{false}; //!< by a paginated query
    bool hasQueriedPrivateData{false};
    PrivateSimulator privateData{ledger.GetState()};
    std::map<PrivateSimulator::Name, CollectionAccess> access{}; //!< of the collections so far
};

/// A chaincode throws this if the peer gets no response from it. what() is the peer's reason, such
/// as "error sending: chaincode stream terminated". Internal.
class ChaincodeUnreachable : public std::runtime_error
{
  public:
    using std::runtime_error::runtime_error;
};

/**
 * @brief The stub that a chaincode gets for one call. Internal.
 *
 * It counts one round trip for every request that the Go shim would send to its peer.
 */
class ChaincodeCall : public ChaincodeStub
{
  public:
    ChaincodeCall(ChaincodeTransaction& transaction,
                  const std::string& name,
                  const std::vector<std::string>& args);

    /**
     * Reads the definition, then runs the chaincode.
     *
     * @param failure receives the peer's reason if the chaincode could not be run at all
     * @throws ChaincodeUnreachable
     */
    ChaincodeResponse Run(bool isInit, std::string& failure);

    /// For a chaincode with a shim of its own: from now on, this plays only the peer. It reads the
    /// next page of a query when its first result is taken, and lets an empty key pass.
    void LeaveOutShim();

    SharedBytes GetEvent() const; //!< encoded ChaincodeEvent; empty: none was set

    const std::vector<std::string>& GetArgs() const override;
    std::optional<std::string> GetState(const std::string& key) override;
    void PutState(const std::string& key, std::string value) override;
    void DelState(const std::string& key) override;
    void StartWriteBatch() override;
    void FinishWriteBatch() override;
    HistoryIterator GetHistoryForKey(const std::string& key) override;
    const SharedBytes& GetCreator() const override;
    const std::string& GetTxId() const override;
    const std::string& GetChannelId() const override;
    ChaincodeTimestamp GetTxTimestamp() const override;
    const std::map<std::string, std::string>& GetTransient() const override;
    void SetEvent(const std::string& name, std::string payload) override;
    ChaincodeResponse InvokeChaincode(const std::string& name,
                                      const std::vector<std::string>& args) override;
    Page Query(const StateQuery& query) override;
    std::optional<std::string> GetPrivateData(const std::string& collection,
                                              const std::string& key) override;
    std::optional<std::string> GetPrivateDataHash(const std::string& collection,
                                                  const std::string& key) override;
    void PutPrivateData(const std::string& collection,
                        const std::string& key,
                        std::string value) override;
    void DelPrivateData(const std::string& collection, const std::string& key) override;
    void PurgePrivateData(const std::string& collection, const std::string& key) override;
    std::string GetValidationParameter(const std::string& collection,
                                       const std::string& key) override;
    void SetValidationParameter(const std::string& collection,
                                const std::string& key,
                                std::string policy) override;
    SharedBytes GetSignedProposal() const override;
    CallerIdentity GetCaller() const override;
    std::string EncodePolicy(const std::string& text) const override;
    std::string DescribePolicy(const std::string& policy) const override;

  private:
    /// Throws a ChaincodeError unless @p text can be sent to the peer.
    static void CheckEncoding(const std::string& text);

    bool IsDefined();
    void CountWrite(const std::string& key, uint32_t& single);

    /// Throws the peer's error. @param request type of the shim's message, such as PUT_STATE
    [[noreturn]] void FailRequest(const char* request, const std::string& reason) const;

    /// Every write begins with this. It throws if the transaction has to be read-only.
    void BeginWrite(const char* request);

    /// Every access to a collection begins with this. It reads the chaincode's definition, and
    /// throws unless the collection exists and the client has the permission @p needed, if that is
    /// not null.
    PrivateSimulator::Name OpenCollection(const char* request,
                                          const std::string& collection,
                                          bool CollectionAccess::*needed);
    void DeletePrivate(const std::string& collection, const std::string& key, bool isPurge);
    /// Every query in a collection begins with this. It makes the transaction read-only.
    void BeginPrivateQuery(const StateQuery& query);
    Page QueryPrivateRange(StateQuery query);

    Page QueryRange(const StateQuery& query);
    Page QueryRich(const StateQuery& query); //!< of the public state or of a collection

    CouchState* FindCouchDb() const; //!< @return null with LevelDB

    /// Fails a @p request with a key or a value that the state database cannot store.
    void CheckStorable(const char* request,
                       const std::string& key,
                       std::string_view value = {}) const;

    /// @return @p source, which with CouchDB also fetches the keys from @p start on, in batches
    /// @param name the namespace
    std::function<std::optional<KeyValue>()> FetchRange(
        const std::string& name,
        const std::string& start,
        const StateQuery& query,
        std::function<std::optional<KeyValue>()> source) const;

    /// @return what the peer sends of the results in @p source, and counts it: one page if @p query
    /// is paginated, else all, a message at a time. The caller adds the bookmark.
    Page SendResults(const StateQuery& query, std::function<std::optional<KeyValue>()> source);

    /// Runs a chaincode on another channel, and discards its reads and writes.
    ChaincodeResponse InvokeOnChannel(const std::string& channel,
                                      const std::string& name,
                                      const std::vector<std::string>& args,
                                      std::string& failure);

    ChaincodeTransaction& m_transaction;
    const std::string& m_name;
    const std::vector<std::string>& m_args;
    std::string m_eventName;
    std::string m_eventPayload;
    std::optional<std::set<std::string>> m_batch; //!< keys whose writes wait; none: writes are sent
    bool m_playsShim{true};
    bool m_isInit{false}; //!< of this call alone, not of the chaincodes that it calls
};

} // namespace iotledger
} // namespace ns3

#endif /* CHAINCODE_CALL_H */
