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

} // namespace

ClusterLink::ClusterLink(Ptr<GrpcClient> client, uint32_t sendBuffer, Lost lost)
    : m_client(std::move(client)),
      m_sendBuffer(sendBuffer),
      m_lost(std::move(lost))
{
}

ClusterLink::~ClusterLink()
{
    m_streams.clear();
    m_client->Close();
}

StreamSender&
ClusterLink::GetStream(const std::string& channel, Kind kind)
{
    auto& sender = m_streams[{channel, kind}];
    if (!sender || sender->GetStream()->HasEnded())
    {
        const auto stream = m_client->Open(STEP);
        if (kind == Kind::CONSENSUS)
        {
            stream->SetEndedCallback([this, channel](const GrpcStatus&) { m_lost(channel); });
        }
        sender = std::make_unique<StreamSender>(stream, [client = m_client] {
            return client->IsConnected();
        });
    }
    return *sender;
}

bool
ClusterLink::SendConsensus(const std::string& channel,
                           const SharedBytes& raftMessage,
                           const SharedBytes& metadata)
{
    auto& sender = GetStream(channel, Kind::CONSENSUS);
    if (sender.GetWaiting() >= m_sendBuffer)
    {
        sender.GetStream()->End({GrpcCode::CANCELLED, "send queue overflown"});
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
    const auto known = m_addresses.find(name);
    if (known == m_addresses.end())
    {
        return nullptr;
    }
    auto& link = m_links[name];
    if (!link)
    {
        const auto client = CreateObject<GrpcClient>(m_context.environment.transport,
                                                     m_context.environment.node,
                                                     known->second,
                                                     name);
        client->SetAttribute("MaxReceiveSize", UintegerValue(FABRIC_MAX_MESSAGE));
        // orderer/common/localconfig/config.go, General.Cluster.DialTimeout
        client->SetAttribute("ConnectTimeout", TimeValue(Seconds(5)));
        if (m_context.connectionStream >= 0)
        {
            client->AssignStreams(m_context.connectionStream +
                                  std::distance(m_addresses.begin(), known));
        }
        link = std::make_unique<ClusterLink>(client, m_context.release->clusterSendBuffer, m_lost);
    }
    return link.get();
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
