/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-direct-client.h"

#include "direct-transaction.h"
#include "discovered-channel.h"
#include "fabric-events.pb.h"

#include "ns3/abort.h"
#include "ns3/boolean.h"
#include "ns3/class-log.h"
#include "ns3/seek-request.h"
#include "ns3/string.h"
#include "ns3/text-format.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(FabricDirectClient);

NS_OBJECT_ENSURE_REGISTERED(FabricDirectClient);

namespace
{

/// Longest wait for discovery. Source: fabric-common/lib/Client.js (newEndpoint, requestTimeout).
const Time REQUEST_TIMEOUT = Seconds(3);

/// @return the members of @p channel that @p profile lists.
std::unique_ptr<DiscoveredChannel>
ListChannelMembers(const FabricDirectClient::ConnectionProfile& profile, const std::string& channel)
{
    auto members = std::make_unique<DiscoveredChannel>();
    if (const auto peers = profile.peers.find(channel); peers != profile.peers.end())
    {
        for (const auto& peer : peers->second)
        {
            members->peers.push_back({peer.name, peer.mspId});
        }
    }
    for (const auto& orderer : profile.orderers)
    {
        members->orderers.push_back(orderer.name);
    }
    return members;
}

} // namespace

TypeId
FabricDirectClient::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::FabricDirectClient")
            .SetParent<FabricClient>()
            .SetGroupName("IotLedger")
            .AddConstructor<FabricDirectClient>()
            .AddAttribute("EventStrategy",
                          "Which peers' commit events a fabric-network client waits for. With "
                          "msp_all and msp_any, the client listens to the peers of its "
                          "organization; with network_all and network_any, it listens to all "
                          "peers. The client waits for an event from each of these peers (_all), "
                          "or only for the first event (_any). The default is from the SDK "
                          "fabric-network 2.2 (gateway.ts); Caliper's default configuration uses "
                          "msp_any.",
                          StringValue("msp_all"),
                          MakeStringAccessor(&FabricDirectClient::m_eventStrategy),
                          MakeStringChecker())
            .AddAttribute("QueryStrategy",
                          "Which peer of its organization a fabric-network client queries: the "
                          "same peer for as long as that peer responds (msp_single), or each peer "
                          "in turn (msp_round_robin). The default is from the SDK fabric-network "
                          "2.2 (gateway.ts); Caliper's default configuration uses msp_round_robin.",
                          StringValue("msp_single"),
                          MakeStringAccessor(&FabricDirectClient::m_queryStrategy),
                          MakeStringChecker())
            .AddAttribute("Discover",
                          "Whether a fabric-network client uses service discovery. If false, the "
                          "client sends each proposal to all peers of the channel, submits their "
                          "endorsements without comparing them, and tries the orderers in a fixed "
                          "order. The default is from the SDK fabric-network 2.2 (gateway.ts); a "
                          "Caliper network file overrides it with connectionProfile.discover.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&FabricDirectClient::m_usesDiscovery),
                          MakeBooleanChecker());
    return tid;
}

FabricDirectClient::FabricDirectClient()
    : m_random(CreateObject<UniformRandomVariable>())
{
}

FabricDirectClient::~FabricDirectClient() = default;

void
FabricDirectClient::SetServers(Servers servers)
{
    m_servers = std::move(servers);
}

void
FabricDirectClient::SetConnectionProfile(std::shared_ptr<const ConnectionProfile> profile)
{
    m_profile = std::move(profile);
}

void
FabricDirectClient::AddDiscoveryInterest(const std::string& chaincode,
                                         std::vector<std::string> collections)
{
    m_collections[chaincode] = std::move(collections);
}

int64_t
FabricDirectClient::AssignStreams(int64_t first)
{
    m_random->SetStream(first);
    return 1;
}

uint32_t
FabricDirectClient::Draw(uint32_t bound) const
{
    return m_random->GetInteger(0, bound - 1);
}

std::vector<std::string>
FabricDirectClient::GetOwnPeers() const
{
    std::vector<std::string> peers;
    for (const auto& server : *m_servers)
    {
        if (server.mspId == GetIdentity().GetMspId())
        {
            peers.push_back(server.name);
        }
    }
    return peers;
}

