/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bridge-keys.h"

#include "ns3/bridge-layout.h"
#include "ns3/key-needs.h"
#include "ns3/scenario-point.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the values of another field at the bridges that a value of a bridge applies to.
std::vector<std::string>
ListBridgeValues(const ValueContext& value, const std::string& field)
{
    if (const auto* general = value.point.Find("mqtt.bridge." + field))
    {
        return {general->text};
    }
    if (!value.label.empty())
    {
        return {GetField(value.entry, field).text};
    }
    std::vector<std::string> texts;
    for (const auto& bridge : value.point.GetEntries("mqtt.bridges"))
    {
        texts.push_back(bridge.FindText(field));
    }
    return texts;
}

/// @param at the name of the map, with its dot
std::vector<ScenarioKey>
DescribeBridgeFields(const std::string& at)
{
    using namespace keytable;
    static const KeyNeed lazy{[](const ValueContext& value) {
                                  return std::ranges::contains(ListBridgeValues(value, "startType"),
                                                               "lazy");
                              },
                              UnlessImplied("no effect without startType: lazy")};
    static const KeyNeed notifying{[](const ValueContext& value) {
                                       const auto chosen = ListBridgeValues(value, "notifications");
                                       return std::ranges::contains(chosen, "local") ||
                                              std::ranges::contains(chosen, "both");
                                   },
                                   UnlessImplied("no effect without notifications")};
    // clang-format off
    return {
        Structure(at + "topics", Shape::TEXTS, "a list of rules such as ['plant/# out 1']",
            "What the bridges forward. Each rule is written like mosquitto's option topic: a "
            "pattern, a direction (out, to the remote broker; in; or both), the highest QoS, a "
            "local prefix and a remote prefix. As in mosquitto, the direction defaults to out and "
            "the QoS to 0. Default: '# both 2'."),
        Attribute(at + "cleanSession", "MqttBridge", "CleanSession").AsTimer(),
        Own(at + "localCleanSession", Form::FLAG, "",
            "Overrides cleanSession for outgoing messages (mosquitto's local_cleansession).")
            .AsTimer(),
        Own(at + "keepAlive", Form::TIME, "",
            "Keep-alive interval of the bridges (mosquitto's keepalive_interval). Default: 60 s.")
            .AtLeast(Seconds(1)).AsTimer(),
        Own(at + "reconnectDelay", Form::TIME, "",
            "Time until a bridge first tries to reconnect (the base of mosquitto's "
            "restart_timeout). Default: 5 s.").AtLeast(Seconds(1)).AsTimer(),
        Own(at + "maxReconnectDelay", Form::TIME, "",
            "Longest time between a bridge's attempts to reconnect (the cap of mosquitto's "
            "restart_timeout). Default: 30 s.").AtLeast(Seconds(1)).AsTimer(),
        Own(at + "reconnectJitter", Form::TIME, "",
            "Maximum random time that is added to each of a bridge's delays before it reconnects. "
            "Default: the default of mqtt.reconnectJitter.").AsTimer(),
        Own(at + "protocolVersion", Form::CHOICE, "",
            "3 is MQTT 3.1, 4 is MQTT 3.1.1, and 5 is MQTT 5.0 (mosquitto's "
            "bridge_protocol_version). Default: 4 in a mosquitto.conf, and otherwise 5.")
            .WithChoices({"3", "4", "5"}).RelievedByChange("5", "4"),
        Own(at + "sessionExpiry", Form::TIME, "",
            "How long the remote broker keeps the session of a disconnected MQTT 5 bridge. "
            "Default: 0 s in a mosquitto.conf, and otherwise for ever.").AsTimer(),
        Own(at + "receiveMaximum", Form::COUNT, "",
            "Receive Maximum of an MQTT 5 bridge. Default: mqtt.maxInflightMessages with "
            "mqtt.deviations, and otherwise none.").UpTo(UINT16_MAX).RelievedBy(Relief::DOUBLING)
            .AsLimit(),
        Own(at + "clientId", Form::TEXT, "",
            "Client identifier at the remote broker, in which {node} stands for the bridged broker "
            "(mosquitto's remote_clientid). Default: {node}, with a number after the first bridge.")
            .AsOutput(),
        Attribute(at + "localClientId", "MqttBridge", "LocalClientId").AsOutput(),
        Own(at + "user", Form::TEXT, "",
            "User name at the remote broker, with the right password (mosquitto's "
            "remote_username). Credentials of the bridged broker's node override it.").AsLimit(),
        Own(at + "transport", Form::CHOICE, "",
            "How the bridge connects. Default: like the clients, by network.transport and "
            "mqtt.webSocket.").WithChoices({"tcp", "tls", "mutual-tls"}),
        Own(at + "noDelay", Form::FLAG, "",
            "Whether the bridge's socket has TCP_NODELAY. Default: false with mqtt.deviations, "
            "because mosquitto 2.0 applies set_tcp_nodelay only to its listeners; otherwise "
            "mqtt.noDelay."),
        Attribute(at + "tryPrivate", "MqttBridge", "TryPrivate").AsLimit(),
        Attribute(at + "outgoingRetain", "MqttBridge", "OutgoingRetain").AsLimit(),
        Attribute(at + "attemptUnsubscribe", "MqttBridge", "AttemptUnsubscribe"),
        Attribute(at + "maxPacketSize", "MqttBridge", "MaxPacketSize").InBytes()
            .RelievedBy(Relief::DOUBLING).AsLimit(),
        Attribute(at + "notifications", "MqttBridge", "Notifications")
            .WithChoices({"none", "local", "both"}),
        Attribute(at + "notificationTopic", "MqttBridge", "NotificationTopic").AsOutput()
            .Needs(notifying),
        Attribute(at + "startType", "MqttBridge", "StartType")
            .WithChoices({"automatic", "lazy", "once", "never"}),
        Attribute(at + "threshold", "MqttBridge", "Threshold").AsLimit().Needs(lazy),
        Attribute(at + "idleTimeout", "MqttBridge", "IdleTimeout").AsTimer().Needs(lazy),
    };
    // clang-format on
}

} // namespace

std::vector<ScenarioKey>
DescribeBridgeKeys()
{
    using namespace keytable;
    const KeyCondition bridged{"mqtt.bridgedBrokers", "0", true};
    static const KeyNeed notOverridden{
        [](const ValueContext& value) { return !value.point.Find("mqtt.bridge." + value.field); },
        UnlessImplied("no effect, because mqtt.bridge overrides it for every bridge",
                      "remove it there")};
    std::vector<ScenarioKey> keys;
    for (const auto& key : DescribeBridgeFields("mqtt.bridge."))
    {
        keys.push_back(key.Optional().OnlyWith({bridged}));
    }
    // clang-format off
    keys.push_back(Structure("mqtt.bridges", Shape::LIST,
        "a list of bridges such as [{ topics: ['a/# out 1'] }, { topics: ['b/# in 1'] }]",
        "Gives each bridged broker several bridges, at most 64. A key in mqtt.bridge overrides the "
        "same field of every entry.").Optional().OnlyWith({bridged}));
    keys.push_back(Own("mqtt.bridges[].remote", Form::COUNT, "0",
        "The remote broker. 0 is the main broker. 1, 2 … are further ones, which are numbered "
        "after the bridged brokers: with one of those, 1 is broker2.")
        .FromZero().UpTo(BridgeLayout::MOST_BRIDGES));
    // clang-format on
    for (const auto& key : DescribeBridgeFields("mqtt.bridges[]."))
    {
        keys.push_back(key.Optional().Needs(notOverridden));
    }
    return keys;
}

} // namespace iotledger
} // namespace ns3
