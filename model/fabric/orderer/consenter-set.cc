/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "consenter-set.h"

#include "ns3/block-hash.h"
#include "ns3/protobuf-coding.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the first of @p ids that is not among @p others; 0 if all are.
uint64_t
FindMissing(const std::vector<uint64_t>& ids, const std::vector<uint64_t>& others)
{
    const auto missing = std::find_if(ids.begin(), ids.end(), [&others](uint64_t id) {
        return std::find(others.begin(), others.end(), id) == others.end();
    });
    return missing == ids.end() ? 0 : *missing;
}

} // namespace

ConsenterSet::ConsenterSet(std::optional<RaftBlockState> last,
                           const std::vector<RaftConsenter>& consenters)
{
    if (!last)
    {
        Configure(consenters);
        return;
    }
    m_state = std::move(*last);
    for (std::size_t i = 0; i < consenters.size() && i < m_state.consenters.size(); ++i)
    {
        m_known[m_state.consenters[i]] = consenters[i];
    }
}

const RaftBlockState&
ConsenterSet::GetState() const
{
    return m_state;
}

void
ConsenterSet::SetRaftIndex(uint64_t index)
{
    m_state.raftIndex = index;
}

bool
ConsenterSet::Has(uint64_t id) const
{
    const auto& ids = m_state.consenters;
    return std::find(ids.begin(), ids.end(), id) != ids.end();
}

uint64_t
ConsenterSet::FindId(const std::string& host) const
{
    for (const auto& [id, consenter] : m_known)
    {
        if (consenter.address.host == host)
        {
            return id;
        }
    }
    return 0;
}

const std::map<uint64_t, RaftConsenter>&
ConsenterSet::GetKnown() const
{
    return m_known;
}

// The hash of the name modulo the number of consenters, plus one.
uint64_t
ConsenterSet::ChooseFirstLeader(const std::string& channel) const
{
    constexpr std::size_t OFFSET = 24; // in the 32 bytes of the hash
    const auto hash = Sha256({channel});
    ByteReader reader(SharedBytes(std::string_view(hash).substr(OFFSET)));
    return ReadVarint(reader).value_or(0) % m_state.consenters.size() + 1;
}

bool
ConsenterSet::LosesQuorum(const std::vector<RaftConsenter>& wanted,
                          const std::vector<uint64_t>& active) const
{
    const auto present = m_state.consenters.size();
    if (wanted.size() == present || (wanted.size() > present && wanted.size() <= 2))
    {
        return false;
    }
    const std::size_t staying = std::count_if(active.begin(), active.end(), [&](uint64_t id) {
        const auto known = m_known.find(id);
        return Has(id) && known != m_known.end() &&
               std::find(wanted.begin(), wanted.end(), known->second) != wanted.end();
    });
    return staying < wanted.size() / 2 + 1;
}

void
ConsenterSet::Configure(const std::vector<RaftConsenter>& consenters)
{
    const auto before = std::exchange(m_state.consenters, {});
    for (const auto& consenter : consenters)
    {
        const auto found = std::find_if(before.begin(), before.end(), [&](uint64_t id) {
            const auto known = m_known.find(id);
            return known != m_known.end() && known->second == consenter;
        });
        const auto id = found != before.end() ? *found : m_state.nextConsenter++;
        m_state.consenters.push_back(id);
        m_known[id] = consenter;
    }
}

std::optional<RaftConfChange>
ConsenterSet::FindChange(const std::vector<uint64_t>& voters) const
{
    RaftConfChange change;
    change.type = RaftConfChangeType::ADD_NODE;
    change.node = FindMissing(m_state.consenters, voters);
    if (change.node == 0)
    {
        change.type = RaftConfChangeType::REMOVE_NODE;
        change.node = FindMissing(voters, m_state.consenters);
    }
    return change.node == 0 ? std::nullopt : std::make_optional(change);
}

} // namespace iotledger
} // namespace ns3
