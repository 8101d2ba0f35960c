/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-waits.h"

#include "ns3/fabric-orderer.h"
#include "ns3/fabric-peer.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <array>
#include <memory>

namespace ns3
{
namespace iotledger
{

namespace
{

/**
 * The time that transactions spend in a peer's commit pipeline, which takes one block at a time.
 *
 * The pipeline has no speed of its own. So the wait of a block is divided among the CPU, the disk
 * and private data, in proportion to their times since the pipeline was last idle.
 */
class PipelineWaits
{
  public:
    enum Part : uint8_t
    {
        CPU,
        DISK,
        PRIVATE_DATA,
        PARTS,
    };

    explicit PipelineWaits(Ptr<const Disk> disk) //!< @param disk may be null
        : m_disk(disk)
    {
    }

    void HandleReceived(const std::string& channel, uint64_t block)
    {
        m_lines[channel].received[block] = Simulator::Now();
    }

    void HandleValidated(const std::string& channel)
    {
        m_lines[channel].validated = Simulator::Now();
    }

    void HandleDecoded(const std::string& channel)
    {
        auto& line = m_lines[channel];
        line.decoded = Simulator::Now();
        line.diskBusy = GetDiskBusy();
    }

    void HandleCommitted(const std::string& channel,
                         uint64_t block,
                         uint32_t transactions,
                         Time validation,
                         Time commit)
    {
        auto& line = m_lines[channel];
        const Time began = line.validated - validation;
        const auto received = line.received.extract(block);
        const Time wait = received ? std::max(began - received.mapped(), Time()) : Time();
        const Time disk = std::min(GetDiskBusy() - line.diskBusy, commit);
        const Time privateData = Simulator::Now() - commit - line.decoded;
        const std::array<Time, PARTS> took{line.decoded - began + commit - disk, disk, privateData};
        if (wait.IsZero())
        {
            line.busy = {};
        }
        const double busy =
            std::max(line.busy[CPU] + line.busy[DISK] + line.busy[PRIVATE_DATA], 1.0);
        for (const Part part : {CPU, DISK, PRIVATE_DATA})
        {
            const double waited = wait.GetDouble() * line.busy[part] / busy;
            const double served = took[part].GetDouble();
            m_totals[part] += {transactions, transactions * waited, transactions * served};
            line.busy[part] += served;
        }
    }

    const QueueTotals& GetTotals(Part part) const
    {
        return m_totals[part];
    }

  private:
    /// The pipeline of one channel.
    struct Line
    {
        std::map<uint64_t, Time> received; //!< by number of a block that is not committed
        Time validated;                    //!< the last block
        Time decoded;                      //!< the last block
        Time diskBusy;                     //!< until then
        std::array<double, PARTS> busy{};  //!< [steps of Time] since it was last idle
    };

    Time GetDiskBusy() const
    {
        return m_disk ? m_disk->GetBusyTime() : Time();
    }

    Ptr<const Disk> m_disk;
    std::map<std::string, Line> m_lines; //!< by channel
    std::array<QueueTotals, PARTS> m_totals;
};

void
WatchPeerWaits(WaitRecorder& waits, FabricPeer& peer, const FabricNetwork::Participant& node)
{
    using Name = const std::string&;
    const auto pipeline = std::make_shared<PipelineWaits>(node.machine.disk);
    const auto received = [=](Name channel, uint64_t block, uint64_t, bool) {
        pipeline->HandleReceived(channel, block);
    };
    const auto validated = [=](Name channel, uint64_t) { pipeline->HandleValidated(channel); };
    const auto decoded = [=](Name channel, uint64_t) { pipeline->HandleDecoded(channel); };
    const auto committed = [=](const auto&... facts) { pipeline->HandleCommitted(facts...); };
    peer.TraceConnectWithoutContext("BlockReceived",
                                    MakeSink<Name, uint64_t, uint64_t, bool>(received));
    peer.TraceConnectWithoutContext("BlockValidated", MakeSink<Name, uint64_t>(validated));
    peer.TraceConnectWithoutContext("BlockDecoded", MakeSink<Name, uint64_t>(decoded));
    peer.TraceConnectWithoutContext("BlockTimed",
                                    MakeSink<Name, uint64_t, uint32_t, Time, Time>(committed));

    const auto watch = [&](const char* kind, const char* key, PipelineWaits::Part part) {
        waits.Watch(kind, node.environment.name, "peer", key, [=] {
            return pipeline->GetTotals(part);
        });
    };
    watch("pipeline", WaitRecorder::SPEED, PipelineWaits::CPU);
    watch("pipeline", WaitRecorder::DISK, PipelineWaits::DISK);
    watch("private-data", "fabric.gossip.pvtData.pullRetryThreshold", PipelineWaits::PRIVATE_DATA);
}

void
WatchOrdererWaits(WaitRecorder& waits,
                  Ptr<const FabricOrderer> orderer,
                  const std::string& name,
                  bool isBft)
{
    using Totals = FabricOrderer::Totals;
    const auto watch = [&](const char* kind, const char* key, QueueTotals Totals::*queue) {
        waits.Watch(kind, name, "orderer", key, [=] { return orderer->GetTotals().*queue; });
    };
    watch("batch", "fabric.BatchSize.MaxMessageCount", &Totals::count);
    if (isBft)
    {
        watch("batch", "fabric.SmartBFT.RequestBatchMaxInterval", &Totals::timer);
        watch("batch", "fabric.BatchSize.AbsoluteMaxBytes", &Totals::bytes);
        watch("consensus", "fabric.BatchSize.MaxMessageCount", &Totals::consensus);
        return;
    }
    watch("batch", "fabric.BatchTimeout", &Totals::timer);
    watch("batch", "fabric.BatchSize.PreferredMaxBytes", &Totals::bytes);
    watch("batch", "", &Totals::rule);
    watch("replication", "fabric.EtcdRaft.MaxInflightBlocks", &Totals::consensus);
    watch("thread", WaitRecorder::SPEED, &Totals::thread);
}

} // namespace

void
WatchLedgerWaits(WaitRecorder& waits, const FabricNetwork& network)
{
    auto orderer = network.GetOrderers().begin();
    auto peer = network.GetPeers().begin();
    for (const auto& participant : network.GetParticipants())
    {
        if (participant.role == "orderer")
        {
            WatchOrdererWaits(waits, *orderer++, participant.environment.name, network.IsBft());
        }
        else if (participant.role == "peer")
        {
            WatchPeerWaits(waits, **peer++, participant);
        }
    }
}

} // namespace iotledger
} // namespace ns3
