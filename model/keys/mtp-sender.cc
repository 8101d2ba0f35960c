/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mtp-sender.h"

#include "ns3/cause-observer.h"
#include "ns3/class-log.h"
#include "ns3/fresh-data.h"
#include "ns3/mtp-topic.h"
#include "ns3/random-bytes.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(MtpSender);

NS_OBJECT_ENSURE_REGISTERED(MtpSender);

TypeId
MtpSender::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::MtpSender")
                            .SetParent<Object>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<MtpSender>()
                            .AddAttribute("QueueLimit",
                                          "Maximum number of operations that wait in a device's "
                                          "queue while the device verifies a key and encrypts the "
                                          "data of an earlier one. Further operations are dropped. "
                                          "The default has no source, because Hsu and Lu describe "
                                          "no queue.",
                                          UintegerValue(100),
                                          MakeUintegerAccessor(&MtpSender::m_queueLimit),
                                          MakeUintegerChecker<uint32_t>())
                            .AddTraceSource("Offered",
                                            "An operation of a load is due",
                                            MakeTraceSourceAccessor(&MtpSender::m_offered),
                                            "ns3::iotledger::MtpSender::StartedCallback")
                            .AddTraceSource("Dropped",
                                            "An operation of a load will never start",
                                            MakeTraceSourceAccessor(&MtpSender::m_dropped),
                                            "ns3::iotledger::MtpSender::DroppedCallback")
                            .AddTraceSource("Started",
                                            "A verification has started",
                                            MakeTraceSourceAccessor(&MtpSender::m_started),
                                            "ns3::iotledger::MtpSender::StartedCallback")
                            .AddTraceSource("Compiled",
                                            "An answer has been counted",
                                            MakeTraceSourceAccessor(&MtpSender::m_compiled),
                                            "ns3::iotledger::MtpSender::CompiledCallback")
                            .AddTraceSource("Ignored",
                                            "An answer that nobody waits for has come",
                                            MakeTraceSourceAccessor(&MtpSender::m_ignored),
                                            "ns3::iotledger::MtpSender::IgnoredCallback")
                            .AddTraceSource("Verified",
                                            "A verification has ended, one way or another",
                                            MakeTraceSourceAccessor(&MtpSender::m_verified),
                                            "ns3::iotledger::MtpSender::VerifiedCallback")
                            .AddTraceSource("Encrypted",
                                            "The payload has been encrypted, or could not be",
                                            MakeTraceSourceAccessor(&MtpSender::m_encrypted),
                                            "ns3::iotledger::MtpSender::EncryptedCallback")
                            .AddTraceSource("Sent",
                                            "A message has been handed to the connection",
                                            MakeTraceSourceAccessor(&MtpSender::m_sent),
                                            "ns3::iotledger::MtpSender::SentCallback");
    return tid;
}

void
MtpSender::Install(const Settings& settings,
                   Ptr<MqttClient> client,
                   Ptr<Crypto> crypto,
                   Ptr<Strand> strand,
                   const KeyRing* keys,
                   Ptr<VerificationStrategy> verification)
{
    m_settings = settings;
    m_client = client;
    m_crypto = crypto;
    m_strand = strand;
    m_keys = keys;
    m_verification = verification;
    VerificationParts parts;
    parts.number = settings.number;
    parts.timeout = settings.verificationTimeout;
    parts.keys = keys;
    parts.crypto = crypto;
    parts.strand = strand;
    parts.publish = [this](const std::string& topic, const MtpMessage& message) {
        Publish(topic, message);
    };
    parts.compiled = [this](uint32_t operation, uint32_t responder) {
        m_compiled(m_settings.number, operation, responder);
    };
    parts.ignored = [this](uint32_t operation, uint32_t responder) {
        m_ignored(m_settings.number, operation, responder);
    };
    m_verification->Install(parts);
}

