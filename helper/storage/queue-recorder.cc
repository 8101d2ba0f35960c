/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "queue-recorder.h"

#include "ns3/counted.h"
#include "ns3/queue-coordinator.h"
#include "ns3/queue-leadership.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return a partition as Kafka writes it, such as map-0.
std::string
NamePartition(const QueuePartitionId& partition)
{
    return partition.topic + "-" + std::to_string(partition.index);
}

} // namespace

QueueRecorder::QueueRecorder(const QueueNetwork& queue,
                             std::vector<std::string> nodes,
                             EventLog& events)
    : m_queue(queue),
      m_nodes(std::move(nodes)),
      m_events(events)
{
}

void
QueueRecorder::WatchCluster()
{
    const auto fenced = [this](int32_t broker, bool isFenced) {
        m_events.Add(m_nodes[broker], isFenced ? "fenced" : "unfenced", "");
    };
    const auto elected = [this](const QueuePartitionId& id, int32_t leader, int32_t epoch) {
        if (epoch > 0 && id.topic != QueueCoordinator::TOPIC)
        {
            m_events.Add(m_nodes[std::max(leader, 0)],
                         leader < 0 ? "partition-offline" : "partition-leader",
                         Format("{} in epoch {}", NamePartition(id), epoch));
        }
    };
    const auto controller = m_queue.GetController();
    controller->TraceConnectWithoutContext("BrokerFenced", MakeSink<int32_t, bool>(fenced));
    controller->TraceConnectWithoutContext(
        "LeaderElected",
        MakeSink<const QueuePartitionId&, int32_t, int32_t>(elected));

    for (const auto& broker : m_queue.GetBrokers())
    {
        const auto& node = m_nodes[broker->GetId()];
        const auto truncated = [this, node](const QueuePartitionId& id, int64_t records) {
            if (id.topic != QueueCoordinator::TOPIC)
            {
                m_events.Add(node,
                             "log-truncated",
                             Format("{} of {}", Counted(records, "records"), NamePartition(id)),
                             EventFields().Count(records));
            }
        };
        broker->TraceConnectWithoutContext("Truncated",
                                           MakeSink<const QueuePartitionId&, int64_t>(truncated));
    }
}

void
QueueRecorder::WatchProducer(QueueProducer& producer)
{
    producer.TraceConnectWithoutContext(
        "Acknowledged",
        MakeSink<const QueuePartitionId&, int64_t, Time>(
            [this](const QueuePartitionId& partition, int64_t offset, Time given) {
                m_acknowledged.emplace_back(partition, offset, given.GetMilliSeconds());
            }));
}

void
QueueRecorder::WatchConsumer(QueueConsumer& consumer, const std::string& node, bool isReader)
{
    const auto isRecorded = std::make_shared<bool>(isReader);
    consumer.TraceConnectWithoutContext(
        "Assigned",
        MakeSink<const std::string&, int32_t, uint32_t>(
            [this, node, isRecorded](const std::string&, int32_t generation, uint32_t partitions) {
                if (std::exchange(*isRecorded, true))
                {
                    m_events.Add(node,
                                 "rebalanced",
                                 Format("{} in generation {}",
                                        Counted(partitions, "partitions"),
                                        generation),
                                 EventFields().Count(partitions));
                }
            }));
    if (!isReader)
    {
        return;
    }
    m_hasReaders = true;
    consumer.TraceConnectWithoutContext(
        "Received",
        MakeSink<const QueuePartitionId&, int64_t, int64_t, uint64_t>(
            [this](const QueuePartitionId& partition, int64_t offset, int64_t timestamp, uint64_t) {
                if (++m_reads[{partition, offset, timestamp}] == 1)
                {
                    const Time wait = Simulator::Now() - MilliSeconds(timestamp);
                    m_longestWait = std::max(m_longestWait, wait);
                }
            }));
}

void
QueueRecorder::Finish()
{
    const auto lost = std::count_if(m_acknowledged.begin(),
                                    m_acknowledged.end(),
                                    [this](const RecordId& id) { return IsLost(id); });
    if (lost > 0 || m_hasReaders)
    {
        m_events.Add(
            m_nodes.front(),
            "records-lost",
            Format("{} of {}", lost, Counted(m_acknowledged.size(), "acknowledged records")),
            EventFields().Count(lost));
    }
    if (m_hasReaders)
    {
        const auto again = std::count_if(m_reads.begin(), m_reads.end(), [](const auto& read) {
            return read.second > 1;
        });
        m_events.Add(m_nodes.front(),
                     "records-read",
                     Format("{}; {} more than once; the slowest after {} ms",
                            Counted(m_reads.size(), "records"),
                            again,
                            m_longestWait.GetMilliSeconds()),
                     EventFields().Count(m_reads.size()).Duration(m_longestWait));
    }
}

bool
QueueRecorder::IsLost(const RecordId& id) const
{
    const auto& [partition, offset, timestamp] = id;
    const auto& state = m_queue.GetController()->GetLeadership().GetPartitions().at(partition);
    const auto leader = state.leader < 0 ? state.isr.front() : state.leader;
    const auto* replica = m_queue.GetBrokers()[leader - 1]->GetReplica(partition);
    if (!replica || offset >= replica->GetLog().GetEnd())
    {
        return true;
    }
    const auto& log = replica->GetLog();
    if (offset < log.GetStart())
    {
        return false; // its time of retention is over
    }
    const auto batch = QueueRecordBatch::ReadRecords(log.Read(offset, log.GetEnd(), 1));
    return std::none_of(batch.begin(), batch.end(), [&id](const QueueRecord& record) {
        return record.offset == std::get<1>(id) && record.timestamp == std::get<2>(id);
    });
}

} // namespace iotledger
} // namespace ns3
