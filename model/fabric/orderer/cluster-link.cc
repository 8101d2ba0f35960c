/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "cluster-link.h"

#include "fabric-orderer.pb.h"

#include "ns3/fabric-message.h"
#include "ns3/nstime.h"
#include "ns3/protobuf-coding.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <iterator>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr const char* STEP = "/orderer.Cluster/Step";
constexpr const char* NODE_STEP = "/orderer.ClusterNodeService/Step";
constexpr int64_t RECONNECTION_STEP = 100; //!< [ms] a tenth of the shortest back-off

} // namespace

ClusterLink::ClusterLink(Ptr<GrpcClient> client,
                         uint32_t sendBuffer,
                         Lost lost,
                         bool keepsConnecting)
    : m_client(std::move(client)),
      m_sendBuffer(sendBuffer),
      m_lost(std::move(lost)),
      m_keepsConnecting(keepsConnecting)
{
}

ClusterLink::~ClusterLink()
{
    m_reconnection.Cancel();
    m_streams.clear();
    m_client->Close();
}

void
ClusterLink::KeepConnecting()
{
    if (m_keepsConnecting && !m_client->IsConnected() && m_reconnection.IsExpired())
    {
        m_client->Connect(); // does nothing during a back-off
        m_reconnection = Simulator::Schedule(MilliSeconds(RECONNECTION_STEP),
                                             &ClusterLink::KeepConnecting,
                                             this);
    }
}

StreamSender&
ClusterLink::GetStream(const std::string& channel, Kind kind, uint64_t from)
{
    auto& sender = m_streams[{channel, kind}];
    if (!sender || sender->GetStream()->HasEnded())
    {
        const auto stream = m_client->Open(from == 0 ? STEP : NODE_STEP);
        KeepConnecting();
        if (kind == Kind::CONSENSUS)
        {
            stream->SetEndedCallback([this, channel](const GrpcStatus&) { m_lost(channel); });
        }
        sender = std::make_unique<StreamSender>(stream, [client = m_client] {
            return client->IsConnected();
        });
        if (from != 0)
        {
            fabric::ClusterNodeServiceStepRequest request;
            request.mutable_node_authrequest()->set_from_id(from);
            request.mutable_node_authrequest()->set_channel(channel);
            sender->Send(EncodeMessage(request));
        }
    }
    return *sender;
}

bool
ClusterLink::HasRoom(StreamSender& sender) const
{
    if (sender.GetWaiting() < m_sendBuffer)
    {
        return true;
    }
    sender.GetStream()->End({GrpcCode::CANCELLED, "send queue overflown"});
    return false;
}

bool
ClusterLink::SendConsensus(const std::string& channel,
                           const SharedBytes& raftMessage,
                           const SharedBytes& metadata)
{
    auto& sender = GetStream(channel, Kind::CONSENSUS);
    if (!HasRoom(sender))
    {
        return false;
    }
    fabric::ConsensusRequest request;
    request.set_channel(channel);
    if (!metadata.IsEmpty())
    {
        request.set_metadata(metadata.ToString());
    }
    const auto filled = JoinProtoBytes(EncodeMessage(request),
                                       fabric::ConsensusRequest::kPayloadFieldNumber,
                                       raftMessage);
    sender.Send(JoinProtoBytes({}, fabric::StepRequest::kConsensusRequestFieldNumber, filled));
    return true;
}

bool
ClusterLink::DropStaleSubmitStream(const std::string& channel)
{
    const auto found = m_streams.find({channel, Kind::SUBMIT});
    if (found == m_streams.end() || !found->second->GetStream()->HasEnded() ||
        found->second->GetWaiting() > 0)
    {
        return false;
    }
    m_streams.erase(found);
    return true;
}

void
ClusterLink::SendSubmit(const std::string& channel,
                        const SharedBytes& envelope,
                        uint64_t sequence,
                        std::function<void()> sent)
{
    fabric::StepRequest request;
    auto& submit = *request.mutable_submit_request();
    submit.set_channel(channel);
    submit.set_last_validation_seq(sequence);
    if (auto parsed = DecodeMessage<fabric::Envelope>(envelope))
    {
        *submit.mutable_payload() = std::move(*parsed);
    }
    GetStream(channel, Kind::SUBMIT).Send(EncodeMessage(request), std::move(sent));
}

