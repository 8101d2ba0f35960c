/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gateway-call.h"

#include "ns3/external-client.h"
#include "ns3/fabric-peer-settings.h"
#include "ns3/grpc-headers.h"
#include "ns3/protobuf-coding.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

ConcurrencyLimit::ConcurrencyLimit(std::string service, uint32_t limit)
    : m_service(std::move(service)),
      m_limit(limit)
{
}

bool
ConcurrencyLimit::TryAcquire()
{
    if (m_limit > 0 && m_used >= m_limit)
    {
        return false;
    }
    m_used++;
    return true;
}

void
ConcurrencyLimit::Release()
{
    m_used--;
}

GrpcStatus
ConcurrencyLimit::GetRefusal() const
{
    return {
        GrpcCode::UNKNOWN,
        Format("too many requests for {}, exceeding concurrency limit ({})", m_service, m_limit)};
}

void
ServedCall::Serve(GrpcServer& server,
                  FabricPeerTraces& traces,
                  const std::string& method,
                  std::shared_ptr<ConcurrencyLimit> limit,
                  Handler handler)
{
    const auto name = std::make_shared<const std::string>(method);
    server.Handle(method, [limit, handler, name, &traces](Ptr<GrpcStream> stream) {
        if (!limit->TryAcquire())
        {
            stream->End(limit->GetRefusal());
            return;
        }
        const auto call = std::make_shared<ServedCall>(stream, limit);
        stream->SetEndedCallback([call](const GrpcStatus& status) { call->End(status); });
        stream->SetMessageCallback([call, handler, name, &traces](const SharedBytes& request) {
            call->m_traces = &traces;
            call->m_method = name;
            call->m_requested = Simulator::Now();
            handler(request, call);
        });
    });
}

ServedCall::ServedCall(Ptr<GrpcStream> stream, std::shared_ptr<ConcurrencyLimit> limit)
    : m_stream(stream),
      m_limit(std::move(limit))
{
}

ServedCall::~ServedCall()
{
    if (m_isOpen)
    {
        m_limit->Release();
    }
}

void
ServedCall::Reply(const SharedBytes& message)
{
    if (m_isOpen)
    {
        m_stream->Send(message);
        Fail(GrpcCode::OK, "");
    }
}

void
ServedCall::Fail(GrpcCode code, const std::string& message)
{
    Finish({code, message});
}

void
ServedCall::AddDetail(const FabricEndpoint& node, const std::string& message)
{
    const auto client = m_isOpen ? ExternalClient::Find(*m_stream) : nullptr;
    if (!client || client->GetAddresses().empty())
    {
        return;
    }
    const auto& addresses = client->GetAddresses();
    const auto served = addresses.find(node.name);
    ProtobufWriter detail; // the generated class rejects a message that is not UTF-8
    detail.Bytes(1, SharedBytes(served == addresses.end() ? node.name : served->second));
    m_details.push_back(
        detail.Bytes(2, SharedBytes(node.mspId)).Bytes(3, SharedBytes(message)).Take());
}

void
ServedCall::FailWithDetails(GrpcCode code, const std::string& summary, const std::string& message)
{
    if (m_details.empty())
    {
        Fail(code, message);
        return;
    }
    ProtobufWriter status; // google/rpc/status.proto
    status.Number(1, static_cast<uint64_t>(code)).Bytes(2, SharedBytes(summary));
    const SharedBytes type(std::string_view("type.googleapis.com/gateway.ErrorDetail"));
    for (const auto& detail : m_details)
    {
        status.Bytes(3, ProtobufWriter().Bytes(1, type).Bytes(2, detail).Take()); // an Any
    }
    const auto details = status.Take().ToString();
    const bool fits = EncodeGrpcMessage(summary).size() + details.size() * 4 / 3 <= LARGEST_GRPC_STATUS;
    Finish(fits ? GrpcStatus{code, summary, details} : GrpcStatus{code, message});
}

void
ServedCall::Finish(const GrpcStatus& status)
{
    if (std::exchange(m_isOpen, false))
    {
        m_limit->Release();
        m_givenUp = nullptr;
        if (m_traces)
        {
            m_traces->callAnswered(*m_method,
                                   GetGrpcCodeName(status.code),
                                   Simulator::Now() - m_requested);
        }
        std::exchange(m_stream, nullptr)->End(status);
    }
}

void
ServedCall::End(const GrpcStatus&)
{
    if (std::exchange(m_isOpen, false))
    {
        m_limit->Release();
        m_stream = nullptr;
        if (const auto givenUp = std::exchange(m_givenUp, nullptr))
        {
            givenUp();
        }
    }
}

bool
ServedCall::IsOpen() const
{
    return m_isOpen;
}

const GrpcStream&
ServedCall::GetStream() const
{
    return *m_stream;
}

void
ServedCall::SetGivenUpCallback(std::function<void()> givenUp)
{
    m_givenUp = std::move(givenUp);
}

} // namespace iotledger
} // namespace ns3
