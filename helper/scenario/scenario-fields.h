/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_FIELDS_H
#define SCENARIO_FIELDS_H

#include "ns3/data-rate.h"
#include "ns3/diagnostic-code.h"
#include "ns3/name-list.h"
#include "ns3/node-selection.h"
#include "ns3/nstime.h"
#include "ns3/scenario-value.h"

#include <functional>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ErrorRecovery;
class IneffectiveKeys;
class ScenarioKey;

/// @return what an error quotes of a wrong value: a scalar as it was written, nothing of nothing.
std::string QuoteValue(const ScenarioValue& value);

/// Refuses a value. @param name its dotted key @throws ScenarioError always
[[noreturn]] void RefuseValue(const ScenarioValue& value,
                              const std::string& name,
                              const std::string& expected,
                              const std::string& hint = "");

/// @return a field of a map as it was written; if it is missing, NOTHING at the place of the map.
ScenarioValue GetField(const ScenarioValue& map, const std::string& field);

/// @return where a dotted key is written, or else the innermost section that it would belong to.
const ScenarioLocation& FindLocation(const ScenarioValue& scenario, const std::string& dottedKey);

/// @return the value of a scalar in canonical form.
/// @param name the key as the scenario has it, for the error
/// @throws ScenarioError if it is not what @p key expects.
std::string ReadScalar(const ScenarioKey& key, const ScenarioValue& value, const std::string& name);

/// @return the elements of a list. @throws ScenarioError if it is none; @p expected says of what.
const std::vector<ScenarioValue>& ReadList(const ScenarioValue& value,
                                           const std::string& name,
                                           const std::string& expected);

ScenarioValue WriteNames(const std::vector<std::string>& names); //!< @return a list of them

/// @return a map of texts. @param isDotted whether keys with dots stand for maps within each other
ScenarioValue WriteTexts(const std::map<std::string, std::string>& texts, bool isDotted = false);

/**
 * @ingroup iot-ledger
 * @brief A map of a scenario whose shape is checked: the whole, or an entry such as one host.
 *
 * It has each field in canonical form, or with its default, and knows where the user wrote it. It
 * refers to the ScenarioTree that it is of. A field is a dotted name below the map. Getting a field
 * that has no value, or one of another type, throws std::logic_error.
 *
 *     for (const auto& link : point.GetEntries("network.links"))
 *     {
 *         if (link.Find("delay") && link.GetTime("delay") > Seconds(1))
 *         {
 *             link.Refuse("delay", "at most 1s");
 *         }
 *     }
 */
class ScenarioFields
{
  public:
    const ScenarioValue* Find(const std::string& field) const; //!< @return null: it has no value
    const ScenarioValue* FindWritten(const std::string& field) const; //!< @return null: it was not

    const std::string& GetText(const std::string& field) const;
    std::string FindText(const std::string& field) const; //!< @return empty if it has no value
    bool GetFlag(const std::string& field) const;
    uint64_t GetCount(const std::string& field) const;
    double GetNumber(const std::string& field) const;
    uint64_t GetSize(const std::string& field) const; //!< [B]
    Time GetTime(const std::string& field) const;
    DataRate GetRate(const std::string& field) const;
    std::vector<std::string> GetTexts(const std::string& field) const; //!< none if it has no value
    NodeSelection GetNodes(const std::string& field) const;

    /// Assigns a field to @p value by one of the methods above, if the field has a value.
    template <typename Get, typename Value>
    void Take(const std::string& field, Get get, Value& value) const
    {
        if (Find(field))
        {
            value = (this->*get)(field);
        }
    }

    /// @return the maps in a list, or in a map by name; none if the field has no value.
    std::vector<ScenarioFields> GetEntries(const std::string& field) const;

    /// Reads each entry in a step of its own (see ErrorRecovery), so that all report their errors.
    /// @return whether all were read
    bool AttemptEach(const std::string& field,
                     const std::function<void(ScenarioFields& entry)>& read) const;

    /// Does the same. If an entry has an error, the step that calls this ends after the last entry.
    void ReadEach(const std::string& field,
                  const std::function<void(ScenarioFields& entry)>& read) const;

    /// Runs a step whose error does not end the reading. @return whether it ran to its end
    /// @param needs keys behind the typed settings that it uses; if one has an error, it is left out
    bool Attempt(const std::vector<std::string>& needs, const std::function<void()>& step) const;

    bool IsDoubted(const std::string& field) const; //!< @return whether an error affects its value
    ErrorRecovery& GetRecovery() const;

    const std::string& GetLabel() const; //!< @return the name that the user gave this entry
    std::string GetName(const std::string& field) const; //!< @return the dotted key of a field
    const ScenarioValue& GetValue() const;               //!< @return all fields

    /// @return where a field was written, or could be; for "", where the map is.
    const ScenarioLocation& GetLocation(const std::string& field = "") const;

    /// Refuses a field. @param got what the error quotes; by default the value
    /// @throws ScenarioError always
    [[noreturn]] void Refuse(const std::string& field,
                             const std::string& expected,
                             const std::optional<std::string>& got = {},
                             const std::string& hint = "") const;

    /// Refuses a field with one error for each of @p wrong, the values that are to be quoted.
    /// @throws ScenarioError unless there are none
    void RefuseEach(const std::string& field,
                    const std::string& expected,
                    const std::vector<std::string>& wrong) const;

    /// Warns of a field. @param reason what is wrong @param hint what to do
    void Warn(DiagnosticCode code,
              const std::string& field,
              const std::string& reason,
              const std::string& hint = "") const;

    void Warn(const Diagnostic& warning) const; //!< of a place that is no field

    /// Warns that a field has no effect.
    void Warn(const std::string& field, const std::string& reason) const;

    /// @return a field to change, which is added if need be. Entries from GetEntries end then.
    ScenarioValue& Edit(const std::string& field);
    void Set(const std::string& field, const std::string& text);
    void SetDefault(const std::string& field, const std::string& text); //!< unless it was written
    void Erase(const std::string& field);

  protected:
    ScenarioFields(const ScenarioValue& written,
                   ScenarioValue& resolved,
                   std::string name,
                   IneffectiveKeys& ineffective,
                   ErrorRecovery& recovery);

  private:
    void NoteReading(const std::string& field) const; //!< tells the ErrorRecovery

    const ScenarioValue* m_writtenMap;
    ScenarioValue* m_resolvedMap;
    std::string m_name; //!< dotted: hosts.device, network.links[]; empty: the whole scenario
    std::string m_path; //!< the same with the places of entries: network.links[3]
    std::string m_label;
    IneffectiveKeys* m_warnings;
    ErrorRecovery* m_recovery;
};

} // namespace iotledger
} // namespace ns3

#endif // SCENARIO_FIELDS_H
