/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-packet-ids.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

uint16_t
MqttPacketIds::Allocate()
{
    if (m_inUse.size() == UINT16_MAX)
    {
        return 0;
    }
    auto place = std::upper_bound(m_inUse.begin(), m_inUse.end(), m_last);
    for (;; ++place)
    {
        place = m_last == UINT16_MAX ? m_inUse.begin() : place;
        m_last = m_last == UINT16_MAX ? 1 : m_last + 1;
        if (place == m_inUse.end() || *place != m_last)
        {
            break;
        }
    }
    m_inUse.insert(place, m_last);
    return m_last;
}

bool
MqttPacketIds::Release(uint16_t id)
{
    const auto [first, end] = std::equal_range(m_inUse.begin(), m_inUse.end(), id);
    const bool wasInUse = first != end;
    m_inUse.erase(first, end);
    return wasInUse;
}

std::size_t
MqttPacketIds::GetInUse() const
{
    return m_inUse.size();
}

} // namespace iotledger
} // namespace ns3