void
ClusterLink::OpenNodeStream(const std::string& channel, uint64_t from)
{
    GetStream(channel, Kind::CONSENSUS, from);
}

void
ClusterLink::SendNodeConsensus(const std::string& channel,
                               uint64_t from,
                               const SharedBytes& message)
{
    auto& sender = GetStream(channel, Kind::CONSENSUS, from);
    if (HasRoom(sender))
    {
        sender.Send(JoinProtoBytes(
            {},
            fabric::ClusterNodeServiceStepRequest::kNodeConrequestFieldNumber,
            JoinProtoBytes({}, fabric::NodeConsensusRequest::kPayloadFieldNumber, message)));
    }
}

void
ClusterLink::SendNodeSubmit(const std::string& channel,
                            uint64_t from,
                            const SharedBytes& envelope,
                            uint64_t sequence)
{
    fabric::NodeTransactionOrderRequest request;
    request.set_last_validation_seq(sequence);
    const auto filled = JoinProtoBytes(EncodeMessage(request),
                                       fabric::NodeTransactionOrderRequest::kPayloadFieldNumber,
                                       envelope);
    GetStream(channel, Kind::SUBMIT, from)
        .Send(JoinProtoBytes({},
                             fabric::ClusterNodeServiceStepRequest::kNodeTranrequestFieldNumber,
                             filled));
}

uint64_t
ClusterLink::GetBacklog() const
{
    uint64_t backlog = 0;
    for (const auto& [key, sender] : m_streams)
    {
        backlog += sender->GetStream()->GetBacklog();
    }
    return backlog;
}

Ptr<GrpcClient>
ClusterLink::GetClient() const
{
    return m_client;
}

OrdererCluster::OrdererCluster(const OrdererContext& context,
                               const Addresses& addresses,
                               ClusterLink::Lost lost)
    : m_context(context),
      m_addresses(addresses),
      m_lost(std::move(lost))
{
}

ClusterLink*
OrdererCluster::Find(const HostPort& address)
{
    const auto name = address.host + ":" + std::to_string(address.port);
    if (const auto found = m_links.find(name); found != m_links.end())
    {
        return found->second.get();
    }
    const auto client = Dial(address);
    if (!client)
    {
        return nullptr;
    }
    auto& link = m_links[name];
    const auto& release = *m_context.release;
    const bool keepsConnecting = std::stoi(release.version) >= 3; // measured only with Fabric 3.1.4
    link =
        std::make_unique<ClusterLink>(client, release.clusterSendBuffer, m_lost, keepsConnecting);
    return link.get();
}

Ptr<GrpcClient>
OrdererCluster::Dial(const HostPort& address) const
{
    const auto known = m_addresses.find(address.host + ":" + std::to_string(address.port));
    if (known == m_addresses.end())
    {
        return nullptr;
    }
    const auto client = CreateObject<GrpcClient>(m_context.environment.transport,
                                                 m_context.environment.node,
                                                 known->second,
                                                 known->first);
    client->SetAttribute("MaxReceiveSize", UintegerValue(FABRIC_MAX_MESSAGE));
    // orderer/common/localconfig/config.go, General.Cluster.DialTimeout
    client->SetAttribute("ConnectTimeout", TimeValue(Seconds(5)));
    if (m_context.connectionStream >= 0)
    {
        client->AssignStreams(m_context.connectionStream +
                              std::distance(m_addresses.begin(), known));
    }
    return client;
}

std::vector<Ptr<GrpcClient>>
OrdererCluster::GetClients(const std::vector<HostPort>& addresses)
{
    std::vector<Ptr<GrpcClient>> clients;
    for (const auto& address : addresses)
    {
        if (const auto link = Find(address))
        {
            clients.push_back(link->GetClient());
        }
    }
    return clients;
}

uint64_t
OrdererCluster::GetBacklog() const
{
    uint64_t backlog = 0;
    for (const auto& [name, link] : m_links)
    {
        backlog += link->GetBacklog();
    }
    return backlog;
}

} // namespace iotledger
} // namespace ns3
