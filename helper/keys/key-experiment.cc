/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-experiment.h"

#include "ns3/freezer.h"
#include "ns3/mtp-topic.h"
#include "ns3/post-quantum.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(KeyExperiment);

namespace
{

constexpr uint32_t MIN_DEVICES = 2;

// With 10 KB each (doc/scale.rst), more do not fit into the memory of most machines.
constexpr uint32_t MAX_DEVICES = 1u << 20;

AesMode
ParseAesMode(const std::string& name)
{
    static const std::pair<const char*, AesMode> modes[] = {
        {"aes-128-gcm", AesMode::AES_128_GCM},
        {"aes-256-gcm", AesMode::AES_256_GCM},
        {"aes-128-cbc", AesMode::AES_128_CBC},
        {"aes-256-cbc", AesMode::AES_256_CBC},
    };
    for (const auto& [known, mode] : modes)
    {
        if (name == known)
        {
            return mode;
        }
    }
    NS_ABORT_MSG("KeyExperiment::Aes is '" << name << "', expected aes-128-gcm, aes-256-gcm, "
                                           << "aes-128-cbc or aes-256-cbc");
}

} // namespace

namespace
{

void
RegisterOwnKey(MtpDevice& device)
{
    const Freezer::Scope ofNode(device.GetClient()->GetNode());
    device.Register();
}

} // namespace

