/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_APPLICATION_H
#define BFT_APPLICATION_H

#include "fabric-smartbft.pb.h"

#include "ns3/nstime.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

using BftRequestId = std::string;

/// The oldest requests of a pool. Internal.
struct BftBatch
{
    std::vector<SharedBytes> requests;
    bool isFull{false};           //!< by count or by bytes
    std::vector<Time> arrivals{}; //!< of the requests, at the pool
};

/// A batch of requests that a leader proposes. Equal digests mean equal proposals. Internal.
struct BftProposal
{
    fabric::BftProposalFields fields;
    fabric::BftViewMetadata metadata; //!< all zero if it is malformed
    std::string digest; //!< SHA-256, in hexadecimal; of the payload through its hash in the header

    static std::shared_ptr<const BftProposal> Make(fabric::BftProposalFields fields);

    uint64_t GetSequence() const
    {
        return metadata.latest_sequence();
    }
};

using BftProposalPtr = std::shared_ptr<const BftProposal>;

/// A proposal with the signatures of a quorum. Internal.
struct BftDecision
{
    BftProposalPtr proposal;
    std::vector<fabric::BftSignature> signatures;
};

/// A record of the write-ahead log. A restart needs only the last one. Internal.
struct BftRecord
{
    enum class Kind
    {
        NONE,        //!< the log is empty
        PROPOSED,    //!< the node has accepted `proposal`
        PREPARED,    //!< and has signed it
        VIEW_CHANGE, //!< it has left `view`
        NEW_VIEW,    //!< it has entered `view`, after the decision `sequence`
    };

    Kind kind{Kind::NONE};
    uint64_t view{0};
    uint64_t sequence{0};
    BftProposalPtr proposal{};
    fabric::BftSignature signature{};
};

/**
 * @brief What SmartBFT needs of the program that it orders for. Internal.
 *
 * No method calls back into the node. Effects take place in the order of the calls: a message that
 * is sent after Save leaves when the record is on disk.
 *
 * Source: hyperledger-labs/SmartBFT at eb005eef, pkg/api/dependencies.go.
 */
class BftApplication
{
  public:
    virtual ~BftApplication() = default;

    virtual void Send(const std::vector<uint64_t>& to, const fabric::BftMessage& message) = 0;
    virtual void Forward(uint64_t leader, const SharedBytes& request) = 0;
    virtual void Save(const BftRecord& record) = 0;

    /// Makes a proposal of @p batch, or of its first requests.
    /// @param waited how long the oldest request has been in the pool
    virtual BftProposalPtr Assemble(const fabric::BftViewMetadata& metadata,
                                    BftBatch batch,
                                    Time waited) = 0;
    /// @return whether @p proposal may follow the last decision, and its requests are valid.
    virtual bool VerifyProposal(const BftProposal& proposal) = 0;
    virtual std::vector<BftRequestId> GetRequests(const BftProposal& proposal) = 0;

    virtual fabric::BftSignature SignProposal(const BftProposal& proposal) = 0;
    virtual bool VerifyVote(const fabric::BftSignature& signature, const BftProposal& proposal) = 0;
    virtual std::string Sign(const std::string& data) = 0;
    virtual bool Verify(uint64_t signer, const std::string& data, const std::string& signature) = 0;

    virtual void Deliver(const BftDecision& decision) = 0;

    /// Fetches missed decisions from other nodes, and later calls BftNode::HandleSynchronized.
    virtual void Synchronize() = 0;

    virtual void NotifyLeading(uint64_t view) = 0;
    virtual void NotifyComplaint(uint64_t nextView, const char* cause) = 0;
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_APPLICATION_H */
