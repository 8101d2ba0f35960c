/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "partition.h"

#include "ns3/flow-border.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

Partition::Partition(const ScenarioPoint& scenario, uint32_t own)
    : m_partitioning(scenario),
      m_own(own),
      m_exchange(static_cast<uint32_t>(m_partitioning.GetNames().size()),
                 m_partitioning.GetLookahead())
{
}

Partition::~Partition() = default;

uint32_t
Partition::GetOwn() const
{
    return m_own;
}

PartitionExchange&
Partition::GetExchange()
{
    return m_exchange;
}

bool
Partition::Place(uint32_t node, const std::string& name, uint32_t broker)
{
    m_partitions.resize(std::max<std::size_t>(m_partitions.size(), node + 1));
    m_partitions[node] = static_cast<uint8_t>(m_partitioning.Find(name, broker));
    return m_partitions[node] == m_own;
}

uint32_t
Partition::Find(uint32_t node) const
{
    return m_partitions.at(node);
}

void
Partition::Connect(Ptr<FlowTransport> transport)
{
    m_border = std::make_unique<FlowBorder>(transport, m_exchange, m_own, m_partitions);
}

} // namespace iotledger
} // namespace ns3
