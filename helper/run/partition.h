/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PARTITION_H
#define PARTITION_H

#include "ns3/partition-exchange.h"
#include "ns3/partitioning.h"
#include "ns3/ptr.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class FlowBorder;
class FlowTransport;

/**
 * @ingroup iot-ledger
 * @brief The partition of a Partitioning that this process simulates.
 *
 * It has machines, programs, connections and results of its own nodes. Of the others it has the
 * names and links.
 */
class Partition
{
  public:
    /// @param scenario must outlive this @param own its number, from 0 @throws ScenarioError
    Partition(const ScenarioPoint& scenario, uint32_t own);
    ~Partition();

    uint32_t GetOwn() const;
    PartitionExchange& GetExchange();

    /// Notes in which partition a node is. @param node its id @return whether that is this one
    bool Place(uint32_t node, const std::string& name, uint32_t broker);

    uint32_t Find(uint32_t node) const; //!< @return the partition of one that is placed

    /// Lets connections cross to other partitions. All nodes are placed and linked by then.
    void Connect(Ptr<FlowTransport> transport);

  private:
    Partitioning m_partitioning;
    uint32_t m_own;
    PartitionExchange m_exchange;
    std::vector<uint8_t> m_partitions; //!< by node
    std::unique_ptr<FlowBorder> m_border;
};

} // namespace iotledger
} // namespace ns3

#endif // PARTITION_H
