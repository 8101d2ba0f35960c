/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_CLIENT_SESSION_H
#define MQTT_CLIENT_SESSION_H

#include "ns3/mqtt-packet-ids.h"
#include "ns3/mqtt-packet.h"
#include "ns3/mqtt-topic-aliases.h"
#include "ns3/nstime.h"
#include "ns3/seldom.h"

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <variant>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The client's side of an MQTT session, which may last for several connections.
 *
 * Packets wait here, in order of the calls, until the server has accepted the connection and a
 * packet id is free. Messages of QoS 1 and 2 also wait while as many are under way as this client
 * sends and the server takes; other packets pass them. When a connection ends, unacknowledged
 * messages are kept and sent again on the next one. Waiting messages of QoS 0 are lost, and
 * TakeLost has them. A SUBSCRIBE or UNSUBSCRIBE without an answer is always forgotten, and the
 * caller has to repeat it. A received message of QoS 2 is held until its PUBREL. This class has the
 * rules only; the connection, the clock and the CPU time are MqttClient's.
 *
 * Like Paho and libmosquitto, it sends unacknowledged messages again even in a new session, where
 * the standard would have them discarded (3.1.2.4; in 5.0 also 3.2.2.1.1).
 *
 * Source: MQTT 5.0 and 3.1.1, sections 2.2.1 (2.3.1 in 3.1.1), 3 and 4; paho.mqtt.python 1.6.1,
 * client.py, publish (what waits, what is refused), _messages_reconnect_reset_out, _handle_connack,
 * _handle_publish and _handle_pubrel; mosquitto 2.0.11, lib/messages_mosq.c, lib/handle_pubrel.c.
 */
class MqttClientSession
{
  public:
    using Done = std::function<void()>;
    /// Called with what ends the exchange: PUBACK, PUBREC (a refusal), PUBCOMP, SUBACK or UNSUBACK.
    using Answered = std::function<void(const MqttPacket& answer)>;

    /// A packet that may be sent now.
    struct Outgoing
    {
        SharedBytes bytes; //!< empty: the server does not take such a packet
        Done sent{};       //!< what to call when it has been sent, or refused; may be null
        MqttReasonCode refusal{MqttReasonCode::SUCCESS}; //!< why it must not be sent
        Ptr<MqttCopy> copy{};                            //!< of a PUBLISH: an observer's
        std::optional<Time> since{}; //!< when it was published, if it needed room in the window
        int64_t published{INT64_MAX}; //!< [steps of Time] of any message that is sent for the first time
    };

    /// A received message of QoS 2 whose PUBREL has not come.
    struct Unreleased
    {
        MqttPublish publish;
        uint32_t packetBytes{0}; //!< [B] of its PUBLISH
    };

    /// @param publish its packet id is set here
    /// @param answered gets what ends the exchange; a PUBACK of packet id 0 if nothing may be sent
    /// @param now for GetWindowWait
    void Publish(MqttPublish publish, Done sent, Answered answered = nullptr, Time now = Time());
    void Subscribe(MqttSubscribe subscribe, Answered answered);       //!< sets its packet id
    void Unsubscribe(MqttUnsubscribe unsubscribe, Answered answered); //!< sets its packet id

    /// @return @p time in whole seconds, as packets carry it; rounded up, since 0 is special.
    static uint32_t ToSeconds(Time time);

    void SetUsesTopicAliases(bool uses);   //!< when publishing, if the server allows
    void SetSendMaximum(uint16_t maximum); //!< messages of QoS 1 and 2 under way at a time

    void Begin(const MqttConnect& connect); //!< takes the settings of the CONNECT that is sent
    void Open(const MqttConnack& connack);  //!< takes the server's limits and lets packets go
    void Close();                           //!< holds packets back until the next Open

    /// @return the next packet, oldest first, if there is one that may be sent now.
    std::optional<Outgoing> Next();

    /// Gives up the waiting messages of QoS 0, as there is no connection. @return these, refused
    std::vector<Outgoing> TakeLost();

    /**
     * Decodes what the server sent.
     * @param bytes one whole packet
     * @param fault the rule it breaks, if the result is empty
     * @return the packet, if the server may send it now; its topic alias is resolved
     */
    std::optional<MqttPacket> Read(const SharedBytes& bytes, MqttFault& fault);

    /// @return whether @p publish is new. The server may repeat one of QoS 2 [MQTT-4.3.3-10].
    bool Accept(const MqttPublish& publish);

    /// Keeps a message of QoS 2 until its PUBREL, in place of any other one with its packet id.
    /// @return whether there was no other one
    bool Hold(Unreleased message);

    /// @return the message that a PUBREL of @p packetId releases, if it is held.
    std::optional<Unreleased> Release(uint16_t packetId);