TypeId
KeyExperiment::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::MtpExperiment")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<KeyExperiment>()
            .AddAttribute("Devices",
                          "Number of devices that take part in key verification.",
                          UintegerValue(3),
                          MakeUintegerAccessor(&KeyExperiment::m_count),
                          MakeUintegerChecker<uint32_t>(MIN_DEVICES, MAX_DEVICES))
            .AddAttribute("Payload",
                          "Size of the data that a device sends after it has verified the "
                          "recipient's public key [B]. Default: 1 MB, as in section 5.1 B of Hsu "
                          "and Lu (WACV workshops 2024).",
                          UintegerValue(1048576),
                          MakeUintegerAccessor(&KeyExperiment::m_payload),
                          // An MQTT packet holds at most 268,435,455 B (MQTT 3.1.1, 2.2.3).
                          MakeUintegerChecker<uint64_t>(1, 268000000))
            .AddAttribute("Rounds",
                          "Number of rounds. In each round, one device verifies the recipient's "
                          "public key and, if verification succeeds, sends data encrypted with "
                          "that key.",
                          UintegerValue(20),
                          MakeUintegerAccessor(&KeyExperiment::m_rounds),
                          MakeUintegerChecker<uint32_t>(0, 1'000'000))
            .AddAttribute("Duration",
                          "How long the devices send under load. Each device then verifies a key "
                          "and sends data at the times that keyVerification.rate, or "
                          "keyVerification.interval, and keyVerification.arrivals give, whether or "
                          "not earlier operations have ended. 0s: the devices take turns in "
                          "keyVerification.rounds.",
                          TimeValue(Time()),
                          MakeTimeAccessor(&KeyExperiment::m_duration),
                          MakeTimeChecker(Time()))
            .AddAttribute("VerificationTimeout",
                          "How long a sender that verifies a public key waits for the answers of "
                          "devices, the broker or the ledger.",
                          TimeValue(Seconds(30)),
                          MakeTimeAccessor(&KeyExperiment::m_verificationTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("OperationTimeout",
                          "Inactivity timeout: if key verification makes no progress (such as a "
                          "completed operation) for this long, pending operations are abandoned "
                          "and the run continues.",
                          TimeValue(Seconds(600)),
                          MakeTimeAccessor(&KeyExperiment::m_operationTimeout),
                          MakeTimeChecker(MilliSeconds(1)))
            .AddAttribute("Freshness",
                          "Replay protection: the maximum age of data when it arrives. The data "
                          "carries a timestamp and a nonce, and recipients refuse duplicates and "
                          "data that exceeds this age. 0s: the data carries no timestamp or nonce, "
                          "as in Hsu and Lu (WACV workshops 2024).",
                          TimeValue(Time()),
                          MakeTimeAccessor(&KeyExperiment::m_freshness),
                          MakeTimeChecker(Time()))
            .AddAttribute("StartSpread",
                          "Each device connects at a random time, drawn uniformly between 0 and "
                          "this value.",
                          TimeValue(Seconds(1)),
                          MakeTimeAccessor(&KeyExperiment::m_startSpread),
                          MakeTimeChecker(Time()))
            .AddAttribute("Registration",
                          "How devices register their public keys with the broker. together: each "
                          "device registers as soon as it has connected. sequential: the devices "
                          "register one after another, once all have connected. provisioned: all "
                          "keys are installed in advance.",
                          StringValue("together"),
                          MakeStringAccessor(&KeyExperiment::m_registration),
                          MakeStringChecker())
            .AddAttribute(
                "DataSendEnds",
                "When the sending of encrypted data (the operation datasend) counts as complete. "
                "recipient: when the recipient has decrypted the data. everyone: when every device "
                "except the sender has tried to decrypt the data (the protocol mtp delivers it to "
                "all devices).",
                StringValue("recipient"),
                MakeStringAccessor(&KeyExperiment::m_dataSendEnds),
                MakeStringChecker())
            .AddAttribute("KeyType",
                          "Algorithm of the key pairs that devices and topics use in key "
                          "verification: rsa, or the post-quantum ml-kem-512, ml-kem-768 or "
                          "ml-kem-1024.",
                          StringValue("rsa"),
                          MakeStringAccessor(&KeyExperiment::m_keyType),
                          MakeStringChecker())
            .AddAttribute("RsaBits",
                          "Size of the devices' RSA keys [bit].",
                          UintegerValue(2048),
                          MakeUintegerAccessor(&KeyExperiment::m_rsaBits),
                          MakeUintegerChecker<uint32_t>(512, 4096))
            .AddAttribute("Aes",
                          "Cipher for the data that devices send after key verification: "
                          "aes-128-gcm, aes-256-gcm, aes-128-cbc or aes-256-cbc.",
                          StringValue("aes-256-gcm"),
                          MakeStringAccessor(&KeyExperiment::m_aes),
                          MakeStringChecker())
            .AddAttribute("Qos",
                          "MQTT quality of service (QoS) of the messages that devices publish in "
                          "key verification. This key is also the default QoS of device programs, "
                          "and of the publishers and subscribers in the scenario's traffic "
                          "section. A client in the traffic section uses a persistent session at "
                          "QoS 1 and 2, and a clean session at QoS 0.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&KeyExperiment::m_qos),
                          MakeUintegerChecker<uint8_t>(0, 2));
    return tid;
}

KeyNetwork::Settings
KeyExperiment::GetNetworkSettings() const
{
    const auto* kem = FindParameterSet(ML_KEMS, m_keyType);
    NS_ABORT_MSG_IF(!kem && m_keyType != "rsa",
                    "KeyExperiment::KeyType is '" << m_keyType
                                                  << "', expected rsa or one such as ml-kem-768");
    return {m_count,
            m_rsaBits,
            {0, ParseAesMode(m_aes), m_qos, m_verificationTimeout, m_freshness},
            kem};
}

void
KeyExperiment::SetCourse(std::unique_ptr<ExperimentCourse> course)
{
    m_course = std::move(course);
}

int64_t
KeyExperiment::AssignStreams(int64_t stream)
{
    m_startDraw = CreateObject<UniformRandomVariable>();
    m_startDraw->SetStream(stream);
    return 1 + m_course->AssignStreams(stream + 1);
}

void
KeyExperiment::Install(std::vector<Ptr<MtpDevice>> devices,
                       Ptr<MtpRegistry> registry,
                       KeyOperationTracker& tracker)
{
    m_tracker = &tracker;
    m_tracker->SetSendsEndWithAll(m_dataSendEnds == "everyone");
    m_tracker->Listen([this](const KeyOperation& operation) { HandleEnded(operation); });
    NS_ABORT_MSG_IF(m_registration != "together" && m_registration != "sequential" &&
                        m_registration != "provisioned",
                    "KeyExperiment::Registration is '"
                        << m_registration << "', expected together, sequential or provisioned");
    NS_ABORT_MSG_IF(devices.size() < m_count,
                    "KeyExperiment::Devices is " << m_count << " but " << devices.size()
                                                 << " devices are installed");
    m_devices = std::move(devices);
    m_registry = registry;
    m_absent = m_devices.size();
    m_isAbsent.assign(m_absent, true);
    const auto tried = [this](auto device, auto sender, auto operation, bool, const auto&) {
        if (m_course->HandleTried(device, sender, operation))
        {
            m_watchdog.ReportProgress();
        }
    };
    const TraceHandlers handlers(
        {{"DataTried", MakeSink<uint32_t, uint32_t, uint32_t, bool, const SharedBytes&>(tried)}});
    for (const auto& device : m_devices)
    {
        const uint32_t number = device->GetNumber();
        device->SetJoinedCallback([this, number] { HandleJoined(number); });
        handlers.Connect(device);
        const double share = m_startDraw->GetValue(0, 1);
        device->GetClient()->SetStartTime(
            NanoSeconds(static_cast<int64_t>(share * m_startSpread.GetNanoSeconds())));
    }
    if (m_registration == "provisioned")
    {
        Provision();
    }
    m_watchdog.Start(m_operationTimeout, [this] { HandleStalled(); });
}

void
KeyExperiment::HandleEnded(const KeyOperation& operation)
{
    const bool isOthers = m_phase == Phase::ROUNDS && operation.source > m_count;
    if (m_phase == Phase::FINISHED || operation.IsAttack() || isOthers)
    {
        return;
    }
    m_watchdog.ReportProgress();
    if (operation.operation == "register")
    {
        HandleRegistered();
    }
    else
    {
        ++m_ended;
        m_course->HandleEnded(operation);
    }
}

void
KeyExperiment::Finish()
{
    m_loadEnd.Cancel();
    m_watchdog.Stop();
    // Until the rounds have ended, the watchdog tells what is lost. After them, only age does.
    const bool wasWatched = std::exchange(m_phase, Phase::FINISHED) != Phase::FINISHED;
    if (m_tracker) // else the run has ended before Install
    {
        m_tracker->LeaveInFlight(UINT32_MAX,
                                 wasWatched ? Time() : Simulator::Now() - m_verificationTimeout);
    }
}

void
KeyExperiment::SetPreparation(std::function<void(std::function<void()> done)> preparation)
{
    m_preparation = std::move(preparation);
}

void
KeyExperiment::SetStartCondition(std::function<void(std::function<void()> start)> await)
{
    m_awaitStart = std::move(await);
}

void
KeyExperiment::SetStalledCallback(std::function<void()> callback)
{
    m_stalled = std::move(callback);
}

void
KeyExperiment::SetProgressCallback(std::function<void()> callback)
{
    m_watchdog.SetProgressCallback(std::move(callback));
}

std::string
KeyExperiment::GetAwaited() const
{
    if (m_phase == Phase::FINISHED)
    {
        return "";
    }
    if (m_phase == Phase::PREPARING)
    {
        return "topics to be registered and subscribed to";
    }
    if (m_phase == Phase::ROUNDS && !m_duration.IsZero())
    {
        return "the operations of key verification to end";
    }
    if (m_phase == Phase::ROUNDS)
    {
        return Format("round {} of {} to end", m_round, m_rounds);
    }
    if (m_absent == 0)
    {
        return "devices to register";
    }
    const auto first = std::find(m_isAbsent.begin(), m_isAbsent.end(), true) - m_isAbsent.begin();
    const auto others = m_absent - 1;
    return Format("{}{} to connect",
                  mtptopic::ClientId(m_devices[first]->GetNumber()),
                  others > 0 ? Format(" and {} more", others) : "");
}

void
KeyExperiment::SetPhaseCallbacks(std::function<void()> roundsBegin, std::function<void()> finished)
{
    m_roundsBegin = std::move(roundsBegin);
    m_finished = std::move(finished);
}

void
KeyExperiment::DoDispose()
{
    m_loadEnd.Cancel();
    m_watchdog.Stop();
    m_course.reset();
    m_devices.clear();
    m_registry = nullptr;
    m_tracker = nullptr;
    m_preparation = nullptr;
    m_awaitStart = nullptr;
    m_stalled = nullptr;
    m_roundsBegin = nullptr;
    m_finished = nullptr;
    Object::DoDispose();
}

void
KeyExperiment::HandleJoined(uint32_t device)
{
    m_watchdog.ReportProgress();
    const bool isLast = m_isAbsent[device - 1] && --m_absent == 0 && m_phase == Phase::JOINING;
    m_isAbsent[device - 1] = false;
    if (m_registration == "together")
    {
        m_devices[device - 1]->Register();
    }
    else if (isLast && m_registration == "sequential")
    {
        RegisterOwnKey(*m_devices.front());
    }
    else if (isLast)
    {
        Prepare();
    }
}

void
KeyExperiment::HandleRegistered()
{
    ++m_registered;
    if (m_phase != Phase::JOINING)
    {
        return; // the run has gone on without it
    }
    ++m_ended;
    if (m_registered == m_devices.size())
    {
        Prepare();
    }
    else if (m_registration == "sequential")
    {
        RegisterOwnKey(*m_devices[m_registered]);
    }
}

void
KeyExperiment::HandleStalled()
{
    const uint64_t ended = m_ended;
    if (m_stalled)
    {
        m_stalled();
    }
    m_tracker->EndUnfinished(m_phase == Phase::ROUNDS ? m_count : UINT32_MAX);
    if (m_ended > ended)
    {
        return; // the end of an operation has moved the run on
    }
    if (m_phase != Phase::JOINING)
    {
        m_course->HandleStalled();
    }
    else if (m_registration == "sequential" && m_absent > 0)
    {
        m_absent = 0;
        m_isAbsent.assign(m_devices.size(), false);
        RegisterOwnKey(*m_devices.front());
    }
    else
    {
        Prepare();
    }
}

void
KeyExperiment::Provision()
{
    for (const auto& device : m_devices)
    {
        m_registry->Provision(device->ProvisionOwnKey());
    }
    for (const auto& device : m_devices)
    {
        device->ProvisionKeys(m_registry->GetKeys());
        const auto& deception = m_registry->GetDeception();
        if (!deception || !deception->IsVictim(device->GetNumber()))
        {
            continue;
        }
        for (const auto& other : m_devices)
        {
            const auto owner = KeyOwner::Device(other->GetNumber());
            device->Store({owner, m_registry->GetKeyFor(device->GetNumber(), owner)});
        }
    }
}

void
KeyExperiment::Prepare()
{
    const Freezer::Scope ofRun;
    m_phase = Phase::PREPARING;
    m_course->Prepare(
        [this] { m_preparation ? m_preparation([this] { AwaitStart(); }) : AwaitStart(); });
}

void
KeyExperiment::AwaitStart()
{
    if (!m_awaitStart)
    {
        StartRounds();
        return;
    }
    m_watchdog.Stop();
    m_awaitStart([this] {
        m_watchdog.Start(m_operationTimeout, [this] { HandleStalled(); });
        StartRounds();
    });
}

void
KeyExperiment::StartRounds()
{
    const Freezer::Scope ofRun;
    m_phase = Phase::ROUNDS;
    if (m_roundsBegin)
    {
        m_roundsBegin();
    }
    StartRound();
}

void
KeyExperiment::StartRound()
{
    if (m_round == (m_duration.IsZero() ? m_rounds : 1))
    {
        m_watchdog.Stop();
        m_phase = Phase::FINISHED;
        m_tracker->LeaveInFlight(m_count, Simulator::Now() - m_verificationTimeout);
        m_finished ? m_finished() : Simulator::Stop();
        return;
    }
    m_watchdog.ReportProgress();
    if (!m_duration.IsZero()) // a load may have pauses of any length
    {
        m_watchdog.Stop();
        m_loadEnd.Set(m_duration,
                      [this] { m_watchdog.Start(m_operationTimeout, [this] { HandleStalled(); }); });
    }
    m_course->StartRound(m_round++, SharedBytes::Zeros(m_payload), [this] {
        const Freezer::Scope ofRun;
        Simulator::ScheduleNow(&KeyExperiment::StartRound, this);
    });
}

} // namespace iotledger
} // namespace ns3
