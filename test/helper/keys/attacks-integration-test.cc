/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Attackers with nodes of their own, in whole worlds of key verification. What becomes of an attack
// is judged by the rows that others leave, or by what was decrypted.

#include "scenario-run.h"
#include "sscp-world.h"

#include "ns3/message-replayer.h"
#include "ns3/scenario-quantity.h"

#include <algorithm>
#include <cmath>
#include <gtest/gtest.h>
#include <set>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

const std::string NETWORK = "network: { topology: { type: star }, link: { delay: 5ms } }\n";
const std::string MUTUAL_TLS = "network: { transport: tls, tls: { mutual: true }, "
                               "topology: { type: star }, link: { delay: 5ms } }\n";

struct AttackedWorld
{
    std::string faults{};
    std::string course{"devices: 4, rounds: 10, pairs: [[1, 3]], payload: 1KB, "
                       "registration: provisioned"};
    std::string network{NETWORK};
    std::string execution{"modelled"};
    std::string more{}; //!< sections

    ScenarioRunFiles Run(uint64_t run = 1) const
    {
        return ScenarioRunFiles(
            network + more + "crypto: { rsaBits: 1024, execution: " + execution + " }\nfaults: [" +
                faults + "]\nkeyVerification: { " + course + " }\n",
            run);
    }
};

/// @return what the events of this name tell, in order.
std::vector<std::string>
GetDetails(const ScenarioRunFiles& run, const std::string& event)
{
    std::vector<std::string> details;
    for (const auto& row : run.GetRows("events.csv"))
    {
        if (row.at("event") == event)
        {
            details.push_back(row.at("detail"));
        }
    }
    return details;
}

/// @return how many rows of an operation have this outcome.
uint32_t
CountOutcomes(const ScenarioRunFiles& run, const std::string& operation, const std::string& outcome)
{
    uint32_t count = 0;
    for (const auto& row : run.GetOperations(operation))
    {
        count += row.at("outcome") == outcome ? 1 : 0;
    }
    return count;
}

double
GetMeanLatency(const ScenarioRunFiles& run, const std::string& operation)
{
    double sum = 0;
    const auto rows = run.GetOperations(operation);
    for (const auto& row : rows)
    {
        sum += ParseNanoseconds(row.at("latency_s")) * 1e-9;
    }
    return sum / rows.size();
}

/// The paper's four devices, and a client on device 2's machine that sends messages of one kind
/// again, 1 s later.
class ReplayWorld : public SscpWorld
{
  protected:
    explicit ReplayWorld(Time freshness = Time(), MtpHeading::Kind kind = MtpHeading::Kind::DATA)
        : SscpWorld(freshness)
    {
        auto client =
            m_network.GetMqtt().AddClient(m_network.GetDeviceEnvironments()[1], "attacker1");
        m_replayer->Install(client, kind, Seconds(1));
        client->SetCallbacks(
            [this] { m_replayer->Start(); },
            [this](const MqttPublish& publish, Time) { m_replayer->Record(publish); },
            nullptr);
        SetUpFigureSeven();
        SendAtThreeSeconds(1, "B", "Hello World");
    }

    ~ReplayWorld() override
    {
        m_replayer->Dispose();
    }

    Ptr<MessageReplayer> m_replayer{CreateObject<MessageReplayer>()};
};

class FreshReplayWorld : public ReplayWorld
{
  protected:
    FreshReplayWorld()
        : ReplayWorld(Minutes(5))
    {
    }
};

class RegistrationReplayWorld : public ReplayWorld
{
  protected:
    RegistrationReplayWorld()
        : ReplayWorld(Time(), MtpHeading::Kind::REGISTER)
    {
    }
};

} // namespace

TEST(ReplayRun, DataIsTakenAgainUnlessItCarriesTimeAndNonce)
{
    for (const std::string execution : {"real", "modelled"})
    {
        AttackedWorld world{"{ type: replay, after: 20ms }"};
        world.execution = execution;
        const auto asInThePaper = world.Run();
        world.course += ", freshness: 5min";
        const auto fresh = world.Run();

        // The run ends before the last data has been sent again.
        EXPECT_GE(CountOutcomes(asInThePaper, "replay", "accepted"), 8u) << execution;
        EXPECT_EQ(CountOutcomes(asInThePaper, "replay", "refused"), 0u) << execution;
        EXPECT_GE(CountOutcomes(fresh, "replay", "refused"), 8u) << execution;
        EXPECT_EQ(CountOutcomes(fresh, "replay", "accepted"), 0u) << execution;
        EXPECT_EQ(GetDetails(asInThePaper, "replay-accepted").front(),
                  "data of device1#1 sent again by attacker1");
        for (const auto* run : {&asInThePaper, &fresh})
        {
            EXPECT_EQ(CountOutcomes(*run, "datasend", "ok"), 10u) << execution;
            for (const auto& row : run->GetOperations("replay"))
            {
                EXPECT_EQ(row.at("source"), "attacker1");
                EXPECT_EQ(row.at("target"), "device3");
            }
        }
    }
}

