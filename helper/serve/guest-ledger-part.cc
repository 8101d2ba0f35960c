/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/boolean.h"
#include "ns3/external-client.h"
#include "ns3/guest-listener.h"
#include "ns3/ledger-part.h"
#include "ns3/pem-encoding.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"
#include "ns3/serve-part.h"
#include "ns3/simulation.h"
#include "ns3/strand.h"
#include "ns3/string.h"
#include "ns3/tls-message-channel.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{
namespace
{

/**
 * Leads the ports of `serve.fabric` to the peers, and has each organisation issue identities for
 * real programs.
 *
 * Their files lie where cryptogen puts them in fabric-samples/test-network, so that the samples'
 * applications find them. These ask for peer0, while simulated peers count from 1. So the first
 * served peer of each organisation also has that name.
 */
class GuestLedgerPart : public SimulationPart
{
  public:
    GuestLedgerPart(SharedNetwork& network, LedgerPart& ledger, ServePart& serve)
        : m_network(network),
          m_ledger(ledger),
          m_fabric(ledger.GetNetwork()),
          m_serve(serve),
          m_hasTls(network.scenario.GetText("network.transport") == "tls")
    {
    }

    void Install(int64_t stream) override
    {
        for (const auto& organization : m_ledger.GetOrganizations())
        {
            IssueUsers(organization);
        }
        std::set<std::string> served; // organisations
        for (const auto& peer : m_fabric.GetPeers())
        {
            auto environment = peer->GetEnvironment();
            const auto& participant = m_fabric.GetParticipant(environment.name);
            bool isServed = false;
            for (auto& way : m_serve.GetWays())
            {
                if (way.port.server == environment.name)
                {
                    way.server = m_network.topology->GetSocketAddress(
                        environment.node,
                        FabricPeer::PORT + GuestListener::PORT_OFFSET);
                    way.facts = DescribePeer(*peer, participant.organization);
                    isServed = true;
                }
            }
            if (isServed)
            {
                const bool isPeer0 =
                    served.insert(participant.organization).second && !ReplaysVersion1();
                m_listeners.push_back(CreateObject<GuestListener>(
                    environment.transport,
                    m_hasTls ? MakeTls(participant, isPeer0, stream) : m_network.transport,
                    [this](Ptr<MessageChannel> channel) { return Introduce(channel); }));
                environment.transport = m_listeners.back();
                peer->SetEnvironment(environment);
                stream += 2;
            }
        }
    }

    void Dispose() override
    {
        for (const auto& listener : m_listeners)
        {
            listener->Close();
        }
    }

  private:
    /// The TLS handshakes of a recording succeed only with the certificates that it was made with.
    bool ReplaysVersion1() const
    {
        const auto& scenario = m_network.scenario;
        return scenario.Find("serve.recording") &&
               RelayReplay(scenario.GetText("serve.recording")).IsOfVersion1();
    }

    /// Tells the peer that @p channel is of a real program.
    Ptr<MessageChannel> Introduce(Ptr<MessageChannel> channel) const
    {
        const auto tls = DynamicCast<TlsMessageChannel>(channel);
        channel->AggregateObject(
            CreateObject<ExternalClient>(tls ? tls->GetPeerCertificate() : SharedBytes(),
                                         [this] { return m_serve.GetRealClock(); }));
        return channel;
    }

    std::string GetFolder(const std::string& organization) const
    {
        return "peerOrganizations/" + m_fabric.GetOrganization(organization)->GetDomain() + "/";
    }