    /// Reports a step of each message of QoS 2 whose exchange has begun, in either direction.
    void ReportUnfinished(MqttCopy::Step step) const;

    /// Gives up all held messages. @return these
    std::vector<Unreleased> TakeUnreleased();

    /// @return the answer to a PUBLISH, PUBREC or PUBREL (4.3); empty if @p packet needs none.
    SharedBytes Answer(const MqttPacket& packet) const;

    /// Notes which exchange an acknowledgement ends or continues; other packets change nothing.
    /// @return what to call; may be null
    Done Acknowledge(const MqttPacket& packet);

    std::size_t GetInFlight() const; //!< packets whose last acknowledgement has not come
    std::size_t GetWaiting() const;  //!< packets that have not been sent
    MqttVersion GetVersion() const;

    /// @return the age of the oldest message that waits because the window is full; else zero.
    Time GetWindowWait(Time now) const;

  private:
    struct Waiting
    {
        template <typename Packet>
        Waiting(Packet&& what, Done&& whenSent, Answered&& whenAnswered, uint32_t number)
            : packet(std::forward<Packet>(what)),
              sent(std::move(whenSent)),
              answered(std::move(whenAnswered)),
              place(number)
        {
        }

        std::variant<MqttPublish, MqttSubscribe, MqttUnsubscribe> packet;
        Done sent;
        Answered answered;
        uint32_t place; //!< rises in the order of the calls
        Time since{};   //!< of a message: when it was published
    };

    enum class Stage : uint8_t
    {
        QOS_1,    //!< PUBLISH sent, PUBACK comes next
        QOS_2,    //!< PUBLISH sent, PUBREC comes next
        RELEASED, //!< PUBREL sent, PUBCOMP comes next
        SUBSCRIBE,
        UNSUBSCRIBE,
    };

    /// A packet sent and not acknowledged.
    struct Sent
    {
        Stage stage;
        bool isOut;                           //!< whether it was sent on this connection
        uint32_t count;                       //!< rises in the order of sending
        std::size_t filters;                  //!< in a SUBSCRIBE or UNSUBSCRIBE
        std::unique_ptr<MqttPublish> publish; //!< to be sent again; null if it is no message
        Answered answered;
    };

    /// All that waits for an answer or for the window. At QoS 0 that is only a subscription.
    struct Exchanges
    {
        std::list<Waiting> messages;   //!< of QoS 1 and 2 that wait
        std::list<uint16_t> again;     //!< ids of sent ones to be sent again, in order
        std::map<uint16_t, Sent> sent; //!< by packet id
        std::map<uint16_t, Unreleased> received; //!< by packet id
    };

    /// What the server accepts (3.2.2.3).
    struct Limits
    {
        uint32_t packetSize{UINT32_MAX}; //!< [B]
        uint16_t receiveMaximum{UINT16_MAX};
        uint8_t qos{2};
        bool takesRetained{true};
    };

    bool HasWindow() const; //!< whether one more message of QoS 1 or 2 may be sent (4.9)
    std::list<Waiting>& GetNextLine();
    MqttFault Check(const MqttPacket& packet) const;
    MqttFault CheckAnswer(uint16_t id, Stage stage, std::optional<std::size_t> codes) const;
    MqttFault CheckPublish(const MqttPublish& publish) const;
    std::optional<Outgoing> NextAgain();
    Outgoing NextUnnumbered(Waiting& waiting, const MqttPublish& publish);
    std::optional<Outgoing> NextNumbered(Waiting& waiting);
    Outgoing Refuse(Waiting& waiting, MqttReasonCode code) const;
    SharedBytes Encode(const MqttPublish& publish);
    Done Finish(uint16_t id, Stage stage, const MqttPacket& answer);

    MqttVersion m_version{MqttVersion::V3_1_1};
    bool m_isOpen{false};
    bool m_isClean{true};   //!< the last CONNECT asked for a new session
    bool m_usesAliases{false};
    uint16_t m_receiveMaximum{UINT16_MAX}; //!< this client's own
    uint16_t m_aliasMaximum{0};
    uint32_t m_packetMaximum{UINT32_MAX}; //!< [B]
    uint16_t m_sendMaximum{UINT16_MAX};
    Limits m_server;
    uint32_t m_count{0};
    uint16_t m_inFlight{0}; //!< sent messages that are in flight on this connection
    uint32_t m_places{0};   //!< calls so far
    MqttPacketIds m_ids;
    std::list<Waiting> m_others; //!< that wait for no window; an empty std::deque takes 576 B
    Seldom<Exchanges> m_open;
    std::unique_ptr<MqttTopicAliases> m_aliases; //!< null: none in use
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_CLIENT_SESSION_H */
