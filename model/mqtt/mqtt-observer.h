/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_OBSERVER_H
#define MQTT_OBSERVER_H

#include "ns3/ptr.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace ns3
{
namespace iotledger
{

struct MqttPublish;
struct MqttSession;

/**
 * @ingroup iot-ledger
 * @brief An observer's handle for one copy of a message: from a client to its broker, or from a
 * broker to one subscriber.
 *
 * Clients and brokers keep the handle wherever they keep the copy. So the observer learns that a
 * copy is gone when its last handle is, however it was discarded. The handle is in no packet, and
 * no behaviour depends on it. Without an observer all handles are null.
 */
class MqttCopy
{
  public:
    /// What has happened to a copy.
    enum class Step : uint8_t
    {
        SENT,            //!< its PUBLISH was written to the connection, perhaps again
        RECEIVED,        //!< the client has handed it to its application
        REFUSED,         //!< the broker does not take it from the publisher
        DENIED,          //!< access control keeps it from the subscriber
        DROPPED,         //!< the subscriber's queue is full, or the packet is too large for it
        EXPIRED,         //!< its Message Expiry Interval has passed
        RELEASED,        //!< its last handle is gone
        LIMITED,         //!< the broker has dropped it, as it is above a rate limit
        FORGOTTEN,       //!< of QoS 2: the client has lost its state, so no PUBREL can release it
        OVER_SIZE_LIMIT, //!< refused for the broker's MessageSizeLimit
        OVER_WINDOW,     //!< refused, as too many messages of QoS 2 wait for their PUBREL
        NOT_EXPORTED,    //!< a bridge cannot send it, for its size or its QoS
        OVER_BYTES,      //!< dropped for mosquitto's max_queued_bytes
    };

    /// Reports a step to the observer of @p copy, if there is one.
    static void Report(const Ptr<MqttCopy>& copy, Step step)
    {
        if (copy)
        {
            copy->Take(step);
        }
    }

    void Ref() //!< for Ptr
    {
        ++m_handles;
    }

    void Unref() //!< for Ptr
    {
        if (--m_handles == 0)
        {
            Take(Step::RELEASED);
        }
    }

  protected:
    ~MqttCopy() = default; //!< the observer owns it
    virtual void Take(Step step) = 0;

  private:
    uint32_t m_handles{0};
};

/// Follows the messages of one MqttClient. @ingroup iot-ledger
class MqttClientObserver
{
  public:
    /// @return the handle for a message that the application publishes.
    virtual Ptr<MqttCopy> HandlePublished(const MqttPublish& publish, bool isConnected) = 0;

    /// @return the handle of the next PUBLISH on the connection, which the client has just read.
    virtual Ptr<MqttCopy> HandleRead(const MqttPublish& publish) = 0;

    virtual void HandleClosed() = 0; //!< the client reads no more from its connection

    /// The application wants a subscription, or no longer does. The broker does not know it yet.
    virtual void HandleRequested(const std::string& filter, bool isWanted) = 0;

  protected:
    ~MqttClientObserver() = default;
};

/// Follows the messages and subscriptions of one MqttBroker. @ingroup iot-ledger
class MqttBrokerObserver
{
  public:
    /// @return the handle of the next PUBLISH from a client, which the broker has just read.
    virtual Ptr<MqttCopy> HandleRead(const MqttSession& from, const MqttPublish& publish) = 0;

    /// @return the handle for a message that begins at the broker.
    /// @param from whose will it is; null: it is the broker's own, or a plug-in's
    virtual Ptr<MqttCopy> HandleCreated(const MqttSession* from, const MqttPublish& publish) = 0;

    /// The broker routes a message. HandleMatched follows for each subscriber, then HandleRouted.
    virtual void HandleRouting(const MqttPublish& publish) = 0;

    /// @return the handle of the copy for a subscriber.
    /// @param share the whole filter of the shared subscription that has chosen it, or empty
    virtual Ptr<MqttCopy> HandleMatched(const MqttPublish& publish,
                                        const MqttSession& to,
                                        uint8_t qos,
                                        std::string_view share) = 0;

    /// @param except the id of a client that was not meant to get the message, or empty
    virtual void HandleRouted(const MqttPublish& publish, const std::string& except) = 0;

    /// @return the handle of the copy of a retained message for a new subscription.
    virtual Ptr<MqttCopy> HandleRetained(const MqttPublish& publish,
                                         const MqttSession& to,
                                         uint8_t qos) = 0;

    /// A subscription is granted or loaded from disk, or the client has unsubscribed.
    virtual void HandleSubscription(const MqttSession& session,
                                    const std::string& filter,
                                    bool exists) = 0;

    virtual void HandleEnded(const MqttSession& session) = 0; //!< with all its subscriptions

    /// A client has opened or resumed @p session. Its connection has the identifier that the client
    /// sent, which the session lacks with UseUsernameAsClientId.
    virtual void HandleOpened(const MqttSession& /* session */)
    {
    }

  protected:
    ~MqttBrokerObserver() = default;
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_OBSERVER_H
