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
IotLedgerResultsHelper::GetLatencies(const std::string& flow) const
{
    return GetResults().GetFlows()[flow].latencies;
}

void
IotLedgerResultsHelper::Print(std::ostream& stream) const
{
    for (const auto& [name, flow] : GetResults().GetFlows())
    {
        const auto& latencies = flow.latencies;
        stream << name << ": " << latencies.size() - flow.mismatches << " succeeded";
        if (flow.mismatches > 0)
        {
            stream << ", " << flow.mismatches << " found a forged key (mismatch)";
        }
        if (!latencies.empty())
        {
            const Time sum = std::accumulate(latencies.begin(), latencies.end(), Time());
            stream << ", mean latency "
                   << 1000 * sum.GetSeconds() / static_cast<double>(latencies.size()) << " ms";
        }
        for (const auto& [outcome, count] : flow.others)
        {
            stream << "; " << count << " " << outcome;
        }
        stream << "\n";
    }
    for (const auto& line : GetResults().DescribeWaits())
    {
        stream << line << "\n";
    }
}

void
IotLedgerResultsHelper::Write(const std::string& folder)
{
    auto& results = GetResults();
    std::filesystem::create_directories(folder);
    // The folders run1, run2 and so on are repetitions, and have their parent's name.
    auto path = std::filesystem::canonical(folder);
    if (path.filename() == "run" + std::to_string(results.run))
    {
        path = path.parent_path();
    }
    RecordProgramRun(path.filename().string(), folder, results.GetProfiles(), [&] {
        return results.Write(folder);
    });
}

ProgramResults&
IotLedgerResultsHelper::GetResults() const
{
    const auto results = m_results.lock();
    NS_ABORT_MSG_IF(
        !results,
        "IotLedgerResultsHelper: ask for the results between InstallAll and Simulator::Destroy");
    return *results;
}

} // namespace iotledger
} // namespace ns3
