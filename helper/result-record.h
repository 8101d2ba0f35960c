/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RESULT_RECORD_H
#define RESULT_RECORD_H

#include "ns3/run-statistics.h"
#include "ns3/run-traces.h"
#include "ns3/scenario.h"

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A point of a sweep.
struct RecordedPoint
{
    std::string folder;                        //!< its name in the sweep's folder
    std::map<std::string, std::string> values; //!< YAML texts by swept key
};

/**
 * Writes the tables of a program that has no scenario, and then their record. Internal.
 * @param name of the results @param writeTables writes them into @p folder, which exists
 * @throws std::runtime_error if a file cannot be written
 */
/// @param profiles the name or path of each, by a key with which a scenario could name it
void RecordProgramRun(const std::string& name,
                      const std::string& folder,
                      const std::map<std::string, std::string>& profiles,
                      const std::function<RunStatistics()>& writeTables);

/**
 * @brief Makes the runs of a sweep, and writes the records by which Python opens their results.
 * Internal.
 *
 * A record is JSON, and says nothing about the machine or the wall clock. It is written whole or
 * not at all. _store/cpp_results.py reads it.
 */
class ResultRecorder
{
  public:
    explicit ResultRecorder(const Scenario& sweep); //!< @param sweep may have no axes

    /// Writes iot-ledger-sweep.json, which says what runs are to come in @p folder.
    /// @param firstRun the number of each point's first run
    /// @throws std::runtime_error if it cannot be written
    void AnnounceSweep(const std::vector<RecordedPoint>& points,
                       uint64_t firstRun,
                       const std::string& folder) const;

    /// Does what RunScenario does. Its last file is iot-ledger-run.json, which says what the tables
    /// in @p folder were made from; the record of an earlier run there is removed first.
    RunStatistics Run(const Scenario& point,
                      uint64_t run,
                      const std::string& folder,
                      const RunTraces& traces) const;

  private:
    std::string m_yaml; //!< the resolved sweep
    uint32_t m_repetitions;
    std::string m_id;                //!< the same in the records of the sweep and of its runs
    std::set<std::string> m_written; //!< keys that were written or swept
    std::vector<Diagnostic> m_warnings;
};

} // namespace iotledger
} // namespace ns3

#endif // RESULT_RECORD_H
