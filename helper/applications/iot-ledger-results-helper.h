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
 * It records one key registry and one Fabric network at most. The recording ends with Write, or
 * with the last stop time of its applications.
 */
class IotLedgerResultsHelper
{
  public:
    void InstallAll(); //!< records the applications of all nodes

    /// Records the applications of some nodes. Call it once, before Simulator::Run.
    void Install(const NodeContainer& nodes);

    /**
     * Returns the latency of each success so far, and of each verification that found a forged key.
     * @param flow telemetry, an operation of key verification such as pubcheck, or an operation of
     * a FabricClientHelper such as CreateAsset
     */
    std::vector<Time> GetLatencies(const std::string& flow) const;

    /// Prints each flow's successes so far, their mean latency, and what has become of the others,
    /// as Write would store it now. Then it names the applications that wait, and for what.
    void Print(std::ostream& stream) const;

    /// Ends the recording, and writes the tables. It makes @p folder if need be.
    /// @throws std::runtime_error if a file cannot be written
    void Write(const std::string& folder);

  private:
    ProgramResults& GetResults() const;

    std::weak_ptr<ProgramResults> m_results; //!< they last until Simulator::Destroy
};

} // namespace iotledger
} // namespace ns3

#endif /* IOT_LEDGER_RESULTS_HELPER_H */
