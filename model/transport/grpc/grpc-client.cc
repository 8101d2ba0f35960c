/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "grpc-client.h"

#include "grpc-connection.h"

#include "ns3/boolean.h"
#include "ns3/cause-observer.h"
#include "ns3/class-log.h"
#include "ns3/connection-traces.h"
#include "ns3/double.h"
#include "ns3/http2-session.h"
#include "ns3/pointer.h"
#include "ns3/radio.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(GrpcClient);

namespace
{

TypeId
AddReconnection(TypeId tid,
                Ptr<const AttributeAccessor> connectTimeout,
                Ptr<const AttributeAccessor> base,
                Ptr<const AttributeAccessor> factor,
                Ptr<const AttributeAccessor> limit,
                Ptr<const AttributeAccessor> jitter)
{
    return tid
        .AddAttribute("ConnectTimeout",
                      "Longest time to make a connection (default: grpc-go v1.31, dialoptions.go, "
                      "minConnectTimeout)",
                      TimeValue(Seconds(20)),
                      connectTimeout,
                      MakeTimeChecker(NanoSeconds(1)))
        .AddAttribute("BackoffBase",
                      "Back-off after the first failure to connect (default: gRPC, "
                      "doc/connection-backoff.md, as the next two)",
                      TimeValue(Seconds(1)),
                      base,
                      MakeTimeChecker(Time(0)))
        .AddAttribute("BackoffFactor",
                      "By which each further failure lengthens the back-off",
                      DoubleValue(1.6),
                      factor,
                      MakeDoubleChecker<double>(1.0))
        .AddAttribute("BackoffLimit",
                      "Longest back-off",
                      TimeValue(Seconds(120)),
                      limit,
                      MakeTimeChecker(Time(0)))
        .AddAttribute("BackoffJitter",
                      "Added to each back-off, as a part of it; gRPC draws from -0.2 to 0.2",
                      StringValue("ns3::ConstantRandomVariable[Constant=0]"),
                      jitter,
                      MakePointerChecker<RandomVariableStream>());
}

} // namespace

NS_OBJECT_ENSURE_REGISTERED(GrpcClient);

