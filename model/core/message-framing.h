/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MESSAGE_FRAMING_H
#define MESSAGE_FRAMING_H

#include "ns3/shared-bytes.h"

#include <cstddef>
#include <cstdint>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Tells where a message ends in a byte stream, from its first bytes.
 *
 * Each protocol has its own subclass (MQTT's reads the remaining length in the fixed header).
 */
class MessageFraming
{
  public:
    enum class Verdict
    {
        INCOMPLETE, //!< more bytes are needed to know
        KNOWN,      //!< the length is known
        MALFORMED,  //!< these bytes cannot start a message
    };

    struct Extent
    {
        Verdict verdict;
        uint64_t size; //!< [B] of the whole message including its header, when KNOWN
    };

    virtual ~MessageFraming() = default;

    /// @return the length of a message as far as its first bytes, @p size of them at @p data, tell.
    virtual Extent Measure(const uint8_t* data, std::size_t size) const = 0;

    /// @return [B] the most that Measure ever needs to see.
    virtual std::size_t GetHeaderLimit() const = 0;

    /// @return whether @p bytes are exactly one message.
    virtual bool IsOneMessage(const SharedBytes& bytes) const
    {
        // The head of the whole would be a copy of a payload that all its receivers share.
        const auto start = bytes.Slice(0, GetHeaderLimit());
        const auto extent = Measure(start.GetHead(), start.GetHeadSize());
        return extent.verdict == Verdict::KNOWN && extent.size == bytes.GetSize();
    }
};

/**
 * @ingroup iot-ledger
 * @brief Has a channel hand over bytes as they come, for an owner who finds the messages itself.
 *
 * So libnghttp2 finds the frames of HTTP/2, and a relay does not look for any.
 */
class StreamFraming : public MessageFraming
{
  public:
    static constexpr std::size_t MAX_PIECE = 65536; //!< [B]

    Extent Measure(const uint8_t* /* data */, std::size_t size) const override
    {
        return {size > 0 ? Verdict::KNOWN : Verdict::INCOMPLETE, size};
    }

    std::size_t GetHeaderLimit() const override
    {
        return MAX_PIECE;
    }
};

} // namespace iotledger
} // namespace ns3

#endif /* MESSAGE_FRAMING_H */
