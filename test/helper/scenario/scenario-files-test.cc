/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-test-support.h"

#include "ns3/input-file.h"
#include "ns3/scenario-point.h"
#include "ns3/traffic-section.h"

#include <filesystem>
#include <fstream>
#include <functional>
#include <sys/stat.h>
#include <thread>
#include <utility>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// A scenario that names a file called it, by a key.
struct Naming
{
    std::string place; //!< line and key, as errors have them
    std::string yaml;
};

/// @return a scenario for every key that names a file.
std::vector<Naming>
GetNamings()
{
    const std::string round = "{ label: a, operation: ReadAsset, txNumber: 1, rateControl: ";
    const std::string rounds = "rounds: [" + round + "{ type: fixed-rate } }]";
    return {{"2: include", MINIMAL + "include: ./it\n"},
            {"2: crypto.profile", MINIMAL + "crypto: { profile: ./it }\n"},
            {"2: hosts.broker.profile", MINIMAL + "hosts: { broker: { profile: ./it } }\n"},
            {"2: mqtt.profile", MINIMAL + "mqtt: { profile: ./it }\n"},
            {"2: fabric.costs", "workload: { " + rounds + " }\nfabric: { costs: ./it }\n"},
            {"2: fabric.configtx",
             "workload: { " + rounds + " }\nfabric: { configtx: ./it, profile: A }\n"},
            {"2: workload.caliper", "fabric: {}\nworkload: { caliper: ./it }\n"},
            {"2: workload.rounds[].rateControl.opts.pathTemplate",
             "fabric: {}\nworkload: { rounds: [" + round +
                 "{ type: replay-rate, opts: { pathTemplate: ./it } } }] }\n"}};
}

} // namespace

TEST_F(ScenarioFiles, WhateverIsNoFileIsRefusedWhereItIsNamed)
{
    const auto it = m_folder / "it";
    const std::vector<std::pair<std::function<void()>, std::string>> things{
        {[] {}, "No such file or directory"},
        {[&] { std::filesystem::create_directory(it); }, "it is a folder"},
        {[&] { ASSERT_EQ(mkfifo(it.c_str(), 0600), 0); }, "it is not a regular file"}, // blocks
        {[&] { std::filesystem::create_symlink("/dev/zero", it); }, "it is not a regular file"},
        {[&] {
             std::ofstream(it).put('#');
             std::filesystem::resize_file(it, 1 << 30);
         },
         "it has more than"}};
    for (const auto& [make, reason] : things)
    {
        std::filesystem::remove(it);
        make();
        for (const auto& [place, yaml] : GetNamings())
        {
            const auto error = ErrorOfFile(Write("s.yaml", yaml));
            EXPECT_TRUE(error.starts_with("s.yaml:" + place + ": ")) << error;
            EXPECT_NE(error.find(reason), std::string::npos) << error;
        }
    }
}

TEST_F(ScenarioFiles, WhatIsNoTextIsRefused)
{
    for (const auto& bytes : {std::string("name: a\n\0", 9), std::string("name: a\n\xfc")})
    {
        Write("it", bytes);
        for (const auto& [place, yaml] : GetNamings())
        {
            const auto error = ErrorOfFile(Write("s.yaml", yaml));
            EXPECT_TRUE(error.starts_with("s.yaml:" + place) ||
                        error.find("it:2: invalid YAML, the byte") < 3)
                << error;
        }
    }
}

TEST_F(ScenarioFiles, ThatASweepNamesAreBesideTheScenario)
{
    Write("sensor1.txt", "0.5\n1.5\n");
    Write("sensor2.txt", "0.5\r\n3\r\n");
    const auto path =
        Write("s.yaml",
              "traffic: { duration: 5s, publishers: { topic: a, times: sensor1.txt } }\n"
              "sweep: { traffic.publishers.times: [sensor1.txt, sensor2.txt] }\n");
    const auto scenario = Scenario::Load(path);
    const auto getLast = [](const Scenario& swept) {
        const auto point =
            swept.AtPoint({{"traffic.publishers.times", swept.GetAxes()[0].values[1]}});
        return point.GetPoint().Get<TrafficSettings>().publishers.at(0).times.back();
    };
    EXPECT_EQ(scenario.GetAxes()[0].values[1], "sensor2.txt") << "as it was written";
    EXPECT_EQ(getLast(scenario), Seconds(3));
    EXPECT_EQ(getLast(Scenario::Parse(scenario.ToYaml(), "elsewhere")), Seconds(3));
}

