/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-client-session.h"

#include "ns3/assert.h"
#include "ns3/cause-observer.h"
#include "ns3/mqtt-codec.h"
#include "ns3/mqtt-string.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint64_t MAX_ALIAS_SIZE = 3 + 2; // [B]: the property, and its share of two length fields

constexpr std::string_view OF_A_CLIENT = "a packet that only a client sends (table 2-1)";

MqttFault
ProtocolError(std::string_view rule)
{
    return {MqttReasonCode::PROTOCOL_ERROR, rule};
}

bool
IsOfAClient(const MqttPacket& packet, MqttVersion version)
{
    return std::holds_alternative<MqttSubscribe>(packet) ||
           std::holds_alternative<MqttUnsubscribe>(packet) ||
           std::holds_alternative<MqttPingreq>(packet) ||
           (std::holds_alternative<MqttDisconnect>(packet) && version == MqttVersion::V3_1_1);
}

/// In a trace, ends the span in which the messages of @p line have waited for a connection.
template <typename Line>
void
EndWaitsForConnection(const Line& line)
{
    auto* causes = CauseObserver::Get();
    if (!causes)
    {
        return;
    }
    const auto connected = causes->GetCause();
    for (const auto& waiting : line)
    {
        if (std::holds_alternative<MqttPublish>(waiting.packet))
        {
            causes->Resume({&waiting},
                           CauseObserver::Kind::QUEUE,
                           "wait for wake-up and connection");
            causes->Hold({&waiting});
            causes->SetCause(connected);
        }
    }
}

} // namespace

void
MqttClientSession::Publish(MqttPublish publish, Done sent, Answered answered, Time now)
{
    NS_ASSERT_MSG(IsMqttTopicName(publish.topic), "not a topic name: " << publish.topic);
    NS_ASSERT_MSG(publish.qos <= 2, "QoS " << +publish.qos);
    auto& line = publish.qos > 0 ? m_open.Edit().messages : m_others;
    line.emplace_back(std::move(publish), std::move(sent), std::move(answered), m_places++);
    line.back().since = std::move(now);
    if (auto* causes = CauseObserver::Get())
    {
        causes->Hold({&line.back()});
    }
}

void
MqttClientSession::Subscribe(MqttSubscribe subscribe, Answered answered)
{
    m_others.emplace_back(std::move(subscribe), nullptr, std::move(answered), m_places++);
}

void
MqttClientSession::Unsubscribe(MqttUnsubscribe unsubscribe, Answered answered)
{
    m_others.emplace_back(std::move(unsubscribe), nullptr, std::move(answered), m_places++);
}

uint32_t
MqttClientSession::ToSeconds(Time time)
{
    const int64_t second = Seconds(1).GetTimeStep();
    const int64_t steps = time.GetTimeStep();
    return static_cast<uint32_t>(steps / second + (steps % second > 0 ? 1 : 0));
}

void
MqttClientSession::SetUsesTopicAliases(bool uses)
{
    m_usesAliases = uses;
}

void
MqttClientSession::SetSendMaximum(uint16_t maximum)
{
    m_sendMaximum = maximum;
}

void
MqttClientSession::Begin(const MqttConnect& connect)
{
    using Id = MqttPropertyId;
    const auto& properties = connect.properties;
    m_version = static_cast<MqttVersion>(connect.protocolLevel);
    m_isClean = connect.cleanStart;
    m_receiveMaximum = properties.GetNumber(Id::RECEIVE_MAXIMUM, UINT16_MAX);
    m_packetMaximum = properties.GetNumber(Id::MAXIMUM_PACKET_SIZE, UINT32_MAX);
    m_aliasMaximum = properties.GetNumber(Id::TOPIC_ALIAS_MAXIMUM, 0);
}

