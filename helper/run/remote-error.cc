/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "remote-error.h"

#include <algorithm>
#include <initializer_list>
#include <optional>
#include <string_view>

namespace ns3
{
namespace iotledger
{
namespace
{

bool
MentionsAny(std::string_view text, std::initializer_list<std::string_view> phrases)
{
    return std::any_of(phrases.begin(), phrases.end(), [text](std::string_view phrase) {
        return text.find(phrase) != std::string_view::npos;
    });
}

/// @return where the next "; HOST:PORT: " begins, which precedes the error of another node
std::size_t
FindNextNodeError(std::string_view error)
{
    for (auto at = error.find("; "); at != std::string_view::npos; at = error.find("; ", at + 1))
    {
        const auto end = error.find(' ', at + 2);
        if (end == std::string_view::npos || error[end - 1] != ':')
        {
            continue;
        }
        const auto colon = error.find_last_not_of("0123456789", end - 2);
        if (colon > at + 2 && colon < end - 2 && error[colon] == ':')
        {
            return at;
        }
    }
    return std::string_view::npos;
}

/// @return MESSAGE of the first "chaincode response STATUS, MESSAGE". A peer that refuses a call of
/// the chaincode puts "CALL failed: transaction ID: ID: " before its reason, which is left out.
std::optional<std::string_view>
FindChaincodeMessage(std::string_view error)
{
    constexpr std::string_view RESPONSE = "chaincode response ";
    constexpr std::string_view REFUSAL = " failed: transaction ID: ";
    const auto response = error.find(RESPONSE);
    const auto comma = error.find(", ", response);
    if (comma == std::string_view::npos)
    {
        return std::nullopt;
    }
    auto message = error.substr(comma + 2);
    message = message.substr(0, FindNextNodeError(message));
    const auto word = std::min(message.find(' '), message.size());
    if (message.substr(word, REFUSAL.size()) == REFUSAL)
    {
        const auto id = message.find(": ", word + REFUSAL.size());
        message.remove_prefix(id == std::string_view::npos ? 0 : id + 2);
    }
    return message;
}

CauseCode
FindChaincodeCause(std::string_view message)
{
    if (MentionsAny(message,
                    {"not found in contract", "Contract not found", "Incorrect number of params"}))
    {
        return CauseCode::UNKNOWN_FUNCTION;
    }
    if (MentionsAny(message, {"not supported for leveldb"}))
    {
        return CauseCode::NO_RICH_QUERIES;
    }
    if (MentionsAny(message, {"error unmarshalling SignaturePolicyEnvelope"}))
    {
        return CauseCode::MALFORMED_KEY_POLICY;
    }
    if (MentionsAny(message, {"collection "}) &&
        MentionsAny(message, {" could not be found", " not defined"}))
    {
        return CauseCode::UNKNOWN_COLLECTION;
    }
    return CauseCode::CHAINCODE_ERROR;
}

CauseCode
FindNodeCause(std::string_view error)
{
    if (MentionsAny(error, {"Payloads do not match", "endorsements do not match"}))
    {
        return CauseCode::ENDORSEMENT_MISMATCH;
    }
    if (MentionsAny(error, {"timeout", "timed out", "deadline exceeded"}))
    {
        return CauseCode::CALL_TIMEOUT;
    }
    if (MentionsAny(error, {"exceeding concurrency limit"}))
    {
        return MentionsAny(error, {"/protos.Endorser"})  ? CauseCode::ENDORSER_LIMIT
               : MentionsAny(error, {"/protos.Deliver"}) ? CauseCode::DELIVER_LIMIT
                                                         : CauseCode::CONCURRENCY_LIMIT;
    }
    if (MentionsAny(error, {"is bigger than request max bytes"}))
    {
        return CauseCode::REQUEST_TOO_LARGE;
    }
    if (MentionsAny(error, {"bytes and exceeds maximum allowed"}))
    {
        return CauseCode::ENVELOPE_TOO_LARGE;
    }
    // A client that asks the endorsers itself gets a chaincode's message without its status.
    const CauseCode cause = FindChaincodeCause(error);
    return cause == CauseCode::CHAINCODE_ERROR ? CauseCode::NONE : cause;
}

} // namespace

RemoteError
ReadRemoteError(const std::string& error)
{
    if (const auto message = FindChaincodeMessage(error); message && !message->empty())
    {
        return {FindChaincodeCause(*message), std::string(*message)};
    }
    std::string_view last = error;
    for (auto at = FindNextNodeError(last); at != std::string_view::npos;
         at = FindNextNodeError(last))
    {
        last.remove_prefix(last.find(' ', at + 2) + 1);
    }
    return {FindNodeCause(error), std::string(last)};
}

} // namespace iotledger
} // namespace ns3
