/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BLOCK_INTAKE_H
#define BLOCK_INTAKE_H

#include "ns3/shared-bytes.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <set>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
class PeerRuntime;

/**
 * @brief Verifies the blocks that arrive for a channel, and puts them into its buffer. Internal.
 *
 * A block from the orderer's stream waits while the channel's buffer is full; one from gossip is
 * dropped if it is known or lies too far ahead.
 *
 * Source: Hyperledger Fabric v2.4.3, internal/pkg/peer/blocksprovider/blocksprovider.go;
 * gossip/gossip/channel/channel.go, lines 641-644; gossip/state/state.go (addPayload).
 */
class BlockIntake
{
  public:
    /// Called with each block that was verified, also if the buffer had it already.
    /// @param source pki-id of the peer that sent it; empty: an orderer
    using Accepted =
        std::function<void(uint64_t number, const SharedBytes& block, const std::string& source)>;

    /// Called for each block from an orderer.
    using Judged = std::function<void(bool isValid)>;

    BlockIntake(const PeerRuntime& runtime, PeerChannel& channel, Accepted accepted);

    /// Verifies a block and puts it into the buffer. @param block an encoded Block
    void AddFromOrderer(SharedBytes block, Judged judged);
    void AddFromGossip(uint64_t number, SharedBytes block, const std::string& source);

    uint64_t GetWaitingBytes() const; //!< [B] of blocks from orderers that wait to be verified

    /// @return whether it has a block from an orderer, whose stream waits meanwhile.
    bool IsBusy() const;

  private:
    /// Takes the next block that has come from an orderer.
    void TakeNext();
    void Verify(uint64_t claimed,
                const SharedBytes& received,
                const std::string& source,
                Judged judged);

    const PeerRuntime& m_runtime;
    PeerChannel& m_channel;
    Accepted m_accepted;
    std::deque<std::pair<SharedBytes, Judged>> m_waiting; //!< from orderers
    bool m_isBusy{false};
    std::set<uint64_t> m_verifying; //!< numbers of blocks from gossip
};

} // namespace iotledger
} // namespace ns3

#endif /* BLOCK_INTAKE_H */