uint32_t
MtpSender::Send(const KeyOwner& recipient, const SharedBytes& payload, const std::string& topic)
{
    return Begin({{recipient, SharedBytes()}, payload, topic});
}

uint32_t
MtpSender::Begin(Outgoing outgoing)
{
    const KeyOwner recipient = outgoing.recipient.owner;
    m_verification->Cancel();
    m_isVerifying = true;
    m_waits.Edit().began = Simulator::Now();
    m_number = outgoing.offered > 0 ? outgoing.offered : ++m_numbered;
    const uint32_t number = m_number;
    IOT_LOG_INFO(MtpSender,
                 "device" << m_settings.number << " verifies the key of " << recipient.GetName());
    m_started(m_settings.number, number, recipient);
    outgoing.recipient.key = m_keys->Get(recipient);
    if (m_isDown || outgoing.recipient.key.IsEmpty())
    {
        VerificationResult result;
        result.outcome =
            m_isDown ? VerificationOutcome::TIMEOUT : VerificationOutcome::UNDELIVERABLE;
        EndVerification(outgoing, result);
        return number;
    }
    m_verification->Verify(
        number,
        outgoing.recipient,
        [this, outgoing](const VerificationResult& result) { EndVerification(outgoing, result); });
    return number;
}

void
MtpSender::Enqueue(const KeyOwner& recipient, const SharedBytes& payload, const std::string& topic)
{
    Enqueue(recipient, payload, topic, nullptr);
}

void
MtpSender::Enqueue(const KeyOwner& recipient,
                   const std::optional<SharedBytes>& payload,
                   const std::string& topic,
                   VerificationStrategy::EndedCallback verified)
{
    m_waiting.push_back(
        {{recipient, SharedBytes()}, payload, topic, std::move(verified), 0, Simulator::Now()});
    if (!m_next.IsSet())
    {
        SendNext();
    }
}

void
MtpSender::Offer(const KeyOwner& recipient, const SharedBytes& payload, const std::string& topic)
{
    const uint32_t number = ++m_numbered;
    m_offered(m_settings.number, number, recipient);
    const bool isBusy = m_isVerifying || m_isEncrypting;
    const uint64_t room = uint64_t{m_queueLimit} + (isBusy ? 0 : 1); // the first one starts now
    if (m_isDown || m_waiting.size() >= room)
    {
        IOT_LOG_INFO(MtpSender, "device" << m_settings.number << " drops an operation");
        m_dropped(m_settings.number, number, topic, m_isDown ? Drop::DOWN : Drop::QUEUE_FULL);
        return;
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->Begin(m_client->GetNode()->GetId(), "key verification");
        causes->Hold({this, number});
    }
    m_waiting.push_back(
        {{recipient, SharedBytes()}, payload, topic, nullptr, number, Simulator::Now()});
    if (!isBusy && !m_next.IsSet())
    {
        PlanNext();
    }
}

Time
MtpSender::GetQueueWait() const
{
    return m_waiting.empty() ? Time() : Simulator::Now() - m_waiting.front().due;
}

const QueueTotals&
MtpSender::GetQueueTotals(bool ofTimeouts) const
{
    return ofTimeouts ? m_waits->behindTimeouts : m_waits->behindAnswers;
}

void
MtpSender::ClearQueue()
{
    m_waiting.clear();
    m_next.Cancel();
}

void
MtpSender::Crash()
{
    ++m_crashes;
    m_isDown = true;
    m_isEncrypting = false;
    m_next.Cancel();
    for (const auto& lost : std::exchange(m_waiting, {}))
    {
        if (lost.offered > 0)
        {
            m_dropped(m_settings.number, lost.offered, lost.topic, Drop::CRASHED);
        }
    }
    m_verification->Forget();
    if (m_isVerifying)
    {
        VerificationResult result;
        result.outcome = VerificationOutcome::TIMEOUT;
        EndVerification({}, result);
    }
}

void
MtpSender::Restart()
{
    m_isDown = false;
}

