/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SHIM_MESSAGE_H
#define SHIM_MESSAGE_H

#include "ns3/protobuf-coding.h"

#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief A message between a peer and a chaincode. Internal.
 *
 * Here and in all payloads, empty fields must be left out as proto3 does. Go's protobuf 1.3 decodes
 * a present, empty field as a slice that is not nil, so a contract would find every absent key.
 *
 * Source: hyperledger/fabric-protos v0.3.7, peer/chaincode_shim.proto, ChaincodeMessage.
 */
struct ShimMessage
{
    enum class Type : uint32_t
    {
        UNDEFINED = 0,
        REGISTER = 1,
        REGISTERED = 2,
        INIT = 3,
        READY = 4,
        TRANSACTION = 5,
        COMPLETED = 6,
        ERROR = 7,
        GET_STATE = 8,
        PUT_STATE = 9,
        DEL_STATE = 10,
        INVOKE_CHAINCODE = 11,
        RESPONSE = 13,
        GET_STATE_BY_RANGE = 14,
        GET_QUERY_RESULT = 15,
        QUERY_STATE_NEXT = 16,
        QUERY_STATE_CLOSE = 17,
        KEEPALIVE = 18,
        GET_HISTORY_FOR_KEY = 19,
        GET_STATE_METADATA = 20,
        PUT_STATE_METADATA = 21,
        GET_PRIVATE_DATA_HASH = 22,
        PURGE_PRIVATE_DATA = 23,
        WRITE_BATCH_STATE = 24,
        GET_STATE_MULTIPLE = 25,
    };

    Type type{Type::UNDEFINED};
    SharedBytes payload{};
    std::string txId{};
    std::string channel{};
    SharedBytes proposal{}; //!< a SignedProposal
    SharedBytes event{};    //!< a ChaincodeEvent

    static std::optional<ShimMessage> Decode(const SharedBytes& bytes); //!< none: it is malformed
    SharedBytes Encode() const;

    std::string GetTypeName() const; //!< such as GET_STATE; the number of an unknown type
    bool IsRequest() const;          //!< whether a chaincode sends it, and expects an answer

    /// @return the ERROR with which a peer answers this request (handler.go, HandleTransaction)
    ShimMessage Refuse(const std::string& reason) const;
};

/// The fields of a message's payload, by number. A missing one is empty or 0. Internal.
class ShimFields
{
  public:
    explicit ShimFields(const SharedBytes& message); //!< @throws ChaincodeError if it is malformed

    uint64_t GetNumber(uint32_t field) const;
    SharedBytes GetBytes(uint32_t field) const;
    std::string GetText(uint32_t field) const;
    ShimFields GetMessage(uint32_t field) const;
    std::vector<SharedBytes> GetAll(uint32_t field) const; //!< of a repeated field

  private:
    std::vector<ProtobufField> m_fields;
};

} // namespace iotledger
} // namespace ns3

#endif /* SHIM_MESSAGE_H */
