/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-network.h"

#include "ns3/abort.h"
#include "ns3/boolean.h"
#include "ns3/fabric-direct-client.h"
#include "ns3/gossip-roster.h"
#include "ns3/integer.h"
#include "ns3/lifecycle-chaincode.h"
#include "ns3/names.h"
#include "ns3/node-group.h"
#include "ns3/peer-list.h"
#include "ns3/pem-encoding.h"
#include "ns3/plain-gossip-comm.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <iterator>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the name of a node without its organisation: peer1 of peer1.org1.
std::string
GetHostName(const std::string& node)
{
    return node.substr(0, node.find('.'));
}

/// @return the chaincodes of a peer on one channel. It needs none to commit.
std::vector<InstalledChaincode>
MakeInstalledChaincodes(const std::vector<FabricNetwork::Deployment>& deployments,
                        const FabricNetwork::Participant& peer)
{
    if (peer.onlyCommits)
    {
        return {};
    }
    std::vector<InstalledChaincode> installed;
    installed.reserve(deployments.size());
    for (const auto& deployment : deployments)
    {
        installed.push_back({deployment.name, "1.0", deployment.make(peer.environment.name)});
    }
    return installed;
}

} // namespace

std::vector<Ptr<Executor>>
FabricNetwork::GetProcesses(const Participant& participant)
{
    std::vector<Ptr<Executor>> processes{participant.environment.process};
    if (participant.records)
    {
        processes.push_back(participant.records);
    }
    return processes;
}

FabricNetwork::FabricNetwork()
{
    m_ordererFactory.SetTypeId(FabricOrderer::GetTypeId());
    m_peerFactory.SetTypeId(FabricPeer::GetTypeId());
    m_clientFactory.SetTypeId(FabricGatewayClient::GetTypeId());
    m_directClientFactory.SetTypeId(FabricDirectClient::GetTypeId());
    m_cryptoFactory.SetTypeId(Crypto::GetTypeId());
}

ObjectFactory&
FabricNetwork::GetOrdererFactory()
{
    return m_ordererFactory;
}

ObjectFactory&
FabricNetwork::GetPeerFactory()
{
    return m_peerFactory;
}

ObjectFactory&
FabricNetwork::GetClientFactory()
{
    return m_clientFactory;
}

ObjectFactory&
FabricNetwork::GetDirectClientFactory()
{
    return m_directClientFactory;
}

ObjectFactory&
FabricNetwork::GetCryptoFactory()
{
    return m_cryptoFactory;
}

void
FabricNetwork::SetProcessConfigure(
    std::function<void(const std::string& role, Process& process)> configure)
{
    m_configureProcess = std::move(configure);
}

void
FabricNetwork::SetTlsConfigure(std::function<void(TlsTransport& transport)> configure)
{
    m_configureTls = std::move(configure);
}

void
FabricNetwork::Place(const Settings& settings, HostHelper& hosts)
{
    Place(settings, [&hosts](const std::string& name) {
        const auto machine = hosts.Place(name);
        auto node = CreateObject<Node>();
        Names::Add(name, node);
        return std::pair(node, machine);
    });
}

