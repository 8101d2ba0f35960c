/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "resource-recorder.h"

#include "ns3/energy-meter.h"
#include "ns3/host-helper.h"
#include "ns3/net-device.h"
#include "ns3/packet.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(ResourceRecorder);

/// What a node used between two readings.
struct ResourceRecorder::Row
{
    Reading from;
    Reading until;
    uint64_t memory{0}; //!< [B] at the end
    EnergyMeter::Joules joules;

    bool IsIdle() const
    {
        return from.busy == until.busy && from.process == until.process &&
               from.written == until.written && from.read == until.read &&
               from.traffic.received == until.traffic.received &&
               from.traffic.sent == until.traffic.sent;
    }

    void Append(const Row& next)
    {
        until = next.until;
        for (const auto part :
             {&EnergyMeter::Joules::idle, &EnergyMeter::Joules::busy, &EnergyMeter::Joules::radio})
        {
            if (auto& sum = joules.*part)
            {
                *sum += (next.joules.*part).value_or(0);
            }
        }
    }
};

/// A node that is sampled.
struct ResourceRecorder::Server
{
    Watched* node;
    Row sample{};              //!< the latest
    std::optional<Row> idle{}; //!< samples before it that are not in the table yet
};

TypeId
ResourceRecorder::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::ResourceRecorder")
                            .SetParent<Object>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<ResourceRecorder>()
                            .AddAttribute("Interval",
                                          "Time between two samples of a server, a row each. After "
                                          "3600 samples, successive idle ones share a row",
                                          TimeValue(Seconds(1)),
                                          MakeTimeAccessor(&ResourceRecorder::m_interval),
                                          MakeTimeChecker(MilliSeconds(1)));
    return tid;
}

ResourceRecorder::Source
ResourceRecorder::Source::Of(Ptr<Node> node,
                             const std::string& name,
                             const std::string& role,
                             const Machine& machine)
{
    return {node, name, role, machine.name, machine.host, [] { return 0; }, false, {}, nullptr};
}

ResourceRecorder::ResourceRecorder()
    : m_table({"run",
               "time_s",
               "host",
               "node",
               "role",
               "cpu_util",
               "rx_bytes",
               "tx_bytes",
               "disk_write_bytes",
               "disk_read_bytes",
               "memory_bytes",
               "process_cpu_s",
               "idle_j",
               "busy_j",
               "radio_j",
               "energy_j"})
{
}

void
ResourceRecorder::SetRun(uint64_t run)
{
    m_run = run;
}

void
ResourceRecorder::SetMeterMaker(MeterMaker make)
{
    m_makeMeter = std::move(make);
}

void
ResourceRecorder::SetFlowNetwork(Ptr<FlowNetwork> flows)
{
    m_flows = flows;
}

void
ResourceRecorder::Watch(const Source& source)
{
    m_nodes.push_back({source, {}, {}, nullptr});
    m_nodes.back().last = Read(m_nodes.back());
    m_nodes.back().meter = m_makeMeter && source.node ? m_makeMeter(source) : nullptr;
    const auto count = [](int64_t* bytes) {
        return MakeSink<Ptr<const Packet>>(
            [bytes](Ptr<const Packet> packet) { *bytes += packet->GetSize(); });
    };
    for (uint32_t i = 0; source.node && !m_flows && i < source.node->GetNDevices(); ++i)
    {
        // A device without these trace sources (the loopback) is no link.
        auto device = source.node->GetDevice(i);
        device->TraceConnectWithoutContext("PhyRxEnd", count(&m_nodes.back().packets.received));
        device->TraceConnectWithoutContext("PhyTxEnd", count(&m_nodes.back().packets.sent));
    }
    if (source.isSampled)
    {
        if (m_servers.empty())
        {
            Simulator::Schedule(m_interval, &ResourceRecorder::Sample, this);
        }
        m_servers.push_back(std::make_shared<Server>(Server{&m_nodes.back()}));
    }
}

std::vector<const ResourceRecorder::Source*>
ResourceRecorder::GetSources() const
{
    std::vector<const Source*> sources;
    for (const auto& node : m_nodes)
    {
        sources.push_back(&node.source);
    }
    return sources;
}