TypeId
GrpcClient::GetTypeId()
{
    static TypeId tid = AddReconnection(
        TypeId("ns3::iotledger::GrpcClient")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddAttribute("MaxReceiveSize",
                          "Largest message taken [B] (default: Fabric v2.4.3, internal/pkg/comm/"
                          "config.go, DefaultMaxRecvMsgSize; grpc-go's own is 4 MB)",
                          UintegerValue(100 * 1024 * 1024),
                          MakeUintegerAccessor(&GrpcClient::m_maxReceiveSize),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("Window",
                          "First flow control window of a stream and of the connection [B] "
                          "(default: RFC 9113, section 6.9.2)",
                          UintegerValue(65535),
                          MakeUintegerAccessor(&GrpcClient::m_window),
                          MakeUintegerChecker<uint32_t>(65535, 0x7fffffff))
            .AddAttribute("DynamicWindow",
                          "Whether the windows grow with the bandwidth-delay product, as grpc-go's",
                          BooleanValue(true),
                          MakeBooleanAccessor(&GrpcClient::m_hasDynamicWindow),
                          MakeBooleanChecker())
            .AddAttribute("KeepaliveTime",
                          "Silence of the server after which to ping; zero: never (default: Fabric "
                          "v2.4.3, internal/pkg/comm/config.go, DefaultKeepaliveOptions)",
                          TimeValue(Seconds(60)),
                          MakeTimeAccessor(&GrpcClient::m_keepaliveTime),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("KeepaliveTimeout",
                          "Longest wait for the answer to such a ping (default: as KeepaliveTime)",
                          TimeValue(Seconds(20)),
                          MakeTimeAccessor(&GrpcClient::m_keepaliveTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("DialTimeout",
                          "Longest time to make the first connection; zero: ConnectTimeout",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&GrpcClient::m_dialTimeout),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("UserAgent",
                          "Header user-agent of requests (default: grpc-go of Fabric v2.4)",
                          StringValue("grpc-go/1.31.0"),
                          MakeStringAccessor(&GrpcClient::m_userAgent),
                          MakeStringChecker()),
        MakeTimeAccessor(&GrpcClient::m_connectTimeout),
        MakeTimeAccessor(&GrpcClient::m_backoffBase),
        MakeDoubleAccessor(&GrpcClient::m_backoffFactor),
        MakeTimeAccessor(&GrpcClient::m_backoffLimit),
        MakePointerAccessor(&GrpcClient::m_backoffJitter));
    return tid;
}

GrpcClient::GrpcClient(Ptr<Transport> transport,
                       Ptr<Node> node,
                       Address remote,
                       std::string authority)
    : m_transport(std::move(transport)),
      m_node(std::move(node)),
      m_remote(std::move(remote)),
      m_authority(std::move(authority))
{
}

GrpcClient::~GrpcClient()
{
    Close();
}

Ptr<GrpcStream>
GrpcClient::Open(const std::string& method, Time timeout)
{
    IOT_LOG_DEBUG(GrpcClient, "calls " << method << " of " << m_authority);
    auto stream = Create<GrpcStream>(method, timeout);
    if (timeout.IsStrictlyPositive())
    {
        WatchDeadline(stream);
    }
    if (IsConnected())
    {
        Start(stream);
    }
    else if (!m_connection && Simulator::Now() < m_retryAt)
    {
        m_doomed.push_back(stream);
        if (m_failure.IsExpired())
        {
            m_failure = Simulator::ScheduleNow(&GrpcClient::FailDoomed, this);
        }
    }
    else
    {
        m_waiting.push_back(stream);
        Connect();
    }
    return stream;
}

void
GrpcClient::Call(const std::string& method,
                 const SharedBytes& request,
                 Time timeout,
                 Response response)
{
    struct Answer
    {
        Response response;
        std::optional<SharedBytes> message;
    };

    const auto stream = Open(method, timeout);
    const auto answer = std::make_shared<Answer>();
    answer->response = std::move(response);
    stream->SetMessageCallback([answer](const SharedBytes& message) { answer->message = message; });
    stream->SetEndedCallback([answer](const GrpcStatus& status) {
        if (status.IsOk() && !answer->message)
        {
            answer->response({GrpcCode::INTERNAL, "unary call without a response"}, {});
            return;
        }
        answer->response(status, status.IsOk() ? *answer->message : SharedBytes());
    });
    stream->Send(request);
    stream->CloseSend();
}

bool
GrpcClient::IsConnected() const
{
    return m_connection && m_connection->IsReady();
}

void
GrpcClient::Close()
{
    m_deadline.Cancel();
    m_failure.Cancel();
    // Calls that are about to be told of their end may outlive this object.
    for (const auto& [key, stream] : std::exchange(m_deadlines, {}))
    {
        stream->m_deadlineWatch = nullptr;
    }
    if (const auto connection = std::exchange(m_connection, nullptr))
    {
        connection->Close();
    }
    for (const auto& streams : {std::exchange(m_waiting, {}), std::exchange(m_doomed, {})})
    {
        for (const auto& stream : streams)
        {
            stream->DropCallbacks();
        }
    }
    m_failures = 0;
    m_retryAt = Time();
}

int64_t
GrpcClient::AssignStreams(int64_t first)
{
    m_backoffJitter->SetStream(first);
    return 1;
}

void
GrpcClient::AddUser()
{
    ++m_users;
}

void
GrpcClient::RemoveUser()
{
    if (--m_users == 0)
    {
        Close();
    }
}

void
GrpcClient::WrapTransport(const std::function<Ptr<Transport>(Ptr<Transport>)>& wrap)
{
    m_transport = wrap(m_transport);
}

void
GrpcClient::DoDispose()
{
    Close();
    m_transport = nullptr;
    m_node = nullptr;
    Object::DoDispose();
}

void
GrpcClient::Start(Ptr<GrpcStream> stream)
{
    static const std::string HTTP = "http";
    static const std::string HTTPS = "https";
    const bool isSecure = m_transport && m_transport->IsSecure();
    m_connection->Start(stream, isSecure ? HTTPS : HTTP, m_authority, m_userAgent);
}

void
GrpcClient::Connect()
{
    if (m_connection || Simulator::Now() < m_retryAt)
    {
        return;
    }
    GrpcSettings settings;
    settings.maxReceiveSize = m_maxReceiveSize;
    settings.window = m_window;
    settings.hasDynamicWindow = m_hasDynamicWindow;
    settings.keepaliveTime = m_keepaliveTime;
    settings.keepaliveTimeout = m_keepaliveTimeout;
    settings.connectTimeout =
        m_hasConnected || m_dialTimeout.IsZero() ? m_connectTimeout : m_dialTimeout;
    if (const auto radio = m_node ? m_node->GetObject<Radio>() : nullptr)
    {
        // A server may send at any time.
        radio->SetAttribute("ReleaseAssistance", BooleanValue(false));
    }
    m_hasBeenReady = false;
    m_connection = Create<GrpcConnection>(
        false,
        settings,
        GrpcConnection::Owner{[this] { HandleReady(); },
                              nullptr,
                              [this](const std::string& reason) { HandleEnded(reason); }});
    m_connection->Open(m_transport->Connect(m_node, m_remote, std::make_shared<GrpcFraming>()));
}

void
GrpcClient::HandleReady()
{
    IOT_LOG_INFO(GrpcClient, "connected to " << m_authority);
    m_hasBeenReady = true;
    m_hasConnected = true;
    m_failures = 0;
    if (const auto traces = GetTraces())
    {
        traces->made(m_authority);
    }
    for (const auto& stream : std::exchange(m_waiting, {}))
    {
        if (!stream->HasEnded() && m_connection)
        {
            if (auto* causes = CauseObserver::Get())
            {
                const uint32_t ready = causes->GetCause();
                causes->Resume({PeekPointer(stream)},
                               CauseObserver::Kind::QUEUE,
                               "wait for a connection");
                causes->SetCause(ready);
            }
            Start(stream);
        }
    }
}

void
GrpcClient::HandleEnded(const std::string& reason)
{
    IOT_LOG_INFO(GrpcClient, "the connection to " << m_authority << " ended: " << reason);
    m_connection = nullptr;
    if (!m_hasBeenReady)
    {
        m_lastError = reason;
        m_retryAt = Simulator::Now() + DrawBackoff();
        ++m_failures;
    }
    if (const auto traces = GetTraces())
    {
        traces->lost(m_authority, reason);
    }
    for (const auto& stream : std::exchange(m_waiting, {}))
    {
        stream->Finish({GrpcCode::UNAVAILABLE, reason});
    }
}

Ptr<ConnectionTraces>
GrpcClient::GetTraces() const
{
    return m_node ? m_node->GetObject<ConnectionTraces>() : nullptr;
}

void
GrpcClient::FailDoomed()
{
    for (const auto& stream : std::exchange(m_doomed, {}))
    {
        stream->Finish({GrpcCode::UNAVAILABLE, m_lastError});
    }
}

void
GrpcClient::WatchDeadline(Ptr<GrpcStream> stream)
{
    const Time when = Simulator::Now() + stream->m_timeout;
    stream->m_deadlineWatch = this;
    stream->m_deadlineKey = {when, m_calls++};
    m_deadlines.emplace(stream->m_deadlineKey, stream);
    if (m_deadline.IsExpired() || when < m_deadlineAt)
    {
        m_deadline.Cancel();
        m_deadlineAt = when;
        m_deadline = Simulator::Schedule(stream->m_timeout, &GrpcClient::CheckDeadlines, this);
    }
}

void
GrpcClient::ForgetDeadline(const GrpcStream& stream)
{
    m_deadlines.erase(stream.m_deadlineKey); // m_deadline stays scheduled and finds the next one
}

void
GrpcClient::CheckDeadlines()
{
    Ptr<GrpcClient> alive(this);
    const Time now = Simulator::Now();
    while (!m_deadlines.empty() && m_deadlines.begin()->first.first <= now)
    {
        const auto stream = m_deadlines.begin()->second;
        if (auto* causes = CauseObserver::Get())
        {
            const std::string call = stream->m_method.substr(stream->m_method.rfind('/') + 1);
            causes->Resume({PeekPointer(stream)},
                           CauseObserver::Kind::TIMER,
                           ("grpc-deadline " + call).c_str());
        }
        if (stream->m_connection != nullptr)
        {
            stream->m_connection->HandleEnded(*stream);
        }
        stream->Finish({GrpcCode::DEADLINE_EXCEEDED, "context deadline exceeded"});
    }
    if (!m_deadlines.empty() && m_deadline.IsExpired())
    {
        m_deadlineAt = m_deadlines.begin()->first.first;
        m_deadline = Simulator::Schedule(m_deadlineAt - now, &GrpcClient::CheckDeadlines, this);
    }
}

Time
GrpcClient::DrawBackoff()
{
    const double limit = m_backoffLimit.GetSeconds();
    const double longer = m_backoffBase.GetSeconds() * std::pow(m_backoffFactor, m_failures);
    return Seconds(std::min(longer, limit) * std::max(0.0, 1 + m_backoffJitter->GetValue()));
}

} // namespace iotledger
} // namespace ns3
