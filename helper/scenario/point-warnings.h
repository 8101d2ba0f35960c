/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef POINT_WARNINGS_H
#define POINT_WARNINGS_H

#include "ns3/scenario-point.h"

#include <algorithm>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Warnings that a sweep reports even if only one of its points has them, because the results
 * of that point are doubtful. It reports other warnings only if all points have them.
 */
struct PointWarnings
{
    static constexpr std::size_t MOST = 8; //!< of a sweep

    std::vector<std::string> lines;

    /// Does what ScenarioFields::Warn does. @param fields of @p point, or the point itself
    static void Add(ScenarioPoint& point,
                    const ScenarioFields& fields,
                    const std::string& field,
                    const std::string& reason)
    {
        fields.Warn(field, reason);
        const auto text = fields.GetName(field) + ": " + reason;
        const auto isIt = [&text](const auto& line) { return line.find(text) != line.npos; };
        auto& kept = point.GetCache<PointWarnings>().lines;
        if (kept.size() < MOST && std::none_of(kept.begin(), kept.end(), isIt))
        {
            const auto& all = point.GetWarnings();
            kept.push_back(*std::find_if(all.begin(), all.end(), isIt));
        }
    }

    /// Appends those that @p warnings lacks. @param cache that the points of a sweep have shared
    static void AppendTo(std::vector<std::string>& warnings, const ValuesByType& cache)
    {
        const auto found = cache.find(typeid(PointWarnings));
        if (found == cache.end())
        {
            return;
        }
        for (const auto& line : std::any_cast<const PointWarnings&>(found->second).lines)
        {
            const auto isIt = [&line](const auto& own) { return own.rfind(line, 0) == 0; };
            if (std::none_of(warnings.begin(), warnings.end(), isIt))
            {
                warnings.push_back(line);
            }
        }
    }
};

} // namespace iotledger
} // namespace ns3

#endif // POINT_WARNINGS_H