void
FabricNetwork::Place(const Settings& settings, const NodeSource& findNode)
{
    m_settings = settings;
    if (settings.epoch != DEFAULT_EPOCH) // else the factories keep what they were given
    {
        for (auto* factory :
             {&m_ordererFactory, &m_peerFactory, &m_clientFactory, &m_directClientFactory})
        {
            factory->Set("Epoch", IntegerValue(settings.epoch));
        }
    }
    if (settings.deployments.empty())
    {
        const auto makeAny = [make = settings.makeChaincode](const std::string& /* peer */) {
            return make();
        };
        m_settings.deployments.push_back(
            {settings.chaincode, settings.makeChaincodeFor ? settings.makeChaincodeFor : makeAny});
    }
    const auto place = [this, &findNode](const std::string& name,
                                         const std::string& role,
                                         const std::string& organization) -> Participant& {
        const auto [node, machine] = findNode(name);
        return m_participants.emplace_back(
            MakeParticipant(name, role, organization, node, machine));
    };
    for (const auto& name : NameNodes("orderer", settings.orderers))
    {
        auto& orderer = place(name, "orderer", ORDERER_ORGANIZATION);
        orderer.environment.process = MakeProcess("orderer", orderer.machine);
    }
    for (const auto& organization : settings.organizations)
    {
        for (uint32_t number = 1; number <= organization.peers; ++number)
        {
            auto& peer = place(organization.GetNodeName(number), "peer", organization.name);
            peer.environment.process = MakeProcess("peer", peer.machine);
            peer.chaincode = MakeProcess("chaincode", peer.machine);
            peer.onlyCommits = number > organization.CountEndorsingPeers();
        }
    }
    m_servers = m_participants.size();
    for (uint32_t number = 0; number < settings.clients; ++number)
    {
        const auto organization = GetGateway(number).organization;
        const auto name = "client" + std::to_string(number + 1);
        auto [node, machine] = findNode(name);
        if (number >= settings.workers) // it works in the process of another client
        {
            const auto& worker = m_participants[m_servers + number % settings.workers];
            machine.ledgerSpeed = worker.machine.ledgerSpeed;
        }
        auto& client = m_participants.emplace_back(MakeParticipant(name, "client", organization, node, machine));
        if (number < settings.workers) // a worker's process runs where its first client is
        {
            m_workers.push_back(MakeProcess("client", client.machine));
        }
        client.environment.process = m_workers[number % settings.workers];
    }
}

void
FabricNetwork::AddClient(const std::string& name, const std::vector<User>& users, HostHelper& hosts)
{
    auto node = CreateObject<Node>();
    Names::Add(name, node);
    AddClient(name, users, node, hosts.Place(name));
}

void
FabricNetwork::AddClient(const std::string& name,
                         const std::vector<User>& users,
                         Ptr<Node> node,
                         const Machine& machine)
{
    auto participant = MakeParticipant(name, "client", users.front().organization, node, machine);
    participant.environment.process = MakeProcess("client", machine);
    m_addedClients.push_back({std::move(participant), users, {}});
}

int64_t
FabricNetwork::Install(Ptr<const NetworkTopology> topology,
                       Ptr<Transport> transport,
                       int64_t stream)
{
    const auto findAddress = [topology](Ptr<Node> node, uint16_t port) {
        return topology->GetSocketAddress(node, port);
    };
    return Install(findAddress, transport, stream);
}

int64_t
FabricNetwork::Install(AddressSource findAddress, Ptr<Transport> transport, int64_t stream)
{
    m_findAddress = std::move(findAddress);
    auto random = CreateObject<UniformRandomVariable>();
    int64_t next = stream;
    random->SetStream(next++);
    m_consortium =
        std::make_unique<FabricConsortium>(m_settings.organizations, m_settings.epoch, random);
    const auto assignStreams = [&next](const auto& objects) {
        for (const auto& object : objects)
        {
            next += object->AssignStreams(next);
        }
    };
    for (std::size_t i = 0; i < m_servers; ++i)
    {
        const auto& server = m_participants[i];
        next += server.environment.process->AssignStreams(next);
        next += server.chaincode ? server.chaincode->AssignStreams(next) : 0;
    }
    assignStreams(m_workers);
    for (const auto& participant : m_participants) // real keys are drawn from these streams
    {
        next += participant.environment.crypto->AssignStreams(next);
    }
    IssueIdentities(transport);
    const auto blocks = MakeGenesisBlocks();
    InstallOrderers(blocks);
    InstallPeers(blocks, transport);
    InstallClients();
    assignStreams(m_orderers);
    assignStreams(m_peers);
    assignStreams(m_connections);
    assignStreams(m_clients);
    next += InstallAddedClients(transport, next); // last: the others draw the same without them
    return next - stream;
}

int64_t
FabricNetwork::Build(const Settings& settings,
                     Ptr<NetworkTopology> topology,
                     Ptr<Transport> transport,
                     HostHelper& hosts,
                     int64_t stream)
{
    Place(settings, hosts);
    NodeContainer nodes;
    for (const auto& participant : m_participants)
    {
        nodes.Add(participant.environment.node);
    }
    // Orderers and peers connect like devices, so that each can have a link with its own delay.
    topology->Build(NodeContainer(), nodes);
    return Install(topology, transport, stream);
}

