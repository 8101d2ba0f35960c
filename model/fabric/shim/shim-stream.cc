/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "shim-stream.h"

#include "ns3/fabric-environment.h"

#include <algorithm>
#include <csignal>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint32_t SHIM_WINDOW = 1 << 24;        //!< [B]
constexpr std::size_t SOCKET_PIECE = 1 << 16;    //!< [B] sent or received at once
constexpr std::chrono::seconds PING_INTERVAL{2}; //!< between two looks for pings
constexpr const char* STREAM_ENDED = "has ended its gRPC stream";
constexpr const char* NOT_GRPC = "has sent bytes that are not gRPC (TLS must be off)";

} // namespace

ShimStream::ShimStream(LoopbackSocket socket, bool isDialed)
    : m_socket(std::move(socket)),
      m_isDialed(isDialed),
      m_session({isDialed, SHIM_WINDOW, 0}, *this),
      m_received(SOCKET_PIECE)
{
    m_reader.SetLimit(FABRIC_MAX_MESSAGE);
    if (!isDialed)
    {
        m_stream = m_session.SubmitRequest({{":method", "POST"},
                                            {":scheme", "http"},
                                            {":path", "/protos.Chaincode/Connect"},
                                            {":authority", "localhost"},
                                            {"content-type", "application/grpc"},
                                            {"te", "trailers"}});
    }
    m_pings = std::thread([this] { AnswerPings(); });
}

ShimStream::~ShimStream()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isClosing = true;
    }
    m_closing.notify_one();
    m_pings.join();
}

void
ShimStream::Send(const SharedBytes& message)
{
    const std::lock_guard lock(m_mutex);
    m_messages.push_back(0); // not compressed
    for (const int shift : {24, 16, 8, 0})
    {
        m_messages.push_back(static_cast<uint8_t>(message.GetSize() >> shift));
    }
    m_messages.resize(m_messages.size() + message.GetSize());
    message.CopyTo(m_messages.data() + m_messages.size() - message.GetSize());
    m_session.Resume(m_stream);
}

SharedBytes
ShimStream::Receive(const RealWait& wait)
{
    const std::lock_guard lock(m_mutex);
    while (true)
    {
        if (wait.IsOver()) // also for a chaincode that never stops sending
        {
            wait.Check();
        }
        if (auto message = m_reader.Next())
        {
            return std::move(*message);
        }
        Exchange(wait);
    }
}

std::optional<SharedBytes>
ShimStream::ReceiveUnlessQuiet(const RealWait& wait)
{
    const std::lock_guard lock(m_mutex);
    auto message = m_reader.Next();
    for (int pings = 0; !message && pings < 2; ++pings)
    {
        Flush(); // or the ping would overtake the messages
        m_session.Ping({});
        for (m_awaitsPingAck = true; m_awaitsPingAck; wait.Check())
        {
            Exchange(wait);
        }
        message = m_reader.Next();
    }
    return message;
}

void
ShimStream::Exchange(const RealWait& wait)
{
    if (m_failure == STREAM_ENDED)
    {
        throw ProgramEnded(m_failure);
    }
    if (!m_failure.empty())
    {
        throw ProgramError(m_failure);
    }
    Flush();
    if (!(m_frames.empty() ? Read(true) : m_socket.Await(true) && Read(false)))
    {
        wait.Check();
    }
}

void
ShimStream::Flush()
{
    do
    {
        if (m_frames.empty())
        {
            FrameBatch batch;
            if (!m_session.Pull(batch, SOCKET_PIECE))
            {
                throw ProgramError(NOT_GRPC);
            }
            m_frames = batch.Take().ToVector();
        }
        if (m_frames.empty())
        {
            break;
        }
        m_socket.Send(m_frames);
    } while (m_frames.empty());
    if (m_session.HasSentGoAway()) // nghttp2's answer to a violation of the protocol
    {
        throw ProgramError(NOT_GRPC);
    }
}

bool
ShimStream::Read(bool waits)
{
    const auto size = m_socket.Receive(m_received, waits);
    if (!m_session.Receive(SharedBytes({reinterpret_cast<const char*>(m_received.data()), size})))
    {
        throw ProgramError(NOT_GRPC);
    }
    m_reader.TakeBegun();
    if (m_reader.GetFault() != GrpcMessageReader::Fault::NONE)
    {
        m_failure = m_reader.GetFault() == GrpcMessageReader::Fault::TOO_LARGE
                        ? "has sent a message of more than 100 MB"
                        : "has sent a compressed message";
    }
    if (m_unreturned > SHIM_WINDOW / 2)
    {
        m_session.UpdateWindow(0, static_cast<uint32_t>(m_unreturned));
        m_session.UpdateWindow(m_stream, static_cast<uint32_t>(std::exchange(m_unreturned, 0)));
    }
    return size > 0;
}

void
ShimStream::AnswerPings()
{
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, nullptr);
    std::unique_lock lock(m_mutex);
    while (!m_closing.wait_for(lock, PING_INTERVAL, [this] { return m_isClosing; }))
    {
        try
        {
            if (m_failure.empty())
            {
                Read(false);
                Flush();
            }
        }
        catch (const ProgramEnded&)
        {
            m_failure = STREAM_ENDED;
        }
        catch (const ProgramError& error)
        {
            m_failure = error.what();
        }
    }
}

void
ShimStream::BeginHeaders(int32_t /* stream */)
{
}

void
ShimStream::AddHeader(int32_t /* stream */, std::string_view name, std::string_view value)
{
    if ((name == ":path" && value != "/protos.ChaincodeSupport/Register") ||
        (name == ":status" && value != "200") || (name == "grpc-status" && value == "12"))
    {
        m_failure = "does not speak Fabric's chaincode protocol"; // 12 is UNIMPLEMENTED
    }
}

void
ShimStream::EndHeaders(int32_t stream, bool endsStream)
{
    if (m_isDialed && m_stream == 0)
    {
        m_stream = stream;
        m_session.SubmitResponse(stream,
                                 {{":status", "200"}, {"content-type", "application/grpc"}},
                                 true);
    }
    EndData(stream, 0, endsStream);
}

void
ShimStream::AddData(int32_t stream, const SharedBytes& data)
{
    if (stream == m_stream)
    {
        m_reader.Add(data);
    }
}

void
ShimStream::EndData(int32_t stream, std::size_t size, bool endsStream)
{
    m_unreturned += size;
    if (endsStream)
    {
        CloseStream(stream, NGHTTP2_NO_ERROR);
    }
}

void
ShimStream::CloseStream(int32_t stream, uint32_t /* errorCode */)
{
    if (stream == m_stream && m_failure.empty())
    {
        m_failure = STREAM_ENDED;
    }
}

void
ShimStream::ReceivePing()
{
}

void
ShimStream::HandlePingAck(const Http2Ping& /* ping */)
{
    m_awaitsPingAck = false;
}

void
ShimStream::ReceiveSettings()
{
}

void
ShimStream::ReceiveGoAway(uint32_t /* errorCode */)
{
}

Http2Observer::Supply
ShimStream::Offer(int32_t /* stream */, std::size_t size)
{
    return {std::min(size, m_messages.size() - m_taken), false, false};
}

void
ShimStream::Take(int32_t /* stream */, FrameBatch& out, std::size_t size)
{
    out.Copy(m_messages.data() + m_taken, size);
    m_taken += size;
    if (m_taken == m_messages.size())
    {
        m_messages.clear();
        m_taken = 0;
    }
}

} // namespace iotledger
} // namespace ns3
