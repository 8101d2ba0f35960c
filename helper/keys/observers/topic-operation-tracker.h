/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TOPIC_OPERATION_TRACKER_H
#define TOPIC_OPERATION_TRACKER_H

#include "ns3/event-log.h"
#include "ns3/message-clock.h"
#include "ns3/mqtt-broker.h"
#include "ns3/open-key-operations.h"
#include "ns3/registration-records.h"
#include "ns3/sscp-device.h"
#include "ns3/sscp-registry.h"
#include "ns3/trace-handlers.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Turns what an observer sees of subscriptions to topics into topic-subscribe rows of
 * operations.csv.
 *
 * A subscription (equation 5 of the paper, see sscp-message.h) ends when the device holds the
 * topic's private key. Part of TopicOperationTracker.
 */
class TopicSubscriptionRecords
{
  public:
    using Key = std::pair<uint32_t, uint32_t>; //!< device, topic

    explicit TopicSubscriptionRecords(KeyOperationFeed& feed);

    void Start(const Key& key);                       //!< the device asks for the private key
    void ReachBroker(const Key& key, MessageHop hop); //!< the request has come to the broker
    void Take(const Key& key);                        //!< the broker makes the key ready
    void Send(const Key& key);                        //!< the key is ready to be sent
    void ReachDevice(const Key& key, MessageHop hop); //!< the key has come and has been read
    void End(const Key& key, bool usable);            //!< the key is stored, or cannot be used

    auto& GetOpen() //!< the subscriptions under way
    {
        return m_open;
    }

  private:
    struct Subscription
    {
        KeyOperation row;
        MessageHop down; //!< broker to device
        Time taken;      //!< the broker makes the key ready
        Time handled;    //!< the device has read the message
    };

    KeyOperationFeed& m_feed;
    OpenKeyOperations<Key, Subscription> m_open;
};

/**
 * @ingroup iot-ledger
 * @brief Watches registrations of topics and subscriptions to them, and says when they have ended.
 *
 * It is the part of KeyOperationTracker that follows SSCP's own messages. Verifications and data
 * are MTP messages in both protocols.
 */
class TopicOperationTracker
{
  public:
    /// @param devices how many there are @param feed hears of ends @param events gets refusals
    TopicOperationTracker(uint32_t devices, KeyOperationFeed& feed, EventLog& events);

    /// Says how many bytes a packet of @p bytes takes on the wire. Default: the same number.
    using WireSize = std::function<uint64_t(uint64_t bytes)>;
    void SetWireSize(WireSize size);

    void Watch(Ptr<MqttBroker> broker);
    void Watch(Ptr<SscpRegistry> registry);
    void Watch(Ptr<SscpDevice> device);

    /// @return the devices that the broker knows as subscribers of @p topic, by number.
    const std::set<uint32_t>& GetSubscribers(uint32_t topic) const;

    /// Forgets all open operations. @return their rows, which have not been reported.
    std::vector<KeyOperation> TakeUnfinished();

    std::vector<KeyOperation> ListUnfinished(); //!< the same rows; the operations stay open

  private:
    using Self = TopicOperationTracker;

    /// The message that a device handles at the moment.
    struct Handled
    {
        MessageHop hop;
        bool announces{false}; //!< it broadcasts keys
    };

    void Begin(); //!< to follow messages: a run without topics does not pay for it
    TraceHandlers MakeDeviceHandlers(); //!< their traces name the operation, so nothing is decoded
    void HandleBrokerReceived(const std::string& clientId,
                              const MqttPublish& publish,
                              uint32_t packetBytes,
                              Time arrived);
    void HandleBrokerDelivered(const std::string& clientId,
                               const MqttPublish& publish,
                               uint32_t packetBytes);
    void HandleDeviceReceived(uint32_t device, const MqttPublish& publish, Time arrived);
    void HandleTaken(uint32_t device, const MqttPublish& publish);
    void HandleRegistrationStarted(uint32_t device, const std::string& name);
    uint64_t* FindBytes(const MqttPublish& publish, const SscpMessage& message);

    uint32_t m_devices;
    bool m_hasTopics{false}; //!< somebody who speaks SSCP is watched; else nothing is decoded
    KeyOperationFeed& m_feed;
    EventLog& m_events;
    WireSize m_wireSize{[](uint64_t bytes) { return bytes; }}; //!< of an MQTT packet
    TraceHandlers m_deviceHandlers;
    TraceHandlers m_mtpHandlers;                      //!< of their MtpDevices
    std::vector<Ptr<MqttBroker>> m_brokers;           //!< that are watched once there are topics
    MessageClock m_clock;                             //!< of SSCP messages
    std::vector<MessageInbox> m_inboxes;              //!< by device - 1
    std::vector<Handled> m_handled;                   //!< by device - 1
    RegistrationRecords<std::string> m_registrations; //!< by name of the topic
    TopicSubscriptionRecords m_subscriptions;
    std::map<uint32_t, std::set<uint32_t>> m_subscribers; //!< devices by topic
};

} // namespace iotledger
} // namespace ns3

#endif /* TOPIC_OPERATION_TRACKER_H */
