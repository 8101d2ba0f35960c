/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CRYPTOGEN_AUTHORITY_H
#define CRYPTOGEN_AUTHORITY_H

#include "ns3/certificate-authority.h"
#include "ns3/certificate-maker.h"

#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct CertificateRequest;

/**
 * @brief A certificate authority that issues certificates as Fabric's cryptogen does, and upon
 * request those that Fabric CA issues if it is given an authority by cryptogen. Internal.
 *
 * As with cryptogen, a serial number takes 16 or 17 B in DER, and a signature with low S 70 or
 * 71 B, each equally often. So certificates of one form have one of three sizes. Left out: shorter
 * numbers, which occur about once in a hundred certificates. Several organisational units have a
 * set each, where Go puts them into one.
 *
 * Source: Hyperledger Fabric v2.4.3, internal/cryptogen/ca/ca.go; Fabric CA v1.5.9,
 * lib/serverenroll.go. Left out: Fabric CA's serial numbers of 20 B.
 */
class CryptogenAuthority
{
  public:
    /// The subject and the use of a leaf certificate.
    struct Leaf
    {
        std::string commonName;
        std::vector<std::string> units; //!< organisational units
        std::vector<std::string> hosts; //!< DNS names and addresses
        bool isForTls;
        int64_t notAfter{0}; //!< [s] since 1970-01-01 UTC; 0: as all certificates
        std::map<std::string, std::string> attributes{}; //!< for chaincodes; empty: no extension
    };

    /// @param organization such as "org1.example.com" @param name such as "ca.org1.example.com"
    /// @param notBefore [s] since 1970-01-01 UTC, from which on all certificates are valid for 3650
    /// days
    CryptogenAuthority(const std::string& organization,
                       const std::string& name,
                       int64_t notBefore,
                       Ptr<UniformRandomVariable> stream);

    CertifiedKey Issue(const Leaf& leaf);

    /// @return a certificate in DER for the key and the name in @p request
    /// @param units the type of the identity, then the parts of its affiliation
    /// @param attributes which a chaincode may learn of its caller
    /// @param notAfter [s], unless the authority ends before
    SharedBytes Certify(const CertificateRequest& request,
                        const std::vector<std::string>& units,
                        const std::map<std::string, std::string>& attributes,
                        int64_t notAfter);

    SharedBytes GetRoot() const; //!< the authority's own certificate, in DER

    /// @return a revocation list (DER) of the certificates @p revoked (DER), made at @p time [s]
    /// since 1970-01-01 UTC
    SharedBytes Revoke(const std::vector<SharedBytes>& revoked, int64_t time);

  private:
    PkeyHandle MakeKey();

    int64_t m_notBefore; //!< [s]
    CertificateMaker m_maker;
    CertificateParty m_self;
};

} // namespace iotledger
} // namespace ns3

#endif /* CRYPTOGEN_AUTHORITY_H */
