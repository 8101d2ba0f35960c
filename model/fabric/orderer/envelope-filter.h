/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ENVELOPE_FILTER_H
#define ENVELOPE_FILTER_H

#include "ns3/crypto.h"
#include "ns3/nstime.h"
#include "ns3/ordered-envelope.h"
#include "ns3/raft-consenters.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ConfigValidator;
class FabricSigner;
class MspManager;

/// Whether an envelope may be ordered, and in which form. @ingroup iot-ledger
struct EnvelopeVerdict
{
    uint32_t status{200}; //!< a common.Status: 200 if it may
    std::string info;     //!< why not
    SharedBytes envelope; //!< what to order: the same envelope, or the configuration that an update
                          //!< leads to
    uint64_t size{0};     //!< of its payload and signature [B]
    uint64_t sequence{0}; //!< of the configuration it was judged by
    Time cost;            //!< of making and verifying signatures

    bool IsAccepted() const;
    void RefuseIf(std::string error); //!< as a bad request, unless @p error is empty
};

/// @return the consenters that a ConfigEnvelope names; none if it is malformed.
std::optional<std::vector<RaftConsenter>> GetConsentersOfConfig(const SharedBytes& configEnvelope);

/**
 * @brief Judges what clients broadcast to a channel. Internal.
 *
 * An envelope must have a payload, be no larger than AbsoluteMaxBytes, come from a creator whose
 * certificate has not expired, and have a signature that meets /Channel/Writers; this is checked in
 * that order. The current configuration must also allow an update of the configuration, which may
 * change one consenter at most. The orderer turns it into a configuration, which it signs and to
 * which it applies the same checks.
 *
 * Source: Hyperledger Fabric v2.4.3, orderer/common/msgprocessor (standardchannel.go,
 * sizefilter.go, sigfilter.go, expiration.go), orderer/common/broadcast/broadcast.go
 * (ClassifyError) and orderer/consensus/etcdraft/validator.go. Left out: the maintenance filter,
 * which serves migration from Kafka.
 */
class EnvelopeFilter
{
  public:
    EnvelopeFilter(const ConfigValidator& config, MspManager& msps, const FabricSigner& signer);

    /// @param epoch now [s] since 1970-01-01 UTC
    EnvelopeVerdict ProcessNormal(const OrderedEnvelope& envelope, int64_t epoch);

    /// @param envelope a client's update of the configuration
    EnvelopeVerdict ProcessConfigUpdate(const OrderedEnvelope& envelope, int64_t epoch);

    /// @param envelope a configuration that was made from an update under an earlier configuration
    EnvelopeVerdict ProcessConfig(const OrderedEnvelope& envelope, int64_t epoch);

  private:
    /// Applies the rules that hold for every envelope. @return why it is refused; empty if it is
    /// not.
    std::string Judge(const OrderedEnvelope& envelope, int64_t epoch, EnvelopeVerdict& verdict);
    std::string CheckConsenters(const SharedBytes& configEnvelope) const;

    const ConfigValidator& m_config;
    MspManager& m_msps;
    const FabricSigner& m_signer;
};

} // namespace iotledger
} // namespace ns3

#endif /* ENVELOPE_FILTER_H */
