/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-broker.h"

#include "ns3/abort.h"
#include "ns3/assert.h"
#include "ns3/boolean.h"
#include "ns3/class-log.h"
#include "ns3/direct-simulator.h"
#include "ns3/mqtt-bridge-session.h"
#include "ns3/mqtt-codec.h"
#include "ns3/mqtt-connect-rules.h"
#include "ns3/mqtt-framing.h"
#include "ns3/mqtt-intake.h"
#include "ns3/mqtt-string.h"
#include "ns3/mqtt-throttle.h"
#include "ns3/mqtt-topic-levels.h"
#include "ns3/mqtt-websocket-stall.h"
#include "ns3/pointer.h"
#include "ns3/prefetch.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"
#include "ns3/websocket-transport.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(MqttBroker);

namespace
{

/// Tells a client of 5.0 that its packet identifier is unknown (3.6.2.1).
constexpr MqttReasonCode UNKNOWN_PACKET_ID = MqttReasonCode::PACKET_IDENTIFIER_NOT_FOUND;

/// How often releases before ENDS_SILENCE_IN_TIME look for silent clients.
constexpr int64_t LOOK_SECONDS = 6;

constexpr MqttFault WRONG_ACKNOWLEDGEMENT{
    MqttReasonCode::PROTOCOL_ERROR,
    "an acknowledgement that does not fit the QoS of the message (4.3)"};

} // namespace

NS_OBJECT_ENSURE_REGISTERED(MqttBroker);

