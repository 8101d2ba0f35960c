/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHAINCODE_CONTAINER_H
#define CHAINCODE_CONTAINER_H

#include "ns3/chaincode.h"
#include "ns3/fabric-ledger.h"
#include "ns3/private-simulator.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct ChaincodeTransaction;

/// What a client may do with a private data collection.
struct CollectionAccess
{
    bool mayRead{false};
    bool mayWrite{false};
};

/// What passed between a peer and a chaincode during one call, which decides the call's cost.
struct ChaincodeCounts
{
    uint32_t gets{0};
    uint32_t puts{0};
    uint32_t deletes{0};
    uint32_t writeBatches{0}; //!< of puts and deletes that are not counted above
    uint32_t rangePages{0};   //!< of up to 100 results, or of a paginated query
    uint32_t rangeResults{0};
    uint32_t historyPages{0}; //!< of up to 100 results
    uint32_t closes{0};       //!< of iterators
    uint32_t calls{0};        //!< of other chaincodes
    uint64_t bytesIn{0};      //!< [B] of arguments, keys, values to chaincodes
    uint64_t bytesOut{0};     //!< [B] of keys, values, results from chaincodes

    /// @return how often the chaincode waited for an answer of the peer
    uint32_t GetRoundTrips() const;
};

/**
 * @ingroup iot-ledger
 * @brief The chaincodes installed on one peer for one channel. It executes proposals against the
 * channel's ledger.
 *
 * A chaincode can be called once its definition is committed: the namespace `_lifecycle` has the
 * key `namespaces/fields/NAME/Sequence`, which each call reads (see LifecycleChaincode).
 *
 * Source: Hyperledger Fabric v2.4.3, core/chaincode (handler.go, chaincode_support.go,
 * query_response_generator.go) and fabric-chaincode-go v2, shim (stub.go, handler.go).
 */
class ChaincodeContainer
{
  public:
    /// How many results of a query one message carries (core/chaincode/chaincode_support.go).
    static constexpr uint32_t RESULTS_PER_PAGE{100};

    /// How many results a query returns at most (sampleconfig/core.yaml,
    /// ledger.state.totalQueryLimit).
    static constexpr uint32_t QUERY_LIMIT{100'000};

    struct Proposal
    {
        std::string channel;
        std::string chaincode;
        std::vector<std::string> arguments; //!< the function's name first
        std::string txId;
        ChaincodeTimestamp timestamp;
        SharedBytes creator; //!< a SerializedIdentity
        std::map<std::string, std::string> transient;
        bool isInit{false};
        uint32_t writeBatch{1}; //!< most writes that the peer takes at once

        /// Tells whether the creator may use a resource, such as "peer/ChaincodeToChaincode". If it
        /// is null, the creator may use any.
        std::function<bool(const std::string& resource)> isAllowed;

        std::function<SharedBytes()> encode{}; //!< returns the SignedProposal; may be null

        /// Tells what the creator may do with a chaincode's collection; none if there is no such
        /// collection. If it is null, there are no collections.
        std::function<std::optional<CollectionAccess>(const std::string& chaincode,
                                                      const std::string& collection)>
            findAccess{};
        bool mayPurge{false}; //!< the peer's release can purge private data

        /// Changes a copy of this proposal into one for another channel of the peer. It returns the
        /// chaincodes of that channel, or null if the peer has not joined it. It may be null.
        std::function<const ChaincodeContainer*(const std::string& channel, Proposal& copy)>
            enter{};
    };

    struct Result
    {
        int32_t status{0};
        std::string message;
        SharedBytes payload;
        SharedBytes readWriteSet; //!< TxReadWriteSet
        SharedBytes event;        //!< ChaincodeEvent; empty: none was set
        std::string version;      //!< of the chaincode, for its ChaincodeID
        ChaincodeCounts counts;
        bool isFound{true}; //!< false: it could not be run; message says why
        bool hasUnrecordedReads{false}; //!< by a query that the read set does not cover
        PrivateSimulator::Results privateData;
    };

    /// @param ledger must outlive the container
    explicit ChaincodeContainer(const FabricLedger& ledger);

    void Install(const std::string& name,
                 const std::string& version,
                 std::shared_ptr<Chaincode> chaincode);

    Result Execute(const Proposal& proposal) const;

  private:
    friend class ChaincodeCall;

    ChaincodeTransaction Begin(const Proposal& proposal) const;

    struct Installed
    {
        std::string version;
        std::shared_ptr<Chaincode> chaincode;
    };

    const FabricLedger& m_ledger;
    std::map<std::string, Installed> m_chaincodes;
};

} // namespace iotledger
} // namespace ns3

#endif /* CHAINCODE_CONTAINER_H */
