/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/operation-cost.h"

#include <gtest/gtest.h>

namespace ns3
{
namespace iotledger
{
namespace
{

OperationCost
FindOperationCost(const std::string& name,
                  const std::string& profile = "esp32",
                  const GivenCosts& given = {})
{
    return {name, std::make_shared<CryptoProfile>(CryptoProfile::Load(profile)), given};
}

/// @return why the profile esp32 has no such operation; empty if it has.
std::string
GetOperationRefusal(const std::string& name)
{
    try
    {
        FindOperationCost(name, "esp32", {{"puf", MicroSeconds(120)}});
    }
    catch (const UnknownOperation& error)
    {
        return error.what();
    }
    return "";
}

// wolfSSL's benchmark of an ESP32 hashes 15.234 MB/s; the profile adds 25 us for a call.
TEST(OperationCost, HashTakesSixtyFourBytesUnlessTheNameHasASize)
{
    const double perByte = 1 / (15.234 * 1024 * 1024);

    EXPECT_NEAR(FindOperationCost("sha-256").Draw(0.5).GetSeconds(), 25e-6 + 64 * perByte, 1e-8);
    EXPECT_NEAR(FindOperationCost("sha-256(1KB)").Draw(0.5).GetSeconds(),
                25e-6 + 1024 * perByte,
                1e-8);
}

TEST(OperationCost, KeyHas2048BitsUnlessTheNameHasASize)
{
    const Time plain = FindOperationCost("modexp").Draw(0.5);

    EXPECT_EQ(plain, FindOperationCost("modexp(2048)").Draw(0.5));
    EXPECT_EQ(8 * plain, FindOperationCost("modexp(4096)").Draw(0.5));
}

TEST(OperationCost, SizeMayBeInBits)
{
    const std::pair<const char*, const char*> cases[]{{"sha-256(1056bit)", "sha-256(132B)"},
                                                      {"sha-256(163 bits)", "sha-256(21)"},
                                                      {"modexp(1024 bits)", "modexp(1024)"}};
    for (const auto& [inBits, same] : cases)
    {
        EXPECT_EQ(FindOperationCost(inBits).Draw(0.5), FindOperationCost(same).Draw(0.5)) << inBits;
    }
    EXPECT_EQ(FindGivenCost("sha-256", {{"sha-256(512bit)", Time(1)}}), "sha-256(512bit)");
}

TEST(OperationCost, TimeOfAProfileHasItsSpread)
{
    const auto sign = FindOperationCost("ecdsa-p256-sign", "x86-server");

    EXPECT_EQ(sign.Draw(0.5), NanoSeconds(54'115));
    EXPECT_LT(sign.Draw(0.1), sign.Draw(0.5));
    EXPECT_GT(sign.Draw(0.9), sign.Draw(0.5));
}

TEST(OperationCost, GivenTimeIsConstantAndHoldsForEverySizeWithoutItsOwn)
{
    const GivenCosts given{{"sha-256", MilliSeconds(1)}, {"sha-256(1KB)", MilliSeconds(3)}};

    EXPECT_EQ(FindOperationCost("sha-256", "esp32", given).Draw(0.99), MilliSeconds(1));
    EXPECT_EQ(FindOperationCost("sha-256(2KB)", "esp32", given).Draw(0.01), MilliSeconds(1));
    EXPECT_EQ(FindOperationCost("sha-256(1KB)", "esp32", given).Draw(0.5), MilliSeconds(3));
}

TEST(OperationCost, EqualSizesAreOneOperation)
{
    const std::pair<const char*, const char*> cases[]{{"modexp(2048)", "modexp"},
                                                      {"sha-256(64B)", "sha-256"},
                                                      {"sha-256(1024B)", "sha-256(1KB)"},
                                                      {"sha-256(1024)", "sha-256(1 KB)"},
                                                      {"puf(1KB)", "puf(1024B)"}};
    for (const auto& [one, other] : cases)
    {
        EXPECT_EQ(FindGivenCost(one, {{other, Time(1)}}), other);
        EXPECT_EQ(FindOperationCost(other, "esp32", {{one, Time(1)}}).Draw(0.5), Time(1)) << one;
    }
}

TEST(OperationCost, GivenTimeWithASizeHoldsForNoOtherSize)
{
    const GivenCosts given{{"modexp(1024)", Time(1)}, {"puf(64B)", Time(1)}, {"Th(a)", Time(1)}};

    for (const char* name : {"modexp", "modexp(x)", "puf", "puf(64)", "Th(b)", "sha-256(64B)", ""})
    {
        EXPECT_EQ(FindGivenCost(name, given), "") << name;
    }
}

TEST(OperationCost, BareNameCoversTheSizesThatHaveNoEntry)
{
    const GivenCosts given{{"modexp", Time(1)}, {"modexp(2048)", Time(2)}};

    EXPECT_EQ(FindGivenCost("modexp", given), "modexp(2048)");
    EXPECT_EQ(FindGivenCost("modexp(2048)", given), "modexp(2048)");
    EXPECT_EQ(FindGivenCost("modexp(1024)", given), "modexp");
}

TEST(OperationCost, OfTwoEntriesWithOneSizeTheSameSpellingIsCharged)
{
    const GivenCosts given{{"sha-256(1024B)", Time(1)}, {"sha-256(1KB)", Time(2)}};

    EXPECT_EQ(FindGivenCost("sha-256(1KB)", given), "sha-256(1KB)");
    EXPECT_EQ(FindGivenCost("sha-256(1024B)", given), "sha-256(1024B)");
}

TEST(OperationCost, OwnCostReplacesTheGeneralOneOfItsSize)
{
    const GivenCosts general{{"sha-256", Time(1)},
                             {"sha-256(1KB)", Time(1)},
                             {"modexp(1024)", Time(1)},
                             {"modexp(2048)", Time(1)},
                             {"puf", Time(1)}};
    const GivenCosts own{{"sha-256(64B)", Time(2)},
                         {"sha-256(1024B)", Time(2)},
                         {"modexp", Time(2)},
                         {"puf", Time(2)}};

    const auto costs = OverrideGivenCosts(general, own);

    for (const char* name : {"sha-256", "sha-256(1KB)", "modexp", "modexp(2048)", "puf"})
    {
        EXPECT_EQ(costs.at(FindGivenCost(name, costs)), Time(2)) << name;
    }
    for (const char* name : {"sha-256(2KB)", "modexp(1024)"})
    {
        EXPECT_EQ(costs.at(FindGivenCost(name, costs)), Time(1)) << name;
    }
}

TEST(OperationCost, SuggestionIsTheComputedOperationThatMayBeMeant)
{
    const std::vector<std::string> computed{"ec-p256-add",
                                            "ec-p256-multiply",
                                            "modexp(3072)",
                                            "rsa-oaep-decrypt",
                                            "sha-256(1KB)",
                                            "sha-256(2KB)"};
    const std::pair<const char*, const char*> cases[]{{"ec-p256-mult", "ec-p256-multiply"},
                                                      {"EC_P256_ADD", "ec-p256-add"},
                                                      {"modxep", "modexp(3072)"},
                                                      {"modexp(1024)", "modexp(3072)"},
                                                      {"SHA256(2048B)", "sha-256(2KB)"},
                                                      {"rsa-oaep-encrypt", ""},
                                                      {"ec-p256-add", ""},
                                                      {"pairing", ""}};
    for (const auto& [unused, meant] : cases)
    {
        EXPECT_EQ(SuggestOperation(unused, computed), meant) << unused;
    }
    EXPECT_EQ(SuggestOperation("puf", {}), "");
}

TEST(OperationCost, OriginIsThatOfTheRow)
{
    EXPECT_EQ(FindOperationCost("sha-256", "x86-server").GetOrigin(), CostOrigin::MEASURED);
    EXPECT_EQ(FindOperationCost("ed25519-sign").GetOrigin(), CostOrigin::PUBLISHED);
    EXPECT_EQ(FindOperationCost("ec-p256-add").GetOrigin(), CostOrigin::ESTIMATED);
    EXPECT_EQ(FindOperationCost("rsa-oaep-decrypt(1536)", "x86-server").GetOrigin(),
              CostOrigin::ESTIMATED);
    EXPECT_EQ(FindOperationCost("puf", "esp32", {{"puf", Time(1)}}).GetOrigin(), CostOrigin::GIVEN);
}

TEST(OperationCost, BorrowedTimeIsAnEstimate)
{
    EXPECT_EQ(FindOperationCost("ed25519-sign", "nrf9160").GetOrigin(), CostOrigin::ESTIMATED);
}

TEST(OperationCost, RefusalSaysWhatIsValid)
{
    const std::pair<const char*, const char*> cases[]{
        {"sha256", "did you mean 'sha-256'?"},
        {"pairing", "known: puf, "},
        {"socket-write", "one of the profile esp32"},
        {"ml-dsa-87-sign", "one of the profile esp32"},
        {"ec-p256-add(1KB)", "ec-p256-add without a size"},
        {"sha-256()", "a size of up to 1GB"},
        {"sha-256(2GB)", "a size of up to 1GB"},
        {"sha-256(160b)", "(write 160bit or 160B)"},
        {"2 x sha256 + puf", R"((write { "sha-256": 2, "puf": 1 }))"},
        {"modexp(8192)", "a key size from 512 to 4096"}};
    for (const auto& [name, part] : cases)
    {
        const auto refusal = GetOperationRefusal(name);
        EXPECT_NE(refusal.find(part), std::string::npos) << name << ": " << refusal;
    }
}

} // namespace
} // namespace iotledger
} // namespace ns3