void
MqttClientSession::Open(const MqttConnack& connack)
{
    using Id = MqttPropertyId;
    const auto& properties = connack.properties;
    m_isOpen = true;
    EndWaitsForConnection(m_others);
    EndWaitsForConnection(m_open->messages);
    m_server.packetSize = properties.GetNumber(Id::MAXIMUM_PACKET_SIZE, UINT32_MAX);
    m_server.receiveMaximum = properties.GetNumber(Id::RECEIVE_MAXIMUM, UINT16_MAX);
    m_server.qos = properties.GetNumber(Id::MAXIMUM_QOS, 2);
    m_server.takesRetained = properties.GetNumber(Id::RETAIN_AVAILABLE, 1) == 1;
    const uint16_t theirs =
        m_usesAliases ? properties.GetNumber(Id::TOPIC_ALIAS_MAXIMUM, 0) : uint16_t{0};
    if (m_aliasMaximum > 0 || theirs > 0)
    {
        m_aliases = std::make_unique<MqttTopicAliases>(m_aliasMaximum, theirs);
    }
    if (!m_open.IsEdited())
    {
        return;
    }
    auto& open = m_open.Edit();
    if (!connack.sessionPresent)
    {
        open.received.clear(); // no PUBREL will come
    }
    for (auto& [id, sent] : open.sent) // in no order yet
    {
        open.again.push_back(id);
        // A client that has asked for a new session knows that PUBREL would release nothing.
        sent.stage = m_isClean && sent.stage == Stage::RELEASED ? Stage::QOS_2 : sent.stage;
    }
    open.again.sort([&open](uint16_t a, uint16_t b) {
        return open.sent.at(a).count < open.sent.at(b).count; // [MQTT-4.6.0-1]
    });
}

void
MqttClientSession::Close()
{
    m_isOpen = false;
    m_inFlight = 0;
    auto& open = m_open.Edit();
    open.again.clear();
    m_aliases = nullptr;
    for (auto sent = open.sent.begin(); sent != open.sent.end();) // the order does not matter
    {
        sent->second.isOut = false;
        const bool isRequest = sent->second.stage >= Stage::SUBSCRIBE;
        if (isRequest)
        {
            m_ids.Release(sent->first);
        }
        sent = isRequest ? open.sent.erase(sent) : std::next(sent);
    }
}

std::optional<MqttClientSession::Outgoing>
MqttClientSession::Next()
{
    if (m_isOpen && !m_open->again.empty() && HasWindow())
    {
        return NextAgain();
    }
    auto& line = GetNextLine();
    if (!m_isOpen || line.empty())
    {
        return std::nullopt;
    }
    Waiting& waiting = line.front();
    const auto* publish = std::get_if<MqttPublish>(&waiting.packet);
    const auto copy = publish ? publish->copy : nullptr;
    std::optional<Outgoing> outgoing;
    if (publish && publish->qos > m_server.qos)
    {
        outgoing = Refuse(waiting, MqttReasonCode::QOS_NOT_SUPPORTED); // [MQTT-3.2.2-11]
    }
    else if (publish && publish->retain && !m_server.takesRetained)
    {
        outgoing = Refuse(waiting, MqttReasonCode::RETAIN_NOT_SUPPORTED); // [MQTT-3.2.2-14]
    }
    else if (publish && publish->qos == 0)
    {
        outgoing = NextUnnumbered(waiting, *publish);
    }
    else
    {
        outgoing = NextNumbered(waiting);
    }
    if (outgoing)
    {
        outgoing->copy = copy;
        outgoing->published = publish ? waiting.since.GetTimeStep() : INT64_MAX;
        if (&line != &m_others)
        {
            outgoing->since = waiting.since;
        }
        if (auto* causes = CauseObserver::Get(); causes && publish)
        {
            causes->Resume({&waiting}, CauseObserver::Kind::QUEUE, "wait for the in-flight window");
            causes->Hold({this, publish->packetId});
        }
        line.pop_front();
    }
    return outgoing;
}

std::vector<MqttClientSession::Outgoing>
MqttClientSession::TakeLost()
{
    std::vector<Outgoing> lost;
    for (auto waiting = m_others.begin(); waiting != m_others.end();)
    {
        const bool isMessage = std::holds_alternative<MqttPublish>(waiting->packet);
        if (isMessage)
        {
            lost.push_back(Refuse(*waiting, MqttReasonCode::SERVER_UNAVAILABLE));
        }
        waiting = isMessage ? m_others.erase(waiting) : std::next(waiting);
    }
    return lost;
}

std::optional<MqttPacket>
MqttClientSession::Read(const SharedBytes& bytes, MqttFault& fault)
{
    fault = {};
    const bool isConnect = MqttCodec::IsConnect(bytes);
    auto packet = isConnect ? std::nullopt : MqttCodec::Decode(bytes, m_version, &fault);
    if (!packet)
    {
        fault = isConnect ? ProtocolError(OF_A_CLIENT) : fault;
        return packet;
    }
    fault = bytes.GetSize() > m_packetMaximum
                ? MqttFault{MqttReasonCode::PACKET_TOO_LARGE,
                            "a packet above the maximum size [MQTT-3.1.2-24]"}
                : Check(*packet);
    auto* publish = std::get_if<MqttPublish>(&*packet);
    if (publish && fault.rule.empty() && publish->properties.Has(MqttPropertyId::TOPIC_ALIAS))
    {
        fault = m_aliases ? m_aliases->Resolve(*publish)
                          : MqttTopicAliases(0, 0).Resolve(*publish); // none is allowed
    }
    if (!fault.rule.empty())
    {
        packet.reset();
    }
    return packet; // as above, so that it is not moved
}