    /// Issues Admin, and User1, User2 … for the organisation's roles.
    void IssueUsers(const OrganizationSpec& spec)
    {
        auto& consortium = m_fabric.GetConsortium();
        auto& files = m_serve.GetCredentials();
        const auto organization = m_fabric.GetOrganization(spec.name);
        const auto crypto = m_fabric.GetParticipant(spec.GetNodeName(1))
                                .environment.crypto; // which never signs for them
        for (uint32_t number = 0; number <= std::max<std::size_t>(spec.roles.size(), 1); ++number)
        {
            const auto name = number == 0 ? "Admin" : "User" + std::to_string(number);
            const auto user = number == 0
                                  ? consortium.Issue(spec.name, name, FabricRole::ADMIN, crypto)
                                  : consortium.IssueUser(spec.name, number, crypto);
            const auto folder =
                GetFolder(spec.name) + "users/" + user->GetIdentity().GetCommonName();
            files[folder + "/msp/signcerts/cert.pem"] =
                EncodePem(PEM_CERTIFICATE, user->GetIdentity().GetCertificate());
            files[folder + "/msp/keystore/priv_sk"] =
                EncodePem("PRIVATE KEY", user->GetPrivateKey());
            files[folder + "/msp/cacerts/ca.pem"] =
                EncodePem(PEM_CERTIFICATE, organization->GetRoot());
            if (m_hasTls && m_network.scenario.GetFlag("network.tls.mutual"))
            {
                const auto key = organization->IssueTls(name, FabricRole::CLIENT);
                files[folder + "/tls/client.crt"] = EncodePem(PEM_CERTIFICATE, key.chain.front());
                files[folder + "/tls/client.key"] = EncodePem("PRIVATE KEY", key.privateKey);
            }
        }
    }

    ServePart::Facts DescribePeer(const FabricPeer& peer, const std::string& name) const
    {
        const auto organization = m_fabric.GetOrganization(name);
        std::string channels;
        for (const auto& channel : peer.GetChannels())
        {
            channels.append(channels.empty() ? "" : " ").append(channel);
        }
        return {{"tls", m_hasTls ? "true" : "false"},
                {"host", peer.GetEnvironment().signer->GetIdentity().GetCommonName()},
                {"organization", name},
                {"msp", organization->GetMspId()},
                {"domain", organization->GetDomain()},
                {"channels", channels},
                {"chaincode", m_fabric.GetChaincode()}};
    }

    Ptr<Transport> MakeTls(const FabricNetwork::Participant& peer, bool isPeer0, int64_t stream)
    {
        const auto& name = peer.environment.name;
        const auto tls =
            GuestListener::MakeTls(m_network.scenario, m_network.transport, peer.machine, stream);
        tls->SetAttribute("ApplicationProtocol", StringValue("h2"));  // RFC 9113, section 3.2
        tls->SetAttribute("HandshakeTimeout", TimeValue(Seconds(5))); // as for simulated clients
        tls->SetStrand(CreateObject<Strand>(peer.records));
        const auto organization = m_fabric.GetOrganization(peer.organization);
        const auto root = EncodePem(PEM_CERTIFICATE, organization->GetTlsRoot());
        const auto folder = GetFolder(peer.organization);
        auto& files = m_serve.GetCredentials();
        const auto& host = peer.environment.signer->GetIdentity().GetCommonName();
        files[folder + "peers/" + host + "/tls/ca.crt"] = root;
        files[folder + "tlsca/tlsca." + organization->GetDomain() + "-cert.pem"] = root;
        auto hosts = ServePart::GetLocalHosts();
        if (isPeer0)
        {
            hosts.push_back("peer0." + organization->GetDomain());
            files[folder + "peers/" + hosts.back() + "/tls/ca.crt"] = root;
        }
        tls->SetCredentials(m_fabric.GetConsortium().IssueTls(peer.organization,
                                                              name.substr(0, name.find('.')),
                                                              FabricRole::PEER,
                                                              hosts));
        return tls;
    }

    SharedNetwork& m_network;
    LedgerPart& m_ledger;
    FabricNetwork& m_fabric;
    ServePart& m_serve;
    bool m_hasTls;
    std::vector<Ptr<GuestListener>> m_listeners;
};

const Section GUEST_LEDGER_SECTION("guestLedger");
const PartMaker GUEST_LEDGER_PART("guestLedger", [](Simulation& simulation) {
    simulation.Add<GuestLedgerPart>(*simulation.Find<LedgerPart>(), *simulation.Find<ServePart>());
});

} // namespace
} // namespace iotledger
} // namespace ns3
