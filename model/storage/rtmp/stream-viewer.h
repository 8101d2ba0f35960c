/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STREAM_VIEWER_H
#define STREAM_VIEWER_H

#include "ns3/application.h"
#include "ns3/crashable.h"
#include "ns3/event-id.h"
#include "ns3/message-traces.h"
#include "ns3/playout-buffer.h"
#include "ns3/rtmp-client.h"
#include "ns3/trace-source.h"

#include <memory>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A player of live streams from a StreamServer.
 *
 *     auto viewer = CreateObject<StreamViewer>();
 *     viewer->SetEnvironment(environment);
 *     viewer->SetAttribute("Remote", AddressValue(InetSocketAddress(server, 1935)));
 *     node->AddApplication(viewer);
 *     ...
 *     viewer->Play("camera1", token); // inside the run, when it has a token
 *
 * PlayoutBuffer says when it shows what. Sound is received and not looked at.
 * Left out: the time that decoding takes.
 */
class StreamViewer : public Application, public Crashable, public MessageTraces
{
  public:
    static TypeId GetTypeId();

    void SetEnvironment(const NodeEnvironment& environment);

    /// Asks the server for @p stream; leaves the one that it played before.
    void Play(const std::string& stream, const std::string& token);

    void Stop(); //!< leaves the stream at once

    /// Loses the stream and the pictures in its buffer. If it was playing, or had asked to, Ended
    /// reports "crashed".
    void Crash() override;
    void Restart() override; //!< does nothing: a player waits for the next call of Play

    /// The server has accepted the token, and will send the stream.
    typedef void (*AcceptedTracedCallback)();
    /// The first picture is shown, @p startUp after Play was called.
    typedef void (*StartedTracedCallback)(Time startUp);
    /// @p frame is shown, @p behind after it was captured.
    typedef void (*ShownTracedCallback)(const StreamFrame& frame, Time behind);
    /// Playing had stalled for @p duration, since the next picture had not come, and goes on.
    typedef void (*StalledTracedCallback)(Time duration);
    /// So many pictures in a row were dropped on their way.
    typedef void (*MissedTracedCallback)(uint32_t pictures);
    /// The server has refused or ended the stream, or the connection is lost; @p why in words.
    typedef void (*EndedTracedCallback)(const std::string& why);

  protected:
    void DoDispose() override;

  private:
    void StopApplication() override;
    void Receive(const RtmpMessage& message);
    void Plan();
    void Show();
    void HandleEnd(const std::string& why);

    Address m_remote;
    Time m_startBuffer;
    Time m_resumeBuffer;
    NodeEnvironment m_environment;

    std::shared_ptr<RtmpClient> m_client;
    std::optional<PlayoutBuffer> m_buffer;
    Time m_asked;                       //!< when Play was called
    bool m_isAccepted{false};           //!< by the server
    bool m_hasShown{false};             //!< a picture of this stream
    std::optional<uint32_t> m_expected; //!< number of the next picture
    EventId m_event;
    TraceSource<> m_acceptedTrace;
    TraceSource<Time> m_startedTrace;
    TraceSource<const StreamFrame&, Time> m_shownTrace;
    TraceSource<Time> m_stalledTrace;
    TraceSource<uint32_t> m_missedTrace;
    TraceSource<const std::string&> m_refusedTrace;
    TraceSource<const std::string&> m_endedTrace;
    bool m_isStopped{false}; //!< its stop time has come
};

} // namespace iotledger
} // namespace ns3

#endif /* STREAM_VIEWER_H */
