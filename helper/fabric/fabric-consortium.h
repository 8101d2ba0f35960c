/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_CONSORTIUM_H
#define FABRIC_CONSORTIUM_H

#include "ns3/channel-config.h"
#include "ns3/fabric-organization.h"
#include "ns3/organization-spec.h"
#include "ns3/random-variable-stream.h"
#include "ns3/tls-protocol.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The organisations of a Fabric network: they certify its nodes and users, and configure
 * its channels.
 *
 * An organisation with peers is named as in the scenario. Org1 has the domain org1.example.com and
 * the MSP Org1MSP, unless the scenario names another MSP. The orderers belong to the organisation
 * Orderer, with OrdererMSP and example.com, as in fabric-samples/test-network.
 */
class FabricConsortium
{
  public:
    /// @param epoch simulated time zero [s] since 1970-01-01 UTC
    /// @param random draws all keys and certificates
    FabricConsortium(const std::vector<OrganizationSpec>& organizations,
                     int64_t epoch,
                     Ptr<UniformRandomVariable> random);

    /// @return a new identity for a node or user, certified by @p organization. A client gets the
    /// organization's first attributes.
    std::shared_ptr<const FabricSigner> Issue(const std::string& organization,
                                              const std::string& name,
                                              FabricRole role,
                                              Ptr<Crypto> crypto);

    /// @return a new identity for a client's user: User1 of @p organization, and so on, with the
    /// role and the attributes that come in turn. @param number of the user, from 1
    std::shared_ptr<const FabricSigner> IssueUser(const std::string& organization,
                                                  uint32_t number,
                                                  Ptr<Crypto> crypto);

    /// Certifies the holder of @p identity anew, until simulated time @p until, in whole seconds.
    std::shared_ptr<const FabricSigner> Renew(const FabricIdentity& identity,
                                              Time until,
                                              Ptr<Crypto> crypto);

    /// Puts @p identity on its organisation's revocation list, revoked at simulated @p time.
    void Revoke(const FabricIdentity& identity, Time time);

    /// @return the organisation that certified @p identity.
    const std::string& FindIssuer(const FabricIdentity& identity) const;

    MspDefinition GetMsp(const std::string& organization) const;

    /// @return @p organization with its authorities, for the server at which its identities enrol.
    std::shared_ptr<FabricOrganization> GetOrganization(const std::string& organization) const;

    /// @return TLS credentials of a node or user, who trusts the authorities of all organisations.
    /// @param moreHosts further DNS names and addresses of a node
    TlsCredentials IssueTls(const std::string& organization,
                            const std::string& name,
                            FabricRole role,
                            const std::vector<std::string>& moreHosts = {});

    /**
     * @param base settings that do not follow from the organisations: policies, sizes, times
     * @param orderers names of the ordering nodes, which listen on @p port. Any other orderer type
     * than etcdraft lists the identities that Issue has given them, with ids from 1.
     * @param consenterKeys TLS certificates of the orderers (PEM), in the same order
     * @return the genesis block of a channel, with the organisations that are members
     */
    SharedBytes MakeGenesisBlock(const ChannelConfig& base,
                                 const std::string& channel,
                                 const std::vector<std::string>& orderers,
                                 uint16_t port,
                                 const std::vector<SharedBytes>& consenterKeys) const;

    const std::string& GetMspId(const std::string& organization) const;
    bool IsMember(const std::string& organization, const std::string& channel) const;

  private:
    const OrganizationSpec& FindSpec(const std::string& organization) const;

    int64_t m_epoch;
    std::vector<OrganizationSpec> m_specs; //!< organisations that have peers, in order
    std::map<std::string, std::shared_ptr<FabricOrganization>> m_organizations; //!< by name
    CertificateTrust m_tlsTrust; //!< the authorities of all organisations
    Ptr<UniformRandomVariable> m_random;
    std::map<std::string, SharedBytes> m_ordererIdentities; //!< certificates (PEM) by name
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_CONSORTIUM_H */
