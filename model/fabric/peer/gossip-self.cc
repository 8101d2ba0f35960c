/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-self.h"

#include "fabric-msp.pb.h"
#include "gossip-envelope.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/block-hash.h"
#include "ns3/fabric-signer.h"

namespace ns3
{
namespace iotledger
{

GossipSelf::GossipSelf(const PeerRuntime& runtimeOf,
                       const Channels& channelsOf,
                       uint64_t incarnation)
    : runtime(runtimeOf),
      channels(channelsOf),
      m_incarnation(incarnation)
{
    const auto& identity = runtime.environment.signer->GetIdentity();
    m_member.endpoint = runtime.endpoint;
    m_member.mspId = identity.GetMspId();
    m_member.identity = identity.Serialize().ToString();
    fabric::SerializedIdentity serialized;
    DecodeMessage(serialized, m_member.identity);
    m_pkiId = Sha256({serialized.mspid(), serialized.id_bytes()});
}

std::string
GossipSelf::MakeChannelMac(const std::string& pkiId, const std::string& channel)
{
    return Sha256({pkiId, channel});
}

const std::string&
GossipSelf::GetPkiId() const
{
    return m_pkiId;
}

const GossipMembership::Member&
GossipSelf::GetMember() const
{
    return m_member;
}

uint64_t
GossipSelf::GetIncarnation() const
{
    return m_incarnation;
}

uint64_t
GossipSelf::TakeSequence()
{
    return ++m_sequence;
}

Time
GossipSelf::SignAlive()
{
    const auto envelope = SignUnpushedAlive();
    m_alive = envelope.value;
    return envelope.cost;
}

Costed<SharedBytes>
GossipSelf::SignUnpushedAlive()
{
    fabric::GossipMessage message;
    message.set_tag(fabric::GossipMessage::EMPTY);
    auto& alive = *message.mutable_alive_msg();
    alive.mutable_membership()->set_endpoint(m_member.endpoint);
    alive.mutable_membership()->set_pki_id(m_pkiId);
    alive.mutable_timestamp()->set_inc_num(m_incarnation);
    alive.mutable_timestamp()->set_seq_num(TakeSequence());
    alive.set_identity(m_member.identity);
    return Sign(message);
}

GossipChecks
GossipSelf::GetChecks(double mates)
{
    if (!m_readerChecks && !channels.empty())
    {
        const auto& policies = channels.begin()->second->kept.config->GetPolicies();
        const auto readers = policies.Find("/Channel/Application/Readers");
        const auto& identity = runtime.environment.signer->GetIdentity();
        const Policy::Signers signers{std::make_shared<const FabricIdentity>(identity)};
        m_readerChecks = readers ? readers->EvaluateSignedData(signers).verifications : 1;
    }
    const double byPolicy = m_readerChecks.value_or(1);
    const double ofOthers = (1 - mates) * byPolicy;
    return {2 * mates + ofOthers, mates + ofOthers, byPolicy};
}

const SharedBytes&
GossipSelf::GetAlive() const
{
    return m_alive;
}

bool
GossipSelf::HasGrown(const std::string& channel) const
{
    const auto told = m_toldHeights.find(channel);
    return told == m_toldHeights.end() || told->second != channels.at(channel)->GetHeight();
}

Costed<SharedBytes>
GossipSelf::SignState(const std::string& channel)
{
    const auto& joined = *channels.at(channel);
    m_toldHeights[channel] = joined.GetHeight();
    fabric::GossipMessage message;
    message.set_tag(fabric::GossipMessage::CHAN_OR_ORG);
    auto& info = *message.mutable_state_info();
    info.mutable_timestamp()->set_inc_num(m_incarnation);
    info.mutable_timestamp()->set_seq_num(TakeSequence());
    info.set_pki_id(m_pkiId);
    info.set_channel_mac(MakeChannelMac(m_pkiId, channel));
    info.mutable_properties()->set_ledger_height(joined.GetHeight());
    for (const auto& chaincode : joined.kept.names)
    {
        info.mutable_properties()->add_chaincodes()->set_name(chaincode);
    }
    return Sign(message);
}

uint64_t
GossipSelf::GetToldHeight(const std::string& channel) const
{
    const auto told = m_toldHeights.find(channel);
    return told == m_toldHeights.end() ? 1 : told->second; // channel.go, NewGossipChannel
}

SharedBytes
GossipSelf::MakeStateRequest(const std::string& channel) const
{
    fabric::GossipMessage message;
    message.set_tag(fabric::GossipMessage::CHAN_OR_ORG);
    message.mutable_state_info_pull_req()->set_channel_mac(MakeChannelMac(m_pkiId, channel));
    return WrapGossip(message);
}

Costed<SharedBytes>
GossipSelf::Sign(const fabric::GossipMessage& message) const
{
    const auto payload = EncodeMessage(message);
    const auto signature = runtime.environment.signer->Sign(payload);
    ProtobufWriter envelope;
    envelope.Bytes(GOSSIP_PAYLOAD, payload).Bytes(GOSSIP_SIGNATURE, signature.value);
    return {envelope.Take(), signature.cost};
}

} // namespace iotledger
} // namespace ns3
