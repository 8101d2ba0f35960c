/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/partition-exchange.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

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
    uint32_t kind;
    uint32_t payloads;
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

/// @return what stands in @p batch at @p offset, which moves behind it.
template <typename Plain>
Plain
TakePlain(const SharedBytes& batch, std::size_t& offset)
{
    Plain plain{};
    std::memcpy(&plain, batch.GetHead() + offset, sizeof(Plain));
    offset += sizeof(Plain);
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
    return m_firstArrival;
}

std::vector<std::string>
PartitionExchange::Collect()
{
    m_firstArrival = Time::Max();
    return std::exchange(m_batches, std::vector<std::string>(m_batches.size()));
}

void
PartitionExchange::Deliver(uint32_t from, const SharedBytes& batch)
{
    const Time now = Simulator::Now();
    for (std::size_t offset = 0; offset < batch.GetSize();)
    {
        const auto header = TakePlain<EventHeader>(batch, offset);
        const Kind* kind = &m_kinds.at(header.kind);
        const std::size_t event = offset;
        offset += kind->size;
        Payloads payloads(header.payloads);
        for (auto& bytes : payloads)
        {
            const auto sizes = TakePlain<PayloadSizes>(batch, offset);
            bytes = batch.Slice(offset, sizes.stored).WithZeros(sizes.zeros);
            offset += sizes.stored;
        }
        Simulator::Schedule(TimeStep(header.arrival) - now,
                            [kind, from, batch, event, payloads = std::move(payloads)] {
                                kind->read(from, batch.GetHead() + event, payloads);
                            });
    }
}

void
PartitionExchange::Post(uint32_t to, uint32_t kind, const void* event, const Payloads& payloads)
{
    const Time arrival = Simulator::Now() + m_lookahead;
    m_firstArrival = std::min(m_firstArrival, arrival);
    auto& batch = m_batches[to];
    const EventHeader header{arrival.GetTimeStep(), kind, static_cast<uint32_t>(payloads.size())};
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
