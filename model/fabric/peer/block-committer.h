/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BLOCK_COMMITTER_H
#define BLOCK_COMMITTER_H

#include "block-validator.h"
#include "private-data-coordinator.h"

#include "ns3/decoded-block.h"
#include "ns3/fabric-ledger.h"
#include "ns3/nstime.h"
#include "ns3/shared-bytes.h"

#include <functional>
#include <memory>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
class PeerRuntime;

/**
 * @brief Takes the blocks from a channel's buffer one after the other, validates and commits them.
 * Internal.
 *
 * For each block it validates signatures and endorsements, decodes the transactions again to look
 * for private data, gathers that, and then validates the versions read. It writes the block file,
 * the index, the state (under its lock) and the history, each with a disk sync. Then it tells the
 * listeners, and goes on to the next block. As in a peer's log, neither the validation time nor the
 * commit time includes the decoding or the gathering.
 *
 * A block that cannot be committed halts the committer. After a malformed policy of a key, the peer
 * keeps running. It panics after an invalid configuration, a value that CouchDB refuses, or a block
 * that does not name the hash of the last one. In a release that checks this hash on arrival, the
 * committer refuses the block instead, and waits for another one of that number.
 *
 * Source: Hyperledger Fabric v2.4.3, gossip/state/state.go (deliverPayloads),
 * gossip/privdata/coordinator.go (StoreBlock, getTxPvtdataInfoFromBlock),
 * core/ledger/kvledger/kv_ledger.go (commit), common/ledger/blkstorage/blockfile_mgr.go (addBlock,
 * the previous hash).
 * Left out: deliverPayloads unmarshals the block, which only copies its envelopes.
 */
class BlockCommitter
{
  public:
    BlockCommitter(const PeerRuntime& runtime, PeerChannel& channel, PrivateDataPuller& puller);

    /// Begins with the next block if it has come and no other is being worked on.
    void Continue();

    /// Fires the trace sources of the block being worked on, once, if it is in the ledger. That
    /// happens by itself when its commit ends, but the block also survives a crash before then.
    void Report();

    bool IsHalted() const;

    ResourceLoad GetPrivateDataLoad() const; //!< see PrivateDataCoordinator::GetLoad

  private:
    void Validate(const SharedBytes& bytes);
    /// Refuses a block that does not follow the ledger's last one.
    void Refuse();
    void Halt(uint64_t block, CauseCode cause, const std::string& detail);
    void Decode(const std::vector<uint8_t>& codes);
    void GatherPrivateData();
    void Append();
    void SetCommitting(bool isCommitting); //!< tells CouchDB, whose limit this shows
    void WriteBlock();
    void Index();
    void WriteState();
    void WriteHistory();
    void Finish();

    /// @return the CPU time of a step of the commit. @param each of the block's transactions
    Time GetCost(Time fixed, Time each = Time()) const;

    const PeerRuntime& m_runtime;
    PeerChannel& m_channel;
    BlockValidator m_validator;
    PrivateDataCoordinator m_privateData;
    bool m_isBusy{false};
    bool m_isHalted{false}; //!< and busy for good
    std::shared_ptr<const DecodedBlock> m_block; //!< being worked on
    uint64_t m_bytes{0};                         //!< [B] of it
    int m_transactions{0};                       //!< in it
    std::vector<uint8_t> m_codes;
    FabricLedger::Commit m_commit;
    bool m_isUnreported{false}; //!< that commit
    Time m_stageBegan; //!< the validation, and then the commit
    Time m_validation; //!< how long it took
};

} // namespace iotledger
} // namespace ns3

#endif /* BLOCK_COMMITTER_H */
