/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-channel.h"

#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/block-hash.h"
#include "ns3/fabric-message.h"
#include "ns3/protobuf-coding.h"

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

bool
GossipChannel::HasGrown() const
{
    return m_toldHeight != m_channel.GetHeight();
}

uint64_t
GossipChannel::GetToldHeight() const
{
    return m_toldHeight.value_or(1); // channel.go, NewGossipChannel
}

fabric::GossipMessage
GossipChannel::MakeStateInfo(const std::string& pkiId, const GossipTime& made)
{
    m_toldHeight = m_channel.GetHeight();
    fabric::GossipMessage message;
    message.set_tag(fabric::GossipMessage::CHAN_OR_ORG);
    auto& info = *message.mutable_state_info();
    info.mutable_timestamp()->set_inc_num(made.incarnation);
    info.mutable_timestamp()->set_seq_num(made.sequence);
    info.set_pki_id(pkiId);
    info.set_channel_mac(GetMac(pkiId));
    info.mutable_properties()->set_ledger_height(*m_toldHeight);
    for (const auto& chaincode : m_channel.kept.names)
    {
        info.mutable_properties()->add_chaincodes()->set_name(chaincode);
    }
    return message;
}

void
GossipChannel::KeepState(const std::string& pkiId, const SharedBytes& state)
{
    m_states[pkiId] = SharedBytes(state.ToVector()); // a slice would keep a whole snapshot alive
    m_snapshot = {};
}

const SharedBytes*
GossipChannel::FindState(std::string_view pkiId) const
{
    const auto found = m_states.find(pkiId);
    return found == m_states.end() ? nullptr : &found->second;
}

const SharedBytes&
GossipChannel::GetSnapshot()
{
    if (m_snapshot.IsEmpty() && !m_states.empty())
    {
        ProtobufWriter elements;
        for (const auto& [pkiId, state] : m_states)
        {
            elements.Bytes(fabric::StateInfoSnapshot::kElementsFieldNumber, state);
        }
        ProtobufWriter message;
        message.Number(fabric::GossipMessage::kTagFieldNumber, fabric::GossipMessage::CHAN_OR_ORG)
            .Bytes(fabric::GossipMessage::kStateSnapshotFieldNumber, elements.Take());
        m_snapshot =
            JoinProtoBytes({}, fabric::GossipEnvelope::kPayloadFieldNumber, message.Take());
    }
    return m_snapshot;
}

const std::string&
GossipChannel::GetMac(const std::string& pkiId)
{
    auto& mac = m_macs[pkiId];
    if (mac.empty())
    {
        mac = Sha256({pkiId, m_channel.GetName()});
    }
    return mac;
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
    // The envelope is not signed, since blocks bear signatures of their own.
    m_burst.emplace_back(
        JoinProtoBytes({}, fabric::GossipEnvelope::kPayloadFieldNumber, EncodeData(number, block)),
        source);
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

void
GossipChannel::Flush()
{
    ++m_bursts;
    m_spread(std::exchange(m_burst, {}));
}

} // namespace iotledger
} // namespace ns3
