/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WORKLOAD_MODULES_H
#define WORKLOAD_MODULES_H

#include "ns3/scenario-value.h"

#include <map>
#include <set>
#include <string>

namespace ns3
{
namespace iotledger
{

using RoundArguments = std::map<std::string, std::string>; //!< scalars as written, else YAML

/**
 * @ingroup iot-ledger
 * @brief `workload.modules:` what each workload module of a Caliper file does.
 *
 * A module that the table has is not run; the table says what a round of it sends: an operation, or a
 * map of what a scenario's own round has for its transactions, or a list of such maps. Of a list
 * the first holds whose `when` the round's arguments meet. `${argument:NAME}` stands for an
 * argument.
 *
 *     modules:
 *       lib/create.js: CreateAsset
 *       lib/get.js:
 *         - when: { consensus: true }
 *           operation: ReadAsset
 *           readOnly: false
 *         - operation: ReadAsset
 *           prepare: { operation: CreateAsset, txNumber: "${argument:assets}" }
 */
class WorkloadModules
{
  public:
    WorkloadModules() = default; //!< an empty table

    /// @param table a map @throws ScenarioError
    explicit WorkloadModules(const ScenarioValue& table);

    static std::string GetKey(const std::string& module); //!< @return the dotted key of an entry

    bool Has(const std::string& module) const; //!< @param module its path, as a round has it

    /// @return the arguments on which it depends what a module does.
    std::set<std::string> GetArguments(const std::string& module) const;

    /**
     * @param module its path, as a round has it
     * @param name dotted key of that path
     * @param arguments of the round
     * @return what the round does, a map
     * @throws ScenarioError if the table does not say
     */
    ScenarioValue Find(const ScenarioValue& module,
                       const std::string& name,
                       const RoundArguments& arguments) const;

  private:
    std::map<std::string, ScenarioValue> m_entries; //!< by path: lists of maps
};

} // namespace iotledger
} // namespace ns3

#endif /* WORKLOAD_MODULES_H */
