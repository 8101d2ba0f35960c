/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "block-cut-rule.h"

namespace ns3
{
namespace iotledger
{

CutDecision
FabricCutRule::Decide(const PendingBatch& batch)
{
    const std::size_t count = batch.envelopes.size();
    if (batch.event == PendingBatch::Event::TIMER)
    {
        return CutDecision::Cut("timeout");
    }
    if (batch.bytes > batch.preferredMaxBytes)
    {
        return count > 1 ? CutDecision::Cut("bytes", count - 1) : CutDecision::Cut("oversize");
    }
    return count >= batch.maxMessageCount ? CutDecision::Cut("count") : CutDecision();
}

} // namespace iotledger
} // namespace ns3
