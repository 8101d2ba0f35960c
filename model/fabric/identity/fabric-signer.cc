/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-signer.h"

#include "fabric-common.pb.h"

#include "ns3/abort.h"
#include "ns3/ecdsa-signature.h"
#include "ns3/fabric-message.h"
#include "ns3/random-bytes.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

FabricSigner::FabricSigner(FabricIdentity identity, SharedBytes privateKey, Ptr<Crypto> crypto)
    : m_identity(std::move(identity)),
      m_privateKey(std::move(privateKey)),
      m_crypto(std::move(crypto))
{
}

FabricSigner
FabricSigner::WithCrypto(Ptr<Crypto> crypto) const
{
    return FabricSigner(m_identity, m_privateKey, crypto);
}

const FabricIdentity&
FabricSigner::GetIdentity() const
{
    return m_identity;
}

const SharedBytes&
FabricSigner::GetPrivateKey() const
{
    return m_privateKey;
}

Ptr<Crypto>
FabricSigner::GetCrypto() const
{
    return m_crypto;
}

Costed<SharedBytes>
FabricSigner::Sign(const SharedBytes& data) const
{
    auto signature = m_crypto->EcdsaSign(m_privateKey, data);
    const auto numbers = EcdsaSignature::Decode(signature.value);
    NS_ABORT_MSG_IF(!numbers, "Crypto has made a signature that is none");
    return {numbers->WithLowS().Encode(), signature.cost};
}

SharedBytes
FabricSigner::MakeNonce() const
{
    return SharedBytes(m_crypto->GetRandomBytes().Take(NONCE_SIZE));
}

std::string
FabricSigner::MakeSignatureHeader() const
{
    fabric::SignatureHeader header;
    header.set_creator(m_identity.Serialize().ToString());
    header.set_nonce(MakeNonce().ToString());
    return EncodeMessage(header).ToString();
}

Costed<SharedBytes>
FabricSigner::Seal(int32_t type,
                   const std::string& channel,
                   const SharedBytes& data,
                   Time clock) const
{
    fabric::ChannelHeader header;
    header.set_type(type);
    header.set_channel_id(channel);
    SetTimestamp(*header.mutable_timestamp(), clock.GetNanoSeconds());
    fabric::Payload payload;
    payload.mutable_header()->set_channel_header(header.SerializeAsString());
    payload.mutable_header()->set_signature_header(MakeSignatureHeader());
    payload.set_data(data.ToString());
    fabric::Envelope envelope;
    envelope.set_payload(payload.SerializeAsString());
    const auto signature = Sign(SharedBytes(envelope.payload()));
    envelope.set_signature(signature.value.ToString());
    return {EncodeMessage(envelope), signature.cost};
}

} // namespace iotledger
} // namespace ns3
