/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PROTOBUF_CODING_H
#define PROTOBUF_CODING_H

#include "ns3/byte-io.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * Reads and writes the fields of protobuf messages without copying what they hold. Internal.
 *
 * What protoc generates would store every block as a string of its own. Here the last field may
 * also end in virtual zeros.
 *
 *     message = *( number-field / bytes-field / fixed-field )
 *     number-field = tag varint               ; tag = field number * 8
 *     bytes-field  = tag varint *OCTET        ; tag = field number * 8 + 2, then the length
 *     fixed-field  = tag ( 8OCTET / 4OCTET )  ; tag = field number * 8 + 1 or 5; skipped
 *
 * Source: protobuf.dev/programming-guides/encoding.
 * Left out: groups, which proto3 does not have. A message with one is malformed.
 */

/// @return how many bytes @p value takes as a varint. Internal.
uint64_t GetVarintSize(uint64_t value);

/// Writes @p value as a varint. Internal.
void WriteVarint(ByteWriter& writer, uint64_t value);

/// @return the next varint of @p reader; none if there is no whole one. Internal.
std::optional<uint64_t> ReadVarint(ByteReader& reader);

/// Writes a message field by field. Internal.
class ProtobufWriter
{
  public:
    ProtobufWriter& Number(uint32_t field, uint64_t value);
    ProtobufWriter& NonZero(uint32_t field, uint64_t value); //!< proto3 leaves out zeros
    ProtobufWriter& Bytes(uint32_t field, const SharedBytes& value);

    /// For a single field of type bytes or string, which proto3 leaves out if it is empty. An empty
    /// message, or an empty item of a repeated field, is written.
    ProtobufWriter& NonEmpty(uint32_t field, const SharedBytes& value);

    SharedBytes Take();

  private:
    ByteWriter m_writer;
};

/// @return the fields of @p message, and behind them field @p number. It shares the storage of
/// @p value, so a block is not copied however deeply it is wrapped. Internal.
SharedBytes JoinProtoBytes(const SharedBytes& message, uint32_t number, const SharedBytes& value);

/// Appends field @p number, below 16: a message with @p parts as its field 1. Internal.
void AppendProtoRepeated(std::vector<uint8_t>& message,
                         uint32_t number,
                         const std::vector<SharedBytes>& parts);

/// A field of a message. Internal.
struct ProtobufField
{
    uint32_t number{0};
    std::optional<uint64_t> value; //!< none: the field holds bytes
    SharedBytes bytes;             //!< share storage with the message
    uint64_t begin{0};             //!< [B] where its tag is

    /// @return whether it is field @p wanted, and holds bytes.
    bool IsBytes(uint32_t wanted) const
    {
        return number == wanted && !value;
    }
};

/// @return the fields of @p message in order; none if it is malformed. Internal.
std::optional<std::vector<ProtobufField>> ReadProtobuf(const SharedBytes& message);

/// @return the bytes of each field 1 of @p message; empty if it is malformed. Internal.
std::vector<SharedBytes> ReadProtoRepeated(const SharedBytes& message);

/**
 * @name Single fields
 * A transaction of Fabric wraps its read-write set in eight messages; decoding each would copy it
 * eight times. These functions find one field where it lies.
 *
 * They must see the same as whoever decodes the message. A library takes the last of two fields
 * with one number, or merges the two, so a message with two is malformed here. A field of another
 * wire type than the wanted one is unknown to both.
 * @{
 */

/// @return the varint of field @p number of @p message; 0 if there is none, as in proto3.
/// None: the message is malformed, or has two.
std::optional<uint64_t> FindProtoNumber(std::string_view message, uint32_t number);

/// @return the bytes of the field that @p path leads to, through nested messages; empty if there is
/// none. None: a message on the path is malformed, or has two.
std::optional<std::string_view> FindProtoBytes(std::string_view message,
                                               std::initializer_list<uint32_t> path);

/// @return what FindProtoBytes() finds, in the storage of @p message.
std::optional<SharedBytes> ShareProtoBytes(const SharedBytes& message,
                                           std::initializer_list<uint32_t> path);

/** @} */

} // namespace iotledger
} // namespace ns3

#endif /* PROTOBUF_CODING_H */
