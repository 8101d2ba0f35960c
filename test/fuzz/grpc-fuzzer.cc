/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Sends any bytes to a gRPC server, or to a client that has called (LLVM's libFuzzer).
// Input: one byte with who is meant (lowest bit) and the size of pieces (the others), then a
// stream.

#include "loopback-transport.h"

#include "ns3/abort.h"
#include "ns3/grpc-client.h"
#include "ns3/grpc-server.h"
#include "ns3/http2-session.h"

#include <algorithm>
#include <cstdint>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

constexpr uint16_t PORT = 7051;
const Time TIMEOUT = Seconds(5); //!< of the client's calls

Address
GetRemote()
{
    return InetSocketAddress(Ipv4Address::GetLoopback(), PORT);
}

void
SendInPieces(InMemoryChannel& channel, const uint8_t* data, std::size_t size, std::size_t piece)
{
    for (std::size_t start = 0; start < size; start += piece)
    {
        const uint8_t* const part = data + start;
        channel.SendRaw({part, part + std::min(piece, size - start)});
        Simulator::Stop(MilliSeconds(3));
        Simulator::Run();
    }
}

void
FuzzServer(const uint8_t* data, std::size_t size, std::size_t piece)
{
    auto transport = CreateObject<LoopbackTransport>(MilliSeconds(1));
    auto server = CreateObject<GrpcServer>();
    server->HandleUnary("/a/Unary",
                        [](const SharedBytes& request, GrpcReply reply) { reply({}, request); });
    server->Handle("/a/Stream", [](Ptr<GrpcStream> stream) {
        stream->SetMessageCallback([stream](const SharedBytes& message) { stream->Send(message); });
        stream->SetCloseSendCallback([stream] { stream->End({GrpcCode::OK, ""}); });
    });
    server->Listen(transport, nullptr, PORT);
    const auto channel = DynamicCast<InMemoryChannel>(
        transport->Connect(nullptr, GetRemote(), std::make_shared<StreamFraming>()));
    Simulator::Stop(MilliSeconds(3));
    Simulator::Run();
    SendInPieces(*channel, data, size, piece);
    server->Dispose();
}

void
FuzzClient(const uint8_t* data, std::size_t size, std::size_t piece)
{
    auto transport = CreateObject<LoopbackTransport>(MilliSeconds(1));
    Ptr<InMemoryChannel> channel;
    transport->Listen(nullptr,
                      PORT,
                      std::make_shared<StreamFraming>(),
                      [&channel](Ptr<MessageChannel> accepted) {
                          channel = channel ? channel : DynamicCast<InMemoryChannel>(accepted);
                      });
    auto client = CreateObject<GrpcClient>(transport, nullptr, GetRemote(), "server");
    int calls = 3;
    for (int i = calls; i > 0; --i)
    {
        client->Call("/a/Unary",
                     SharedBytes::Zeros(i),
                     TIMEOUT,
                     [&calls](const GrpcStatus&, const SharedBytes&) { --calls; });
    }
    Simulator::Stop(MilliSeconds(3));
    Simulator::Run();
    SendInPieces(*channel, data, size, piece);
    Simulator::Stop(TIMEOUT);
    Simulator::Run();
    NS_ABORT_MSG_IF(calls != 0, calls << " calls have not ended, or have twice");
    client->Dispose();
}

} // namespace

extern "C" int
LLVMFuzzerTestOneInput(const uint8_t* data, std::size_t size)
{
    if (size > 0)
    {
        (data[0] & 1 ? FuzzClient : FuzzServer)(data + 1, size - 1, 1 + (data[0] >> 1));
        Simulator::Destroy();
    }
    return 0;
}