void
FabricNetwork::Define(const std::string& channel, FabricGatewayClient::Done done)
{
    const auto left = std::make_shared<std::size_t>(m_settings.deployments.size());
    const auto worst = std::make_shared<std::optional<TransactionResult>>();
    for (const auto& deployment : m_settings.deployments)
    {
        Define(channel, deployment, [left, worst, done](const TransactionResult& result) {
            if (!*worst || (*worst)->IsSuccess())
            {
                *worst = result;
            }
            if (--*left == 0)
            {
                done(**worst);
            }
        });
    }
}

void
FabricNetwork::Define(const std::string& channel,
                      const Deployment& deployment,
                      FabricGatewayClient::Done done)
{
    const auto policy = deployment.policies.find(channel);
    TransactionRequest request;
    request.channel = channel;
    request.chaincode = LifecycleChaincode::NAME;
    const std::vector<std::string> arguments{"CommitChaincodeDefinition",
                                             deployment.name,
                                             "1.0",
                                             "1",
                                             policy == deployment.policies.end() ? ""
                                                                                 : policy->second};
    for (const auto& argument : arguments)
    {
        request.arguments.push_back(SharedBytes(argument));
    }
    if (!deployment.collections.empty())
    {
        request.arguments.emplace_back(deployment.collections);
    }
    InvokeAsAdministrator(request, std::move(done));
}

std::vector<TransactionRequest>
FabricNetwork::GetInitRequests() const
{
    std::vector<TransactionRequest> requests;
    for (const auto& channel : m_settings.channels)
    {
        for (const auto& deployment : m_settings.deployments)
        {
            if (deployment.init)
            {
                auto& request = requests.emplace_back();
                request.channel = channel;
                request.chaincode = deployment.name;
                request.isInit = true;
                for (const auto& argument : *deployment.init)
                {
                    request.arguments.emplace_back(argument);
                }
            }
        }
    }
    return requests;
}

void
FabricNetwork::InvokeAsAdministrator(const TransactionRequest& request,
                                     FabricGatewayClient::Done done)
{
    const auto& administrator = m_administrators.at(request.channel);
    const auto insist = [this, request, administrator, done](const TransactionResult& result) {
        if (result.code != GetGrpcCodeName(GrpcCode::FAILED_PRECONDITION))
        {
            done(result);
            return;
        }
        // No gateway finds endorsers for a policy that nobody can meet. Administrators name the
        // peers themselves, as with Fabric's tool, and hear from the committing peers.
        auto explicitly = request;
        for (const auto& organization : m_settings.organizations)
        {
            if (m_consortium->IsMember(organization.name, request.channel))
            {
                explicitly.endorsingOrganizations.push_back(
                    m_consortium->GetMspId(organization.name));
            }
        }
        administrator->Invoke(explicitly, done);
    };
    administrator->Invoke(request, insist);
}

void
FabricNetwork::LimitValidity(const FabricIdentity& identity, Time until)
{
    const auto renewed =
        m_consortium->Renew(identity, until, m_participants[m_servers].environment.crypto);
    const auto replace = [&identity, &renewed](const auto& clients) {
        bool isFound = false;
        for (const auto& client : clients)
        {
            if (client->GetIdentity() == identity)
            {
                client->SetSigner(*renewed);
                isFound = true;
            }
        }
        return isFound;
    };
    replace(m_clients);
    for (auto& added : m_addedClients)
    {
        if (replace(added.clients))
        {
            added.validUntil = until;
        }
    }
}

void
FabricNetwork::Revoke(const FabricIdentity& identity)
{
    m_consortium->Revoke(identity, Simulator::Now());
}

MspDefinition
FabricNetwork::GetMsp(const FabricIdentity& identity) const
{
    return m_consortium->GetMsp(m_consortium->FindIssuer(identity));
}

std::shared_ptr<FabricOrganization>
FabricNetwork::GetOrganization(const std::string& name) const
{
    return m_consortium->GetOrganization(name);
}

FabricConsortium&
FabricNetwork::GetConsortium()
{
    return *m_consortium;
}

