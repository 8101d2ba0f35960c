/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-broker-options.h"

#include "ns3/boolean.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(MqttBrokerOptions);

TypeId
MqttBrokerOptions::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::MqttBrokerOptions")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<MqttBrokerOptions>()
            .AddAttribute("MaxInflightBytes",
                          "The broker queues a QoS 1 or 2 message if the payloads in flight to "
                          "its client have reached this size [B] (mosquitto's "
                          "max_inflight_bytes). 0: no limit.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttOptionValues::maxInflightBytes),
                          MakeUintegerChecker<uint64_t>())
            .AddAttribute("MessageSizeLimit",
                          "The broker acknowledges and discards a message with a larger payload "
                          "[B] (mosquitto's message_size_limit). 0: no limit.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttOptionValues::messageSizeLimit),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("AutosaveChanges",
                          "A broker with persistence saves its state after this many changes, "
                          "instead of at intervals (mosquitto's autosave_on_changes). 0: it saves "
                          "at intervals.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttOptionValues::autosaveChanges),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("QueueQos0Messages",
                          "Whether QoS 0 messages are queued for a disconnected persistent "
                          "session or bridge (mosquitto's queue_qos0_messages).",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttOptionValues::queueQos0Messages),
                          MakeBooleanChecker())
            .AddAttribute("UpgradeOutgoingQos",
                          "Whether messages are delivered at the QoS of the subscription, even if "
                          "they were published at a lower one (mosquitto's "
                          "upgrade_outgoing_qos).",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttOptionValues::upgradeOutgoingQos),
                          MakeBooleanChecker())
            .AddAttribute("AllowDuplicateMessages",
                          "Whether an MQTT 3.1.1 client gets a copy for each of its matching "
                          "subscriptions (mosquitto's allow_duplicate_messages).",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttOptionValues::allowDuplicateMessages),
                          MakeBooleanChecker())
            .AddAttribute("AllowZeroLengthClientId",
                          "Whether a client may leave its identifier to the broker (mosquitto's "
                          "allow_zero_length_clientid).",
                          BooleanValue(true),
                          MakeBooleanAccessor(&MqttOptionValues::allowZeroLengthClientId),
                          MakeBooleanChecker())
            .AddAttribute("UseUsernameAsClientId",
                          "Whether sessions are identified by user name, so that clients of one "
                          "user disconnect each other, and anonymous ones are refused "
                          "(mosquitto's use_username_as_clientid).",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttOptionValues::useUsernameAsClientId),
                          MakeBooleanChecker())
            .AddAttribute("CheckRetainSource",
                          "With mqtt.deviations: whether a message from the broker's own bridge "
                          "is retained only if the bridge's remote user may write to the topic "
                          "here (mosquitto's check_retain_source).",
                          BooleanValue(true),
                          MakeBooleanAccessor(&MqttOptionValues::checkRetainSource),
                          MakeBooleanChecker())
            .AddAttribute("PerListenerSettings",
                          "With mqtt.deviations: whether the broker has the side effects of "
                          "mosquitto's per_listener_settings. From 2.0.12, nothing is queued for "
                          "a disconnected client. With mqtt.checkRetainSource, no message from the "
                          "broker's own bridge is retained.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttOptionValues::perListenerSettings),
                          MakeBooleanChecker())
            .AddAttribute("ClientIdPrefix",
                          "The broker refuses a client whose identifier does not begin with this "
                          "text (mosquitto's clientid_prefixes).",
                          StringValue(),
                          MakeStringAccessor(&MqttOptionValues::clientIdPrefix),
                          MakeStringChecker())
            .AddAttribute("AutoIdPrefix",
                          "Beginning of the client identifiers that the broker assigns "
                          "(mosquitto's auto_id_prefix).",
                          StringValue("auto-"),
                          MakeStringAccessor(&MqttOptionValues::autoIdPrefix),
                          MakeStringChecker())
            .AddAttribute("MountPoint",
                          "Prefix that the broker adds to its clients' topics and filters. The "
                          "access control list and the bridges see it (mosquitto's mount_point).",
                          StringValue(),
                          MakeStringAccessor(&MqttOptionValues::mountPoint),
                          MakeStringChecker());
    return tid;
}

} // namespace iotledger
} // namespace ns3
