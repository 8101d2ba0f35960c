/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/section-description.h"

namespace ns3
{
namespace iotledger
{

SectionDescription
DescribeMqtt()
{
    using namespace keytable;
    SectionDescription section{"mqtt", {}};
    section.canBeCut = true;
    const KeyCondition noProfile{"mqtt.profile", "none"};
    const KeyCondition acknowledged{"mqtt.qos", "0", true};
    const KeyCondition tls{"network.transport", "tls"};
    // clang-format off
    section.keys = {
        Own("mqtt.profile", Form::TEXT, "none",
            "What the broker's work costs: the name of a measured profile (mosquitto), or a file. "
            "none: mqtt.packetCost and the other cost keys hold.").As(Shape::PROFILE),
        Own("mqtt.bridgedBrokers", Form::COUNT, "0",
            "Number of further brokers, called broker1, broker2 … Each is bridged to the first "
            "broker for all topics, and the clients connect to them in turn.").FromZero()
            .UpTo(1000),
        Attribute("mqtt.packetCost", "MqttBroker", "PacketCost").OnlyWith({noProfile}),
        Attribute("mqtt.deliveryCost", "MqttBroker", "DeliveryCost").OnlyWith({noProfile}),
        Attribute("mqtt.connectCost", "MqttBroker", "ConnectCost").OnlyWith({noProfile}),
        Attribute("mqtt.subscribeCost", "MqttBroker", "SubscribeCost").OnlyWith({noProfile}),
        Attribute("mqtt.threads", "MqttBroker", "Threads"),
        Attribute("mqtt.maxConnections", "MqttBroker", "MaxConnections"),
        Own("mqtt.listenBacklog", Form::COUNT, "0",
            "Connections that may wait until the broker accepts them; Linux lets one more wait. "
            "Further clients get no answer until TCP tries again. mosquitto 2.0 has 100. 0: no "
            "limit.").FromZero(),
        Attribute("mqtt.acceptCost", "ListenBacklog", "AcceptCost")
            .OnlyWith({{"mqtt.listenBacklog", "0", true}}),
        Attribute("mqtt.maxInflightMessages", "MqttBroker", "MaxInflightMessages")
            .OnlyWith({acknowledged}),
        Attribute("mqtt.maxQueuedMessages", "MqttBroker", "MaxQueuedMessages")
            .OnlyWith({acknowledged}),
        Attribute("mqtt.maxQueuedBytes", "MqttBroker", "MaxQueuedBytes").InBytes()
            .OnlyWith({acknowledged}),
        Own("mqtt.mosquitto", Form::CHOICE, "2.0.11",
            "The release of mosquitto that the broker behaves like. Before 2.0.13, each "
            "acknowledgement lets up to mqtt.maxInflightMessages more messages go, however many "
            "are under way, and those under way also count as queued. Before 2.0.21, the broker "
            "looks for silent clients only every 6 s.").WithChoices({"2.0.11", "2.0.12", "2.0.13",
            "2.0.14", "2.0.15", "2.0.16", "2.0.17", "2.0.18", "2.0.19", "2.0.20", "2.0.21",
            "2.0.22"}),
        Attribute("mqtt.redispatchShared", "MqttBroker", "RedispatchShared"),
        Attribute("mqtt.persistence", "MqttBroker", "Persistence"),
        Attribute("mqtt.autosaveInterval", "MqttBroker", "AutosaveInterval")
            .OnlyWith({{"mqtt.persistence", "true"}}),
        Attribute("mqtt.maxPacketSize", "MqttBroker", "MaxPacketSize").InBytes(),
        Attribute("mqtt.protocolVersion", "MqttClient", "ProtocolVersion"),
        Attribute("mqtt.keepAlive", "MqttClient", "KeepAlive"),
        Attribute("mqtt.connectTimeout", "MqttClient", "ConnectTimeout"),
        Attribute("mqtt.sendMaximum", "MqttClient", "SendMaximum"),
        Attribute("mqtt.reconnectDelay", "MqttClient", "ReconnectDelay"),
        Attribute("mqtt.reconnectJitter", "MqttClient", "ReconnectJitter")
            .OnlyWith({{"mqtt.reconnectDelay", "0s", true}}),
        Attribute("mqtt.noDelay", "MqttClient", "NoDelay"), // and the broker's
        Attribute("mqtt.qos", "MtpExperiment", "Qos"),
        Attribute("network.tls.certificate", "TlsProvisioning", "Certificate")
            .WithChoices({"ecdsa-p256", "rsa-2048", "ml-dsa-44", "ml-dsa-65", "ml-dsa-87"})
            .OnlyWith({tls}),
        Attribute("network.tls.chain", "TlsProvisioning", "Chain").OnlyWith({tls}),
        Attribute("network.tls.lastingTicketKey", "TlsTransport", "LastingTicketKey")
            .OnlyWith({tls}).OnlyWith({{"network.tls.resumption", "true"}}),
        Own("results.handshakes", Form::FLAG, "false",
            "Whether handshakes.csv gets a row for each TLS handshake that a broker completes, and "
            "for each client that tried in vain until the end.")
            .OnlyWith({tls}).NotSwept(),
    };
    section.roles = {
        {"broker", {"broker*"}, false, {}, "([1-9][0-9]*)?"},
    };
    // clang-format on
    section.tables = {{"handshakes", {"node", "client", "kind"}},
                      {"balance", {"group", "subscriber", "outcome", "cause", "node"}}};
    section.isAskedFor = [](const ScenarioValue&) {
        return false;
    }; // sections with clients bring it
    return section;
}

} // namespace iotledger
} // namespace ns3
