/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SEEK_REQUEST_H
#define SEEK_REQUEST_H

#include "ns3/crypto.h"
#include "ns3/fabric-signer.h"
#include "ns3/nstime.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The blocks that a Deliver call asks an orderer or a peer for. Internal.
 *
 * Source: Hyperledger Fabric v2.4.3, common/deliver/deliver.go (deliverBlocks) and
 * common/ledger/blockledger/fileledger/impl.go (Iterator).
 */
struct SeekRequest
{
    static constexpr uint64_t NEWEST = UINT64_MAX; //!< stands for the newest block's number

    uint64_t next{0};            //!< number of the first block
    uint64_t stop{0};            //!< of the last one
    bool failsIfNotReady{false}; //!< rather than wait for a block
    bool isBestEffort{false};    //!< blocks are wanted even if the channel has no leader
    bool isFound{true};          //!< false: the first block lies beyond the next one to be written
    bool isForHeaders{false};    //!< HEADER_WITH_SIG: only configuration blocks need their data

    /// @param seekInfo an encoded SeekInfo @param height of the channel
    /// @return none if the request is malformed or contradicts itself
    static std::optional<SeekRequest> Read(const SharedBytes& seekInfo, uint64_t height);

    /**
     * @return the Envelope that asks for all blocks of @p channel, without an end
     * @param start number of the first one, or NEWEST; none: the next one written
     * @param clock since 1970
     */
    static Costed<SharedBytes> MakeEnvelope(const std::string& channel,
                                            std::optional<uint64_t> start,
                                            const FabricSigner& signer,
                                            Time clock,
                                            bool isForHeaders = false);

    /// @return the Envelope that asks for one block. @param number of the block; none: the newest
    static Costed<SharedBytes> MakeEnvelopeForOne(const std::string& channel,
                                                  std::optional<uint64_t> number,
                                                  const FabricSigner& signer,
                                                  Time clock);
};

} // namespace iotledger
} // namespace ns3

#endif /* SEEK_REQUEST_H */
