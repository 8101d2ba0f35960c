/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BLOCK_CAUSES_H
#define BLOCK_CAUSES_H

#include "ns3/block-cutter.h"
#include "ns3/cause-observer.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * Tells the CauseObserver, if there is one, how envelopes become an agreed block. Internal.
 */

/// @p envelope begins to wait.
inline void
HoldEnvelope(const SharedBytes& envelope)
{
    if (auto* causes = CauseObserver::Get())
    {
        causes->Hold(CauseObserver::Key::Of(envelope.ToString()));
    }
}

/// The chain takes @p envelope from its queue.
inline void
ResumeEnvelope(const SharedBytes& envelope)
{
    if (auto* causes = CauseObserver::Get())
    {
        causes->Resume(CauseObserver::Key::Of(envelope.ToString()),
                       CauseObserver::Kind::QUEUE,
                       "wait to be ordered");
    }
}

/// Has the blocks of @p batches, which are numbered from @p first, follow from their envelopes.
inline void
GatherEnvelopes(const std::vector<BlockCutter::Batch>& batches,
                const std::string& channel,
                uint64_t first)
{
    auto* causes = CauseObserver::Get();
    if (!causes || batches.empty())
    {
        return;
    }
    std::vector<CauseObserver::Key> keys;
    for (const auto& batch : batches)
    {
        for (const auto& envelope : batch.envelopes)
        {
            keys.push_back(CauseObserver::Key::Of(envelope.ToString()));
        }
    }
    switch (batches.front().reason)
    {
    case BlockCutReason::TIMEOUT:
        causes->Gather(keys, CauseObserver::Kind::TIMER, "batch-timeout");
        break;
    case BlockCutReason::RULE:
        causes->Gather(keys, CauseObserver::Kind::QUEUE, "wait for the cutting rule");
        break;
    default:
        causes->Gather(keys, CauseObserver::Kind::QUEUE, "wait for the block to fill");
    }
    causes->NameSubject("block " + std::to_string(first));
    for (std::size_t i = 0; i < batches.size(); ++i)
    {
        causes->Hold(CauseObserver::Key::Of(channel, first + i, CauseObserver::BLOCK_CUT));
    }
}

/// An orderer has learnt that block @p number is agreed on.
/// @param wait names the time since its cut that other blocks account for
inline void
NoteAgreement(const std::string& channel, uint64_t number, bool isLeader, const char* wait)
{
    if (auto* causes = CauseObserver::Get())
    {
        const auto cut = CauseObserver::Key::Of(channel, number, CauseObserver::BLOCK_CUT);
        causes->Rejoin(cut, cut, wait);
        causes->NameSubject("block " + std::to_string(number));
        if (isLeader)
        {
            causes->Hold(CauseObserver::Key::Of(channel, number, CauseObserver::BLOCK_AGREED));
        }
    }
}

} // namespace iotledger
} // namespace ns3

#endif /* BLOCK_CAUSES_H */
