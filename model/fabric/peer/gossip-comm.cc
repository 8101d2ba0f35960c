/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-comm.h"

#include "fabric-msp.pb.h"
#include "gossip-envelope.h"
#include "peer-runtime.h"

#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr const char* GOSSIP_STREAM = "/gossip.Gossip/GossipStream";

} // namespace

bool
GossipComm::HasFailedSince(const std::string& endpoint, Time time) const
{
    const auto errors = m_errors.find(endpoint);
    return errors != m_errors.end() && errors->second.before >= time;
}

void
GossipComm::NoteError(const std::string& endpoint)
{
    auto& errors = m_errors[endpoint];
    errors.before = std::exchange(errors.last, Simulator::Now());
}

GrpcGossipComm::GrpcGossipComm(const GossipSelf& self, const PeerList& peers)
    : m_self(self),
      m_runtime(self.runtime),
      m_peers(peers)
{
}

GrpcGossipComm::~GrpcGossipComm()
{
    for (const auto& [endpoint, link] : m_links)
    {
        if (link.client)
        {
            link.client->Close();
        }
    }
}

void
GrpcGossipComm::Start(GrpcServer& server, Received received)
{
    m_received = std::move(received);
    server.Handle(GOSSIP_STREAM, m_runtime.Guard([this](Ptr<GrpcStream> stream) {
        Listen(*stream, {[stream](const SharedBytes& envelope) { stream->Send(envelope); }});
        stream->SetCloseSendCallback([stream] { stream->End({GrpcCode::OK, ""}); });
    }));
}

void
GrpcGossipComm::Send(const std::string& endpoint, const SharedBytes& envelope)
{
    const auto place = m_peers.Find(endpoint);
    if (!place)
    {
        return;
    }
    auto& link = m_links[endpoint];
    if (!link.stream)
    {
        Open(link, m_peers.GetAll()[*place]);
    }
    const auto& costs = m_runtime.costs;
    m_runtime.Run(costs.gossipMessage + CostOfBytes(costs.blockByte, envelope.GetSize()),
                  [&link, envelope] {
                      if (link.stream)
                      {
                          link.stream->Send(envelope);
                      }
                  });
}

void
GrpcGossipComm::SkipBackOff(const std::string& endpoint)
{
    auto& link = m_links[endpoint];
    if (link.client && !link.stream && !link.client->IsConnected())
    {
        std::exchange(link.client, nullptr)->Close();
    }
}

void
GrpcGossipComm::Open(Link& link, const FabricEndpoint& remote)
{
    if (!link.client)
    {
        link.client = m_runtime.Connect(remote);
    }
    link.stream = link.client->Open(GOSSIP_STREAM);
    const auto reply = [&link](const SharedBytes& answer) {
        if (link.stream)
        {
            link.stream->Send(answer);
        }
    };
    Listen(*link.stream, {reply, remote.name});
    link.stream->SetEndedCallback(m_runtime.Guard(
        [this, &link, &remote, opened = Simulator::Now()](const GrpcStatus& status) {
            link.stream = nullptr;
            if (!status.IsOk() && Simulator::Now() > opened) // not by a back-off
            {
                NoteError(remote.name);
            }
        }));
    if (!m_self.GetAlive().IsEmpty())
    {
        link.stream->Send(m_self.GetAlive());
    }
}

void
GrpcGossipComm::Listen(GrpcStream& stream, GossipOrigin origin)
{
    const auto shared = std::make_shared<GossipOrigin>(std::move(origin));
    stream.SetMessageCallback(m_runtime.Guard([this, shared](const SharedBytes& envelope) {
        if (shared->endpoint.empty() && shared->mspId.empty())
        {
            shared->mspId = PeekField(PeekGossip(envelope),
                                      {GOSSIP_ALIVE,
                                       fabric::AliveMessage::kIdentityFieldNumber,
                                       fabric::SerializedIdentity::kMspidFieldNumber});
        }
        m_received(envelope, shared);
    }));
}

} // namespace iotledger
} // namespace ns3
