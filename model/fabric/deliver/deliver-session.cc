/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "deliver-session.h"

#include "external-client.h"
#include "fabric-common.pb.h"
#include "fabric-orderer.pb.h"

#include "ns3/fabric-message.h"
#include "ns3/ordered-envelope.h"
#include "ns3/protobuf-coding.h"
#include "ns3/result-cache.h"

#include <cmath>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether @p data, a BlockData, is that of a configuration block.
bool
HasOnlyConfig(const SharedBytes& data)
{
    // The one envelope, its payload, the header and the channel header, none of them decoded.
    const auto header = ShareProtoBytes(data, {1, 1, 1, 1});
    return header && FindProtoNumber(header->ToString(), fabric::ChannelHeader::kTypeFieldNumber) ==
                         uint64_t{fabric::CONFIG};
}

} // namespace

bool
DeliverChain::IsErrored() const
{
    return false;
}

uint64_t
DeliverChain::Watch(std::function<void()> changed)
{
    m_watchers[++m_watches] = std::move(changed);
    return m_watches;
}

void
DeliverChain::Unwatch(uint64_t watch)
{
    m_watchers.erase(watch);
}

void
DeliverChain::NotifyWatchers() const
{
    const auto watchers = m_watchers; // a callback may add and remove some
    for (const auto& [watch, changed] : watchers)
    {
        if (m_watchers.count(watch) > 0)
        {
            changed();
        }
    }
}

DeliverSession::DeliverSession(Ptr<GrpcStream> stream)
    : m_sender(std::move(stream))
{
}

DeliverSession::~DeliverSession()
{
    Close();
}

void
DeliverSession::Start()
{
    const auto self = shared_from_this(); // the stream keeps it alive
    const auto& stream = m_sender.GetStream();
    stream->SetMessageCallback([self](const SharedBytes& request) { self->Begin(request); });
    stream->SetCloseSendCallback([self] { self->m_sender.GetStream()->End({GrpcCode::OK, ""}); });
    stream->SetEndedCallback([self](const GrpcStatus&) { self->Close(); });
}

void
DeliverSession::Continue()
{
    if (!m_chain || m_isBusy)
    {
        return;
    }
    if (m_chain->IsErrored() && !m_seek.isBestEffort)
    {
        Finish(fabric::SERVICE_UNAVAILABLE);
    }
    else if (m_seek.next < m_chain->GetHeight())
    {
        SendBlock();
    }
    else if (m_seek.failsIfNotReady)
    {
        Finish(fabric::NOT_FOUND);
    }
}

SharedBytes
DeliverSession::MakeResponse(const SharedBytes& block)
{
    // A response that is stored in one piece reaches all its receivers without a copy.
    constexpr std::size_t LIMIT = 8 << 20; // [B] blocks that peers get at about the same time
    static ResultCache<SharedBytes> responses(LIMIT);
    if (const auto* known = responses.Find(block))
    {
        return *known;
    }
    const auto response = JoinProtoBytes({}, fabric::DeliverResponse::kBlockFieldNumber, block);
    response.GetHead(); // gathers the pieces
    return responses.Keep(block, response, response.GetSize());
}

SharedBytes
DeliverSession::SelectContent(const SharedBytes& block) const
{
    const auto fields = m_seek.isForHeaders ? ReadProtobuf(block) : std::nullopt;
    if (!fields)
    {
        return block;
    }
    ProtobufWriter header;
    for (const auto& field : *fields)
    {
        if (field.number != fabric::Block::kDataFieldNumber)
        {
            header.Bytes(field.number, field.bytes);
        }
        else if (HasOnlyConfig(field.bytes))
        {
            return block;
        }
    }
    return header.Take();
}

void
DeliverSession::Begin(const SharedBytes& request)
{
    m_sender.GetStream()->SetReading(false); // until this one is answered
    Time cost;
    const auto status = Open(request, cost);
    m_isBusy = true;
    Run(cost, WhileOpen([this, status] {
            m_isBusy = false;
            if (status == fabric::SUCCESS)
            {
                Continue();
            }
            else
            {
                Finish(status);
            }
        }));
}

