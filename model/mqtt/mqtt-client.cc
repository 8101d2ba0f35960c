/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-client.h"

#include "ns3/abort.h"
#include "ns3/boolean.h"
#include "ns3/integer.h"
#include "ns3/object-factory.h"
#include "ns3/cause-code.h"
#include "ns3/cause-observer.h"
#include "ns3/class-log.h"
#include "ns3/direct-simulator.h"
#include "ns3/mqtt-bridge-connection.h"
#include "ns3/mqtt-codec.h"
#include "ns3/mqtt-framing.h"
#include "ns3/mqtt-string.h"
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

IOT_LOG_COMPONENT_DEFINE(MqttClient);

namespace
{

/// A connection that has lasted this long resets the reconnect delay: aws-c-mqtt, mqtt5_utils.h,
/// AWS_MQTT5_CLIENT_DEFAULT_MIN_CONNECTED_TIME_TO_RESET_RECONNECT_DELAY_MS.
constexpr int64_t STABLE_SECONDS = 30;

/// @return whether a server that gives @p code may accept a later attempt.
bool
IsPassing(MqttReasonCode code)
{
    return code == MqttReasonCode::SERVER_UNAVAILABLE || code == MqttReasonCode::SERVER_BUSY ||
           code == MqttReasonCode::CONNECTION_RATE_EXCEEDED;
}

} // namespace

NS_OBJECT_ENSURE_REGISTERED(MqttClient);

TypeId
MqttClient::GetTypeId()
{
    static TypeId tid = AddTraces(AddVersion5(
        AddConnection(AddTxAndRx(TypeId("ns3::iotledger::MqttClient").SetParent<Application>())
                          .SetGroupName("IotLedger")
                          .AddConstructor<MqttClient>())));
    return tid;
}

MqttClient::MqttClient(const MqttClient& model)
    : Application(model),
      Crashable(model),
      MqttClientAttributes(model),
      MessageTraces()
{
}

void
MqttClient::SetClientId(std::string clientId)
{
    m_clientId = std::move(clientId);
}

void
MqttClient::SetRemote(const Address& remote)
{
    m_remote = remote;
}

void
MqttClient::KeepSession()
{
    m_cleanStart = false;
    m_sessionExpiryInterval = Seconds(UINT32_MAX);
}

void
MqttClient::SetTransport(Ptr<Transport> transport)
{
    m_transport = std::move(transport);
}

void
MqttClient::SetStrand(Ptr<Strand> strand)
{
    m_link.SetStrand(std::move(strand));
}

void
MqttClient::SetCosts(CostFunction read, CostFunction write)
{
    m_link.SetCosts(std::move(read), std::move(write));
}

void
MqttClient::SetWill(MqttWill will)
{
    NS_ABORT_MSG_IF(!IsMqttTopicName(will.topic) || will.qos > 2,
                    "MqttClient " << m_clientId << ": a will of topic '" << will.topic
                                  << "' and QoS " << +will.qos);
    auto& own = GetExtras().will;
    const bool isSame = own && own->topic == will.topic && own->message == will.message &&
                        own->qos == will.qos && own->retain == will.retain;
    m_extras->hasNewWill = m_extras->hasNewWill || !isSame;
    own = std::move(will);
}

void
MqttClient::ClearWill()
{
    if (m_extras && m_extras->will)
    {
        m_extras->will.reset();
        m_extras->hasNewWill = true;
    }
}

bool
MqttClient::HasNewWill() const
{
    return m_extras && m_extras->hasNewWill;
}

void
MqttClient::SetManualAck(bool isManual)
{
    if (isManual != HasManualAck())
    {
        GetExtras().hasManualAck = isManual;
    }
}

bool
MqttClient::HasManualAck() const
{
    return m_extras && m_extras->hasManualAck;
}

void
MqttClient::Acknowledge(uint16_t packetId, uint8_t qos)
{
    if (HasManualAck() && IsConnected() && qos > 0)
    {
        m_link.SendPaid(qos == 1 ? Encode(MqttPuback{packetId}) : Encode(MqttPubcomp{packetId}));
    }
}

void
MqttClient::DiscardSession()
{
    m_session.ReportUnfinished(MqttCopy::Step::FORGOTTEN);
    DiscardUnreleased();
    m_session = {};
    m_session.SetUsesTopicAliases(m_usesTopicAliases);
    m_session.SetSendMaximum(m_sendMaximum);
}

void
MqttClient::SetConnectProperties(MqttProperties properties)
{
    GetExtras().properties = std::move(properties);
}

void
MqttClient::SetReconnectDelays(std::function<Time(Time)> next)
{
    GetExtras().nextDelay = std::move(next);
}

void
MqttClient::SetObserver(MqttClientObserver* observer)
{
    m_observer = observer;
}

MqttClientObserver*
MqttClient::GetObserver() const
{
    return m_observer;
}

int64_t
MqttClient::AssignJitterStream(int64_t stream)
{
    m_jitterStream = stream;
    if (m_extras)
    {
        m_extras->jitter = nullptr;
    }
    return 1;
}

int64_t
MqttClient::AssignStreams(int64_t stream)
{
    return AssignJitterStream(stream);
}

void
MqttClient::SetCallbacks(ConnectedCallback connected,
                         PublishCallback published,
                         ClosedCallback closed)
{
    m_connectedCallback = std::move(connected);
    m_publishCallback = std::move(published);
    m_closedCallback = std::move(closed);
}

void
MqttClient::Subscribe(const std::vector<MqttSubscription>& filters, SubscribedCallback done)
{
    Subscribe(MqttSubscribe{0, filters}, [done = std::move(done)](const MqttSuback& suback) {
        const auto& codes = suback.reasonCodes;
        if (done && std::none_of(codes.begin(), codes.end(), IsFailure))
        {
            done();
        }
    });
}

