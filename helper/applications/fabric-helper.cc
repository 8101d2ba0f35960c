/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-helper.h"

#include "ns3/abort.h"
#include "ns3/boolean.h"
#include "ns3/client-identity.h"
#include "ns3/fabric-cost-profile.h"
#include "ns3/fabric-release.h"
#include "ns3/fabric-results.h"
#include "ns3/installed-fabric.h"
#include "ns3/ledger-operation.h"
#include "ns3/ledger-settings.h"
#include "ns3/node-address.h"
#include "ns3/policy-texts.h"
#include "ns3/rng-seed-manager.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/tcp-transport.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <cctype>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{

namespace
{

/// A network's random streams begin at this one plus NETWORK_STREAMS for each id below that of its
/// first orderer's node. Its keys are drawn at Install, before a user could pin any stream.
constexpr int64_t FIRST_NETWORK_STREAM = (1LL << 61) + 1;
constexpr int64_t NETWORK_STREAMS = 1LL << 28;

/// Holds the attributes of FabricHelper that no application has.
struct FabricOptions : Object
{
    static TypeId GetTypeId();

    Time batchTimeout;
    uint32_t maxMessageCount{0};
    std::string ordererType;
    std::string policy;
    std::string costProfile;
};

TypeId
FabricOptions::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::FabricOptions")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<FabricOptions>()
            .AddAttribute(
                "BatchTimeout",
                "How long the orderer waits for more transactions before it cuts a block.",
                TimeValue(ChannelConfig().batchTimeout),
                MakeTimeAccessor(&FabricOptions::batchTimeout),
                MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("MaxMessageCount",
                          "Maximum number of transactions in a block.",
                          UintegerValue(OrdererBatchSize().maxMessageCount),
                          MakeUintegerAccessor(&FabricOptions::maxMessageCount),
                          MakeUintegerChecker<uint32_t>(1))
            .AddAttribute("OrdererType",
                          "The consensus: etcdraft, or BFT, with which Version is 3.1.",
                          StringValue(ChannelConfig().ordererType),
                          MakeStringAccessor(&FabricOptions::ordererType),
                          MakeStringChecker())
            .AddAttribute(
                "Policy",
                "The channel's endorsement policy, such as ANY, MAJORITY or OR('Org1MSP.peer').",
                StringValue("MAJORITY"),
                MakeStringAccessor(&FabricOptions::policy),
                MakeStringChecker())
            .AddAttribute("CostProfile",
                          "The name of a bundled Fabric cost profile, the path of a file, or none "
                          "for built-in estimates. Empty: the profile measured for Version.",
                          StringValue(""),
                          MakeStringAccessor(&FabricOptions::costProfile),
                          MakeStringChecker());
    return tid;
}

/// Sets what the attributes say of a channel.
void
ApplyOptions(const FabricOptions& options, ChannelConfig& config)
{
    NS_ABORT_MSG_IF(options.ordererType != "etcdraft" && options.ordererType != "BFT",
                    "FabricHelper: expected etcdraft or BFT as OrdererType, got '"
                        << options.ordererType << "'");
    config.batchTimeout = options.batchTimeout;
    config.batchSize.maxMessageCount = options.maxMessageCount;
    config.ordererType = options.ordererType;
    config.applicationPolicies.insert_or_assign("Endorsement", ParsePolicyRule(options.policy));
}

/// Aggregates @p installation to the application of an orderer or a peer.
template <typename Server>
void
AttachServer(InstalledFabric& fabric, Ptr<Server> server, Ptr<Installation> installation)
{
    installation->assignStreams = [&fabric, server, installation](int64_t stream) {
        const auto& participant = fabric.network.GetParticipant(installation->environment.name);
        int64_t next = stream + participant.environment.process->AssignStreams(stream);
        next += participant.chaincode ? participant.chaincode->AssignStreams(next) : 0;
        next += participant.environment.crypto->AssignStreams(next);
        return next + server->AssignStreams(next) - stream;
    };
    installation->record = [&fabric, installation](ProgramResults& results) {
        results.Get<FabricResults>().AddServer(fabric, installation);
    };
    server->AggregateObject(installation);
}

/// @return what makes the requests of a client. @param random draws their random arguments
FabricLoadClient::RequestSource
MakeRequestSource(InstalledFabric& fabric,
                  const std::string& client,
                  const std::string& label,
                  const LedgerOperation& operation,
                  Ptr<UniformRandomVariable> random)
{
    const auto& identity = fabric.network.GetParticipant(client).environment.signer->GetIdentity();
    ArgumentContext context;
    context.round = label;
    context.client = client;
    context.mspId = identity.GetMspId();
    context.identityId = MakeDeviceId(identity.GetCertificate()).value_or("");
    context.seed = RngSeedManager::GetSeed();
    context.draw = [random](uint64_t bound) {
        return static_cast<uint64_t>(random->GetInteger(0, static_cast<uint32_t>(bound - 1)));
    };
    return [&fabric, context, operation]() mutable {
        context.number = fabric.numbers[context.round]++;
        context.index = context.number;
        context.now = Simulator::Now();
        return operation.MakeRequest(fabric.settings.channels.front(),
                                     fabric.settings.chaincode,
                                     context);
    };
}

} // namespace