Ptr<GrpcClient>
FabricDirectClient::GetServer(const std::string& name)
{
    auto& connection = m_connections[name];
    if (!connection)
    {
        const auto server = std::find_if(m_servers->begin(),
                                         m_servers->end(),
                                         [&name](const auto& one) { return one.name == name; });
        NS_ABORT_MSG_IF(server == m_servers->end(),
                        "FabricDirectClient: SetServers got no address of " << name);
        const auto& environment = GetEnvironment();
        connection = CreateObject<GrpcClient>(environment.transport,
                                              environment.node,
                                              server->address,
                                              name);
        connection->SetAttribute("MaxReceiveSize", UintegerValue(FABRIC_MAX_MESSAGE));
        // fabric-common/config/default.json (grpc.keepalive_time_ms)
        connection->SetAttribute("KeepaliveTime", TimeValue(Seconds(120)));
        connection->SetAttribute("UserAgent", StringValue("grpc-node-js/1.3.0"));
        connection->SetAttribute("DynamicWindow", BooleanValue(false)); // as Node.js has it
    }
    return connection;
}

Ptr<GrpcClient>
FabricDirectClient::GetPeer()
{
    if (!m_servers)
    {
        return nullptr;
    }
    const auto own = std::find_if(m_servers->begin(), m_servers->end(), [this](const auto& server) {
        return server.mspId == GetIdentity().GetMspId();
    });
    return own == m_servers->end() ? nullptr : GetServer(own->name);
}

void
FabricDirectClient::Disconnect()
{
    IOT_LOG_INFO(FabricDirectClient, "closes its connections");
    for (const auto& [name, connection] : m_connections)
    {
        connection->Close();
    }
    m_queryPeer = 0;
    for (const auto& [key, discovery] : std::exchange(m_discoveries, {}))
    {
        for (const auto& found : discovery.waiting)
        {
            found(nullptr, GetCrashStatus());
        }
    }
}

std::shared_ptr<FabricTransaction>
FabricDirectClient::MakeTransaction(uint64_t number, const TransactionRequest& request, Done done)
{
    IOT_LOG_DEBUG(FabricDirectClient, "transaction " << number << " goes to the endorsers");
    return std::make_shared<DirectTransaction>(*this, number, request, std::move(done));
}

bool
FabricDirectClient::Prepare(const std::vector<std::string>& channels,
                            std::function<void()> prepared)
{
    PrepareNext(channels, std::move(prepared));
    return true;
}

void
FabricDirectClient::PrepareNext(std::vector<std::string> channels, std::function<void()> prepared)
{
    if (channels.empty())
    {
        prepared();
        return;
    }
    const auto channel = channels.front();
    channels.erase(channels.begin());
    Discover(channel, "", [this, channels, prepared](const DiscoveredChannel* found, const auto&) {
        if (found)
        {
            for (const auto& peer : found->peers)
            {
                GetServer(peer.name)->Connect();
            }
            for (const auto& orderer : found->orderers)
            {
                GetServer(orderer)->Connect();
            }
        }
        PrepareNext(channels, prepared);
    });
}

void
FabricDirectClient::Discover(const std::string& channel, const std::string& chaincode, Found found)
{
    if (HasCrashed())
    {
        found(nullptr, GetCrashStatus());
        return;
    }
    const DiscoveryKey key{channel, chaincode};
    auto& discovery = m_discoveries[key];
    if (!discovery.channel && !m_usesDiscovery)
    {
        NS_ABORT_MSG_IF(!m_profile,
                        "FabricDirectClient: call SetConnectionProfile if Discover is false");
        discovery.channel = ListChannelMembers(*m_profile, channel);
    }
    if (discovery.channel)
    {
        found(discovery.channel.get(), {});
        return;
    }
    discovery.waiting.push_back(std::move(found));
    if (discovery.waiting.size() == 1)
    {
        const auto request = DiscoveredChannel::MakeRequest(channel,
                                                            chaincode,
                                                            *GetEnvironment().signer,
                                                            m_collections[chaincode]);
        Run(GetCosts().evaluate + request.cost,
            [this, key, bytes = request.value] { Ask(key, bytes, GetOwnPeers()); });
    }
}

void
FabricDirectClient::Ask(const DiscoveryKey& key,
                        const SharedBytes& request,
                        std::vector<std::string> peers)
{
    const auto peer = peers.front();
    peers.erase(peers.begin());
    GetServer(peer)->Call(
        "/discovery.Discovery/Discover",
        request,
        REQUEST_TIMEOUT,
        [this, key, request, peers](const GrpcStatus& status, const SharedBytes& message) {
            if (!status.IsOk() && !peers.empty())
            {
                Ask(key, request, peers);
                return;
            }
            const auto cost = GetCosts().byte * static_cast<int64_t>(message.GetSize());
            Run(cost, [this, key, status, message] {
                auto channel = std::make_unique<DiscoveredChannel>();
                const auto refusal = status.IsOk() ? channel->Read(message) : "";
                if (status.IsOk() && refusal.empty())
                {
                    Learn(key, std::move(channel), {});
                    return;
                }
                Learn(
                    key,
                    nullptr,
                    status.IsOk()
                        ? GrpcStatus{GrpcCode::FAILED_PRECONDITION,
                                     Format("DiscoveryService: {} error: {}", key.second, refusal)}
                        : status);
            });
        });
}

