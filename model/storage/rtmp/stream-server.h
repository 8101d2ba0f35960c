/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STREAM_SERVER_H
#define STREAM_SERVER_H

#include "ns3/application.h"
#include "ns3/crashable.h"
#include "ns3/gop-cache.h"
#include "ns3/message-traces.h"
#include "ns3/program-state.h"
#include "ns3/rtmp-connection.h"
#include "ns3/stream-tokens.h"
#include "ns3/trace-source.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief An RTMP server for live streams: takes each from one publisher and passes it on to
 * viewers.
 *
 *     auto server = CreateObject<StreamServer>();
 *     server->SetEnvironment(environment);
 *     server->AddStream("camera1", "secret");           // who knows the key may publish
 *     node->AddApplication(server);
 *     const auto token = server->IssueToken("camera1"); // lets one viewer play it once
 *
 * A viewer who comes late gets the last group of pictures at once, or waits for the next key frame.
 * A viewer whose link is too slow loses pictures (see StreamOutbox). When a stream ends, its
 * viewers are told and their connections closed. A second publisher who knows the key takes the
 * place of the first.
 *
 * The server's process pays for taking each message from a socket and for handing it to the socket
 * of each viewer. The cost of finding out whom to send it to is taken as nothing beside these.
 *
 * Source: nexus-lab/iot-service-blockchain-samples, crystalball/server/rtmp.go (keys, tokens, who
 * takes whose place); nginx-rtmp-module 1.2.2 and Node-Media-Server (see StreamOutbox, GopCache).
 * Left out: transcoding, recording, passing streams on to other servers, and time limits for
 * clients that say nothing.
 */
class StreamServer : public Application, public Crashable, public MessageTraces
{
  public:
    static TypeId GetTypeId();

    void SetEnvironment(const NodeEnvironment& environment);

    /// Lets whoever knows @p key publish @p stream.
    void AddStream(const std::string& stream, const std::string& key);

    /// Makes a token (a random UUID) for one viewer of @p stream.
    std::string IssueToken(const std::string& stream);

    /// Ends @p stream at once, and accepts no publisher for it until AddStream gives it a new key.
    void RevokePublisher(const std::string& stream);

    /// Keeps the keys of the streams, and which are revoked. Loses its connections, and all tokens:
    /// one that was issued before is unknown afterwards.
    void Crash() override;
    void Restart() override; //!< waits for publishers to connect again

    /// A publisher has begun or ended @p stream.
    typedef void (*StreamTracedCallback)(const std::string& stream);
    /// So many viewers play @p stream now.
    typedef void (*ViewersTracedCallback)(const std::string& stream, uint32_t viewers);
    /// A publisher or a viewer of @p stream is refused; @p why says the reason in words.
    typedef void (*RefusedTracedCallback)(const std::string& stream, const std::string& why);
    /// @p frame is not sent to so many viewers, whose links are too slow.
    typedef void (*DroppedTracedCallback)(const std::string& stream,
                                          const StreamFrame& frame,
                                          uint32_t viewers);

  protected:
    void DoDispose() override;

  private:
    struct Stream
    {
        std::optional<std::string> key; //!< nothing: revoked
        uint64_t publisher{0};          //!< the number of its connection; 0: none
        std::set<uint64_t> viewers;
        GopCache cache;
    };

    void StartApplication() override;
    void StopApplication() override;
    void Drop(); //!< ends all streams and connections

    void Accept(Ptr<MessageChannel> channel);
    void Receive(uint64_t connection, const RtmpMessage& message);
    void HandleCommand(uint64_t connection, const RtmpMessage& message);
    void HandleClosed(uint64_t connection);
    void StartPublishing(uint64_t connection, const std::string& stream, const std::string& key);
    void StartPlaying(uint64_t connection, const std::string& stream, const std::string& token);
    void Relay(uint64_t connection, const RtmpMessage& message);
    void Refuse(uint64_t connection,
                const std::string& code,
                const std::string& stream,
                const std::string& why);
    void EndStream(const std::string& name, Stream& stream);

    uint16_t m_port;
    bool m_hasGopCache;
    uint32_t m_queue;
    Time m_tokenLifetime;
    NodeEnvironment m_environment;
    ProgramState m_state;
    StreamTokens m_tokens;
    std::map<std::string, Stream> m_streams;
    uint64_t m_accepted{0}; //!< numbers the connections
    std::map<uint64_t, std::unique_ptr<RtmpConnection>> m_connections;
    std::map<uint64_t, std::string> m_joined; //!< which stream a connection publishes or plays

    TraceSource<const std::string&> m_publishedTrace;
    TraceSource<const std::string&> m_unpublishedTrace;
    TraceSource<const std::string&, uint32_t> m_viewersTrace;
    TraceSource<const std::string&, const std::string&> m_refusedTrace;
    TraceSource<const std::string&, const StreamFrame&, uint32_t> m_droppedTrace;
};

} // namespace iotledger
} // namespace ns3

#endif /* STREAM_SERVER_H */
