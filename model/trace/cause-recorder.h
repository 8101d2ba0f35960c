/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CAUSE_RECORDER_H
#define CAUSE_RECORDER_H

#include "ns3/cause-graph.h"

#include <cstdint>
#include <memory>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The CauseObserver that fills a CauseGraph.
 *
 * It observes the DirectSimulator from Start until Simulator::Destroy. Outside the graph's window
 * it only keeps count of what connections carry, so its memory grows with the window alone.
 */
class CauseRecorder : public CauseObserver
{
  public:
    /// Call it before the nodes are made. @param begin, end of the window [steps of Time]
    /// @param limit of the graph's steps
    static std::shared_ptr<CauseRecorder> Start(int64_t begin, int64_t end, CauseGraph::Id limit);

    virtual void AddHost(const void* host, uint32_t node) = 0; //!< on which the node computes
    virtual void WatchLinks() = 0; //!< of the packet level, once they are all there
    virtual const CauseGraph& GetGraph() const = 0;
};

} // namespace iotledger
} // namespace ns3

#endif /* CAUSE_RECORDER_H */
