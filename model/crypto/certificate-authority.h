/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CERTIFICATE_AUTHORITY_H
#define CERTIFICATE_AUTHORITY_H

#include "ns3/random-variable-stream.h"
#include "ns3/shared-bytes.h"

#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The type of all keys in a chain of certificates, and so of the signatures on them.
/// @ingroup iot-ledger
enum class CertificateKind
{
    ECDSA_P256, //!< ecdsa-with-SHA256 (RFC 5758, section 3.2)
    RSA_2048,   //!< sha256WithRSAEncryption (RFC 8017, section 8.2)
    ML_DSA_44,  //!< modelled, as the next two: see CertificateAuthority
    ML_DSA_65,
    ML_DSA_87,
};

/// A private key and the certificates that vouch for it. @ingroup iot-ledger
struct CertifiedKey
{
    std::vector<SharedBytes> chain; //!< in DER (RFC 5280), the owner's first, without the root
    SharedBytes privateKey;         //!< DER PrivateKeyInfo (RFC 5208, section 5)
};

/**
 * @ingroup iot-ledger
 * @brief Issues X.509 certificates: a root, as many intermediates as wanted, and leaves.
 *
 * All keys, serial numbers and signatures come from the given stream, so certificates repeat with
 * the seed. ECDSA signatures in certificates are drawn until they have the most frequent size, 71
 * B, so that the size of a certificate does not depend on the seed. A leaf names its owner in the
 * subject and as a DNS name, and serves for server and client authentication (RFC 5280,
 * sections 4.2.1.6 and 4.2.1.12).
 *
 * A certificate of ML-DSA is one of ECDSA, which every OpenSSL can judge. An extension names the
 * parameter set, and has as many zeros as give the certificate the size of a real one.
 */
class CertificateAuthority
{
  public:
    struct Settings
    {
        CertificateKind kind{CertificateKind::ECDSA_P256};
        uint32_t chain{1};    //!< certificates sent to a peer: the leaf and chain - 1 intermediates
        int64_t notBefore{0}; //!< [s] since 1970-01-01 UTC, of the authorities' certificates
        int64_t notAfter{0};  //!< [s] since 1970-01-01 UTC
    };

    /// The period in which a leaf is valid, in [s] since 1970-01-01 UTC.
    struct Validity
    {
        int64_t notBefore;
        int64_t notAfter;
    };

    CertificateAuthority(const Settings& settings, Ptr<UniformRandomVariable> stream);
    ~CertificateAuthority();

    /// @return the root's certificate, which the peers of the leaves' owners must trust.
    SharedBytes GetRoot() const;

    /// @return a new key with certificates for @p name, valid as long as the root's.
    CertifiedKey Issue(const std::string& name);
    CertifiedKey Issue(const std::string& name, Validity validity);

    /// @return the same for a server that has several @p hosts: DNS names and addresses, its own
    /// name first.
    CertifiedKey IssueForHosts(const std::vector<std::string>& hosts);

    /**
     * @return certificates for @p name as Issue makes them, but without a private key. The public
     * key of an RSA certificate is a placeholder, because a real one takes long to generate.
     */
    CertifiedKey IssueModelled(const std::string& name);

    /// Revokes leaves, given in DER. @return the revocation list of the leaves' issuer in DER (RFC
    /// 5280, section 5), issued at @p time [s] and valid until the root's certificate expires.
    SharedBytes Revoke(const std::vector<SharedBytes>& revoked, int64_t time);

  private:
    class Impl; //!< holds OpenSSL's objects
    std::unique_ptr<Impl> m_impl;
};

} // namespace iotledger
} // namespace ns3

#endif /* CERTIFICATE_AUTHORITY_H */
