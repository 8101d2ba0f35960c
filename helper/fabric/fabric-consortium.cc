/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-consortium.h"

#include "ns3/abort.h"
#include "ns3/pem-encoding.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr int64_t AGE = 86'400;                    // [s] of certificates at time zero
constexpr int64_t NANOSECONDS = 1'000'000'000;     // in a second
constexpr std::size_t NONCE_SIZE = 24;             // [B] crypto.GetRandomNonce
constexpr const char* DOMAIN_NAME = "example.com"; // fabric-samples/test-network

SharedBytes
DrawNonce(Ptr<UniformRandomVariable> random)
{
    std::vector<uint8_t> nonce(NONCE_SIZE);
    for (auto& byte : nonce)
    {
        byte = static_cast<uint8_t>(random->GetInteger(0, 255));
    }
    return SharedBytes(std::move(nonce));
}

/// Gives a user the attributes that come in turn. @param number of the user, from 1
void
AddAttributes(FabricOrganization& organization,
              const OrganizationSpec& spec,
              const std::string& user,
              uint32_t number)
{
    if (!spec.attributes.empty())
    {
        organization.AddAttributes(user, spec.attributes[(number - 1) % spec.attributes.size()]);
    }
}

} // namespace

FabricConsortium::FabricConsortium(const std::vector<OrganizationSpec>& organizations,
                                   int64_t epoch,
                                   Ptr<UniformRandomVariable> random)
    : m_epoch(epoch),
      m_specs(organizations),
      m_random(random)
{
    const auto add =
        [&](const std::string& name, const std::string& msp, const std::string& domain) {
            const FabricOrganization::Settings settings{msp, domain, epoch - AGE};
            m_organizations.emplace(name, std::make_shared<FabricOrganization>(settings, random));
        };
    add(ORDERER_ORGANIZATION, "OrdererMSP", DOMAIN_NAME);
    for (const auto& organization : organizations)
    {
        const auto peer = organization.GetNodeName(1) + "." + DOMAIN_NAME; // peer1.org1.example.com
        add(organization.name, organization.GetMspId(), peer.substr(peer.find('.') + 1));
    }
    std::vector<SharedBytes> roots;
    for (const auto& [name, organization] : m_organizations)
    {
        roots.push_back(organization->GetTlsRoot());
    }
    m_tlsTrust = CertificateTrust(std::move(roots));
}

std::shared_ptr<const FabricSigner>
FabricConsortium::Issue(const std::string& organization,
                        const std::string& name,
                        FabricRole role,
                        Ptr<Crypto> crypto)
{
    if (role == FabricRole::CLIENT && organization != ORDERER_ORGANIZATION)
    {
        AddAttributes(*GetOrganization(organization), FindSpec(organization), name, 1);
    }
    auto signer = std::make_shared<const FabricSigner>(
        m_organizations.at(organization)->Issue(name, role, crypto));
    if (role == FabricRole::ORDERER)
    {
        m_ordererIdentities[name] =
            SharedBytes(EncodePem("CERTIFICATE", signer->GetIdentity().GetCertificate()));
    }
    return signer;
}

std::shared_ptr<const FabricSigner>
FabricConsortium::IssueUser(const std::string& organization, uint32_t number, Ptr<Crypto> crypto)
{
    const auto& role = FindSpec(organization).GetRole(number);
    const auto fabricRole = FindFabricRole(role);
    AddAttributes(*GetOrganization(organization),
                  FindSpec(organization),
                  "User" + std::to_string(number),
                  number);
    return std::make_shared<const FabricSigner>(m_organizations.at(organization)
                                                    ->Issue("User" + std::to_string(number),
                                                            fabricRole.value_or(FabricRole::CLIENT),
                                                            crypto,
                                                            fabricRole ? "" : role));
}

std::shared_ptr<const FabricSigner>
FabricConsortium::Renew(const FabricIdentity& identity, Time until, Ptr<Crypto> crypto)
{
    const auto notAfter = m_epoch + (until.GetNanoSeconds() + NANOSECONDS - 1) / NANOSECONDS;
    return std::make_shared<const FabricSigner>(
        m_organizations.at(FindIssuer(identity))->Renew(identity, notAfter, crypto));
}

