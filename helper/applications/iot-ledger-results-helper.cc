/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "iot-ledger-results-helper.h"

#include "ns3/abort.h"
#include "ns3/installation.h"
#include "ns3/program-results.h"
#include "ns3/result-record.h"
#include "ns3/simulator.h"

#include <filesystem>
#include <numeric>

namespace ns3
{
namespace iotledger
{

void
IotLedgerResultsHelper::InstallAll()
{
    Install(NodeContainer::GetGlobal());
}

void
IotLedgerResultsHelper::Install(const NodeContainer& nodes)
{
    NS_ABORT_MSG_IF(!m_results.expired(), "IotLedgerResultsHelper: install it only once");
    const auto installations = Installation::FindAll(nodes);
    NS_ABORT_MSG_IF(installations.empty(),
                    "IotLedgerResultsHelper: the nodes have no application of a helper; install "
                    "the applications first");
    auto results = std::make_shared<ProgramResults>();
    m_results = results;
    for (const auto& installation : installations)
    {
        NS_ABORT_MSG_IF(!installation->record,
                        "IotLedgerResultsHelper: " << installation->environment.name
                                                   << " is recorded already");
        std::exchange(installation->record, nullptr)(*results);
    }
    results->Start();
    // Trace sources call the recorders until the nodes are gone.
    Simulator::ScheduleDestroy([results] { results->resources->Dispose(); });
}

std::vector<Time>
IotLedgerResultsHelper::GetLatencies(const std::string& flow)
{
    const auto& latencies = Finish().latencies;
    const auto found = latencies.find(flow);
    return found == latencies.end() ? std::vector<Time>() : found->second;
}

void
IotLedgerResultsHelper::Print(std::ostream& stream)
{
    for (const auto& [flow, latencies] : Finish().latencies)
    {
        stream << flow << ": " << latencies.size() << " succeeded";
        if (!latencies.empty())
        {
            const Time sum = std::accumulate(latencies.begin(), latencies.end(), Time());
            stream << ", mean latency "
                   << 1000 * sum.GetSeconds() / static_cast<double>(latencies.size()) << " ms";
        }
        stream << "\n";
    }
}

void
IotLedgerResultsHelper::Write(const std::string& folder)
{
    const auto& results = Finish();
    std::filesystem::create_directories(folder);
    // The folders run1, run2 and so on are repetitions, and have their parent's name.
    auto path = std::filesystem::canonical(folder);
    if (path.filename() == "run" + std::to_string(results.run))
    {
        path = path.parent_path();
    }
    RecordProgramRun(path.filename().string(), folder, [&] { return results.Write(folder); });
}

ProgramResults&
IotLedgerResultsHelper::Finish()
{
    const auto results = m_results.lock();
    NS_ABORT_MSG_IF(
        !results,
        "IotLedgerResultsHelper: ask for the results between InstallAll and Simulator::Destroy");
    results->Finish();
    return *results;
}

} // namespace iotledger
} // namespace ns3