void
MqttClient::Subscribe(MqttSubscribe subscribe, SubackCallback answered)
{
    if (m_state < State::LEAVING)
    {
        m_session.Subscribe(std::move(subscribe),
                            [answered = std::move(answered)](const MqttPacket& answer) {
                                const auto* suback = std::get_if<MqttSuback>(&answer);
                                if (suback && answered)
                                {
                                    answered(*suback);
                                }
                            });
        SendWaiting();
    }
}

void
MqttClient::Unsubscribe(MqttUnsubscribe unsubscribe, UnsubackCallback answered)
{
    if (m_state < State::LEAVING)
    {
        m_session.Unsubscribe(std::move(unsubscribe),
                              [answered = std::move(answered)](const MqttPacket& answer) {
                                  const auto* unsuback = std::get_if<MqttUnsuback>(&answer);
                                  if (unsuback && answered)
                                  {
                                      answered(*unsuback);
                                  }
                              });
        SendWaiting();
    }
}

void
MqttClient::Publish(const std::string& topic,
                    const SharedBytes& payload,
                    uint8_t qos,
                    std::function<void()> sent)
{
    Publish(MqttPublish{topic, payload, qos}, std::move(sent));
}

void
MqttClient::Publish(MqttPublish publish,
                    std::function<void()> sent,
                    AcknowledgedCallback acknowledged)
{
    m_link.PrefetchForSend();
    if (auto* causes = CauseObserver::Get())
    {
        causes->Begin(GetNode()->GetId(), publish.topic);
    }
    publish.copy = m_observer ? m_observer->HandlePublished(publish, IsConnected()) : nullptr;
    if (m_state >= State::LEAVING)
    {
        return;
    }
    MqttClientSession::Answered answered;
    if (acknowledged)
    {
        answered = [acknowledged = std::move(acknowledged)](const MqttPacket& answer) {
            if (const auto* pubrec = std::get_if<MqttPubrec>(&answer))
            {
                acknowledged(pubrec->reasonCode, pubrec->properties);
            }
            else if (const auto* pubcomp = std::get_if<MqttPubcomp>(&answer))
            {
                // Its only other code answers a repeated PUBREL, and is no error (3.7.2.1).
                acknowledged(MqttReasonCode::SUCCESS, pubcomp->properties);
            }
            else if (const auto* puback = std::get_if<MqttPuback>(&answer))
            {
                acknowledged(puback->reasonCode, puback->properties);
            }
        };
    }
    IOT_LOG_INFO(MqttClient,
                 m_clientId << " published " << publish.payload.GetSize() << " B to "
                            << publish.topic << " at QoS " << +publish.qos);
    m_session.Publish(std::move(publish), std::move(sent), std::move(answered), GetNow());
    SendWaiting();
    if (m_isCutOff)
    {
        DropLost();
    }
}

void
MqttClient::Disconnect(MqttDisconnect disconnect)
{
    const auto leave = [this] {
        m_link.Close();
        End(MessageChannel::CloseReason::CLOSED, false);
    };
    if (m_state == State::CONNECTED)
    {
        m_state = State::LEAVING;
        m_link.SendHeldAcks();
        m_link.Send(Encode(std::move(disconnect)), leave);
    }
    else if (m_state != State::IDLE && m_state != State::LEAVING && m_state != State::CLOSED)
    {
        leave();
    }
}

void
MqttClient::SetConnectsAtStart(bool connects)
{
    GetExtras().connectsAtStart = connects;
}

void
MqttClient::Suspend(Time limit, std::function<void()> done)
{
    auto& extras = GetExtras();
    extras.suspended = std::move(done);
    if (m_state == State::IDLE || m_state >= State::SUSPENDED)
    {
        BecomeSuspended(); // there is no connection to end
        return;
    }
    extras.wantsSuspension = true;
    extras.suspension.Set(limit, [this] {
        if (m_state != State::CUT_OFF && m_state != State::SUSPENDING)
        {
            ReportLoss(m_state == State::CONNECTED ? CauseCode::OFFLINE_UNDELIVERED
                                                   : CauseCode::OFFLINE_UNCONNECTED);
        }
        const bool hasLeft = std::exchange(m_state, State::SUSPENDING) == State::SUSPENDING;
        m_link.Abort();
        End(MessageChannel::CloseReason::TIMED_OUT);
        if (!hasLeft)
        {
            DropLost();
        }
    });
    Settle();
}

void
MqttClient::Resume()
{
    if (m_state == State::CLOSED && m_isStarted) // it has given up, and begins a new session
    {
        Launch();
    }
    if (m_state == State::SUSPENDING)
    {
        m_link.Close();
        End(MessageChannel::CloseReason::CLOSED);
    }
    CancelSuspension();
    if (m_state == State::SUSPENDED)
    {
        m_nextDelay = m_reconnectDelay;
        Connect();
    }
}

bool
MqttClient::IsSuspended() const
{
    return m_state == State::SUSPENDED;
}

void
MqttClient::Settle()
{
    if (!m_extras || (!m_extras->radio && !m_extras->wantsSuspension))
    {
        return;
    }
    const bool isDone = m_session.GetWaiting() + m_session.GetInFlight() == 0;
    if (isDone && m_extras->wantsSuspension && m_state == State::CONNECTED)
    {
        m_state = State::SUSPENDING;
        m_session.Close();
        m_keepAliveTimer.Stop();
        m_link.SendHeldAcks();
        m_link.Send(Encode(MqttDisconnect()), [this] { m_link.Shutdown(); });
    }
    else if (isDone && m_extras->wantsSuspension && m_state < State::SUSPENDING)
    {
        m_state = State::SUSPENDING;
        m_link.Abort();
        End(MessageChannel::CloseReason::CLOSED);
    }
    if (m_extras->radio)
    {
        m_extras->radio->ExpectData(m_state == State::CONNECTING || m_state == State::SUSPENDING ||
                                    (m_state == State::CONNECTED && (!isDone || m_isPinging)));
    }
}

