/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NEEDED_COMPONENTS_H
#define NEEDED_COMPONENTS_H

#include "ns3/library-component.h"
#include "ns3/scenario-point.h"

#include <set>
#include <string>

namespace ns3
{
namespace iotledger
{

/// The components that the values of a point's keys need, in addition to those of its sections.
/// Internal.
struct NeededComponents
{
    std::set<std::string> names;

    /// Says that a run of @p point may call @p function, and loads it, so that it is built before
    /// any run starts. @throws std::runtime_error if it cannot be loaded
    template <typename Signature>
    static void Add(ScenarioPoint& point, const ComponentFunction<Signature>& function)
    {
        function.Load();
        point.GetSettings<NeededComponents>().names.insert(function.component);
    }
};

/// @return all components but the base that a run of @p point may call, when Python registers its
/// plug-ins. It is defined with the list of sections.
std::set<std::string> ListComponents(const ScenarioPoint& point);

} // namespace iotledger
} // namespace ns3

#endif // NEEDED_COMPONENTS_H
