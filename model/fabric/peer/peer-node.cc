/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "peer-node.h"

#include "couch-db-client.h"
#include "peer-channel.h"

#include "ns3/fabric-message.h"
#include "ns3/uinteger.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

PeerNode::PeerNode(std::unique_ptr<PeerRuntime> runtime,
                   const Ledgers& ledgers,
                   std::shared_ptr<const PeerList> peers,
                   std::shared_ptr<GossipRoster> roster,
                   const std::vector<FabricEndpoint>& orderers,
                   uint64_t incarnation)
    : m_runtime(std::move(runtime)),
      m_peers(std::move(peers)),
      m_roster(std::move(roster)),
      m_orderers(orderers),
      m_gossip(MakeGossip(incarnation)),
      m_distributor(*m_runtime, m_gossip.get(), *m_peers),
      m_puller(*m_runtime, m_gossip.get()),
      m_endorser(*m_runtime, m_channels, m_distributor),
      m_discovery(m_gossip ? std::make_unique<DiscoveryService>(*m_runtime, m_channels, *m_gossip)
                           : nullptr),
      m_directory(*m_runtime, m_channels, m_endorser, m_gossip.get(), *m_peers, orderers),
      m_gateway(*m_runtime, m_channels, m_directory),
      m_limit(std::make_shared<ConcurrencyLimit>("/protos.Endorser",
                                                 m_runtime->settings.endorserLimit)),
      m_deliverLimit(
          std::make_shared<ConcurrencyLimit>("/protos.Deliver", m_runtime->settings.deliverLimit)),
      m_server(CreateObject<GrpcServer>())
{
    m_server->SetAttribute("MaxReceiveSize", UintegerValue(FABRIC_MAX_MESSAGE));
    for (const auto& [name, kept] : ledgers)
    {
        Join(name, *kept);
    }
}

PeerNode::~PeerNode() = default;

std::unique_ptr<GossipService>
PeerNode::MakeGossip(uint64_t incarnation)
{
    if (!m_runtime->settings.isGossipEnabled)
    {
        return nullptr;
    }
    const auto takeBlock = [this](const std::string& channel,
                                  uint64_t number,
                                  const SharedBytes& block,
                                  const std::string& source) {
        m_inflows.at(channel).intake->AddFromGossip(number, block, source);
    };
    return std::make_unique<GossipService>(*m_runtime,
                                           m_channels,
                                           *m_peers,
                                           m_roster.get(),
                                           incarnation,
                                           takeBlock);
}

void
PeerNode::Join(const std::string& name, PeerLedger& kept)
{
    auto& channel = m_channels[name];
    channel = std::make_unique<PeerChannel>(*m_runtime, kept);
    if (channel->couchDb && !channel->couchDb->GetRefusal().empty())
    {
        // The ledger's recovery fails too. Fabric v3.1.4, core/peer/peer.go, Initialize.
        m_channels.erase(name);
        return;
    }
    AddInflow(name, *channel);
    if (m_isStarted && m_runtime->settings.isOrgLeader)
    {
        m_inflows.at(name).provider->Start();
    }
}

void
PeerNode::AddInflow(const std::string& name, PeerChannel& channel)
{
    auto& inflow = m_inflows[name];
    inflow.committer = std::make_unique<BlockCommitter>(*m_runtime, channel, m_puller);
    inflow.intake = std::make_unique<BlockIntake>(
        *m_runtime,
        channel,
        [this, name, committer = inflow.committer.get()](uint64_t number,
                                                         const SharedBytes& block,
                                                         const std::string& source) {
            if (m_gossip && !m_inflows.at(name).provider->IsBft())
            {
                m_gossip->Propagate(name, number, block, source);
            }
            committer->Continue();
        });
    inflow.provider =
        std::make_unique<BlocksProvider>(*m_runtime, channel, *inflow.intake, m_orderers);
}

