/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Runs a scenario file in an ns-3 tree, where nothing but ns-3 is needed:
//
//     ./ns3 run "iot-ledger-run scenario.yaml network.link.delay=5ms"
//
// The points of its sweep and their repetitions are simulated one after another. Each leaves its
// tables in DIRECTORY/POINT/runNUMBER; those of an earlier run there are replaced when it has
// ended. `iot-ledger report DIRECTORY` then writes the summary, the plots and the report.

#include "ns3/command-line.h"
#include "ns3/iot-ledger-module.h"
#include "ns3/result-record.h"
#include "ns3/rng-seed-manager.h"
#include "ns3/secret-keys.h"

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iomanip>
#include <iostream>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;
namespace fs = std::filesystem;

namespace
{

constexpr int BAD_INPUT = 2; //!< exit code

/// @return every combination of the values of @p axes, the last axis fastest.
std::vector<RecordedPoint>
Combine(const std::vector<SweepAxis>& axes)
{
    std::vector<RecordedPoint> points(1);
    for (const auto& axis : axes)
    {
        std::vector<RecordedPoint> longer;
        for (const auto& point : points)
        {
            for (const auto& value : axis.values)
            {
                longer.push_back(point);
                longer.back().values[axis.key] = value;
            }
        }
        points = std::move(longer);
    }
    for (std::size_t i = 0; i < points.size(); ++i)
    {
        std::ostringstream number;
        number << std::setw(4) << std::setfill('0') << i + 1;
        points[i].folder = number.str();
    }
    return points;
}

void
Tell(const std::vector<std::string>& warnings)
{
    for (const auto& warning : warnings)
    {
        std::cerr << warning << std::endl;
    }
}

/// Says how many finished runs in @p out have the numbers of those that are to come.
void
AnnounceReplacement(const std::vector<RecordedPoint>& points,
                    uint64_t first,
                    uint64_t repetitions,
                    const fs::path& out)
{
    uint64_t count = 0;
    for (const auto& point : points)
    {
        for (uint64_t run = first; run < first + repetitions; ++run)
        {
            count += fs::exists(out / point.folder / ("run" + std::to_string(run))) ? 1 : 0;
        }
    }
    if (count > 0)
    {
        std::cerr << out.string() << ": " << count << " finished "
                  << (count == 1 ? "run is" : "runs are")
                  << " replaced, because iot-ledger-run reuses none" << std::endl;
    }
}

/// Simulates one run of @p point and moves its files to @p folder when all are there.
/// @return what the run warns of
std::vector<std::string>
Simulate(const ResultRecorder& recorder,
         const Scenario& point,
         uint64_t run,
         const fs::path& folder,
         const RunTraces& traces)
{
    const fs::path part = folder.string() + ".part";
    fs::remove_all(part);
    fs::create_directories(part);
    auto warnings = recorder.Run(point, run, part.string(), traces).warnings;
    fs::remove_all(folder);
    fs::rename(part, folder);
    return warnings;
}

/// Simulates every point of @p scenario. The runs of each are numbered from @p first.
void
SimulateAll(const Scenario& scenario, uint64_t first, const fs::path& out, const RunTraces& traces)
{
    const auto points = Combine(scenario.GetAxes());
    fs::create_directories(out);
    AnnounceReplacement(points, first, scenario.GetRepetitions(), out);
    const ResultRecorder recorder(scenario);
    recorder.AnnounceSweep(points, first, out.string());
    for (const auto& [name, values] : points)
    {
        const auto folder = out / name;
        const auto point = scenario.AtPoint(values);
        fs::create_directories(folder);
        std::ofstream(folder / "scenario.yaml") << point.ToYaml();
        for (uint64_t run = first; run < first + scenario.GetRepetitions(); ++run)
        {
            const auto place = folder / ("run" + std::to_string(run));
            std::cout << place.string();
            for (const auto& [key, value] : values)
            {
                const auto shown = HideSecrets({{}, {}, key, "", value});
                std::cout << "  " << key << "=" << shown.value.value_or("(hidden)");
            }
            std::cout << std::flush;
            const auto began = std::chrono::steady_clock::now();
            const auto warnings = Simulate(recorder, point, run, place, traces);
            const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
            std::cout << "  " << std::fixed << std::setprecision(1) << took.count() << " s"
                      << std::endl;
            Tell(warnings);
        }
    }
}

} // namespace

int
main(int argc, char* argv[])
{
    std::string file;
    std::string out;
    bool pcap = false;
    bool netanim = false;
    CommandLine commandLine(__FILE__);
    commandLine.Usage("Simulates a scenario file. KEY=VALUE after the file name overrides a key. "
                      "--RngRun is the number of the first run.");
    commandLine.AddNonOption("scenario", "Scenario file", file);
    commandLine.AddValue("out", "Folder for the results; empty: results/NAME", out);
    commandLine.AddValue("pcap", "Record every node's link for Wireshark", pcap);
    commandLine.AddValue("netanim", "Write netanim.xml for the program NetAnim", netanim);
    commandLine.Parse(argc, argv);
    try
    {
        if (file.empty())
        {
            throw std::invalid_argument("expected a scenario file, see --PrintHelp");
        }
        ScenarioOverrides overrides;
        for (std::size_t i = 0; i < commandLine.GetNExtraNonOptions(); ++i)
        {
            overrides.push_back(ScenarioOverride::Parse(commandLine.GetExtraNonOption(i)));
        }
        const auto scenario = Scenario::Load(file, overrides);
        scenario.RefuseUnhonored();
        Tell(scenario.GetWarnings());
        RunTraces traces;
        traces.hasAnimation = netanim;
        if (pcap)
        {
            traces.pcap = NodeSelection({"*"});
        }
        const auto folder = out.empty() ? fs::path("results") / scenario.GetName() : fs::path(out);
        SimulateAll(scenario, RngSeedManager::GetRun(), folder, traces);
    }
    catch (const std::invalid_argument& error)
    {
        std::cerr << "iot-ledger-run: " << error.what() << std::endl;
        return BAD_INPUT;
    }
    catch (const std::exception& error) // the run had no result, or it cannot be written
    {
        std::cerr << "iot-ledger-run: " << error.what() << std::endl;
        return EXIT_FAILURE;
    }
    return EXIT_SUCCESS;
}