TEST_F(ScenarioFiles, ProfilesThatASweepNamesAreBesideTheScenario)
{
    const std::string costs =
        "{ publish: [1us, 2 us, 4\u00b5s], delivery: [1us, 2us, 4us], "
        "readByte: 1ns, writeByte: 1ns, residual: { mean: 0, largest: 0 } }\n";
    Write("own.yaml",
          "name: own\nmachine: m\nkernel: k\nbroker: b\ndate: 2026-01-02\n"
          "cpu:\n  busy: " +
              costs + "  isolated: " + costs +
              "  connect: 1ms\n  subscribe: 1us\n  ping: 1us\n"
              "memory:\n  connection: 750\n  retained: { message: 350, byte: 1 }\n"
              "  queued: { message: 330, byte: 1 }\n");
    const auto path = Write("s.yaml", MINIMAL + "sweep: { mqtt.profile: [mosquitto, own.yaml] }\n");
    const auto scenario = Scenario::Load(path);
    const auto point = scenario.AtPoint({{"mqtt.profile", "own.yaml"}});
    EXPECT_EQ(point.GetText("mqtt.profile"), (m_folder / "own.yaml").string());

    for (const std::string key : {"crypto.profile", "hosts.device.profile", "fabric.costs"})
    {
        auto value = ScenarioValue::MakeScalar("own.yaml");
        value.location = {path, 1};
        ResolveFiles(value, key);
        EXPECT_EQ(value.text, (m_folder / "own.yaml").string()) << key;
    }
}

TEST_F(ScenarioFiles, RecordedTimesMayBeLargeButNotMissing)
{
    const std::string line = "1712000000.000000 # 64 bytes, as a logger pads its lines........\n";
    std::string large; // above the 4 MB of other files
    for (std::size_t size = 0; size <= LARGEST_TEXT_FILE; size += line.size())
    {
        large += line;
    }
    Write("large.txt", large);
    Write("empty.txt", "");
    const std::string yaml = "traffic: { publishers: { times: ";
    const auto scenario = Scenario::Load(Write("s.yaml", yaml + "large.txt } }\n"));
    EXPECT_EQ(scenario.GetPoint().Get<TrafficSettings>().publishers[0].times.size(),
              large.size() / line.size());
    EXPECT_EQ(
        ErrorOfFile(Write("s.yaml", yaml + "empty.txt } }\n")),
        "empty.txt:1: traffic.publishers[].times: expected a time in seconds in each line, got "
        "nothing");
    EXPECT_EQ(
        ErrorOfFile(Write("s.yaml",
                          "fabric: {}\n"
                          "workload: { rounds: [{ label: a, operation: ReadAsset, txNumber: 1,\n"
                          "  rateControl: { type: replay-rate, opts: { pathTemplate: "
                          "empty.txt } } }] }\n")),
        "s.yaml:3: workload.rounds[].rateControl.opts.pathTemplate: expected a recording that "
        "can be read, got 'empty.txt' (line 1: expected a time in milliseconds in each line, "
        "got '')");
}

TEST_F(ScenarioFiles, AnIncludedFileHasKeys)
{
    Write("notes.txt", "These are notes, no scenario.\n");
    EXPECT_EQ(ErrorOfFile(Write("s.yaml", "include: notes.txt\n" + MINIMAL)),
              "notes.txt:1: file: expected a map of keys and values, got 'These are notes, no "
              "scenario.'");
    Write("empty.yaml", "# nothing yet\n");
    EXPECT_EQ(ErrorOfFile(Write("s.yaml", "include: empty.yaml\n" + MINIMAL)), "");
}

TEST_F(ScenarioFiles, AScenarioMayComeThroughAPipe) // iot-ledger run <(...)
{
    const auto pipe = (m_folder / "pipe").string();
    ASSERT_EQ(mkfifo(pipe.c_str(), 0600), 0);
    std::thread writer([&pipe] { std::ofstream(pipe) << MINIMAL; });
    const auto scenario = Scenario::Load(pipe);
    writer.join();
    EXPECT_EQ(scenario.GetCount("keyVerification.devices"), 4u);
    EXPECT_NE(ErrorOfFile("/dev/zero").find("it has more than 4 MB"), std::string::npos);
}
