/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LINK_NATS_H
#define LINK_NATS_H

#include "ns3/carrier-nat.h"
#include "ns3/node-selection.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class EventLog;
class ScenarioFields;
enum class GeneralLink;

/// The NAT between a node and the network. @ingroup iot-ledger
struct NatDescription
{
    Time timeout;       //!< of an idle connection
    std::string action; //!< drop, reject or reset
};

/**
 * @ingroup iot-ledger
 * @brief Puts nodes behind a CarrierNat, as the keys `natTimeout` and `natAction` of `network.link`
 * and `network.links` say. The entries apply as in AccessLinks.
 */
class LinkNats
{
  public:
    explicit LinkNats(const ScenarioFields& scenario);

    /// @return `network.link.natTimeout` or `network.links` if that key has a NAT; else empty.
    std::string FindKey() const;

    /// @return the NAT of a node, if it has one.
    std::optional<NatDescription> Find(const std::string& name, GeneralLink general) const;

    /// Gives a node that NAT. @param node its id @param events outlives the run
    void Install(uint32_t node,
                 const std::string& name,
                 GeneralLink general,
                 EventLog& events) const;

  private:
    /// What one place in a scenario says of a NAT.
    struct Settings
    {
        bool isWhole{false};         //!< it names a profile
        std::optional<Time> timeout; //!< zero: there is no NAT
        std::string action;          //!< empty: not given

        bool HasNat() const;
    };

    /// @param prefix of the link's keys in @p fields
    static Settings Read(const ScenarioFields& fields, const std::string& prefix);

    bool m_isFiltering; //!< `network.natFiltering`
    Settings m_general;
    std::vector<Settings> m_entries;
    NodeIndex m_index; //!< of the entries' nodes
};

} // namespace iotledger
} // namespace ns3

#endif // LINK_NATS_H