bool
MqttClientSession::Accept(const MqttPublish& publish)
{
    return publish.qos < 2 || Hold({publish});
}

bool
MqttClientSession::Hold(Unreleased message)
{
    const uint16_t id = message.publish.packetId;
    return m_open.Edit().received.insert_or_assign(id, std::move(message)).second;
}

std::optional<MqttClientSession::Unreleased>
MqttClientSession::Release(uint16_t packetId)
{
    auto held = m_open.Edit().received.extract(packetId);
    return held ? std::optional(std::move(held.mapped())) : std::nullopt;
}

void
MqttClientSession::ReportUnfinished(MqttCopy::Step step) const
{
    for (const auto& [id, sent] : m_open->sent)
    {
        if (sent.publish && sent.publish->qos == 2)
        {
            MqttCopy::Report(sent.publish->copy, step);
        }
    }
    for (const auto& [id, held] : m_open->received)
    {
        MqttCopy::Report(held.publish.copy, step);
    }
}

std::vector<MqttClientSession::Unreleased>
MqttClientSession::TakeUnreleased()
{
    std::vector<Unreleased> held;
    while (!m_open->received.empty())
    {
        held.push_back(*Release(m_open->received.begin()->first));
    }
    return held;
}

SharedBytes
MqttClientSession::Answer(const MqttPacket& packet) const
{
    // Only MQTT 5.0 sends this code, for unknown packet identifiers (3.6.2.1, 3.7.2.1).
    constexpr MqttReasonCode UNKNOWN = MqttReasonCode::PACKET_IDENTIFIER_NOT_FOUND;
    std::optional<MqttPacket> answer;
    if (const auto* publish = std::get_if<MqttPublish>(&packet))
    {
        if (publish->qos == 1)
        {
            answer = MqttPuback{publish->packetId};
        }
        else if (publish->qos == 2)
        {
            answer = MqttPubrec{publish->packetId};
        }
    }
    else if (const auto* pubrec = std::get_if<MqttPubrec>(&packet))
    {
        if (!IsFailure(pubrec->reasonCode))
        {
            const auto sent = m_open->sent.find(pubrec->packetId);
            const bool isKnown =
                sent != m_open->sent.end() &&
                (sent->second.stage == Stage::QOS_2 || sent->second.stage == Stage::RELEASED);
            answer = MqttPubrel{pubrec->packetId, isKnown ? MqttReasonCode::SUCCESS : UNKNOWN};
        }
    }
    else if (const auto* pubrel = std::get_if<MqttPubrel>(&packet))
    {
        const bool isKnown = m_open->received.count(pubrel->packetId) > 0;
        answer = MqttPubcomp{pubrel->packetId, isKnown ? MqttReasonCode::SUCCESS : UNKNOWN};
    }
    return answer ? MqttCodec::Encode(*answer, m_version) : SharedBytes();
}

MqttClientSession::Done
MqttClientSession::Acknowledge(const MqttPacket& packet)
{
    if (const auto* suback = std::get_if<MqttSuback>(&packet))
    {
        return Finish(suback->packetId, Stage::SUBSCRIBE, packet);
    }
    if (const auto* unsuback = std::get_if<MqttUnsuback>(&packet))
    {
        return Finish(unsuback->packetId, Stage::UNSUBSCRIBE, packet);
    }
    if (const auto* puback = std::get_if<MqttPuback>(&packet))
    {
        return Finish(puback->packetId, Stage::QOS_1, packet);
    }
    if (const auto* pubcomp = std::get_if<MqttPubcomp>(&packet))
    {
        return Finish(pubcomp->packetId, Stage::RELEASED, packet);
    }
    if (const auto* pubrel = std::get_if<MqttPubrel>(&packet))
    {
        m_open.Edit().received.erase(pubrel->packetId);
    }
    else if (const auto* pubrec = std::get_if<MqttPubrec>(&packet))
    {
        if (IsFailure(pubrec->reasonCode)) // 4.3.3: the end
        {
            return Finish(pubrec->packetId, Stage::QOS_2, packet);
        }
        const auto sent = m_open.Edit().sent.find(pubrec->packetId);
        if (sent != m_open->sent.end() && sent->second.stage == Stage::QOS_2)
        {
            sent->second.stage = Stage::RELEASED; // [MQTT-4.3.3-6]: PUBLISH must not go again
        }
    }
    return nullptr;
}