Ptr<VerificationStrategy>
MtpSender::GetVerification() const
{
    return m_verification;
}

void
MtpSender::DoDispose()
{
    if (m_verification)
    {
        m_verification->Dispose();
    }
    m_next.Cancel();
    m_verification = nullptr;
    m_client = nullptr;
    m_crypto = nullptr;
    m_strand = nullptr;
    Object::DoDispose();
}

void
MtpSender::SendNext()
{
    if (m_isVerifying || m_isEncrypting)
    {
        return; // its end calls this again
    }
    auto next = std::move(m_waiting.front());
    m_waiting.pop_front();
    auto& waits = m_waits.Edit();
    const double wait = (Simulator::Now() - next.due).GetDouble();
    const double share = waits.timingOut.GetDouble() / std::max(waits.verifying.GetDouble(), 1.0);
    waits.behindAnswers += {1, wait * (1 - share)};
    waits.behindTimeouts += {1, wait * share};
    if (auto* causes = CauseObserver::Get(); causes && next.offered > 0)
    {
        causes->Resume({this, next.offered},
                       CauseObserver::Kind::QUEUE,
                       "wait in the sender's queue");
    }
    Begin(std::move(next));
}

void
MtpSender::PlanNext()
{
    if (!m_waiting.empty())
    {
        m_next.Set(Time(), [this] { SendNext(); });
    }
}

void
MtpSender::EndVerification(const Outgoing& outgoing, VerificationResult result)
{
    m_isVerifying = false;
    auto& waits = m_waits.Edit();
    const Time took = Simulator::Now() - waits.began;
    waits.verifying += took;
    waits.timingOut += result.outcome == VerificationOutcome::TIMEOUT ? took : Time();
    result.isAlone = !outgoing.payload;
    IOT_LOG_INFO(MtpSender,
                 "device" << m_settings.number
                          << (result.outcome == VerificationOutcome::VERIFIED ? " verified"
                                                                              : " could not verify")
                          << " the key");
    m_verified(m_settings.number, m_number, result);
    if (result.outcome == VerificationOutcome::VERIFIED && outgoing.payload)
    {
        Encrypt(outgoing);
    }
    if (outgoing.verified)
    {
        Simulator::ScheduleNow([verified = outgoing.verified, result] { verified(result); });
    }
    PlanNext();
}

void
MtpSender::Encrypt(const Outgoing& outgoing)
{
    const auto& [recipient, key] = outgoing.recipient;
    const auto payload =
        m_settings.freshness.IsZero()
            ? *outgoing.payload
            : FreshData::Wrap(Simulator::Now(),
                              SharedBytes(m_crypto->GetRandomBytes().Take(FreshData::NONCE_SIZE)),
                              *outgoing.payload);
    const auto sealed = HybridSeal(*m_crypto, m_settings.aes, key, payload);
    std::optional<MtpData> data;
    if (sealed.value)
    {
        data = MtpData{m_settings.number, m_number, recipient, *sealed.value};
    }
    IOT_LOG_DEBUG(MtpSender,
                  "device" << m_settings.number << " encrypts " << payload.GetSize() << " B");
    m_isEncrypting = outgoing.offered > 0;
    m_strand->Submit(sealed.cost,
                     [this, data, topic = outgoing.topic, number = m_number, crashes = m_crashes] {
                         if (crashes != m_crashes)
                         {
                             return;
                         }
                         m_encrypted(m_settings.number, number, data.has_value());
                         if (data)
                         {
                             Publish(topic, *data);
                         }
                         if (std::exchange(m_isEncrypting, false))
                         {
                             PlanNext();
                         }
                     });
}

void
MtpSender::Publish(const std::string& topic, const MtpMessage& message)
{
    const auto payload = EncodeMtp(message);
    m_client->Publish(topic, payload, m_settings.qos, [this, payload] {
        m_sent(m_settings.number, payload);
    });
}

} // namespace iotledger
} // namespace ns3
