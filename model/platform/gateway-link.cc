/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gateway-link.h"

#include "ns3/mqtt-topic-levels.h"
#include "ns3/service-application.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <nlohmann/json.hpp>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(GatewayLink);

namespace
{

constexpr const char* CALL = "call";
constexpr const char* ANSWER = "answer";

using Json = nlohmann::ordered_json;

/// @return the level of a topic, from 0; empty if it has none.
std::string
GetLevel(const std::string& topic, int level)
{
    std::size_t start = 0;
    for (; level > 0 && start != std::string::npos; --level)
    {
        start = topic.find('/', start);
        start = start == std::string::npos ? start : start + 1;
    }
    return start == std::string::npos ? "" : topic.substr(start, topic.find('/', start) - start);
}

/// @return the object that a message is, discarded if it is none.
Json
Parse(const std::string& message)
{
    auto json = Json::parse(message, nullptr, false);
    return json.is_object() && json.contains("number") && json["number"].is_number_unsigned()
               ? json
               : Json(Json::value_t::discarded);
}

/// @return @p json as text; what is no UTF-8 is replaced.
std::string
Write(const Json& json)
{
    return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

} // namespace

TypeId
GatewayLink::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::GatewayLink")
                            .SetParent<Object>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<GatewayLink>()
                            .AddAttribute("Qos",
                                          "MQTT quality of service (QoS) of the calls to gateways "
                                          "and of their responses.",
                                          UintegerValue(1),
                                          MakeUintegerAccessor(&GatewayLink::m_qos),
                                          MakeUintegerChecker<uint8_t>(0, 2))
                            .AddAttribute("AnswerTimeout",
                                          "Longest time that a call waits for its answer",
                                          TimeValue(Minutes(5)),
                                          MakeTimeAccessor(&GatewayLink::m_answerTimeout),
                                          MakeTimeChecker(MilliSeconds(1)));
    return tid;
}

uint64_t
GatewayLink::ReadCallNumber(const std::string& topic, const SharedBytes& payload)
{
    if (GetLevel(topic, 0) != "platform" || GetLevel(topic, 3) != CALL)
    {
        return 0;
    }
    const auto json = Parse(payload.ToString());
    return json.is_discarded() ? 0 : json["number"].get<uint64_t>();
}

std::pair<std::string, uint64_t>
GatewayLink::ReadCall(const SharedBytes& message)
{
    const auto text = message.ToString();
    const auto end = text.find('\n');
    const auto topic = text.substr(0, end);
    return {GetLevel(topic, 2), ReadCallNumber(topic, SharedBytes(text.substr(end + 1)))};
}

void
GatewayLink::Install(Ptr<MqttClient> client, const std::string& name, std::function<void()> ready)
{
    m_client = client;
    m_name = name;
    std::vector<MqttSubscription> own;
    if (!m_carrier)
    {
        own.push_back({"platform/" + name + "/+/+", m_qos});
    }
    for (const auto& [filter, handler] : m_topics)
    {
        if (m_carried.count(filter) == 0)
        {
            own.push_back({GetSharedFilter(filter), m_qos});
        }
    }
    client->SetCallbacks(m_life.Bind([this, own, ready] { m_client->Subscribe(own, ready); }),
                         m_life.Bind([this](const MqttPublish& publish, Time /* arrived */) {
                             HandleMessage(publish);
                         }),
                         nullptr);
}

void
GatewayLink::SetCarrier(const std::string& name, Carrier carrier, std::set<std::string> topics)
{
    m_name = name;
    m_carrier = std::move(carrier);
    m_carried = std::move(topics);
}

void
GatewayLink::Take(const SharedBytes& message)
{
    const auto text = message.ToString();
    const auto end = text.find('\n');
    if (end != std::string::npos)
    {
        HandleOwn(text.substr(0, end), text.substr(end + 1));
    }
}

void
GatewayLink::TakeForeign(const std::string& topic, const SharedBytes& payload)
{
    MqttPublish publish;
    publish.topic = topic;
    publish.payload = payload;
    HandleMessage(publish);
}

void
GatewayLink::SetHandler(Handler handler)
{
    m_handler = std::move(handler);
}

void
GatewayLink::Listen(const std::string& filter,
                    std::function<void(const SharedBytes& payload)> handler)
{
    Subscribe(filter, [handler](const MqttPublish& publish) { handler(publish.payload); });
}

void
GatewayLink::Subscribe(const std::string& filter, std::function<void(const MqttPublish&)> handler)
{
    m_topics.emplace_back(filter, std::move(handler));
}

