/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "stream-publisher.h"

#include "ns3/class-log.h"
#include "ns3/double.h"
#include "ns3/pointer.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(StreamPublisher);

NS_OBJECT_ENSURE_REGISTERED(StreamPublisher);

namespace
{

constexpr double SOUND_PIECE = 1024.0 / 44100; //!< [s] samples of an AAC frame (ISO/IEC 14496-3)

} // namespace

TypeId
StreamPublisher::GetTypeId()
{
    static TypeId tid =
        AddTxAndRx(TypeId("ns3::iotledger::StreamPublisher").SetParent<Application>())
            .SetGroupName("IotLedger")
            .AddConstructor<StreamPublisher>()
            .AddAttribute("Remote",
                          "Address and port of the server",
                          AddressValue(),
                          MakeAddressAccessor(&StreamPublisher::m_remote),
                          MakeAddressChecker())
            .AddAttribute("Stream",
                          "Name of the stream",
                          StringValue("camera"),
                          MakeStringAccessor(&StreamPublisher::m_stream),
                          MakeStringChecker())
            .AddAttribute("Key",
                          "What the server asks of the stream's publisher",
                          StringValue(""),
                          MakeStringAccessor(&StreamPublisher::m_key),
                          MakeStringChecker())
            .AddAttribute("FrameRate",
                          "Frames per second. The default is from crystalball, the video streaming "
                          "sample in nexus-lab/iot-service-blockchain-samples.",
                          DoubleValue(10),
                          MakeDoubleAccessor(&StreamPublisher::m_frameRate),
                          MakeDoubleChecker<double>(0.01, 1000))
            .AddAttribute("BitRate",
                          "Mean bit rate of the video. Default: the lowest rate for buffered video "
                          "in IEEE 802.11-14/0571r12, table 5.",
                          DataRateValue(DataRate("2Mbps")),
                          MakeDataRateAccessor(&StreamPublisher::m_bitRate),
                          MakeDataRateChecker())
            .AddAttribute("KeyFrameInterval",
                          "Number of frames from one key frame to the next. The default is that of "
                          "the encoder x264 (option keyint).",
                          UintegerValue(250),
                          MakeUintegerAccessor(&StreamPublisher::m_keyFrameInterval),
                          MakeUintegerChecker<uint32_t>(1))
            .AddAttribute("KeyFrameWeight",
                          "Size of a key frame, in the mean size of other pictures. It depends on "
                          "how much moves: the default is a guess",
                          DoubleValue(10),
                          MakeDoubleAccessor(&StreamPublisher::m_keyFrameWeight),
                          MakeDoubleChecker<double>(1))
            .AddAttribute("SizeFactor",
                          "Multiplies the size of each picture; 1 in the mean (default: the "
                          "variance of RFC 8593, chapter 5: a Laplace distribution of scale "
                          "0.15)",
                          StringValue("ns3::NormalRandomVariable[Mean=1|Variance=0.045|Bound=0.9]"),
                          MakePointerAccessor(&StreamPublisher::m_sizeFactor),
                          MakePointerChecker<RandomVariableStream>())
            .AddAttribute("SoundBitRate",
                          "Of AAC sound at 44.1 kHz; 0: none (default: crystalball's)",
                          DataRateValue(DataRate(0)),
                          MakeDataRateAccessor(&StreamPublisher::m_soundBitRate),
                          MakeDataRateChecker())
            .AddAttribute("OutQueue",
                          "Messages that may wait for the connection before some are dropped "
                          "(default: that of StreamServer)",
                          UintegerValue(256),
                          MakeUintegerAccessor(&StreamPublisher::m_queue),
                          MakeUintegerChecker<uint32_t>(4))
            .AddAttribute("ReconnectDelay",
                          "From the loss of the connection, or an attempt that has failed, to the "
                          "next attempt; 0: there is none (default: OBS Studio's RetryDelay)",
                          TimeValue(Seconds(2)),
                          MakeTimeAccessor(&StreamPublisher::m_reconnectDelay),
                          MakeTimeChecker(Time()))
            .AddTraceSource("FrameSent",
                            "A frame goes to the server",
                            MakeTraceSourceAccessor(&StreamPublisher::m_sentTrace),
                            "ns3::iotledger::StreamPublisher::FrameTracedCallback")
            .AddTraceSource("FrameDropped",
                            "A frame is not sent, as the link is too slow",
                            MakeTraceSourceAccessor(&StreamPublisher::m_droppedTrace),
                            "ns3::iotledger::StreamPublisher::FrameTracedCallback")
            .AddTraceSource("Ended",
                            "The server has refused or ended the stream, or the connection is lost",
                            MakeTraceSourceAccessor(&StreamPublisher::m_endedTrace),
                            "ns3::iotledger::StreamPublisher::EndedTracedCallback");
    return tid;
}

