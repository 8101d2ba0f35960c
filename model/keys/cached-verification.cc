/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "cached-verification.h"

#include "ns3/broadcast-verification.h"
#include "ns3/pointer.h"
#include "ns3/simulator.h"

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(CachedVerification);

TypeId
CachedVerification::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::CachedVerification")
            .SetParent<VerificationStrategy>()
            .SetGroupName("IotLedger")
            .AddConstructor<CachedVerification>()
            .AddAttribute("TimeToLive",
                          "For the strategy cached: how long a verified key stays in the cache.",
                          TimeValue(Minutes(10)),
                          MakeTimeAccessor(&CachedVerification::m_timeToLive),
                          MakeTimeChecker(Time()))
            .AddAttribute("Underlying",
                          "How a key is verified that is not known to be; default: broadcast",
                          PointerValue(),
                          MakePointerAccessor(&CachedVerification::m_underlying),
                          MakePointerChecker<VerificationStrategy>());
    return tid;
}

void
CachedVerification::Install(const VerificationParts& parts)
{
    VerificationStrategy::Install(parts);
    if (!m_underlying)
    {
        m_underlying = CreateObject<BroadcastVerification>();
    }
    m_underlying->Install(parts);
}

void
CachedVerification::SetBrokerKey(const SharedBytes& publicKey)
{
    m_underlying->SetBrokerKey(publicKey);
}

int64_t
CachedVerification::AssignStreams(int64_t stream)
{
    return m_underlying->AssignStreams(stream);
}

void
CachedVerification::Verify(uint32_t operation, const PublicKey& target, EndedCallback ended)
{
    const auto found = m_verified.find(target.owner);
    if (found != m_verified.end() && found->second.key == target.key &&
        Simulator::Now() < found->second.until)
    {
        ended({});
        return;
    }
    m_underlying->Verify(operation, target, [this, target, ended](const auto& result) {
        if (result.outcome == VerificationOutcome::VERIFIED)
        {
            m_verified[target.owner] = {target.key, Simulator::Now() + m_timeToLive};
        }
        ended(result);
    });
}

void
CachedVerification::Cancel()
{
    if (m_underlying) // else it was disposed of before it was installed
    {
        m_underlying->Cancel();
    }
}

void
CachedVerification::Forget()
{
    m_verified.clear();
    m_underlying->Forget();
}

void
CachedVerification::HandleMessage(const MtpMessage& message)
{
    m_underlying->HandleMessage(message);
}

void
CachedVerification::HandleKeysStored(const std::vector<PublicKey>& keys)
{
    for (const auto& key : keys)
    {
        m_verified.erase(key.owner);
    }
    m_underlying->HandleKeysStored(keys);
}

void
CachedVerification::DoDispose()
{
    VerificationStrategy::DoDispose();
    if (m_underlying)
    {
        m_underlying->Dispose();
        m_underlying = nullptr;
    }
}

} // namespace iotledger
} // namespace ns3