std::string
GatewayLink::GetSharedFilter(const std::string& filter)
{
    return "$share/platform/" + filter; // MQTT 5.0, section 4.8.2
}

uint64_t
GatewayLink::Call(const std::string& receiver, GatewayCall call, AnswerCallback answered)
{
    const uint64_t number = ++m_calls;
    m_awaited[number] = std::move(answered);
    if (!m_answering)
    {
        Simulator::ScheduleNow(m_life.Bind([this, number] {
            End({GatewayAnswer::NOT_DONE, ServiceCall::CRASHED, number});
        }));
        return number;
    }
    Simulator::Schedule(m_answerTimeout, m_life.Bind([this, number] {
        End({GatewayAnswer::NOT_DONE, "timeout", number});
    }));
    Send(receiver,
         CALL,
         Write({{"number", number},
                {"service", call.service},
                {"method", call.method},
                {"arguments", call.arguments}}));
    return number;
}

void
GatewayLink::Crash()
{
    m_answering.reset();
    m_lastNumbers.clear();
    const auto last = m_calls; // a callback may make further calls
    while (!m_awaited.empty() && m_awaited.begin()->first <= last)
    {
        End({GatewayAnswer::NOT_DONE, ServiceCall::CRASHED, m_awaited.begin()->first});
    }
}

void
GatewayLink::Restart()
{
    if (!m_answering)
    {
        m_answering.emplace();
    }
}

void
GatewayLink::DoDispose()
{
    m_answering.reset();
    m_life.Cut();
    m_client = nullptr;
    m_carrier = nullptr;
    m_handler = nullptr;
    m_topics.clear();
    m_awaited.clear();
    Object::DoDispose();
}

void
GatewayLink::HandleMessage(const MqttPublish& publish)
{
    if (!m_answering)
    {
        return;
    }
    for (const auto& [filter, handler] : m_topics)
    {
        if (MqttTopicMatches(filter, publish.topic))
        {
            handler(publish);
            return;
        }
    }
    if (!m_carrier)
    {
        HandleOwn(publish.topic, publish.payload.ToString());
    }
}

void
GatewayLink::HandleOwn(const std::string& topic, const std::string& json)
{
    const auto kind = GetLevel(topic, 3);
    if (kind == CALL)
    {
        HandleCall(GetLevel(topic, 2), json);
    }
    else if (kind == ANSWER)
    {
        HandleAnswer(json);
    }
}

void
GatewayLink::HandleCall(const std::string& sender, const std::string& json)
{
    const auto read = Parse(json);
    if (!m_handler || !m_answering || read.is_discarded())
    {
        return;
    }
    GatewayCall call;
    call.number = read["number"].get<uint64_t>();
    try
    {
        call.service = read.at("service").get<std::string>();
        call.method = read.at("method").get<std::string>();
        call.arguments = read.at("arguments").get<std::vector<std::string>>();
    }
    catch (const Json::exception&)
    {
        return;
    }
    // The messages of a sender come in their order (MQTT 5.0, section 4.6), but for repetitions.
    auto& last = m_lastNumbers[sender];
    if (call.number <= last)
    {
        return;
    }
    last = call.number;
    m_handler(sender,
              call,
              m_answering->Bind([this, sender, number = call.number](const GatewayAnswer& answer) {
                  Send(sender,
                       ANSWER,
                       Write({{"number", number},
                              {"statusCode", answer.statusCode},
                              {"returnValue", answer.returnValue}}));
              }));
}

void
GatewayLink::HandleAnswer(const std::string& json)
{
    const auto read = Parse(json);
    if (!read.is_discarded())
    {
        End({read.value("statusCode", GatewayAnswer::NOT_DONE),
             read.value("returnValue", ""),
             read["number"].get<uint64_t>()});
    }
}

void
GatewayLink::End(GatewayAnswer answer)
{
    const auto awaited = m_awaited.find(answer.number);
    if (awaited == m_awaited.end())
    {
        return; // it had its answer before
    }
    const auto answered = std::move(awaited->second);
    m_awaited.erase(awaited);
    if (answered)
    {
        answered(answer);
    }
}

void
GatewayLink::Send(const std::string& receiver, const char* kind, const std::string& json)
{
    const auto topic = "platform/" + receiver + "/" + m_name + "/" + kind;
    if (m_carrier)
    {
        m_carrier(receiver, SharedBytes(topic + "\n" + json));
    }
    else
    {
        m_client->Publish(topic, SharedBytes(json), m_qos, nullptr);
    }
}

} // namespace iotledger
} // namespace ns3