std::unique_ptr<ChannelAdministrator>
FabricNetwork::MakeAdministrator(const FabricIdentity& identity, int64_t stream) const
{
    auto environment = m_participants[m_servers].environment;
    environment.signer = m_consortium->Issue(m_consortium->FindIssuer(identity),
                                             "Admin",
                                             FabricRole::ADMIN,
                                             environment.crypto);
    std::vector<Ptr<GrpcClient>> orderers;
    for (const auto& endpoint : GetEndpoints("orderer", FabricOrderer::PORT))
    {
        orderers.push_back(CreateObject<GrpcClient>(environment.transport,
                                                    environment.node,
                                                    endpoint.address,
                                                    endpoint.name));
        stream += orderers.back()->AssignStreams(stream);
    }
    return std::make_unique<ChannelAdministrator>(environment, orderers, m_settings.epoch);
}

const std::vector<Ptr<FabricOrderer>>&
FabricNetwork::GetOrderers() const
{
    return m_orderers;
}

Ptr<FabricOrderer>
FabricNetwork::FindOrderer(const std::string& node) const
{
    for (std::size_t i = 0; i < m_orderers.size(); ++i)
    {
        if (m_participants[i].environment.name == node)
        {
            return m_orderers[i];
        }
    }
    return nullptr;
}

std::string
FabricNetwork::FindLeader(const std::string& channel) const
{
    for (std::size_t i = 0; i < m_orderers.size(); ++i)
    {
        if (m_orderers[i]->IsLeader(channel))
        {
            return m_participants[i].environment.name;
        }
    }
    return "";
}

bool
FabricNetwork::IsBft() const
{
    return m_settings.config.IsBft();
}

const std::vector<Ptr<FabricPeer>>&
FabricNetwork::GetPeers() const
{
    return m_peers;
}

std::vector<Ptr<FabricPeer>>
FabricNetwork::GetPeers(const std::string& channel) const
{
    std::vector<Ptr<FabricPeer>> members;
    for (const auto& peer : m_peers)
    {
        if (std::ranges::contains(peer->GetChannels(), channel))
        {
            members.push_back(peer);
        }
    }
    return members;
}

const std::vector<Ptr<FabricClient>>&
FabricNetwork::GetClients() const
{
    return m_clients;
}

std::vector<Ptr<FabricClient>>
FabricNetwork::FindClients(const std::string& name) const
{
    std::vector<Ptr<FabricClient>> found;
    for (std::size_t i = 0; i < m_clients.size(); ++i)
    {
        if (m_participants[m_servers + i].environment.name == name)
        {
            found.push_back(m_clients[i]);
        }
    }
    for (const auto& added : m_addedClients)
    {
        for (std::size_t i = 0; i < added.clients.size(); ++i)
        {
            if (added.participant.environment.name == name || added.users[i].name == name)
            {
                found.push_back(added.clients[i]);
            }
        }
    }
    return found;
}

void
FabricNetwork::CloseConnections()
{
    for (std::size_t i = 0; i < m_clients.size() && !m_settings.hasDirectClients; ++i)
    {
        m_connections[i]->Close(); // the first ones are theirs
    }
}

const std::vector<FabricNetwork::Participant>&
FabricNetwork::GetParticipants() const
{
    return m_participants;
}

const FabricNetwork::Participant&
FabricNetwork::GetParticipant(const std::string& name) const
{
    for (const auto& participant : m_participants)
    {
        if (participant.environment.name == name)
        {
            return participant;
        }
    }
    return FindAddedClient(name).participant;
}

const std::vector<Ptr<FabricGatewayClient>>&
FabricNetwork::GetClients(const std::string& name) const
{
    return FindAddedClient(name).clients;
}

const std::vector<FabricNetwork::User>&
FabricNetwork::GetUsers(const std::string& name) const
{
    return FindAddedClient(name).users;
}

void
FabricNetwork::SetIdentity(const std::string& name,
                           std::size_t client,
                           std::shared_ptr<const FabricSigner> signer)
{
    auto& added = m_addedClients[&FindAddedClient(name) - m_addedClients.data()];
    if (added.validUntil.IsStrictlyPositive())
    {
        signer = m_consortium->Renew(signer->GetIdentity(),
                                     added.validUntil,
                                     added.participant.environment.crypto);
    }
    added.clients[client]->SetSigner(*signer);
    if (client == 0)
    {
        added.participant.environment.signer = signer;
    }
}