NS_OBJECT_ENSURE_REGISTERED(FabricOptions);

FabricHelper::FabricHelper(const std::string& channel)
    : IotLedgerHelper(
          {"orderer", "peer"},
          {{FabricOptions::GetTypeId()}, {FabricPeer::GetTypeId()}, {FabricOrderer::GetTypeId()}})
{
    m_settings.channels = {channel};
    m_settings.orderers = 0;
    m_settings.clients = 0;
}

void
FabricHelper::SetOrderers(const NodeContainer& nodes)
{
    m_settings.orderers = nodes.GetN();
    for (uint32_t number = 1; number <= nodes.GetN(); ++number)
    {
        m_nodes["orderer" + std::to_string(number)] = nodes.Get(number - 1);
    }
}

void
FabricHelper::AddOrganization(const std::string& name, const NodeContainer& peers)
{
    const OrganizationSpec organization{name, peers.GetN()};
    const bool isName = !name.empty() && name != ORDERER_ORGANIZATION &&
                        std::all_of(name.begin(), name.end(), [](unsigned char letter) {
                            return std::isalnum(letter) || letter == '-';
                        });
    NS_ABORT_MSG_IF(!isName || m_nodes.count(organization.GetNodeName(1)) > 0,
                    "FabricHelper: expected a new organization's name, such as Org1, got '" << name
                                                                                            << "'");
    NS_ABORT_MSG_IF(peers.GetN() == 0, "FabricHelper: " << name << " needs at least one peer");
    m_settings.organizations.push_back(organization);
    for (uint32_t number = 1; number <= peers.GetN(); ++number)
    {
        m_nodes[organization.GetNodeName(number)] = peers.Get(number - 1);
    }
}

void
FabricHelper::AddChaincode(const std::string& name)
{
    NS_ABORT_MSG_IF(
        !MakeChaincode(name),
        "FabricHelper: expected asset-transfer-basic, key-value or iot-service-platform, got '"
            << name << "'");
    m_settings.deployments.push_back(
        {name, [name](const std::string& /* peer */) { return MakeChaincode(name); }});
}

void
FabricHelper::SetAddress(Ptr<Node> node, const Address& address)
{
    m_addresses[node->GetId()] = address;
}

ChannelConfig&
FabricHelper::GetChannelConfig()
{
    return m_settings.config;
}