std::size_t
MqttClientSession::GetInFlight() const
{
    return m_ids.GetInUse();
}

std::size_t
MqttClientSession::GetWaiting() const
{
    return m_open->messages.size() + m_others.size();
}

MqttVersion
MqttClientSession::GetVersion() const
{
    return m_version;
}

Time
MqttClientSession::GetWindowWait(Time now) const
{
    const bool waits = m_isOpen && !m_open->messages.empty() && !HasWindow();
    return waits ? now - m_open->messages.front().since : Time();
}

bool
MqttClientSession::HasWindow() const
{
    return m_inFlight < std::min(m_sendMaximum, m_server.receiveMaximum);
}

/// @return the line whose first packet is the next to go, if there is one
std::list<MqttClientSession::Waiting>&
MqttClientSession::GetNextLine()
{
    const bool isMessage =
        !m_open->messages.empty() && HasWindow() &&
        (m_others.empty() || m_open->messages.front().place < m_others.front().place);
    return isMessage ? m_open.Edit().messages : m_others;
}

MqttFault
MqttClientSession::Check(const MqttPacket& packet) const
{
    const auto* connack = std::get_if<MqttConnack>(&packet);
    if (std::holds_alternative<MqttAuth>(packet))
    {
        return ProtocolError("AUTH although CONNECT named no method [MQTT-4.12.0-6]");
    }
    if (!m_isOpen)
    {
        return !connack ? ProtocolError("the first packet is not CONNACK [MQTT-3.2.0-1]")
               : connack->sessionPresent && m_isClean
                   ? ProtocolError("a session although a new one was wanted [MQTT-3.2.2-2, -4]")
                   : MqttFault{};
    }
    if (connack)
    {
        return ProtocolError("a second CONNACK [MQTT-3.2.0-2]");
    }
    if (IsOfAClient(packet, m_version))
    {
        return ProtocolError(OF_A_CLIENT);
    }
    if (const auto* publish = std::get_if<MqttPublish>(&packet))
    {
        return CheckPublish(*publish);
    }
    if (const auto* suback = std::get_if<MqttSuback>(&packet))
    {
        return CheckAnswer(suback->packetId, Stage::SUBSCRIBE, suback->reasonCodes.size());
    }
    if (const auto* unsuback = std::get_if<MqttUnsuback>(&packet))
    {
        const bool hasCodes = m_version == MqttVersion::V5_0;
        return CheckAnswer(unsuback->packetId,
                           Stage::UNSUBSCRIBE,
                           hasCodes ? std::optional(unsuback->reasonCodes.size()) : std::nullopt);
    }
    const auto* disconnect = std::get_if<MqttDisconnect>(&packet);
    if (disconnect && disconnect->properties.Has(MqttPropertyId::SESSION_EXPIRY_INTERVAL))
    {
        return ProtocolError("a server's session expiry interval [MQTT-3.14.2-2]");
    }
    return {};
}

MqttFault
MqttClientSession::CheckAnswer(uint16_t id, Stage stage, std::optional<std::size_t> codes) const
{
    const auto sent = m_open->sent.find(id);
    const bool answers = sent != m_open->sent.end() && sent->second.stage == stage &&
                         (!codes || *codes == sent->second.filters);
    return answers ? MqttFault{}
                   : ProtocolError("SUBACK or UNSUBACK answers nothing "
                                   "[MQTT-3.8.4-2, -6, MQTT-3.10.4-4]");
}

MqttFault
MqttClientSession::CheckPublish(const MqttPublish& publish) const
{
    const bool isOneMore = publish.qos > 0 && m_open->received.count(publish.packetId) == 0;
    return isOneMore && m_open->received.size() >= m_receiveMaximum // QoS 1 is acknowledged at once
               ? MqttFault{MqttReasonCode::RECEIVE_MAXIMUM_EXCEEDED,
                           "more than the receive maximum [MQTT-3.3.4-9]"}
               : MqttFault{};
}

std::optional<MqttClientSession::Outgoing>
MqttClientSession::NextAgain()
{
    const uint16_t id = m_open->again.front();
    m_open.Edit().again.pop_front();
    const auto found = m_open.Edit().sent.find(id);
    if (found == m_open->sent.end())
    {
        return Next(); // answered meanwhile
    }
    Sent& sent = found->second;
    sent.isOut = true;
    if (auto* causes = CauseObserver::Get())
    {
        causes->Resume({this, id},
                       CauseObserver::Kind::RETRANSMISSION,
                       "unacknowledged until reconnected");
    }
    ++m_inFlight;
    if (sent.stage == Stage::RELEASED)
    {
        return Outgoing{MqttCodec::Encode(MqttPacket(MqttPubrel{id}), m_version)};
    }
    sent.publish->dup = true; // [MQTT-3.3.1-1]
    return Outgoing{Encode(*sent.publish), nullptr, MqttReasonCode::SUCCESS, sent.publish->copy};
}

