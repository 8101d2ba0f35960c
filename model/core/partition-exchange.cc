/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/partition-exchange.h"

#include "ns3/direct-simulator.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{
namespace
{

/// What stands before an event in a batch. The payloads follow the event.
struct EventHeader
{
    int64_t arrival; //!< in steps of Time
    uint64_t size;   //!< [B] with this header and the payloads
    uint64_t kind;
};

/// What stands before the stored bytes of a payload [B].
struct PayloadSizes
{
    uint64_t stored;
    uint64_t zeros;
};

void
AppendBytes(std::string& batch, const void* bytes, std::size_t size)
{
    batch.append(static_cast<const char*>(bytes), size);
}

/// @return what stands in @p batch at @p offset.
template <typename Plain>
Plain
ReadPlain(const SharedBytes& batch, std::size_t offset)
{
    Plain plain{};
    std::memcpy(&plain, batch.GetHead() + offset, sizeof(Plain));
    return plain;
}

} // namespace

PartitionExchange::PartitionExchange(uint32_t count, Time lookahead)
    : m_lookahead(lookahead),
      m_batches(count)
{
}

uint32_t
PartitionExchange::GetCount() const
{
    return static_cast<uint32_t>(m_batches.size());
}

Time
PartitionExchange::GetLookahead() const
{
    return m_lookahead;
}

Time
PartitionExchange::GetFirstArrival() const
{
    return TimeStep(m_firstArrival);
}

const std::vector<std::string>&
PartitionExchange::GetBatches() const
{
    return m_batches;
}

void
PartitionExchange::ClearBatches()
{
    m_firstArrival = INT64_MAX;
    for (auto& batch : m_batches)
    {
        batch.clear();
    }
}

void
PartitionExchange::Deliver(uint32_t from, const SharedBytes& batch)
{
    for (std::size_t offset = 0; offset < batch.GetSize();)
    {
        const auto header = ReadPlain<EventHeader>(batch, offset);
        ScheduleTask(TimeStep(header.arrival - DirectSimulator::GetSteps()),
                     [this, from, events = batch.Slice(offset)] { Read(from, events); });
        offset += header.size;
    }
}

void
PartitionExchange::Read(uint32_t from, const SharedBytes& events)
{
    const auto header = ReadPlain<EventHeader>(events, 0);
    std::size_t ahead = header.size;
    if (ahead < events.GetSize())
    {
        ahead += ReadPlain<EventHeader>(events, ahead).size; // the event after the next
    }
    if (ahead < events.GetSize())
    {
        if (const auto& prefetch = m_kinds[ReadPlain<EventHeader>(events, ahead).kind].prefetch)
        {
            prefetch(from, events.GetHead() + ahead + sizeof(header), {});
        }
    }
    const Kind& kind = m_kinds[header.kind];
    for (std::size_t offset = sizeof(header) + kind.size; offset < header.size;)
    {
        const auto sizes = ReadPlain<PayloadSizes>(events, offset);
        offset += sizeof(sizes);
        m_payloads.push_back(events.Slice(offset, sizes.stored).WithZeros(sizes.zeros));
        offset += sizes.stored;
    }
    kind.read(from, events.GetHead() + sizeof(header), m_payloads);
    m_payloads.clear();
}

void
PartitionExchange::Post(uint32_t to, uint32_t kind, const void* event, const Payloads& payloads)
{
    EventHeader header{DirectSimulator::GetSteps() + m_lookahead.GetTimeStep(),
                       sizeof(header) + m_kinds[kind].size,
                       kind};
    for (const auto& bytes : payloads)
    {
        header.size += sizeof(PayloadSizes) + bytes.GetHeadSize();
    }
    m_firstArrival = std::min(m_firstArrival, header.arrival);
    auto& batch = m_batches[to];
    AppendBytes(batch, &header, sizeof(header));
    AppendBytes(batch, event, m_kinds[kind].size);
    for (const auto& bytes : payloads)
    {
        const PayloadSizes sizes{bytes.GetHeadSize(), bytes.GetZeroTail()};
        AppendBytes(batch, &sizes, sizeof(sizes));
        AppendBytes(batch, bytes.GetHead(), bytes.GetHeadSize());
    }
}

} // namespace iotledger
} // namespace ns3
