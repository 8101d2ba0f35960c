/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "stream-server.h"

#include "ns3/boolean.h"
#include "ns3/class-log.h"
#include "ns3/rtmp-command.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(StreamServer);

NS_OBJECT_ENSURE_REGISTERED(StreamServer);

namespace
{

/// What a client asks for: `camera1?token=4a1e`.
struct StreamRequest
{
    std::string stream;
    std::string secret; //!< a key or a token

    explicit StreamRequest(const std::string& text)
        : stream(text.substr(0, text.find('?')))
    {
        const auto equals = text.find('=');
        secret = equals == std::string::npos ? "" : text.substr(equals + 1);
    }
};

RtmpMessage
MakeCommand(const RtmpCommand& command)
{
    return {RtmpType::COMMAND, command.name == "onStatus" ? 1U : 0U, 0, command.Encode()};
}

/// @param level `status` or `error`
RtmpMessage
MakeStatus(const std::string& level, const std::string& code, const std::string& description)
{
    return MakeCommand({"onStatus",
                        0,
                        {{},
                         RtmpCommand::Properties{{"level", level},
                                                 {"code", code},
                                                 {"description", description}}}});
}

/// @return a UUID of version 4 (RFC 4122, section 4.4).
std::string
MakeUuid(Crypto& crypto)
{
    auto bytes = crypto.GenerateAesKey(AesMode::AES_128_GCM).ToVector();
    bytes[6] = (bytes[6] & 0x0f) | 0x40;
    bytes[8] = (bytes[8] & 0x3f) | 0x80;
    auto text = SharedBytes(std::move(bytes)).ToHex();
    for (const auto dash : {8, 13, 18, 23})
    {
        text.insert(dash, 1, '-');
    }
    return text;
}

} // namespace

TypeId
StreamServer::GetTypeId()
{
    static TypeId tid =
        AddTxAndRx(TypeId("ns3::iotledger::StreamServer").SetParent<Application>())
            .SetGroupName("IotLedger")
            .AddConstructor<StreamServer>()
            .AddAttribute("Port",
                          "TCP port to listen at (IANA: 1935, macromedia-fcs)",
                          UintegerValue(1935),
                          MakeUintegerAccessor(&StreamServer::m_port),
                          MakeUintegerChecker<uint16_t>(1))
            .AddAttribute("GopCache",
                          "Whether the server sends a new viewer the latest group of pictures "
                          "(GOP), so that the viewer need not wait for the next key frame. The "
                          "default is the same as in the streaming server Node-Media-Server.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&StreamServer::m_hasGopCache),
                          MakeBooleanChecker())
            .AddAttribute("OutQueue",
                          "Messages that may wait for a viewer's connection before some are "
                          "dropped (default: nginx-rtmp-module's out_queue)",
                          UintegerValue(256),
                          MakeUintegerAccessor(&StreamServer::m_queue),
                          MakeUintegerChecker<uint32_t>(4))
            .AddAttribute("TokenLifetime",
                          "How long a viewer's access token is valid. A token can be used only "
                          "once. The default of one year approximates tokens that never expire, as "
                          "in crystalball, the video streaming sample in "
                          "nexus-lab/iot-service-blockchain-samples.",
                          TimeValue(Days(365)),
                          MakeTimeAccessor(&StreamServer::m_tokenLifetime),
                          MakeTimeChecker(Time()))
            .AddTraceSource("Published",
                            "A publisher has begun a stream",
                            MakeTraceSourceAccessor(&StreamServer::m_publishedTrace),
                            "ns3::iotledger::StreamServer::StreamTracedCallback")
            .AddTraceSource("Unpublished",
                            "A stream has ended",
                            MakeTraceSourceAccessor(&StreamServer::m_unpublishedTrace),
                            "ns3::iotledger::StreamServer::StreamTracedCallback")
            .AddTraceSource("ViewersChanged",
                            "A viewer has begun to play a stream, or has left it",
                            MakeTraceSourceAccessor(&StreamServer::m_viewersTrace),
                            "ns3::iotledger::StreamServer::ViewersTracedCallback")
            .AddTraceSource("Refused",
                            "A publisher or a viewer is refused",
                            MakeTraceSourceAccessor(&StreamServer::m_refusedTrace),
                            "ns3::iotledger::StreamServer::RefusedTracedCallback")
            .AddTraceSource("FrameDropped",
                            "A frame is not sent to viewers whose links are too slow",
                            MakeTraceSourceAccessor(&StreamServer::m_droppedTrace),
                            "ns3::iotledger::StreamServer::DroppedTracedCallback");
    return tid;
}

