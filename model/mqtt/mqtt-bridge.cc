/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-bridge.h"

#include "ns3/abort.h"
#include "ns3/boolean.h"
#include "ns3/class-log.h"
#include "ns3/mqtt-bridge-connection.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <array>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(MqttBridge);

NS_OBJECT_ENSURE_REGISTERED(MqttBridge);

namespace
{

/// A bridge's client. It is an application of the node, but runs in the local broker's process.
class BridgeClient : public MqttClient
{
  public:
    void Shutdown(const std::function<void()>& exited) override
    {
        const auto exit = [this, exited] {
            Crash(); // mosquitto sends no DISCONNECT on its bridges
            exited();
        };
        broker ? broker->Shutdown(exit) : exit();
    }

    /// mosquitto loads its database before it starts its bridges (src/mosquitto.c, main).
    void Restart() override
    {
        const auto restart = [this] { MqttClient::Restart(); };
        broker ? broker->WhenLoaded(restart) : restart();
    }

    /// Stops the client with its bridge, even if its own start is still to come.
    void StopApplication() override
    {
        m_isStopped = true;
        MqttClient::StopApplication();
    }

    MqttBroker* broker{nullptr};

  private:
    void StartApplication() override
    {
        if (!m_isStopped)
        {
            MqttClient::StartApplication();
        }
    }

    bool m_isStopped{false};
};

} // namespace

