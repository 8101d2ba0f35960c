/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GATEWAY_LINK_H
#define GATEWAY_LINK_H

#include "ns3/crashable.h"
#include "ns3/lifeline.h"
#include "ns3/mqtt-client.h"
#include "ns3/object.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Something that one end of a GatewayLink asks of the other. @ingroup iot-ledger
struct GatewayCall
{
    std::string service;
    std::string method;
    std::vector<std::string> arguments;
    uint64_t number{0}; //!< the caller's own, set by GatewayLink
};

/// The answer to a GatewayCall. @ingroup iot-ledger
struct GatewayAnswer
{
    static constexpr int32_t NOT_DONE = -1; //!< nobody did it; the return value says why

    int32_t statusCode{0}; //!< 0: it was done; others but NOT_DONE are the provider's
    std::string returnValue;
    uint64_t number{0}; //!< of the call, set by GatewayLink
};

/**
 * @ingroup iot-ledger
 * @brief One end of what a device that speaks only MQTT and its gateway say to each other: calls
 * and their answers, either way.
 *
 *     device->Install(client, "sensor1");
 *     device->Call("gateway1", {"archive", "PUT", {"21.5"}}, [](const GatewayAnswer& answer) {
 *         std::cout << answer.returnValue << "\n";
 *     });
 *
 * A message is a JSON object, published to a topic that names who gets it and who sent it:
 *
 *     platform/RECEIVER/SENDER/call    {"number":1,"service":…,"method":…,"arguments":[…]}
 *     platform/RECEIVER/SENDER/answer  {"number":1,"statusCode":0,"returnValue":…}
 *
 * Another protocol can carry them, such as one that encrypts: then they follow their topic and a
 * line feed. Messages are sent with QoS 1 unless Qos says otherwise. A call that comes twice is
 * done once; one that is not answered within AnswerTimeout counts as not done.
 *
 * Source: the pattern is MQTT 5.0's request and response (section 4.10), in a form that clients of
 * version 3.1.1 understand, too.
 */
class GatewayLink : public Object, public Crashable
{
  public:
    using AnswerCallback = std::function<void(const GatewayAnswer& answer)>;

    /// Does what @p caller asks, and then calls @p answer, once and at any time.
    using Handler = std::function<
        void(const std::string& caller, const GatewayCall& call, AnswerCallback answer)>;

    static TypeId GetTypeId();

    /// @return the number of the call that a message of this topic and payload makes; 0 if none.
    static uint64_t ReadCallNumber(const std::string& topic, const SharedBytes& payload);

    /// @return the sender of a message that a Carrier has, and the number of the call that it
    /// makes; 0 if none.
    static std::pair<std::string, uint64_t> ReadCall(const SharedBytes& message);

    /// @param client whose callbacks this takes @param name of this end
    /// @param ready called when it can be called; may be null
    void Install(Ptr<MqttClient> client, const std::string& name, std::function<void()> ready);

    /// Carries a message to another end.
    using Carrier = std::function<void(const std::string& receiver, const SharedBytes& message)>;

    /// Has others carry what the ends say to each other; the MQTT client, if there is one, then
    /// only listens to others. Call it before Install. @param name of this end
    /// @param topics of those that Listen names: the ones that TakeForeign gets, not the client
    void SetCarrier(const std::string& name, Carrier carrier, std::set<std::string> topics);
    void Take(const SharedBytes& message); //!< that another end's carrier has brought

    /// Takes what another protocol has brought of those who know nothing of gateways.
    /// @param topic by which it came
    void TakeForeign(const std::string& topic, const SharedBytes& payload);

    void SetHandler(Handler handler); //!< without one, this end does nothing for others

    /// Takes messages of others, too, who know nothing of gateways. Call it before Install.
    /// @param filter of topics; of several that match, the first one's handler gets the message
    void Listen(const std::string& filter, std::function<void(const SharedBytes& payload)> handler);

    /// The same, for a handler that needs the topic, too.
    void Subscribe(const std::string& filter, std::function<void(const MqttPublish&)> handler);

    /// @return the shared subscription by which ends take the messages of @p filter in turn.
    static std::string GetSharedFilter(const std::string& filter);

    /// @param answered may be null @return the call's number, from 1
    uint64_t Call(const std::string& receiver, GatewayCall call, AnswerCallback answered);

    /// Loses the calls that it has taken, and never answers them. Its own calls end as not done,
    /// with the return value CRASHED, and so do all that are made until it restarts. It keeps the
    /// number of its last call, so that the other ends do not take new calls for repetitions.
    void Crash() override;
    void Restart() override; //!< takes calls again

  protected:
    void DoDispose() override;

  private:
    void HandleMessage(const MqttPublish& publish);
    void HandleOwn(const std::string& topic, const std::string& json);
    void HandleCall(const std::string& sender, const std::string& json);
    void HandleAnswer(const std::string& json);
    void End(GatewayAnswer answer);
    void Send(const std::string& receiver, const char* kind, const std::string& json);

    uint8_t m_qos;
    Ptr<MqttClient> m_client;
    std::string m_name;
    Carrier m_carrier;               //!< null: the client publishes
    std::set<std::string> m_carried; //!< topics that the client does not subscribe to
    Handler m_handler;
    std::vector<std::pair<std::string, std::function<void(const MqttPublish&)>>> m_topics;
    uint64_t m_calls{0}; //!< made by this end
    Time m_answerTimeout;
    std::map<uint64_t, AnswerCallback> m_awaited;  //!< by the call's number
    std::map<std::string, uint64_t> m_lastNumbers; //!< of the others' calls, by sender
    Lifeline m_life;
    std::optional<Lifeline> m_answering{std::in_place}; //!< of the calls taken; none: it is down
};

} // namespace iotledger
} // namespace ns3

#endif /* GATEWAY_LINK_H */