TypeId
MqttBroker::GetTypeId()
{
    static TypeId tid =
        AddTxAndRx(TypeId("ns3::iotledger::MqttBroker").SetParent<Application>())
            .SetGroupName("IotLedger")
            .AddConstructor<MqttBroker>()
            .AddAttribute("Port",
                          "TCP port to listen at (IANA: 1883, mqtt).",
                          UintegerValue(1883),
                          MakeUintegerAccessor(&MqttBroker::m_port),
                          MakeUintegerChecker<uint16_t>(1))
            .AddAttribute("PacketCost",
                          "CPU time for the broker to read a packet, including socket calls but "
                          "not the cost of its bytes. The default is cpu.read of the profile "
                          "mosquitto. A PUBACK or PUBCOMP takes at most the default.",
                          TimeValue(NanoSeconds(5980)),
                          MakeTimeAccessor(&MqttBroker::m_packetCost),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("DeliveryCost",
                          "CPU time for the broker to write a packet, including socket calls but "
                          "not the cost of its bytes. The default is cpu.write of the profile "
                          "mosquitto. A packet other than PUBLISH takes at most the default.",
                          TimeValue(NanoSeconds(16612)),
                          MakeTimeAccessor(&MqttBroker::m_deliveryCost),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("ConnectCost",
                          "CPU time that the broker spends on a CONNECT in addition to "
                          "the cost in the profile mosquitto.",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&MqttBroker::m_connectCost),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("SubscribeCost",
                          "CPU time that the broker spends on a SUBSCRIBE or UNSUBSCRIBE in "
                          "addition to the cost in the profile mosquitto.",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&MqttBroker::m_subscribeCost),
                          MakeTimeChecker(Time(0)))
            .AddAttribute(
                "PasswordCost",
                "CPU time to hash the password in a CONNECT whose user name the "
                "AccessControl knows. It is added to all other costs, also to a profile's.",
                TimeValue(Time(0)),
                MakeTimeAccessor(&MqttBroker::m_passwordCost),
                MakeTimeChecker(Time(0)))
            .AddAttribute("Threads",
                          "Number of event loops in the broker; mosquitto has 1. Each loop runs on "
                          "its own core if a core is free.",
                          UintegerValue(1),
                          MakeUintegerAccessor(&MqttBroker::m_threads),
                          MakeUintegerChecker<uint32_t>(1, 8192))
            .AddAttribute("ConnectionMemory",
                          "[B] that a connected client takes in the broker. The default is "
                          "memory.connection of the profile mosquitto.",
                          UintegerValue(747),
                          MakeUintegerAccessor(&MqttBroker::m_connectionMemory),
                          MakeUintegerChecker<uint64_t>())
            .AddAttribute("NoDelay",
                          "Whether small messages go at once (mosquitto's set_tcp_nodelay), or one "
                          "waits until the client has the one before.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttBroker::m_noDelay),
                          MakeBooleanChecker())
            .AddAttribute("MaxConnections",
                          "Maximum number of concurrent client connections. Additional connections "
                          "are closed immediately, as in mosquitto (max_connections). 0: no limit.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttBroker::m_maxConnections),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("MaxInflightMessages",
                          "Maximum number of QoS 1 and 2 messages in flight to a client; "
                          "additional messages are queued. 0: no limit. If an MQTT 5 client sends "
                          "a Receive Maximum, that value overrides this key. In a scenario, it is "
                          "also the broker's own Receive Maximum. How strictly the "
                          "limit is enforced depends on the mosquitto release (mqtt.mosquitto). "
                          "Source: mosquitto 2.0, max_inflight_messages.",
                          UintegerValue(20),
                          MakeUintegerAccessor(&MqttBroker::m_maxInflight),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("MaxQueuedMessages",
                          "Maximum number of QoS 1 and 2 messages queued for a client; additional "
                          "messages are dropped. While the client is connected, the broker adds "
                          "the client's in-flight limit (see mqtt.maxInflightMessages) to this "
                          "value. The broker also drops a QoS 0 message if it already has "
                          "mqtt.maxQueuedMessages unsent packets for the client. 0: no limit. "
                          "Source: mosquitto 2.0, max_queued_messages.",
                          UintegerValue(1000),
                          MakeUintegerAccessor(&MqttBroker::m_maxQueued),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("MaxQueuedBytes",
                          "Maximum total payload size of the QoS 1 and 2 messages queued for a "
                          "client [B]. This limit applies in addition to mqtt.maxQueuedMessages. "
                          "0: no limit. Source: mosquitto 2.0, max_queued_bytes.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttBroker::m_maxQueuedBytes),
                          MakeUintegerChecker<uint64_t>())
            .AddAttribute("Mosquitto",
                          "The release of mosquitto, 2.0.11 to 2.0.22, that this broker does as "
                          "where they differ. Before 2.0.13 each acknowledgement lets up to "
                          "MaxInflightMessages more go, however many are in flight, and these "
                          "count as queued, too; before 2.0.21 silent clients are looked for each "
                          "6 s.",
                          StringValue("2.0.22"),
                          MakeStringAccessor(&MqttBroker::m_mosquitto),
                          MakeStringChecker())
            .AddAttribute("Deviations",
                          "Whether the brokers and bridges follow their mosquitto release even "
                          "where it deviates from the standard or from its own manual, and so "
                          "loses, repeats or delays messages. mqtt.config sets it.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttBroker::m_deviates),
                          MakeBooleanChecker())
            .AddAttribute("Options",
                          "Further options of a mosquitto.conf; null: their defaults.",
                          PointerValue(),
                          MakePointerAccessor(&MqttBroker::m_options),
                          MakePointerChecker<MqttBrokerOptions>())
            .AddAttribute("RedispatchShared",
                          "Whether a message of a shared subscription is reassigned to another "
                          "subscriber of the group if its recipient disconnects. Reassignment "
                          "applies to unacknowledged QoS 1 and unsent QoS 2 messages (MQTT 5.0, "
                          "4.8.2). If this key is false, the message stays in its original "
                          "recipient's session, as in mosquitto 2.0.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttBroker::m_redispatchShared),
                          MakeBooleanChecker())
            .AddAttribute("MaxPacketSize",
                          "Maximum size of a client's packet [B] (MQTT 5.0, 3.2.2.3.6). The broker "
                          "disconnects a client that sends a larger one. 0: the maximum that MQTT "
                          "allows.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttBroker::m_maxPacketSize),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute(
                "ReceiveMaximum",
                "Messages of QoS 2 that a client of version 5.0 may have in flight to the broker "
                "(MQTT 5.0, 3.2.2.3.3). Source: mosquitto 2.0, max_inflight_messages.",
                UintegerValue(20),
                MakeUintegerAccessor(&MqttBroker::m_receiveMaximum),
                MakeUintegerChecker<uint16_t>(1))
            .AddAttribute("MaxTopicAlias",
                          "Number of topic aliases that a client may set (MQTT 5.0, 3.2.2.3.8). Source: "
                          "mosquitto 2.0, max_topic_alias.",
                          UintegerValue(10),
                          MakeUintegerAccessor(&MqttBroker::m_maxTopicAlias),
                          MakeUintegerChecker<uint16_t>())
            .AddAttribute(
                "MaxKeepAlive",
                "[s] The longest keep-alive; clients of version 5.0 that ask for more, or for "
                "none, are told it (3.2.2.3.14). From mosquitto 2.0.12 on, other such clients are "
                "refused. From 2.0.16 on, the default is no limit, unless RequireKeepAlive is set. "
                "0: no limit. Source: mosquitto 2.0, max_keepalive.",
                UintegerValue(65535),
                MakeUintegerAccessor(&MqttBroker::m_maxKeepAlive),
                MakeUintegerChecker<uint16_t>())
            .AddAttribute("RequireKeepAlive",
                          "Whether a MaxKeepAlive of 65535 is a limit from mosquitto 2.0.16 on, "
                          "too, so that every client needs a keep-alive.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttBroker::m_requireKeepAlive),
                          MakeBooleanChecker())
            .AddAttribute("MaxSessionExpiry",
                          "[s] that a session outlives its connection at most (3.2.2.3.2); "
                          "4294967295: as long as its client wants.",
                          UintegerValue(UINT32_MAX),
                          MakeUintegerAccessor(&MqttBroker::m_maxSessionExpiry),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("MaxQos",
                          "Highest QoS that the broker accepts and grants (MQTT 5.0, 3.2.2.3.4; "
                          "mosquitto's max_qos). A message with a higher QoS is refused.",
                          UintegerValue(2),
                          MakeUintegerAccessor(&MqttBroker::m_maxQos),
                          MakeUintegerChecker<uint8_t>(0, 2))
            .AddAttribute("RetainAvailable",
                          "Whether the broker accepts retained messages (MQTT 5.0, 3.2.2.3.5; "
                          "mosquitto's retain_available).",
                          BooleanValue(true),
                          MakeBooleanAccessor(&MqttBroker::m_retainAvailable),
                          MakeBooleanChecker())
            .AddAttribute("AllowAnonymous",
                          "Whether a client may connect without a user name, as mosquitto's "
                          "allow_anonymous.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&MqttBroker::m_allowAnonymous),
                          MakeBooleanChecker())
            .AddAttribute("AccessControl",
                          "Who may connect, write and read; null: everybody.",
                          PointerValue(),
                          MakePointerAccessor(&MqttBroker::m_access),
                          MakePointerChecker<MqttAccessControl>())
            .AddAttribute("RateLimits",
                          "The rates that each connection is allowed; null: any.",
                          PointerValue(),
                          MakePointerAccessor(&MqttBroker::m_rateLimits),
                          MakePointerChecker<MqttRateLimits>())
            .AddAttribute("SysInterval",
                          "How often the $SYS topics are published while somebody subscribes to "
                          "one; 0: only on subscription. Source: mosquitto 2.0, sys_interval.",
                          TimeValue(Seconds(10)),
                          MakeTimeAccessor(&MqttBroker::m_sysInterval),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("Persistence",
                          "Whether the broker saves retained messages and persistent sessions, "
                          "with their subscriptions and messages, to disk. The broker saves them "
                          "every mqtt.autosaveInterval, and when a fault of type stop shuts it "
                          "down. When it restarts, the broker restores the last saved state. "
                          "Source: mosquitto 2.0, persistence.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&MqttBroker::m_persistence),
                          MakeBooleanChecker())
            .AddAttribute("AutosaveInterval",
                          "Interval at which a broker with mqtt.persistence saves its state, "
                          "counted from the broker's start. As in mosquitto, the actual interval "
                          "is 1 s longer than this value. 0: the broker never saves while it runs. "
                          "Source: mosquitto 2.0, autosave_interval.",
                          TimeValue(Seconds(1800)),
                          MakeTimeAccessor(&MqttBroker::m_autosaveInterval),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("TimedSaves",
                          "Whether a broker with mqtt.persistence takes time to save and to load "
                          "its state. Like mosquitto, it serves no client meanwhile. With the "
                          "default disk, a save takes 0.44 ms, and 4 ms for each megabyte.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&MqttBroker::m_timedSaves),
                          MakeBooleanChecker())
            .AddAttribute("WebSocketStall",
                          "With mqtt.deviations, mosquitto 2.0.11 writes each further 4 KB of a "
                          "packet to a WebSocket client only when it next reads from any client, "
                          "or after this time. 0: it does not wait. Source: measured with Debian "
                          "12's build, whose poll has a timeout of 100 ms.",
                          TimeValue(MilliSeconds(101)),
                          MakeTimeAccessor(&MqttBroker::m_webSocketStall),
                          MakeTimeChecker(Time(0)))
            .AddTraceSource("Received",
                            "A PUBLISH has been read, its cost paid.",
                            MakeTraceSourceAccessor(&MqttBroker::m_receivedTrace),
                            "ns3::iotledger::MqttBroker::ReceivedTracedCallback")
            .AddTraceSource("Delivered",
                            "A PUBLISH has been handed to a subscriber's channel.",
                            MakeTraceSourceAccessor(&MqttBroker::m_deliveredTrace),
                            "ns3::iotledger::MqttBroker::DeliveredTracedCallback")
            .AddTraceSource("Dropped",
                            "A message is lost for a subscriber: its queue is full, the packet "
                            "too large for it, or the message has expired.",
                            MakeTraceSourceAccessor(&MqttBroker::m_droppedTrace),
                            "ns3::iotledger::MqttBroker::DroppedTracedCallback")
            .AddTraceSource("Connected",
                            "A CONNECT has been accepted.",
                            MakeTraceSourceAccessor(&MqttBroker::m_connectedTrace),
                            "ns3::iotledger::MqttBroker::ConnectedTracedCallback")
            .AddTraceSource("Refused",
                            "A CONNECT or a connection has been refused.",
                            MakeTraceSourceAccessor(&MqttBroker::m_refusedTrace),
                            "ns3::iotledger::MqttBroker::RefusedTracedCallback")
            .AddTraceSource("Subscribed",
                            "A subscription has been granted.",
                            MakeTraceSourceAccessor(&MqttBroker::m_subscribedTrace),
                            "ns3::iotledger::MqttBroker::SubscribedTracedCallback")
            .AddTraceSource("Disconnected",
                            "A client's connection has ended.",
                            MakeTraceSourceAccessor(&MqttBroker::m_disconnectedTrace),
                            "ns3::iotledger::MqttBroker::DisconnectedTracedCallback")
            .AddTraceSource("Malformed",
                            "A client broke the standard; its connection is ended.",
                            MakeTraceSourceAccessor(&MqttBroker::m_malformedTrace),
                            "ns3::iotledger::MqttBroker::MalformedTracedCallback")
            .AddTraceSource("Saved",
                            "A broker with Persistence has written its state to disk.",
                            MakeTraceSourceAccessor(&MqttBroker::m_savedTrace),
                            "ns3::iotledger::MqttBroker::SavedTracedCallback")
            .AddTraceSource("SubscriptionsLost",
                            "The broker has restarted without the persistent sessions of some "
                            "subscribers of QoS 1 or 2.",
                            MakeTraceSourceAccessor(&MqttBroker::m_subscriptionsLostTrace),
                            "ns3::iotledger::MqttBroker::SubscriptionsLostTracedCallback")
            .AddTraceSource("Restricted",
                            "Access control, the keep-alive limit or a rate limit has refused, "
                            "dropped or delayed a packet. The last argument is the topic, or the "
                            "user name of a CONNECT.",
                            MakeTraceSourceAccessor(&MqttBroker::m_restrictedTrace),
                            "ns3::iotledger::MqttBroker::RestrictedTracedCallback");
    return tid;
}

MqttBroker::MqttBroker()
    : m_sessions({[this](const MqttSession& session, MqttPublish will) {
                      if (MayWrite(session, will.topic))
                      {
                          const auto* testator = session.id != NO_MQTT_SLOT ? &session : nullptr;
                          m_dispatcher.PublishFor(session, MakeMessage(std::move(will), testator));
                      }
                  },
                  [this](MqttSession& session) { m_dispatcher.End(session); },
                  [this](bool hasExpired) {
                      m_statistics.clientsExpired += hasExpired ? 1 : 0;
                      m_dispatcher.Pump();
                  }}),
      m_dispatcher({m_sessions,
                    m_costs,
                    m_access,
                    m_retainAvailable,
                    m_redispatchShared,
                    m_statistics,
                    m_deliveredTrace,
                    m_droppedTrace,
                    m_restrictedTrace,
                    *this},
                   [this](const Inbound& inbound) {
                       Read(inbound);
                       if (m_persistence && m_limits.options.autosaveChanges > 0)
                       {
                           SaveAfterChanges(inbound.from);
                       }
                   })
{
    SetDisk(CreateObject<Disk>());
}

void
MqttBroker::SetTransport(Ptr<Transport> transport)
{
    m_transport = std::move(transport);
}

void
MqttBroker::AddListener(Ptr<Transport> transport, uint16_t port)
{
    m_listeners[port] = std::move(transport);
}

void
MqttBroker::SetStrand(Ptr<Strand> strand)
{
    m_strand = std::move(strand);
}

void
MqttBroker::SetDisk(Ptr<Disk> disk)
{
    m_disk = CreateObject<DiskAccount>(std::move(disk));
}

Ptr<DiskAccount>
MqttBroker::GetDisk() const
{
    return TakesTimeToSave() ? m_disk : nullptr;
}

void
MqttBroker::SetCosts(CostFunction read, CostFunction write)
{
    m_costs.readBytes = std::move(read);
    m_costs.writeBytes = std::move(write);
}

void
MqttBroker::SetCipherCost(CostFunction cipher)
{
    m_costs.cipher = std::move(cipher);
}

void
MqttBroker::SetAcceptCost(Time accept)
{
    m_costs.accept = accept;
}

void
MqttBroker::SetProfile(std::shared_ptr<const MqttBrokerProfile> profile)
{
    m_costs.profile = std::move(profile);
}

const MqttBrokerProfile&
MqttBroker::GetProfile() const
{
    return m_costs.GetProfile();
}

void
MqttBroker::SetObserver(MqttBrokerObserver* observer)
{
    m_dispatcher.GetRouter().SetObserver(observer);
}

void
MqttBroker::SubscribeLocally(const std::string& filter, LocalCallback callback)
{
    m_dispatcher.GetRouter().AddPlugIn(filter, std::move(callback));
}

uint32_t
MqttBroker::PublishLocally(const std::string& topic,
                           const SharedBytes& payload,
                           uint8_t qos,
                           const std::string& except,
                           const std::string& counted)
{
    return PublishLocally({topic, payload, qos}, except, counted);
}

uint32_t
MqttBroker::PublishLocally(MqttPublish publish,
                           const std::string& except,
                           const std::string& counted)
{
    NS_ASSERT_MSG(IsMqttTopicName(publish.topic), "not a topic name: " << publish.topic);
    if (m_hasCrashed)
    {
        return 0;
    }
    const auto message = std::make_shared<MqttMessage>(*MakeMessage(std::move(publish)));
    message->isOfPlugIn = true;
    const uint32_t count = m_dispatcher.Publish(message, MqttTopicTree::NOBODY, except, counted);
    m_dispatcher.Pump();
    return count;
}

void
MqttBroker::Crash()
{
    Exit(false);
}

void
MqttBroker::Shutdown(const std::function<void()>& exited)
{
    m_exited.push_back(exited);
    if (m_exited.size() > 1) // it is saving already
    {
        return;
    }
    const auto exit = [this] {
        const auto waiting = std::exchange(m_exited, {});
        Exit(true);
        for (const auto& notify : waiting)
        {
            notify();
        }
    };
    if (!m_isStarted || m_hasCrashed)
    {
        exit();
        return;
    }
    m_sessions.PublishWills();
    m_dispatcher.Flush();
    m_closing.clear();
    m_saveEvent.Cancel();
    m_persistence ? Save(exit) : exit();
}

void
MqttBroker::Exit(bool isOrderly)
{
    if (std::exchange(m_hasCrashed, true))
    {
        return;
    }
    if (m_isStarted)
    {
        Halt();
        m_transport->ForgetSessions();
    }
    m_connections.ForEach([this, isOrderly](const MqttConnection& connection) {
        if (isOrderly)
        {
            connection.channel->Close();
            m_closing.push_back(connection.channel);
        }
        else
        {
            connection.channel->Abort();
        }
        if (connection.session && !connection.bridge)
        {
            m_disconnectedTrace(connection.clientId, MqttSessionEnd::STOPPED);
        }
    });
    m_sessions.ForEach([this](const MqttSession& session) {
        if (session.expiry > 0 && session.isReceiver && !session.bridge)
        {
            m_formerSubscribers.push_back(session.clientId);
        }
    });
    m_dispatcher.GetRouter().Clear();
    m_sessions.Clear();
    m_connections.Clear();
    m_connectLimiter = {};
    m_connected = 0;
    m_uncounted = 0;
    m_statistics = {};
    m_sysTopics = {};
}

void
MqttBroker::Restart()
{
    if (std::exchange(m_hasCrashed, false) && m_isStarted)
    {
        Launch();
    }
}

void
MqttBroker::WhenLoaded(std::function<void()> task)
{
    m_loaded ? m_loaded->push_back(std::move(task)) : task();
}

uint32_t
MqttBroker::GetSessions() const
{
    return m_sessions.GetCount();
}

uint32_t
MqttBroker::GetConnectedClients() const
{
    return m_connected;
}

uint64_t
MqttBroker::GetMemory() const
{
    const auto& profile = m_costs.GetProfile();
    const MqttHeld retained = m_dispatcher.GetRouter().GetRetained().GetHeld(GetNow());
    const MqttHeld queued = m_sessions.GetQueued();
    const uint64_t connection = m_costs.profile ? profile.GetConnectionMemory() : m_connectionMemory;
    return m_connections.GetCount() * connection +
           profile.GetRetainedMemory(retained.messages, retained.bytes) +
           profile.GetQueuedMemory(queued.messages, queued.bytes);
}

Time
MqttBroker::GetInboxWait() const
{
    return m_dispatcher.GetWait();
}

void
MqttBroker::EraseDatabase()
{
    m_database = {};
    m_saving.reset();
}

Time
MqttBroker::GetOutboxWait() const
{
    return m_sessions.GetLongestWait();
}

Time
MqttBroker::GetRateLimitWait() const
{
    Time longest;
    m_connections.ForEach([&longest](const MqttConnection& connection) {
        longest = std::max(longest, connection.throttle ? connection.throttle->GetWait() : Time());
    });
    return longest;
}

MqttBrokerTotals
MqttBroker::GetTotals() const
{
    return m_dispatcher.GetTotals();
}

QueueTotals
MqttBroker::GetRateLimitTotals(MqttRestriction delay) const
{
    const auto totals = m_rateLimitTotals.find(delay);
    return totals == m_rateLimitTotals.end() ? QueueTotals() : totals->second;
}

Time
MqttBroker::GetRateLimitBusyTime() const
{
    Time longest;
    m_connections.ForEach([&longest](const MqttConnection& connection) {
        longest = std::max(longest, connection.throttle ? connection.throttle->GetBusyTime() : Time());
    });
    return longest;
}

QueueTotals
MqttBroker::GetAdmissions() const
{
    QueueTotals worst;
    m_connections.ForEach([&worst](const MqttConnection& connection) {
        if (connection.throttle && connection.throttle->GetAdmissions().drops > worst.drops)
        {
            worst = connection.throttle->GetAdmissions();
        }
    });
    return worst;
}

const MqttBrokerStatistics&
MqttBroker::GetStatistics() const
{
    return m_statistics;
}

void
MqttBroker::DoDispose()
{
    m_sysEvent.Cancel();
    m_saveEvent.Cancel();
    ++m_epoch;
    EraseDatabase();
    m_connections.ForEach([](const MqttConnection& connection) {
        connection.channel->SetReceivedCallback(nullptr);
        connection.channel->SetClosedCallback(nullptr);
    });
    m_dispatcher.Dispose();
    m_connections.Clear();
    m_sessions.Clear();
    m_transport = nullptr;
    m_listeners.clear();
    m_stall = nullptr;
    m_strand = nullptr;
    m_disk = nullptr;
    m_access = nullptr;
    m_rateLimits = nullptr;
    m_closing.clear();
    SetCosts(nullptr, nullptr);
    Application::DoDispose();
}

void
MqttBroker::StartApplication()
{
    NS_ABORT_MSG_IF(!m_transport, "MqttBroker: no transport is set");
    const auto release = MosquittoRelease::Parse(m_mosquitto, m_deviates);
    NS_ABORT_MSG_IF(!release,
                    "MqttBroker: Mosquitto is " << m_mosquitto << " instead of one from 2.0."
                                                << +MosquittoRelease::OLDEST << " to 2.0."
                                                << +MosquittoRelease::NEWEST);
    const bool limitsKeepAlive = m_requireKeepAlive || m_maxKeepAlive < UINT16_MAX ||
                                 !release->Has(MosquittoRelease::ALLOWS_ANY_KEEP_ALIVE);
    MqttServerLimits limits{
        m_maxQos,
        m_retainAvailable,
        m_maxPacketSize,
        m_receiveMaximum,
        m_maxTopicAlias,
        limitsKeepAlive ? m_maxKeepAlive : uint16_t{0},
        m_maxSessionExpiry,
        m_allowAnonymous,
        {m_maxInflight, m_maxQueued, m_maxQueuedBytes, release->Has(MosquittoRelease::KEEPS_WINDOW)},
        release->Has(MosquittoRelease::REFUSES_KEEP_ALIVE)};
    limits.release = *release;
    if (m_options)
    {
        limits.options = *m_options;
    }
    limits.outbox.deviates = m_deviates;
    limits.outbox.queuesQos0 = limits.options.queueQos0Messages;
    limits.outbox.inFlightBytes = limits.options.maxInflightBytes;
    if (m_rateLimits)
    {
        m_rateLimits->Restrict(limits);
    }
    m_sessions.SetLimits(limits);
    m_looksEach = release->Has(MosquittoRelease::ENDS_SILENCE_IN_TIME) ? Time(0) : Seconds(LOOK_SECONDS);
    if (release->IsDebians() && m_webSocketStall.IsStrictlyPositive())
    {
        m_stall = std::make_shared<MqttWebSocketStall>(m_webSocketStall);
    }
    m_costs.packet = m_packetCost;
    m_costs.delivery = m_deliveryCost;
    m_costs.connect = m_connectCost;
    m_costs.subscribe = m_subscribeCost;
    m_costs.adjustedDefault = nullptr;
    if (m_access && m_passwordCost.IsStrictlyPositive())
    {
        m_costs.password = [this](const SharedBytes& bytes) { return GetPasswordCost(bytes); };
    }
    if (const auto threads = m_dispatcher.Start(m_threads, m_strand); threads.size() > 1)
    {
        m_transport->SetThreads(threads);
    }
    m_isStarted = true;
    if (!m_hasCrashed)
    {
        Launch();
    }
}

void
MqttBroker::StopApplication()
{
    m_isStarted = false;
    Halt();
    m_connections.ForEach([this](MqttConnection& connection) {
        End(connection, MqttSessionEnd::STOPPED, MqttReasonCode::SERVER_SHUTTING_DOWN);
    });
    m_dispatcher.Clear(); // of what the sessions have handed over as they ended
}

void
MqttBroker::Launch()
{
    m_started = GetNow();
    m_database.Load(m_sessions, m_dispatcher.GetRouter());
    const auto isLost = [this](const std::string& client) { return !m_sessions.FindClient(client); };
    if (const auto lost = std::ranges::count_if(std::exchange(m_formerSubscribers, {}), isLost))
    {
        m_subscriptionsLostTrace(static_cast<uint32_t>(lost), m_persistence);
    }
    if (!TakesTimeToSave() || m_database.GetSize() == 0)
    {
        Listen();
        return;
    }
    m_dispatcher.SetPaused(true);
    m_loaded.emplace();
    const auto listen = WhileCurrent([this] {
        Listen();
        m_dispatcher.SetPaused(false);
        m_dispatcher.Pump();
        const auto tasks = std::exchange(m_loaded, std::nullopt);
        for (const auto& task : *tasks)
        {
            task();
        }
    });
    m_disk->Read(m_database.GetSize(), WhileCurrent([this, listen] {
        m_strand->Submit(m_database.GetLoadCost(), listen);
    }));
}

void
MqttBroker::Listen()
{
    IOT_LOG_INFO(MqttBroker, "listening on port " << m_port);
    PlanSave();
    const auto framing = std::make_shared<MqttFraming>();
    const auto listen = [&](const Ptr<Transport>& transport, uint16_t port) {
        const bool stalls = m_stall && DynamicCast<WebSocketTransport>(transport);
        transport->Listen(GetNode(), port, framing, [this, stalls](Ptr<MessageChannel> channel) {
            Accept(stalls ? m_stall->Wrap(channel) : channel);
        });
    };
    listen(m_transport, m_port);
    for (const auto& [port, transport] : m_listeners)
    {
        listen(transport, port);
    }
}

void
MqttBroker::Halt()
{
    IOT_LOG_INFO(MqttBroker, "stopped listening");
    m_transport->StopListening(GetNode(), m_port);
    for (const auto& [port, transport] : m_listeners)
    {
        transport->StopListening(GetNode(), port);
        transport->ForgetSessions();
    }
    m_sysEvent.Cancel();
    m_saveEvent.Cancel();
    ++m_epoch;
    m_saving.reset();
    m_loaded.reset();
    m_exited.clear();
    m_dispatcher.SetPaused(false);
    m_sessions.CancelEvents();
    m_connections.ForEach([](const MqttConnection& connection) {
        connection.channel->SetReceivedCallback(nullptr);
        connection.channel->SetClosedCallback(nullptr);
    });
    m_dispatcher.Clear();
}

void
MqttBroker::PlanSave()
{
    if (m_persistence && m_autosaveInterval.IsStrictlyPositive() &&
        m_limits.options.autosaveChanges == 0)
    {
        // Measured: mosquitto 2.0.11 with an autosave_interval of 3 saves every 4 s.
        m_saveEvent = Simulator::Schedule(m_autosaveInterval + Seconds(1), [this] {
            Save([this] { PlanSave(); });
        });
    }
}

void
MqttBroker::Save(const std::function<void()>& then)
{
    ++m_epoch;
    m_saving.emplace().Save(m_sessions, m_dispatcher.GetRouter());
    const auto finish = [this, then] {
        m_database = std::exchange(m_saving, std::nullopt).value_or(MqttDatabase());
        IOT_LOG_DEBUG(MqttBroker, "saved its state to disk");
        m_savedTrace();
        then();
    };
    if (!TakesTimeToSave())
    {
        finish();
        return;
    }
    m_dispatcher.SetPaused(true);
    const auto resume = WhileCurrent([this, finish] {
        m_dispatcher.SetPaused(false);
        finish();
        m_dispatcher.Pump();
    });
    const auto sync = WhileCurrent(
        [this, bytes = m_saving->GetSize(), resume] { m_disk->WriteAndSync(bytes, resume); });
    m_strand->Submit(m_saving->GetSaveCost(), sync);
}

bool
MqttBroker::TakesTimeToSave() const
{
    return m_persistence && m_timedSaves && m_strand;
}

std::function<void()>
MqttBroker::WhileCurrent(std::function<void()> task)
{
    return [this, epoch = m_epoch, task = std::move(task)] {
        if (epoch == m_epoch)
        {
            task();
        }
    };
}

void
MqttBroker::SaveAfterChanges(MqttSlotId from)
{
    const MqttConnection* connection = m_connections.Find(from);
    if (!connection)
    {
        return;
    }
    // mosquitto counts the changes once in each round, so a busy broker saves several at once.
    if (TakesTimeToSave() && !m_dispatcher.IsRoundOver(connection->loop))
    {
        return;
    }
    m_dispatcher.AfterDeliveries(*connection, std::make_shared<MqttMessage>(), [this] {
        if (!m_saving && m_sessions.TakeChanges(m_limits.options.autosaveChanges))
        {
            Save([] {});
        }
    });
}

void
MqttBroker::Accept(Ptr<MessageChannel> channel)
{
    IOT_LOG_DEBUG(MqttBroker,
                  "accepted a connection; " << m_connections.GetCount() << " others are open");
    if (m_maxConnections != 0 && m_connections.GetCount() >= uint64_t{m_maxConnections} + m_uncounted)
    {
        ++m_statistics.refused;
        m_refusedTrace("", MqttReasonCode::QUOTA_EXCEEDED);
        channel->Close();
        return;
    }
    AddConnection(channel, nullptr);
}

MqttConnection&
MqttBroker::AddConnection(Ptr<MessageChannel> channel, MqttBridgeSession* bridge)
{
    MqttConnection& connection = m_connections.Add();
    connection.bridge = bridge;
    m_uncounted += bridge ? 1 : 0;
    const MqttSlotId id = connection.id;
    connection.loop = m_accepted++ % m_dispatcher.GetLoops();
    connection.accepted = DirectSimulator::GetSteps();
    if (m_rateLimits && !bridge)
    {
        const auto throttle = CreateObject<MqttThrottle>(
            channel,
            *m_rateLimits,
            [this, &connection](MqttRestriction how) {
                m_restrictedTrace(connection.clientId, how, "");
            },
            m_rateLimitTotals);
        connection.throttle = PeekPointer(throttle);
        channel = throttle;
    }
    connection.channel = channel;
    channel->SetNoDelay(m_noDelay);
    channel->SetReceivedCallback([this, id](const SharedBytes& bytes) { TakePacket(id, bytes); });
    channel->SetClosedCallback(
        [this, id](MessageChannel::CloseReason reason) { TakeClosed(id, reason); });
    return connection;
}

void
MqttBroker::TakePacket(MqttSlotId from, const SharedBytes& bytes)
{
    MqttConnection* connection = m_connections.Find(from);
    Prefetch(connection);
    if (connection && !connection->hasEnded)
    {
        Prefetch(connection->session, 1); // its first line has the names
        ++m_statistics.packetsReceived;
        m_statistics.bytesReceived += bytes.GetSize();
        IOT_LOG_DEBUG(MqttBroker,
                      "packet of type " << (bytes[0] >> 4) << " and " << bytes.GetSize()
                                        << " B from " << connection->clientId);
        if (!connection->bridge)
        {
            NoteReceived(bytes);
        }
        m_dispatcher.Receive(*connection, {from, bytes, GetNow(), std::nullopt});
    }
}

void
MqttBroker::TakeClosed(MqttSlotId from, MessageChannel::CloseReason reason)
{
    MqttConnection* connection = m_connections.Find(from);
    if (!connection)
    {
        return;
    }
    connection->hasPeer = false;
    if (connection->hasEnded)
    {
        RemoveLater(*connection);
        return;
    }
    // Packets that came before are read first.
    m_dispatcher.Receive(*connection, {from, SharedBytes(), GetNow(), reason});
}

void
MqttBroker::RemoveLater(const MqttConnection& connection) // we may be in a callback of its channel
{
    Simulator::ScheduleNow([this, id = connection.id] { m_connections.Remove(id); });
}

void
MqttBroker::Read(const Inbound& inbound)
{
    MqttConnection* from = m_connections.Find(inbound.from);
    if (!from || from->hasEnded)
    {
        return;
    }
    if (inbound.closed == MessageChannel::CloseReason::MALFORMED)
    {
        HandleFault(
            *from,
            {MqttReasonCode::MALFORMED_PACKET, "bytes that cannot start a packet (2.1.1, 2.1.4)"});
        return;
    }
    if (inbound.closed)
    {
        End(*from, MqttSessionEnd::LOST);
        return;
    }
    MqttFault fault;
    const auto& limits = from->bridge ? from->bridge->GetLimits() : m_limits;
    auto packet = from->reader.Read(inbound.bytes, limits, fault);
    if (!packet)
    {
        HandleFault(*from, fault);
        return;
    }
    if (auto* publish = std::get_if<MqttPublish>(&*packet))
    {
        IOT_LOG_INFO(MqttBroker,
                     from->clientId << " published " << publish->payload.GetSize() << " B to "
                                    << publish->topic);
        MqttIntake(*this).Take(*from, *publish, inbound);
        return;
    }
    std::visit([this, from](auto& alternative) { Handle(*from, alternative); }, *packet);
}

void
MqttBroker::Transmit(MqttConnection& to, const MqttPacket& packet)
{
    if (to.IsCongested(m_limits))
    {
        return;
    }
    const SharedBytes bytes = MqttCodec::Encode(packet, to.reader.GetVersion());
    if (bytes.GetSize() <= to.maxPacketSize || to.bridge)
    {
        m_dispatcher.Send(to, bytes);
        return;
    }
    // Only a PUBLISH that must not be sent counts as sent (3.1.2.11.4). Without CONNACK, SUBACK or
    // UNSUBACK the client cannot go on; one that takes a CONNACK, of 5 B at least, takes all other
    // packets. Nothing comes before CONNACK [MQTT-3.2.0-1].
    const bool isConnack = std::holds_alternative<MqttConnack>(packet);
    HandleFault(to,
                {isConnack ? MqttReasonCode::SUCCESS : MqttReasonCode::PACKET_TOO_LARGE,
                 "it takes no packet as large as its answer [MQTT-3.1.2-24]"});
}

void
MqttBroker::HandleFault(MqttConnection& from, const MqttFault& fault)
{
    ++m_statistics.malformed;
    IOT_LOG_INFO(MqttBroker, from.clientId << " broke the protocol: " << fault.rule);
    m_malformedTrace(from.clientId, std::string(fault.rule));
    End(from, MqttSessionEnd::PROTOCOL_ERROR, fault.reasonCode);
}

MqttReasonCode
MqttBroker::Judge(const MqttConnect& connect)
{
    auto reason = JudgeMqttConnect(connect, m_limits, PeekPointer(m_access));
    std::optional<MqttRestriction> restriction;
    if (reason != MqttReasonCode::SUCCESS)
    {
        restriction = FindMqttRestriction(connect, m_limits, PeekPointer(m_access));
    }
    else if (m_rateLimits && !m_connectLimiter.Admit(connect.clientId, *m_rateLimits, GetNow()))
    {
        restriction = MqttRestriction::CONNECT_RATE;
        reason = GetMqttReasonCode(*restriction);
    }
    if (restriction && GetMqttReasonCode(*restriction) == reason) // else it broke an earlier rule
    {
        m_restrictedTrace(connect.clientId, *restriction, connect.userName.value_or(""));
    }
    return reason;
}

Time
MqttBroker::GetPasswordCost(const SharedBytes& bytes) const
{
    // mosquitto 2.0.11, src/security_default.c: the hash needs the salt of a known user.
    const auto packet = MqttCodec::Decode(bytes, MqttVersion::V3_1_1); // CONNECT names its version
    const auto* connect = packet ? std::get_if<MqttConnect>(&*packet) : nullptr;
    const bool isHashed =
        connect && connect->userName && connect->password && m_access->HasUser(*connect->userName);
    return isHashed ? m_passwordCost : Time();
}

void
MqttBroker::TakeOver(const MqttConnect& connect)
{
    MqttSession* session = m_sessions.FindClient(connect.clientId);
    if (session && session->expiry != 0 && session->hasListener &&
        m_limits.release.HasFaultBefore(MosquittoRelease::COUNTS_CONNECTIONS))
    {
        m_uncounted += session->connection ? 1 : 2; // as in End; it also closes the old socket
    }
    else if (session && !session->connection && session->hasListener && m_deviates &&
             m_limits.release.Has(MosquittoRelease::FORGETS_LISTENER))
    {
        ++m_uncounted; // src/persist_read.c gives a session its listener without counting it
    }
    if (session && session->connection)
    {
        session->isResumed = !connect.cleanStart;
        if (m_deviates && session->isResumed && session->expiry != 0)
        {
            session->will.reset(); // src/handle_connect.c, connect__on_authorised
        }
        End(*session->connection,
            MqttSessionEnd::TAKEN_OVER,
            m_limits.release.HasFaultBefore(MosquittoRelease::REPORTS_TAKEOVER)
                ? MqttReasonCode::SUCCESS
                : MqttReasonCode::SESSION_TAKEN_OVER);
    }
    else if (session) // its client is back in time, if with a clean start [MQTT-3.1.2-8]
    {
        session->willEvent.Cancel();
    }
}

void
MqttBroker::Resume(MqttConnection& connection)
{
    if (m_limits.release.DropsAboveQuota()) // its quota is the session's
    {
        const std::size_t held = connection.session->incoming.size();
        connection.unreleased = std::min<std::size_t>(held, m_limits.receiveMaximum);
    }
    if (connection.throttle && m_rateLimits->storedMessages > 0)
    {
        connection.session->outbox.HoldStored();
    }
    for (const uint16_t packetId : m_dispatcher.Resume(connection))
    {
        Transmit(connection, MqttPubrel{packetId});
    }
    m_dispatcher.SendBacklog(connection);
    SendStored(connection.id);
}

void
MqttBroker::SendStored(MqttSlotId to)
{
    const MqttConnection* connection = m_connections.Find(to);
    if (!connection || !connection->throttle || !connection->session ||
        !connection->session->outbox.HasStored())
    {
        return;
    }
    if (connection->throttle->AdmitStored())
    {
        m_dispatcher.SendStored(*connection);
    }
    constexpr double LONGEST = 1e8; // [s] so that the interval fits a Time
    Simulator::Schedule(Seconds(std::min(1 / m_rateLimits->storedMessages, LONGEST)), [this, to] {
        SendStored(to);
        m_dispatcher.Pump();
    });
}

bool
MqttBroker::Subscribe(const MqttSession& session,
                      const MqttSubscription& subscription,
                      uint8_t qos,
                      uint32_t identifier)
{
    if (MqttSysTopics::IsAbout(subscription.filter) && m_sysEvent.IsExpired() &&
        !(m_deviates && m_sysInterval.IsZero()))
    {
        PublishSysTopics(); // they are not updated while nobody subscribes
    }
    // A mount point without a final slash spoils a filter that begins with a wildcard.
    return IsMqttTopicFilter(subscription.filter) &&
           m_dispatcher.GetRouter().Subscribe(session, subscription, qos, identifier);
}

void
MqttBroker::StartKeepAlive(MqttConnection& connection, uint16_t keepAlive)
{
    connection.keepAlive.Stop();
    if (keepAlive == 0)
    {
        return;
    }
    connection.keepAlive.Start(
        MilliSeconds(1500) * keepAlive, // [MQTT-3.1.2-22]
        [&connection] { return connection.channel->GetLastReceived(); },
        [this, &connection] {
            End(connection, MqttSessionEnd::TIMED_OUT);
            m_dispatcher.Pump();
        },
        {m_started, m_looksEach});
}

void
MqttBroker::End(MqttConnection& connection, MqttSessionEnd end, MqttReasonCode reason)
{
    if (std::exchange(connection.hasEnded, true))
    {
        return;
    }
    connection.keepAlive.Stop();
    CloseChannel(connection, end, reason);
    MqttSession* session = std::exchange(connection.session, nullptr);
    if ((!session || session->expiry == 0) &&
        m_limits.release.HasFaultBefore(MosquittoRelease::COUNTS_CONNECTIONS))
    {
        ++m_uncounted; // mosquitto subtracts a connection again when it frees its memory
    }
    if (connection.bridge)
    {
        --m_uncounted;
        connection.bridge->HandleEnded(end);
    }
    else if (session)
    {
        session->connection = nullptr;
        session->outbox.SetHolding(false);
        while (session->outbox.HasStored()) // they count toward the queue's limits again
        {
            session->outbox.ReleaseStored();
        }
        --m_connected;
        if (end == MqttSessionEnd::STOPPED)
        {
            session->will.reset();
        }
        IOT_LOG_INFO(MqttBroker, connection.clientId << " disconnected");
        m_disconnectedTrace(connection.clientId, end);
        if (!session->isResumed)
        {
            m_dispatcher.Leave(*session);
        }
        session->hasListener = !m_limits.release.Has(MosquittoRelease::FORGETS_LISTENER);
        m_sessions.Leave(*session);
    }
    if (!connection.hasPeer)
    {
        RemoveLater(connection);
    }
}

void
MqttBroker::CloseChannel(MqttConnection& connection, MqttSessionEnd end, MqttReasonCode reason)
{
    if (!connection.hasPeer)
    {
        return;
    }
    if (IsFailure(reason) && connection.reader.IsOpen() && connection.IsV5())
    {
        Transmit(connection, MqttDisconnect{reason, {}});
    }
    if (end == MqttSessionEnd::TIMED_OUT)
    {
        connection.channel->Abort(); // the client would not answer a Close
        connection.hasPeer = false;
        return;
    }
    connection.channel->Close();
}

void
MqttBroker::Handle(MqttConnection& from, MqttConnect& connect)
{
    const MqttReasonCode reason = Judge(connect);
    if (connect.protocolLevel == static_cast<uint8_t>(MqttVersion::V5_0))
    {
        from.reader.Open(MqttVersion::V5_0);
    }
    if (reason != MqttReasonCode::SUCCESS)
    {
        ++m_statistics.refused;
        IOT_LOG_INFO(MqttBroker, "refused " << connect.clientId << ": " << Describe(reason));
        m_refusedTrace(connect.clientId, reason);
        const bool isForWill = reason == MqttReasonCode::QOS_NOT_SUPPORTED ||
                               reason == MqttReasonCode::RETAIN_NOT_SUPPORTED;
        if (!m_deviates || !isForWill || from.IsV5())
        {
            Transmit(from, MqttConnack{false, reason, {}});
        }
        End(from, MqttSessionEnd::REFUSED);
        constexpr auto KEEP_ALIVE = MqttRestriction::KEEP_ALIVE;
        if (m_deviates && reason == GetMqttReasonCode(KEEP_ALIVE) &&
            FindMqttRestriction(connect, m_limits, PeekPointer(m_access)) == KEEP_ALIVE)
        {
            // src/handle_connect.c checks the keep-alive only after it has stored the will.
            MqttSession refused;
            refused.id = NO_MQTT_SLOT;
            refused.clientId = connect.clientId;
            refused.userName = connect.userName.value_or("");
            refused.will = std::move(connect.will);
            m_sessions.PublishWill(refused);
        }
        return;
    }
    from.reader.Open(static_cast<MqttVersion>(connect.protocolLevel));
    using Id = MqttPropertyId;
    from.maxPacketSize = connect.properties.GetNumber(Id::MAXIMUM_PACKET_SIZE, UINT32_MAX);
    from.isBridge = connect.isBridge;
    from.clientId = connect.clientId;
    if (m_limits.options.useUsernameAsClientId)
    {
        connect.clientId = *connect.userName;
    }
    TakeOver(connect);
    bool isPresent = false;
    MqttSession& session = m_sessions.Open(connect, m_limits, isPresent);
    session.connection = &from;
    from.session = &session;
    if (from.clientId.empty())
    {
        from.clientId = session.clientId;
    }
    if (!connect.cleanStart)
    {
        m_sessions.NoteChange();
    }
    if (auto* observer = m_dispatcher.GetRouter().GetObserver())
    {
        observer->HandleOpened(session);
    }
    m_statistics.clientsMaximum = std::max(m_statistics.clientsMaximum, ++m_connected);
    StartKeepAlive(from, GetMqttKeepAlive(connect, m_limits));
    Transmit(from, AcceptMqttConnect(connect, m_limits, session.clientId, isPresent));
    if (from.hasEnded)
    {
        return;
    }
    IOT_LOG_INFO(MqttBroker, session.clientId << " connected");
    m_connectedTrace(from.clientId);
    Resume(from);
    m_dispatcher.TakeKept(session);
}

void
MqttBroker::Handle(MqttConnection& from, MqttPuback& puback)
{
    if (!from.session->outbox.HandlePuback(puback.packetId))
    {
        HandleFault(from, WRONG_ACKNOWLEDGEMENT);
        return;
    }
    m_sessions.NoteChange();
    m_dispatcher.SendNext(from);
}

void
MqttBroker::Handle(MqttConnection& from, MqttPubrec& pubrec)
{
    const bool isRefusal = IsFailure(pubrec.reasonCode);
    const bool isKnown = from.session->outbox.IsInFlight(pubrec.packetId);
    if (!from.session->outbox.HandlePubrec(pubrec.packetId, isRefusal))
    {
        HandleFault(from, WRONG_ACKNOWLEDGEMENT);
        return;
    }
    if (!isRefusal) // 4.3.3
    {
        Transmit(
            from,
            MqttPubrel{pubrec.packetId, isKnown ? MqttReasonCode::SUCCESS : UNKNOWN_PACKET_ID, {}});
    }
    m_dispatcher.SendNext(from);
}

void
MqttBroker::Handle(MqttConnection& from, MqttPubrel& pubrel)
{
    MqttIntake(*this).Release(from, pubrel);
}

void
MqttBroker::Handle(MqttConnection& from, MqttPubcomp& pubcomp)
{
    if (!from.session->outbox.HandlePubcomp(pubcomp.packetId))
    {
        HandleFault(from, WRONG_ACKNOWLEDGEMENT);
        return;
    }
    m_sessions.NoteChange();
    m_dispatcher.SendNext(from);
}

void
MqttBroker::Handle(MqttConnection& from, MqttSubscribe& subscribe)
{
    const uint32_t identifier =
        subscribe.properties.GetNumber(MqttPropertyId::SUBSCRIPTION_IDENTIFIER, 0);
    MqttSuback suback{subscribe.packetId, {}, {}};
    std::vector<bool> isNew;
    for (auto& subscription : subscribe.subscriptions)
    {
        if (from.isBridge)
        {
            subscription.noLocal = !IsMarkedAsShared(subscription.filter); // [MQTT-3.8.3-4]
            subscription.retainAsPublished = true;
        }
        const uint8_t qos = std::min(subscription.qos, m_limits.maxQos);
        suback.reasonCodes.push_back(static_cast<MqttReasonCode>(qos));
        isNew.push_back(Subscribe(*from.session, subscription, qos, identifier));
    }
    m_sessions.NoteChange();
    Transmit(from, suback);
    if (from.hasEnded)
    {
        return;
    }
    for (std::size_t i = 0; i < subscribe.subscriptions.size(); ++i)
    {
        const auto& subscription = subscribe.subscriptions[i];
        const auto handling = subscription.retainHandling;
        if (handling == MqttRetainHandling::SEND ||
            (handling == MqttRetainHandling::SEND_IF_NEW && isNew[i]))
        {
            m_dispatcher.GetRouter().SendRetained(*from.session,
                                                  subscription.filter,
                                                  static_cast<uint8_t>(suback.reasonCodes[i]),
                                                  identifier);
        }
    }
    if (m_deviates) // the retained messages count against the limits all at once
    {
        m_dispatcher.Hold(from, [this](MqttConnection& to) { m_dispatcher.SendNext(to); });
    }
    m_dispatcher.TakeKept(*from.session);
    for (const auto& subscription : subscribe.subscriptions)
    {
        IOT_LOG_INFO(MqttBroker, from.clientId << " subscribed to " << subscription.filter);
        m_subscribedTrace(from.clientId, subscription.filter);
    }
}

void
MqttBroker::Handle(MqttConnection& from, MqttUnsubscribe& unsubscribe)
{
    MqttUnsuback unsuback{unsubscribe.packetId, {}, {}};
    for (const auto& filter : unsubscribe.filters)
    {
        const bool existed = m_dispatcher.GetRouter().Unsubscribe(*from.session, filter);
        unsuback.reasonCodes.push_back(existed ? MqttReasonCode::SUCCESS
                                               : MqttReasonCode::NO_SUBSCRIPTION_EXISTED);
    }
    m_sessions.NoteChange();
    Transmit(from, unsuback);
}

void
MqttBroker::Handle(MqttConnection& from, MqttPingreq& /* pingreq */)
{
    Transmit(from, MqttPingresp());
}

void
MqttBroker::Handle(MqttConnection& from, MqttDisconnect& disconnect)
{
    MqttSession& session = *from.session;
    const uint32_t expiry =
        disconnect.properties.GetNumber(MqttPropertyId::SESSION_EXPIRY_INTERVAL, session.expiry);
    if (session.expiry == 0 && expiry != 0) // 3.14.2.2.2
    {
        HandleFault(from,
                    {MqttReasonCode::PROTOCOL_ERROR,
                     "a Session Expiry Interval after one of 0 (3.14.2.2.2)"});
        return;
    }
    session.expiry = std::min(expiry, m_limits.maxSessionExpiry);
    if (disconnect.reasonCode == MqttReasonCode::NORMAL_DISCONNECTION ||
        (m_deviates && IsFailure(disconnect.reasonCode))) // src/handle_disconnect.c
    {
        session.will.reset(); // [MQTT-3.1.2-10]
    }
    End(from, MqttSessionEnd::DISCONNECTED);
}

MqttMessagePtr
MqttBroker::MakeMessage(MqttPublish&& publish, const MqttSession* testator) const
{
    if (auto* observer = m_dispatcher.GetRouter().GetObserver(); observer && !publish.copy)
    {
        publish.copy = observer->HandleCreated(testator && testator->bridge ? nullptr : testator, publish);
    }
    publish.dup = false; // [MQTT-3.3.1-3]
    publish.packetId = 0;
    return std::make_shared<const MqttMessage>(MqttMessage{std::move(publish), GetNow()});
}

bool
MqttBroker::MayWrite(const MqttSession& session, const std::string& topic) const
{
    if (session.bridge)
    {
        return true;
    }
    // As in mosquitto, a bridge may say there whether it is connected.
    const bool isReserved =
        (topic.starts_with("$SYS") && !MqttTopicMatches("$SYS/broker/connection/+/state", topic)) ||
        IsMarkedAsShared(topic);
    if (m_access && !m_access->MayWrite(session.clientId, session.userName, topic))
    {
        m_restrictedTrace(session.clientId, MqttRestriction::WRITE_DENIED, topic);
        return false;
    }
    return !isReserved;
}

void
MqttBroker::PublishSysTopics()
{
    const auto& subscriptions = m_dispatcher.GetRouter().GetSubscriptions();
    const MqttHeld retained = m_dispatcher.GetRouter().GetRetained().GetHeld(GetNow());
    const MqttBrokerStatistics::State state{GetNow() - m_started,
                                            m_connected,
                                            m_sessions.GetCount(),
                                            subscriptions.GetCount(),
                                            subscriptions.GetSharedCount(),
                                            retained.messages,
                                            retained.bytes};
    for (auto& change : m_sysTopics.TakeChanges(m_statistics.Describe(state)))
    {
        change.qos = m_deviates ? 2 : 0; // src/sys_tree.c, whose timer also takes 1 s more
        m_dispatcher.Publish(MakeMessage(std::move(change)), MqttTopicTree::NOBODY);
    }
    if (m_sysInterval.IsZero())
    {
        return;
    }
    m_sysEvent = Simulator::Schedule(m_sysInterval + Seconds(m_deviates ? 1 : 0), [this] {
        if (HasSysSubscribers())
        {
            PublishSysTopics();
            m_dispatcher.Pump();
        }
    });
}

bool
MqttBroker::HasSysSubscribers() const
{
    const auto topics = m_statistics.Describe({});
    return std::any_of(topics.begin(), topics.end(), [&](const auto& topic) {
        return m_dispatcher.GetRouter().GetSubscriptions().IsWanted(topic.first);
    });
}

} // namespace iotledger
} // namespace ns3
