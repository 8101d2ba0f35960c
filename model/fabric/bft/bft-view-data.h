/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_VIEW_DATA_H
#define BFT_VIEW_DATA_H

#include "ns3/bft-application.h"

#include <optional>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// What a SmartBFT node tells the next leader about its state. Internal.
struct BftViewData
{
    fabric::BftSignedViewData signedData;
    uint64_t nextView{0};
    BftDecision lastDecision;
    BftProposalPtr inFlight; //!< may be null
    bool isPrepared{false};

    /// @return none if it is malformed, or its last decision is not from before its next view.
    static std::optional<BftViewData> Read(const fabric::BftSignedViewData& signedData);
};

/**
 * Finds the proposal that some node may have decided on, which the next view must decide first.
 * That is one that a node has prepared, that f + 1 have accepted, and that a quorum does not
 * contradict. There is none if a quorum has prepared nothing.
 *
 * Source: hyperledger-labs/SmartBFT at eb005eef, internal/bft/viewchanger.go (CheckInFlight).
 * @return the proposal; null if there is none; no value if @p reports are too few to tell
 */
std::optional<BftProposalPtr> FindInFlight(const std::vector<BftViewData>& reports,
                                           std::size_t faults,
                                           std::size_t quorum);

} // namespace iotledger
} // namespace ns3

#endif /* BFT_VIEW_DATA_H */
