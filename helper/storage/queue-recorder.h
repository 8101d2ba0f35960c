/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef QUEUE_RECORDER_H
#define QUEUE_RECORDER_H

#include "ns3/event-log.h"
#include "ns3/queue-network.h"

#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Records in events.csv what a message queue decides, and what became of its records.
 *
 * It leaves out what every run has: the first leaders, and the first partitions of a device that
 * reads a topic alone. Of the topic with the groups' offsets it says nothing.
 * doc/tables.rst lists the events.
 */
class QueueRecorder
{
  public:
    /// @param queue and @param events outlive this
    /// @param nodes names of the controller and then of the brokers, in the order of their ids
    QueueRecorder(const QueueNetwork& queue, std::vector<std::string> nodes, EventLog& events);

    void WatchCluster(); //!< call it once the queue is installed
    void WatchProducer(QueueProducer& producer);

    /// @param isReader whether it is one of `storage.queue.readers`, whose records are counted
    void WatchConsumer(QueueConsumer& consumer, const std::string& node, bool isReader);

    /// Records how many acknowledged records the queue has lost, and the readers have read.
    void Finish();

  private:
    /// Partition, offset and timestamp [ms]: the offset of a lost record is given to another one.
    using RecordId = std::tuple<QueuePartitionId, int64_t, int64_t>;

    /// @return whether the partition's leader, or its last one, lacks the record.
    bool IsLost(const RecordId& id) const;

    const QueueNetwork& m_queue;
    std::vector<std::string> m_nodes;
    EventLog& m_events;
    bool m_hasReaders{false};
    std::vector<RecordId> m_acknowledged;
    std::map<RecordId, uint32_t> m_reads; //!< how often readers have got each record
    Time m_longestWait;                   //!< from a producer's Send until a reader first had it
};

} // namespace iotledger
} // namespace ns3

#endif // QUEUE_RECORDER_H
