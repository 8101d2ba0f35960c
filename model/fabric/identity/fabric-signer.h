/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_SIGNER_H
#define FABRIC_SIGNER_H

#include "ns3/crypto.h"
#include "ns3/fabric-identity.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief An identity with its private key, which signs by the Crypto of its node.
 *
 *     const auto user = organization.Issue("User1", FabricRole::CLIENT, crypto);
 *     const Costed<SharedBytes> signature = user.Sign(data);
 *     process->Submit(signature.cost, [signature] { Send(signature.value); });
 *     MspManager::Verify(user.GetIdentity(), data, signature.value, *crypto); // value: true
 *
 * Signatures are ECDSA on P-256 with SHA-256. Their S is low, the smaller of s and n - s, since
 * Fabric refuses the others. So they are 70 or 71 B long, equally often, and rarely shorter.
 *
 * Source: Hyperledger Fabric v2.4.3, bccsp/sw/ecdsa.go, bccsp/utils/ecdsa.go (ToLowS) and
 * protoutil/txutils.go (CreateSignedEnvelope).
 */
class FabricSigner
{
  public:
    static constexpr std::size_t NONCE_SIZE = 24; //!< [B] common/crypto/random.go, NonceSize

    /// @param privateKey DER PrivateKeyInfo that belongs to the certificate
    FabricSigner(FabricIdentity identity, SharedBytes privateKey, Ptr<Crypto> crypto);

    /// @return a signer with the same identity and key on another node.
    FabricSigner WithCrypto(Ptr<Crypto> crypto) const;

    const FabricIdentity& GetIdentity() const;
    const SharedBytes& GetPrivateKey() const; //!< DER PrivateKeyInfo
    Ptr<Crypto> GetCrypto() const;

    /// @return a DER Ecdsa-Sig-Value (RFC 3279, section 2.2.3); the cost includes the hash.
    Costed<SharedBytes> Sign(const SharedBytes& data) const;

    SharedBytes MakeNonce() const; //!< NONCE_SIZE random bytes

    /// @return a common.SignatureHeader with its identity and a new nonce.
    std::string MakeSignatureHeader() const;

    /**
     * Wraps @p data in a signed Envelope: the form in which orderers and peers take requests.
     * @param type a common.HeaderType
     * @param clock the present time since 1970-01-01 UTC
     */
    Costed<SharedBytes> Seal(int32_t type,
                             const std::string& channel,
                             const SharedBytes& data,
                             Time clock) const;

  private:
    FabricIdentity m_identity;
    SharedBytes m_privateKey;
    Ptr<Crypto> m_crypto;
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_SIGNER_H */
