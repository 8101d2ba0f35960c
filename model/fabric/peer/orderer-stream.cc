/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "orderer-stream.h"

#include "fabric-common.pb.h"
#include "fabric-orderer.pb.h"
#include "peer-runtime.h"

#include "ns3/block-hash.h"
#include "ns3/fabric-message.h"
#include "ns3/protobuf-coding.h"
#include "ns3/seek-request.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

std::string
ChainTip::Advance(const SharedBytes& block)
{
    const auto bytes = ShareProtoBytes(block, {fabric::Block::kHeaderFieldNumber});
    fabric::BlockHeader header;
    if (!bytes || !DecodeMessage(header, *bytes) || header.number() != next)
    {
        return "it is no block, or not the next one";
    }
    if (header.previous_hash() != hash.ToString())
    {
        return "unexpected previous block hash";
    }
    next++;
    hash = HashBlockHeader(header);
    return "";
}

OrdererStream::OrdererStream(const PeerRuntime& runtime,
                             std::function<void(const SharedBytes&)> received,
                             std::function<void()> failed)
    : m_runtime(runtime),
      m_received(std::move(received)),
      m_failed(std::move(failed))
{
}

OrdererStream::~OrdererStream()
{
    Close();
}

void
OrdererStream::Open(const FabricEndpoint& orderer,
                    const std::string& channel,
                    uint64_t start,
                    Content content)
{
    m_calls++;
    m_client = m_runtime.Connect(orderer);
    // sampleconfig/core.yaml, peer.deliveryclient.connTimeout
    m_client->SetAttribute("ConnectTimeout", TimeValue(Seconds(3)));
    m_stream = m_client->Open("/orderer.AtomicBroadcast/Deliver");
    m_stream->SetMessageCallback(
        m_runtime.Guard([this](const SharedBytes& message) { HandleMessage(message); }));
    m_stream->SetEndedCallback(m_runtime.Guard([this](const GrpcStatus&) { Fail(); }));
    const auto request = SeekRequest::MakeEnvelope(channel,
                                                   start,
                                                   *m_runtime.environment.signer,
                                                   m_runtime.GetClock(),
                                                   content == Content::HEADERS);
    m_runtime.Run(request.cost,
                  [stream = m_stream, bytes = request.value] { stream->Send(bytes); });
}

void
OrdererStream::Resume()
{
    const auto stream = m_stream; // the next message may close it
    stream->SetReading(true);
}

void
OrdererStream::Close()
{
    if (std::exchange(m_stream, nullptr))
    {
        m_client->Close();
    }
}

bool
OrdererStream::IsOpen() const
{
    return m_stream != nullptr;
}

bool
OrdererStream::IsConnected() const
{
    return m_stream && m_client->IsConnected();
}

uint64_t
OrdererStream::GetCall() const
{
    return m_stream ? m_calls : 0;
}

void
OrdererStream::HandleMessage(const SharedBytes& message)
{
    if (!m_stream)
    {
        return;
    }
    const auto block = ShareProtoBytes(message, {fabric::DeliverResponse::kBlockFieldNumber});
    if (!block || block->IsEmpty())
    {
        Fail(); // It is a status: the orderer refuses to deliver.
        return;
    }
    m_stream->SetReading(false);
    m_received(*block);
}

void
OrdererStream::Fail()
{
    if (m_stream)
    {
        Close();
        m_failed();
    }
}

} // namespace iotledger
} // namespace ns3