void
PeerNode::Start()
{
    m_isStarted = true;
    ServedCall::Serve(
        *PeekPointer(m_server),
        m_runtime->traces,
        "/protos.Endorser/ProcessProposal",
        m_limit,
        m_runtime->Guard([this](const SharedBytes& request, std::shared_ptr<ServedCall> call) {
            HandleProposal(request, call);
        }));
    using Content = BlockEventStream::Content;
    for (const auto& method : {std::pair("Deliver", Content::BLOCKS),
                               std::pair("DeliverFiltered", Content::FILTERED),
                               std::pair("DeliverWithPrivateData", Content::WITH_PRIVATE_DATA)})
    {
        m_server->Handle(std::string("/protos.Deliver/") + method.first,
                         m_runtime->Guard([this, content = method.second](Ptr<GrpcStream> stream) {
                             BlockEventStream::Serve(*m_runtime,
                                                     m_channels,
                                                     m_deliverLimit,
                                                     std::move(stream),
                                                     content);
                         }));
    }
    m_gateway.Start(*PeekPointer(m_server));
    if (m_gossip)
    {
        m_gossip->SetPrivateDataCallback(
            [this](const auto&... arguments) { HandlePrivateData(arguments...); });
        m_gossip->Start(*PeekPointer(m_server));
        m_discovery->Start(*PeekPointer(m_server));
    }
    m_server->Listen(m_runtime->environment.transport,
                     m_runtime->environment.node,
                     FabricPeerSettings::PORT);
    for (const auto& [name, inflow] : m_inflows)
    {
        if (m_runtime->settings.isOrgLeader)
        {
            inflow.provider->Start();
        }
    }
    if (m_runtime->costs.background > 0)
    {
        const auto interval = MilliSeconds(100);
        m_runtime->Every(interval, [this, interval] {
            m_runtime->Run(interval * m_runtime->costs.background, [] {});
        });
    }
}

void
PeerNode::Stop()
{
    m_runtime->Stop();
    m_server->Stop();
    if (m_gossip)
    {
        m_gossip->Stop();
    }
}

void
PeerNode::ReportCommits()
{
    for (const auto& [name, inflow] : m_inflows)
    {
        inflow.committer->Report();
    }
}

void
PeerNode::HandleProposal(const SharedBytes& request, const std::shared_ptr<ServedCall>& call)
{
    fabric::SignedProposal proposal;
    if (!DecodeMessage(proposal, request))
    {
        call->Fail(GrpcCode::INTERNAL, "grpc: error unmarshalling request");
        return;
    }
    m_runtime->Run(m_runtime->costs.serveProposal, [this, proposal, call] {
        m_endorser.Process(proposal,
                           m_runtime->GetSeconds(),
                           [call](const Endorser::Outcome& outcome) {
                               if (outcome.error.empty())
                               {
                                   call->Reply(EncodeMessage(outcome.response));
                               }
                               else
                               {
                                   call->Fail(GrpcCode::UNKNOWN, outcome.error);
                               }
                           });
    });
}

void
PeerNode::HandlePrivateData(PeerChannel* channel,
                            const fabric::GossipMessage& message,
                            const std::string& mspId,
                            const GossipService::Reply& reply)
{
    switch (message.content_case())
    {
    case fabric::GossipMessage::kPrivateData:
        m_distributor.HandlePush(*channel, message, reply);
        break;
    case fabric::GossipMessage::kAck:
        m_distributor.HandleAcknowledgement(message);
        break;
    case fabric::GossipMessage::kPrivateReq:
        m_puller.HandleRequest(*channel, message, mspId, reply);
        break;
    default:
        m_puller.HandleResponse(message);
    }
}

uint64_t
PeerNode::GetConnectionBytes() const
{
    return m_server->GetMemoryBytes();
}

ResourceLoad
PeerNode::GetPrivateDataLoad() const
{
    ResourceLoad most;
    for (const auto& [name, inflow] : m_inflows)
    {
        const ResourceLoad load = inflow.committer->GetPrivateDataLoad();
        most = {std::max(most.busy, load.busy), std::max(most.wait, load.wait)};
    }
    return most;
}

GossipUsage
PeerNode::GetGossipUsage() const
{
    return m_gossip ? m_gossip->GetUsage() : GossipUsage();
}

bool
PeerNode::IsCommitting(const std::string& channel, uint64_t block) const
{
    const auto found = m_channels.find(channel);
    const auto inflow = m_inflows.find(channel);
    if (found == m_channels.end() || inflow == m_inflows.end() || inflow->second.committer->IsHalted())
    {
        return false;
    }
    const PayloadBuffer& buffer = found->second->buffer;
    const bool hasNext = buffer.Has(found->second->GetHeight());
    return (hasNext && buffer.Has(block)) || inflow->second.intake->IsBusy();
}

uint64_t
PeerNode::GetQueuedBytes() const
{
    uint64_t bytes = 0;
    for (const auto& [name, channel] : m_channels)
    {
        bytes += channel->buffer.GetBytes();
    }
    for (const auto& [name, inflow] : m_inflows)
    {
        bytes += inflow.intake->GetWaitingBytes();
    }
    return bytes;
}

} // namespace iotledger
} // namespace ns3
