/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// The connection below the calls of GrpcClient: made, kept alive, lost and made anew.

#include "grpc-world.h"

#include "ns3/grpc-headers.h"

using namespace ns3;
using namespace ns3::iotledger;

using GrpcCallTest = GrpcWorld;

TEST_F(GrpcCallTest, AStandingConnectionIsUsedAgain)
{
    Listen();
    Call(Seconds(1), "a");
    Call(Seconds(2), "b");
    Simulator::Schedule(Seconds(3), [this] { EXPECT_TRUE(client->IsConnected()); });
    Run();

    ASSERT_EQ(outcomes.size(), 2u);
    EXPECT_EQ(outcomes[1].at, Seconds(2) + MilliSeconds(20));
    EXPECT_EQ(server->GetConnections(), 1u);
}

TEST_F(GrpcCallTest, ABrokenConnectionEndsItsCallsAndTheNextCallConnectsAnew)
{
    std::vector<GrpcCode> serverEnds;
    server->Handle("/test.Echo/Never", [&](Ptr<GrpcStream> stream) {
        stream->SetEndedCallback(
            [&](const GrpcStatus& status) { serverEnds.push_back(status.code); });
    });
    Listen();
    Simulator::Schedule(Seconds(1), [&] {
        client->Call("/test.Echo/Never",
                     SharedBytes("q"),
                     Time(),
                     [&](const GrpcStatus& status, const SharedBytes&) {
                         outcomes.push_back({status, {}, Simulator::Now()});
                         Call(Simulator::Now(), "again"); // from within the callback
                     });
    });
    Simulator::Schedule(Seconds(2), [this] { transport->BreakAll(); });
    Run();

    EXPECT_EQ(serverEnds, std::vector<GrpcCode>{GrpcCode::UNAVAILABLE});
    ASSERT_EQ(outcomes.size(), 2u);
    EXPECT_EQ(outcomes[0].status.code, GrpcCode::UNAVAILABLE);
    EXPECT_EQ(outcomes[0].at, Seconds(2));
    EXPECT_TRUE(outcomes[1].status.IsOk());
    EXPECT_EQ(outcomes[1].at, Seconds(2) + MilliSeconds(40));
    EXPECT_EQ(server->GetConnections(), 1u);
}

// gRPC, doc/connection-backoff.md: 1 s, 1.6 s, 2.56 s. An attempt takes 20 ms to be refused.
TEST_F(GrpcCallTest, CallsFailFastWithinTheBackoff)
{
    const auto refused = MilliSeconds(20);
    const auto second = Seconds(1) + refused + Seconds(1);
    const auto third = second + refused + Seconds(1.6);
    Call(Seconds(1), "attempt");
    Call(Seconds(1) + MilliSeconds(10), "waits for it");
    Call(second - NanoSeconds(1), "fast");
    Call(second, "attempt");
    Call(third - NanoSeconds(1), "fast");
    Call(third, "attempt");
    Simulator::Schedule(Seconds(5), [this] { Listen(); });
    const auto fourth = third + refused + Seconds(2.56);
    Call(fourth - NanoSeconds(1), "fast");
    Call(fourth, "attempt");
    Run();

    ASSERT_EQ(outcomes.size(), 8u);
    const std::vector<Time> at{Seconds(1) + refused,
                               Seconds(1) + refused,
                               second - NanoSeconds(1),
                               second + refused,
                               third - NanoSeconds(1),
                               third + refused,
                               fourth - NanoSeconds(1),
                               fourth + MilliSeconds(40)};
    for (std::size_t i = 0; i < at.size(); ++i)
    {
        EXPECT_EQ(outcomes[i].at, at[i]) << i;
        EXPECT_EQ(outcomes[i].status.code, i < 7 ? GrpcCode::UNAVAILABLE : GrpcCode::OK) << i;
    }
}

TEST_F(GrpcCallTest, AServerThatStopsTakesItsCallsAlong)
{
    bool hasEnded = false;
    server->Handle("/test.Echo/Never", [&](Ptr<GrpcStream> stream) {
        stream->SetEndedCallback([&, stream](const GrpcStatus&) { hasEnded = true; });
    });
    Listen();
    Call(Seconds(1), "q", Time(), "/test.Echo/Never");
    Simulator::Schedule(Seconds(2), [this] { server->Stop(); });
    Run();

    EXPECT_FALSE(hasEnded);
    ASSERT_EQ(outcomes.size(), 1u);
    EXPECT_EQ(outcomes[0].status.code, GrpcCode::UNAVAILABLE);
    EXPECT_EQ(server->GetConnections(), 0u);
}

