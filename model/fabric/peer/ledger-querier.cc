/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-querier.h"

#include "fabric-common.pb.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/chaincode-stub.h"
#include "ns3/fabric-message.h"
#include "ns3/protobuf-coding.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr std::array<std::string_view, 5> QSCC_FUNCTIONS{"GetChainInfo",
                                                         "GetBlockByNumber",
                                                         "GetBlockByHash",
                                                         "GetBlockByTxID",
                                                         "GetTransactionByID"};

ChaincodeContainer::Result
AnswerQuery(const SharedBytes& payload)
{
    ChaincodeContainer::Result result;
    result.status = ChaincodeResponse::OK;
    result.payload = payload;
    result.version = "syscc";
    return result;
}

ChaincodeContainer::Result
RefuseQuery(const std::string& message)
{
    auto result = AnswerQuery({});
    result.status = ChaincodeResponse::ERROR;
    result.message = message;
    return result;
}

/// @return @p argument for a message, which must be UTF-8: as hex unless it is printable ASCII.
std::string
QuoteArgument(const std::string& argument)
{
    const bool isText =
        std::all_of(argument.begin(), argument.end(), [](char c) { return c >= ' ' && c <= '~'; });
    return isText ? argument : SharedBytes(argument).ToHex();
}

ChaincodeContainer::Result
GetChainInfo(const FabricLedger& ledger)
{
    fabric::Block last;
    DecodeMessage(last, ledger.GetBlock(ledger.GetHeight() - 1));
    fabric::BlockchainInfo info;
    info.set_height(ledger.GetHeight());
    info.set_currentblockhash(ledger.GetLastHash().ToString());
    info.set_previousblockhash(last.header().previous_hash());
    return AnswerQuery(EncodeMessage(info));
}

ChaincodeContainer::Result
GetBlockByNumber(const FabricLedger& ledger, const std::string& text)
{
    uint64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || end != text.data() + text.size())
    {
        return RefuseQuery(Format(
            "Failed to parse block number with error strconv.ParseUint: parsing \"{}\": {}",
            QuoteArgument(text),
            error == std::errc::result_out_of_range ? "value out of range" : "invalid syntax"));
    }
    const auto block = ledger.GetBlock(number == UINT64_MAX ? ledger.GetHeight() - 1 : number);
    const auto name = std::to_string(number);
    return block.IsEmpty()
               ? RefuseQuery(Format(
                     "Failed to get block number {}, error no such block number [{}] in index",
                     name,
                     name))
               : AnswerQuery(block);
}

ChaincodeContainer::Result
GetBlockByHash(const FabricLedger& ledger, const std::string& hash)
{
    const auto number = ledger.GetBlocks().FindByHash(SharedBytes(hash));
    return number ? AnswerQuery(ledger.GetBlock(*number))
                  : RefuseQuery(Format(
                        "Failed to get block hash {}, error no such block hash [{}] in index",
                        QuoteArgument(hash),
                        SharedBytes(hash).ToHex()));
}

/// @param wantsBlock the whole block, instead of the transaction with its validation code
ChaincodeContainer::Result
GetByTransaction(const FabricLedger& ledger, const std::string& id, bool wantsBlock)
{
    const auto position = ledger.FindTransaction(id);
    if (!position)
    {
        return RefuseQuery(Format("{}{}, error no such transaction ID [{}] in index",
                                  wantsBlock ? "Failed to get block for txID "
                                             : "Failed to get transaction with id ",
                                  QuoteArgument(id),
                                  QuoteArgument(id)));
    }
    const auto bytes = ledger.GetBlock(position->block);
    if (wantsBlock)
    {
        return AnswerQuery(bytes);
    }
    fabric::Block block;
    DecodeMessage(block, bytes);
    const SharedBytes envelope(block.data().data(static_cast<int>(position->transaction)));
    return AnswerQuery(ProtobufWriter().Bytes(1, envelope).NonZero(2, position->code).Take());
}

} // namespace

ChaincodeContainer::Result
QueryLedger(const PeerRuntime& runtime,
            const Endorser::Channels& channels,
            const std::vector<std::string>& arguments,
            const SignedBytes& proposal,
            Time& cost)
{
    if (arguments.size() < 2)
    {
        return RefuseQuery(Format("Incorrect number of arguments, {}", arguments.size()));
    }
    const auto function = QuoteArgument(arguments[0]);
    if (function != "GetChainInfo" && arguments.size() < 3)
    {
        return RefuseQuery("missing 3rd argument for " + function);
    }
    const auto channel = channels.find(arguments[1]);
    if (channel == channels.end())
    {
        return RefuseQuery("Invalid chain ID, " + QuoteArgument(arguments[1]));
    }
    if (std::find(QSCC_FUNCTIONS.begin(), QSCC_FUNCTIONS.end(), function) == QSCC_FUNCTIONS.end())
    {
        return RefuseQuery("Requested function " + function + " not found.");
    }
    const auto verdict = channel->second->Authorize(proposal, "qscc/" + function);
    cost += verdict.cost;
    if (!verdict.identity)
    {
        return RefuseQuery(
            Format("access denied for [{}][{}]: [{}]", function, channel->first, verdict.error));
    }
    const auto& ledger = channel->second->kept.ledger;
    if (function == "GetChainInfo")
    {
        return GetChainInfo(ledger);
    }
    auto result = function == "GetBlockByNumber" ? GetBlockByNumber(ledger, arguments[2])
                  : function == "GetBlockByHash"
                      ? GetBlockByHash(ledger, arguments[2])
                      : GetByTransaction(ledger, arguments[2], function == "GetBlockByTxID");
    cost +=
        runtime.costs.readBlock + CostOfBytes(runtime.costs.blockByte, result.payload.GetSize());
    return result;
}

} // namespace iotledger
} // namespace ns3
