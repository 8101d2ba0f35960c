/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_PLACES_H
#define KEY_PLACES_H

#include "ns3/scenario-value.h"

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <variant>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/// The way from the top of a scenario to a value: keys of maps, and positions in lists.
using KeyPath = std::vector<std::variant<std::string, std::size_t>>;

/// A value, a map or a list of a scenario. @ingroup iot-ledger
struct KeyPlace
{
    KeyPath steps;
    std::string key;  //!< dotted, without positions: workload.rounds.txNumber
    std::string name; //!< with entries: workload.rounds[create].txNumber
    /// Nothing if it is no single value. A list that may be written as one value has the closest
    /// one: the number of its entries, or a time off the diagonal of a matrix.
    std::optional<std::string> text;
};

/**
 * @ingroup iot-ledger
 * @brief Finds the places that a user's key means in a scenario with its defaults.
 *
 * A key names the last step of a place and any earlier steps, in their order and in any case of
 * letters: `create.tps`. An entry of a list is named by its position, label or name:
 * `publishers[1].payload`, `publishers.1.payload`. `[]` and `[*]` name all entries. A single group
 * that stands without a list is also entry 0. KeyEditor sets what is found here.
 */
class KeyPlaces
{
  public:
    using Keys = std::set<std::string>; //!< as KeyPlace::key

    /// Has the scenario as it is printed, but with the faults in the order of its file.
    explicit KeyPlaces(const ScenarioPoint& point);
    explicit KeyPlaces(ScenarioValue scenario);

    KeyPlaces(const KeyPlaces&) = delete;
    KeyPlaces& operator=(const KeyPlaces&) = delete;

    const ScenarioValue& GetScenario() const; //!< @return what the steps of a place lead through

    /// @return all places that @p key may mean; if it is the full key of some, only those.
    /// @param preferred if some places have one of these keys, only those are returned
    /// @param isSingle whether only places with a text count
    /// @throws ScenarioError without a location if the key names an entry that is not there
    std::vector<KeyPlace> Match(const std::string& key, const Keys& preferred, bool isSingle) const;

    /// Does the same for a key that must be unambiguous: several places are the same field of
    /// several entries, with the same text. @throws ScenarioError without a location otherwise
    std::vector<KeyPlace> Find(const std::string& key, const Keys& preferred, bool isSingle) const;

    /// @return what @p key sets. After brackets, it may name fields that an entry lacks so far.
    /// @throws ScenarioError as Find does
    std::vector<KeyPath> FindTargets(const std::string& key) const;

  private:
    using Words = std::vector<std::string>;   //!< in lower case
    using Indices = std::vector<std::size_t>; //!< in m_nodes

    struct Node
    {
        const ScenarioValue* value;
        std::size_t parent;
        std::size_t end; //!< the nodes within it are those that follow it, up to this one
        std::optional<KeyPath::value_type> step; //!< none: a single group as an entry of itself
        Words words;                             //!< by which a user may name the step
        std::string key;
    };

    void Add(Node node); //!< and all nodes within it
    bool Fits(const Words& words, std::size_t node) const;
    std::optional<std::string> GetText(std::size_t node) const;
    KeyPlace Describe(std::size_t node) const;
    std::string ListFirst(const Indices& nodes) const; //!< @return the names of the first few
    Indices Select(const Words& words, bool isSingle) const;
    Indices MatchNodes(const std::string& key, const Keys& preferred, bool isSingle) const;
    Indices FindNodes(const std::string& key, const Keys& preferred, bool isSingle) const;
    std::vector<KeyPlace> DescribeAll(const Indices& nodes) const;

    /// @return the entries of lists that @p name, which stood in brackets, selects
    /// @throws ScenarioError about @p key if there is none
    Indices SelectEntries(const Indices& lists,
                          const std::string& name,
                          const std::string& key) const;

    ScenarioValue m_scenario;
    std::vector<Node> m_nodes; //!< each before those within it; the first is the scenario
    std::unordered_map<std::string, Indices> m_byWord;
};

/// The text of a list or map for which IsEditedCopy holds. @ingroup iot-ledger
inline constexpr const char* EDITED_COPY = "edited copy";

/// @return whether the user did not write a value: an override has copied it from the resolved
/// scenario, to edit a part of it. It then takes the place of the file that it came from.
inline bool
IsEditedCopy(const ScenarioValue& value)
{
    return !value.IsScalar() && value.text == EDITED_COPY;
}

} // namespace iotledger
} // namespace ns3

#endif // KEY_PLACES_H
