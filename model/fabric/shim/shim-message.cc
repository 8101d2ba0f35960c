/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "shim-message.h"

#include "ns3/chaincode-stub.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <array>

namespace ns3
{
namespace iotledger
{

std::optional<ShimMessage>
ShimMessage::Decode(const SharedBytes& bytes)
{
    try
    {
        const ShimFields fields(bytes);
        return ShimMessage{static_cast<Type>(fields.GetNumber(1)),
                           fields.GetBytes(3),
                           fields.GetText(4),
                           fields.GetText(7),
                           fields.GetBytes(5),
                           fields.GetBytes(6)};
    }
    catch (const ChaincodeError&)
    {
        return std::nullopt;
    }
}

SharedBytes
ShimMessage::Encode() const
{
    return ProtobufWriter()
        .NonZero(1, static_cast<uint32_t>(type))
        .NonEmpty(3, payload)
        .NonEmpty(4, SharedBytes(txId))
        .NonEmpty(5, proposal)
        .NonEmpty(7, SharedBytes(channel))
        .Take();
}

std::string
ShimMessage::GetTypeName() const
{
    // clang-format off
    static constexpr std::array NAMES{
        "UNDEFINED", "REGISTER", "REGISTERED", "INIT", "READY", "TRANSACTION", "COMPLETED", "ERROR",
        "GET_STATE", "PUT_STATE", "DEL_STATE", "INVOKE_CHAINCODE", "12", "RESPONSE",
        "GET_STATE_BY_RANGE", "GET_QUERY_RESULT", "QUERY_STATE_NEXT", "QUERY_STATE_CLOSE",
        "KEEPALIVE", "GET_HISTORY_FOR_KEY", "GET_STATE_METADATA", "PUT_STATE_METADATA",
        "GET_PRIVATE_DATA_HASH", "PURGE_PRIVATE_DATA", "WRITE_BATCH_STATE", "GET_STATE_MULTIPLE"};
    // clang-format on
    const auto number = static_cast<uint32_t>(type);
    return number < NAMES.size() ? NAMES[number] : std::to_string(number);
}

bool
ShimMessage::IsRequest() const
{
    return (type >= Type::GET_STATE && type <= Type::INVOKE_CHAINCODE) ||
           (type >= Type::GET_STATE_BY_RANGE && type <= Type::GET_STATE_MULTIPLE &&
            type != Type::KEEPALIVE);
}

ShimMessage
ShimMessage::Refuse(const std::string& reason) const
{
    const auto text = Format("{} failed: transaction ID: {}: {}", GetTypeName(), txId, reason);
    return {Type::ERROR, SharedBytes(text), txId, channel};
}

ShimFields::ShimFields(const SharedBytes& message)
{
    auto fields = ReadProtobuf(message);
    if (!fields)
    {
        throw ChaincodeError("unmarshal failed: proto: cannot parse invalid wire-format data");
    }
    m_fields = std::move(*fields);
}

uint64_t
ShimFields::GetNumber(uint32_t field) const
{
    const auto last = std::find_if(m_fields.rbegin(), m_fields.rend(), [field](const auto& own) {
        return own.number == field && own.value;
    });
    return last == m_fields.rend() ? 0 : last->value.value_or(0);
}

SharedBytes
ShimFields::GetBytes(uint32_t field) const
{
    const auto last = std::find_if(m_fields.rbegin(), m_fields.rend(), [field](const auto& own) {
        return own.IsBytes(field);
    });
    return last == m_fields.rend() ? SharedBytes() : last->bytes;
}

std::string
ShimFields::GetText(uint32_t field) const
{
    return GetBytes(field).ToString();
}

ShimFields
ShimFields::GetMessage(uint32_t field) const
{
    return ShimFields(GetBytes(field));
}

std::vector<SharedBytes>
ShimFields::GetAll(uint32_t field) const
{
    std::vector<SharedBytes> all;
    for (const auto& own : m_fields)
    {
        if (own.IsBytes(field))
        {
            all.push_back(own.bytes);
        }
    }
    return all;
}

} // namespace iotledger
} // namespace ns3
