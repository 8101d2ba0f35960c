/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_NETWORK_H
#define FABRIC_NETWORK_H

#include "ns3/channel-administrator.h"
#include "ns3/channel-config.h"
#include "ns3/default-epoch.h"
#include "ns3/fabric-consortium.h"
#include "ns3/fabric-gateway-client.h"
#include "ns3/fabric-orderer.h"
#include "ns3/fabric-peer.h"
#include "ns3/host-helper.h"
#include "ns3/network-topology.h"
#include "ns3/object-factory.h"
#include "ns3/organization-spec.h"
#include "ns3/tls-transport.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class Chaincode;

/**
 * @ingroup iot-ledger
 * @brief A Fabric network: orderers, peers and clients, and channels that all run the same
 * chaincodes.
 *
 * All orderers serve all channels. Peers join those that their organisation is a member of.
 *
 * Set attributes of the programs on the factories before the network is built. Clients can call the
 * chaincode once the transaction that Define sends has been committed:
 *
 *     FabricNetwork::Settings settings;
 *     settings.organizations = {{"Org1", 2}, {"Org2", 2}}; // with two peers each
 *     settings.channels = {"meters"};
 *     settings.chaincode = "meter";
 *     settings.makeChaincode = [] { return std::make_shared<MeterChaincode>(); };
 *     FabricNetwork network;
 *     network.Build(settings, topology, transport, hosts, 0);
 *     Simulator::Schedule(Seconds(5), [&] { network.Define("meters", [](const auto&) {}); });
 */
class FabricNetwork
{
  public:
    /// A chaincode that is installed on all endorsing peers, and defined on all channels.
    struct Deployment
    {
        std::string name;
        /// It is called for each peer and channel, with the name of the peer.
        std::function<std::shared_ptr<Chaincode>(const std::string& peer)> make;
        /// Its encoded ApplicationPolicy by channel. Without one, the channel's policy applies.
        std::map<std::string, std::string> policies{};
        std::string collections{}; //!< its private data collections, a CollectionConfigPackage
        /// Arguments of its Init, the function's name first. None: Init is not called.
        std::optional<std::vector<std::string>> init{};
    };

    struct Settings
    {
        std::vector<OrganizationSpec> organizations;
        uint32_t orderers{3};
        uint32_t clients{1};
        uint32_t workers{1};               //!< processes that run the clients, assigned in turn
        uint32_t identities{1};            //!< that the clients share, assigned in turn
        bool hasDirectClients{false};      //!< clients do without gateways
        std::vector<std::string> gateways; //!< peers that clients connect to in turn; empty: all
        std::vector<std::string> channels; //!< names
        ChannelConfig config;              //!< of every channel, except for the above
        std::string chaincode;
        std::function<std::shared_ptr<Chaincode>()>
            makeChaincode; //!< called for each peer and channel
        /// Only peer1 of each organisation gets blocks from orderers; other peers, by gossip.
        bool onlyFirstPeerPulls{false};
        bool hasTls{false};
        bool hasMutualTls{false}; //!< peers ask clients for certificates, as orderers always do

        /// Takes the place of makeChaincode, if it is not null. It gets the name of the peer.
        std::function<std::shared_ptr<Chaincode>(const std::string& peer)> makeChaincodeFor{};
        bool hasNodeClients{false}; //!< clients run on Node.js: their windows do not grow

        /// All chaincodes. If it is empty, `chaincode` is the only one, made by the functions
        /// above.
        std::vector<Deployment> deployments{};

        /// The collections of `chaincode` that direct clients name to the discovery service.
        std::vector<std::string> discoveredCollections{};

        int64_t epoch{DEFAULT_EPOCH}; //!< simulated time zero [s] since 1970-01-01 UTC

        /// For each client, the first client that has its identity, from 0. Empty: by `identities`.
        std::vector<uint32_t> identityOwners{};

        /// Alive and state messages are charged to the peers' hosts and links, but not simulated.
        bool isMembershipLoad{false};
    };

    /// A node of the network with its machine and programs.
    struct Participant
    {
        FabricEnvironment environment;
        std::string role;         //!< orderer, peer or client
        std::string organization; //!< name
        Machine machine;
        Ptr<Process> chaincode; //!< runs the chaincode of a peer; null for others
        Ptr<Process> records;   //!< encrypts and decrypts the node's TLS records; null: no TLS
        bool onlyCommits{false}; //!< it is a peer beyond OrganizationSpec::endorsingPeers
    };

    /// @return the processes of a node: its program's, and the one for its TLS records.
    static std::vector<Ptr<Executor>> GetProcesses(const Participant& participant);

    /// A user of the network whose identity a client has.
    struct User
    {
        std::string name;
        std::string organization;
        ClientAttributes attributes{}; //!< override those of the organization's clients
        std::string peer{}; //!< whose gateway it calls; empty: those of its organization in turn
    };

    FabricNetwork();

