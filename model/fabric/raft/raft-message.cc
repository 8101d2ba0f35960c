/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "raft-message.h"

#include "ns3/protobuf-coding.h"

namespace ns3
{
namespace iotledger
{

namespace
{

/// The largest term or index that is taken. They count up by one from zero, so no correct node
/// comes near it, and sums cannot overflow below it.
constexpr uint64_t MOST = UINT64_MAX / 2;

bool
AreConsecutive(const RaftMessage& append)
{
    auto index = append.index;
    auto term = append.logTerm;
    for (const auto& entry : append.entries)
    {
        if (entry.index != ++index || entry.term < term)
        {
            return false;
        }
        term = entry.term;
    }
    return term <= append.term;
}

} // namespace

uint64_t
RaftEntry::GetEncodedSize() const
{
    // One byte of tag before each field; the numbers are written even when zero.
    const uint64_t numbers = 2 + 1 + GetVarintSize(term) + 1 + GetVarintSize(index);
    const auto bytes = data.GetSize();
    return numbers + (bytes == 0 ? 0 : 1 + GetVarintSize(bytes) + bytes);
}

bool
RaftSnapshot::IsEmpty() const
{
    return index == 0;
}

bool
IsResponse(RaftMessageType type)
{
    switch (type)
    {
    case RaftMessageType::APPEND_RESPONSE:
    case RaftMessageType::VOTE_RESPONSE:
    case RaftMessageType::HEARTBEAT_RESPONSE:
    case RaftMessageType::PRE_VOTE_RESPONSE:
        return true;
    default:
        return false;
    }
}

bool
IsWellFormed(const RaftMessage& message)
{
    if (message.from == 0 || message.term > MOST || message.index > MOST ||
        message.snapshot.index > MOST)
    {
        return false;
    }
    switch (message.type)
    {
    case RaftMessageType::PROPOSAL:
        return message.term == 0 && !message.entries.empty();
    case RaftMessageType::APPEND:
        return message.term != 0 && AreConsecutive(message);
    case RaftMessageType::SNAPSHOT:
        return message.term >= message.snapshot.term && message.snapshot.term != 0 &&
               !message.snapshot.IsEmpty();
    default:
        return message.term != 0;
    }
}

} // namespace iotledger
} // namespace ns3
