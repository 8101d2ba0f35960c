/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef IOT_LEDGER_RESULTS_HELPER_H
#define IOT_LEDGER_RESULTS_HELPER_H

#include "ns3/node-container.h"
#include "ns3/nstime.h"

#include <memory>
#include <ostream>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ProgramResults;

/**
 * @ingroup iot-ledger
 * @brief Records the applications that helpers have installed, and writes a scenario's tables.
 *
 *     IotLedgerResultsHelper results;
 *     results.InstallAll(); // after all applications
 *     Simulator::Run();
 *     results.Write("results/mine"); // for `iot-ledger report` and `il.Result`
 *     Simulator::Destroy();
 *
 * It records one key registry and one Fabric network at most. It samples the servers until the last
 * stop time of its applications.
 */
class IotLedgerResultsHelper
{
  public:
    void InstallAll(); //!< records the applications of all nodes

    /// Records the applications of some nodes. Call it once, before Simulator::Run.
    void Install(const NodeContainer& nodes);

    /**
     * Ends the recording, and returns the latency of each success.
     * @param flow telemetry, an operation of key verification such as pubcheck, or an operation of
     * a FabricClientHelper such as CreateAsset
     */
    std::vector<Time> GetLatencies(const std::string& flow);

    /// Ends the recording, and prints the number of successes and their mean latency for each flow.
    void Print(std::ostream& stream);

    /// Ends the recording, and writes the tables. It makes @p folder if need be.
    /// @throws std::runtime_error if a file cannot be written
    void Write(const std::string& folder);

  private:
    ProgramResults& Finish();

    std::weak_ptr<ProgramResults> m_results; //!< they last until Simulator::Destroy
};

} // namespace iotledger
} // namespace ns3

#endif /* IOT_LEDGER_RESULTS_HELPER_H */