void
ResourceRecorder::Finish()
{
    AddIdleRows();
    for (auto& node : m_nodes)
    {
        if (Simulator::Now() > node.last.time)
        {
            AddRow(node.source, TakeRow(node));
        }
    }
}

const CsvTable&
ResourceRecorder::GetTable() const
{
    return m_table;
}

void
ResourceRecorder::DoDispose()
{
    m_servers.clear();
    m_nodes.clear();
    m_makeMeter = nullptr;
    m_flows = nullptr;
    Object::DoDispose();
}

void
ResourceRecorder::Sample()
{
    bool isIdle = ++m_samples > SEPARATE_SAMPLES;
    for (const auto& server : m_servers)
    {
        const uint64_t memory = server->sample.memory;
        server->sample = TakeRow(*server->node);
        isIdle = isIdle && server->sample.IsIdle() && server->sample.memory == memory;
    }
    if (!isIdle)
    {
        AddIdleRows();
    }
    for (const auto& server : m_servers)
    {
        if (!isIdle)
        {
            AddRow(server->node->source, server->sample);
        }
        else if (server->idle)
        {
            server->idle->Append(server->sample);
        }
        else
        {
            server->idle = server->sample;
        }
    }
    Simulator::Schedule(m_interval, &ResourceRecorder::Sample, this);
}

ResourceRecorder::Reading
ResourceRecorder::Read(const Watched& node) const
{
    const auto& source = node.source;
    Time used;
    for (const auto& process : source.processes)
    {
        used += process->GetBusyTime();
    }
    return {Simulator::Now(),
            source.host->GetBusyTime(),
            used,
            source.disk ? source.disk->GetWrittenBytes() : 0,
            source.disk ? source.disk->GetReadBytes() : 0,
            m_flows && source.node ? m_flows->GetTraffic(source.node->GetId()) : node.packets};
}

ResourceRecorder::Row
ResourceRecorder::TakeRow(Watched& node) const
{
    Row row{node.last, Read(node), node.source.memory(), {}};
    const auto& from = row.from;
    const auto& until = node.last = row.until;
    if (node.meter)
    {
        row.joules =
            node.meter->Read(until.time - from.time,
                             until.busy - from.busy,
                             until.traffic.sent - from.traffic.sent,
                             until.traffic.received - from.traffic.received);
    }
    return row;
}

/// @return the bytes of a steady rate, so that those of successive times add up.
uint64_t
ResourceRecorder::CountBytes(DataRate rate, Time from, Time until)
{
    const auto countUntil = [rate](Time time) {
        return static_cast<uint64_t>(rate.GetBitRate() / 8.0 * time.GetSeconds());
    };
    return countUntil(until) - countUntil(from);
}

void
ResourceRecorder::AddRow(const Source& source, const Row& row)
{
    const auto& from = row.from;
    const auto& until = row.until;
    const double utilization = (until.busy - from.busy).GetDouble() /
                               ((until.time - from.time).GetDouble() * source.host->GetCores());
    m_table.Cell(m_run).Cell(until.time).Cell(source.hostName).Cell(source.name);
    m_table.Cell(source.role).Cell(utilization);
    m_table.Cell(until.traffic.received - from.traffic.received);
    m_table.Cell(until.traffic.sent - from.traffic.sent +
                 CountBytes(source.sending, from.time, until.time));
    m_table.Cell(until.written - from.written + CountBytes(source.writing, from.time, until.time));
    m_table.Cell(until.read - from.read);
    m_table.Cell(row.memory);
    source.processes.empty() ? m_table.Cell("") : m_table.Cell(until.process - from.process);
    const auto [idle, busy, radio] = row.joules;
    const auto total =
        idle && busy ? std::optional(*idle + *busy + radio.value_or(0)) : std::nullopt;
    for (const auto& joules : {idle, busy, radio, total})
    {
        joules ? m_table.Cell(*joules) : m_table.Cell("");
    }
    m_table.EndRow();
}

void
ResourceRecorder::AddIdleRows()
{
    for (const auto& server : m_servers)
    {
        if (server->idle)
        {
            AddRow(server->node->source, *server->idle);
            server->idle.reset();
        }
    }
}

} // namespace iotledger
} // namespace ns3