const FabricNetwork::AddedClient&
FabricNetwork::FindAddedClient(const std::string& name) const
{
    const auto found =
        std::find_if(m_addedClients.begin(), m_addedClients.end(), [&name](const auto& added) {
            return added.participant.environment.name == name;
        });
    NS_ABORT_MSG_IF(found == m_addedClients.end(), "FabricNetwork: there is no node " << name);
    return *found;
}

Ptr<Process>
FabricNetwork::GetWorker(uint32_t number) const
{
    return m_workers.at(number);
}

std::size_t
FabricNetwork::CountWorkers() const
{
    return m_workers.size();
}

Ptr<FabricGatewayClient>
FabricNetwork::GetAdministrator(const std::string& channel) const
{
    return m_administrators.at(channel);
}

const std::string&
FabricNetwork::GetChaincode() const
{
    return m_settings.chaincode;
}

int64_t
FabricNetwork::GetEpoch() const
{
    return m_settings.epoch;
}

std::vector<std::string>
FabricNetwork::GetChannels(const FabricIdentity& identity) const
{
    std::vector<std::string> channels;
    for (const auto& channel : m_settings.channels)
    {
        if (m_consortium->IsMember(m_consortium->FindIssuer(identity), channel))
        {
            channels.push_back(channel);
        }
    }
    return channels;
}

GossipRoster*
FabricNetwork::GetRoster() const
{
    return m_roster.get();
}

void
FabricNetwork::Dispose()
{
    const auto dispose = [](const auto& objects) {
        for (const auto& object : objects)
        {
            object->Dispose();
        }
    };
    dispose(m_clients); // programs come first: they still use the connections and transports
    for (const auto& added : m_addedClients)
    {
        dispose(added.clients);
    }
    dispose(m_peers);
    dispose(m_orderers);
    dispose(m_connections);
    dispose(m_tls);
    m_roster = nullptr;
}

FabricNetwork::Participant
FabricNetwork::MakeParticipant(const std::string& name,
                               const std::string& role,
                               const std::string& organization,
                               Ptr<Node> node,
                               const Machine& machine) const
{
    Participant participant;
    participant.role = role;
    participant.organization = organization;
    participant.machine = machine.ForLedgerProcess();
    participant.environment.node = node;
    participant.environment.name = name;
    participant.environment.disk = CreateObject<DiskAccount>(machine.disk);
    participant.environment.crypto = m_cryptoFactory.Create<Crypto>();
    participant.environment.crypto->SetProfile(participant.machine.profile);
    return participant;
}

Ptr<Process>
FabricNetwork::MakeProcess(const std::string& role, const Machine& machine) const
{
    auto process = machine.MakeLedgerProcess();
    if (m_configureProcess)
    {
        m_configureProcess(role, *process);
    }
    return process;
}

const FabricNetwork::Participant&
FabricNetwork::GetGateway(uint32_t client) const
{
    return GetParticipant(FindGateway(m_settings.organizations, m_settings.gateways, client));
}

void
FabricNetwork::IssueIdentities(Ptr<Transport> transport)
{
    for (auto& participant : m_participants)
    {
        if (participant.role != "client")
        {
            participant.environment.signer =
                m_consortium->Issue(participant.organization,
                                    GetHostName(participant.environment.name),
                                    *FindFabricRole(participant.role),
                                    participant.environment.crypto);
        }
        participant.environment.transport =
            m_settings.hasTls ? MakeTransport(participant, transport) : transport;
    }
    IssueClients();
}

void
FabricNetwork::IssueClients()
{
    std::map<std::string, uint32_t> users; // how many an organisation has so far
    for (std::size_t i = m_servers; i < m_participants.size(); ++i)
    {
        const auto& organization = m_participants[i].organization;
        auto& environment = m_participants[i].environment;
        const auto client = i - m_servers;
        const auto& owners = m_settings.identityOwners;
        const auto first =
            m_servers + (owners.empty() ? client % m_settings.identities : owners.at(client));
        // A client signs on its own machine, with the identity that it may share.
        environment.signer =
            i == first
                ? m_consortium->IssueUser(organization, ++users[organization], environment.crypto)
                : std::make_shared<const FabricSigner>(
                      m_participants[first].environment.signer->WithCrypto(environment.crypto));
    }
}