void
StreamServer::SetEnvironment(const NodeEnvironment& environment)
{
    m_environment = environment;
    m_environment.transport = Tap(environment.transport);
}

void
StreamServer::AddStream(const std::string& stream, const std::string& key)
{
    m_streams[stream].key = key;
}

std::string
StreamServer::IssueToken(const std::string& stream)
{
    const auto token = MakeUuid(*m_environment.crypto);
    m_tokens.Issue(token, stream, Simulator::Now() + m_tokenLifetime);
    return token;
}

void
StreamServer::RevokePublisher(const std::string& stream)
{
    const auto found = m_streams.find(stream);
    if (found == m_streams.end())
    {
        return;
    }
    found->second.key.reset();
    if (const auto publisher = found->second.publisher; publisher != 0)
    {
        m_connections.at(publisher)->End(
            MakeStatus("error", "NetStream.Publish.BadName", "publisher revoked"));
        EndStream(stream, found->second);
    }
}

void
StreamServer::Crash()
{
    if (m_state.Crash())
    {
        Drop();
        m_tokens = {};
    }
}

void
StreamServer::Restart()
{
    if (m_state.Restart())
    {
        StartApplication();
    }
}

void
StreamServer::DoDispose()
{
    m_connections.clear();
    m_environment = {};
    Application::DoDispose();
}

void
StreamServer::StartApplication()
{
    if (!m_state.Start())
    {
        return;
    }
    m_environment.transport->Listen(m_environment.node,
                                    m_port,
                                    std::make_shared<const RtmpFraming>(),
                                    [this](Ptr<MessageChannel> channel) { Accept(channel); });
}

void
StreamServer::StopApplication()
{
    m_state.Stop();
    Drop();
}

void
StreamServer::Drop()
{
    m_environment.transport->StopListening(m_environment.node, m_port);
    for (auto& [name, stream] : m_streams)
    {
        EndStream(name, stream);
    }
    for (const auto& [number, connection] : m_connections)
    {
        connection->Abort();
    }
    m_connections.clear();
    m_joined.clear();
}

void
StreamServer::Accept(Ptr<MessageChannel> channel)
{
    const auto number = ++m_accepted;
    m_connections[number] = std::make_unique<RtmpConnection>(
        m_environment,
        channel,
        RtmpConnection::Side::SERVER,
        m_queue,
        RtmpConnection::Callbacks{
            nullptr,
            [this, number](const RtmpMessage& message) { Receive(number, message); },
            [this, number] { HandleClosed(number); }});
}

void
StreamServer::Receive(uint64_t connection, const RtmpMessage& message)
{
    if (message.type == RtmpType::COMMAND)
    {
        HandleCommand(connection, message);
    }
    else
    {
        Relay(connection, message);
    }
}

void
StreamServer::HandleCommand(uint64_t connection, const RtmpMessage& message)
{
    const auto command = RtmpCommand::Decode(message.payload);
    if (!command || m_joined.count(connection) > 0)
    {
        return;
    }
    auto& client = *m_connections.at(connection);
    const StreamRequest request(command->GetText(1));
    if (command->name == "connect")
    {
        const RtmpCommand::Properties connected{{"level", "status"},
                                                {"code", "NetConnection.Connect.Success"},
                                                {"description", "Connection succeeded."}};
        client.Send(MakeCommand({"_result", command->transaction, {{}, connected}}));
    }
    else if (command->name == "createStream")
    {
        client.Send(MakeCommand({"_result", command->transaction, {{}, 1.0}}));
    }
    else if (command->name == "publish")
    {
        StartPublishing(connection, request.stream, request.secret);
    }
    else if (command->name == "play")
    {
        StartPlaying(connection, request.stream, request.secret);
    }
}

