/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// The bytes are those of protobuf.dev/programming-guides/encoding, or follow its rules.

#include "ns3/protobuf-coding.h"

#include <gtest/gtest.h>
#include <set>
#include <string>

using namespace ns3::iotledger;
using namespace std::string_literals;

namespace
{

/// @return field 1: 150; field 2: "testing"; 3: four bytes; 4: eight bytes; 5: { field 1: "a" }.
std::string
MakeMessage()
{
    return "\x08\x96\x01\x12\x07testing\x1d"s + "1234" + '\x21' + "12345678" + "\x2a\x03\x0a\x01" +
           "a";
}

} // namespace

TEST(ProtobufCoding, ReadsNumbersAndBytesAndSkipsFixedFields)
{
    const auto message = MakeMessage();
    const auto fields = ReadProtobuf(SharedBytes(message)).value_or(std::vector<ProtobufField>());

    ASSERT_EQ(fields.size(), 3U);
    EXPECT_EQ(fields[0].value, 150U);
    EXPECT_FALSE(fields[0].IsBytes(1));
    EXPECT_EQ(fields[1].bytes.ToString(), "testing");
    EXPECT_EQ(fields[2].begin, 26U);
    EXPECT_EQ(FindProtoNumber(message, 1), 150U);
    EXPECT_EQ(FindProtoBytes(message, {5, 1}), "a");
    EXPECT_EQ(FindProtoBytes(message, {1}), "") << "of another wire type";
}

TEST(ProtobufCoding, RefusesAMessageThatIsCutWithinAField)
{
    const std::set<std::size_t> ends{0, 3, 12, 17, 26};
    const auto message = MakeMessage();
    for (std::size_t size = 0; size < message.size(); ++size)
    {
        const auto part = message.substr(0, size);
        EXPECT_EQ(ReadProtobuf(SharedBytes(part)).has_value(), ends.count(size) > 0) << size;
        EXPECT_EQ(FindProtoNumber(part, 1).has_value(), ends.count(size) > 0) << size;
    }
}

TEST(ProtobufCoding, WritesTheSameBytesInBothWaysAndKeepsZerosVirtual)
{
    const auto zeros = SharedBytes::Zeros(300);
    const auto written = ProtobufWriter().Bytes(2, zeros).Take();
    const auto fields = ReadProtobuf(written).value_or(std::vector<ProtobufField>());

    EXPECT_EQ(written.Slice(0, 3).ToHex(), "12ac02");
    EXPECT_EQ(JoinProtoBytes({}, 2, zeros), written);
    ASSERT_EQ(fields.size(), 1U);
    EXPECT_EQ(fields[0].bytes.GetZeroTail(), 300U);
}

TEST(ProtobufCoding, AJoinedFieldFollowsTheOthersAndKeepsItsStorage)
{
    const SharedBytes value(std::string_view("testing"));

    const auto inner = JoinProtoBytes(ProtobufWriter().Number(1, 150).Take(), 2, value);
    const auto outer = JoinProtoBytes({}, 16, inner);

    EXPECT_EQ(outer.Slice(8).GetHead(), value.GetHead());
    EXPECT_EQ(outer.ToString(), "\x82\x01\x0c\x08\x96\x01\x12\x07testing");
}

TEST(ProtobufCoding, ASharedFieldLiesInItsMessage)
{
    const SharedBytes message(MakeMessage());
    const auto zeros = SharedBytes::Zeros(300);

    EXPECT_EQ(ShareProtoBytes(message, {5, 1}).value_or(zeros).GetHead(), message.GetHead() + 30);
    EXPECT_EQ(ShareProtoBytes(message, {6}), SharedBytes());
    EXPECT_EQ(ShareProtoBytes({}, {6}), SharedBytes());
    EXPECT_EQ(ShareProtoBytes(JoinProtoBytes({}, 2, zeros), {2}), zeros);
    EXPECT_EQ(ShareProtoBytes(message.Slice(0, 30), {2}), std::nullopt);
    EXPECT_EQ(ShareProtoBytes(message.Join(message), {2}), std::nullopt);
}
