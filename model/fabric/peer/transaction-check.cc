/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "transaction-check.h"

#include "fabric-rwset.pb.h"

#include "ns3/block-hash.h"
#include "ns3/decoded-block.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-proposal.h"
#include "ns3/result-cache.h"
#include "ns3/written-keys.h"

#include <optional>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

SharedBytes
Share(const std::string& bytes)
{
    return SharedBytes(std::string_view(bytes));
}

/// The namespaces of a TxReadWriteSet.
struct Namespaces
{
    bool isRepeated{false}; //!< whether one occurs twice
    bool hasPoliciesOrCollections{false};
    std::set<std::string> written;
    std::vector<CheckedTransaction::Collection> collections; //!< that are written
};

/// Adds the collections of one namespace. @return whether they can be decoded
bool
ReadHashedWrites(const fabric::NsReadWriteSet& set, Namespaces& namespaces)
{
    for (const auto& entry : set.collection_hashed_rwset())
    {
        fabric::HashedRWSet hashed;
        if (!DecodeMessage(hashed, entry.hashed_rwset()))
        {
            return false;
        }
        CheckedTransaction::Collection collection{set.namespace_(),
                                                  entry.collection_name(),
                                                  entry.pvt_rwset_hash()};
        for (const auto& write : hashed.hashed_writes())
        {
            collection.keyHashes.push_back(write.key_hash());
            if (write.is_purge())
            {
                collection.purgedHashes.push_back(write.key_hash());
            }
        }
        for (const auto& write : hashed.metadata_writes())
        {
            collection.keyHashes.push_back(write.key_hash());
        }
        if (!collection.keyHashes.empty())
        {
            namespaces.written.insert(set.namespace_());
            namespaces.collections.push_back(std::move(collection));
        }
    }
    return true;
}

/// @return none if @p results cannot be decoded
std::optional<Namespaces>
ReadNamespaces(const std::string& results)
{
    fabric::TxReadWriteSet sets;
    if (!DecodeMessage(sets, results))
    {
        return std::nullopt;
    }
    Namespaces namespaces;
    std::set<std::string> seen;
    for (const auto& set : sets.ns_rwset())
    {
        fabric::KVRWSet kv;
        if (!DecodeMessage(kv, set.rwset()) || !ReadHashedWrites(set, namespaces))
        {
            return std::nullopt;
        }
        namespaces.isRepeated |= !seen.insert(set.namespace_()).second;
        const bool hasMore =
            !kv.metadata_writes().empty() || set.collection_hashed_rwset_size() > 0;
        namespaces.hasPoliciesOrCollections |= hasMore;
        if (!kv.writes().empty() || (hasMore && !ListWrittenKeys(set).empty()))
        {
            namespaces.written.insert(set.namespace_());
        }
    }
    return namespaces;
}

/// Checks the chaincodes that header and action name. @return a TxValidationCode, as below.
fabric::TxValidationCode
CheckChaincode(const fabric::ChaincodeHeaderExtension& extension,
               const fabric::ChaincodeAction& action)
{
    if (!extension.has_chaincode_id() || !action.has_chaincode_id())
    {
        return fabric::INVALID_OTHER_REASON;
    }
    const auto& name = extension.chaincode_id().name();
    const bool isWhole = !name.empty() && action.chaincode_id().name() == name &&
                         !action.chaincode_id().version().empty();
    return isWhole ? fabric::VALID : fabric::INVALID_CHAINCODE;
}

/// Checks what the endorsers signed (dispatcher.go, Dispatch).
fabric::TxValidationCode
CheckAction(const fabric::ChaincodeEndorsedAction& endorsed,
            const fabric::ChaincodeHeaderExtension& extension,
            CheckedTransaction& checked)
{
    const auto action = DecodeChaincodeAction(endorsed.proposal_response_payload());
    if (!action)
    {
        return fabric::BAD_RESPONSE_PAYLOAD;
    }
    auto namespaces = ReadNamespaces(action->results());
    if (!namespaces)
    {
        return fabric::BAD_RWSET;
    }
    if (const auto code = CheckChaincode(extension, *action); code != fabric::VALID)
    {
        return code;
    }
    checked.chaincode = extension.chaincode_id().name();
    fabric::ChaincodeEvent event;
    if (!action->events().empty() &&
        (!DecodeMessage(event, action->events()) || event.chaincode_id() != checked.chaincode))
    {
        return fabric::INVALID_OTHER_REASON;
    }
    if (namespaces->isRepeated)
    {
        return fabric::ILLEGAL_WRITESET;
    }
    checked.collections = std::move(namespaces->collections);
    checked.event = Share(action->events());
    checked.hasPoliciesOrCollections = namespaces->hasPoliciesOrCollections;
    namespaces->written.insert(checked.chaincode);
    checked.namespaces.assign(namespaces->written.begin(), namespaces->written.end());
    return fabric::VALID;
}

/// @return whether the header names a creator and a nonce (validateSignatureHeader).
bool
IsWhole(const fabric::SignatureHeader& header)
{
    return !header.creator().empty() && !header.nonce().empty();
}

