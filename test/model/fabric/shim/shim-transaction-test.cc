/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/chaincode-container.h"
#include "ns3/lifecycle-chaincode.h"
#include "ns3/shim-transaction.h"

#include <gtest/gtest.h>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

using ShimScript = std::function<ShimMessage(ShimTransaction& transaction)>;

/// @return what @p script returns within a call of Init.
ShimMessage
RunWithinInit(ShimScript script)
{
    struct Scripted : Chaincode
    {
        ChaincodeResponse Init(ChaincodeStub& stub) override
        {
            const std::string name = "cc";
            ShimTransaction transaction(stub, name, true);
            result = script(transaction);
            return {};
        }

        ChaincodeResponse Invoke(ChaincodeStub& /* stub */) override
        {
            return {};
        }

        ShimScript script;
        ShimMessage result;
    };

    const auto chaincode = std::make_shared<Scripted>();
    chaincode->script = std::move(script);
    const FabricLedger ledger;
    ChaincodeContainer container(ledger);
    container.Install(LifecycleChaincode::NAME, "", chaincode); // the one that needs no definition
    ChaincodeContainer::Proposal proposal;
    proposal.channel = "ch";
    proposal.chaincode = LifecycleChaincode::NAME;
    proposal.arguments = {"f"};
    proposal.txId = "tx";
    proposal.isInit = true;
    container.Execute(proposal);
    return chaincode->result;
}

ShimMessage
AskWithinInit(ShimMessage::Type type, std::string_view payload)
{
    return RunWithinInit([=](auto& transaction) {
        return transaction.Answer({type, SharedBytes(payload), "tx"});
    });
}

// fabric-protos, peer/chaincode_shim.proto: type 3, a ChaincodeInput with is_init, txid, channel.
TEST(ShimTransaction, InitIsSentAsSuch)
{
    const auto first = RunWithinInit([](auto& transaction) { return transaction.Begin(); });

    EXPECT_EQ(first.Encode().ToHex(), "08031a050a01661801220274783a026368");
}

// Fabric v3.1.4, core/chaincode/handler.go, HandleGetState.
TEST(ShimTransaction, InitMayReadThePublicStateOnly)
{
    using Type = ShimMessage::Type;

    EXPECT_EQ(AskWithinInit(Type::GET_STATE, "\x0a\x01k").type, Type::RESPONSE);
    EXPECT_EQ(AskWithinInit(Type::GET_STATE, "\x0a\x01k\x12\x01p").payload.ToString(),
              "GET_STATE failed: transaction ID: tx: private data APIs are not allowed in "
              "chaincode Init()");
}

TEST(ShimTransaction, TruncatedRequestIsAnsweredWithAnError)
{
    using Type = ShimMessage::Type;

    EXPECT_EQ(AskWithinInit(Type::PUT_STATE, "\x0a\x05k").type, Type::ERROR);
}

} // namespace