/// Sets the defaults that depend on the consensus and on the version, as a scenario does.
void
FabricHelper::ChooseDefaults()
{
    if (Make<FabricOptions>()->ordererType == "BFT")
    {
        if (!IsSet("Version"))
        {
            SetAttribute("Version", StringValue("3.1"));
        }
        const auto version = ReadAttribute<StringValue>(*Make<FabricPeer>(), "Version");
        NS_ABORT_MSG_IF(FabricRelease::Get(version).GetSeries() != "3.1",
                        "FabricHelper: BFT needs Version 3.1");
    }
    const auto version = ReadAttribute<StringValue>(*Make<FabricPeer>(), "Version");
    if (!IsSet("BlockGossip"))
    {
        SetAttribute("BlockGossip", BooleanValue(FabricRelease::Get(version).gossipsBlocks));
    }
    if (Make<FabricOptions>()->costProfile.empty())
    {
        SetAttribute("CostProfile", StringValue(FabricCostProfile::NameMeasured(version)));
    }
}

ApplicationContainer
FabricHelper::Install()
{
    NS_ABORT_MSG_IF(!m_fabric.expired(), "FabricHelper: call Install only once");
    NS_ABORT_MSG_IF(m_settings.orderers == 0 || m_settings.organizations.empty(),
                    "FabricHelper: call SetOrderers and AddOrganization before Install");
    NS_ABORT_MSG_IF(
        IsSet("Port") || IsSet("Costs"),
        "FabricHelper: the ports are Fabric's usual ones, and CostProfile sets the costs");
    ChooseDefaults();
    if (m_settings.deployments.empty())
    {
        AddChaincode("asset-transfer-basic");
    }
    m_settings.chaincode = m_settings.deployments.front().name;
    m_settings.hasTls = UsesTls();
    NodeContainer nodes;
    for (const auto& [name, node] : m_nodes)
    {
        nodes.Add(node);
    }
    const uint32_t local = PrepareNodes(nodes).GetN();
    m_isElsewhere = local == 0;
    if (m_isElsewhere)
    {
        return {};
    }
    NS_ABORT_MSG_IF(local < nodes.GetN(),
                    "FabricHelper: expected all orderers and peers on one MPI rank");
    std::shared_ptr<InstalledFabric> fabric;
    try
    {
        const auto options = Make<FabricOptions>();
        ApplyOptions(*options, m_settings.config);
        fabric = std::make_shared<InstalledFabric>(m_settings, options->costProfile);
    }
    catch (const std::exception& error)
    {
        NS_ABORT_MSG("FabricHelper: " << error.what());
    }
    m_fabric = fabric;
    Simulator::ScheduleDestroy([fabric] { fabric->network.Dispose(); });

    auto& network = fabric->network;
    network.GetOrdererFactory().SetTypeId(GetSubclass(FabricOrderer::GetTypeId()));
    network.GetPeerFactory().SetTypeId(GetSubclass(FabricPeer::GetTypeId()));
    Configure(network.GetOrdererFactory());
    Configure(network.GetPeerFactory());
    std::map<std::string, Ptr<Installation>> installations;
    network.Place(m_settings, [&](const std::string& name) {
        const auto role = name.find('.') == std::string::npos ? "orderer" : "peer";
        installations[name] = fabric->Prepare(m_nodes.at(name), role, name);
        return std::pair(m_nodes.at(name), installations[name]->environment.machine);
    });
    fabric->costs.ScaleDisks(network);
    const auto findAddress = [addresses = m_addresses](Ptr<Node> node, uint16_t port) {
        const auto own = addresses.find(node->GetId());
        return MakeSocketAddress(own == addresses.end() ? FindIpAddress(node) : own->second, port);
    };
    fabric->stream = FIRST_NETWORK_STREAM + NETWORK_STREAMS * m_nodes.at("orderer1")->GetId();
    fabric->stream += network.Install(findAddress, MakeTransport(), fabric->stream);
    fabric->PlanDefinition();

    ApplicationContainer applications;
    auto participant = network.GetParticipants().begin();
    const auto attach = [&](const auto& servers) {
        for (const auto& server : servers)
        {
            AttachServer(*fabric, server, installations.at((participant++)->environment.name));
            applications.Add(server);
        }
    };
    attach(network.GetOrderers());
    attach(network.GetPeers());
    applications.Add(network.GetAdministrator(m_settings.channels.front()));
    return applications;
}

