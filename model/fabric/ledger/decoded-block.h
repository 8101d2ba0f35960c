/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DECODED_BLOCK_H
#define DECODED_BLOCK_H

#include "fabric-common.pb.h"
#include "mvcc-validator.h"

#include "ns3/ordered-envelope.h"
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

/**
 * @brief A block, with the results of the functions that depend on nothing but its bytes. Internal.
 *
 * All peers that receive the same bytes share one object, so that the simulator decodes, hashes and
 * stores a block once. A forged block has other bytes, and so an object of its own. What depends on
 * a peer's configuration or state is not here, nor is any simulated time.
 */
class DecodedBlock
{
  public:
    /// What a ledger needs of an envelope.
    struct Transaction
    {
        std::optional<EnvelopeHeader> header; //!< none: it cannot be read
        bool hasAction{false};
        std::optional<TxReadWrites> results{}; //!< none: there are none, or they cannot be decoded
    };

    /// What a ledger has made of the block.
    struct Outcome
    {
        std::vector<uint8_t> codes; //!< a TxValidationCode for each transaction
        std::string updates;        //!< StateUpdates::Encode
        SharedBytes lastCommitHash; //!< of the block before; empty: it has none
    };

    /// The block as a ledger stores it, with an Outcome in its metadata.
    struct Stored
    {
        SharedBytes bytes;
        SharedBytes commitHash; //!< empty: it has none
    };

    /// @return the block that is encoded in @p bytes; null if they are no block.
    static std::shared_ptr<const DecodedBlock> Share(const SharedBytes& bytes);

    /// @param bytes the encoding of @p block; empty if nobody asks for it
    DecodedBlock(fabric::Block block, SharedBytes bytes);

    DecodedBlock(const DecodedBlock&) = delete; // the transactions' headers point into the block
    DecodedBlock& operator=(const DecodedBlock&) = delete;

    const fabric::Block& Get() const;
    const SharedBytes& GetBytes() const; //!< in storage that all its users share
    uint64_t GetNumber() const;
    const SharedBytes& GetHeaderHash() const;

    /// @return the channel that its first envelope names; none if that cannot be read.
    const std::optional<std::string>& GetChannel() const;

    bool HasRightDataHash() const; //!< whether the header has the hash of the envelopes

    const std::vector<Transaction>& GetTransactions() const; //!< one for each envelope

    /// Source: Hyperledger Fabric v2.4.3, core/ledger/kvledger/kv_ledger.go (addBlockCommitHash).
    Stored Store(Outcome outcome) const;

  private:
    fabric::Block m_block;
    SharedBytes m_bytes;
    SharedBytes m_headerHash;
    std::optional<std::string> m_channel;
    std::vector<Transaction> m_transactions;
    mutable std::optional<bool> m_hasRightDataHash;             //!< none: nobody has asked
    mutable std::optional<std::pair<Outcome, Stored>> m_stored; //!< by the last ledger
};

} // namespace iotledger
} // namespace ns3

#endif /* DECODED_BLOCK_H */
