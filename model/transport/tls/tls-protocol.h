/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TLS_PROTOCOL_H
#define TLS_PROTOCOL_H

#include "ns3/certificate-chain.h"
#include "ns3/nstime.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct MlKem;

// Numbers of TLS 1.3 (RFC 8446) and 1.2 (RFC 5246), as far as this module speaks them.

/// @ingroup iot-ledger
enum class TlsVersion : uint16_t
{
    TLS_1_2 = 0x0303,
    TLS_1_3 = 0x0304,
};

/// The bulk cipher and hash; in TLS 1.2 the key exchange is ECDHE. @ingroup iot-ledger
enum class TlsCipherSuite
{
    AES_128_GCM_SHA256,
    AES_256_GCM_SHA384,
};

/// The ephemeral key exchange: RFC 8446, section 4.2.7, and IANA, TLS Supported Groups. Those with
/// ML-KEM need TLS 1.3. @ingroup iot-ledger
enum class TlsGroup : uint16_t
{
    P256 = 0x0017,
    X25519 = 0x001d,
    ML_KEM_512 = 0x0200,
    ML_KEM_768 = 0x0201,
    ML_KEM_1024 = 0x0202,
    P256_ML_KEM_768 = 0x11eb,   //!< SecP256r1MLKEM768
    X25519_ML_KEM_768 = 0x11ec, //!< X25519MLKEM768
};

/// What a group is made of. A hybrid one has both parts, an unknown one none. @ingroup iot-ledger
struct TlsGroupParts
{
    std::optional<TlsGroup> curve;
    const MlKem* kem{nullptr};
};

/// RFC 8446, section 5.1. @ingroup iot-ledger
enum class TlsContent : uint8_t
{
    CHANGE_CIPHER_SPEC = 20,
    ALERT = 21,
    HANDSHAKE = 22,
    APPLICATION_DATA = 23,
};

/// RFC 8446, section 4, and RFC 5246, section 7.4. @ingroup iot-ledger
enum class TlsHandshakeType : uint8_t
{
    CLIENT_HELLO = 1,
    SERVER_HELLO = 2,
    NEW_SESSION_TICKET = 4,
    ENCRYPTED_EXTENSIONS = 8,
    CERTIFICATE = 11,
    SERVER_KEY_EXCHANGE = 12,
    CERTIFICATE_REQUEST = 13,
    SERVER_HELLO_DONE = 14,
    CERTIFICATE_VERIFY = 15,
    CLIENT_KEY_EXCHANGE = 16,
    FINISHED = 20,
};

/// RFC 8446, section 6. A value without a name here may come from a peer. @ingroup iot-ledger
enum class TlsAlert : uint8_t
{
    CLOSE_NOTIFY = 0,
    UNEXPECTED_MESSAGE = 10,
    BAD_RECORD_MAC = 20,
    HANDSHAKE_FAILURE = 40,
    BAD_CERTIFICATE = 42,
    UNSUPPORTED_CERTIFICATE = 43,
    CERTIFICATE_REVOKED = 44,
    CERTIFICATE_EXPIRED = 45,
    CERTIFICATE_UNKNOWN = 46,
    ILLEGAL_PARAMETER = 47,
    UNKNOWN_CA = 48,
    DECODE_ERROR = 50,
    DECRYPT_ERROR = 51,
    PROTOCOL_VERSION = 70,
    INTERNAL_ERROR = 80,
    CERTIFICATE_REQUIRED = 116,
};

/// @return the alert's name in RFC 8446, such as unknown_ca; its number if it has none here.
std::string GetTlsAlertName(TlsAlert alert);

/// @return the alert that tells the peer of @p verdict, which is not VALID (RFC 8446, section 6.2).
/// Where the standard leaves a choice, as for a wrong name, the alert is OpenSSL's.
TlsAlert GetTlsAlert(CertificateVerdict verdict);

/// The certificates that one end shows, and those that it trusts. @ingroup iot-ledger
struct TlsCredentials
{
    std::vector<SharedBytes> chain; //!< own DER certificates, the leaf first; empty: none
    SharedBytes privateKey;      //!< DER PrivateKeyInfo of the leaf; modelled execution needs none
    CertificateTrust trust;      //!< what the peer's certificates are judged by
    const MlDsa* mlDsa{nullptr}; //!< what the authority's certificates have; null: ECDSA or RSA
};

/// The settings with which one end speaks TLS. @ingroup iot-ledger
struct TlsSettings
{
    TlsVersion version{TlsVersion::TLS_1_3};
    TlsCipherSuite suite{TlsCipherSuite::AES_256_GCM_SHA384};
    TlsGroup group{TlsGroup::X25519};
    bool clientAuthentication{false};  //!< a server insists on certificates of its clients
    bool resumption{false};            //!< a client comes back with the tickets that servers issue
    std::string serverName;            //!< that a client asks for and expects; empty: any server
    int64_t epoch{0};                  //!< [s] since 1970-01-01 UTC, of simulated time zero
    int64_t ticketLifetime{0};         //!< [s]
    const MlDsa* mlDsa{nullptr};       //!< offered before the other signature schemes; null: none
    std::string applicationProtocol{}; //!< that a server of OpenSSL agrees to; empty: none

    int64_t GetTime() const; //!< @return [s] since 1970-01-01 UTC, now in the simulation
};

/// A handshake that has been completed. @ingroup iot-ledger
struct TlsHandshakeSummary
{
    bool isServer;
    TlsVersion version;
    bool isResumed;
    Time duration;     //!< since the transport below was connected
    uint64_t sent;     //!< [B] of records, tickets after the handshake left out
    uint64_t received; //!< [B] of records
};

/// Names a server's sessions, so that no other service resumes them; serialized in tickets.
inline const std::string TLS_SESSION_CONTEXT = "iot-ledger";
/// Tickets that a server sends after a full handshake (OpenSSL's default); after a resumed one it
/// sends one.
inline constexpr uint32_t TLS_TICKETS = 2;

// Sizes and lists that follow from the settings.

std::size_t GetTlsHashSize(TlsCipherSuite suite); //!< [B] RFC 8446, section B.4
TlsGroupParts GetTlsGroupParts(TlsGroup group);
/// @return [B] a curve's point (RFC 8446, section 4.2.8.2), and of ML-KEM the client's public key
/// or the server's ciphertext.
std::size_t GetTlsKeyShareSize(TlsGroup group, bool ofServer = false);
/// @return the numbers a client offers, in order: RFC 8446, section B.4, and RFC 5289, section 3.2.
std::vector<uint16_t> GetTlsSuiteNumbers(TlsVersion version, TlsCipherSuite suite);
std::optional<TlsVersion> ParseTlsVersion(const std::string& name);
std::optional<TlsCipherSuite> ParseTlsCipherSuite(const std::string& name);
std::optional<TlsGroup> ParseTlsGroup(const std::string& name);

} // namespace iotledger
} // namespace ns3

#endif /* TLS_PROTOCOL_H */
