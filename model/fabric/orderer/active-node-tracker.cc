/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "active-node-tracker.h"

#include "ns3/protobuf-coding.h"

#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint32_t ACTIVE_NODES_FIELD = 1; //!< of ClusterMetadata
constexpr uint32_t TICKS_UNTIL_REPORT = 4; //!< tracker.go, Check

} // namespace

void
ActiveNodeTracker::Bootstrap()
{
    m_awaitsFirstLeader = true;
    m_reported.reset();
}

void
ActiveNodeTracker::Check(const RaftStatus& status)
{
    if (status.softState.leader == 0)
    {
        m_active.emplace();
        if (!m_awaitsFirstLeader)
        {
            m_reported.emplace();
        }
        return;
    }
    m_awaitsFirstLeader = false;
    if (status.softState.role != RaftRole::LEADER)
    {
        return;
    }
    std::vector<uint64_t> active;
    for (const auto& [id, progress] : status.progress)
    {
        if (id == status.id || progress.IsActive())
        {
            active.push_back(id);
        }
    }
    const bool isStable = m_active.value_or(status.voters).size() == active.size();
    m_stableTicks = isStable ? (m_stableTicks + 1) % TICKS_UNTIL_REPORT : 0;
    if (isStable && m_stableTicks == 0)
    {
        m_reported = active.size() < status.progress.size() ? Nodes(active) : std::nullopt;
    }
    m_active = std::move(active);
}

SharedBytes
ActiveNodeTracker::MakeReport() const
{
    if (!m_reported)
    {
        return {};
    }
    ByteWriter ids;
    for (const auto id : *m_reported)
    {
        WriteVarint(ids, id);
    }
    return ProtobufWriter().Bytes(ACTIVE_NODES_FIELD, ids.Take()).Take();
}

void
ActiveNodeTracker::TakeReport(const SharedBytes& metadata)
{
    Nodes nodes;
    if (!metadata.IsEmpty())
    {
        const auto text = metadata.ToString();
        const auto packed = FindProtoBytes(text, {ACTIVE_NODES_FIELD});
        if (!packed)
        {
            return;
        }
        nodes.emplace();
        ByteReader ids{SharedBytes(*packed)};
        while (const auto id = ReadVarint(ids))
        {
            nodes->push_back(*id);
        }
    }
    m_active = nodes;
    m_reported = std::move(nodes);
}

const ActiveNodeTracker::Nodes&
ActiveNodeTracker::GetActive() const
{
    return m_active;
}

} // namespace iotledger
} // namespace ns3