void
StreamPublisher::SetEnvironment(const NodeEnvironment& environment)
{
    m_environment = environment;
    m_environment.transport = Tap(environment.transport);
}

int64_t
StreamPublisher::AssignStreams(int64_t stream)
{
    m_sizeFactor->SetStream(stream);
    return 1;
}

void
StreamPublisher::Crash()
{
    m_state.Crash();
    Drop();
}

void
StreamPublisher::Restart()
{
    if (m_state.Restart())
    {
        StartApplication();
    }
}

void
StreamPublisher::DoDispose()
{
    m_reconnection.Cancel();
    m_client.reset();
    m_environment = {};
    Application::DoDispose();
}

void
StreamPublisher::StartApplication()
{
    if (m_state.Start())
    {
        m_isReconnecting = false;
        Connect();
    }
}

void
StreamPublisher::StopApplication()
{
    m_state.Stop();
    Drop();
}

void
StreamPublisher::Connect()
{
    IOT_LOG_INFO(StreamPublisher, m_environment.name << " connects to publish its stream");
    m_client = std::make_unique<RtmpClient>(
        m_environment,
        m_remote,
        "publish",
        m_stream + "?key=" + m_key,
        m_queue,
        RtmpClient::Callbacks{[this] { StartVideo(); },
                              nullptr,
                              [this](const std::string& why) { HandleEnd(why); }});
}

void
StreamPublisher::HandleEnd(const std::string& why)
{
    m_videoEvent.Cancel();
    m_soundEvent.Cancel();
    m_client.reset();
    const bool isLost = why == RtmpClient::LOST;
    if (isLost && !m_reconnectDelay.IsZero())
    {
        m_reconnection = Simulator::Schedule(m_reconnectDelay, &StreamPublisher::Connect, this);
    }
    if (!std::exchange(m_isReconnecting, isLost) || !isLost)
    {
        IOT_LOG_INFO(StreamPublisher, "its stream ended: " << why);
        m_endedTrace(why);
    }
}

void
StreamPublisher::Drop()
{
    m_reconnection.Cancel();
    m_videoEvent.Cancel();
    m_soundEvent.Cancel();
    if (m_client)
    {
        m_client->Abort();
        m_client.reset();
    }
}

void
StreamPublisher::StartVideo()
{
    m_isReconnecting = false;
    m_soundNumber = 0;
    m_start = Simulator::Now();
    m_schedule.emplace(
        VideoSchedule::Settings{m_frameRate, m_bitRate, m_keyFrameInterval, m_keyFrameWeight});
    PlanVideo();
    if (m_soundBitRate.GetBitRate() > 0)
    {
        PlanSound();
    }
}

void
StreamPublisher::PlanVideo()
{
    const auto wait = m_start + m_schedule->GetNext() - Simulator::Now();
    m_videoEvent = Simulator::Schedule(wait, [this] {
        Send(m_schedule->Take(m_sizeFactor->GetValue()));
        PlanVideo();
    });
}

void
StreamPublisher::PlanSound()
{
    const auto wait = m_start + Seconds(m_soundNumber * SOUND_PIECE) - Simulator::Now();
    m_soundEvent = Simulator::Schedule(wait, [this] {
        StreamFrame sound;
        sound.kind = StreamFrame::Kind::AUDIO;
        sound.number = m_soundNumber++;
        const double size = static_cast<double>(m_soundBitRate.GetBitRate()) / 8 * SOUND_PIECE;
        sound.size = std::max(StreamFrame::MINIMUM_SIZE, static_cast<uint32_t>(size));
        Send(sound);
        PlanSound();
    });
}

void
StreamPublisher::Send(StreamFrame frame)
{
    frame.captured = Simulator::Now();
    const auto timestamp = static_cast<uint32_t>((frame.captured - m_start).GetMilliSeconds());
    const bool isSent = m_client->Offer(frame.ToMessage(timestamp), frame.kind);
    (isSent ? m_sentTrace : m_droppedTrace)(frame);
}

} // namespace iotledger
} // namespace ns3
