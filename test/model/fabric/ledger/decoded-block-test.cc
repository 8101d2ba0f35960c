/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/decoded-block.h"
#include "ns3/fabric-message.h"

#include <gtest/gtest.h>
#include <openssl/sha.h>
#include <string>

using namespace ns3::iotledger;

namespace
{

/// @return a block whose header has the hash of @p hashed, and whose envelope is @p envelope.
SharedBytes
EncodeBlockWith(const std::string& envelope, const std::string& hashed)
{
    std::string hash(SHA256_DIGEST_LENGTH, 0);
    SHA256(reinterpret_cast<const unsigned char*>(hashed.data()),
           hashed.size(),
           reinterpret_cast<unsigned char*>(hash.data()));
    fabric::Block block;
    block.mutable_header()->set_number(7);
    block.mutable_header()->set_data_hash(hash);
    block.mutable_data()->add_data(envelope);
    return EncodeMessage(block);
}

} // namespace

TEST(DecodedBlock, IsOneObjectForTheSameBytes)
{
    const auto first = DecodedBlock::Share(EncodeBlockWith("envelope", "envelope"));
    const auto second = DecodedBlock::Share(EncodeBlockWith("envelope", "envelope"));

    ASSERT_TRUE(first);
    EXPECT_EQ(first, second);
    EXPECT_EQ(first->GetNumber(), 7U);
}

// The cache hashes only the ends of long bytes.
TEST(DecodedBlock, AForgedBlockIsNoticedAfterTheRightOne)
{
    const std::string right(4000, 'a');
    auto forged = right;
    forged[2000] = 'b';

    const auto first = DecodedBlock::Share(EncodeBlockWith(right, right));
    ASSERT_TRUE(first->HasRightDataHash());

    EXPECT_FALSE(DecodedBlock::Share(EncodeBlockWith(forged, right))->HasRightDataHash());
    EXPECT_TRUE(first->HasRightDataHash());
}

TEST(DecodedBlock, EachLedgerStoresItsOwnVerdicts)
{
    const auto block = DecodedBlock::Share(EncodeBlockWith("envelope", "envelope"));
    const DecodedBlock::Outcome valid{{fabric::VALID}, "", {}};
    const DecodedBlock::Outcome conflicting{{fabric::MVCC_READ_CONFLICT}, "", {}};

    const auto first = block->Store(valid).bytes;

    EXPECT_NE(block->Store(conflicting).bytes, first);
    EXPECT_EQ(block->Store(valid).bytes, first);
}