FabricClientHelper::FabricClientHelper(const FabricHelper& fabric, const std::string& organization)
    : IotApplicationHelper(
          {"client"},
          {{FabricLoadClient::GetTypeId()}, {TcpTransport::GetTypeId(), {"Local"}}}),
      m_fabric(fabric.m_fabric),
      m_organization(organization)
{
    NS_ABORT_MSG_IF(m_fabric.expired() && !fabric.m_isElsewhere,
                    "FabricClientHelper: call FabricHelper::Install first");
    const auto& all = fabric.m_settings.organizations;
    NS_ABORT_MSG_IF(std::none_of(all.begin(),
                                 all.end(),
                                 [&](const auto& member) { return member.name == organization; }),
                    "FabricClientHelper: the network has no organization " << organization);
}

FabricClientHelper::FabricClientHelper(const FabricHelper& fabric,
                                       const std::string& organization,
                                       const std::string& operation)
    : FabricClientHelper(fabric, organization)
{
    const auto& chaincode = fabric.m_settings.chaincode;
    const auto& operations = GetShippedOperations(chaincode);
    NS_ABORT_MSG_IF(operations.count(operation) == 0,
                    "FabricClientHelper: "
                        << chaincode << " has no built-in operation " << operation
                        << "; pass an OperationSpec with the function and its arguments");
    m_label = operation;
    m_operation = operations.at(operation);
}

FabricClientHelper::FabricClientHelper(const FabricHelper& fabric,
                                       const std::string& organization,
                                       const OperationSpec& operation)
    : FabricClientHelper(fabric, organization)
{
    m_label = operation.function;
    m_operation = operation;
}

ApplicationContainer
FabricClientHelper::DoInstall(const NodeContainer& nodes)
{
    NS_ABORT_MSG_IF(
        m_fabric.expired(),
        "FabricClientHelper: its network has been destroyed, or is on another MPI rank");
    auto& fabric = *m_fabric.lock();
    NS_ABORT_MSG_IF(UsesTls() && !fabric.settings.hasTls,
                    "FabricClientHelper: set Tls on the FabricHelper, before its Install");
    const LedgerOperation operation(m_operation);
    const auto transport = MakeTransport();
    fabric.network.GetClientFactory().SetTypeId(GetSubclass(FabricLoadClient::GetTypeId()));
    ApplicationContainer clients;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        const auto name = "client" + std::to_string(++fabric.clients);
        const auto installation = fabric.Prepare(*node, "client", name);
        fabric.network.AddClient(name,
                                 {{name, m_organization}},
                                 *node,
                                 installation->environment.machine);
        fabric.stream += fabric.network.InstallAddedClients(transport, fabric.stream);
        const auto client = DynamicCast<FabricLoadClient>(fabric.network.GetClients(name).front());
        Configure(*client);
        const auto random = CreateObject<UniformRandomVariable>();
        fabric.WhenReady(
            [client, source = MakeRequestSource(fabric, name, m_label, operation, random)] {
                Simulator::ScheduleWithContext(client->GetNode()->GetId(),
                                               Time(),
                                               &FabricLoadClient::SetRequestSource,
                                               client,
                                               source);
            });

        installation->assignStreams = [&fabric, name, client, random](int64_t stream) {
            const auto& environment = fabric.network.GetParticipant(name).environment;
            int64_t next = stream + environment.process->AssignStreams(stream);
            next += environment.crypto->AssignStreams(next);
            random->SetStream(next++);
            return next + client->AssignStreams(next) - stream;
        };
        installation->record = [&fabric, installation, label = m_label](ProgramResults& results) {
            results.Get<FabricResults>().AddClient(fabric, installation, label);
        };
        client->AggregateObject(installation);
        clients.Add(client);
    }
    return clients;
}

} // namespace iotledger
} // namespace ns3
