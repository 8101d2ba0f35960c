/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_RESULTS_H
#define FABRIC_RESULTS_H

#include "ns3/installed-fabric.h"
#include "ns3/ledger-recorder.h"
#include "ns3/program-results.h"
#include "ns3/transaction-statistics.h"

#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Records the applications of a FabricHelper and its clients: transactions.csv, blocks.csv,
 * caliper.csv and their events. The transactions of one operation form a round. Internal.
 */
class FabricResults : public ProgramResults::System
{
  public:
    explicit FabricResults(ProgramResults& results);

    void AddServer(InstalledFabric& fabric, const Ptr<Installation>& installation);
    void AddClient(InstalledFabric& fabric,
                   const Ptr<Installation>& installation,
                   const std::string& label);

    void Start() override;
    void AddTo(ProgramResults::Flows& flows, Time lostBefore) override;
    uint64_t Finish(Time lostBefore) override;
    void Write(const std::string& folder) const override;

  private:
    struct Client
    {
        Ptr<FabricClient> application;
        std::string name;
        std::string label; //!< of its operation
    };

    /// Watches a participant's connections and resources. @param source has its memory
    void Add(InstalledFabric& fabric,
             const Ptr<Installation>& installation,
             ResourceRecorder::Source source);
    void HandleEnded(const std::string& label,
                     const std::string& client,
                     const TransactionResult& result);

    ProgramResults& m_results;
    InstalledFabric* m_fabric{nullptr}; //!< it lasts until Simulator::Destroy
    LedgerRecorder m_recorder;
    std::vector<Client> m_clients;
    ProgramResults::Flows m_flows;
    bool m_isFinished{false};
    std::map<std::string, TransactionStatistics> m_rounds; //!< by label
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_RESULTS_H */
