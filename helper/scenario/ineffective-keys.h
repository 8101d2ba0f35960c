/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef INEFFECTIVE_KEYS_H
#define INEFFECTIVE_KEYS_H

#include "ns3/scenario-value.h"

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Warns of keys and values without an effect, or refuses them.
 *
 * In a Caliper file they become warnings, as real files have such keys. So does a key of a scenario
 * that has no effect beside another one, as the other one may be set later. In a scenario's own
 * rounds they are errors: a default would hold there that nobody asked for.
 */
class IneffectiveKeys
{
  public:
    /// @param warnings gets a line for each kind of key @param areRefused true in a scenario's own
    /// rounds
    IneffectiveKeys(std::vector<std::string>& warnings, bool areRefused);

    bool AreRefused() const;

    /**
     * Warns of a key that nothing reads, or refuses it.
     * @param map its dotted key
     * @param reason for the warning
     * @param known the keys that are read there
     * @throws ScenarioError
     */
    void ReportUnknown(const ScenarioEntry& entry,
                       const std::string& map,
                       const std::string& reason,
                       const std::vector<std::string>& known);

    /// The same for a value that changes nothing. @param reason for the warning
    /// @param expected for the refusal @throws ScenarioError
    void Report(const ScenarioValue& value,
                const std::string& name,
                const std::string& reason,
                const std::string& expected);

    /// Adds a warning. If an earlier one differs only in its place and value, that one counts it.
    void Warn(Diagnostic warning);

    /// Does the same for a key that has no effect.
    void Warn(const ScenarioLocation& location, const std::string& name, const std::string& reason);

    /// Adds warnings that are complete: none is counted by another.
    void Add(const std::vector<Diagnostic>& warnings);

    const std::vector<Diagnostic>& GetDiagnostics() const; //!< @return the warnings, in order

  private:
    /// A warning that counts its places.
    struct Kind
    {
        std::size_t index; //!< in m_diagnostics
        std::size_t line;  //!< in m_lines
        std::set<std::pair<std::string, int>> places;
    };

    std::vector<std::string>& m_lines;
    bool m_areRefused;
    std::vector<Diagnostic> m_diagnostics;
    std::map<std::tuple<DiagnosticCode, std::string, std::string, std::string>, Kind>
        m_kinds; //!< by code, key, reason and hint
};

} // namespace iotledger
} // namespace ns3

#endif /* INEFFECTIVE_KEYS_H */
