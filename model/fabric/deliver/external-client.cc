/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "external-client.h"

#include "ns3/block-hash.h"
#include "ns3/message-channel.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

TypeId
ExternalClient::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::ExternalClient").SetParent<Object>().SetGroupName("IotLedger");
    return tid;
}

ExternalClient::ExternalClient(const SharedBytes& certificate, Clock clock, Addresses addresses)
    : m_certificateHash(certificate.IsEmpty() ? "" : Sha256({certificate.ToString()})),
      m_clock(std::move(clock)),
      m_addresses(std::move(addresses))
{
}

Ptr<ExternalClient>
ExternalClient::Find(const GrpcStream& stream)
{
    const auto* channel = stream.GetChannel();
    return channel ? channel->GetObject<ExternalClient>() : nullptr;
}

bool
ExternalClient::IsBound(const std::string& claimedHash) const
{
    return m_certificateHash.empty() || claimedHash == m_certificateHash;
}

std::optional<Time>
ExternalClient::GetClock() const
{
    return m_clock();
}

const ExternalClient::Addresses&
ExternalClient::GetAddresses() const
{
    return m_addresses;
}

} // namespace iotledger
} // namespace ns3
