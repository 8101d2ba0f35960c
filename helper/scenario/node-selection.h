/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NODE_SELECTION_H
#define NODE_SELECTION_H

#include "ns3/scenario-value.h"
#include "ns3/section-description.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Nodes chosen by name (broker, device1 …, attacker1 …; peer1.org1, orderer1, client1 …), or
 * by globs over names (* ? [a-z]).
 */
class NodeSelection
{
  public:
    NodeSelection() = default;
    explicit NodeSelection(std::vector<std::string> globs, ScenarioLocation location = {});

    /// Reads one glob or a list of them. The name of a role stands for its globs: see ExpandRole.
    /// @throws ScenarioError if there is none, or one that no node could ever match.
    /// @param roles that a scenario has, besides those that sections always have
    static NodeSelection Read(const ScenarioValue& value,
                              const std::string& key,
                              const std::vector<NodeRole>& roles = {});

    bool Matches(const std::string& node) const; //!< @return whether one of the globs does
    const std::vector<std::string>& GetGlobs() const;
    const ScenarioLocation& GetLocation() const; //!< @return where they were written
    ScenarioValue Write() const;                 //!< @return the list of globs

  private:
    std::vector<std::string> m_globs;
    ScenarioLocation m_location;
};

/// @return the globs of the role that @p text names, such as peer or a group of devices; @p text
/// itself if it names none, or if a node can have that name, as broker. @ingroup iot-ledger
std::vector<std::string> ExpandRole(const std::string& text, const std::vector<NodeRole>& roles);

/**
 * @ingroup iot-ledger
 * @brief Finds which of many selections match a node without holding it against each.
 *
 * Globs are kept by what stands before their first wildcard; a name is looked up by each of its
 * beginnings. So finding takes about as long however many selections there are, unless their globs
 * begin alike.
 *
 *     NodeIndex index;
 *     index.Add(NodeSelection({"device1*"})); // selection 0
 *     index.Add(NodeSelection({"device12"})); // selection 1
 *     index.Find("device12");                 // 0 and 1
 */
class NodeIndex
{
  public:
    NodeIndex() = default;

    /// Adds the `nodes` of each of @p entries, such as hosts or links.
    template <typename Entry>
    explicit NodeIndex(const std::vector<Entry>& entries)
    {
        for (const Entry& entry : entries)
        {
            Add(entry.nodes);
        }
    }

    void Add(const NodeSelection& selection); //!< the next one; they are numbered from 0

    /// @return the numbers of the selections that match, each once, in ascending order.
    std::vector<std::size_t> Find(const std::string& node) const;

    /// @return the number of the first selection that matches; nothing if none does.
    std::optional<std::size_t> FindFirst(const std::string& node) const;

    /// @return whether nodes that differ only in their numbers may match different selections. If
    /// not, Find gives the same for all of them. @param stem what stands before their numbers
    bool MaySelectByNumber(const std::string& stem) const;

    /// @return how many globs have been held against names so far.
    uint64_t GetComparisons() const;

  private:
    struct Glob
    {
        std::string text;
        std::size_t selection;
    };

    std::unordered_map<std::string, std::vector<Glob>> m_globs; //!< by beginning; never iterated
    std::set<std::size_t> m_lengths;                            //!< of these beginnings
    std::size_t m_count{0};                                     //!< of selections
    mutable uint64_t m_comparisons{0};

    /// Of each glob that may look at a number, what stands before its first digit or wildcard.
    std::set<std::string> m_numberedStems;
};

} // namespace iotledger
} // namespace ns3

#endif /* NODE_SELECTION_H */
