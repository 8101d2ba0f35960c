/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scheme-layout.h"

#include "ns3/byte-io.h"
#include "ns3/inet-socket-address.h"

#include <algorithm>
#include <numeric>
#include <set>

namespace ns3
{
namespace iotledger
{

uint64_t
PartyNode::GetKey() const
{
    return uint64_t{id} << 16 | port;
}

std::vector<uint32_t>
SchemeLayout::Split(uint64_t bytes, uint64_t largestPart)
{
    const uint64_t count = (bytes + largestPart - 1) / largestPart;
    std::vector<uint32_t> parts;
    parts.reserve(count);
    for (uint64_t part = 0; part < count; ++part)
    {
        parts.push_back(static_cast<uint32_t>(bytes / count + (part < bytes % count ? 1 : 0)));
    }
    return parts;
}

uint32_t
SchemeLayout::FindLargestCount(const AuthenticationScheme& scheme,
                               const std::vector<uint32_t>& sizes)
{
    if (scheme.GetCounted() == AuthenticationScheme::NONE)
    {
        return 1;
    }
    const bool hasGroup = scheme.GetGroup() != AuthenticationScheme::NONE;
    const uint32_t leaders = hasGroup ? sizes[scheme.GetLeader()] : 1;
    return (sizes[scheme.GetCounted()] + leaders - 1) / leaders;
}

SchemeLayout::SchemeLayout(AuthenticationScheme scheme,
                           std::vector<std::vector<PartyNode>> nodes,
                           std::size_t device,
                           uint64_t largestPart)
    : m_scheme(std::move(scheme)),
      m_nodes(std::move(nodes)),
      m_device(device),
      m_owner(m_scheme.GetOwner(device)),
      m_owners(static_cast<uint32_t>(m_nodes[m_owner].size()))
{
    std::vector<uint32_t> sizes;
    for (auto& ofParty : m_nodes)
    {
        const bool isDevice = sizes.size() == device;
        uint32_t& size = sizes.emplace_back(0);
        for (auto& node : ofParty)
        {
            node.isDevice = isDevice;
            node.place = size++;
        }
    }
    m_largestCount = FindLargestCount(m_scheme, sizes);
    m_largestGroup = m_scheme.GetGroup() == AuthenticationScheme::NONE ? 1 : m_largestCount;
    for (const auto& step : m_scheme.GetSteps())
    {
        m_parts.push_back(Split(step.Evaluate(m_largestCount).GetBytes(), largestPart));
        m_smallerParts.push_back(Split(step.Evaluate(m_largestCount - 1).GetBytes(), largestPart));
    }
}

void
SchemeLayout::SetAddressSource(AddressSource source)
{
    m_findAddress = std::move(source);
}

void
SchemeLayout::LeaveOpen(std::size_t party)
{
    m_chosen[party];
}

void
SchemeLayout::Choose(std::size_t party, uint32_t session, uint32_t place)
{
    m_chosen.at(party)[session] = place;
}

std::size_t
SchemeLayout::GetDevice() const
{
    return m_device;
}

std::size_t
SchemeLayout::GetOwner() const
{
    return m_owner;
}

const PartyNode&
SchemeLayout::FindOwner(uint32_t session) const
{
    return m_nodes[m_owner][session % m_owners];
}

const AuthenticationScheme&
SchemeLayout::GetScheme() const
{
    return m_scheme;
}

const std::vector<PartyNode>&
SchemeLayout::GetNodes(std::size_t party) const
{
    return m_nodes[party];
}

uint32_t
SchemeLayout::NumberSession(uint32_t owner, uint64_t count) const
{
    const uint32_t counts = (1U << THREAD_BITS) / m_largestGroup / m_owners;
    return static_cast<uint32_t>(count % counts) * m_owners + owner;
}

uint32_t
SchemeLayout::GetCount(uint32_t session) const
{
    if (m_largestGroup == 1)
    {
        return m_largestCount;
    }
    const std::size_t leaders = m_nodes[m_scheme.GetLeader()].size();
    const std::size_t after =
        m_nodes[m_scheme.GetGroup()].size() - Find(m_scheme.GetLeader(), session).place;
    return static_cast<uint32_t>((after + leaders - 1) / leaders);
}

uint32_t
SchemeLayout::CountNodes(std::size_t party, uint32_t session) const
{
    return party == m_scheme.GetGroup() ? GetCount(session) : 1;
}

const PartyNode&
SchemeLayout::Find(std::size_t party, uint32_t session, uint32_t member) const
{
    if (party == m_scheme.GetGroup())
    {
        const std::size_t leader = m_scheme.GetLeader();
        return m_nodes[party][Find(leader, session).place + member * m_nodes[leader].size()];
    }
    if (const auto open = m_chosen.find(party); open != m_chosen.end())
    {
        if (const auto chosen = open->second.find(session); chosen != open->second.end())
        {
            return m_nodes[party][chosen->second];
        }
    }
    return FindInTurn(party, session);
}

const PartyNode&
SchemeLayout::FindInTurn(std::size_t party, uint32_t session) const
{
    const auto& nodes = m_nodes[party];
    const uint32_t owner = session % m_owners;
    if (nodes.size() <= m_owners)
    {
        return nodes[owner % nodes.size()];
    }
    const std::size_t share = (nodes.size() - owner + m_owners - 1) / m_owners;
    return nodes[owner + m_owners * (session / m_owners % share)];
}

const PartyNode&
SchemeLayout::FindSender(const Header& header) const
{
    return Find(m_scheme.GetTurns()[header.step].party, header.session, header.member);
}

uint32_t
SchemeLayout::GetMember(std::size_t party, const PartyNode& node) const
{
    if (party != m_scheme.GetGroup())
    {
        return 0;
    }
    return node.place / static_cast<uint32_t>(m_nodes[m_scheme.GetLeader()].size());
}

SchemeLayout::Destination
SchemeLayout::FindDestination(const PartyNode& from, const PartyNode& to) const
{
    if (m_findAddress)
    {
        return m_findAddress(from, to);
    }
    return {InetSocketAddress(to.address, to.port), true};
}

std::vector<std::pair<const PartyNode*, const PartyNode*>>
SchemeLayout::ListPairs() const
{
    const auto countChoices = [this](std::size_t party) {
        return m_nodes[party == m_scheme.GetGroup() ? m_scheme.GetLeader() : party].size();
    };
    std::vector<std::pair<const PartyNode*, const PartyNode*>> pairs;
    std::set<std::pair<uint64_t, uint64_t>> known; // the lower key first
    for (const auto& turn : m_scheme.GetTurns())
    {
        if (turn.to == AuthenticationScheme::NONE || IsLeftOpen(turn.party) || IsLeftOpen(turn.to))
        {
            continue;
        }
        // If both parties have more nodes than there are owners, further pairs come up later.
        const auto sessions =
            std::max({countChoices(m_owner), countChoices(turn.party), countChoices(turn.to)});
        for (uint32_t session = 0; session < sessions; ++session)
        {
            const uint32_t count = CountNodes(turn.party, session) * CountNodes(turn.to, session);
            for (uint32_t member = 0; member < count; ++member)
            {
                const PartyNode& sender = Find(turn.party, session, member);
                const PartyNode& receiver = Find(turn.to, session, member);
                if (known.insert(std::minmax({sender.GetKey(), receiver.GetKey()})).second)
                {
                    pairs.emplace_back(&sender, &receiver);
                }
            }
        }
    }
    return pairs;
}

const std::vector<uint32_t>&
SchemeLayout::GetParts(std::size_t step, uint32_t session) const
{
    return GetCount(session) == m_largestCount ? m_parts[step] : m_smallerParts[step];
}

SharedBytes
SchemeLayout::Encode(const Header& header) const
{
    const auto& parts = GetParts(header.step, header.session);
    const uint32_t thread = header.session * m_largestGroup + header.member;
    ByteWriter writer(LONGEST_HEADER);
    writer.U32(static_cast<uint32_t>(header.step) << THREAD_BITS | thread);
    if (parts.size() > 1)
    {
        writer.U16(header.part);
    }
    const SharedBytes head = writer.Take();
    return head.WithZeros(parts[header.part] - head.GetSize());
}

std::optional<SchemeLayout::Header>
SchemeLayout::Decode(const SharedBytes& message) const
{
    if (message.GetSize() < sizeof(uint32_t))
    {
        return std::nullopt;
    }
    auto header = DecodeFirstWord(message.GetInteger<uint32_t>(0));
    if (!header)
    {
        return std::nullopt;
    }
    const auto& parts = GetParts(header->step, header->session);
    if (parts.size() > 1 && message.GetSize() >= LONGEST_HEADER)
    {
        header->part = message.GetInteger<uint16_t>(sizeof(uint32_t));
    }
    const bool isValid = header->part < parts.size() && message.GetSize() == parts[header->part];
    return isValid ? header : std::nullopt;
}

MessageFraming::Extent
SchemeLayout::Measure(const uint8_t* data, std::size_t size) const
{
    if (size < sizeof(uint32_t))
    {
        return {Verdict::INCOMPLETE, 0};
    }
    uint32_t word = 0;
    for (std::size_t place = 0; place < sizeof(word); ++place)
    {
        word = word << 8 | data[place];
    }
    const auto header = DecodeFirstWord(word);
    if (!header)
    {
        return {Verdict::MALFORMED, 0};
    }
    const auto& parts = GetParts(header->step, header->session);
    return {Verdict::KNOWN, std::accumulate(parts.begin(), parts.end(), uint64_t{0})};
}

std::size_t
SchemeLayout::GetHeaderLimit() const
{
    return sizeof(uint32_t);
}

std::optional<SchemeLayout::Header>
SchemeLayout::DecodeFirstWord(uint32_t word) const
{
    const uint32_t thread = word & ((1U << THREAD_BITS) - 1);
    const Header header{word >> THREAD_BITS, thread / m_largestGroup, thread % m_largestGroup};
    const bool isValid = header.step < m_parts.size() && !m_parts[header.step].empty() &&
                         header.member < GetCount(header.session);
    return isValid ? std::optional(header) : std::nullopt;
}

bool
SchemeLayout::IsLeftOpen(std::size_t party) const
{
    return m_chosen.count(party == m_scheme.GetGroup() ? m_scheme.GetLeader() : party) > 0;
}

} // namespace iotledger
} // namespace ns3
