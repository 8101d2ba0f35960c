/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mtp-device.h"

#include "ns3/class-log.h"
#include "ns3/mtp-topic.h"
#include "ns3/prefetch.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(MtpDevice);

NS_OBJECT_ENSURE_REGISTERED(MtpDevice);

TypeId
MtpDevice::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::MtpDevice")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<MtpDevice>()
            .AddTraceSource("MessageReceived",
                            "A message has come and has been read",
                            MakeTraceSourceAccessor(&MtpDevice::m_messageReceived),
                            "ns3::iotledger::MtpDevice::ReceivedCallback")
            .AddTraceSource("MessageTaken",
                            "The program begins to handle a message, which may have waited for it",
                            MakeTraceSourceAccessor(&MtpDevice::m_messageTaken),
                            "ns3::iotledger::MtpDevice::TakenCallback")
            .AddTraceSource("RegistrationStarted",
                            "Key generation has begun",
                            MakeTraceSourceAccessor(&MtpDevice::m_registrationStarted),
                            "ns3::iotledger::MtpDevice::DeviceCallback")
            .AddTraceSource("KeyGenerated",
                            "The key pair is made",
                            MakeTraceSourceAccessor(&MtpDevice::m_keyGenerated),
                            "ns3::iotledger::MtpDevice::DeviceCallback")
            .AddTraceSource("Sent",
                            "A message has been handed to the connection, by other than the sender",
                            MakeTraceSourceAccessor(&MtpDevice::m_sent),
                            "ns3::iotledger::MtpDevice::SentCallback")
            .AddTraceSource("KeysStored",
                            "Public keys that came in one message have been stored",
                            MakeTraceSourceAccessor(&MtpDevice::m_keysStored),
                            "ns3::iotledger::MtpDevice::StoredCallback")
            .AddTraceSource("DataTried",
                            "Decryption of data has been tried",
                            MakeTraceSourceAccessor(&MtpDevice::m_dataTried),
                            "ns3::iotledger::MtpDevice::TriedCallback")
            .AddTraceSource("DataRefused",
                            "Decrypted data is not taken: it is too old or was taken before",
                            MakeTraceSourceAccessor(&MtpDevice::m_dataRefused),
                            "ns3::iotledger::MtpDevice::RefusedCallback");
    return tid;
}

void
MtpDevice::Install(const MtpSender::Settings& settings,
                   HybridKeyType keyType,
                   Ptr<MqttClient> client,
                   Ptr<Crypto> crypto,
                   Ptr<Strand> strand,
                   std::shared_ptr<KeyPool> pool,
                   Ptr<VerificationStrategy> verification)
{
    m_settings = settings;
    m_keyType = keyType;
    m_client = client;
    m_crypto = crypto;
    m_strand = strand;
    m_keys = std::make_unique<KeyRing>(std::move(pool));
    if (!settings.freshness.IsZero())
    {
        m_fresh = std::make_unique<FreshData>(settings.freshness);
    }
    m_sender = CreateObject<MtpSender>();
    m_sender->Install(settings, client, crypto, strand, m_keys.get(), verification);
    m_client->SetCallbacks(
        [this] { Subscribe(); },
        [this](const MqttPublish& publish, Time arrived) { TakePublish(publish, arrived); },
        nullptr);
}

void
MtpDevice::Extend(Extension extension)
{
    m_extension = std::make_unique<Extension>(std::move(extension));
}

void
MtpDevice::SetJoinedCallback(JoinedCallback callback)
{
    m_joined = std::move(callback);
}

void
MtpDevice::SetDataCallback(DataCallback callback)
{
    m_takeData = std::move(callback);
}

PublicKey
MtpDevice::ProvisionOwnKey()
{
    const auto pair = GenerateHybridKey(*m_crypto, m_keyType).value;
    const auto own = KeyOwner::Device(m_settings.number);
    m_privateKeys.Store(own, pair.privateKey);
    return {own, pair.publicKey};
}

bool
MtpDevice::Store(const PublicKey& key)
{
    const bool stored = m_keys->Store(key);
    if (stored)
    {
        m_sender->GetVerification()->HandleKeysStored({key});
    }
    return stored;
}

void
MtpDevice::ProvisionKeys(const KeyRing& keys)
{
    m_keys->StoreAll(keys);
}

