/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ENDORSEMENT_PLAN_H
#define ENDORSEMENT_PLAN_H

#include "ns3/shared-bytes.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Which peers a gateway, or a client without one, asks to endorse a proposal, and when it
 * has enough.
 *
 * A layout says how many peers of each group (organisation) satisfy the endorsement policy. The
 * layouts are tried in order; a peer that fails is replaced by the next of its group, and a layout
 * whose group has none left is given up. All endorsements must carry the same response payload.
 *
 * Peers are numbers of the caller's choosing, each in one group, best first.
 * Source: Hyperledger Fabric v2.4.3, internal/pkg/gateway/endorsement.go (type plan).
 */
class EndorsementPlan
{
  public:
    using Layout = std::map<std::string, uint32_t>; //!< how many peers, by group
    using Groups = std::map<std::string, std::vector<uint32_t>>;

    /// @return a layout that needs no more peers than are @p available; none if there is none
    using Source = std::function<std::optional<Layout>(const Layout& available)>;

    EndorsementPlan(std::vector<Layout> layouts, Groups groups);

    /// A plan that asks @p source for each layout when it needs one.
    EndorsementPlan(Groups groups, Source source);

    /// @return whether the peers that are left could satisfy a layout; ask before any is taken
    bool IsPossible() const;

    /// Takes the peers that are missing for the next layout that can still be satisfied.
    /// @return none when no layout is left, or if the plan turns out to be complete
    std::vector<uint32_t> TakeEndorsers();

    /// Takes another peer of the same group in place of @p failed. @return none if the group has
    /// none left; every layout with that group is then given up
    std::optional<uint32_t> TakeReplacement(uint32_t failed);

    /// Gives up the layout that is tried.
    void Abandon();

    /// Adds the endorsement of @p peer over the response @p payload.
    /// @return false if the payload differs from that of the first endorsement
    bool Add(uint32_t peer, const SharedBytes& payload, SharedBytes endorsement);

    bool IsComplete() const;                                 //!< some layout is satisfied
    const std::vector<SharedBytes>& GetEndorsements() const; //!< of the layout satisfied
    const SharedBytes& GetPayload() const; //!< the response payload of all endorsements

  private:
    struct Open
    {
        Layout missing;
        std::vector<SharedBytes> endorsements;
        bool isAbandoned{false};
    };

    std::string FindGroup(uint32_t peer) const;
    bool HasPeersFor(const Open& layout) const;
    bool AddLayout(); //!< of m_source. @return false if it has none
    void Credit(std::size_t layout, const std::string& group, const SharedBytes& endorsement);

    std::vector<Open> m_layouts;
    std::map<std::string, std::vector<uint32_t>> m_left; //!< by group: peers not asked yet
    std::map<uint32_t, std::string> m_groupOf;
    std::size_t m_next{0}; //!< index of the layout that is tried
    Source m_source;       //!< null: m_layouts has all
    std::vector<std::pair<std::string, SharedBytes>> m_endorsed; //!< group and endorsement
    std::optional<SharedBytes> m_payload;
    std::optional<std::size_t> m_complete; //!< index of the layout satisfied
};

} // namespace iotledger
} // namespace ns3

#endif /* ENDORSEMENT_PLAN_H */
