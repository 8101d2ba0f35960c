/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "partition-mail.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

/// What stands before a letter in a bag. The enclosures follow the letter.
struct Envelope
{
    int64_t arrival; //!< in steps of Time
    uint32_t kind;
    uint32_t enclosures;
};

/// What stands before the stored bytes of an enclosure [B].
struct EnclosureSizes
{
    uint64_t stored;
    uint64_t zeros;
};

void
AppendBytes(std::string& bag, const void* bytes, std::size_t size)
{
    bag.append(static_cast<const char*>(bytes), size);
}

/// @return what stands in @p bag at @p offset, which moves behind it.
template <typename Plain>
Plain
TakePlain(const SharedBytes& bag, std::size_t& offset)
{
    Plain plain{};
    std::memcpy(&plain, bag.GetHead() + offset, sizeof(Plain));
    offset += sizeof(Plain);
    return plain;
}

} // namespace

PartitionMail::PartitionMail(uint32_t count, Time window)
    : m_window(window),
      m_bags(count)
{
}

uint32_t
PartitionMail::GetCount() const
{
    return static_cast<uint32_t>(m_bags.size());
}

Time
PartitionMail::GetWindow() const
{
    return m_window;
}

Time
PartitionMail::GetFirstArrival() const
{
    return m_firstArrival;
}

std::vector<std::string>
PartitionMail::Collect()
{
    m_firstArrival = Time::Max();
    return std::exchange(m_bags, std::vector<std::string>(m_bags.size()));
}

void
PartitionMail::Deliver(uint32_t from, const SharedBytes& bag)
{
    const Time now = Simulator::Now();
    for (std::size_t offset = 0; offset < bag.GetSize();)
    {
        const auto envelope = TakePlain<Envelope>(bag, offset);
        const Kind* kind = &m_kinds.at(envelope.kind);
        const std::size_t letter = offset;
        offset += kind->size;
        Enclosures enclosed(envelope.enclosures);
        for (auto& bytes : enclosed)
        {
            const auto sizes = TakePlain<EnclosureSizes>(bag, offset);
            bytes = bag.Slice(offset, sizes.stored).WithZeros(sizes.zeros);
            offset += sizes.stored;
        }
        Simulator::Schedule(TimeStep(envelope.arrival) - now,
                            [kind, from, bag, letter, enclosed = std::move(enclosed)] {
                                kind->read(from, bag.GetHead() + letter, enclosed);
                            });
    }
}

void
PartitionMail::Post(uint32_t to, uint32_t kind, const void* letter, const Enclosures& enclosed)
{
    const Time arrival = Simulator::Now() + m_window;
    m_firstArrival = std::min(m_firstArrival, arrival);
    auto& bag = m_bags[to];
    const Envelope envelope{arrival.GetTimeStep(), kind, static_cast<uint32_t>(enclosed.size())};
    AppendBytes(bag, &envelope, sizeof(envelope));
    AppendBytes(bag, letter, m_kinds[kind].size);
    for (const auto& bytes : enclosed)
    {
        const EnclosureSizes sizes{bytes.GetHeadSize(), bytes.GetZeroTail()};
        AppendBytes(bag, &sizes, sizeof(sizes));
        AppendBytes(bag, bytes.GetHead(), bytes.GetHeadSize());
    }
}

} // namespace iotledger
} // namespace ns3