void
MqttClient::BecomeSuspended()
{
    m_extras->wantsSuspension = false;
    m_extras->suspension.Set(Time(), [this] {
        if (const auto done = std::exchange(m_extras->suspended, nullptr))
        {
            done();
        }
    });
}

void
MqttClient::CancelSuspension()
{
    if (m_extras)
    {
        m_extras->wantsSuspension = false;
        m_extras->suspended = nullptr;
        m_extras->suspension.Cancel();
    }
}

void
MqttClient::Crash()
{
    const State before = std::exchange(m_state, State::CRASHED);
    if (before == State::CRASHED)
    {
        return;
    }
    m_keepAliveTimer.Stop();
    m_reconnection.Cancel();
    CancelSuspension();
    m_link.Abort();
    if (m_observer)
    {
        m_observer->HandleClosed();
    }
    if (m_transport)
    {
        m_transport->ForgetSessions();
    }
    m_session.ReportUnfinished(MqttCopy::Step::FORGOTTEN);
    DiscardUnreleased();
    m_session = {};
    m_connack = {};
    m_hasSession = false;
    m_isCutOff = false;
    if (std::exchange(m_isIdAssigned, false))
    {
        m_clientId.clear();
    }
    if (const auto closed = m_closedCallback; closed && before != State::IDLE && before != State::SUSPENDED)
    {
        closed(MessageChannel::CloseReason::RESET);
    }
}

void
MqttClient::Restart()
{
    if (m_state != State::CRASHED)
    {
        return;
    }
    m_state = State::IDLE;
    if (m_isStarted)
    {
        Launch();
    }
}

bool
MqttClient::IsConnected() const
{
    return m_state == State::CONNECTED;
}

const MqttConnack&
MqttClient::GetConnack() const
{
    return m_connack;
}

std::size_t
MqttClient::GetWaiting() const
{
    const auto* outbox = GetBridge() ? GetBridge()->FindOutbox() : nullptr;
    return m_session.GetWaiting() + (outbox ? outbox->GetQueued(GetNow()).messages : 0);
}

Time
MqttClient::GetWindowWait() const
{
    const Time now = GetNow();
    const auto* outbox = GetBridge() && IsConnected() ? GetBridge()->FindOutbox() : nullptr;
    return std::min(outbox ? outbox->GetWait(now) : m_session.GetWindowWait(now), now - m_connectedAt);
}

const QueueTotals&
MqttClient::GetWindowTotals() const
{
    return *m_windowTotals;
}

const MqttClient::ConnectionWaits&
MqttClient::GetConnectionWaits() const
{
    return m_absence->waits;
}

std::size_t
MqttClient::GetInFlight() const
{
    const auto* outbox = GetBridge() ? GetBridge()->FindOutbox() : nullptr;
    return m_session.GetInFlight() + (outbox ? outbox->GetInFlight() : 0);
}

void
MqttClient::DoDispose()
{
    m_keepAliveTimer.Stop();
    m_reconnection.Cancel();
    CancelSuspension();
    if (m_extras)
    {
        m_extras->radio = nullptr; // it holds the node
    }
    SetCallbacks(nullptr, nullptr, nullptr);
    m_link.Release();
    m_session = {};
    m_transport = nullptr;
    Application::DoDispose();
}

void
MqttClient::StartApplication()
{
    NS_ABORT_MSG_IF(!m_transport, "MqttClient " << m_clientId << ": no transport is set");
    NS_ABORT_MSG_IF(m_version == 4 && m_userName.empty() && !m_password.empty(),
                    "MqttClient " << m_clientId << ": Password without UserName is for "
                                  << "ProtocolVersion 5 [MQTT 3.1.1: MQTT-3.1.2-22]");
    m_isStarted = true;
    if (const auto radio = GetNode()->GetObject<Radio>())
    {
        GetExtras().radio = radio;
    }
    if (m_state != State::CRASHED)
    {
        Launch();
    }
}

void
MqttClient::Launch()
{
    m_link.SetTraces(this);
    m_session.SetUsesTopicAliases(m_usesTopicAliases);
    m_session.SetSendMaximum(m_sendMaximum);
    m_state = State::SUSPENDED;
    if (auto* bridge = GetBridge())
    {
        bridge->Launch();
    }
    else if (!m_extras || m_extras->connectsAtStart)
    {
        Resume();
    }
}

void
MqttClient::StopApplication()
{
    IOT_LOG_INFO(MqttClient, m_clientId << " stopped");
    m_isStarted = false;
    CancelSuspension();
    SetCallbacks(nullptr, nullptr, nullptr);
    if (m_state == State::CONNECTED)
    {
        m_link.SendHeldAcks();
        m_link.SendPaid(Encode(MqttDisconnect()));
    }
    m_link.Close();
    End(MessageChannel::CloseReason::CLOSED, false);
}

