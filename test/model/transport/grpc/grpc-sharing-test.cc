/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/byte-io.h"
#include "ns3/frame-batch.h"
#include "ns3/grpc-message-reader.h"

#include <gtest/gtest.h>
#include <string>

using namespace ns3;
using namespace ns3::iotledger;

TEST(FrameBatch, HasCopiedAndSharedBytesInTheirOrder)
{
    const SharedBytes shared(std::string("shared"));
    FrameBatch batch;

    batch.Copy(SharedBytes(std::string("ab")));
    batch.Share(shared.WithZeros(1));
    batch.Copy(SharedBytes(std::string("c")).Join(shared));
    const auto bytes = batch.Take();

    EXPECT_EQ(bytes.Slice(2).GetFirstPiece().GetHead(), shared.GetHead());
    EXPECT_EQ(bytes.ToString(), std::string("abshared") + '\0' + "cshared");
    EXPECT_EQ(batch.GetSize(), 0U);
}

TEST(GrpcMessageReader, KeepsTheStorageOfConsecutiveSlicesOnly)
{
    const std::string text = "0123456789";
    const SharedBytes source(text);
    for (const uint64_t last : {2, 4, 6}) // where the third part begins; the second ends at 4
    {
        GrpcMessageReader reader;
        reader.Add(ByteWriter().U8(0).U32(7).Take());

        reader.Add(source.Slice(0, 2));
        reader.Add(source.Slice(2, 2));
        reader.Add(source.Slice(last, 3));

        const auto message = reader.Next().value_or(SharedBytes());
        EXPECT_EQ(message.ToString(), "0123" + text.substr(last, 3));
        EXPECT_EQ(message.GetHead() == source.GetHead(), last == 4);
    }
}