Ptr<Transport>
FabricNetwork::MakeTransport(Participant& participant, Ptr<Transport> transport)
{
    auto tls = CreateObject<TlsTransport>();
    if (m_settings.epoch != DEFAULT_EPOCH)
    {
        tls->SetAttribute("Epoch", UintegerValue(m_settings.epoch));
    }
    if (m_configureTls)
    {
        m_configureTls(*tls);
    }
    const bool isOrderer = participant.role == "orderer";
    const bool isMutual = isOrderer || (participant.role == "peer" && m_settings.hasMutualTls);
    tls->SetAttribute("ClientAuthentication", BooleanValue(isMutual));
    // Fabric v2.4.3, internal/pkg/comm: server.go, SessionTicketsDisabled; config.go,
    // DefaultConnectionTimeout. Its clients keep no tickets.
    tls->SetAttribute("Resumption", BooleanValue(false));
    tls->SetAttribute("HandshakeTimeout", TimeValue(Seconds(5)));
    tls->SetTransport(transport);
    tls->SetCrypto(participant.environment.crypto);
    // A goroutine that encrypts or decrypts a record runs next (Go 1.19, runtime/proc.go: runnext):
    // it shares the cores with its program, but does not wait for the program's other tasks.
    participant.records = participant.machine.MakeLedgerProcess();
    tls->SetStrand(CreateObject<Strand>(participant.records));
    auto credentials = m_consortium->IssueTls(participant.organization,
                                              GetHostName(participant.environment.name),
                                              *FindFabricRole(participant.role));
    if (isOrderer)
    {
        m_consenterKeys.push_back(SharedBytes(EncodePem("CERTIFICATE", credentials.chain.front())));
    }
    tls->SetCredentials(std::move(credentials));
    m_tls.push_back(tls);
    return tls;
}

std::vector<SharedBytes>
FabricNetwork::MakeGenesisBlocks() const
{
    const auto orderers = NameNodes("orderer", m_settings.orderers);
    auto keys = m_consenterKeys;
    keys.resize(orderers.size()); // without TLS there are none
    std::vector<SharedBytes> blocks;
    for (const auto& channel : m_settings.channels)
    {
        blocks.push_back(m_consortium->MakeGenesisBlock(m_settings.config,
                                                        channel,
                                                        orderers,
                                                        FabricOrderer::PORT,
                                                        keys));
    }
    return blocks;
}

std::vector<FabricEndpoint>
FabricNetwork::GetEndpoints(const std::string& role, uint16_t port) const
{
    std::vector<FabricEndpoint> endpoints;
    for (const auto& participant : m_participants)
    {
        if (participant.role == role && !participant.onlyCommits)
        {
            endpoints.push_back({participant.environment.name + ":" + std::to_string(port),
                                 m_consortium->GetMspId(participant.organization),
                                 m_findAddress(participant.environment.node, port)});
        }
    }
    return endpoints;
}

void
FabricNetwork::InstallOrderers(const std::vector<SharedBytes>& blocks)
{
    const auto endpoints = GetEndpoints("orderer", FabricOrderer::PORT);
    for (std::size_t i = 0; i < m_settings.orderers; ++i)
    {
        const auto& participant = m_participants[i];
        auto orderer = m_ordererFactory.Create<FabricOrderer>();
        orderer->SetEnvironment(participant.environment);
        for (const auto& endpoint : endpoints)
        {
            orderer->AddOrderer(endpoint.name, endpoint.address);
        }
        for (const auto& block : blocks)
        {
            orderer->Join(block);
        }
        participant.environment.node->AddApplication(orderer);
        m_orderers.push_back(orderer);
    }
}