TypeId
MqttClient::AddConnection(TypeId tid)
{
    return tid
        .AddAttribute("ProtocolVersion",
                      "Protocol level that clients send in CONNECT (MQTT 5.0, 3.1.2.2): 4 is MQTT "
                      "3.1.1, and 5 is MQTT 5.0.",
                      UintegerValue(4),
                      MakeUintegerAccessor(&MqttClient::m_version),
                      MakeUintegerChecker<uint8_t>(4, 5))
        .AddAttribute("ClientId",
                      "The client identifier (MQTT 5.0, 3.1.3.1); empty: the server makes one up.",
                      StringValue(),
                      MakeStringAccessor(&MqttClient::m_clientId),
                      MakeStringChecker())
        .AddAttribute("Remote",
                      "Address and port of the server.",
                      AddressValue(),
                      MakeAddressAccessor(&MqttClient::m_remote),
                      MakeAddressChecker())
        .AddAttribute(
            "NoDelay",
            "true: MQTT clients and brokers send small messages immediately (TCP_NODELAY). false: "
            "Nagle's algorithm delays a small message until the previous data is acknowledged. "
            "The default is that of mosquitto, libmosquitto and Paho.",
            BooleanValue(false),
            MakeBooleanAccessor(&MqttClient::m_noDelay),
            MakeBooleanChecker())
        .AddAttribute("AckFirst",
                      "false: a client sends the PUBACK or PUBCOMP of a message after its program "
                      "has handled the message and published any answer, as Paho does. true: it "
                      "sends them first, as libmosquitto does. With Nagle's algorithm, the answer "
                      "then waits for TCP to acknowledge them.",
                      BooleanValue(false),
                      MakeBooleanAccessor(&MqttClient::m_acksFirst),
                      MakeBooleanChecker())
        .AddAttribute("UserName",
                      "The user name (MQTT 5.0, 3.1.3.5); empty: none.",
                      StringValue(),
                      MakeStringAccessor(&MqttClient::m_userName),
                      MakeStringChecker())
        .AddAttribute(
            "Password",
            "The password (MQTT 5.0, 3.1.3.6); empty: none. MQTT 3.1.1 also needs a UserName.",
            StringValue(),
            MakeStringAccessor(&MqttClient::m_password),
            MakeStringChecker())
        .AddAttribute("CleanStart",
                      "Whether the first connection starts a new session (MQTT 5.0, 3.1.2.4); in "
                      "MQTT 3.1.1 (Clean Session) also whether sessions end with their connection.",
                      BooleanValue(true),
                      MakeBooleanAccessor(&MqttClient::m_cleanStart),
                      MakeBooleanChecker())
        .AddAttribute(
            "KeepAlive",
            "Keep-alive interval (MQTT 5.0, 3.1.2.10). A client sends PINGREQ when it has sent "
            "nothing, or received nothing, for this long. The interval is also the timeout for "
            "PINGRESP, for CONNACK and for responses in the TLS handshake; when it expires, the "
            "client closes the connection. The CONNECT packet carries the interval rounded up to "
            "whole seconds. If the broker sends the MQTT 5 property Server Keep Alive, that value "
            "overrides this key. 0: no keep-alive. The default is that of mosquitto_sub 2.0.11.",
            TimeValue(Seconds(60)),
            MakeTimeAccessor(&MqttClient::m_keepAlive),
            MakeTimeChecker(Time(0), Seconds(UINT16_MAX)))
        .AddAttribute("ConnectTimeout",
                      "Timeout for establishing the TCP connection to the broker. When it expires, "
                      "the client retries as it does after a lost connection. 0: the client waits "
                      "until TCP itself times out. The default is that of paho.mqtt.python 1.6.1 "
                      "(client.py, _connect_timeout).",
                      TimeValue(Seconds(5)),
                      MakeTimeAccessor(&MqttClient::m_connectTimeout),
                      MakeTimeChecker(Time(0)))
        .AddAttribute("SendMaximum",
                      "Maximum number of QoS 1 and 2 messages that a client has in flight; "
                      "additional messages are queued. If the broker's Receive Maximum (MQTT 5) is "
                      "lower, the lower limit applies. The default is that of mosquitto_pub 2.0.11 "
                      "(MOSQ_OPT_SEND_MAXIMUM) and paho.mqtt.python 1.6.1.",
                      UintegerValue(20),
                      MakeUintegerAccessor(&MqttClient::m_sendMaximum),
                      MakeUintegerChecker<uint16_t>(1))
        .AddAttribute("ReconnectDelay",
                      "Initial delay before a client reconnects. The delay doubles with each "
                      "attempt, up to mqtt.maxReconnectDelay, and is reset once a connection has "
                      "been up for 30 s. 0: the client does not reconnect. A client does not "
                      "reconnect automatically after an MQTT 5 DISCONNECT that reports a session "
                      "takeover, or after a CONNACK that refuses it (except for an unavailable or "
                      "busy server, or an exceeded connection rate). The default delays are from "
                      "paho.mqtt.python 1.6 (client.py, reconnect_delay_set), and the reset after "
                      "30 s is from aws-c-mqtt (mqtt5_utils.h).",
                      TimeValue(Seconds(1)),
                      MakeTimeAccessor(&MqttClient::m_reconnectDelay),
                      MakeTimeChecker(Time(0)))
        .AddAttribute("ReconnectJitter",
                      "Maximum random time that is added to each reconnect delay, so that clients "
                      "do not all reconnect at once. The time is drawn uniformly. The default is how "
                      "far processes of paho.mqtt.python 1.6.1 scatter, although it adds no jitter "
                      "(iot-ledger reproduce stock). Azure's SDK for C adds up to 5 s "
                      "(az_mqtt5_connection_config.h).",
                      TimeValue(MilliSeconds(2)),
                      MakeTimeAccessor(&MqttClient::m_reconnectJitter),
                      MakeTimeChecker(Time(0), Seconds(UINT32_MAX)))
        .AddAttribute("MaximumReconnectDelay",
                      "Upper limit of the reconnect delay, without its jitter. For a fixed delay, "
                      "set this key to the value of mqtt.reconnectDelay. The default is that of "
                      "paho.mqtt.python 1.6.",
                      TimeValue(Seconds(120)),
                      MakeTimeAccessor(&MqttClient::m_maximumReconnectDelay),
                      MakeTimeChecker(Time(0)));
}

