/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-channel.h"

#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/fabric-message.h"
#include "ns3/protobuf-coding.h"
#include "ns3/result-cache.h"

#include <cstdlib>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr std::size_t STORED_BLOCKS = 10; //!< core.yaml, peer.gossip.maxBlockCountToStore

uint64_t
ToNumber(const std::string& digest)
{
    return std::strtoull(digest.c_str(), nullptr, 10);
}

} // namespace

GossipChannel::GossipChannel(const PeerRuntime& runtime,
                             const PeerChannel& channel,
                             std::function<void(const Burst& burst)> spread)
    : m_runtime(runtime),
      m_channel(channel),
      m_spread(std::move(spread))
{
}

void
GossipChannel::Propagate(uint64_t number, const SharedBytes& block, const std::string& source)
{
    const bool isNews = m_blocks.emplace(number, block).second;
    if (m_blocks.size() > STORED_BLOCKS)
    {
        m_blocks.erase(m_blocks.begin());
    }
    if (!m_runtime.settings.isBlockGossipEnabled || (!isNews && !source.empty()))
    {
        return; // from a peer, only new blocks are passed on
    }
    m_burst.emplace_back(WrapData(number, block), source);
    if (m_burst.size() >= m_runtime.settings.propagationBurst)
    {
        Flush();
    }
    else if (m_burst.size() == 1)
    {
        m_runtime.After(m_runtime.settings.propagationLatency, [this, current = m_bursts] {
            if (m_bursts == current)
            {
                Flush();
            }
        });
    }
}

fabric::GossipMessage
GossipChannel::MakeHello(uint64_t nonce) const
{
    auto message = MakeMessage();
    message.mutable_hello()->set_nonce(nonce);
    message.mutable_hello()->set_msg_type(fabric::BLOCK_MSG);
    return message;
}

std::optional<fabric::GossipMessage>
GossipChannel::AnswerPull(const fabric::GossipMessage& message) const
{
    auto answer = MakeMessage();
    if (message.has_hello())
    {
        auto& digests = *answer.mutable_data_dig();
        digests.set_nonce(message.hello().nonce());
        digests.set_msg_type(fabric::BLOCK_MSG);
        for (const auto& [number, block] : m_blocks)
        {
            digests.add_digests(std::to_string(number));
        }
        return answer;
    }
    if (message.has_data_dig())
    {
        auto& request = *answer.mutable_data_req();
        request.set_nonce(message.data_dig().nonce());
        request.set_msg_type(fabric::BLOCK_MSG);
        for (const auto& digest : message.data_dig().digests())
        {
            if (!m_channel.buffer.Has(ToNumber(digest)))
            {
                request.add_digests(digest);
            }
        }
        return request.digests().empty() ? std::nullopt : std::make_optional(answer);
    }
    if (message.has_data_req())
    {
        auto& update = *answer.mutable_data_update();
        update.set_nonce(message.data_req().nonce());
        update.set_msg_type(fabric::BLOCK_MSG);
        for (const auto& digest : message.data_req().digests())
        {
            const auto block = m_blocks.find(ToNumber(digest));
            if (block != m_blocks.end())
            {
                update.add_data()->set_payload(EncodeData(block->first, block->second).ToString());
            }
        }
        return answer;
    }
    return std::nullopt;
}

fabric::GossipMessage
GossipChannel::MakeMessage() const
{
    fabric::GossipMessage message;
    message.set_tag(fabric::GossipMessage::CHAN_AND_ORG);
    message.set_channel(m_channel.GetName());
    return message;
}

SharedBytes
GossipChannel::EncodeData(uint64_t number, const SharedBytes& block) const
{
    fabric::GossipPayload numbered;
    numbered.set_seq_num(number);
    const auto payload =
        JoinProtoBytes(EncodeMessage(numbered), fabric::GossipPayload::kDataFieldNumber, block);
    return JoinProtoBytes(EncodeMessage(MakeMessage()),
                          fabric::GossipMessage::kDataMsgFieldNumber,
                          JoinProtoBytes({}, fabric::DataMessage::kPayloadFieldNumber, payload));
}

SharedBytes
GossipChannel::WrapData(uint64_t number, const SharedBytes& block) const
{
    // The envelope is not signed, since blocks bear signatures of their own. A verified block names
    // its channel and number, so all peers make the same envelope.
    constexpr std::size_t LIMIT = 8 << 20; // [B] blocks that peers get at about the same time
    static ResultCache<SharedBytes> envelopes(LIMIT);
    if (const auto* known = envelopes.Find(block))
    {
        return *known;
    }
    const auto data = EncodeData(number, block);
    return envelopes.Keep(block,
                          JoinProtoBytes({}, fabric::GossipEnvelope::kPayloadFieldNumber, data));
}

void
GossipChannel::Flush()
{
    ++m_bursts;
    m_spread(std::exchange(m_burst, {}));
}

} // namespace iotledger
} // namespace ns3