void
MtpDevice::StorePrivate(const KeyOwner& topic, const SharedBytes& key)
{
    m_privateKeys.Store(topic, key);
}

void
MtpDevice::Register()
{
    IOT_LOG_DEBUG(MtpDevice, "device" << m_settings.number << " generates its key pair");
    m_registrationStarted(m_settings.number);
    m_owesKey = true;
    if (!m_isDown)
    {
        GenerateKey();
    }
}

void
MtpDevice::GenerateKey()
{
    m_isGenerating = true;
    const auto pair = GenerateHybridKey(*m_crypto, m_keyType);
    // In a thread of its own: a key pair takes long, and messages are handled meanwhile.
    m_strand->GetExecutor()->Submit(pair.cost, [this, crashes = m_crashes, keys = pair.value] {
        if (crashes != m_crashes)
        {
            return;
        }
        m_owesKey = false;
        m_isGenerating = false;
        const PublicKey own{KeyOwner::Device(m_settings.number), keys.publicKey};
        m_privateKeys.Store(own.owner, keys.privateKey);
        m_keys->StoreOwn(own);
        m_sender->GetVerification()->HandleKeysStored({own});
        IOT_LOG_INFO(MtpDevice, "device" << m_settings.number << " registers its public key");
        m_keyGenerated(m_settings.number);
        Publish(mtptopic::REGISTER, MtpRegister{own});
    });
}

void
MtpDevice::TamperKey(const PublicKey& replacement)
{
    m_keys->Tamper(replacement);
}

void
MtpDevice::SetScheduling(Ptr<DeviceScheduling> scheduling)
{
    m_scheduling = scheduling;
}

void
MtpDevice::Compromise()
{
    m_compromised = true;
}

void
MtpDevice::Crash()
{
    ++m_crashes;
    m_isDown = true;
    m_isGenerating = false;
    if (m_scheduling)
    {
        m_scheduling->Clear();
    }
    m_sender->Crash();
}

void
MtpDevice::Restart()
{
    m_isDown = false;
    m_sender->Restart();
}

Ptr<MtpSender>
MtpDevice::GetSender() const
{
    return m_sender;
}

Ptr<MqttClient>
MtpDevice::GetClient() const
{
    return m_client;
}

const KeyRing&
MtpDevice::GetKeys() const
{
    return *m_keys;
}

const PrivateKeys&
MtpDevice::GetPrivateKeys() const
{
    return m_privateKeys;
}

uint32_t
MtpDevice::GetNumber() const
{
    return m_settings.number;
}

void
MtpDevice::DoDispose()
{
    if (m_sender)
    {
        m_sender->Dispose();
    }
    if (m_scheduling)
    {
        m_scheduling->Dispose();
    }
    m_scheduling = nullptr;
    m_sender = nullptr;
    m_client = nullptr;
    m_crypto = nullptr;
    m_strand = nullptr;
    m_extension = nullptr;
    m_joined = nullptr;
    m_takeData = nullptr;
    Object::DoDispose();
}

void
MtpDevice::Subscribe()
{
    const uint32_t number = m_settings.number;
    const uint8_t qos = m_settings.qos;
    std::vector<MqttSubscription> filters{{mtptopic::KEYS, qos},
                                          {mtptopic::VERIFY, qos},
                                          {mtptopic::Device(number), qos},
                                          {mtptopic::DATA, qos}};
    // A device that has keys before it first connects was provisioned, and need not ask for any.
    m_catchesUp = m_catchesUp || m_keys->GetStore(KeyOwner::Kind::DEVICE).GetCount() == 0;
    if (m_catchesUp)
    {
        filters.push_back({mtptopic::Keys(number), qos});
    }
    if (m_extension)
    {
        for (const auto& filter : m_extension->filters)
        {
            filters.push_back({filter, qos});
        }
    }
    m_client->Subscribe(filters, [this] {
        if (m_owesKey && !m_isGenerating)
        {
            GenerateKey();
        }
        if (m_extension && m_extension->joined)
        {
            m_extension->joined();
        }
        if (const auto joined = std::exchange(m_joined, nullptr))
        {
            joined();
        }
    });
}

void
MtpDevice::Publish(const std::string& topic, const MtpMessage& message)
{
    const auto payload = EncodeMtp(message);
    m_client->Publish(topic, payload, m_settings.qos, [this, payload] {
        m_sent(m_settings.number, payload);
    });
}