void
FabricNetwork::InstallPeers(const std::vector<SharedBytes>& blocks, Ptr<Transport> transport)
{
    const auto orderers = GetEndpoints("orderer", FabricOrderer::PORT);
    const auto peers = std::make_shared<const PeerList>(GetEndpoints("peer", FabricPeer::PORT));
    if (m_settings.isMembershipLoad)
    {
        auto endpoints = GetEndpoints("peer", PlainGossipComm::PORT);
        for (std::size_t place = 0; place < endpoints.size(); ++place)
        {
            endpoints[place].name = peers->GetAll()[place].name;
        }
        m_roster = std::make_shared<GossipRoster>(PeerList(std::move(endpoints)), transport);
    }
    for (std::size_t number = orderers.size(); number < m_servers; ++number)
    {
        const auto& participant = m_participants[number];
        auto peer = m_peerFactory.Create<FabricPeer>();
        const bool isFirst = participant.environment.name.starts_with("peer1.");
        if (participant.onlyCommits)
        {
            peer->SetAttribute("Gossip", BooleanValue(false));
        }
        else
        {
            peer->SharePeers(peers, m_roster);
            if (m_settings.onlyFirstPeerPulls && !isFirst)
            {
                peer->SetAttribute("OrgLeader", BooleanValue(false));
            }
        }
        peer->SetEnvironment(participant.environment);
        peer->SetChaincodeProcess(participant.chaincode);
        peer->SetOrderers(orderers);
        for (std::size_t i = 0; i < blocks.size(); ++i)
        {
            if (m_consortium->IsMember(participant.organization, m_settings.channels[i]))
            {
                peer->Join(blocks[i], MakeInstalledChaincodes(m_settings.deployments, participant));
            }
        }
        participant.environment.node->AddApplication(peer);
        m_peers.push_back(peer);
    }
}

void
FabricNetwork::InstallClients()
{
    const auto peers = GetEndpoints("peer", FabricPeer::PORT);
    const auto orderers = GetEndpoints("orderer", FabricOrderer::PORT);
    const auto servers = std::make_shared<std::vector<FabricEndpoint>>(peers);
    servers->insert(servers->end(), orderers.begin(), orderers.end());
    const auto profile = std::make_shared<FabricDirectClient::ConnectionProfile>();
    profile->orderers = orderers;
    for (const auto& organization : m_settings.organizations)
    {
        const auto isOwn = [mspId = organization.GetMspId()](const FabricEndpoint& peer) {
            return peer.mspId == mspId;
        };
        for (const auto& channel : m_settings.channels)
        {
            if (m_settings.hasDirectClients && organization.IsMember(channel))
            {
                auto& members = profile->peers[channel];
                std::copy_if(peers.begin(), peers.end(), std::back_inserter(members), isOwn);
            }
        }
    }
    for (std::size_t i = m_servers; i < m_participants.size(); ++i)
    {
        const auto& environment = m_participants[i].environment;
        if (m_settings.hasDirectClients)
        {
            auto client = m_directClientFactory.Create<FabricDirectClient>();
            client->SetEnvironment(environment);
            client->SetServers(servers);
            client->SetConnectionProfile(profile);
            client->AddDiscoveryInterest(m_settings.chaincode, m_settings.discoveredCollections);
            environment.node->AddApplication(client);
            m_clients.push_back(client);
        }
        else
        {
            const auto connection =
                Connect(environment, GetGateway(static_cast<uint32_t>(i - m_servers)));
            // grpc-js v1.6.7, subchannel.ts, leaves Node's windows of 65,535 B as they are.
            connection->SetAttribute("DynamicWindow", BooleanValue(!m_settings.hasNodeClients));
            m_clients.push_back(MakeClient(environment, connection));
        }
    }
    InstallAdministrators();
}

void
FabricNetwork::InstallAdministrators()
{
    // An administrator uses the node and the connection of the first client that may use a channel.
    const auto first = m_clients.empty() ? m_settings.orderers : m_servers;
    std::map<std::size_t, Ptr<FabricGatewayClient>> administrators; // by participant
    for (const auto& channel : m_settings.channels)
    {
        std::size_t number = first;
        while (number < m_participants.size() &&
               !m_consortium->IsMember(m_participants[number].organization, channel))
        {
            ++number;
        }
        NS_ABORT_MSG_IF(number == m_participants.size(),
                        "no client may use the channel " << channel);
        auto& administrator = administrators[number];
        if (!administrator)
        {
            administrator = MakeDefiner(m_participants[number], number - first);
        }
        m_administrators[channel] = administrator;
    }
}