TEST_F(ReplayWorld, SubscribersOfATopicReadTheSameWordsTwice)
{
    Run();

    const std::vector<std::string> twice{"Hello World", "Hello World"};
    EXPECT_EQ(m_read[3], twice);
    EXPECT_EQ(m_read[4], twice);
}

TEST_F(FreshReplayWorld, SubscribersOfATopicReadThemOnce)
{
    Run();

    EXPECT_EQ(m_read[3], std::vector<std::string>{"Hello World"});
    EXPECT_EQ(m_read[4], std::vector<std::string>{"Hello World"});
    EXPECT_EQ(m_tried[3], 2u);
}

TEST_F(RegistrationReplayWorld, EveryKeyOfADeviceIsSentAgainOnce)
{
    uint32_t repeated = 0;
    m_replayer->TraceConnectWithoutContext(
        "Repeated",
        Callback<void, const MqttPublish&>([&repeated](const MqttPublish&) { ++repeated; }));
    for (const Time& at : {Seconds(4), Seconds(6)})
    {
        Simulator::Schedule(at, [this] { GetDevice(1)->GetMtp()->Register(); });
    }
    Run();

    EXPECT_EQ(repeated, 2u);
}

// Time and nonce are 24 B of the data, which each of the four devices gets.
TEST(ReplayRun, TimeAndNonceAreOnTheWire)
{
    AttackedWorld world{""};
    const auto without = world.Run().GetOperations("datasend");
    world.course += ", freshness: 5min";
    const auto with = world.Run().GetOperations("datasend");

    ASSERT_EQ(with.size(), without.size());
    for (std::size_t i = 0; i < with.size(); ++i)
    {
        EXPECT_EQ(std::stoul(with[i].at("bytes")),
                  std::stoul(without[i].at("bytes")) + 24 * (1 + 4));
    }
}

// Each answer belongs to one operation of its sender, and a device registers its own key only.
TEST(ReplayRun, AnswersAndRegistrationsAreNotTakenAgain)
{
    AttackedWorld world{"{ type: replay, message: answer, after: 20ms }"};
    const auto answers = world.Run();
    EXPECT_GE(CountOutcomes(answers, "replay", "refused"), 4u * 8);
    EXPECT_EQ(CountOutcomes(answers, "replay", "accepted"), 0u);
    EXPECT_EQ(CountOutcomes(answers, "pubcheck", "ok"), 10u);

    world.faults = "{ type: replay, message: register, after: 20ms }";
    world.course = "devices: 4, rounds: 10, payload: 1KB";
    const auto registrations = world.Run();
    EXPECT_EQ(CountOutcomes(registrations, "replay", "refused"), 4u);
    EXPECT_EQ(CountOutcomes(registrations, "replay", "accepted"), 0u);
    EXPECT_EQ(CountOutcomes(registrations, "register", "ok"), 4u);
}

TEST(SybilRun, OneMachineRegistersAsManyDevicesAsItLikes)
{
    AttackedWorld world{"{ type: sybil, devices: 5 }"};
    world.course = "devices: 4, rounds: 5, payload: 1KB, registration: sequential";
    const auto run = world.Run();

    EXPECT_EQ(CountOutcomes(run, "sybil", "accepted"), 5u);
    EXPECT_EQ(GetDetails(run, "sybil-accepted").front(),
              "device5 is registered: made up by attacker1");
    EXPECT_EQ(CountOutcomes(run, "register", "ok"), 4u); // those that are there
    for (const auto& row : run.GetOperations("pubcheck"))
    {
        EXPECT_EQ(row.at("replies"), "9");
        EXPECT_EQ(row.at("outcome"), "ok");
    }
}

// The paper, section 4.1: one Error, and nothing is sent.
TEST(SybilRun, OneMadeUpDeviceStopsEverybodyBySayingError)
{
    AttackedWorld world{"{ type: sybil, devices: 1, answer: error }"};
    world.course = "devices: 4, rounds: 10, payload: 1KB";
    const auto run = world.Run();

    EXPECT_EQ(CountOutcomes(run, "pubcheck", "mismatch"), 10u);
    EXPECT_TRUE(run.GetOperations("datasend").empty());
}

// Of n = 9 other devices and m = 27 that are made up k = 3 are asked, and only the former object to
// a tampered copy: it is missed with probability C(m, k) / C(n + m, k).
TEST(SybilRun, MadeUpDevicesOutvoteTheOthersInAQuorum)
{
    AttackedWorld world{"{ type: tamper-key, device: 1, target: 2, replacement: attacker }, "
                        "{ type: sybil, devices: 27 }"};
    world.course = "devices: 10, rounds: 400, pairs: [[1, 2]], payload: 1B, "
                   "verification: { type: quorum, witnesses: 3 }";
    const auto run = world.Run();

    const double missed = GetDetails(run, "tampered-send-missed").size();
    const double all = missed + GetDetails(run, "tampered-send-caught").size();
    const double expected = 27.0 * 26 * 25 / (36.0 * 35 * 34);
    EXPECT_EQ(all, 400);
    EXPECT_NEAR(missed / all, expected, 4 * std::sqrt(expected * (1 - expected) / all));
}

