/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_EDITOR_H
#define KEY_EDITOR_H

#include "ns3/key-places.h"
#include "ns3/scenario-point.h"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Sets the keys of overrides and of sweeps in a written scenario, which need not be valid.
 *
 * A full key costs no reading of the scenario. For others, KeyPlaces needs its defaults, which are
 * worked out again only after an edit that may have changed which keys there are. Unless they say
 * otherwise, methods throw ScenarioError for an ambiguous key, or an entry that is not there.
 */
class KeyEditor
{
  public:
    KeyEditor(ScenarioValue& written, ValuesByType& cache);

    /// Sets a key, which is then no longer swept.
    /// @param mayWait whether to leave a key that means nothing while the scenario is invalid: a
    /// later edit may correct the scenario
    /// @return the full key, without list entries; nothing if it waits
    std::optional<std::string> Set(const ScenarioEntry& setting, bool mayWait);

    /// Sets the values of one point of a sweep. Full keys come first, so entries follow them.
    void SetPoint(const std::vector<ScenarioEntry>& settings);

    /// Adds an axis to the sweep, or replaces the one that has its key in any spelling.
    void SetAxis(const ScenarioEntry& axis);

    /// Removes the axes of a key and of keys below it. @throws ScenarioError if it is part of one
    void FixAxes(const std::string& key, const ScenarioLocation& location);

    /// Spells out the key of each axis. It leaves a wrong one for ScenarioSweep to refuse.
    void SpellOutAxes();

    /// @return the dotted name, with positions, of each place that a key sets: faults.1.at
    std::vector<std::string> Locate(const std::string& key, const ScenarioLocation& location);

    bool IsValid(); //!< @return whether the scenario can be resolved, apart from its sweep

  private:
    struct Target
    {
        KeyPath steps;
        bool isFull; //!< see Put
    };

    std::vector<Target> FindTargets(const std::string& key);

    /// Writes a value to the targets of @p key. @return as Put does
    bool PutAll(const std::string& key, std::vector<Target> targets, const ScenarioValue& value);

    /// @return @p key, unless it cannot take a single @p value and also abbreviates a key that can,
    /// as `devices` does.
    std::string ChooseKey(const std::string& key, const ScenarioValue& value);

    /// Does what Locate does, but finds no place for a wrong key.
    std::vector<std::string> TryToLocate(const std::string& key);

    /// @return the key of an axis with all its steps: workload.rounds[write].rateControl.opts.tps
    std::string SpellOut(const ScenarioEntry& axis);

    /// @return the steps of some targets as one key.
    /// @param several what stands for the entries of a list in which the targets differ
    std::string Spell(const std::vector<Target>& targets, bool usesLabels, const char* several);

    /// @return the key of each group or host, if @p key has * for the name: `devices.*.count`.
    std::vector<std::string> ExpandStar(const std::string& key);

    std::vector<KeyPath> Search(const std::string& key);

    /// @return the only place of an ambiguous key that the scenario sets or sweeps, if there is
    /// one.
    std::optional<KeyPlace> FindWritten(const std::string& key) const;

    /// @return those of the resolved scenario, or else of what can be said about an invalid one.
    const KeyPlaces& GetPlaces();

    /// Writes a value. @return whether the scenario may now have other keys than m_places knows
    /// @param isFull whether the steps are those of IsFullKey, which need no resolved scenario
    bool Put(const KeyPath& steps, const ScenarioValue& value, bool isFull);

    /// @return the dotted key of a place. It has positions, except in a map that is its own entry.
    std::string NameInSweep(const KeyPath& steps) const;

    /// @return the written map that stands for @p resolved, which may be null. @param key its key
    ScenarioValue& OpenMap(ScenarioValue& written,
                           const ScenarioValue* resolved,
                           const std::string& key,
                           bool isInList) const;

    /// @return the written entry that stands for one of the list @p resolved.
    /// @param key of the list; empty if it is within another list
    ScenarioValue& OpenEntry(ScenarioValue& written,
                             const ScenarioValue& resolved,
                             std::size_t position,
                             const std::string& key);

    void CopyResolved(const ScenarioValue& resolved, ScenarioValue& written) const;

    ScenarioValue& m_written;
    ValuesByType& m_cache;
    ScenarioLocation m_location; //!< of the key that is being set
    std::optional<KeyPlaces> m_places;
    ScenarioValue m_expanded; //!< m_written of when m_places was made, after Section::Expand
    bool m_isValid{false};    //!< whether m_places is of a scenario that could be resolved
    bool m_isEdited{false};   //!< whether values have changed since
};

/// @return how many of @p places, as KeyEditor::Locate names them, are at or below one of @p
/// others.
std::size_t CountPlacesWithin(const std::vector<std::string>& places,
                              const std::vector<std::string>& others);

/// @return a key that is spelled out, as ScenarioSchema has it: faults[].at for faults[1].at.
std::string ToSchemaName(const std::string& key);

/// @return the value of the dotted key @p name, without short forms.
ScenarioValue ExpandValue(const std::string& name, const ScenarioValue& value);

/// Adds the dotted keys of the scalars, and of the empty lists, in a value. @param name its key
void ListWrittenKeys(const ScenarioValue& value,
                     const std::string& name,
                     std::set<std::string>& keys);

} // namespace iotledger
} // namespace ns3

#endif // KEY_EDITOR_H
