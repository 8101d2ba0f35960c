/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "incomplete-datagrams.h"

#include "ns3/direct-simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

bool
IncompleteDatagrams::Memory::IsFull(uint64_t size)
{
    constexpr uint64_t FRAGMENT = 2346; // [B] measured for fragments of 1500 B
    while (!m_held.empty() && m_held.begin()->second.expiry <= GetNow())
    {
        Release(m_held.begin()->first);
    }
    return size > 0 && m_fragments * FRAGMENT > size;
}

uint64_t
IncompleteDatagrams::Memory::Open()
{
    const Time lifetime = Seconds(30); // ipfrag_time
    m_held[m_opened].expiry = GetNow() + lifetime;
    return m_opened++;
}

void
IncompleteDatagrams::Memory::Add(uint64_t datagram, uint32_t fragments)
{
    if (const auto held = m_held.find(datagram); held != m_held.end())
    {
        held->second.fragments += fragments;
        m_fragments += fragments;
    }
}

void
IncompleteDatagrams::Memory::Release(uint64_t datagram)
{
    if (const auto held = m_held.extract(datagram))
    {
        m_fragments -= held.mapped().fragments;
    }
}

IncompleteDatagrams::IncompleteDatagrams(Time patience, uint64_t memory)
    : m_patience(std::move(patience)),
      m_size(memory)
{
}

bool
IncompleteDatagrams::Receive(uint32_t node, uint32_t fragments, uint32_t lost)
{
    if (fragments == 1 || lost == fragments)
    {
        return lost == 0;
    }
    m_hasLost = m_hasLost || lost > 0;
    Memory& memory = m_memory[node];
    if (memory.IsFull(m_size))
    {
        return false;
    }
    if (lost > 0)
    {
        memory.Add(memory.Open(), fragments - lost);
    }
    return lost == 0;
}

void
IncompleteDatagrams::AddFragment(uint32_t node, const Fragment& fragment)
{
    Memory& memory = m_memory[node];
    const auto [open, isNew] = m_open.try_emplace({node, fragment.source, fragment.identification});
    Datagram& datagram = open->second;
    if (isNew && !memory.IsFull(m_size))
    {
        datagram.held = memory.Open();
    }
    datagram.arrival = GetNow();
    datagram.received += fragment.size;
    if (fragment.isLast)
    {
        datagram.size = fragment.offset + fragment.size;
    }
    const bool isComplete = datagram.received == datagram.size;
    if (datagram.held)
    {
        isComplete ? memory.Release(*datagram.held) : memory.Add(*datagram.held, 1);
    }
    else if (isComplete)
    {
        m_refused.emplace(node, GetNow());
    }
    if (isComplete)
    {
        m_open.erase(open);
    }
}

bool
IncompleteDatagrams::TakeRefused(uint32_t node)
{
    return std::exchange(m_refused, std::nullopt) == std::pair(node, GetNow());
}

bool
IncompleteDatagrams::IsEmpty() const
{
    const auto isLost = [this](const auto& open) {
        return open.second.size > 0 || open.second.arrival + m_patience < GetNow();
    };
    return !m_hasLost && std::ranges::none_of(m_open, isLost);
}

} // namespace iotledger
} // namespace ns3