void
FabricDirectClient::Learn(const DiscoveryKey& key,
                          std::unique_ptr<DiscoveredChannel> channel,
                          const GrpcStatus& status)
{
    auto& discovery = m_discoveries[key];
    discovery.channel = std::move(channel);
    for (const auto& found : std::exchange(discovery.waiting, {}))
    {
        found(discovery.channel.get(), status);
    }
}

std::vector<std::string>
FabricDirectClient::GetEventPeers(const DiscoveredChannel& channel) const
{
    if (m_eventStrategy.starts_with("msp"))
    {
        return channel.GetPeers(GetIdentity().GetMspId());
    }
    std::vector<std::string> all;
    for (const auto& peer : channel.peers)
    {
        all.push_back(peer.name);
    }
    return all;
}

void
FabricDirectClient::Listen(const std::string& channel,
                           const std::string& peer,
                           const std::string& transaction,
                           Heard heard,
                           std::function<void()> listening)
{
    auto& stream = m_streams[{channel, peer}];
    if (stream.isInUse)
    {
        stream.waiting[transaction] = std::move(heard);
        listening();
        return;
    }
    stream.isInUse = true;
    stream.started = [&stream, transaction, heard, listening](bool isOpen) {
        if (isOpen)
        {
            stream.waiting[transaction] = heard;
        }
        else
        {
            heard(nullptr);
        }
        listening();
    };
    Open(stream, channel, peer);
}

void
FabricDirectClient::Open(CommitStream& stream, const std::string& channel, const std::string& peer)
{
    const auto read = Reading([&stream](const fabric::PeerDeliverResponse& response) {
        const auto& block = response.filtered_block();
        for (const auto& transaction : block.filtered_transactions())
        {
            const auto waiting = stream.waiting.find(transaction.txid());
            if (waiting != stream.waiting.end())
            {
                const auto heard = std::move(waiting->second);
                stream.waiting.erase(waiting);
                const CommitNotice notice{
                    block.number(),
                    fabric::TxValidationCode_Name(transaction.tx_validation_code())};
                heard(&notice);
            }
        }
    });
    Subscribe(
        {GetServer(peer),
         "/protos.Deliver/DeliverFiltered",
         SeekRequest::MakeEnvelope(channel,
                                   SeekRequest::NEWEST,
                                   *GetEnvironment().signer,
                                   GetClock()),
         false},
        [&stream, read](const SharedBytes& message) -> std::string {
            if (!stream.started && stream.waiting.empty())
            {
                return ""; // a block that nobody waits for costs as much, but need not be read
            }
            const auto refusal = read(message);
            if (refusal.empty() && stream.started)
            {
                std::exchange(stream.started, nullptr)(true);
            }
            return refusal;
        },
        [&stream](const std::string& /* error */) {
            // Those who hear of it may open the stream anew.
            const auto waiting = std::exchange(stream.waiting, {});
            const auto started = std::exchange(stream.started, nullptr);
            stream.isInUse = false;
            if (started)
            {
                started(false);
            }
            for (const auto& [transaction, heard] : waiting)
            {
                heard(nullptr);
            }
        });
}

void
FabricDirectClient::StopListening(const std::string& transaction)
{
    for (auto& [key, stream] : m_streams)
    {
        stream.waiting.erase(transaction);
    }
}

uint32_t
FabricDirectClient::GetCommitStreams() const
{
    return static_cast<uint32_t>(
        std::count_if(m_streams.begin(), m_streams.end(), [](const auto& entry) {
            return entry.second.isInUse;
        }));
}

void
FabricDirectClient::Resubmit(const std::string& channel, const SharedBytes& envelope)
{
    Discover(channel, "", [this, envelope](const DiscoveredChannel* found, const auto&) {
        if (!found || found->orderers.empty())
        {
            return;
        }
        const auto& orderers = found->orderers;
        const auto orderer =
            orderers[m_usesDiscovery ? Draw(static_cast<uint32_t>(orderers.size())) : 0];
        Run(GetCosts().submit, [this, orderer, envelope] {
            GetServer(orderer)->Call("/orderer.AtomicBroadcast/Broadcast",
                                     envelope,
                                     m_submitTimeout,
                                     [](const GrpcStatus&, const SharedBytes&) {});
        });
    });
}

void
FabricDirectClient::DoDispose()
{
    FabricClient::DoDispose();
    m_discoveries.clear();
    m_streams.clear();
    for (const auto& [name, connection] : m_connections)
    {
        connection->Dispose();
    }
    m_connections.clear();
    m_servers = nullptr;
}

} // namespace iotledger
} // namespace ns3
