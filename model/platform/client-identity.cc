/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "client-identity.h"

#include "fabric-msp.pb.h"

#include "ns3/caller-identity.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

std::optional<std::string>
MakeDeviceId(const SharedBytes& certificate)
{
    return FormatCallerId(certificate, CallerIdForm::PLATFORM);
}

std::optional<ClientIdentity>
ReadClientIdentity(const SharedBytes& creator)
{
    fabric::SerializedIdentity identity;
    if (!identity.ParseFromString(creator.ToString()))
    {
        return std::nullopt;
    }
    auto deviceId = MakeDeviceId(SharedBytes(identity.id_bytes()));
    if (!deviceId)
    {
        return std::nullopt;
    }
    return ClientIdentity{identity.mspid(), std::move(*deviceId)};
}

} // namespace iotledger
} // namespace ns3
