/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CRITICAL_PATH_H
#define CRITICAL_PATH_H

#include "ns3/cause-graph.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// What a row of a result table says of an operation. Times are in steps of Time.
/// @ingroup iot-ledger
struct TracedOperation
{
    int64_t begin;
    int64_t end;
    uint32_t source;       //!< the node at which it began
    uint32_t target;       //!< the node at which it probably ended, or NO_NODE
    std::string beginName; //!< that CauseObserver::Begin was told; empty: any work may be its first
    std::string endName;   //!< likewise, for End
};

/// A step of a critical path, within the time of the operation. @ingroup iot-ledger
struct PathSpan
{
    int64_t begin;
    int64_t end;
    CauseGraph::Step step;

    /// Of a wait: what the work that ended it did meanwhile. Like steps are added up, each sum as
    /// a span that begins at 0.
    std::vector<PathSpan> behind{};
};

/**
 * @ingroup iot-ledger
 * @return the chain of causes that leads from the begin of an operation to its end, in this order.
 * Each span begins when the one before it ends, so they add up to the latency.
 *
 * Where a queue is not known to the CauseObserver, the causes of the end lead to other work. Then
 * the path follows the operation as far as it is known, and bridges the gap with a wait whose label
 * is empty.
 */
std::vector<PathSpan> FindCriticalPath(const CauseGraph& graph, const TracedOperation& operation);

} // namespace iotledger
} // namespace ns3

#endif /* CRITICAL_PATH_H */
