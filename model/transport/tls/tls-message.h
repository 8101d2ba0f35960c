/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TLS_MESSAGE_H
#define TLS_MESSAGE_H

#include "ns3/byte-io.h"
#include "ns3/tls-protocol.h"

#include <optional>
#include <vector>

namespace ns3
{
namespace iotledger
{

// Handshake messages other than the hellos: RFC 8446, section 4, RFC 5246, section 7.4, RFC 8422,
// section 5, and RFC 5077, section 3.3. Internal.
//
//     message = type[1] length[3] body[length]

inline constexpr std::size_t TLS_MESSAGE_HEADER = 4; //!< [B]

/// The signature schemes that this module knows (RFC 8446, section 4.2.3).
inline constexpr uint16_t TLS_ECDSA_SECP256R1_SHA256 = 0x0403;
inline constexpr uint16_t TLS_RSA_PSS_RSAE_SHA256 = 0x0804;
inline constexpr uint16_t TLS_RSA_PKCS1_SHA256 = 0x0401;

struct TlsMessage
{
    TlsHandshakeType type;
    SharedBytes body;
};

/// A signature and its scheme.
struct TlsSignature
{
    uint16_t scheme;
    SharedBytes value;
};

/// A session ticket as it is sent.
struct TlsTicketMessage
{
    uint32_t lifetime; //!< [s]
    uint32_t ageAdd;   //!< TLS 1.3
    uint64_t nonce;    //!< TLS 1.3
    SharedBytes ticket;
};

SharedBytes EncodeTlsMessage(TlsHandshakeType type, const SharedBytes& body);
/// @return the message that @p bytes starts with; empty if it is not complete.
std::optional<TlsMessage> DecodeTlsMessage(const SharedBytes& bytes);

/// Appends the length of @p bytes, which takes @p lengthSize bytes, and then @p bytes.
void AppendTlsVector(ByteWriter& writer, std::size_t lengthSize, const SharedBytes& bytes);
/// Reads a length, which takes @p lengthSize bytes. @return the bytes behind it, as many as it
/// says.
SharedBytes ReadTlsVector(ByteReader& reader, std::size_t lengthSize);
/// @return the list of signature schemes that this module signs and verifies with, after its
/// length. @param first goes before the others; null: none
SharedBytes GetTlsSignatureSchemes(const MlDsa* first);

SharedBytes EncodeTlsEncryptedExtensions();
SharedBytes EncodeTlsCertificateRequest(TlsVersion version, const MlDsa* mlDsa);
SharedBytes EncodeTlsCertificate(TlsVersion version, const std::vector<SharedBytes>& chain);
SharedBytes EncodeTlsServerKeyExchange(TlsGroup group,
                                       const SharedBytes& keyShare,
                                       const TlsSignature& signature);
SharedBytes EncodeTlsClientKeyExchange(const SharedBytes& keyShare);
SharedBytes EncodeTlsCertificateVerify(const TlsSignature& signature);
SharedBytes EncodeTlsNewSessionTicket(TlsVersion version, const TlsTicketMessage& message);

// These functions decode the bodies of messages. They return empty if a body is malformed.

std::optional<std::vector<SharedBytes>> DecodeTlsCertificate(TlsVersion version,
                                                             const SharedBytes& body);
std::optional<TlsSignature> DecodeTlsServerKeyExchange(const SharedBytes& body);
std::optional<TlsSignature> DecodeTlsCertificateVerify(const SharedBytes& body);
std::optional<TlsTicketMessage> DecodeTlsNewSessionTicket(TlsVersion version,
                                                          const SharedBytes& body);

} // namespace iotledger
} // namespace ns3

#endif /* TLS_MESSAGE_H */
