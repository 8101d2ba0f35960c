/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_TREE_H
#define SCENARIO_TREE_H

#include "ns3/error-recovery.h"
#include "ns3/ineffective-keys.h"
#include "ns3/own-parts.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-parts.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The values that a ScenarioTree's fields refer to. @ingroup iot-ledger
struct ScenarioTreeValues
{
    ScenarioValue written;
    ScenarioValue resolved;
    std::vector<std::string> warnings; //!< a line for each key without its apparent effect
    IneffectiveKeys ineffective{warnings, false};
    ErrorRecovery recovery{};
};

/**
 * @ingroup iot-ledger
 * @brief A scenario as it was written, beside the same with its shape checked by ScenarioSchema,
 * its values in canonical form, its files by absolute paths and its defaults filled in.
 */
class ScenarioTree : protected ScenarioTreeValues, public ScenarioFields
{
  public:
    /// A tree of some keys alone, by their dotted names. @throws ScenarioError
    explicit ScenarioTree(const std::map<std::string, ScenarioValue>& values);

    ScenarioTree(const ScenarioTree&) = delete;
    ScenarioTree& operator=(const ScenarioTree&) = delete;

    const std::vector<Diagnostic>& GetDiagnostics() const; //!< @return the warnings
    const std::vector<std::string>& GetWarnings() const;   //!< @return a line for each of them

    void AddDiagnostics(const std::vector<Diagnostic>& found); //!< warnings of another reader
    void AddWarnings(const std::vector<std::string>& lines);   //!< that have no fields

    /**
     * @return whether the user has chosen the value of a field: it is written, and is not a default
     * in a file that lists defaults in bulk, as the scenario of a result does.
     * @param map this tree, or one of its entries
     */
    bool IsChosen(const ScenarioFields& map, const std::string& field) const;

    /// @return whether a file lists defaults in bulk, as the scenario of a result does.
    bool ListsDefaults(const std::string& file) const;

    /// @return the tree as a scenario has it: a single group without a list, and entries
    /// without the fields that have no effect there.
    ScenarioValue Print() const;

  protected:
    explicit ScenarioTree(ScenarioValue scenario); //!< not yet resolved

    void Resolve(const ScenarioParts& parts); //!< all keys of these; recovery gets the errors

    std::vector<OwnPartUse> ListOwnParts() const; //!< that keys name, by ScenarioKey::OrOwn

    /// Warns of keys whose conditions do not hold, and of selected nodes that do not exist.
    /// @param assumed keys on which every condition holds
    void WarnOfNoEffect(const std::set<std::string>& assumed,
                        const std::vector<std::string>& nodes);

  private:
    mutable std::map<std::string, bool> m_listsDefaults; //!< by file, for ListsDefaults
};

/// @return the absolute path of a file that a scenario names, relative to the scenario's own.
std::string ResolvePath(const std::string& path, const ScenarioLocation& location);

/// @return a shipped profile's name as it is, and the path of a file as ResolvePath does.
std::string ResolveProfile(const std::string& profile, const ScenarioLocation& location);

/// Makes the names of files absolute, in a value that reads the same from anywhere then.
/// @param name dotted key of @p value
void ResolveFiles(ScenarioValue& value, const std::string& name);

} // namespace iotledger
} // namespace ns3

#endif // SCENARIO_TREE_H
