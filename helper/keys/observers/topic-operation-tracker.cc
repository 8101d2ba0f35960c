/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "topic-operation-tracker.h"

#include "ns3/result-row.h"
#include "ns3/mtp-topic.h"
#include "ns3/simulator.h"

namespace ns3
{
namespace iotledger
{

TopicOperationTracker::TopicOperationTracker(uint32_t devices,
                                             KeyOperationFeed& feed,
                                             EventLog& events)
    : m_devices(devices),
      m_feed(feed),
      m_events(events),
      m_deviceHandlers(MakeDeviceHandlers()),
      m_mtpHandlers({{"MessageReceived", MakeSink(&Self::HandleDeviceReceived, this)},
                     {"MessageTaken", MakeSink(&Self::HandleTaken, this)}}),
      m_clock(0),
      m_registrations(feed),
      m_subscriptions(feed)
{
}

TraceHandlers
TopicOperationTracker::MakeDeviceHandlers()
{
    const auto subscribe = [this](auto device, auto topic) {
        m_subscriptions.Start({device, topic});
    };
    const auto send = [this](auto device, const auto& message) {
        m_clock.LeaveDevice(device, message, Simulator::Now());
    };
    const auto store = [this](auto device, auto /* topic */, const auto& name) {
        if (m_handled[device - 1].announces)
        {
            m_registrations.Store(name, m_handled[device - 1].hop);
        }
    };
    const auto end = [this](auto device, auto topic, bool usable) {
        m_subscriptions.End({device, topic}, usable);
    };
    return {{{"RegistrationStarted", MakeSink(&Self::HandleRegistrationStarted, this)},
             {"SubscriptionStarted", MakeSink<uint32_t, uint32_t>(subscribe)},
             {"Sent", MakeSink<uint32_t, const SharedBytes&>(send)},
             {"KeyStored", MakeSink<uint32_t, uint32_t, const std::string&>(store)},
             {"PrivateKeyCame", MakeSink<uint32_t, uint32_t, bool>(end)}}};
}

void
TopicOperationTracker::SetWireSize(WireSize size)
{
    m_wireSize = std::move(size);
}

void
TopicOperationTracker::Watch(Ptr<MqttBroker> broker)
{
    if (!m_hasTopics)
    {
        m_brokers.push_back(broker);
        return;
    }
    broker->TraceConnectWithoutContext("Received", MakeSink(&Self::HandleBrokerReceived, this));
    broker->TraceConnectWithoutContext("Delivered", MakeSink(&Self::HandleBrokerDelivered, this));
}

void
TopicOperationTracker::Begin()
{
    if (std::exchange(m_hasTopics, true))
    {
        return;
    }
    m_clock = MessageClock(m_devices);
    m_inboxes.resize(m_devices);
    m_handled.resize(m_devices);
    for (const auto& broker : std::exchange(m_brokers, {}))
    {
        Watch(broker);
    }
}

void
TopicOperationTracker::Watch(Ptr<SscpRegistry> registry)
{
    Begin();
    using Text = const std::string&;
    const auto connect = [&registry](const char* trace, const auto& sink) {
        registry->TraceConnectWithoutContext(trace, sink);
    };
    connect("RegistrationTaken",
            MakeSink<uint32_t, Text>([this](uint32_t, Text name) { m_registrations.Take(name); }));
    connect("KeyGenerated", MakeSink<uint32_t, Text>([this](uint32_t, Text name) {
                m_registrations.Generate(name);
            }));
    connect("Registered",
            MakeSink<uint32_t, Text, uint32_t>([this](auto topic, Text name, auto count) {
                m_feed.NameTopic(topic, name);
                m_registrations.Announce(name, count, count); // the registering device included
            }));
    connect("Subscribed", MakeSink<uint32_t, uint32_t>([this](auto device, auto topic) {
                m_subscribers[topic].insert(device);
                m_subscriptions.Take({device, topic});
            }));
    connect("KeySent", MakeSink<uint32_t, uint32_t>([this](auto device, auto topic) {
                m_subscriptions.Send({device, topic});
            }));
    connect("Refused", MakeSink<Text, Text>([this](Text client, Text reason) {
                m_events.Add(GuardCell("client", client),
                             "request-refused",
                             GuardCell("reason", reason),
                             EventFields().Cause(reason));
            }));
}

void
TopicOperationTracker::Watch(Ptr<SscpDevice> device)
{
    Begin();
    m_deviceHandlers.Connect(device);
    m_mtpHandlers.Connect(device->GetMtp());
}

const std::set<uint32_t>&
TopicOperationTracker::GetSubscribers(uint32_t topic) const
{
    static const std::set<uint32_t> none;
    const auto found = m_subscribers.find(topic);
    return found == m_subscribers.end() ? none : found->second;
}

std::vector<KeyOperation>
TopicOperationTracker::TakeUnfinished()
{
    auto rows = m_registrations.GetOpen().CloseAll();
    const auto subscriptions = m_subscriptions.GetOpen().CloseAll();
    rows.insert(rows.end(), subscriptions.begin(), subscriptions.end());
    return rows;
}

std::vector<KeyOperation>
TopicOperationTracker::ListUnfinished()
{
    std::vector<KeyOperation> rows;
    m_registrations.GetOpen().AppendTo(rows);
    m_subscriptions.GetOpen().AppendTo(rows);
    return rows;
}

// Messages under way

void
TopicOperationTracker::HandleBrokerReceived(const std::string& clientId,
                                            const MqttPublish& publish,
                                            uint32_t packetBytes,
                                            Time arrived)
{
    const auto message = DecodeSscp(publish.payload);
    const uint32_t device = message ? mtptopic::GetClient(clientId) : 0;
    if (device == 0 || device > m_devices)
    {
        return;
    }
    const auto hop = m_clock.ComeToBroker(device, publish.payload, arrived);
    if (auto* bytes = FindBytes(publish, *message))
    {
        *bytes += m_wireSize(packetBytes);
    }
    if (const auto* registration = std::get_if<SscpRegister>(&*message))
    {
        m_registrations.Reach(registration->name, hop);
    }
    else if (const auto* subscription = std::get_if<SscpSubscribe>(&*message))
    {
        m_subscriptions.ReachBroker({device, subscription->topic}, hop);
    }
}

void
TopicOperationTracker::HandleBrokerDelivered(const std::string& clientId,
                                             const MqttPublish& publish,
                                             uint32_t packetBytes)
{
    const auto message = DecodeSscp(publish.payload);
    const uint32_t device = message ? mtptopic::GetClient(clientId) : 0;
    if (device == 0 || device > m_devices)
    {
        return;
    }
    m_clock.LeaveBroker(device, publish.payload, Simulator::Now());
    if (auto* bytes = FindBytes(publish, *message))
    {
        *bytes += m_wireSize(packetBytes);
    }
}

void
TopicOperationTracker::HandleDeviceReceived(uint32_t device,
                                            const MqttPublish& publish,
                                            Time arrived)
{
    m_inboxes[device - 1].Add(publish.payload,
                              m_clock.ComeToDevice(device, publish.payload, arrived));
}

void
TopicOperationTracker::HandleTaken(uint32_t device, const MqttPublish& publish)
{
    const auto hop = m_inboxes[device - 1].Take(publish.payload);
    const auto message = DecodeSscp(publish.payload);
    if (!message)
    {
        return;
    }
    auto& handled = m_handled[device - 1];
    handled.hop = hop;
    handled.announces = publish.topic == sscptopic::KEYS;
    if (const auto* key = std::get_if<SscpPrivateKey>(&*message))
    {
        m_subscriptions.ReachDevice({device, key->topic}, handled.hop);
    }
}

// Operations

void
TopicOperationTracker::HandleRegistrationStarted(uint32_t device, const std::string& name)
{
    auto row = m_feed.Start("topic-register", device, KeyOwner::Topic(0), m_devices);
    row.targetName = name;
    m_registrations.Start(name, std::move(row));
}

uint64_t*
TopicOperationTracker::FindBytes(const MqttPublish& publish, const SscpMessage& message)
{
    if (const auto* registration = std::get_if<SscpRegister>(&message))
    {
        return m_registrations.GetOpen().FindBytes(registration->name);
    }
    if (const auto* keys = std::get_if<SscpKeys>(&message))
    {
        // The keys that a newcomer asks for belong to no registration.
        return publish.topic == sscptopic::KEYS && !keys->keys.empty()
                   ? m_registrations.GetOpen().FindBytes(keys->keys.front().name)
                   : nullptr;
    }
    if (const auto* subscription = std::get_if<SscpSubscribe>(&message))
    {
        return m_subscriptions.GetOpen().FindBytes({subscription->device, subscription->topic});
    }
    if (const auto* key = std::get_if<SscpPrivateKey>(&message))
    {
        return m_subscriptions.GetOpen().FindBytes({key->device, key->topic});
    }
    return nullptr;
}

TopicSubscriptionRecords::TopicSubscriptionRecords(KeyOperationFeed& feed)
    : m_feed(feed)
{
}

void
TopicSubscriptionRecords::Start(const Key& key)
{
    m_open.Open(key, m_feed.Start("topic-subscribe", key.first, KeyOwner::Topic(key.second), 1));
}

void
TopicSubscriptionRecords::ReachBroker(const Key& key, MessageHop hop)
{
    if (auto* subscription = m_open.Find(key))
    {
        subscription->row.hops = {hop};
    }
}

void
TopicSubscriptionRecords::Take(const Key& key)
{
    if (auto* subscription = m_open.Find(key))
    {
        subscription->taken = Simulator::Now();
    }
}

void
TopicSubscriptionRecords::Send(const Key& key)
{
    if (auto* subscription = m_open.Find(key))
    {
        subscription->row.crypto = Simulator::Now() - subscription->taken;
        subscription->row.brokerWork = subscription->row.crypto;
    }
}

void
TopicSubscriptionRecords::ReachDevice(const Key& key, MessageHop hop)
{
    if (auto* subscription = m_open.Find(key))
    {
        subscription->down = hop;
        subscription->handled = Simulator::Now();
    }
}

void
TopicSubscriptionRecords::End(const Key& key, bool usable)
{
    if (!m_open.Find(key))
    {
        return; // it was given up
    }
    auto subscription = m_open.Close(key);
    auto& row = subscription.row;
    row.crypto += Simulator::Now() - subscription.handled;
    row.hops.push_back(subscription.down);
    m_feed.End(row, usable ? "ok" : "undeliverable");
}

} // namespace iotledger
} // namespace ns3