TypeId
MqttClient::AddVersion5(TypeId tid)
{
    return tid
        .AddAttribute("SessionExpiryInterval",
                      "How long the server shall keep the session when the connection has ended "
                      "(MQTT 5.0, 3.1.2.11.2), in whole seconds, rounded up; 4,294,967,295 s: for "
                      "ever.",
                      TimeValue(Time(0)),
                      MakeTimeAccessor(&MqttClient::m_sessionExpiryInterval),
                      MakeTimeChecker(Time(0), Seconds(UINT32_MAX)))
        .AddAttribute("ReceiveMaximum",
                      "The most messages of QoS 1 and 2 that this client takes unacknowledged "
                      "(MQTT 5.0, 3.1.2.11.3).",
                      UintegerValue(UINT16_MAX),
                      MakeUintegerAccessor(&MqttClient::m_receiveMaximum),
                      MakeUintegerChecker<uint16_t>(1))
        .AddAttribute("MaximumPacketSize",
                      "The largest packet that this client takes [B] (MQTT 5.0, 3.1.2.11.4); 0: "
                      "any.",
                      UintegerValue(0),
                      MakeUintegerAccessor(&MqttClient::m_maximumPacketSize),
                      MakeUintegerChecker<uint32_t>())
        .AddAttribute("TopicAliasMaximum",
                      "How many topic aliases the server may use (MQTT 5.0, 3.1.2.11.5).",
                      UintegerValue(0),
                      MakeUintegerAccessor(&MqttClient::m_topicAliasMaximum),
                      MakeUintegerChecker<uint16_t>())
        .AddAttribute("UseTopicAliases",
                      "Whether what this client publishes has topic aliases, as many as the server "
                      "takes (MQTT 5.0, 3.3.2.3.4).",
                      BooleanValue(false),
                      MakeBooleanAccessor(&MqttClient::m_usesTopicAliases),
                      MakeBooleanChecker());
}

TypeId
MqttClient::AddTraces(TypeId tid)
{
    return tid
        .AddTraceSource("Connected",
                        "The server has accepted the connection.",
                        MakeTraceSourceAccessor(&MqttClient::m_connectedTrace),
                        "ns3::iotledger::MqttClient::ConnectedTracedCallback")
        .AddTraceSource("Lost",
                        "A connection has ended against this client's will, or none came about.",
                        MakeTraceSourceAccessor(&MqttClient::m_lostTrace),
                        "ns3::iotledger::MqttClient::LostTracedCallback")
        .AddTraceSource("Failed",
                        "The same as Lost, with the code of the reason.",
                        MakeTraceSourceAccessor(&MqttClient::m_failedTrace),
                        "ns3::iotledger::MqttClient::FailedTracedCallback")
        .AddTraceSource("Received",
                        "A PUBLISH, and at QoS 2 its PUBREL, has been read, its cost paid.",
                        MakeTraceSourceAccessor(&MqttClient::m_receivedTrace),
                        "ns3::iotledger::MqttClient::ReceivedTracedCallback")
        .AddTraceSource("Malformed",
                        "The server broke the standard; the connection is ended.",
                        MakeTraceSourceAccessor(&MqttClient::m_malformedTrace),
                        "ns3::iotledger::MqttClient::MalformedTracedCallback")
        .AddTraceSource("Disconnected",
                        "The server refuses the connection in its CONNACK or ends it by "
                        "DISCONNECT.",
                        MakeTraceSourceAccessor(&MqttClient::m_disconnectedTrace),
                        "ns3::iotledger::MqttClient::DisconnectedTracedCallback")
        .AddTraceSource("Dropped",
                        "A packet is not sent, since the server does not take it or, at QoS 0, "
                        "there is no connection.",
                        MakeTraceSourceAccessor(&MqttClient::m_droppedTrace),
                        "ns3::iotledger::MqttClient::DroppedTracedCallback")
        .AddTraceSource("Discarded",
                        "A received message of QoS 2 is abandoned before its PUBREL.",
                        MakeTraceSourceAccessor(&MqttClient::m_discardedTrace),
                        "ns3::iotledger::MqttClient::DiscardedTracedCallback");
}

MqttConnect
MqttClient::MakeConnect() const
{
    using Id = MqttPropertyId;
    MqttConnect connect;
    connect.protocolLevel = m_version;
    connect.keepAlive = static_cast<uint16_t>(MqttClientSession::ToSeconds(m_keepAlive));
    connect.clientId = m_clientId;
    connect.userName = m_userName.empty() ? std::nullopt : std::optional(m_userName);
    connect.password = m_password.empty() ? std::nullopt : std::optional(SharedBytes(m_password));
    connect.will = m_extras ? m_extras->will : std::nullopt;
    const uint32_t expiry = MqttClientSession::ToSeconds(m_sessionExpiryInterval);
    const bool resumes = m_hasSession && m_version == 5 && expiry > 0;
    connect.cleanStart = m_cleanStart && !resumes;
    if (m_version == 4)
    {
        return connect;
    }
    connect.properties = m_extras ? m_extras->properties : MqttProperties();
    const auto tell = [&connect](Id id, uint32_t value, uint32_t standard) {
        // A property with the standard's default may be missing, and none may be there twice.
        if (value != standard && !connect.properties.Has(id))
        {
            connect.properties.Add(id, value);
        }
    };
    tell(Id::SESSION_EXPIRY_INTERVAL, expiry, 0);
    tell(Id::RECEIVE_MAXIMUM, m_receiveMaximum, UINT16_MAX);
    tell(Id::MAXIMUM_PACKET_SIZE, m_maximumPacketSize, 0);
    tell(Id::TOPIC_ALIAS_MAXIMUM, m_topicAliasMaximum, 0);
    return connect;
}

