/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "secured-endpoints.h"

#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the name of the topic that a member subscribes to.
std::string
GetOwnTopic(const std::string& member)
{
    return "platform/" + member;
}

} // namespace

CauseCode
GetDropCause(MtpSender::Drop why)
{
    switch (why)
    {
    case MtpSender::Drop::QUEUE_FULL:
        return CauseCode::SENDER_QUEUE_FULL;
    case MtpSender::Drop::DOWN:
        return CauseCode::PUBLISHER_DOWN;
    default:
        return CauseCode::IN_CRASHED_PUBLISHER;
    }
}

SecuredEndpoints::SecuredEndpoints(KeyNetwork& devices, SscpNetwork& topics)
    : m_devices(devices),
      m_topics(topics)
{
}

void
SecuredEndpoints::SetProtocol(Protocol protocol)
{
    m_protocol = protocol;
}

void
SecuredEndpoints::Add(const MqttNetwork::Environment& environment)
{
    m_numbers[environment.name] = m_devices.Add(environment);
}

void
SecuredEndpoints::Subscribe(const std::string& member, const std::string& topic)
{
    const uint32_t number = m_numbers.at(member);
    if (topic == mtptopic::DATA)
    {
        m_recipients.push_back(number);
    }
    else
    {
        m_subscribers.try_emplace(topic.substr(sscptopic::Data("").size()), number);
    }
}

void
SecuredEndpoints::Install()
{
    if (!m_numbers.empty())
    {
        m_devices.GetMqtt().GetBroker()->TraceConnectWithoutContext(
            "Received",
            MakeSink(&SecuredEndpoints::HandleReceived, this));
    }
}

const std::vector<uint32_t>&
SecuredEndpoints::GetRecipients() const
{
    return m_recipients;
}

void
SecuredEndpoints::AddTopics(SscpCourse& course) const
{
    const auto& devices = m_topics.GetDevices();
    for (const auto& [member, number] : m_numbers)
    {
        if (m_protocol == Protocol::SSCP)
        {
            course.AddTopic(GetOwnTopic(member), devices[number - 1]);
        }
    }
    for (const auto& [topic, number] : m_subscribers)
    {
        course.AddSubscriber(topic, devices[number - 1]);
    }
}

std::optional<SecuredEndpoints::Route>
SecuredEndpoints::FindRoute(uint32_t sender, const KeyOwner& key) const
{
    if (key.IsDevice())
    {
        return m_recipients.empty() ? std::nullopt
                                    : std::optional(Route{key.number, GetTopic(key)});
    }
    // Data for a topic whose key the sender has never received counts for the first such topic.
    const auto& known = m_topics.GetDevices()[sender - 1]->GetTopics();
    for (const auto& [topic, member] : m_subscribers)
    {
        if (known.Find(topic) == key.number)
        {
            return Route{member, sscptopic::Data(topic)};
        }
    }
    return std::nullopt;
}

const KeyNetwork&
SecuredEndpoints::GetNetwork() const
{
    return m_devices;
}

void
SecuredEndpoints::Open()
{
    m_isOpen = true;
    for (const auto& send : std::exchange(m_waiting, {}))
    {
        send();
    }
}

void
SecuredEndpoints::Listen(const std::string& member, Receiver receiver)
{
    m_devices.GetDevices()[m_numbers.at(member) - 1]->SetDataCallback(
        [this, receiver](const MtpData& message, const SharedBytes& data) {
            const auto time = m_timesAtBroker.extract({message.sender, message.operation});
            const bool isMember = message.sender > m_devices.GetSettings().devices;
            receiver(isMember ? "" : GetTopic(message.recipient),
                     data,
                     time ? time.mapped() : Simulator::Now());
        });
}

void
SecuredEndpoints::Send(const std::string& sender,
                       const std::string& recipient,
                       const SharedBytes& data)
{
    if (!m_isOpen)
    {
        m_waiting.push_back([this, sender, recipient, data] { Send(sender, recipient, data); });
        return;
    }
    const uint32_t number = m_numbers.at(sender);
    const auto program = m_devices.GetDevices()[number - 1]->GetSender();
    if (m_protocol == Protocol::MTP)
    {
        program->Enqueue(KeyOwner::Device(m_numbers.at(recipient)), data, mtptopic::DATA);
        return;
    }
    const auto topic = GetOwnTopic(recipient);
    const auto& known = m_topics.GetDevices()[number - 1]->GetTopics(); // to the sender
    program->Enqueue(KeyOwner::Topic(known.Find(topic)), data, sscptopic::Data(topic));
}

void
SecuredEndpoints::Verify(const std::string& member,
                         const std::string& owner,
                         const std::optional<SharedBytes>& data,
                         VerificationStrategy::EndedCallback verified)
{
    if (!m_isOpen)
    {
        m_waiting.push_back(
            [this, member, owner, data, verified] { Verify(member, owner, data, verified); });
        return;
    }
    const uint32_t number = m_numbers.at(member);
    const uint32_t device =
        m_numbers.count(owner) > 0 ? m_numbers.at(owner) : mtptopic::GetClient(owner);
    const uint32_t topic =
        m_topics.GetRegistry() ? m_topics.GetDevices()[number - 1]->GetTopics().Find(owner) : 0;
    if (topic == 0 && (device == 0 || device > m_devices.GetDevices().size()))
    {
        VerificationResult result;
        result.outcome = VerificationOutcome::UNDELIVERABLE;
        Simulator::ScheduleNow([verified, result] { verified(result); });
        return;
    }
    const auto recipient = topic > 0 ? KeyOwner::Topic(topic) : KeyOwner::Device(device);
    m_devices.GetDevices()[number - 1]->GetSender()->Enqueue(recipient,
                                                             data,
                                                             topic > 0 ? sscptopic::Data(owner)
                                                                       : mtptopic::DATA,
                                                             std::move(verified));
}

void
SecuredEndpoints::ListenToNodes(
    const std::string& member,
    std::function<void(const std::string& sender, const SharedBytes& data)> receiver)
{
    m_devices.GetDevices()[m_numbers.at(member) - 1]->SetDataCallback(
        [this, receiver = std::move(receiver)](const MtpData& message, const SharedBytes& data) {
            m_timesAtBroker.erase({message.sender, message.operation});
            const auto& nodes = m_devices.GetDeviceEnvironments();
            receiver(message.sender - 1 < nodes.size() ? nodes[message.sender - 1].name
                                                       : mtptopic::ClientId(message.sender),
                     data);
        });
}

/// @return the MQTT topic of data that is encrypted with the key of @p recipient.
std::string
SecuredEndpoints::GetTopic(const KeyOwner& recipient) const
{
    return recipient.IsDevice()
               ? mtptopic::DATA
               : sscptopic::Data(m_topics.GetRegistry()->GetTopics().GetName(recipient.number));
}

/// The broker has a message: perhaps data of a member.
void
SecuredEndpoints::HandleReceived(const std::string&, const MqttPublish& publish, uint32_t, Time)
{
    const auto heading = PeekMtp(publish.payload);
    if (heading && heading->kind == MtpHeading::Kind::DATA &&
        heading->first > m_devices.GetSettings().devices)
    {
        m_timesAtBroker[{heading->first, heading->second}] = Simulator::Now();
    }
}

} // namespace iotledger
} // namespace ns3
