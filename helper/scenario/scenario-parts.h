/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_PARTS_H
#define SCENARIO_PARTS_H

#include "ns3/scenario-value.h"
#include "ns3/section-description.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ErrorRecovery;

/**
 * @ingroup iot-ledger
 * @brief The sections that a scenario has, and the keys that they allow.
 */
class ScenarioParts
{
  public:
    ScenarioParts() = default; //!< none

    /// @throws ScenarioError if @p scenario lacks a section, or has keys of one that it has not
    explicit ScenarioParts(const ScenarioValue& scenario);

    /// @return those that a scenario has; its other keys are not looked at.
    static ScenarioParts Find(const ScenarioValue& scenario);

    /// Gives a misspelled section its name, so that its keys can be checked too.
    /// @return the error for each such name
    static std::vector<Diagnostic> CorrectNames(ScenarioValue& scenario);

    /**
     * Checks what the constructor does, and removes the keys of other sections from @p scenario.
     * @param recovery gets the errors
     * @return whether these are all sections that the user has meant, and that each other need
     */
    bool CheckSections(ScenarioValue& scenario, ErrorRecovery& recovery) const;

    bool Has(const std::string& part) const; //!< @param part name of a section
    const std::vector<const SectionDescription*>& GetAll() const;

    /// @return whether @p key, a dotted name, belongs to these sections or to no single one.
    bool Know(const std::string& key) const;

    /// Refuses a key that the sections do not know. @param location of the key @throws
    /// ScenarioError
    void Check(const std::string& key, const ScenarioLocation& location) const;

    std::vector<NodeRole> GetRoles() const; //!< @return sorted by name

  private:
    /// Removes the keys in @p section, or below it, that the parts do not know.
    /// @param recovery gets an error for each that is not a default. A resolved scenario has those
    /// of a section that an override or a sweep takes away.
    void RemoveForeignKeys(ScenarioValue& section,
                           const std::string& prefix,
                           ErrorRecovery& recovery) const;

    std::vector<const SectionDescription*> m_parts;
    std::vector<NodeRole> m_named; //!< roles whose names the scenario chooses
};

/// @return whether a value, with all that is below it, is the default. @param name its dotted key
bool HasOnlyDefaults(const std::string& name, const ScenarioValue& value);

} // namespace iotledger
} // namespace ns3

#endif // SCENARIO_PARTS_H
