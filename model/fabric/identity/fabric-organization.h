/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_ORGANIZATION_H
#define FABRIC_ORGANIZATION_H

#include "ns3/certificate-authority.h"
#include "ns3/fabric-signer.h"
#include "ns3/msp-definition.h"

#include <map>
#include <memory>
#include <string>

namespace ns3
{
namespace iotledger
{

class CryptogenAuthority;
struct CertificateRequest;

/**
 * @ingroup iot-ledger
 * @brief An organisation with its two certificate authorities, one for identities, one for TLS.
 *
 * Certificates have the names, extensions and lifetime of those by Fabric's cryptogen, or, for
 * identities that enrol at a FabricCaServer, by Fabric CA. All randomness comes from the given
 * stream. Certificates are real even where Crypto only models its operations, since making one
 * takes a fraction of a millisecond.
 *
 * Source: Hyperledger Fabric v2.4.3, internal/cryptogen/ca/ca.go, msp/generator.go and
 * cmd/cryptogen/main.go (the names).
 */
class FabricOrganization
{
  public:
    struct Settings
    {
        std::string mspId;    //!< "Org1MSP"
        std::string domain;   //!< "org1.example.com"
        int64_t notBefore{0}; //!< [s] since 1970-01-01 UTC; certificates last ten years
    };

    FabricOrganization(const Settings& settings, Ptr<UniformRandomVariable> stream);
    ~FabricOrganization();
    FabricOrganization(FabricOrganization&&) noexcept;

    const std::string& GetMspId() const;
    const std::string& GetDomain() const;

    /**
     * Issues an identity with its private key.
     * @param name of a node without the domain, such as "peer0", or of a user, such as "User1":
     *             the common name is peer0.org1.example.com or User1\@org1.example.com
     * @param crypto of the node that will sign
     * @param unit an organisational unit beside that of the role, such as "writer"; empty: none
     */
    FabricSigner Issue(const std::string& name,
                       FabricRole role,
                       Ptr<Crypto> crypto,
                       const std::string& unit = "");

    /// Has the certificates that Issue and Renew make for the user @p name carry attributes, in
    /// Fabric CA's extension. An attribute that the user has already keeps its value.
    void AddAttributes(const std::string& name,
                       const std::map<std::string, std::string>& attributes);

    /// Certifies the holder of @p identity anew, with a new key. @param notAfter when the new
    /// certificate expires, [s] since 1970-01-01 UTC
    FabricSigner Renew(const FabricIdentity& identity, int64_t notAfter, Ptr<Crypto> crypto);

    /// @return a certificate in DER for an identity that has made its own key, as Fabric CA issues
    /// it
    /// @param notAfter [s] since 1970-01-01 UTC, until which it is valid at most
    SharedBytes Certify(const CertificateRequest& request, FabricRole role, int64_t notAfter);

    /// Likewise. @param units the role, then the parts of the affiliation @param attributes all
    /// that the certificate has
    SharedBytes Certify(const CertificateRequest& request,
                        const std::vector<std::string>& units,
                        const std::map<std::string, std::string>& attributes,
                        int64_t notAfter);

    /// @return a TLS key with a certificate for the node or user @p name (without the domain). The
    /// certificate of a node names its host.
    /// @param moreHosts further DNS names and addresses of a node
    CertifiedKey IssueTls(const std::string& name,
                          FabricRole role,
                          const std::vector<std::string>& moreHosts = {});

    /// Puts @p identity on the revocation list. @param time [s] since 1970-01-01 UTC
    void Revoke(const FabricIdentity& identity, int64_t time);

    /// @return the DER revocation list (RFC 5280, section 5); empty while nobody is revoked.
    SharedBytes GetRevocationList() const;

    const SharedBytes& GetRoot() const;    //!< DER, of the authority for identities
    const SharedBytes& GetTlsRoot() const; //!< DER, of the authority for TLS

    /// @return what others need to judge this organisation's identities.
    MspDefinition GetDefinition() const;

  private:
    FabricSigner MakeSigner(CertifiedKey key, Ptr<Crypto> crypto) const;
    std::string GetCommonName(const std::string& name, FabricRole role) const;
    std::map<std::string, std::string> FindAttributes(const std::string& commonName) const;

    Settings m_settings;
    std::unique_ptr<CryptogenAuthority> m_authority;
    std::unique_ptr<CryptogenAuthority> m_tlsAuthority;
    SharedBytes m_root;
    SharedBytes m_tlsRoot;
    std::vector<SharedBytes> m_revoked; //!< DER certificates
    SharedBytes m_revocationList;
    std::map<std::string, std::map<std::string, std::string>> m_attributes; //!< by common name
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_ORGANIZATION_H */