TEST_F(GrpcCallTest, KeepaliveFindsASilentServer)
{
    client->SetAttribute("KeepaliveTime", TimeValue(Seconds(60)));
    client->SetAttribute("KeepaliveTimeout", TimeValue(Seconds(20)));
    ListenRaw(); // says its settings, then nothing
    Simulator::Schedule(Seconds(1) + MilliSeconds(20),
                        [this] { accepted->Send(SharedBytes(MakeHttp2Frame(4, 0, 0, ""))); });
    Call(Seconds(1), "q");
    Run(Seconds(200));

    ASSERT_EQ(outcomes.size(), 1u);
    EXPECT_EQ(outcomes[0].status.code, GrpcCode::UNAVAILABLE);
    EXPECT_EQ(outcomes[0].at, Seconds(1) + MilliSeconds(30) + Seconds(80));
    uint32_t pings = 0;
    for (const auto& frame : ReadHttp2Frames(raw, HTTP2_PREFACE))
    {
        pings += frame.type == 6;
    }
    EXPECT_EQ(pings, 1u);
}

TEST_F(GrpcCallTest, KeepaliveLeavesAnAnsweringServerAlone)
{
    client->SetAttribute("KeepaliveTime", TimeValue(Seconds(10)));
    server->SetAttribute("KeepaliveTime", TimeValue(Seconds(7)));
    server->SetAttribute("KeepaliveMinInterval", TimeValue(Seconds(10)));
    Listen();
    Call(Seconds(1), "a");
    Call(Seconds(500), "b");
    Run(Seconds(1000));

    ASSERT_EQ(outcomes.size(), 2u);
    EXPECT_EQ(outcomes[1].at, Seconds(500) + MilliSeconds(20)); // the first connection still
}

// grpc-go v1.70, http2_server.go, handlePing: the ping after the answer is free, the next three
// are strikes.
TEST_F(GrpcCallTest, AClientThatPingsTooOftenIsDisconnected)
{
    server->Handle("/test.Echo/Never", [](Ptr<GrpcStream>) {});
    Listen();
    client->SetAttribute("KeepaliveTime", TimeValue(Seconds(59)));
    Call(Seconds(1), "a");
    Call(Seconds(1), "b", Time(), "/test.Echo/Never");
    Run(Seconds(1000));

    ASSERT_EQ(outcomes.size(), 2u);
    EXPECT_EQ(outcomes[1].status.message, "connection error: GOAWAY, ENHANCE_YOUR_CALM");
    EXPECT_NEAR(outcomes[1].at.GetSeconds(), 1 + 3 * 59, 0.5);
}

TEST_F(GrpcCallTest, PingsAtTheMinimumIntervalOrBetweenAnswersAreNoStrikes)
{
    server->Handle("/test.Echo/Never", [](Ptr<GrpcStream>) {});
    Listen();
    client->SetAttribute("KeepaliveTime", TimeValue(Seconds(60)));
    Call(Seconds(1), "b", Time(), "/test.Echo/Never");
    for (int second = 1; second <= 10; ++second)
    {
        Call(Seconds(second), "a"); // each answer has the bandwidth estimator ping
    }
    Run(Seconds(1000));

    EXPECT_EQ(outcomes.size(), 10u);
    EXPECT_TRUE(client->IsConnected());
}

// grpc-go v1.70, http2_server.go (operateHeaders) and server.go (processUnaryRPC).
TEST(GrpcRequestCheck, RefusesWhatGrpcGoRefuses)
{
    const auto judge = [](const char* name, const char* value) {
        GrpcRequestCheck check;
        check.Add(":method", "POST");
        check.Add("content-type", "application/grpc");
        check.Add(name, value);
        const auto refusal = check.GetRefusal();
        return refusal ? refusal->httpStatus + std::string(GetGrpcCodeName(refusal->status.code))
                       : "";
    };

    EXPECT_EQ(judge("grpc-encoding", "identity"), "");
    EXPECT_EQ(judge("grpc-encoding", "gzip"), "200UNIMPLEMENTED");
    EXPECT_EQ(judge("grpc-encoding", "deflate"), "200UNIMPLEMENTED");
    EXPECT_EQ(judge("content-type", "application/grpc+proto"), "");
    EXPECT_EQ(judge("content-type", "application/grpc-web"), "415INVALID_ARGUMENT");
    EXPECT_EQ(judge("grpc-timeout", "5S"), "");
    EXPECT_EQ(judge("grpc-timeout", "5"), "400INTERNAL");
    EXPECT_EQ(judge(":method", "GET"), "405INTERNAL");
    EXPECT_TRUE(GrpcRequestCheck().GetRefusal()) << "it has no content-type";
}