void
MtpDevice::TakePublish(const MqttPublish& publish, Time arrived)
{
    Prefetch(this);
    Prefetch(m_keys.get());
    m_messageReceived(m_settings.number, publish, arrived);
    if (m_scheduling && CanWait(publish.payload))
    {
        m_scheduling->Handle([this, publish] { HandlePublish(publish); });
    }
    else
    {
        HandlePublish(publish);
    }
}

bool
MtpDevice::CanWait(const SharedBytes& payload) const
{
    const auto heading = PeekMtp(payload);
    if (!heading)
    {
        return true;
    }
    switch (heading->kind)
    {
    case MtpHeading::Kind::VERIFY: // only the answer may wait
    case MtpHeading::Kind::ANSWER: // the program waits for it
    case MtpHeading::Kind::PROOF:  // likewise
        return false;
    case MtpHeading::Kind::DATA: // its own data needs no handling
        return heading->first != m_settings.number;
    default:
        return true;
    }
}

void
MtpDevice::HandlePublish(const MqttPublish& publish)
{
    const auto own = KeyOwner::Device(m_settings.number);
    m_messageTaken(m_settings.number, publish);
    if (const auto batch = m_keys->StoreAll(publish.payload, own))
    {
        m_sender->GetVerification()->HandleKeysStored(batch->keys);
        IOT_LOG_DEBUG(MtpDevice,
                      "device" << m_settings.number << " stored " << batch->keys.size()
                               << " public keys");
        m_keysStored(m_settings.number, batch->keys);
        return;
    }
    const auto message = DecodeMtp(publish.payload);
    if (message)
    {
        std::visit([this](const auto& alternative) { Handle(alternative); }, *message);
    }
    else if (m_extension && m_extension->received)
    {
        m_extension->received(publish);
    }
}

bool
MtpDevice::Answer(const PublicKey& key) const
{
    return m_compromised || m_keys->Matches(key);
}

void
MtpDevice::Handle(const MtpVerify& message)
{
    if (!message.target.owner.IsDevice() && message.sender == m_settings.number)
    {
        return; // its own question on a topic's key: see VerificationStrategy::GetWitnesses
    }
    const MtpAnswer answer{message.sender,
                           message.operation,
                           m_settings.number,
                           Answer(message.target)};
    const auto publish = [this, answer] { Publish(mtptopic::Device(answer.sender), answer); };
    if (m_scheduling)
    {
        m_scheduling->Answer(publish);
    }
    else
    {
        publish();
    }
}

void
MtpDevice::Handle(const MtpAnswer& message)
{
    m_sender->GetVerification()->HandleMessage(message);
}

void
MtpDevice::Handle(const MtpProof& message)
{
    m_sender->GetVerification()->HandleMessage(message);
}

void
MtpDevice::Handle(const MtpData& message)
{
    if (message.sender == m_settings.number)
    {
        return; // its own data
    }
    // As in the paper (figures 12, 14), a device tries to decrypt data for other devices, too.
    const auto& key = m_privateKeys.Get(
        message.recipient.IsDevice() ? KeyOwner::Device(m_settings.number) : message.recipient);
    const auto opened = HybridOpen(*m_crypto, m_settings.aes, key, message.data);
    m_strand->Submit(opened.cost, [this, crashes = m_crashes, message, payload = opened.value] {
        if (crashes == m_crashes)
        {
            TakeData(message, payload);
        }
    });
}

void
MtpDevice::TakeData(const MtpData& message, std::optional<SharedBytes> decrypted)
{
    IOT_LOG_INFO(MtpDevice,
                 "device" << m_settings.number << (decrypted ? " decrypted" : " cannot decrypt")
                          << " data of device" << message.sender);
    if (decrypted && m_fresh)
    {
        decrypted = m_fresh->Take(*decrypted, Simulator::Now());
        if (!decrypted)
        {
            m_dataRefused(m_settings.number, message.sender, message.operation);
        }
    }
    m_dataTried(m_settings.number,
                message.sender,
                message.operation,
                decrypted.has_value(),
                decrypted.value_or(SharedBytes()));
    if (decrypted && m_takeData)
    {
        m_takeData(message, *decrypted);
    }
}

} // namespace iotledger
} // namespace ns3
