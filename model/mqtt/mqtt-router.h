/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_ROUTER_H
#define MQTT_ROUTER_H

#include "ns3/mqtt-delivery-queue.h"
#include "ns3/mqtt-message.h"
#include "ns3/mqtt-retained-store.h"
#include "ns3/mqtt-sessions.h"
#include "ns3/mqtt-subscriptions.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Decides who gets a server's messages: plug-ins, the sessions that subscribe to the topic,
 * and, if a message is retained, those that subscribe later.
 *
 * Source: MQTT Version 5.0, 3.3.1.3 (retained messages), 3.8.3 and 4.8 (subscriptions).
 */
class MqttRouter
{
  public:
    /// A part of the server's program that takes messages without being a client.
    using PlugIn = std::function<void(const std::string& clientId, const MqttPublish& publish)>;

    struct Handlers
    {
        std::function<bool(const MqttSession& session, const std::string& topic)> mayRead;
        /// Has event loop number @p loop deliver @p message to @p recipients.
        std::function<void(uint32_t loop,
                           const MqttMessagePtr& message,
                           std::vector<MqttRecipient> recipients)>
            deliver;
    };

    MqttRouter(const MqttSessions& sessions, Handlers handlers);

    void SetObserver(MqttBrokerObserver* observer); //!< see MqttBroker::SetObserver
    MqttBrokerObserver* GetObserver() const;        //!< null: none

    void AddPlugIn(const std::string& filter, PlugIn plugIn);
    void RemovePlugIns();

    /// Hands a message of @p clientId to the plug-ins whose filters match. @return how many do.
    uint32_t SendToPlugIns(const std::string& clientId, const MqttPublish& publish);

    /// @param qos granted
    /// @param identifier Subscription Identifier, 0: none
    /// @return whether the subscription is a new one
    bool Subscribe(const MqttSession& session,
                   const MqttSubscription& subscription,
                   uint8_t qos,
                   uint32_t identifier);

    /// Delivers the retained messages that match @p filter to a session. The other
    /// parameters are those of Subscribe.
    void SendRetained(const MqttSession& session,
                      const std::string& filter,
                      uint8_t qos,
                      uint32_t identifier);

    /// @return whether there was such a subscription.
    bool Unsubscribe(const MqttSession& session, const std::string& filter);
    void UnsubscribeAll(const MqttSession& session);

    void Clear(); //!< removes all subscriptions of sessions and all retained messages

    /// Keeps @p message for later subscribers.
    void Retain(const MqttMessagePtr& message);

    /**
     * Delivers @p message to all sessions that subscribe to its topic.
     * @param publisher slot of the session that publishes it, or MqttTopicTree::NOBODY
     * @param except client id of a session to leave out; empty: none
     * @param counted how the client ids of the sessions begin that are counted
     * @return how many of these subscribe
     */
    uint32_t Route(const MqttMessagePtr& message,
                   uint32_t publisher,
                   const std::string& except,
                   const std::string& counted);

    /// Delivers a message of a shared subscription, whose receiver has gone, to another member. The
    /// parameters and the result are those of MqttDeliveryQueue's handOver.
    bool HandOver(const MqttMessagePtr& message, MqttSlotId group, std::optional<uint32_t> keeper);

    /// @return the slots of sessions that may keep messages for @p session, which has connected or
    /// subscribed.
    std::set<uint32_t> TakeKeepers(const MqttSession& session);

    const MqttSubscriptions& GetSubscriptions() const;
    const MqttRetainedStore& GetRetained() const;

  private:
    /// @return the observer's handle for the copy that @p match asks for; null without an observer.
    Ptr<MqttCopy> Observe(const MqttPublish& publish,
                          const MqttSession& session,
                          const MqttTopicTree::Match& match);

    uint8_t GetQos(const MqttPublish& publish, const MqttSession& session, uint8_t granted) const;

    /// @return one match for each copy of @p message.
    /// @param fallbacks gets the MqttRecipient::fallbackQos of the sessions that have one, by slot
    std::vector<MqttTopicTree::Match> FindMatches(const MqttMessage& message,
                                                  uint32_t publisher,
                                                  std::map<uint32_t, uint8_t>& fallbacks);

    const MqttSessions& m_sessions;
    Handlers m_handlers;
    MqttBrokerObserver* m_observer{nullptr};
    /// Those of the message that is being routed, by event loop.
    std::vector<std::vector<MqttRecipient>> m_recipients{1};
    MqttSubscriptions m_subscriptions; //!< subscribers are slots of m_sessions
    MqttRetainedStore m_retained;
    MqttTopicTree m_plugInFilters; //!< subscribers are indices of m_plugIns
    std::deque<PlugIn> m_plugIns;  //!< a deque: adding one does not move the others
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_ROUTER_H */