/// @return an administrator who defines chaincodes. @param client its number, if it is one
Ptr<FabricGatewayClient>
FabricNetwork::MakeDefiner(const Participant& participant, std::size_t client)
{
    auto environment = participant.environment;
    environment.signer = m_consortium->Issue(participant.organization,
                                             "Admin",
                                             FabricRole::ADMIN,
                                             environment.crypto);
    Ptr<GrpcClient> connection;
    if (participant.role == "peer")
    {
        connection = Connect(environment, participant); // in the peer's process
    }
    else
    {
        connection = m_settings.hasDirectClients
                         ? Connect(environment, GetGateway(static_cast<uint32_t>(client)))
                         : m_connections[client];
    }
    auto administrator = MakeClient(environment, connection);
    // The clients' time limits are the workload's: the chaincode is to be defined even where no
    // transaction is awaited to its end.
    const Time patience = Seconds(60);
    for (const auto* limit : {"EvaluateTimeout", "EndorseTimeout", "SubmitTimeout"})
    {
        administrator->SetAttribute(limit, TimeValue(patience));
    }
    const auto& config = m_settings.config;
    const Time timer =
        config.IsBft() ? config.bft.options.requestBatchMaxInterval : config.batchTimeout;
    administrator->SetAttribute("CommitStatusTimeout", TimeValue(timer + patience));
    return administrator;
}

/// Gives the users of each node their identities, and those of one organisation a connection to one
/// of its peers, which the nodes take in turn. @return how many random streams it took.
int64_t
FabricNetwork::InstallAddedClients(Ptr<Transport> transport, int64_t stream)
{
    int64_t next = stream;
    while (m_installedClients < m_addedClients.size())
    {
        auto& added = m_addedClients[m_installedClients++];
        auto& participant = added.participant;
        auto& environment = participant.environment;
        next += environment.process->AssignStreams(next);
        next += environment.crypto->AssignStreams(next);
        environment.transport =
            m_settings.hasTls ? MakeTransport(participant, transport) : transport;
        std::map<std::string, Ptr<GrpcClient>> connections; // by organisation
        for (const auto& user : added.users)
        {
            auto own = environment;
            GetOrganization(user.organization)->AddAttributes(user.name, user.attributes);
            own.signer = m_consortium->Issue(user.organization,
                                             user.name,
                                             FabricRole::CLIENT,
                                             environment.crypto);
            auto& connection = connections[user.organization];
            if (!connection)
            {
                const auto number = m_connected[user.organization]++;
                connection = Connect(own, user.peer.empty() ? GetPeer(user.organization, number) : GetParticipant(user.peer));
                next += connection->AssignStreams(next);
            }
            added.clients.push_back(MakeClient(own, connection));
            environment.signer = environment.signer ? environment.signer : own.signer;
        }
    }
    return next - stream;
}

/// @param number of whoever asks: each gets the next of the organisation's endorsing peers
const FabricNetwork::Participant&
FabricNetwork::GetPeer(const std::string& organization, uint32_t number) const
{
    const auto& all = m_settings.organizations;
    const auto spec = std::find_if(all.begin(), all.end(), [&organization](const auto& candidate) {
        return candidate.name == organization;
    });
    return GetParticipant(spec->GetNodeName(number % spec->CountEndorsingPeers() + 1));
}

/// @return a connection to the gateway of a peer, not opened yet.
Ptr<GrpcClient>
FabricNetwork::Connect(const FabricEnvironment& environment, const Participant& gateway)
{
    const auto& peer = gateway.environment;
    m_connections.push_back(
        CreateObject<GrpcClient>(environment.transport,
                                 environment.node,
                                 m_findAddress(peer.node, FabricPeer::PORT),
                                 peer.name + ":" + std::to_string(FabricPeer::PORT)));
    return m_connections.back();
}

Ptr<FabricGatewayClient>
FabricNetwork::MakeClient(const FabricEnvironment& environment, Ptr<GrpcClient> connection) const
{
    auto client = m_clientFactory.Create<FabricGatewayClient>();
    client->SetEnvironment(environment);
    client->SetConnection(connection);
    environment.node->AddApplication(client);
    return client;
}

} // namespace iotledger
} // namespace ns3