MqttClientSession::Outgoing
MqttClientSession::NextUnnumbered(Waiting& waiting, const MqttPublish& publish)
{
    SharedBytes bytes = Encode(publish);
    if (bytes.GetSize() > m_server.packetSize)
    {
        return Refuse(waiting, MqttReasonCode::PACKET_TOO_LARGE);
    }
    return {std::move(bytes), std::move(waiting.sent)};
}

std::optional<MqttClientSession::Outgoing>
MqttClientSession::NextNumbered(Waiting& waiting)
{
    auto* publish = std::get_if<MqttPublish>(&waiting.packet);
    auto* subscribe = std::get_if<MqttSubscribe>(&waiting.packet);
    auto* unsubscribe = std::get_if<MqttUnsubscribe>(&waiting.packet);
    const uint16_t id = m_ids.Allocate();
    if (id == 0)
    {
        return std::nullopt;
    }
    SharedBytes bytes;
    Sent sent{Stage::SUBSCRIBE, true, m_count++, 0, nullptr, nullptr};
    if (publish)
    {
        publish->packetId = id;
        bytes = Encode(*publish);
        sent.stage = publish->qos == 1 ? Stage::QOS_1 : Stage::QOS_2;
    }
    else if (subscribe)
    {
        subscribe->packetId = id;
        bytes = MqttCodec::Encode(MqttPacket(*subscribe), m_version);
        sent.filters = subscribe->subscriptions.size();
    }
    else
    {
        unsubscribe->packetId = id;
        bytes = MqttCodec::Encode(MqttPacket(*unsubscribe), m_version);
        sent.stage = Stage::UNSUBSCRIBE;
        sent.filters = unsubscribe->filters.size();
    }
    if (bytes.GetSize() > m_server.packetSize)
    {
        m_ids.Release(id);
        return Refuse(waiting, MqttReasonCode::PACKET_TOO_LARGE); // [MQTT-3.2.2-15]
    }
    m_inFlight += publish ? 1 : 0;
    if (publish)
    {
        sent.publish = std::make_unique<MqttPublish>(std::move(*publish));
    }
    sent.answered = std::move(waiting.answered);
    m_open.Edit().sent.emplace(id, std::move(sent));
    return Outgoing{std::move(bytes), std::move(waiting.sent)};
}

MqttClientSession::Outgoing
MqttClientSession::Refuse(Waiting& waiting, MqttReasonCode code) const
{
    Outgoing outgoing;
    outgoing.refusal = code;
    if (waiting.answered)
    {
        outgoing.sent = [answered = std::move(waiting.answered), code] {
            answered(MqttPuback{0, code});
        };
    }
    return outgoing;
}

SharedBytes
MqttClientSession::Encode(const MqttPublish& publish)
{
    SharedBytes bytes = MqttCodec::Encode(publish, m_version);
    // The first packet with an alias also has the topic, so it is larger. It must not be refused
    // for its size, or the server would not learn the alias.
    if (!m_aliases || !m_usesAliases || bytes.GetSize() + MAX_ALIAS_SIZE > m_server.packetSize)
    {
        return bytes;
    }
    MqttPublish shortened = publish;
    m_aliases->Apply(shortened);
    return MqttCodec::Encode(shortened, m_version);
}

MqttClientSession::Done
MqttClientSession::Finish(uint16_t id, Stage stage, const MqttPacket& answer)
{
    const auto sent = m_open.Edit().sent.find(id);
    if (sent == m_open->sent.end() || sent->second.stage != stage)
    {
        return nullptr; // it answers nothing: the standard names no error for that
    }
    const bool isCounted = stage < Stage::SUBSCRIBE && sent->second.isOut;
    m_inFlight -= isCounted ? 1 : 0;
    const Answered answered = std::move(sent->second.answered);
    m_open.Edit().sent.erase(sent);
    m_ids.Release(id);
    if (stage >= Stage::SUBSCRIBE && m_open->sent.empty() && m_open->received.empty() &&
        m_open->messages.empty() && m_open->again.empty())
    {
        m_open = {}; // a client of QoS 0 will not need it again
    }
    if (!answered)
    {
        return nullptr;
    }
    return [answered, answer] { answered(answer); };
}

} // namespace iotledger
} // namespace ns3
