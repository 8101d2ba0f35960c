/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ORDERED_ENVELOPE_H
#define ORDERED_ENVELOPE_H

#include "ns3/shared-bytes.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief An envelope with the parts that an orderer reads: its headers, and what was signed by
 * whom.
 *
 *     Envelope { 1: payload, 2: signature }        (common/common.proto)
 *     Payload  { 1: Header { 1: ChannelHeader, 2: SignatureHeader }, 2: data }
 *
 * An orderer orders the message that it decoded, not the bytes that it received
 * (orderer/consensus/etcdraft/blockcreator.go marshals what was unmarshalled). If an envelope has
 * two payloads, only the last one is left.
 */
struct OrderedEnvelope
{
    SharedBytes bytes;   //!< the whole envelope, as it is ordered
    SharedBytes payload; //!< what is signed
    SharedBytes signature;
    SharedBytes data;    //!< of the payload
    std::string channel; //!< channel header
    int32_t type{0};     //!< HeaderType of the channel header
    SharedBytes creator; //!< SerializedIdentity of the signature header

    /// @return none if @p bytes are no envelope with readable headers. An envelope without payload
    /// is taken, as one of no channel.
    static std::optional<OrderedEnvelope> Parse(SharedBytes bytes);

    /// @return the size that limits apply to, that of payload and signature [B]
    /// (orderer/common/blockcutter/blockcutter.go, messageSizeBytes).
    uint64_t GetSize() const;

    bool IsConfigUpdate() const; //!< a client asks for a new configuration
    bool IsConfig() const;       //!< an orderer has made the new configuration
};

/// What a ledger reads off a transaction's channel header; the bytes are the envelope's. Internal.
struct EnvelopeHeader
{
    int32_t type{0}; //!< a HeaderType
    std::string_view txId;
    std::string_view timestamp; //!< encoded
};

/// @return none: the header cannot be read
std::optional<EnvelopeHeader> ReadEnvelopeHeader(std::string_view envelope);

/// @return empty: the header cannot be read
std::string ReadTransactionId(const SharedBytes& envelope);

/// @return the encoded ChaincodeActionPayload of an endorser transaction with one action; empty:
/// there is none; none: malformed, or there are more
std::optional<std::string_view> FindActionPayload(std::string_view envelope);

/// @return the encoded TxReadWriteSet of an endorser transaction; none: malformed
std::optional<std::string_view> FindResults(std::string_view envelope);

} // namespace iotledger
} // namespace ns3

#endif /* ORDERED_ENVELOPE_H */