void
MqttClient::Connect()
{
    IOT_LOG_DEBUG(MqttClient, m_clientId << " connects");
    if (m_state == State::CUT_OFF)
    {
        m_absence.Edit().retried = DirectSimulator::GetSteps();
    }
    else if (m_session.GetWaiting() > 0)
    {
        m_absence.Edit().resumed = DirectSimulator::GetSteps();
    }
    m_state = State::CONNECTING;
    if (auto* bridge = GetBridge())
    {
        bridge->HandleAttempt();
    }
    if (m_extras && m_extras->radio)
    {
        m_extras->radio->ExpectData(true);
    }
    static const auto framing = std::make_shared<const MqttFraming>();
    auto channel = m_transport->Connect(GetNode(), m_remote, framing);
    channel->SetNoDelay(m_noDelay);
    channel->SetConnectedCallback([this] {
        m_isCutOff = false;
        m_reconnection.Cancel();
        MqttConnect connect = MakeConnect();
        if (auto* bridge = GetBridge())
        {
            bridge->Amend(connect);
        }
        if (m_extras)
        {
            m_extras->hasNewWill = false;
        }
        m_session.Begin(connect);
        m_link.Send(Encode(connect));
        StartKeepAlive(m_keepAlive);
    });
    m_link.Open(
        channel,
        [this](const SharedBytes& packet, Time arrived) { HandlePacket(packet, arrived); },
        [this](MessageChannel::CloseReason reason) { LoseTransport(reason); });
    if (m_connectTimeout.IsStrictlyPositive())
    {
        m_keepAliveTimer.Start(
            m_connectTimeout,
            [begun = Simulator::Now()] { return begun; },
            [this, begun = Simulator::Now()] { EndUnlessReached(begun); });
    }
}

void
MqttClient::EndUnlessReached(Time begun)
{
    m_keepAliveTimer.Stop();
    if (m_link.GetLastReceived() <= begun)
    {
        m_link.Abort();
        LoseTransport(MessageChannel::CloseReason::TIMED_OUT);
    }
    else if (m_keepAlive.IsStrictlyPositive())
    {
        AwaitHandshake();
    }
}

void
MqttClient::AwaitHandshake()
{
    const Time left = m_link.GetLastReceived() + m_keepAlive - Simulator::Now();
    if (left.IsStrictlyPositive())
    {
        m_reconnection.Set(left, [this] { AwaitHandshake(); });
        return;
    }
    m_link.Abort();
    // WebSocket's opening handshake includes that of TLS (RFC 6455, section 4.1).
    Lose(MessageChannel::CloseReason::TIMED_OUT,
         DynamicCast<WebSocketTransport>(m_transport) ? CauseCode::WEBSOCKET_TIMEOUT
                                                      : CauseCode::TLS_TIMEOUT);
}

MqttClient::Extras&
MqttClient::GetExtras()
{
    if (!m_extras)
    {
        m_extras = std::make_unique<Extras>();
    }
    return *m_extras;
}

MqttBridgeConnection*
MqttClient::GetBridge() const
{
    return m_extras ? m_extras->bridge : nullptr;
}

UniformRandomVariable&
MqttClient::GetJitter()
{
    auto& jitter = GetExtras().jitter;
    if (!jitter)
    {
        jitter = CreateObjectWithAttributes<UniformRandomVariable>("Stream",
                                                                   IntegerValue(m_jitterStream));
    }
    return *jitter;
}

void
MqttClient::StartKeepAlive(Time limit)
{
    m_keepAliveTimer.Stop();
    m_isPinging = false;
    if (limit.IsStrictlyPositive())
    {
        m_keepAliveTimer.Start(
            limit,
            [this] { return GetLastActivity(); },
            [this] { Ping(); });
    }
}

SharedBytes
MqttClient::Encode(const MqttPacket& packet) const
{
    return MqttCodec::Encode(packet, m_session.GetVersion());
}

void
MqttClient::SendWaiting()
{
    while (auto packet = m_session.Next())
    {
        if (packet->published < m_connectedAt.GetTimeStep())
        {
            CountConnectionWait(packet->published);
        }
        if (packet->since)
        {
            const Time wait = GetNow() - std::max(*packet->since, m_connectedAt);
            m_windowTotals.Edit().Add(wait.GetTimeStep());
        }
        if (!IsFailure(packet->refusal))
        {
            MqttCopy::Report(packet->copy, MqttCopy::Step::SENT);
            m_link.Send(packet->bytes, std::move(packet->sent));
            continue;
        }
        MqttCopy::Report(packet->copy, MqttCopy::Step::REFUSED);
        Drop(std::move(*packet));
    }
    Settle();
}

void
MqttClient::CountConnectionWait(int64_t published)
{
    auto& [resumed, retried, waits] = m_absence.Edit();
    const int64_t begin = std::max(published, resumed);
    const int64_t attempt = std::max(begin, retried);
    waits.retry.Add(attempt - begin);
    waits.handshake.Add(m_connectedAt.GetTimeStep() - attempt);
}

void
MqttClient::Drop(MqttClientSession::Outgoing refused)
{
    IOT_LOG_INFO(MqttClient, m_clientId << " dropped a packet: " << Describe(refused.refusal));
    m_droppedTrace(m_clientId, refused.refusal);
    if (refused.sent)
    {
        refused.sent();
    }
}

void
MqttClient::DropLost()
{
    if (m_extras && m_extras->wantsSuspension)
    {
        return; // they wait until the limit of Suspend
    }
    for (auto& lost : m_session.TakeLost())
    {
        Drop(std::move(lost));
    }
}

