/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-device.h"

#include "ns3/abort.h"
#include "ns3/boolean.h"
#include "ns3/class-log.h"
#include "ns3/pointer.h"
#include "ns3/sscp-message.h"
#include "ns3/string.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(KeyDevice);

NS_OBJECT_ENSURE_REGISTERED(KeyDevice);

TypeId
KeyDevice::GetTypeId()
{
    static TypeId tid =
        AddPacing(TypeId("ns3::iotledger::KeyDevice").SetParent<MqttClient>())
            .SetGroupName("IotLedger")
            .AddConstructor<KeyDevice>()
            // An MQTT packet holds at most 268,435,455 B (MQTT 3.1.1, 2.2.3).
            .AddAttribute("PayloadSize",
                          "Size of the data that follows each verification [B].",
                          UintegerValue(100),
                          MakeUintegerAccessor(&KeyDevice::m_payloadSize),
                          MakeUintegerChecker<uint64_t>(1, 268000000))
            .AddAttribute("Recipient",
                          "With MTP, the number of the device to send to. 0: another one each "
                          "time, at random.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&KeyDevice::m_recipient),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("Topic",
                          "With SSCP, the topic to send to.",
                          StringValue("data"),
                          MakeStringAccessor(&KeyDevice::m_topic),
                          MakeStringChecker())
            .AddAttribute("Subscribe",
                          "With SSCP, whether the device also subscribes to its Topic.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&KeyDevice::m_subscribes),
                          MakeBooleanChecker())
            .AddAttribute("Mtp",
                          "Its part in MTP.",
                          TypeId::ATTR_GET,
                          PointerValue(),
                          MakePointerAccessor(&KeyDevice::GetMtp),
                          MakePointerChecker<MtpDevice>())
            .AddAttribute("Sender",
                          "The part that verifies keys and sends data.",
                          TypeId::ATTR_GET,
                          PointerValue(),
                          MakePointerAccessor(&KeyDevice::GetSender),
                          MakePointerChecker<MtpSender>())
            .AddAttribute("Sscp",
                          "Its part in SSCP; null with MTP.",
                          TypeId::ATTR_GET,
                          PointerValue(),
                          MakePointerAccessor(&KeyDevice::GetSscp),
                          MakePointerChecker<SscpDevice>());
    return tid;
}

void
KeyDevice::SetProtocols(Protocols protocols)
{
    m_protocols = std::move(protocols);
    // The protocols fire their trace sources in the middle of a step.
    const auto check = [this](const auto&... /* arguments */) {
        if (!m_isSending)
        {
            m_check.Set(Time(), [this] { StartIfReady(); });
        }
    };
    const auto registered = [this, check](uint32_t /* device */) {
        m_hasRegistered = true;
        check();
    };
    const auto& mtp = m_protocols.mtp;
    mtp->SetJoinedCallback([this] { Register(); });
    mtp->TraceConnectWithoutContext("KeyGenerated", MakeSink<uint32_t>(registered));
    mtp->TraceConnectWithoutContext("KeysStored",
                                    MakeSink<uint32_t, const std::vector<PublicKey>&>(check));
    if (m_protocols.sscp)
    {
        m_protocols.sscp->TraceConnectWithoutContext(
            "KeyStored",
            MakeSink<uint32_t, uint32_t, const std::string&>(check));
    }
}

Ptr<MtpDevice>
KeyDevice::GetMtp() const
{
    return m_protocols.mtp;
}

Ptr<MtpSender>
KeyDevice::GetSender() const
{
    return m_protocols.mtp ? m_protocols.mtp->GetSender() : nullptr;
}

Ptr<SscpDevice>
KeyDevice::GetSscp() const
{
    return m_protocols.sscp;
}

std::string
KeyDevice::DescribeWait() const
{
    if (m_isSending)
    {
        return "";
    }
    if (!m_hasRegistered)
    {
        return "the registration";
    }
    if (m_protocols.sscp)
    {
        return "the key of topic " + m_topic;
    }
    if (m_recipient == m_protocols.mtp->GetNumber()) // it only receives
    {
        return "";
    }
    return "the key of " +
           (m_recipient > 0 ? KeyOwner::Device(m_recipient).GetName() : "another device");
}

