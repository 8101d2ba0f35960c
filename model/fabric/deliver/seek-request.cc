/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "seek-request.h"

#include "fabric-orderer.pb.h"

#include "ns3/fabric-message.h"

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the number of the first block wanted at @p height; none: it cannot be waited for.
std::optional<uint64_t>
FindStart(const fabric::SeekPosition& start, uint64_t height)
{
    switch (start.Type_case())
    {
    case fabric::SeekPosition::kNewest:
        return height - 1;
    case fabric::SeekPosition::kOldest:
        return 0;
    case fabric::SeekPosition::kSpecified:
        return start.specified().number() > height ? std::nullopt
                                                   : std::optional(start.specified().number());
    case fabric::SeekPosition::kNextCommit:
        return height;
    default:
        return std::nullopt;
    }
}

/// @return the number of the last block wanted. @param next of the first one
uint64_t
FindStop(const fabric::SeekPosition& stop, uint64_t next, uint64_t height)
{
    switch (stop.Type_case())
    {
    case fabric::SeekPosition::kNewest:
        return height - 1;
    case fabric::SeekPosition::kOldest:
        return next;
    case fabric::SeekPosition::kSpecified:
        return stop.specified().number();
    default:
        return 0;
    }
}

} // namespace

std::optional<SeekRequest>
SeekRequest::Read(const SharedBytes& seekInfo, uint64_t height)
{
    const auto seek = DecodeMessage<fabric::SeekInfo>(seekInfo);
    if (!seek || !seek->has_start() || !seek->has_stop())
    {
        return std::nullopt;
    }
    SeekRequest request;
    const auto start = FindStart(seek->start(), height);
    request.isFound = start.has_value();
    request.next = start.value_or(0);
    request.stop = FindStop(seek->stop(), request.next, height);
    if (seek->stop().has_specified() && request.stop < request.next)
    {
        return std::nullopt;
    }
    request.failsIfNotReady = seek->behavior() == fabric::SeekInfo::FAIL_IF_NOT_READY;
    request.isBestEffort = seek->error_response() == fabric::SeekInfo::BEST_EFFORT;
    request.isForHeaders = seek->content_type() == fabric::SeekInfo::HEADER_WITH_SIG;
    return request;
}

Costed<SharedBytes>
SeekRequest::MakeEnvelope(const std::string& channel,
                          std::optional<uint64_t> start,
                          const FabricSigner& signer,
                          Time clock,
                          bool isForHeaders)
{
    fabric::SeekInfo seek;
    seek.set_content_type(isForHeaders ? fabric::SeekInfo::HEADER_WITH_SIG
                                       : fabric::SeekInfo::BLOCK);
    if (start == NEWEST)
    {
        seek.mutable_start()->mutable_newest();
    }
    else if (start)
    {
        seek.mutable_start()->mutable_specified()->set_number(*start);
    }
    else
    {
        seek.mutable_start()->mutable_next_commit();
    }
    seek.mutable_stop()->mutable_specified()->set_number(UINT64_MAX);
    seek.set_behavior(fabric::SeekInfo::BLOCK_UNTIL_READY);
    return signer.Seal(fabric::DELIVER_SEEK_INFO, channel, EncodeMessage(seek), clock);
}

Costed<SharedBytes>
SeekRequest::MakeEnvelopeForOne(const std::string& channel,
                                std::optional<uint64_t> number,
                                const FabricSigner& signer,
                                Time clock)
{
    fabric::SeekInfo seek;
    for (auto* position : {seek.mutable_start(), seek.mutable_stop()})
    {
        if (number)
        {
            position->mutable_specified()->set_number(*number);
        }
        else
        {
            position->mutable_newest();
        }
    }
    seek.set_behavior(fabric::SeekInfo::BLOCK_UNTIL_READY);
    return signer.Seal(fabric::DELIVER_SEEK_INFO, channel, EncodeMessage(seek), clock);
}

} // namespace iotledger
} // namespace ns3