void
MqttClient::HandlePacket(const SharedBytes& bytes, Time arrived)
{
    if (m_state == State::LEAVING || m_state == State::SUSPENDING)
    {
        return;
    }
    Prefetch(this);
    Prefetch(m_observer);
    NoteReceived(bytes);
    if (auto* bridge = GetBridge(); bridge && bridge->Take(bytes))
    {
        return;
    }
    MqttFault fault;
    auto packet = m_session.Read(bytes, fault);
    if (!packet)
    {
        HandleFault(fault);
    }
    else if (auto* publish = std::get_if<MqttPublish>(&*packet))
    {
        publish->copy = m_observer ? m_observer->HandleRead(*publish) : nullptr;
        HandlePublish(*packet, static_cast<uint32_t>(bytes.GetSize()), arrived);
    }
    else if (const auto* connack = std::get_if<MqttConnack>(&*packet))
    {
        HandleConnack(*connack);
    }
    else if (const auto* disconnect = std::get_if<MqttDisconnect>(&*packet))
    {
        HandleDisconnect(*disconnect);
    }
    else if (std::holds_alternative<MqttPingresp>(*packet))
    {
        m_isPinging = false;
    }
    else if (std::holds_alternative<MqttPubrel>(*packet))
    {
        HandlePubrel(*packet, arrived);
    }
    else
    {
        HandleAnswer(*packet);
    }
    Settle();
}

void
MqttClient::HandleFault(const MqttFault& fault)
{
    m_malformedTrace(m_clientId, std::string(fault.rule));
    if (m_session.GetVersion() == MqttVersion::V5_0) // 4.13.1
    {
        m_link.SendPaid(Encode(MqttDisconnect{fault.reasonCode}));
        m_link.Close();
    }
    else
    {
        m_link.Abort();
    }
    Lose(MessageChannel::CloseReason::MALFORMED,
         CauseCode::PROTOCOL_VIOLATION,
         std::string(fault.rule));
}

void
MqttClient::HandleConnack(const MqttConnack& connack)
{
    using Id = MqttPropertyId;
    m_connack = connack;
    if (connack.reasonCode != MqttReasonCode::SUCCESS)
    {
        m_disconnectedTrace(m_clientId,
                            connack.reasonCode,
                            connack.properties.GetText(Id::REASON_STRING));
        m_link.Close();
        std::string why = Describe(connack.reasonCode);
        if (connack.reasonCode == MqttReasonCode::NOT_AUTHORIZED)
        {
            why = "not authorized (" + (m_version == 5 ? why : "return code 5") + ")";
        }
        Lose(MessageChannel::CloseReason::REFUSED,
             CauseCode::CONNECT_REFUSED,
             why,
             IsPassing(connack.reasonCode));
        return;
    }
    m_state = State::CONNECTED;
    m_connectedAt = Simulator::Now();
    m_hasSession = true;
    if (!connack.sessionPresent)
    {
        DiscardUnreleased();
    }
    // A broker that has restored an older state may never continue an exchange of QoS 2.
    m_session.ReportUnfinished(MqttCopy::Step::FORGOTTEN);
    m_session.Open(connack);
    if (connack.properties.Has(Id::ASSIGNED_CLIENT_IDENTIFIER)) // 3.2.2.3.7
    {
        m_clientId = connack.properties.GetText(Id::ASSIGNED_CLIENT_IDENTIFIER);
        m_isIdAssigned = true;
    }
    StartKeepAlive(connack.properties.Has(Id::SERVER_KEEP_ALIVE) // [MQTT-3.2.2-21]
                       ? Seconds(connack.properties.GetNumber(Id::SERVER_KEEP_ALIVE, 0))
                       : Seconds(MqttClientSession::ToSeconds(m_keepAlive)));
    IOT_LOG_INFO(MqttClient,
                 m_clientId << " connected, "
                            << (connack.sessionPresent ? "resuming its" : "with a new")
                            << " session");
    m_connectedTrace(m_clientId);
    if (m_connectedCallback)
    {
        m_connectedCallback();
    }
    SendWaiting();
}

void
MqttClient::HandlePublish(const MqttPacket& packet, uint32_t bytes, Time arrived)
{
    const auto& publish = std::get<MqttPublish>(packet);
    if (publish.qos == 2)
    {
        m_link.SendPaid(m_session.Answer(packet));
        m_session.Hold({publish, bytes});
        return;
    }
    const bool isAcknowledged = publish.qos == 1 && !HasManualAck();
    Deliver(publish, bytes, arrived, isAcknowledged ? m_session.Answer(packet) : SharedBytes());
}

void
MqttClient::HandlePubrel(const MqttPacket& packet, Time arrived)
{
    const SharedBytes pubcomp = m_session.Answer(packet);
    const auto held = m_session.Release(std::get<MqttPubrel>(packet).packetId);
    if (!held)
    {
        m_link.SendPaid(pubcomp);
        return;
    }
    Deliver(held->publish, held->packetBytes, arrived, HasManualAck() ? SharedBytes() : pubcomp);
}

void
MqttClient::DiscardUnreleased()
{
    for (const auto& held : m_session.TakeUnreleased())
    {
        m_discardedTrace(held.publish);
    }
}

void
MqttClient::Deliver(const MqttPublish& publish,
                    uint32_t bytes,
                    Time arrived,
                    const SharedBytes& ack)
{
    const std::size_t tasks = ack.IsEmpty() ? 0 : m_link.HoldAck(ack);
    if (m_acksFirst)
    {
        m_link.SendHeldAcks();
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->End(GetNode()->GetId(), publish.topic);
    }
    MqttCopy::Report(publish.copy, MqttCopy::Step::RECEIVED);
    IOT_LOG_INFO(MqttClient,
                 m_clientId << " received " << publish.payload.GetSize() << " B on "
                            << publish.topic);
    m_receivedTrace(publish, bytes, arrived);
    if (m_publishCallback)
    {
        m_publishCallback(publish, arrived);
    }
    if (!ack.IsEmpty() && !m_acksFirst)
    {
        m_link.ReleaseAck(tasks);
    }
}

