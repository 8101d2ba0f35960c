/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TLS_COSTS_H
#define TLS_COSTS_H

#include "ns3/crypto.h"
#include "ns3/tls-protocol.h"

namespace ns3
{
namespace iotledger
{

struct TlsMessage;

/// Aggregated to a Crypto, it is told each operation that TlsCosts charges there. Internal.
class TlsCostObserver : public Object
{
  public:
    static TypeId GetTypeId();

    /// Gets a size as CryptoProfile::GetCost takes it. A negative count is for an operation that
    /// x509-verify includes, and that another one replaces.
    std::function<void(CryptoOperation operation, uint64_t size, int count)> charged;
};

/**
 * @brief Adds up the CPU time that one end of a TLS connection takes. Internal.
 *
 * The time depends only on the messages and records that are sent and received, so it is the same
 * in real and modelled execution. It is the sum of these costs from the node's CryptoProfile:
 *
 * - key shares: generation and derivation on X25519 or P-256; with ML-KEM the client generates a
 *   key and decapsulates, and the server encapsulates; a hybrid group costs both;
 * - signatures: ECDSA P-256, ML-DSA, or RSA, where signing takes the private operation (that of
 *   OAEP decryption) and verifying the public one (OAEP encryption) of the key's size;
 * - certificates of the peer: x509-verify for each, which includes an ECDSA verification. If RSA
 *   or ML-DSA signed the certificate, its verification takes the place of that part. If there are
 *   revocation lists, the peer's own certificate costs twice as much, as it is looked up there;
 * - the transcript's hash, SHA-256 over each message, and the key schedule, by its number of HMACs
 *   (RFC 2104: two hashes each): RFC 8446, section 7.1, and RFC 5246, sections 5 and 6.3. SHA-384
 *   is taken to cost what SHA-256 does. If the user gives the time of an HMAC, that is charged;
 * - tickets: AES-256-CBC and an HMAC (RFC 5077, section 4) at the server;
 * - every protected record: AES-GCM by its bytes.
 *
 * A library takes longer than these operations. If the profile has this remainder, each end is
 * charged it once, for a full or a resumed handshake, at the first Finished message. A server that
 * authenticates its clients is charged a further part for each ticket that it issues or accepts,
 * because OpenSSL decodes the certificate in it. TlsCostObserver is not told of the remainder.
 */
class TlsCosts
{
  public:
    TlsCosts(Ptr<Crypto> crypto,
             const TlsSettings& settings,
             bool isServer,
             bool looksUpRevocation);

    /// Takes a whole handshake message in plaintext.
    void AddMessage(const SharedBytes& message, bool isSent);

    /// Takes a record as it is on the wire.
    void AddRecord(const SharedBytes& record, bool isSent);

    /// @return the cost of what came since the last call.
    Time Take();

  private:
    /// Adds nothing if the profile lacks @p operation: a peer may ask for anything.
    void Add(CryptoOperation operation, uint64_t size = 0);
    void Charge(CryptoOperation operation, uint64_t size, int count, double quantile);
    void AddHmacs(uint32_t count, uint64_t bytes = 32);
    void AddKeyShare();
    void AddSecret();
    void AddSignature(uint16_t scheme, uint64_t size, bool isMade);
    void AddCertificates(const SharedBytes& body);
    void AddClientHello(const SharedBytes& message, bool isSent);
    void AddServerHello(bool isSent);
    void AddFinished(bool isSent);
    void AddTicket(uint64_t size, CryptoOperation operation);
    void AddSigned(const TlsMessage& message, bool isSent);
    void AddRemainder(CryptoOperation part);
    void AddHandshakeRemainder();
    void AddTicketRemainder();

    Ptr<Crypto> m_crypto;
    Ptr<TlsCostObserver> m_observer; //!< may be null
    TlsSettings m_settings;
    TlsGroup m_group; //!< the group that the client prefers
    bool m_isServer;
    bool m_looksUpRevocation;
    bool m_isFull{false};      //!< a Certificate message has passed, so no session is resumed
    bool m_hasFinished{false}; //!< a Finished message has passed
    bool m_protects[2]{};      //!< TLS 1.2: change_cipher_spec was received, sent
    Time m_cost;
};

} // namespace iotledger
} // namespace ns3

#endif /* TLS_COSTS_H */
