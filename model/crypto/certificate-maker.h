/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CERTIFICATE_MAKER_H
#define CERTIFICATE_MAKER_H

#include "openssl-library.h"

#include "ns3/shared-bytes.h"

#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct MlDsa;

/// The contents of a certificate that is to be made. Internal.
struct CertificateForm
{
    /// An attribute of the subject's name, in a set (RelativeDistinguishedName) of its own.
    struct Attribute
    {
        const char* type; //!< OpenSSL's short name: "CN"
        std::string value;
        int encoding; //!< MBSTRING_ASC, V_ASN1_PRINTABLESTRING or V_ASN1_UTF8STRING
    };

    std::vector<Attribute> subject;
    int64_t notBefore; //!< [s] since 1970-01-01 UTC
    int64_t notAfter;  //!< [s] since 1970-01-01 UTC
    /// Names and values as in OpenSSL's configuration files (x509v3_config(5)).
    std::vector<std::pair<const char*, std::string>> extensions;
    /// Pads a certificate of ECDSA, whose signature has 71 B, to the size that it has with this.
    const MlDsa* standsFor{nullptr};
};

/// An authority or the owner of a leaf. Internal.
struct CertificateParty
{
    PkeyHandle key;
    X509Handle certificate;
};

/**
 * @brief Makes certificates and revocation lists with OpenSSL and a node's random stream. Internal.
 *
 * A certificate is signed again until IsWanted accepts the signature. All functions abort the
 * program if OpenSSL fails, which happens only when memory runs out.
 */
class CertificateMaker
{
  public:
    /// Decides whether a certificate may have this signature.
    using IsWanted = std::function<bool(const SharedBytes& signature)>;

    /// The size in DER of serial numbers, which all have 16 random bytes.
    enum class SerialSize
    {
        SIXTEEN, //!< always 16 B, because the top bit is 0
        VARYING, //!< 16 or 17 B, equally often, because the top bit is random too
    };

    CertificateMaker(RandomBytes random, IsWanted isWanted, SerialSize serialSize);

    RandomBytes& GetRandom();

    /// @param key of the owner @param issuer null: the owner's key signs the certificate
    X509Handle Make(const CertificateForm& form, EVP_PKEY* key, const CertificateParty* issuer);

    /// @return a DER revocation list (RFC 5280, section 5) of @p revoked (DER certificates), valid
    /// between two times [s] since 1970-01-01 UTC
    SharedBytes Revoke(const CertificateParty& issuer,
                       const std::vector<SharedBytes>& revoked,
                       int64_t from,
                       int64_t until);

  private:
    void SetSerial(X509* certificate);
    void Sign(X509* certificate, EVP_PKEY* key);

    RandomBytes m_random;
    IsWanted m_isWanted;
    SerialSize m_serialSize;
};

/// Internal. @param hosts DNS names, and addresses of IPv4 or IPv6 @return the value of the
/// extension subjectAltName
std::string ListAlternativeNames(const std::vector<std::string>& hosts);

/// Internal. @return DER (RFC 5280, section 4)
SharedBytes EncodeCertificate(const X509* certificate);

} // namespace iotledger
} // namespace ns3

#endif /* CERTIFICATE_MAKER_H */
