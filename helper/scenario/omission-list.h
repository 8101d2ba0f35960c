/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OMISSION_LIST_H
#define OMISSION_LIST_H

#include "ns3/scenario-error.h"

#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioFields;

/**
 * @brief Warnings of what is not simulated: one for each omission. Internal.
 *
 * A text says what is left out, and what follows from that. It identifies the omission, so it has
 * no figure of a particular run, and is the same whether the scenario or a run gives rise to it.
 */
class OmissionList
{
  public:
    static constexpr const char* LOAD_AVERAGES = "the broker's load averages. It publishes none";
    static constexpr const char* LOAD_AVERAGE_TOPICS = "$SYS/broker/load"; //!< their prefix

    void Add(const ScenarioLocation& location, const std::string& key, const std::string& text);
    void Add(const ScenarioFields& map, const std::string& field, const std::string& text);

    /// Adds one that makes the result wrong, so that it also refuses a run. @param remedy what the
    /// user can write instead
    void AddRefusable(const ScenarioLocation& location,
                      const std::string& key,
                      const std::string& text,
                      const std::string& remedy);

    const std::vector<Diagnostic>& Get() const;

    /// @return an error for each place that AddRefusable has named.
    const std::vector<Diagnostic>& GetRefusals() const;

    /// @return the warning of one omission.
    static Diagnostic MakeWarning(const ScenarioLocation& location,
                                  const std::string& key,
                                  const std::string& text);

  private:
    std::vector<Diagnostic> m_warnings;
    std::vector<Diagnostic> m_refusals;
    std::set<std::string> m_texts;
};

/// Appends a run's warnings to those of its scenario, except omissions that these name. Internal.
void AppendRunWarnings(std::vector<Diagnostic>& warnings, const std::vector<Diagnostic>& ofRun);

} // namespace iotledger
} // namespace ns3

#endif // OMISSION_LIST_H
