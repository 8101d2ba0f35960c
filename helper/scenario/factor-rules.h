/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FACTOR_RULES_H
#define FACTOR_RULES_H

#include "ns3/scenario-key.h"
#include "ns3/scenario-value.h"

#include <set>
#include <string>

namespace ns3
{
namespace iotledger
{

/// What is true of at least one of the nodes that take a value. Internal.
struct FactorNodes
{
    std::set<std::string> roles;
    bool maySleep{false};         //!< its board may go to deep sleep
    bool hasSleepingRadio{false}; //!< its link has a sleepAfter
    bool hasNat{false};           //!< its link has a natTimeout
};

/// What a FactorRule decides by. Internal.
struct FactorContext
{
    const ScenarioValue& scenario; //!< as it is printed back
    const ScenarioValue& entry;    //!< the entry, such as a host, that has the key; or else its map
    const FactorNodes& nodes;      //!< that take the value
    bool isChanged;                //!< the scenario or a profile gives a value of its own

    /// @return the value of a field of the entry, or else of a key of the scenario; empty if there
    /// is none.
    std::string GetText(const std::string& key) const
    {
        const auto* value = entry.FindPath(key);
        value = value ? value : scenario.FindPath(key);
        return value ? value->text : "";
    }

    bool HasItems(const std::string& list) const
    {
        const auto* value = scenario.FindPath(list);
        return value && !value->items.empty();
    }
};

/// The rules that several keys share, for ScenarioKey::AsCost and ScenarioKey::AsSetting.
namespace keytable
{

inline FactorUse
UseIf(bool applies, FactorUse use = FactorUse::ALWAYS)
{
    return applies ? use : FactorUse::NONE;
}

inline FactorUse
OnRequest(const FactorContext& /* context */)
{
    return FactorUse::ON_REQUEST;
}

inline FactorUse
ForEnergy(const FactorContext& /* context */)
{
    return FactorUse::FOR_ENERGY;
}

/// For a cost whose built-in value does not matter, or is varied through another key.
inline FactorUse
IfChanged(const FactorContext& context)
{
    return context.isChanged ? FactorUse::ALWAYS : FactorUse::ON_REQUEST;
}

/// For a timer that decides how long it takes to recover from a fault.
inline FactorUse
IfFaults(const FactorContext& context)
{
    return context.HasItems("faults") ? FactorUse::ALWAYS : FactorUse::ON_REQUEST;
}

} // namespace keytable
} // namespace iotledger
} // namespace ns3

#endif // FACTOR_RULES_H