/// Checks an endorser transaction (validateEndorserTransaction).
fabric::TxValidationCode
CheckEndorserTransaction(const fabric::Payload& payload,
                         const fabric::ChannelHeader& channel,
                         CheckedTransaction& checked)
{
    fabric::Transaction transaction;
    if (!DecodeMessage(transaction, payload.data()) || transaction.actions_size() != 1)
    {
        return fabric::INVALID_ENDORSER_TRANSACTION;
    }
    const auto& action = transaction.actions(0);
    fabric::SignatureHeader header;
    fabric::ChaincodeActionPayload actionPayload;
    fabric::ProposalResponsePayload response;
    if (!DecodeMessage(header, action.header()) || !IsWhole(header) ||
        !DecodeMessage(actionPayload, action.payload()) ||
        !DecodeMessage(response, actionPayload.action().proposal_response_payload()))
    {
        return fabric::INVALID_ENDORSER_TRANSACTION;
    }
    // chaincode_proposal_payload lacks the transient data, as the payload that was hashed did.
    if (response.proposal_hash() != Sha256({payload.header().channel_header(),
                                            action.header(),
                                            actionPayload.chaincode_proposal_payload()}))
    {
        return fabric::INVALID_ENDORSER_TRANSACTION;
    }
    fabric::ChaincodeHeaderExtension extension;
    if (!DecodeMessage(extension, channel.extension()))
    {
        return fabric::BAD_HEADER_EXTENSION;
    }
    const auto& endorsed = actionPayload.action();
    for (const auto& endorsement : endorsed.endorsements())
    {
        checked.endorsements.push_back(
            {Share(endorsement.endorser()),
             Share(endorsed.proposal_response_payload() + endorsement.endorser()),
             Share(endorsement.signature())});
    }
    return CheckAction(endorsed, extension, checked);
}

/// Checks the headers (validateCommonHeader).
fabric::TxValidationCode
CheckHeaders(const fabric::ChannelHeader& channel, const fabric::SignatureHeader& signature)
{
    const auto type = channel.type();
    const bool isKnown = type == fabric::ENDORSER_TRANSACTION || type == fabric::CONFIG ||
                         type == fabric::CONFIG_UPDATE;
    return isKnown && channel.epoch() == 0 && IsWhole(signature) ? fabric::VALID
                                                                 : fabric::BAD_COMMON_HEADER;
}

CheckedTransaction
CheckEnvelope(const std::string& bytes)
{
    CheckedTransaction checked;
    fabric::Envelope envelope;
    if (!DecodeMessage(envelope, bytes))
    {
        checked.code = fabric::INVALID_OTHER_REASON;
        return checked;
    }
    fabric::Payload payload;
    if (!DecodeMessage(payload, envelope.payload()))
    {
        checked.code = fabric::BAD_PAYLOAD;
        return checked;
    }
    fabric::ChannelHeader channel;
    fabric::SignatureHeader signature;
    if (!DecodeMessage(channel, payload.header().channel_header()) ||
        !DecodeMessage(signature, payload.header().signature_header()))
    {
        checked.code = fabric::BAD_COMMON_HEADER;
        return checked;
    }
    checked.code = CheckHeaders(channel, signature);
    checked.channel = channel.channel_id();
    checked.creator = {Share(signature.creator()),
                       Share(envelope.payload()),
                       Share(envelope.signature())};
    checked.isConfig = channel.type() == fabric::CONFIG;
    if (checked.isConfig)
    {
        checked.config = Share(payload.data());
    }
    if (checked.code != fabric::VALID || checked.isConfig)
    {
        return checked;
    }
    if (channel.type() != fabric::ENDORSER_TRANSACTION)
    {
        checked.laterCode = fabric::UNSUPPORTED_TX_PAYLOAD;
        return checked;
    }
    checked.transactionId = channel.tx_id();
    checked.laterCode =
        channel.tx_id() == ComputeTransactionId(signature.nonce(), signature.creator())
            ? CheckEndorserTransaction(payload, channel, checked)
            : fabric::BAD_PROPOSAL_TXID;
    return checked;
}

} // namespace

std::shared_ptr<const CheckedTransaction>
CheckTransaction(const std::string& envelope)
{
    constexpr std::size_t LIMIT = 16 << 20; // [B] blocks that peers get at about the same time
    static ResultCache<std::shared_ptr<const CheckedTransaction>> transactions(LIMIT);
    const auto* known = transactions.Find(envelope);
    return known ? *known
                 : transactions.Keep(
                       envelope,
                       std::make_shared<const CheckedTransaction>(CheckEnvelope(envelope)));
}

std::shared_ptr<const CheckedBlock>
CheckBlock(const DecodedBlock& block)
{
    constexpr std::size_t LIMIT = 16 << 20; // [B] blocks that peers get at about the same time
    static ResultCache<std::shared_ptr<const CheckedBlock>> blocks(LIMIT);
    if (const auto* known = blocks.Find(block.GetBytes()))
    {
        return *known;
    }
    auto checked = std::make_shared<CheckedBlock>();
    for (const auto& envelope : block.Get().data().data())
    {
        checked->push_back(CheckTransaction(envelope));
    }
    return blocks.Keep(block.GetBytes(), checked);
}

} // namespace iotledger
} // namespace ns3
