/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STREAM_PUBLISHER_H
#define STREAM_PUBLISHER_H

#include "ns3/application.h"
#include "ns3/crashable.h"
#include "ns3/data-rate.h"
#include "ns3/event-id.h"
#include "ns3/message-traces.h"
#include "ns3/program-state.h"
#include "ns3/random-variable-stream.h"
#include "ns3/rtmp-client.h"
#include "ns3/trace-source.h"
#include "ns3/video-schedule.h"

#include <memory>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A camera that publishes its video, and perhaps sound, to a StreamServer.
 *
 *     auto camera = CreateObject<StreamPublisher>();
 *     camera->SetEnvironment(environment);
 *     camera->SetAttribute("Remote", AddressValue(InetSocketAddress(server, 1935)));
 *     camera->SetAttribute("Stream", StringValue("camera1"));
 *     camera->SetAttribute("Key", StringValue("secret"));
 *     node->AddApplication(camera);
 *
 * It publishes from the application's start until its stop, or until the server ends it. If its
 * link is too slow it drops pictures, as the server does for its viewers. If it loses its
 * connection, it connects again each ReconnectDelay and begins a new stream.
 *
 * Source of the defaults: nexus-lab/iot-service-blockchain-samples, crystalball/README.md, which
 * has ffmpeg encode 10 pictures a second by x264. Left out: the time that encoding takes.
 */
class StreamPublisher : public Application, public Crashable, public MessageTraces
{
  public:
    static TypeId GetTypeId();

    void SetEnvironment(const NodeEnvironment& environment);

    /// Pins the random stream. @return how many were taken.
    int64_t AssignStreams(int64_t stream);

    /// Loses its connection and the pictures that wait for it.
    void Crash() override;
    void Restart() override; //!< begins a new stream, with a key frame

    /// A picture or a piece of sound goes to the server, or is dropped before.
    typedef void (*FrameTracedCallback)(const StreamFrame& frame);
    /// The server does not accept the stream any more, or not at all; @p why in its words.
    typedef void (*EndedTracedCallback)(const std::string& why);

  protected:
    void DoDispose() override;

  private:
    void StartApplication() override;
    void StopApplication() override;
    void Connect();
    void HandleEnd(const std::string& why);
    void Drop(); //!< ends the connection and all events
    void StartVideo();
    void PlanVideo();
    void PlanSound();
    void Send(StreamFrame frame);

    Address m_remote;
    std::string m_stream;
    std::string m_key;
    double m_frameRate;
    DataRate m_bitRate;
    uint32_t m_keyFrameInterval;
    double m_keyFrameWeight;
    Ptr<RandomVariableStream> m_sizeFactor;
    DataRate m_soundBitRate;
    uint32_t m_queue;
    Time m_reconnectDelay; //!< zero: it does not connect again
    NodeEnvironment m_environment;
    ProgramState m_state;
    bool m_isReconnecting{false}; //!< Ended has reported the loss of the connection

    std::unique_ptr<RtmpClient> m_client;
    std::optional<VideoSchedule> m_schedule;
    Time m_start;              //!< of the stream
    uint32_t m_soundNumber{0}; //!< of the next piece of sound
    EventId m_videoEvent;
    EventId m_soundEvent;
    EventId m_reconnection;
    TraceSource<const StreamFrame&> m_sentTrace;
    TraceSource<const StreamFrame&> m_droppedTrace;
    TraceSource<const std::string&> m_endedTrace;
};

} // namespace iotledger
} // namespace ns3

#endif /* STREAM_PUBLISHER_H */