void
StreamServer::HandleClosed(uint64_t connection)
{
    if (const auto joined = m_joined.find(connection); joined != m_joined.end())
    {
        const auto name = joined->second;
        auto& stream = m_streams.at(name);
        m_joined.erase(joined);
        if (stream.publisher == connection)
        {
            EndStream(name, stream);
        }
        else if (stream.viewers.erase(connection) > 0)
        {
            IOT_LOG_DEBUG(StreamServer, name << " has " << stream.viewers.size() << " viewers");
            m_viewersTrace(name, stream.viewers.size());
        }
    }
    m_connections.erase(connection);
}

void
StreamServer::StartPublishing(uint64_t connection, const std::string& name, const std::string& key)
{
    const auto found = m_streams.find(name);
    if (found == m_streams.end() || found->second.key != key)
    {
        Refuse(connection, "NetStream.Publish.BadName", name, "key wrong or revoked");
        return;
    }
    auto& stream = found->second;
    if (stream.publisher != 0)
    {
        m_connections.at(stream.publisher)
            ->End(
                MakeStatus("error", "NetStream.Publish.BadName", "replaced by another publisher"));
        EndStream(name, stream);
    }
    stream.publisher = connection;
    m_joined[connection] = name;
    m_connections.at(connection)
        ->Send(MakeStatus("status", "NetStream.Publish.Start", "Start publishing"));
    IOT_LOG_INFO(StreamServer, "stream " << name << " is published");
    m_publishedTrace(name);
}

void
StreamServer::StartPlaying(uint64_t connection, const std::string& name, const std::string& token)
{
    const auto found = m_streams.find(name);
    if (found == m_streams.end() || found->second.publisher == 0)
    {
        Refuse(connection, "NetStream.Play.StreamNotFound", name, "no such stream");
        return;
    }
    const auto outcome = m_tokens.Redeem(token, name, Simulator::Now());
    if (outcome != StreamTokens::Outcome::ACCEPTED)
    {
        Refuse(connection, "NetStream.Play.Failed", name, StreamTokens::Describe(outcome));
        return;
    }
    auto& stream = found->second;
    auto& viewer = *m_connections.at(connection);
    viewer.Send(MakeStatus("status", "NetStream.Play.Start", "Start live"));
    if (!m_hasGopCache || stream.cache.GetMessages().empty())
    {
        viewer.AwaitKeyFrame();
    }
    else
    {
        for (const auto& message : stream.cache.GetMessages())
        {
            viewer.Send(message);
        }
    }
    m_joined[connection] = name;
    stream.viewers.insert(connection);
    m_viewersTrace(name, stream.viewers.size());
}

void
StreamServer::Relay(uint64_t connection, const RtmpMessage& message)
{
    const auto joined = m_joined.find(connection);
    const auto frame = StreamFrame::FromMessage(message);
    if (joined == m_joined.end() || !frame)
    {
        return;
    }
    auto& stream = m_streams.at(joined->second);
    if (stream.publisher != connection)
    {
        return;
    }
    stream.cache.Add(message, frame->kind);
    uint32_t dropped = 0;
    for (const auto viewer : stream.viewers)
    {
        dropped += m_connections.at(viewer)->Offer(message, frame->kind) ? 0 : 1;
    }
    if (dropped > 0)
    {
        m_droppedTrace(joined->second, *frame, dropped);
    }
}

void
StreamServer::Refuse(uint64_t connection,
                     const std::string& code,
                     const std::string& stream,
                     const std::string& why)
{
    m_connections.at(connection)->End(MakeStatus("error", code, why));
    IOT_LOG_INFO(StreamServer, "refused " << stream << ": " << why);
    m_refusedTrace(stream, why);
}

void
StreamServer::EndStream(const std::string& name, Stream& stream)
{
    if (std::exchange(stream.publisher, 0) == 0)
    {
        return;
    }
    stream.cache = {};
    const auto viewers = std::exchange(stream.viewers, {});
    for (const auto viewer : viewers)
    {
        m_connections.at(viewer)->End(
            MakeStatus("status", "NetStream.Play.UnpublishNotify", "stream ended"));
    }
    IOT_LOG_INFO(StreamServer, "stream " << name << " ended");
    m_unpublishedTrace(name);
    if (!viewers.empty())
    {
        m_viewersTrace(name, 0);
    }
}

} // namespace iotledger
} // namespace ns3