int64_t
KeyDevice::AssignStreams(int64_t stream)
{
    int64_t next = stream + MqttClient::AssignStreams(stream);
    next += AssignPacingStreams(next);
    m_random->SetStream(next++);
    next += GetSender()->GetVerification()->AssignStreams(next);
    return next - stream;
}

void
KeyDevice::Crash()
{
    m_protocols.mtp->Crash();
    MqttClient::Crash();
}

void
KeyDevice::Restart()
{
    if (!m_isStopped)
    {
        m_protocols.mtp->Restart();
        MqttClient::Restart();
    }
}

void
KeyDevice::DoDispose()
{
    StopSending();
    m_check.Cancel();
    if (m_protocols.sscp)
    {
        m_protocols.sscp->Dispose();
    }
    if (m_protocols.mtp)
    {
        m_protocols.mtp->Dispose();
    }
    m_protocols = {};
    MqttClient::DoDispose();
}

void
KeyDevice::StartApplication()
{
    NS_ABORT_MSG_IF(!m_protocols.mtp, "KeyDevice: install it with KeyVerificationHelper");
    NS_ABORT_MSG_IF(m_recipient > *m_protocols.devices,
                    "KeyDevice: expected a Recipient from 1 to " << *m_protocols.devices << ", got "
                                                                 << m_recipient);
    MqttClient::StartApplication();
}

void
KeyDevice::StopApplication()
{
    m_isStopped = true;
    StopSending();
    m_check.Cancel();
    m_protocols.mtp->Crash();
    MqttClient::StopApplication();
}

void
KeyDevice::Register()
{
    IOT_LOG_INFO(KeyDevice, GetClientId() << " has joined, and registers");
    m_protocols.mtp->Register();
    if (m_protocols.registersTopic)
    {
        m_protocols.sscp->Register(m_topic);
    }
}

void
KeyDevice::StartIfReady()
{
    const auto& sscp = m_protocols.sscp;
    bool hasRecipient = false;
    if (sscp)
    {
        hasRecipient = sscp->GetTopics().Find(m_topic) != 0;
    }
    else if (m_recipient > 0)
    {
        hasRecipient = Knows(m_recipient);
    }
    else
    {
        hasRecipient = m_protocols.mtp->GetKeys().GetStore(KeyOwner::Kind::DEVICE).GetCount() > 1;
    }
    if (!m_hasRegistered || !hasRecipient || m_isSending)
    {
        return;
    }
    IOT_LOG_DEBUG(KeyDevice, GetClientId() << " has the keys that it needs");
    m_isSending = true;
    if (sscp && m_subscribes)
    {
        sscp->Subscribe(m_topic);
    }
    StartSending([this](uint32_t /* number */) { Send(); });
}

bool
KeyDevice::Knows(uint32_t device) const
{
    const auto& mtp = m_protocols.mtp;
    return device != mtp->GetNumber() && !mtp->GetKeys().Get(KeyOwner::Device(device)).IsEmpty();
}

uint32_t
KeyDevice::DrawRecipient()
{
    uint32_t device = 0;
    do
    {
        device = m_random->GetInteger(1, *m_protocols.devices);
    } while (!Knows(device));
    return device;
}

void
KeyDevice::Send()
{
    const auto& sscp = m_protocols.sscp;
    const auto recipient = sscp ? KeyOwner::Topic(sscp->GetTopics().Find(m_topic))
                                : KeyOwner::Device(m_recipient > 0 ? m_recipient : DrawRecipient());
    IOT_LOG_INFO(KeyDevice,
                 GetClientId() << " has " << m_payloadSize << " B for "
                               << (sscp ? m_topic : recipient.GetName()));
    GetSender()->Offer(recipient,
                       SharedBytes::Zeros(m_payloadSize),
                       sscp ? sscptopic::Data(m_topic) : mtptopic::DATA);
}

} // namespace iotledger
} // namespace ns3
