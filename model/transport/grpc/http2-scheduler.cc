/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "http2-scheduler.h"

namespace ns3
{
namespace iotledger
{

void
Http2Scheduler::Add(int32_t stream)
{
    if (m_places.count(stream) == 0)
    {
        Insert(stream, m_time);
    }
}

void
Http2Scheduler::Remove(int32_t stream)
{
    if (const auto place = m_places.find(stream); place != m_places.end())
    {
        m_queue.erase(place->second);
        m_places.erase(place);
    }
}

std::optional<int32_t>
Http2Scheduler::Next()
{
    if (m_queue.empty())
    {
        return std::nullopt;
    }
    m_time = m_queue.begin()->first.first;
    return m_queue.begin()->second;
}

void
Http2Scheduler::Charge(int32_t stream, std::size_t size)
{
    Remove(stream);
    Insert(stream, m_time + size);
}

void
Http2Scheduler::Insert(int32_t stream, uint64_t time)
{
    const Place place{time, m_arrivals++};
    m_places[stream] = place;
    m_queue[place] = stream;
}

} // namespace iotledger
} // namespace ns3