void
FabricConsortium::Revoke(const FabricIdentity& identity, Time time)
{
    m_organizations.at(FindIssuer(identity))
        ->Revoke(identity, m_epoch + time.GetNanoSeconds() / NANOSECONDS);
}

const std::string&
FabricConsortium::FindIssuer(const FabricIdentity& identity) const
{
    return std::find_if(m_organizations.begin(),
                        m_organizations.end(),
                        [&identity](const auto& candidate) {
                            return candidate.second->GetMspId() == identity.GetMspId();
                        })
        ->first;
}

MspDefinition
FabricConsortium::GetMsp(const std::string& organization) const
{
    return GetOrganization(organization)->GetDefinition();
}

std::shared_ptr<FabricOrganization>
FabricConsortium::GetOrganization(const std::string& organization) const
{
    return m_organizations.at(organization);
}

TlsCredentials
FabricConsortium::IssueTls(const std::string& organization,
                           const std::string& name,
                           FabricRole role,
                           const std::vector<std::string>& moreHosts)
{
    const auto key = m_organizations.at(organization)->IssueTls(name, role, moreHosts);
    return {key.chain, key.privateKey, m_tlsTrust};
}

SharedBytes
FabricConsortium::MakeGenesisBlock(const ChannelConfig& base,
                                   const std::string& channel,
                                   const std::vector<std::string>& orderers,
                                   uint16_t port,
                                   const std::vector<SharedBytes>& consenterKeys) const
{
    ChannelConfig config = base;
    config.channel = channel;
    for (const auto& spec : m_specs)
    {
        if (!spec.IsMember(channel))
        {
            continue;
        }
        auto policies = MakeOrganizationPolicies(spec.GetMspId());
        ApplyPolicies(spec.policies, policies);
        config.organizations.push_back(
            {spec.name, GetOrganization(spec.name)->GetDefinition(), std::move(policies), {}, {}});
    }
    const auto ordering = GetOrganization(ORDERER_ORGANIZATION);
    std::vector<std::string> endpoints;
    for (std::size_t i = 0; i < orderers.size(); ++i)
    {
        endpoints.push_back(orderers[i] + ":" + std::to_string(port));
        const auto& key = consenterKeys[i];
        if (config.ordererType == "etcdraft")
        {
            config.raft.consenters.push_back({{orderers[i], port}, key, key});
            continue;
        }
        const auto identity = m_ordererIdentities.find(orderers[i]);
        NS_ABORT_MSG_IF(identity == m_ordererIdentities.end(), orderers[i] << " has no identity");
        const auto id = static_cast<uint32_t>(i + 1);
        config.bft.consenters.push_back(
            {id, {orderers[i], port}, ordering->GetMspId(), identity->second, key, key});
    }
    // Hyperledger Fabric v3.1.4, internal/configtxgen/encoder/encoder.go (NewOrdererGroup): BFT
    // needs the capability V3_0, which allows only the endpoints of organisations.
    if (config.IsBft())
    {
        config.capabilities = {"V3_0"};
    }
    else
    {
        config.ordererAddresses = endpoints;
    }
    config.ordererOrganizations.push_back({ORDERER_ORGANIZATION,
                                           ordering->GetDefinition(),
                                           MakeOrdererOrganizationPolicies(ordering->GetMspId()),
                                           {},
                                           endpoints});
    return config.MakeGenesisBlock(m_epoch * NANOSECONDS, DrawNonce(m_random));
}

const std::string&
FabricConsortium::GetMspId(const std::string& organization) const
{
    return GetOrganization(organization)->GetMspId();
}

bool
FabricConsortium::IsMember(const std::string& organization, const std::string& channel) const
{
    return FindSpec(organization).IsMember(channel);
}

const OrganizationSpec&
FabricConsortium::FindSpec(const std::string& organization) const
{
    return *std::find_if(m_specs.begin(), m_specs.end(), [&organization](const auto& candidate) {
        return candidate.name == organization;
    });
}

} // namespace iotledger
} // namespace ns3
