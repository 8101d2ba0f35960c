/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "stream-viewer.h"

#include "ns3/class-log.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(StreamViewer);

NS_OBJECT_ENSURE_REGISTERED(StreamViewer);

namespace
{

constexpr uint32_t VIEWER_QUEUE = 256; //!< of commands, which are never dropped

} // namespace

TypeId
StreamViewer::GetTypeId()
{
    static TypeId tid =
        AddTxAndRx(TypeId("ns3::iotledger::StreamViewer").SetParent<Application>())
            .SetGroupName("IotLedger")
            .AddConstructor<StreamViewer>()
            .AddAttribute("Remote",
                          "Address and port of the server",
                          AddressValue(),
                          MakeAddressAccessor(&StreamViewer::m_remote),
                          MakeAddressChecker())
            .AddAttribute("StartBuffer",
                          "Duration of video that a player buffers before playback starts. The "
                          "default is from ExoPlayer 2.16.1, the player of the video streaming "
                          "sample crystalball (nexus-lab/iot-service-blockchain-samples).",
                          TimeValue(MilliSeconds(2500)),
                          MakeTimeAccessor(&StreamViewer::m_startBuffer),
                          MakeTimeChecker(Time()))
            .AddAttribute("ResumeBuffer",
                          "Duration of video that a player buffers before playback resumes after a "
                          "stall.",
                          TimeValue(Seconds(5)),
                          MakeTimeAccessor(&StreamViewer::m_resumeBuffer),
                          MakeTimeChecker(Time()))
            .AddTraceSource("Accepted",
                            "The server has accepted the token",
                            MakeTraceSourceAccessor(&StreamViewer::m_acceptedTrace),
                            "ns3::iotledger::StreamViewer::AcceptedTracedCallback")
            .AddTraceSource("Started",
                            "The first picture is shown",
                            MakeTraceSourceAccessor(&StreamViewer::m_startedTrace),
                            "ns3::iotledger::StreamViewer::StartedTracedCallback")
            .AddTraceSource("FrameShown",
                            "A picture is shown",
                            MakeTraceSourceAccessor(&StreamViewer::m_shownTrace),
                            "ns3::iotledger::StreamViewer::ShownTracedCallback")
            .AddTraceSource("Stalled",
                            "Playing had stalled and goes on",
                            MakeTraceSourceAccessor(&StreamViewer::m_stalledTrace),
                            "ns3::iotledger::StreamViewer::StalledTracedCallback")
            .AddTraceSource("FramesMissed",
                            "Pictures were dropped on their way",
                            MakeTraceSourceAccessor(&StreamViewer::m_missedTrace),
                            "ns3::iotledger::StreamViewer::MissedTracedCallback")
            .AddTraceSource("Refused",
                            "The server has refused the stream, or could not be reached",
                            MakeTraceSourceAccessor(&StreamViewer::m_refusedTrace),
                            "ns3::iotledger::StreamViewer::EndedTracedCallback")
            .AddTraceSource("Ended",
                            "The server has ended the stream, or the connection is lost",
                            MakeTraceSourceAccessor(&StreamViewer::m_endedTrace),
                            "ns3::iotledger::StreamViewer::EndedTracedCallback");
    return tid;
}

void
StreamViewer::SetEnvironment(const NodeEnvironment& environment)
{
    m_environment = environment;
    m_environment.transport = Tap(environment.transport);
}

void
StreamViewer::Play(const std::string& stream, const std::string& token)
{
    if (m_isStopped)
    {
        return;
    }
    Stop();
    IOT_LOG_INFO(StreamViewer, "plays " << stream);
    m_asked = Simulator::Now();
    m_isAccepted = false;
    m_hasShown = false;
    m_expected.reset();
    m_buffer.emplace(PlayoutBuffer::Settings{m_startBuffer, m_resumeBuffer});
    m_client = std::make_shared<RtmpClient>(
        m_environment,
        m_remote,
        "play",
        stream + "?token=" + token,
        VIEWER_QUEUE,
        RtmpClient::Callbacks{[this] {
                                  m_isAccepted = true;
                                  m_acceptedTrace();
                              },
                              [this](const RtmpMessage& message) { Receive(message); },
                              [this](const std::string& why) { HandleEnd(why); }});
}

void
StreamViewer::Stop()
{
    m_event.Cancel();
    if (m_client)
    {
        m_client->Abort();
        // A callback of the client may have led here: it must outlive that.
        Simulator::ScheduleNow([client = std::exchange(m_client, nullptr)] {});
    }
}

void
StreamViewer::Crash()
{
    const bool wasPlaying = m_client != nullptr;
    Stop();
    if (wasPlaying)
    {
        m_endedTrace("crashed");
    }
}

void
StreamViewer::Restart()
{
}

void
StreamViewer::DoDispose()
{
    m_client.reset();
    m_environment = {};
    Application::DoDispose();
}

void
StreamViewer::StopApplication()
{
    m_isStopped = true;
    Stop();
}

void
StreamViewer::Receive(const RtmpMessage& message)
{
    const auto frame = StreamFrame::FromMessage(message);
    if (!frame || frame->kind == StreamFrame::Kind::AUDIO)
    {
        return;
    }
    const auto expected = std::exchange(m_expected, frame->number + 1);
    if (expected && frame->number > *expected)
    {
        IOT_LOG_DEBUG(StreamViewer, "missed " << frame->number - *expected << " frames");
        m_missedTrace(frame->number - *expected);
    }
    if (const auto stall = m_buffer->Add(*frame, Simulator::Now()))
    {
        IOT_LOG_INFO(StreamViewer, "stalled for " << stall->As(Time::S));
        m_stalledTrace(*stall);
    }
    Plan();
}

void
StreamViewer::Plan()
{
    const auto due = m_buffer->GetNext();
    if (due && m_event.IsExpired())
    {
        const Time wait = std::max(Time(), *due - Simulator::Now()); // publishers may lie
        m_event = Simulator::Schedule(wait, &StreamViewer::Show, this);
    }
}

void
StreamViewer::Show()
{
    const auto frame = m_buffer->Take();
    if (!std::exchange(m_hasShown, true))
    {
        IOT_LOG_INFO(StreamViewer, "shows the first frame");
        m_startedTrace(Simulator::Now() - m_asked);
    }
    m_shownTrace(frame, Simulator::Now() - frame.captured);
    Plan();
}

void
StreamViewer::HandleEnd(const std::string& why)
{
    m_client.reset();
    (m_isAccepted ? m_endedTrace : m_refusedTrace)(why);
}

} // namespace iotledger
} // namespace ns3