    ObjectFactory& GetOrdererFactory();      //!< of FabricOrderer
    ObjectFactory& GetPeerFactory();         //!< of FabricPeer
    ObjectFactory& GetClientFactory();       //!< of FabricGatewayClient
    ObjectFactory& GetDirectClientFactory(); //!< of FabricDirectClient
    ObjectFactory& GetCryptoFactory();       //!< of Crypto

    /// Sets attributes of every Process that is made from now on.
    /// @param configure gets the role of the process: orderer, peer, chaincode or client
    void SetProcessConfigure(
        std::function<void(const std::string& role, Process& process)> configure);

    /// Sets attributes of every TlsTransport that is made from now on.
    void SetTlsConfigure(std::function<void(TlsTransport& transport)> configure);

    /// Makes the nodes and their machines, without programs.
    void Place(const Settings& settings, HostHelper& hosts);

    /// Returns the node and the machine of a participant, such as peer1.org1.
    using NodeSource = std::function<std::pair<Ptr<Node>, Machine>(const std::string& name)>;

    /// Does the same on nodes that are there already. Without Settings::clients, the administrator
    /// of a channel uses the node of its first peer.
    void Place(const Settings& settings, const NodeSource& findNode);

    /**
     * Makes the node of a client that is not one of Settings::clients, such as a device. Call it
     * between Place and Install.
     * @param name of the node @param users whose identities its wallet holds, at least one
     */
    void AddClient(const std::string& name, const std::vector<User>& users, HostHelper& hosts);

    /// Lets a node that is there already be such a client. @param machine that it runs on
    void AddClient(const std::string& name,
                   const std::vector<User>& users,
                   Ptr<Node> node,
                   const Machine& machine);

    /**
     * Installs the programs.
     * @param topology which has connected the nodes @param transport carries their messages
     * @param stream first random stream of the identities and programs
     * @return how many were taken
     */
    int64_t Install(Ptr<const NetworkTopology> topology, Ptr<Transport> transport, int64_t stream);

    /// Returns the address and port at which others reach a server.
    using AddressSource = std::function<Address(Ptr<Node> node, uint16_t port)>;

    /// Does the same on nodes that no NetworkTopology has connected.
    int64_t Install(AddressSource findAddress, Ptr<Transport> transport, int64_t stream);

    /// Installs the clients that AddClient has added since Install, or since the last call. The
    /// parameters and the result are those of Install.
    int64_t InstallAddedClients(Ptr<Transport> transport, int64_t stream);

    /// Places the nodes, connects them by @p topology and installs the programs, in a simulation
    /// without other nodes. The parameters and the result are those of Place and Install.
    int64_t Build(const Settings& settings,
                  Ptr<NetworkTopology> topology,
                  Ptr<Transport> transport,
                  HostHelper& hosts,
                  int64_t stream);

    /// Has an administrator send the transactions that define the chaincodes on @p channel.
    /// @param done gets the result of one that failed, or else of the last one
    void Define(const std::string& channel, FabricGatewayClient::Done done);

    /// @return the calls of Init on all channels, to be sent once the chaincodes are defined
    std::vector<TransactionRequest> GetInitRequests() const;

    /// Has the administrator of the request's channel send it.
    void InvokeAsAdministrator(const TransactionRequest& request, FabricGatewayClient::Done done);

    /// Has its organisation certify the holder of @p identity anew, until @p until in whole
    /// seconds.
    void LimitValidity(const FabricIdentity& identity, Time until);

    /// @return the organisation that is named so in the settings, as a FabricCaServer needs it.
    std::shared_ptr<FabricOrganization> GetOrganization(const std::string& name) const;

    FabricConsortium& GetConsortium(); //!< once the programs are installed

    /// Has its organisation revoke the certificate of @p identity. A channel accepts it until its
    /// configuration gets the organisation's new MSP.
    void Revoke(const FabricIdentity& identity);
    MspDefinition GetMsp(const FabricIdentity& identity) const; //!< of its organisation, at present

    /// @return an administrator of the organisation of @p identity, who uses the first client's
    /// node
    /// @param stream first random stream of the administrator's connections, one to each orderer
    std::unique_ptr<ChannelAdministrator> MakeAdministrator(const FabricIdentity& identity,
                                                            int64_t stream) const;

    const std::vector<Ptr<FabricOrderer>>& GetOrderers() const; //!< orderer1 first
    const std::vector<Ptr<FabricPeer>>& GetPeers() const;       //!< one organisation after another

    bool IsBft() const; //!< @return whether its orderers use BFT
    const std::vector<Ptr<FabricClient>>& GetClients() const;   //!< client1 first
    const std::vector<Participant>& GetParticipants() const;    //!< orderers, peers, clients
    const Participant& GetParticipant(const std::string& name) const; //!< also one of AddClient
    /// @return the clients on the node @p name of AddClient: one for each user, in their order
    const std::vector<Ptr<FabricGatewayClient>>& GetClients(const std::string& name) const;
    const std::vector<User>& GetUsers(const std::string& name) const; //!< of the same clients

