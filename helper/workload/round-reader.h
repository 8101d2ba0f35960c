/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ROUND_READER_H
#define ROUND_READER_H

#include "ns3/ineffective-keys.h"
#include "ns3/rate-control-spec.h"
#include "ns3/scenario-value.h"
#include "ns3/workload-modules.h"
#include "ns3/workload-spec.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ErrorRecovery;

/**
 * @ingroup iot-ledger
 * @brief Finds the recordings that replay-rate names: made by an earlier round of the same run, or
 * in files that can be read before anything runs.
 */
class ReplayedRecordings
{
  public:
    explicit ReplayedRecordings(uint32_t workers);

    /**
     * Looks for what a round replays, and remembers what it records. The path of a file becomes
     * absolute: it is relative to the file that names it.
     * @param spec what was read of @p control
     * @param name its dotted key
     * @param round its number, from 0; rounds come in their order
     * @param workers that take part in it; by default, all
     * @throws ScenarioError for a recording that is not there or not of its format
     */
    void Resolve(RateControlSpec& spec,
                 const ScenarioValue& control,
                 const std::string& name,
                 uint32_t round,
                 std::optional<uint32_t> workers = {});

  private:
    uint32_t m_workers;
    std::set<std::string> m_recorded; //!< names of the recordings that earlier rounds make
};

/**
 * Makes the paths of recordings absolute that rounds replay and no earlier round makes, so that the
 * rounds read the same from anywhere.
 * @param rounds as a scenario has them @param workers that send their transactions
 */
void ResolveRecordings(ScenarioValue& rounds, uint32_t workers);

/// What rounds have at most, whatever they say; 0: no limit. @ingroup iot-ledger
struct RoundLimits
{
    uint64_t txNumber{0};
    Time txDuration;
};

/// Where a round names its operations and arguments, for later errors. @ingroup iot-ledger
struct RoundLocations
{
    ScenarioLocation operation;
    std::string operationKey; //!< dotted key at that location
    ScenarioLocation arguments;
    std::string argumentsKey;       //!< likewise
    std::set<std::string> choosing; //!< arguments by which the table of modules chose
    ScenarioLocation organization{};
    std::string organizationKey{}; //!< dotted key at that location
};

/**
 * @ingroup iot-ledger
 * @brief Reads the rounds of a workload, of a scenario or of a Caliper file, with one set of
 * checks.
 *
 * A round of a scenario has `operation`, or `operations` with their weights, and `arguments`, and
 * `report: false` if it only prepares data for other rounds; keys without an effect are refused,
 * and so is a label that another round has. A round of a Caliper file has `workload: { module,
 * arguments }`, or in old files `callback` and `arguments`; keys without an effect become warnings,
 * later rounds with the same label are numbered: get, get-2, and what its module prepares is a
 * round of its own before it. With a workspace, a module that the table does not describe is run,
 * and a scenario's round may have `module` instead of operations.
 */
class RoundReader
{
  public:
    /// @param modules of a Caliper file; null: the rounds are a scenario's
    /// @param warnings gets a line for each key without the effect it seems to have
    RoundReader(uint32_t workers,
                const WorkloadModules* modules,
                const RoundLimits& limits,
                std::vector<std::string>& warnings);

    /// Lets rounds run the modules in a folder. @param workspace its absolute path
    void SetWorkspace(const std::string& workspace);

    /// Lets Read go on after an error. A round then lacks the parts that have one.
    void SetRecovery(ErrorRecovery& recovery);

    /**
     * @param rounds a list, not empty
     * @param name its dotted key
     * @throws ScenarioError
     */
    std::vector<RoundSpec> Read(const ScenarioValue& rounds, const std::string& name);

    const std::vector<RoundLocations>& GetLocations()
        const; //!< @return of the rounds read, in order

    const std::vector<Diagnostic>& GetDiagnostics() const; //!< @return the warnings, with fields

  private:
    bool Attempt(const std::function<void()>& step); //!< @return whether it had no error

    /// @param control gets the round's rate controller; stays null if that has an error
    RoundSpec ReadRound(const ScenarioValue& round, const std::string& name, const ScenarioValue*& control);
    void CheckKeys(const ScenarioValue& round, const std::string& name);
    void ReadBenchmark(const ScenarioValue& round, const std::string& name, RoundSpec& spec) const;
    void ReadOrganization(const ScenarioValue& work, const std::string& name, RoundSpec& spec);
    void ReadLength(const ScenarioValue& round, const std::string& name, RoundSpec& spec) const;
    void ReadWork(const ScenarioValue& round, const std::string& name, RoundSpec& spec);
    void ReadOperations(const ScenarioValue& work, const std::string& name, RoundSpec& spec);
    void ReadModule(const ScenarioValue& module, const std::string& name, RoundSpec& spec);
    /// @return the path of a module that is to be run, relative to the workspace
    std::string FindModuleFile(const ScenarioValue& module, const std::string& name) const;
    void ReadOwnModule(const ScenarioValue& round, const std::string& name, RoundSpec& spec);
    void ReadArguments(const ScenarioValue& map, const std::string& name, RoundSpec& spec);

    /// Reads the round that prepares what the last one of @p specs works on, and puts it before.
    void InsertPreparation(const ScenarioValue& preparation,
                           const std::string& name,
                           std::vector<RoundSpec>& specs);

    uint32_t m_workers;
    const WorkloadModules* m_modules; //!< null: the rounds are a scenario's
    RoundLimits m_limits;
    IneffectiveKeys m_ineffective;
    ScenarioValue m_work; //!< what the module of the round does
    std::vector<RoundLocations> m_locations;
    std::string m_workspace; //!< empty: no module is run
    ErrorRecovery* m_recovery{nullptr};
};

} // namespace iotledger
} // namespace ns3

#endif /* ROUND_READER_H */