uint32_t
DeliverSession::Open(const SharedBytes& request, Time& cost)
{
    const auto envelope = OrderedEnvelope::Parse(request);
    if (!envelope || !HasValidHeader(*envelope))
    {
        return fabric::BAD_REQUEST;
    }
    const auto chain = Find(envelope->channel);
    if (!chain)
    {
        return fabric::NOT_FOUND;
    }
    const auto seek = SeekRequest::Read(envelope->data, chain->GetHeight());
    if (chain->IsErrored() && !(seek && seek->isBestEffort))
    {
        return fabric::SERVICE_UNAVAILABLE;
    }
    m_request = *envelope;
    m_sequence = std::nullopt;
    if (!IsAllowed(chain->GetConfigSequence(), cost))
    {
        return fabric::FORBIDDEN;
    }
    if (!seek)
    {
        return fabric::BAD_REQUEST;
    }
    if (!seek->isFound)
    {
        return fabric::NOT_FOUND;
    }
    m_seek = *seek;
    m_chain = chain;
    m_watch = chain->Watch(WhileOpen([this] { Continue(); }));
    return fabric::SUCCESS;
}

// deliver.go, validateChannelHeader.
bool
DeliverSession::HasValidHeader(const OrderedEnvelope& request) const
{
    constexpr double TIME_WINDOW = 15 * 60; // [s] core.yaml, peer.authentication.timewindow
    fabric::Payload payload;
    fabric::ChannelHeader header;
    if (!DecodeMessage(payload, request.payload) ||
        !header.ParseFromString(payload.header().channel_header()) || !header.has_timestamp())
    {
        return false;
    }
    const auto client = ExternalClient::Find(*m_sender.GetStream());
    const auto now = client ? client->GetClock() : Seconds(GetEpoch());
    const auto stamp = static_cast<double>(header.timestamp().seconds());
    return (!now || std::abs(now->GetSeconds() - stamp) <= TIME_WINDOW) &&
           (!client || client->IsBound(header.tls_cert_hash()));
}

bool
DeliverSession::IsAllowed(uint64_t sequence, Time& cost)
{
    if (m_sequence != sequence)
    {
        m_sequence = sequence;
        m_reader = FindReader(m_request, cost);
    }
    return m_reader && GetEpoch() < m_reader->GetNotAfter();
}

void
DeliverSession::SendBlock()
{
    m_isBusy = true;
    Time cost;
    if (!IsAllowed(m_chain->GetConfigSequence(), cost))
    {
        Run(cost, WhileOpen([this] { Finish(fabric::FORBIDDEN); }));
        return;
    }
    const auto response = Read(m_seek.next);
    Run(cost + response.cost, WhileOpen([this, bytes = response.value] {
            m_sender.Send(bytes, WhileOpen([this] {
                              m_isBusy = false;
                              if (m_seek.next++ == m_seek.stop)
                              {
                                  Finish(fabric::SUCCESS);
                              }
                              else
                              {
                                  Continue();
                              }
                          }));
        }));
}

void
DeliverSession::Finish(uint32_t status)
{
    Close();
    fabric::DeliverResponse response;
    response.set_status(static_cast<fabric::Status>(status));
    m_sender.Send(EncodeMessage(response), WhileOpen([this, status] {
                      const auto stream = m_sender.GetStream();
                      if (status == fabric::SUCCESS)
                      {
                          stream->SetReading(true);
                      }
                      else
                      {
                          stream->End({GrpcCode::OK, ""});
                      }
                  }));
}

void
DeliverSession::Close()
{
    if (const auto chain = std::exchange(m_chain, nullptr))
    {
        chain->Unwatch(m_watch);
    }
}

std::function<void()>
DeliverSession::WhileOpen(std::function<void()> step)
{
    return [self = weak_from_this(), step = std::move(step)] {
        const auto session = self.lock(); // the step may end it
        if (session && !session->m_sender.GetStream()->HasEnded())
        {
            step();
        }
    };
}

} // namespace iotledger
} // namespace ns3