TEST(SybilRun, WithoutACertificateNoneIsRegistered)
{
    for (const std::string execution : {"real", "modelled"})
    {
        AttackedWorld world{"{ type: sybil, devices: 5 }"};
        world.network = MUTUAL_TLS;
        world.execution = execution;
        const auto run = world.Run();

        EXPECT_EQ(CountOutcomes(run, "sybil", "refused"), 5u) << execution;
        EXPECT_EQ(GetDetails(run, "sybil-refused").front(),
                  "device5 is not let in: certificate_required");
        EXPECT_EQ(CountOutcomes(run, "datasend", "ok"), 10u);
        EXPECT_EQ(run.GetOperations("pubcheck").front().at("replies"), "4");
    }
}

// Data for nobody costs every device a private RSA operation.
TEST(FloodRun, DataForNobodyKeepsAllDevicesBusy)
{
    AttackedWorld world{""};
    world.course = "devices: 4, rounds: 100, pairs: [[1, 3]], payload: 1KB, "
                   "registration: provisioned";
    const auto quiet = world.Run();
    world.faults = "{ type: flood, rate: 500 }";
    const auto flooded = world.Run();

    EXPECT_EQ(CountOutcomes(flooded, "flood", "accepted"), 1u);
    EXPECT_EQ(CountOutcomes(flooded, "datasend", "ok"), 100u);
    EXPECT_GT(GetMeanLatency(flooded, "datasend"), GetMeanLatency(quiet, "datasend"));
}

TEST(FloodRun, IsCutOffWhenItsPacketsAreTooLarge)
{
    AttackedWorld world{"{ type: flood, rate: 500, payload: 8KB }"};
    world.more = "mqtt: { maxPacketSize: 4KB }\n";
    const auto run = world.Run();

    EXPECT_EQ(CountOutcomes(run, "flood", "refused"), 1u);
    EXPECT_EQ(CountOutcomes(run, "datasend", "ok"), 10u);
}

// mosquitto.conf(5), max_connections: the limit protects the broker, not those who come too late.
TEST(FloodRun, OfConnectionsKeepsDevicesOutWhileItLasts)
{
    AttackedWorld world{"{ type: flood, message: connect, rate: 300, until: 2s }"};
    world.more = "mqtt: { maxConnections: 50 }\n";
    world.course = "devices: 4, rounds: 1, payload: 1KB";
    const auto run = world.Run();

    EXPECT_EQ(CountOutcomes(run, "flood", "refused"), 1u);
    const auto registrations = run.GetOperations("register");
    EXPECT_TRUE(std::any_of(registrations.begin(), registrations.end(), [](const auto& row) {
        return std::stod(row.at("start_s")) > 2;
    }));
}

TEST(RevokedCertificateRun, IsRefusedByItsAlert)
{
    for (const std::string version : {"1.3", "1.2"})
    {
        for (const std::string execution : {"real", "modelled"})
        {
            AttackedWorld world{"{ type: revoked-certificate }"};
            world.network = "network: { transport: tls, tls: { mutual: true, version: \"" +
                            version + "\" }, topology: { type: star }, link: { delay: 5ms } }\n";
            world.execution = execution;
            const auto run = world.Run();

            EXPECT_EQ(CountOutcomes(run, "revoked-certificate", "refused"), 1u) << execution;
            EXPECT_EQ(GetDetails(run, "revoked-certificate-refused"),
                      std::vector<std::string>{"attacker1 is not let in: certificate_revoked"});
            EXPECT_EQ(CountOutcomes(run, "datasend", "ok"), 10u); // the devices' own are good
        }
    }
}

TEST(RevokedCertificateRun, IsAcceptedWhereNobodyAsksForOne)
{
    const AttackedWorld world{"{ type: revoked-certificate }"};
    const auto run = world.Run();

    EXPECT_EQ(CountOutcomes(run, "revoked-certificate", "accepted"), 1u);
}

TEST(AttackRun, RepeatsByteForByte)
{
    const AttackedWorld world{"{ type: replay, after: 20ms }, { type: sybil, devices: 3 }, "
                              "{ type: flood, at: 20ms, until: 60ms }, "
                              "{ type: revoked-certificate }"};
    const auto first = world.Run();
    const auto again = world.Run();

    for (const char* name : {"operations.csv", "events.csv", "resources.csv"})
    {
        EXPECT_EQ(first.GetText(name), again.GetText(name)) << name;
    }
}