TypeId
MqttBridge::GetTypeId()
{
    static TypeId tid =
        AddTxAndRx(TypeId("ns3::iotledger::MqttBridge").SetParent<Application>())
            .SetGroupName("IotLedger")
            .AddConstructor<MqttBridge>()
            .AddAttribute("MaximumQueued",
                          "Replaces the local broker's MaxQueuedMessages for this bridge. 0: no "
                          "limit. 4294967295: the broker's limit applies.",
                          UintegerValue(UINT32_MAX),
                          MakeUintegerAccessor(&MqttBridgeSettings::maximumQueued),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("CleanSession",
                          "Whether both brokers discard the bridge's messages when its connection "
                          "ends, and queue none until it has reconnected (mosquitto's "
                          "cleansession).",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttBridgeSettings::cleanSession),
                          MakeBooleanChecker())
            .AddAttribute("LocalName",
                          "The name of the local broker in \"via\", the same at all bridges.",
                          StringValue(),
                          MakeStringAccessor(&MqttBridgeSettings::localName),
                          MakeStringChecker())
            .AddAttribute("RemoteName",
                          "The name of the remote broker in \"via\", the same at all bridges.",
                          StringValue(),
                          MakeStringAccessor(&MqttBridgeSettings::remoteName),
                          MakeStringChecker())
            .AddAttribute("LocalSession",
                          "clean or persistent: overrides CleanSession for outgoing messages "
                          "(mosquitto's local_cleansession).",
                          StringValue(),
                          MakeStringAccessor(&MqttBridgeSettings::localSession),
                          MakeStringChecker())
            .AddAttribute("LocalClientId",
                          "Identifier of the bridge in its own broker's access control list "
                          "(mosquitto's local_clientid). Default: 'local.' and the remote one.",
                          StringValue(),
                          MakeStringAccessor(&MqttBridgeSettings::localClientId),
                          MakeStringChecker())
            .AddAttribute("SpeaksVersion31",
                          "Whether a client of ProtocolVersion 4 connects with MQTT 3.1.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttBridgeSettings::speaksVersion31),
                          MakeBooleanChecker())
            .AddAttribute("TryPrivate",
                          "Whether an MQTT 3 bridge tells the remote broker that it is one. If "
                          "not, its own messages come back, and incoming ones lose their retain "
                          "flag (mosquitto's try_private).",
                          BooleanValue(true),
                          MakeBooleanAccessor(&MqttBridgeSettings::tryPrivate),
                          MakeBooleanChecker())
            .AddAttribute("OutgoingRetain",
                          "Whether outgoing messages keep their retain flag (mosquitto's "
                          "bridge_outgoing_retain).",
                          BooleanValue(true),
                          MakeBooleanAccessor(&MqttBridgeSettings::outgoingRetain),
                          MakeBooleanChecker())
            .AddAttribute("AttemptUnsubscribe",
                          "Whether the bridge sends an UNSUBSCRIBE for each outgoing rule when it "
                          "connects (mosquitto's bridge_attempt_unsubscribe).",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttBridgeSettings::attemptUnsubscribe),
                          MakeBooleanChecker())
            .AddAttribute("MaxPacketSize",
                          "The bridge discards larger outgoing packets [B] (mosquitto's "
                          "bridge_max_packet_size). 0: no limit.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttBridgeSettings::maxPacketSize),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("Notifications",
                          "Where the bridge publishes its state, a retained 1 or 0: at none of "
                          "the brokers, at the local one, or at both (mosquitto's notifications "
                          "and notifications_local_only).",
                          StringValue("none"),
                          MakeStringAccessor(&MqttBridgeSettings::notifications),
                          MakeStringChecker())
            .AddAttribute("NotificationTopic",
                          "Topic of the bridge's state. Default: $SYS/broker/connection/ID/state, "
                          "with the bridge's client identifier.",
                          StringValue(),
                          MakeStringAccessor(&MqttBridgeSettings::notificationTopic),
                          MakeStringChecker())
            .AddAttribute("StartType",
                          "When the bridge connects (mosquitto's start_type). automatic: again "
                          "after each reconnect delay. lazy: again when its queue has reached the "
                          "threshold. once: only at the start. never: not at all.",
                          StringValue("automatic"),
                          MakeStringAccessor(&MqttBridgeSettings::startType),
                          MakeStringChecker())
            .AddAttribute("Threshold",
                          "Number of queued messages at which a lazy bridge connects (mosquitto's "
                          "threshold).",
                          UintegerValue(10),
                          MakeUintegerAccessor(&MqttBridgeSettings::threshold),
                          MakeUintegerChecker<uint32_t>(1))
            .AddAttribute("IdleTimeout",
                          "A lazy bridge disconnects when it has received nothing for this long "
                          "(mosquitto's idle_timeout). With mqtt.deviations, releases before "
                          "2.0.22 never do.",
                          TimeValue(Seconds(60)),
                          MakeTimeAccessor(&MqttBridgeSettings::idleTimeout),
                          MakeTimeChecker(Seconds(1)))
            .AddTraceSource("Exported",
                            "A message is sent or queued for the remote broker.",
                            MakeTraceSourceAccessor(&MqttBridge::m_exportedTrace),
                            "ns3::iotledger::MqttBridge::ExportedTracedCallback")
            .AddTraceSource("Imported",
                            "A message of the remote broker is handed to the local one.",
                            MakeTraceSourceAccessor(&MqttBridge::m_importedTrace),
                            "ns3::iotledger::MqttBridge::ImportedTracedCallback")
            .AddTraceSource("Dropped",
                            "A message that should go out does not.",
                            MakeTraceSourceAccessor(&MqttBridge::m_droppedTrace),
                            "ns3::iotledger::MqttBridge::DroppedTracedCallback")
            .AddTraceSource("Discarded",
                            "The same as Dropped, with the message and the reason.",
                            MakeTraceSourceAccessor(&MqttBridge::m_discardedTrace),
                            "ns3::iotledger::MqttBridge::DiscardedTracedCallback")
            .AddTraceSource("Established",
                            "The bridge is connected, and has its remote subscriptions.",
                            MakeTraceSourceAccessor(&MqttBridge::m_establishedTrace),
                            "ns3::iotledger::MqttBridge::EstablishedTracedCallback");
    return tid;
}

MqttBridge::MqttBridge()
    : m_client(CreateObject<BridgeClient>()),
      m_delays(CreateObject<UniformRandomVariable>())
{
    Repeat(*m_client);
    // mosquitto 2.0.11: cleansession false, keepalive_interval 60 s, restart_timeout from 5 s up to
    // 30 s. After a failed attempt it is drawn, below three times the last one.
    m_client->SetAttribute("ProtocolVersion", UintegerValue(5));
    m_client->SetAttribute("CleanStart", BooleanValue(false));
    m_client->SetAttribute("SessionExpiryInterval", TimeValue(Seconds(UINT32_MAX)));
    m_client->SetAttribute("ConnectTimeout", TimeValue(Seconds(60)));
    m_client->SetAttribute("ReconnectDelay", TimeValue(Seconds(5)));
    m_client->SetAttribute("MaximumReconnectDelay", TimeValue(Seconds(30)));
    m_client->SetReconnectDelays([client = PeekPointer(m_client), delays = m_delays](Time last) {
        TimeValue shortest;
        client->GetAttribute("ReconnectDelay", shortest);
        return Seconds(delays->GetValue(shortest.Get().GetSeconds(), 3 * last.GetSeconds()));
    });
}

