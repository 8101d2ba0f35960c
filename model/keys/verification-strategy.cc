/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "verification-strategy.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(VerificationStrategy);

TypeId
VerificationStrategy::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::VerificationStrategy")
                            .SetParent<Object>()
                            .SetGroupName("IotLedger");
    return tid;
}

void
VerificationStrategy::Install(const VerificationParts& parts)
{
    m_parts = parts;
}

void
VerificationStrategy::SetBrokerKey(const SharedBytes& /* publicKey */)
{
}

int64_t
VerificationStrategy::AssignStreams(int64_t /* stream */)
{
    return 0;
}

void
VerificationStrategy::Forget()
{
    Cancel();
}

void
VerificationStrategy::Cancel()
{
}

void
VerificationStrategy::HandleMessage(const MtpMessage& /* message */)
{
}

void
VerificationStrategy::HandleKeysStored(const std::vector<PublicKey>& /* keys */)
{
}

std::vector<uint32_t>
VerificationStrategy::GetWitnesses(const KeyOwner& owner) const
{
    auto witnesses = m_parts.keys->GetStore(KeyOwner::Kind::DEVICE).GetOwners();
    if (!owner.IsDevice())
    {
        std::erase(witnesses, m_parts.number);
    }
    return witnesses;
}

void
VerificationStrategy::DoDispose()
{
    Cancel();
    m_parts = {};
    Object::DoDispose();
}

} // namespace iotledger
} // namespace ns3