    /// Gives a client on the node @p name of AddClient another identity, as its user gets by
    /// enrolling. @param client its number there, from 0
    void SetIdentity(const std::string& name,
                     std::size_t client,
                     std::shared_ptr<const FabricSigner> signer);
    Ptr<Process> GetWorker(uint32_t number) const; //!< @param number from 0
    std::size_t CountWorkers() const;              //!< @return how many workers there are
    Ptr<FabricGatewayClient> GetAdministrator(const std::string& channel) const;
    const std::string& GetChaincode() const;
    int64_t GetEpoch() const; //!< @return Settings::epoch

    /// @return the clients on the node @p name, and those of the user @p name on other nodes.
    std::vector<Ptr<FabricClient>> FindClients(const std::string& name) const;

    /// Closes the connections of Settings::clients to their gateways. Their next calls open new
    /// ones.
    void CloseConnections();

    Ptr<FabricOrderer> FindOrderer(const std::string& node) const; //!< @return null: it is none

    /// @return the name of the orderer that leads @p channel; empty if none does.
    std::string FindLeader(const std::string& channel) const;

    /// @return the peers that have joined @p channel.
    std::vector<Ptr<FabricPeer>> GetPeers(const std::string& channel) const;

    /// @return the channels that the organisation of @p identity is a member of.
    std::vector<std::string> GetChannels(const FabricIdentity& identity) const;

    /// @return what the peers share if Settings::isMembershipLoad is set; else null. Internal.
    GossipRoster* GetRoster() const;

    void Dispose();

  private:
    /// What AddClient has made.
    struct AddedClient
    {
        Participant participant; //!< signs as the first user
        std::vector<User> users;
        std::vector<Ptr<FabricGatewayClient>> clients; //!< one for each user
        Time validUntil{}; //!< when their certificates expire; zero: as the authority has it
    };

    void Define(const std::string& channel,
                const Deployment& deployment,
                FabricGatewayClient::Done done);
    const AddedClient& FindAddedClient(const std::string& name) const;
    Participant MakeParticipant(const std::string& name,
                                const std::string& role,
                                const std::string& organization,
                                Ptr<Node> node,
                                const Machine& machine) const;
    Ptr<Process> MakeProcess(const std::string& role, const Machine& machine) const;
    const Participant& GetGateway(uint32_t client) const; //!< @param client number, from 0
    void IssueIdentities(Ptr<Transport> transport);
    void IssueClients();
    Ptr<Transport> MakeTransport(Participant& participant, Ptr<Transport> transport);
    std::vector<SharedBytes> MakeGenesisBlocks() const;
    /// @return those that others know of, and so none of a peer that only commits.
    std::vector<FabricEndpoint> GetEndpoints(const std::string& role, uint16_t port) const;
    void InstallOrderers(const std::vector<SharedBytes>& blocks);
    void InstallPeers(const std::vector<SharedBytes>& blocks, Ptr<Transport> transport);
    void InstallClients();
    const Participant& GetPeer(const std::string& organization, uint32_t number) const;
    Ptr<GrpcClient> Connect(const FabricEnvironment& environment, const Participant& gateway);
    void InstallAdministrators();
    Ptr<FabricGatewayClient> MakeDefiner(const Participant& participant, std::size_t client);
    Ptr<FabricGatewayClient> MakeClient(const FabricEnvironment& environment,
                                        Ptr<GrpcClient> connection) const;

    Settings m_settings;
    ObjectFactory m_ordererFactory;
    ObjectFactory m_peerFactory;
    ObjectFactory m_clientFactory;
    ObjectFactory m_directClientFactory;
    ObjectFactory m_cryptoFactory;
    std::function<void(const std::string& role, Process& process)> m_configureProcess;
    std::function<void(TlsTransport& transport)> m_configureTls;
    AddressSource m_findAddress;
    std::unique_ptr<FabricConsortium> m_consortium;
    std::vector<Participant> m_participants;
    std::size_t m_servers{0}; //!< how many of m_participants are not clients
    std::vector<AddedClient> m_addedClients;
    std::size_t m_installedClients{0};           //!< the first so many of them have their programs
    std::map<std::string, uint32_t> m_connected; //!< how many of these, by organisation
    std::vector<SharedBytes> m_consenterKeys; //!< PEM certificates of the orderers' TLS
    std::vector<Ptr<Process>> m_workers;
    std::vector<Ptr<FabricOrderer>> m_orderers;
    std::vector<Ptr<FabricPeer>> m_peers;
    std::vector<Ptr<FabricClient>> m_clients;
    std::vector<Ptr<GrpcClient>> m_connections;                       //!< of the clients
    std::map<std::string, Ptr<FabricGatewayClient>> m_administrators; //!< by channel
    std::vector<Ptr<TlsTransport>> m_tls;
    std::shared_ptr<GossipRoster> m_roster;
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_NETWORK_H */
