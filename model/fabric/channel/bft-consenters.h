/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_CONSENTERS_H
#define BFT_CONSENTERS_H

#include "ns3/nstime.h"
#include "ns3/raft-consenters.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// An entry of Orderer.ConsenterMapping (common/configuration.proto, Consenter).
/// @ingroup iot-ledger
struct BftConsenter
{
    uint32_t id{0}; //!< above 0; stands in a block's signatures in place of the certificate
    HostPort address;
    std::string mspId;
    SharedBytes identity;             //!< PEM of the certificate with which it signs
    SharedBytes clientTlsCertificate; //!< PEM
    SharedBytes serverTlsCertificate; //!< PEM
};

/**
 * @ingroup iot-ledger
 * @brief The options of SmartBFT.
 *
 * Source: hyperledger/fabric-protos v0.3, orderer/smartbft/configuration.proto (Options); defaults:
 * Hyperledger Fabric v3.1.4, internal/configtxgen/genesisconfig/config.go, which takes them from
 * SmartBFT's pkg/types/config.go.
 */
struct SmartBftOptions
{
    uint64_t requestBatchMaxCount{100};        //!< overridden by BatchSize.MaxMessageCount
    uint64_t requestBatchMaxBytes{10'485'760}; //!< [B] overridden by BatchSize.AbsoluteMaxBytes
    Time requestBatchMaxInterval{MilliSeconds(50)};
    uint64_t incomingMessageBufferSize{200}; //!< messages; not simulated
    uint64_t requestPoolSize{400};           //!< requests
    Time requestForwardTimeout{Seconds(2)};
    Time requestComplainTimeout{Seconds(20)};
    Time requestAutoRemoveTimeout{Minutes(3)};
    uint64_t requestMaxBytes{0}; //!< [B] 0: as many as a batch
    Time viewChangeResendInterval{Seconds(5)};
    Time viewChangeTimeout{Seconds(20)};
    Time leaderHeartbeatTimeout{Minutes(1)};
    uint64_t leaderHeartbeatCount{10}; //!< heartbeats per timeout
    Time collectTimeout{Seconds(1)};
    bool syncOnStart{false};
    bool speedUpViewChange{false};
};

/// @return f, the largest number of faulty orderers that @p orderers tolerate: n >= 3f + 1.
constexpr std::size_t
CountToleratedFaults(std::size_t orderers)
{
    return orderers == 0 ? 0 : (orderers - 1) / 3;
}

/// @return the size of a BFT quorum: any two have f + 1 orderers in common. Source: Hyperledger
/// Fabric v3.1.4, common/policies/bft.go (ComputeBFTQuorum).
constexpr std::size_t
CountBftQuorum(std::size_t orderers)
{
    return (orderers + CountToleratedFaults(orderers) + 2) / 2;
}

/// The orderers of a channel that does not use Raft, and the options of SmartBFT.
/// @ingroup iot-ledger
struct BftConsenters
{
    std::vector<BftConsenter> consenters;
    SmartBftOptions options;

    /// @return the consenter with this id; null if there is none.
    const BftConsenter* Find(uint64_t id) const
    {
        for (const auto& consenter : consenters)
        {
            if (consenter.id == id)
            {
                return &consenter;
            }
        }
        return nullptr;
    }

    /// @return the id of the consenter on @p host; 0 if there is none.
    uint32_t FindId(const std::string& host) const
    {
        for (const auto& consenter : consenters)
        {
            if (consenter.address.host == host)
            {
                return consenter.id;
            }
        }
        return 0;
    }
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_CONSENTERS_H */
