/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SHIM_TRANSACTION_H
#define SHIM_TRANSACTION_H

#include "shim-message.h"

#include "ns3/chaincode-stub.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The peer's side of one call of a real chaincode: it answers requests from a stub, and
 * knows no socket. Internal.
 *
 * Source: Hyperledger Fabric v3.1.4, core/chaincode/handler.go, query_response_generator.go and
 * chaincode_support.go; hyperledger/fabric-protos v0.3.7, peer/chaincode_shim.proto and
 * ledger/queryresult/kv_query_result.proto.
 * Left out: GET_STATE_MULTIPLE costs a round trip for each key, not one for all.
 */
class ShimTransaction
{
  public:
    /// @param stub and @p name of the chaincode must outlive this
    ShimTransaction(ChaincodeStub& stub, const std::string& name, bool isInit);

    ShimMessage Begin() const;                      //!< @return the INIT or the TRANSACTION
    bool Owns(const ShimMessage& message) const;    //!< whether it belongs to this transaction
    ShimMessage Answer(const ShimMessage& request); //!< @return a RESPONSE or an ERROR

    /// @param last a COMPLETED or an ERROR @throws ChaincodeError if it is malformed
    ChaincodeResponse End(const ShimMessage& last);

  private:
    /// A query that the chaincode has begun. At most one of the iterators is set.
    struct Query
    {
        ChaincodeStub::StateIterator states;
        ChaincodeStub::HistoryIterator history;
    };

    /// The parts of a PutState, a DelState, a PutStateMetadata or a WriteRecord.
    struct Write
    {
        ShimMessage::Type type;
        std::string key;
        std::string collection;
        const ShimFields& fields;
    };

    SharedBytes Handle(ShimMessage::Type type, const ShimFields& request);
    std::string Get(const std::string& collection, const std::string& key);
    void Apply(const Write& write);
    void ApplyBatch(const ShimFields& batch);
    SharedBytes GetMetadata(const std::string& collection, const std::string& key);
    SharedBytes BeginQuery(ChaincodeStub::StateQuery query, const ShimFields& paging);
    Query* FindQuery(const std::string& id);

    /// @param id of an open query @param metadata of a page, which is sent whole; null: none
    SharedBytes GetResults(const std::string& id, const SharedBytes* metadata = nullptr);

    SharedBytes Invoke(const ShimFields& spec);
    const std::string& CheckCollection(const std::string& collection) const;

    ChaincodeStub& m_stub;
    const std::string& m_name;
    bool m_isInit;
    std::map<std::string, Query> m_queries; //!< by id
};

} // namespace iotledger
} // namespace ns3

#endif /* SHIM_TRANSACTION_H */
