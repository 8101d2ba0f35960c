/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_PART_H
#define LEDGER_PART_H

#include "ns3/consenter-changes.h"
#include "ns3/fabric-cost-model.h"
#include "ns3/fabric-network.h"
#include "ns3/ledger-attacks.h"
#include "ns3/ledger-course.h"
#include "ns3/ledger-recorder.h"
#include "ns3/ledger-submitter.h"
#include "ns3/scenario-point.h"
#include "ns3/shared-network.h"
#include "ns3/simulation-part.h"
#include "ns3/workload-run.h"

#include <deque>
#include <memory>
#include <optional>

namespace ns3
{
namespace iotledger
{

class ContentsRecorder;
class CouchDbServers;
class ModuleWorkers;
class PeerLogs;

/**
 * @ingroup iot-ledger
 * @brief A ledger as `fabric:` describes it, under the load of `workload:` and of other parts.
 *
 * It writes transactions.csv, blocks.csv, conflicts.csv, caliper.csv and the recordings of rounds,
 * and the blocks themselves, their contents and the peers' logs if they are asked for.
 */
class LedgerPart : public SimulationPart
{
  public:
    explicit LedgerPart(SharedNetwork& network); //!< @param network must outlive this
    LedgerPart(SharedNetwork& network, FabricNetwork::Settings settings);
    ~LedgerPart() override;

    void AddNodes() override;
    void Install(int64_t stream) override;
    void Start(std::function<void()> ended) override;
    std::string GetAwaited() const override;
    void Finish() override;
    void Write(const std::string& folder) const override;
    void Describe(RunStatistics& statistics) const override;
    void Dispose() override;

    // For parts whose nodes are clients of the ledger.
    FabricNetwork& GetNetwork();
    LedgerCourse& GetCourse();
    LedgerRecorder& GetRecorder();

    /// Tells all recorders of a call that has ended. The parameters are those of LedgerRecorder.
    void RecordEnded(const std::string& round,
                     uint64_t number,
                     const std::string& client,
                     const std::string& operation,
                     const TransactionResult& result);

    const std::vector<OrganizationSpec>& GetOrganizations() const;

  private:
    int64_t InstallWorkload(int64_t stream);
    int64_t InstallModules(int64_t stream);
    void InstallFaults(int64_t stream);
    Time LimitValidity(const NodeFault& fault);
    void ChangeConsenters(const NodeFault& fault, bool adds, int64_t stream);
    void EndConnections();
    void WatchResources();
    void EndTransactions();

    SharedNetwork& m_network;
    FabricNetwork::Settings m_settings;
    FabricCostModel m_costs;
    FabricNetwork m_fabric;
    std::shared_ptr<CouchDbServers> m_couchDb; //!< null with LevelDB
    Ptr<WorkloadRun> m_workload;
    Ptr<LedgerCourse> m_course;
    LedgerRecorder m_recorder;
    bool m_hasHadFault{false};
    std::unique_ptr<LedgerSubmitter> m_submitter;
    std::unique_ptr<LedgerAttacks> m_attacks;
    std::optional<ConsenterChanges> m_consenters; //!< none until a fault changes them
    std::deque<NodeFault> m_changing;             //!< faults whose changes have not ended
    bool m_isOver{false};
    std::unique_ptr<ModuleWorkers> m_modules; //!< null if no round runs a workload module
    std::unique_ptr<PeerLogs> m_logs;         //!< null unless they are asked for
    std::unique_ptr<ContentsRecorder> m_contents; //!< likewise
};

} // namespace iotledger
} // namespace ns3

#endif /* LEDGER_PART_H */