TEST_F(GrpcCallTest, ACompressedCallEndsBeforeItsHandlerSeesIt)
{
    bool isServed = false;
    server->Handle("/a", [&isServed](Ptr<GrpcStream>) { isServed = true; });
    Listen();
    std::string block; // RFC 7541, section 6.2.2
    for (const std::string text : {":method",
                                   "POST",
                                   ":scheme",
                                   "http",
                                   ":authority",
                                   "peer1",
                                   ":path",
                                   "/a",
                                   "content-type",
                                   "application/grpc",
                                   "grpc-encoding",
                                   "gzip"})
    {
        const bool isName = text[0] == ':' || text.find('-') != std::string::npos;
        block += std::string(isName ? 1 : 0, '\0') + static_cast<char>(text.size()) + text;
    }
    const auto channel = ConnectRaw();
    Simulator::Schedule(Seconds(1), [&] {
        channel->Send(SharedBytes(HTTP2_MAGIC + MakeHttp2Frame(4, 0, 0, "") +
                                  MakeHttp2Frame(1, 4, 1, block)));
    });
    Run(Seconds(2));

    EXPECT_FALSE(isServed);
    const auto frames = ReadHttp2Frames(raw, 0);
    EXPECT_TRUE(std::any_of(frames.begin(), frames.end(), [](const auto& frame) {
        return frame.type == 1 && frame.flags == 5; // HEADERS that end the stream
    }));
    EXPECT_TRUE(rawEnds.empty());
}

TEST_F(GrpcCallTest, AServerThatSaysNothingIsGivenUp)
{
    ListenRaw();
    Call(Seconds(1), "q");
    Run();

    ASSERT_EQ(outcomes.size(), 1u);
    EXPECT_EQ(outcomes[0].status.code, GrpcCode::UNAVAILABLE);
    EXPECT_EQ(outcomes[0].at, Seconds(21)); // ConnectTimeout
}

TEST_F(GrpcCallTest, TheFirstConnectionMayTakeLonger)
{
    client->SetAttribute("DialTimeout", TimeValue(Seconds(120)));
    ListenRaw(); // says its settings late
    Simulator::Schedule(Seconds(101),
                        [this] { accepted->Send(SharedBytes(MakeHttp2Frame(4, 0, 0, ""))); });
    Call(Seconds(1), "q", Seconds(150));
    Simulator::Schedule(Seconds(110), [this] {
        EXPECT_TRUE(client->IsConnected());
        transport->BreakAll();
    });
    Call(Seconds(115), "again");
    Run(Seconds(200));

    ASSERT_EQ(outcomes.size(), 2u);
    EXPECT_EQ(outcomes[0].at, Seconds(110));
    EXPECT_EQ(outcomes[1].at, Seconds(115 + 20)); // ConnectTimeout
}

// grpc-go v1.31, server.go: the time of a connection ends when the client's SETTINGS have come.
TEST_F(GrpcCallTest, AServerDropsAConnectionThatIsNotUpInTime)
{
    server->SetAttribute("ConnectionTimeout", TimeValue(Seconds(5)));
    Listen();
    Call(Seconds(1), "q");
    std::vector<Time> dropped;
    for (const std::string& said : {std::string(), HTTP2_MAGIC})
    {
        const auto channel = ConnectRaw();
        channel->SetClosedCallback(
            [&](MessageChannel::CloseReason) { dropped.push_back(Simulator::Now()); });
        Simulator::Schedule(Seconds(1), [channel, said] {
            channel->SendRaw(std::vector<uint8_t>(said.begin(), said.end()));
        });
    }
    Run(Seconds(30));

    const auto heard = MilliSeconds(10) + Seconds(5) + MilliSeconds(10);
    EXPECT_EQ(dropped, (std::vector<Time>{heard, heard}));
    EXPECT_TRUE(client->IsConnected());
    EXPECT_EQ(server->GetConnections(), 1u);
}