MqttBridge::~MqttBridge() = default;

void
MqttBridge::SetBroker(Ptr<MqttBroker> broker)
{
    m_broker = std::move(broker);
    StaticCast<BridgeClient>(m_client)->broker = PeekPointer(m_broker);
}

void
MqttBridge::AddTopic(MqttBridgeTopic topic)
{
    NS_ABORT_MSG_IF(!topic.IsValid(),
                    "MqttBridge: the topic '" << topic.pattern << "' with the prefixes '"
                                              << topic.localPrefix << "' and '"
                                              << topic.remotePrefix << "' is not valid");
    topics.push_back(std::move(topic));
}

Ptr<MqttClient>
MqttBridge::GetClient() const
{
    return m_client;
}

void
MqttBridge::Crash()
{
    m_client->Crash();
}

void
MqttBridge::Restart()
{
    m_client->Restart();
}

void
MqttBridge::Shutdown(const std::function<void()>& exited)
{
    m_client->Shutdown(exited);
}

int64_t
MqttBridge::AssignStreams(int64_t stream)
{
    m_delays->SetStream(stream);
    return 1;
}

void
MqttBridge::DoDispose()
{
    m_connection = nullptr;
    m_broker = nullptr;
    m_client = nullptr;
    Application::DoDispose();
}

void
MqttBridge::StartApplication()
{
    NS_ABORT_MSG_IF(!m_broker, "MqttBridge: no broker is set");
    NS_ABORT_MSG_IF(localName.empty() || remoteName.empty() || localName == remoteName,
                    "MqttBridge: LocalName '" << localName << "' and RemoteName '" << remoteName
                                              << "' must be two names");
    NS_ABORT_MSG_IF(!std::ranges::contains(std::array{"", "clean", "persistent"}, localSession),
                    "MqttBridge: LocalSession must be clean, persistent or empty");
    NS_ABORT_MSG_IF(
        !std::ranges::contains(std::array{"automatic", "lazy", "once", "never"}, startType),
        "MqttBridge: StartType must be automatic, lazy, once or never");
    NS_ABORT_MSG_IF(!std::ranges::contains(std::array{"none", "local", "both"}, notifications),
                    "MqttBridge: Notifications must be none, local or both");
    if (cleanSession)
    {
        m_client->SetAttribute("CleanStart", BooleanValue(true));
        m_client->SetAttribute("SessionExpiryInterval", TimeValue(Time(0)));
    }
    m_connection = std::make_unique<MqttBridgeConnection>(*this);
    IOT_LOG_DEBUG(MqttBridge,
                  localName << " bridges " << topics.size() << " topics to " << remoteName);
    GetNode()->AddApplication(m_client);
}

void
MqttBridge::StopApplication()
{
    StaticCast<BridgeClient>(m_client)->StopApplication();
    if (m_connection)
    {
        m_connection->Stop();
    }
}

void
MqttBridge::NoteExported(const std::string& localTopic, const MqttPublish& publish)
{
    IOT_LOG_INFO(MqttBridge, "forwarded " << localTopic << " to " << remoteName);
    m_exportedTrace(localTopic, publish);
}

void
MqttBridge::NoteImported(const MqttPublish& publish)
{
    IOT_LOG_INFO(MqttBridge, "took " << publish.topic << " from " << remoteName);
    m_importedTrace(publish);
}

void
MqttBridge::NoteDropped(const MqttPublish& publish, MqttReasonCode why)
{
    IOT_LOG_INFO(MqttBridge, "dropped " << publish.topic);
    m_droppedTrace(publish.topic);
    m_discardedTrace(publish, why);
}

} // namespace iotledger
} // namespace ns3
