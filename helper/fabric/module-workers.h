/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MODULE_WORKERS_H
#define MODULE_WORKERS_H

#include "ns3/caliper-network.h"
#include "ns3/ledger-submitter.h"
#include "ns3/library-component.h"
#include "ns3/scenario-error.h"
#include "ns3/workload-run.h"

#include <deque>
#include <functional>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ModuleProcess;
class ScenarioPoint;

/**
 * @ingroup iot-ledger
 * @brief Runs Caliper workload modules, in one Node.js process per worker, and has the ledger's
 * clients send their requests.
 *
 * Each benchmark of the rounds has processes of its own, as each Caliper command has.
 * Simulated time stands still while a module runs; caliper-worker.js describes the messages.
 * Requests count for a round while its worker is active, as in Caliper. The others get the round's
 * label with `-prepare` or `-cleanup`. The first failure of a module stops the simulator.
 *
 * Source: Hyperledger Caliper 0.6.0, caliper-worker.js and tx-observer-dispatch.js.
 * Left out: the CPU time of the module's own code, and Caliper's pause before a cleanup.
 */
class ModuleWorkers : public ModuleRunner
{
  public:
    /// All arguments must outlive this. The network's programs are installed.
    ModuleWorkers(const ScenarioPoint& scenario,
                  const FabricNetwork& network,
                  const FabricNetwork::Settings& settings,
                  WorkloadRun& workload,
                  LedgerSubmitter& submitter);
    ~ModuleWorkers() override;

    /// @param ended called when a module has initialized or cleaned up, with the label of that step
    virtual void SetStepEndedCallback(std::function<void(const std::string& label)> ended);

    virtual int64_t AssignStreams(
        int64_t stream); //!< for the modules' seeds @return how many it took

    void Initialize(uint32_t round, std::function<void()> done) override;
    void SubmitTransaction(uint32_t worker) override;
    void CleanUp(std::function<void()> done) override;

    virtual void Stop();    //!< ends the processes; the modules hear of nothing more
    virtual void EndStep(); //!< ends an initialization or cleanup that the end of the run has cut
                            //!< short

    /// @return one line, followed by the last lines of the log; empty if no module has failed
    virtual const std::string& GetFailure() const;
    virtual const std::vector<Diagnostic>& GetWarnings() const;

    /// Writes what the modules have printed to caliper.log, and their files to workspace/, if there
    /// are any. @throws std::runtime_error
    virtual void Write(const std::string& folder) const;

  private:
    struct Worker
    {
        std::unique_ptr<ModuleProcess> process;
        EventId timer;
        Time wake;             //!< when the timer is due
        uint64_t idleTurns{0}; //!< calls of submitTransaction since the last request
    };

    /// The transactions that have one label: those of a round, its initialization or its cleanup.
    struct Phase
    {
        RoundSpec round;
        uint64_t sent{0};
    };

    struct Batch;

    nlohmann::json DescribeNetwork() const;
    void StartProcesses(uint32_t count); //!< in the place of those that run
    Phase* AddPhase(const std::string& suffix);
    void RunStep(const nlohmann::json& event, std::function<void()> done);

    /// Sends an event to a worker, and carries out its answer.
    void Tell(uint32_t worker, nlohmann::json event);
    void HandleAnswer(uint32_t worker, const nlohmann::json& answer);
    void SetTimer(uint32_t worker, const nlohmann::json& answer);
    void SendBatch(uint32_t worker, const nlohmann::json& asked);
    void HandleResult(Batch& batch, std::size_t index, const TransactionResult& result);
    void AddToLog(uint32_t worker, const std::string& text);
    std::string WithoutScratch(std::string text) const;
    std::string DescribePlace(uint32_t worker) const;
    void Fail(uint32_t worker, const std::string& reason);

    const ScenarioPoint& m_scenario;
    const FabricNetwork& m_network;
    const FabricNetwork::Settings& m_settings;
    WorkloadRun& m_workload;
    LedgerSubmitter& m_submitter;
    CaliperNetwork m_names;
    Ptr<UniformRandomVariable> m_seeds;
    std::function<void(const std::string& label)> m_stepEnded;

    std::string m_scratch;   //!< a temporary folder, below which the workers copy the workspace
    std::string m_workspace; //!< that copy; empty if they use the original
    std::string m_shared;    //!< what all workers have to agree on, as the last one has left it
    std::vector<Worker> m_workers;
    uint32_t m_processes{0}; //!< started so far
    uint32_t m_round{0};
    std::deque<Phase> m_phases;  //!< all so far, since transactions refer to them
    Phase* m_counted{nullptr};   //!< of the round
    Phase* m_uncounted{nullptr}; //!< of its initialization, and then of its cleanup
    bool m_isInitializing{false};
    std::size_t m_workersInStep{0};
    std::function<void()> m_stepDone; //!< null: no step is under way
    bool m_isStopped{false};

    std::string m_failure;
    std::vector<Diagnostic> m_warnings;
    std::string m_log;
};

/// Has the arguments of ModuleWorkers' constructor.
inline constexpr ComponentFunction<std::unique_ptr<ModuleWorkers>(const ScenarioPoint&,
                                                                  const FabricNetwork&,
                                                                  const FabricNetwork::Settings&,
                                                                  WorkloadRun&,
                                                                  LedgerSubmitter&)>
    MAKE_MODULE_WORKERS{"ledger-extras", "MAKE_MODULE_WORKERS"};

} // namespace iotledger
} // namespace ns3

#endif /* MODULE_WORKERS_H */
