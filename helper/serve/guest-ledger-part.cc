/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/boolean.h"
#include "ns3/external-client.h"
#include "ns3/fabric-ca-server.h"
#include "ns3/freezable-transport.h"
#include "ns3/guest-http-channel.h"
#include "ns3/guest-listener.h"
#include "ns3/inet-socket-address.h"
#include "ns3/integer.h"
#include "ns3/ledger-part.h"
#include "ns3/names.h"
#include "ns3/pem-encoding.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"
#include "ns3/serve-part.h"
#include "ns3/simulation.h"
#include "ns3/strand.h"
#include "ns3/string.h"
#include "ns3/tls-message-channel.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"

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

/// @return the IP address in @p address, a socket's.
Ipv4Address
GetSocketHost(const Address& address)
{
    return InetSocketAddress::IsMatchingType(address)
               ? InetSocketAddress::ConvertFrom(address).GetIpv4()
               : Ipv4Address();
}

/**
 * Gives real programs what fabric-samples/test-network has. It leads the ports of `serve.fabric` to
 * the peers, and adds a port to each orderer and to a certificate authority of each served
 * organization, and has the organizations issue identities.
 *
 * Their files lie where the test network puts them, so that the samples' applications find them.
 * These ask for peer0, while simulated peers count from 1. So the first served peer of each
 * organisation also has that name, and the first orderer has the name orderer.example.com.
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
        m_stream = stream;
        for (const auto& organization : m_ledger.GetOrganizations())
        {
            IssueUsers(organization);
        }
        m_ledger.GetRecorder().WatchGuests([this](const FabricIdentity& creator) {
            return m_users.count(creator.Serialize().ToString()) > 0 ||
                   m_enrolled.count({creator.GetMspId(), creator.GetCommonName()}) > 0;
        });
        // The TLS handshakes of a recording succeed only with the certificates that it was made
        // with, and each certificate that is issued changes all later ones.
        const auto& scenario = m_network.scenario;
        const uint32_t version = scenario.Find("serve.recording")
                                     ? RelayReplay(scenario.GetText("serve.recording")).GetVersion()
                                     : 2;
        const auto firsts = ServePeers(version >= 2);
        if (version >= 3)
        {
            ServeOrderers();
            for (const auto& way : firsts)
            {
                ServeAuthority(way);
            }
        }
    }

    void Dispose() override
    {
        for (const auto& authority : m_authorities)
        {
            authority->Dispose();
        }
        for (const auto& listener : m_listeners)
        {
            listener->Close();
        }
    }

  private:
    using Participant = FabricNetwork::Participant;

    /// @return the first way to a peer of each organization
    std::vector<ServePart::Way> ServePeers(bool hasPeer0)
    {
        std::vector<ServePart::Way> firsts;
        std::set<std::string> served; // organisations
        auto& ways = m_serve.GetWays();
        for (const auto& peer : m_fabric.GetPeers())
        {
            const auto& participant = m_fabric.GetParticipant(peer->GetEnvironment().name);
            const auto leadsHere = [&participant](const ServePart::Way& way) {
                return way.port.server == participant.environment.name;
            };
            const auto first = std::find_if(ways.begin(), ways.end(), leadsHere);
            if (first == ways.end())
            {
                continue;
            }
            const bool isFirst = served.insert(participant.organization).second;
            auto facts = DescribeServer(participant, isFirst && hasPeer0 ? "peer0" : "");
            for (const auto& channel : peer->GetChannels())
            {
                facts["channels"].append(facts["channels"].empty() ? "" : " ").append(channel);
            }
            for (auto& way : ways)
            {
                if (leadsHere(way))
                {
                    way.server = GetAddress(participant, FabricPeer::PORT);
                    way.facts = facts;
                }
            }
            if (isFirst)
            {
                firsts.push_back(*first);
            }
            auto environment = peer->GetEnvironment();
            environment.transport = Listen(participant, facts);
            peer->SetEnvironment(environment);
        }
        return firsts;
    }

    /// Gives each guest with a port to a peer a port to each orderer.
    void ServeOrderers()
    {
        std::vector<std::string> guests;
        for (const auto& way : m_serve.GetWays())
        {
            if (way.port.protocol == "fabric" &&
                std::find(guests.begin(), guests.end(), way.port.node) == guests.end())
            {
                guests.push_back(way.port.node);
            }
        }
        const auto& orderers = m_fabric.GetOrderers();
        for (std::size_t i = 0; i < orderers.size(); ++i)
        {
            const auto& participant = m_fabric.GetParticipants()[i];
            const auto facts = DescribeServer(participant, i == 0 ? "orderer" : "");
            auto environment = participant.environment;
            for (const auto& guest : guests)
            {
                m_serve.GetWays().push_back({{"orderer", guest, environment.name},
                                             GetAddress(participant, FabricOrderer::PORT),
                                             facts});
            }
            environment.transport = Listen(participant, facts);
            orderers[i]->SetEnvironment(environment);
        }
    }

    /// Starts a certificate authority on the machine to which @p peer leads. It is a server of its
    /// own, and so no application of that node, which would crash, stop and freeze with the peer.
    void ServeAuthority(const ServePart::Way& peer)
    {
        const auto& participant = m_fabric.GetParticipant(peer.port.server);
        const auto organization = m_fabric.GetOrganization(participant.organization);
        const auto& domain = organization->GetDomain();
        const auto label = domain.substr(0, domain.find('.')); // org1
        NodeEnvironment environment = participant.environment;
        environment.name = "ca-" + label;
        environment.process = participant.machine.MakeLedgerProcess();
        environment.crypto = CreateObjectWithAttributes<Crypto>("Execution", StringValue("real"));
        environment.crypto->SetProfile(participant.machine.profile);
        m_stream += environment.process->AssignStreams(m_stream);
        m_stream += environment.crypto->AssignStreams(m_stream);
        const auto kernel = FreezableTransport::Bypass(m_network.transport);
        auto transport = kernel;
        auto roots = EncodePem(PEM_CERTIFICATE, organization->GetRoot());
        if (m_hasTls)
        {
            const auto tls = MakeTls(kernel, participant, "ca", ServePart::GetLocalHosts());
            tls->SetAttribute("ClientAuthentication", BooleanValue(false));
            tls->SetStrand(CreateObject<Strand>(environment.process)); // not the peer's
            transport = tls;
            // Clients of the test network trust this file for the TLS of the authority.
            roots += EncodePem(PEM_CERTIFICATE, organization->GetTlsRoot());
        }
        m_serve.GetCredentials()[GetFolder(participant.organization) + "ca/ca." + domain +
                                 "-cert.pem"] = roots;
        m_listeners.push_back(
            CreateObject<GuestListener>(kernel,
                                        transport,
                                        [](Ptr<MessageChannel> channel) -> Ptr<MessageChannel> {
                                            return CreateObject<GuestHttpChannel>(channel);
                                        }));
        environment.transport = m_listeners.back();

        // Simulated time begins on a fixed date, after which a year may have passed in reality.
        const auto server =
            CreateObjectWithAttributes<FabricCaServer>("Expiry", TimeValue(Days(3650)));
        server->SetAttribute("Epoch", IntegerValue(m_fabric.GetEpoch()));
        server->TraceConnectWithoutContext(
            "Answered",
            MakeSink<const std::string&, uint32_t, const std::string&>(
                [this, msp = organization->GetMspId()](const std::string& id,
                                                       uint32_t status,
                                                       const std::string& /* reason */) {
                    if (status == 201) // Created
                    {
                        m_enrolled.emplace(msp, id);
                    }
                }));
        server->SetEnvironment(environment);
        server->SetOrganization(organization);
        server->SetReferee([this, name = environment.name](const std::string& id, bool isRight) {
            return m_serve.JudgeSecret(name + " " + id, isRight);
        });
        // test-network/organizations/fabric-ca: fabric-ca-server-config.yaml and registerEnroll.sh
        server->Register("admin",
                         {"adminpw",
                          FabricRole::CLIENT,
                          -1,
                          "",
                          {{"hf.Registrar.Roles", {"*"}}, {"hf.Registrar.Attributes", {"*"}}}});
        server->Register("user1", {"user1pw"});
        server->Register(label + "admin", {label + "adminpw", FabricRole::ADMIN});
        server->SetNode(environment.node);
        server->Initialize();
        m_authorities.push_back(server);

        auto facts = peer.facts;
        facts["host"] = facts["name"] = "ca." + domain;
        facts["caName"] = environment.name;
        m_serve.GetWays().push_back({{"ca", peer.port.node, peer.port.server},
                                     GetAddress(participant, FabricCaServer::PORT),
                                     facts});
    }

    /// @return where guests reach the program that has @p port on @p server.
    Address GetAddress(const Participant& server, uint16_t port) const
    {
        return m_network.topology->GetSocketAddress(server.environment.node,
                                                    port + GuestListener::PORT_OFFSET);
    }

    /// @return the transport of a peer or orderer, with a second listener for real programs.
    Ptr<Transport> Listen(const Participant& server, const ServePart::Facts& facts)
    {
        auto transport = m_network.transport;
        if (m_hasTls)
        {
            const auto& name = server.environment.name;
            auto hosts = ServePart::GetLocalHosts();
            if (facts.at("name") != facts.at("host"))
            {
                hosts.push_back(facts.at("name"));
            }
            const auto tls = MakeTls(transport, server, name.substr(0, name.find('.')), hosts);
            tls->SetAttribute("ApplicationProtocol", StringValue("h2")); // RFC 9113, section 3.2
            transport = tls;
            WriteTlsRoot(server, facts.at("host"));
            WriteTlsRoot(server, facts.at("name"));
        }
        m_listeners.push_back(CreateObject<GuestListener>(
            server.environment.transport,
            transport,
            [this](Ptr<MessageChannel> channel) { return Introduce(channel); }));
        return m_listeners.back();
    }

    /// Tells the server that @p channel is of a real program.
    Ptr<MessageChannel> Introduce(Ptr<MessageChannel> channel) const
    {
        const auto tls = DynamicCast<TlsMessageChannel>(channel);
        channel->AggregateObject(CreateObject<ExternalClient>(
            tls ? tls->GetPeerCertificate() : SharedBytes(),
            [this] { return m_serve.GetRealClock(); },
            FindAddresses(GetSocketHost(channel->GetPeer()))));
        return channel;
    }

    /// @return the first port to each peer and orderer; if possible one at the guest @p client, so
    /// that a program stays behind the same link.
    ExternalClient::Addresses FindAddresses(Ipv4Address client) const
    {
        ExternalClient::Addresses own;
        ExternalClient::Addresses others;
        for (const auto& way : m_serve.GetWays())
        {
            const bool isPeer = way.port.protocol == "fabric";
            if (way.number > 0 && (isPeer || way.port.protocol == "orderer"))
            {
                const auto guest =
                    m_network.topology->GetSocketAddress(Names::Find<Node>(way.port.node), 0);
                const auto port = isPeer ? FabricPeer::PORT : FabricOrderer::PORT;
                (GetSocketHost(guest) == client ? own : others)
                    .emplace(way.port.server + ":" + std::to_string(port),
                             way.facts.at("name") + ":" + std::to_string(way.number));
            }
        }
        own.merge(others);
        return own;
    }

    std::string GetFolder(const std::string& organization) const
    {
        return (organization == ORDERER_ORGANIZATION ? "ordererOrganizations/"
                                                     : "peerOrganizations/") +
               m_fabric.GetOrganization(organization)->GetDomain() + "/";
    }

    /// Issues Admin, and User1, User2 … for the organisation's roles.
    void IssueUsers(const OrganizationSpec& spec)
    {
        auto& consortium = m_fabric.GetConsortium();
        auto& files = m_serve.GetCredentials();
        const auto organization = m_fabric.GetOrganization(spec.name);
        const auto crypto = m_fabric.GetParticipant(spec.GetNodeName(1))
                                .environment.crypto; // which never signs for them
        const auto users = std::max<std::size_t>({spec.roles.size(), spec.attributes.size(), 1});
        for (uint32_t number = 0; number <= users; ++number)
        {
            const auto name = number == 0 ? "Admin" : "User" + std::to_string(number);
            const auto user = number == 0
                                  ? consortium.Issue(spec.name, name, FabricRole::ADMIN, crypto)
                                  : consortium.IssueUser(spec.name, number, crypto);
            m_users.insert(user->GetIdentity().Serialize().ToString());
            const auto folder =
                GetFolder(spec.name) + "users/" + user->GetIdentity().GetCommonName();
            files[folder + "/msp/signcerts/cert.pem"] =
                EncodePem(PEM_CERTIFICATE, user->GetIdentity().GetCertificate());
            files[folder + "/msp/signcerts/" + user->GetIdentity().GetCommonName() + "-cert.pem"] =
                files[folder + "/msp/signcerts/cert.pem"]; // cryptogen's name for it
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

    /// @param alias the name that @p server has in the test network, without its domain; or empty
    ServePart::Facts DescribeServer(const Participant& server, const std::string& alias) const
    {
        const auto organization = m_fabric.GetOrganization(server.organization);
        const auto& host = server.environment.signer->GetIdentity().GetCommonName();
        auto chaincodes = m_fabric.GetChaincode();
        for (const auto& further : m_network.scenario.GetEntries("fabric.chaincodes"))
        {
            chaincodes.append(" ").append(further.GetLabel());
        }
        return {{"tls", m_hasTls ? "true" : "false"},
                {"host", host},
                {"name", alias.empty() ? host : alias + "." + organization->GetDomain()},
                {"organization", server.organization},
                {"msp", organization->GetMspId()},
                {"domain", organization->GetDomain()},
                {"channels", ""},
                {"chaincodes", chaincodes}};
    }

    /// @param name of the program on @p server, without the domain @param hosts its further names
    Ptr<TlsTransport> MakeTls(Ptr<Transport> below,
                              const Participant& server,
                              const std::string& name,
                              const std::vector<std::string>& hosts)
    {
        auto tls = GuestListener::MakeTls(m_network.scenario, below, server.machine, m_stream);
        m_stream += Crypto::STREAMS;
        tls->SetAttribute("Epoch", UintegerValue(m_fabric.GetEpoch()));
        tls->SetAttribute("HandshakeTimeout", TimeValue(Seconds(5))); // as for simulated clients
        tls->SetStrand(CreateObject<Strand>(server.records));
        tls->SetCredentials(m_fabric.GetConsortium().IssueTls(server.organization,
                                                              name,
                                                              *FindFabricRole(server.role),
                                                              hosts));
        return tls;
    }

    /// Writes the certificate that the clients of @p server trust, in the folder for @p host.
    void WriteTlsRoot(const Participant& server, const std::string& host)
    {
        const auto organization = m_fabric.GetOrganization(server.organization);
        const auto root = EncodePem(PEM_CERTIFICATE, organization->GetTlsRoot());
        const auto folder = GetFolder(server.organization);
        const auto own = folder + server.role + "s/" + host;
        const auto name = "/tlsca." + organization->GetDomain() + "-cert.pem";
        auto& files = m_serve.GetCredentials();
        files[own + "/tls/ca.crt"] = root;
        files[own + "/msp/tlscacerts" + name] = root;
        files[folder + "tlsca" + name] = root;
    }

    SharedNetwork& m_network;
    LedgerPart& m_ledger;
    FabricNetwork& m_fabric;
    ServePart& m_serve;
    bool m_hasTls;
    int64_t m_stream{0}; //!< the next random stream that is free
    std::vector<Ptr<GuestListener>> m_listeners;
    std::vector<Ptr<FabricCaServer>> m_authorities;
    std::set<std::string> m_users; //!< the serialized identities whose keys real programs get
    std::set<std::pair<std::string, std::string>> m_enrolled; //!< MSPs and IDs, at m_authorities
};

const Section GUEST_LEDGER_SECTION("guestLedger");
const PartMaker GUEST_LEDGER_PART("guestLedger", [](Simulation& simulation) {
    simulation.Add<GuestLedgerPart>(*simulation.Find<LedgerPart>(), *simulation.Find<ServePart>());
});

} // namespace
} // namespace iotledger
} // namespace ns3
