/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MTP_MESSAGE_H
#define MTP_MESSAGE_H

#include "ns3/byte-io.h"
#include "ns3/hybrid-cipher.h"
#include "ns3/key-owner.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * The messages of the Message on Transmission Protocol (MTP), as payloads of MQTT PUBLISH.
 *
 * Source: T.-C. Hsu and H.-S. Lu, "Designing a secure and scalable service model using blockchain
 * and MQTT for IoT devices", WACV workshops 2024, sections 3.1, 4.1 and 5.1. The paper gives the
 * exchange, not its encoding; this one is binary, integers in network byte order:
 *
 *     owner    := u32: a device's number; with the highest bit set, a topic's
 *     sized    := size:u16 bytes
 *     entry    := owner key:sized
 *     hybrid   := wrapped:sized iv:sized tag:sized ciphertext      (the ciphertext is what remains)
 *     register := 1 entry
 *     keys     := 2 count:u32 entry*
 *     verify   := 3 sender:u32 operation:u32 entry
 *     answer   := 4 sender:u32 operation:u32 responder:u32 verdict:u8   (1: Check, 0: Error)
 *     data     := 5 sender:u32 operation:u32 owner hybrid
 *     prove    := 6 sender:u32 operation:u32 owner
 *     proof    := 7 sender:u32 operation:u32 owner size:u32 root:32 signature:sized
 *                   steps:u8 digest:32*
 *
 * Devices and topics are numbered from 1; operations by their sender, from 1. The verification of a
 * key and the data sent after it are one operation. Only DigestVerification uses prove and proof.
 */

/// A device makes its public key known to the broker. @ingroup iot-ledger
struct MtpRegister
{
    PublicKey key;
};

/// The broker makes keys known to devices. @ingroup iot-ledger
struct MtpKeys
{
    std::vector<PublicKey> keys;
};

/// A sender asks devices whether their copy of a key is the same as its own. @ingroup iot-ledger
struct MtpVerify
{
    uint32_t sender;
    uint32_t operation;
    PublicKey target;
};

/// A device answers a sender: Check (the copies agree) or Error. @ingroup iot-ledger
struct MtpAnswer
{
    uint32_t sender;
    uint32_t operation;
    uint32_t responder;
    bool check;
};

/// Encrypted data for one recipient, or one topic's subscribers. @ingroup iot-ledger
struct MtpData
{
    uint32_t sender;
    uint32_t operation;
    KeyOwner recipient;
    HybridSealed data;
};

/// A sender asks the broker to prove which key is an owner's. @ingroup iot-ledger
struct MtpProve
{
    uint32_t sender;
    uint32_t operation;
    KeyOwner owner;
};

/// The broker's proof: a signed tree head and a path to it (see KeyTree). @ingroup iot-ledger
struct MtpProof
{
    uint32_t sender;
    uint32_t operation;
    KeyOwner owner;
    uint32_t size;                 //!< leaves of the tree
    SharedBytes root;              //!< 32 B
    SharedBytes signature;         //!< of the tree head, see EncodeTreeHead
    std::vector<SharedBytes> path; //!< 32 B each, from the leaf up
};

/// Any MTP message. @ingroup iot-ledger
using MtpMessage =
    std::variant<MtpRegister, MtpKeys, MtpVerify, MtpAnswer, MtpData, MtpProve, MtpProof>;

/// @return the payload of @p message.
SharedBytes EncodeMtp(const MtpMessage& message);

/// @return the message that @p payload is, or nothing if it is none.
std::optional<MtpMessage> DecodeMtp(const SharedBytes& payload);

/// The operation that an MTP message belongs to, read from its first bytes. @ingroup iot-ledger
struct MtpHeading
{
    enum class Kind : uint8_t
    {
        REGISTER = 1,
        KEYS = 2,
        VERIFY = 3,
        ANSWER = 4,
        DATA = 5,
        PROVE = 6,
        PROOF = 7,
    };

    Kind kind;
    uint32_t first;  //!< register: owner; keys: count; all others: sender
    uint32_t second; //!< keys: the first owner; register: nothing; all others: operation
};

/// @return the heading of @p payload, or nothing if it is no MTP message.
inline std::optional<MtpHeading>
PeekMtp(const SharedBytes& payload)
{
    constexpr std::size_t LEAST_SIZE = 5; // [B] kind and an integer, as of no keys
    const auto kind = static_cast<MtpHeading::Kind>(payload.GetInteger<uint8_t>(0));
    if (payload.GetSize() < LEAST_SIZE || kind < MtpHeading::Kind::REGISTER ||
        kind > MtpHeading::Kind::PROOF)
    {
        return std::nullopt;
    }
    return MtpHeading{kind, payload.GetInteger<uint32_t>(1), payload.GetInteger<uint32_t>(5)};
}

// These write and read the fields "sized" and "hybrid", which SSCP has, too.
void WriteSized(ByteWriter& writer, const SharedBytes& bytes);
SharedBytes ReadSized(ByteReader& reader);
void WriteHybrid(ByteWriter& writer, const HybridSealed& data);
HybridSealed ReadHybrid(ByteReader& reader);

} // namespace iotledger
} // namespace ns3

#endif /* MTP_MESSAGE_H */