void
MqttClient::HandleDisconnect(const MqttDisconnect& disconnect)
{
    m_disconnectedTrace(m_clientId,
                        disconnect.reasonCode,
                        disconnect.properties.GetText(MqttPropertyId::REASON_STRING));
    m_link.Close();
    Lose(MessageChannel::CloseReason::CLOSED,
         CauseCode::ENDED_BY_SERVER,
         Describe(disconnect.reasonCode),
         disconnect.reasonCode != MqttReasonCode::SESSION_TAKEN_OVER);
}

void
MqttClient::HandleAnswer(const MqttPacket& answer)
{
    const SharedBytes next = m_session.Answer(answer);
    if (!next.IsEmpty())
    {
        m_link.SendPaid(next);
    }
    const auto done = m_session.Acknowledge(answer);
    if (auto* causes = CauseObserver::Get())
    {
        const uint32_t cause = causes->GetCause();
        SendWaiting(); // goes on with other messages
        causes->SetCause(cause);
    }
    else
    {
        SendWaiting();
    }
    if (done)
    {
        done();
    }
}

Time
MqttClient::GetLastActivity() const
{
    if (m_isPinging)
    {
        return m_pingSent;
    }
    const Time sent = m_link.GetLastSent();
    return m_state == State::CONNECTING ? sent : std::min(sent, m_link.GetLastReceived());
}

void
MqttClient::Ping()
{
    IOT_LOG_DEBUG(MqttClient, m_clientId << " has reached its keep-alive");
    if (m_state == State::CONNECTING || m_isPinging)
    {
        m_link.Abort();
        Lose(MessageChannel::CloseReason::TIMED_OUT,
             m_isPinging ? CauseCode::PING_TIMEOUT : CauseCode::SERVER_SILENT);
    }
    else if (!m_link.IsSending())
    {
        m_isPinging = true;
        m_pingSent = Simulator::Now();
        m_link.Send(Encode(MqttPingreq()));
        Settle();
    }
}

void
MqttClient::LoseTransport(MessageChannel::CloseReason reason)
{
    using Reason = MessageChannel::CloseReason;
    Lose(reason,
         reason == Reason::TIMED_OUT ? CauseCode::TRANSPORT_TIMEOUT
         : reason == Reason::REFUSED ? CauseCode::TRANSPORT_REFUSED
                                     : CauseCode::TRANSPORT_CLOSED,
         MessageChannel::Describe(reason));
}

void
MqttClient::ReportLoss(CauseCode cause, const std::string& detail)
{
    const std::string why = DescribeCause(cause, detail);
    IOT_LOG_INFO(MqttClient, m_clientId << " has no connection: " << why);
    m_failedTrace(m_clientId, cause, why);
    m_lostTrace(m_clientId, why);
}

void
MqttClient::Lose(MessageChannel::CloseReason reason,
                 CauseCode cause,
                 const std::string& detail,
                 bool mayReturn)
{
    if (auto* bridge = GetBridge())
    {
        mayReturn = bridge->Reconnects();
    }
    if (m_state == State::LEAVING)
    {
        mayReturn = false; // this client has ended it
    }
    else if (m_state != State::SUSPENDING)
    {
        ReportLoss(cause, detail);
    }
    const bool givesUp = !mayReturn || m_reconnectDelay.IsZero();
    if (givesUp && m_state < State::SUSPENDING && m_extras && !m_extras->connectsAtStart)
    {
        m_state = State::SUSPENDING; // the next Resume tries again
        End(reason);
        DropLost();
        return;
    }
    End(reason, mayReturn);
}

void
MqttClient::End(MessageChannel::CloseReason reason, bool mayReturn)
{
    const bool returns = mayReturn && m_reconnectDelay.IsStrictlyPositive();
    if (m_state == State::CLOSED || (m_state == State::CUT_OFF && returns))
    {
        return;
    }
    m_keepAliveTimer.Stop();
    m_reconnection.Cancel();
    m_session.Close();
    if (m_observer)
    {
        m_observer->HandleClosed();
    }
    if (m_state == State::SUSPENDING && mayReturn)
    {
        m_state = State::SUSPENDED;
        m_isCutOff = false;
        BecomeSuspended();
        Settle();
        if (const auto closed = m_closedCallback)
        {
            closed(reason);
        }
        return;
    }
    const bool drawsDelays = m_extras && m_extras->nextDelay;
    if (m_state == State::CONNECTED &&
        (drawsDelays || Simulator::Now() - m_connectedAt >= Seconds(STABLE_SECONDS)))
    {
        m_nextDelay = m_reconnectDelay;
    }
    if (returns)
    {
        m_state = State::CUT_OFF;
        m_isCutOff = true;
        Time jitter = m_reconnectJitter.IsZero()
                          ? Time()
                          : Seconds(GetJitter().GetValue(0, m_reconnectJitter.GetSeconds()));
        if (auto* bridge = GetBridge())
        {
            jitter += bridge->GetLateness(m_nextDelay + jitter);
        }
        if (auto* causes = CauseObserver::Get())
        {
            causes->NameDelay(CauseObserver::Kind::TIMER, "mqtt-reconnect");
        }
        IOT_LOG_DEBUG(MqttClient,
                      m_clientId << " reconnects in " << (m_nextDelay + jitter).As(Time::S));
        m_reconnection.Set(m_nextDelay + jitter, [this] { Connect(); });
        m_nextDelay = std::min(drawsDelays ? m_extras->nextDelay(m_nextDelay) : 2 * m_nextDelay,
                               std::max(m_nextDelay, m_maximumReconnectDelay));
    }
    else
    {
        m_state = State::CLOSED;
        DiscardSession();
        if (m_extras && m_extras->wantsSuspension)
        {
            BecomeSuspended();
        }
    }
    DropLost();
    if (const auto closed = returns ? m_closedCallback : std::exchange(m_closedCallback, nullptr))
    {
        closed(reason);
    }
    Settle();
}

} // namespace iotledger
} // namespace ns3
