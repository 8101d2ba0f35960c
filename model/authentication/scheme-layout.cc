/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scheme-layout.h"

#include "ns3/byte-io.h"

#include <set>

namespace ns3
{
namespace iotledger
{

std::vector<uint32_t>
SchemeLayout::Split(uint64_t bytes, uint64_t largestPart)
{
    const uint64_t count = (bytes + largestPart - 1) / largestPart;
    std::vector<uint32_t> parts;
    for (uint64_t part = 0; part < count; ++part)
    {
        parts.push_back(static_cast<uint32_t>(bytes / count + (part < bytes % count ? 1 : 0)));
    }
    return parts;
}

SchemeLayout::SchemeLayout(AuthenticationScheme scheme,
                           std::vector<std::vector<PartyNode>> nodes,
                           std::size_t device,
                           uint64_t largestPart)
    : m_scheme(std::move(scheme)),
      m_nodes(std::move(nodes)),
      m_device(device),
      m_devices(static_cast<uint32_t>(m_nodes[device].size()))
{
    for (auto& node : m_nodes[device])
    {
        node.isDevice = true;
    }
    for (std::size_t turn = 0; turn < m_scheme.GetTurns().size(); ++turn)
    {
        m_parts.push_back(Split(GetMessageSize(turn), largestPart));
    }
}

std::size_t
SchemeLayout::GetDevice() const
{
    return m_device;
}

const PartyNode&
SchemeLayout::FindDevice(uint32_t session) const
{
    return Find(m_device, session);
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
SchemeLayout::NumberSession(uint32_t device, uint64_t count) const
{
    const uint32_t counts = (1U << SESSION_BITS) / m_devices;
    return static_cast<uint32_t>(count % counts) * m_devices + device;
}

const PartyNode&
SchemeLayout::Find(std::size_t party, uint32_t session) const
{
    const auto& nodes = m_nodes[party];
    const uint32_t device = session % m_devices;
    if (nodes.size() <= m_devices)
    {
        return nodes[device % nodes.size()];
    }
    const std::size_t share = (nodes.size() - device + m_devices - 1) / m_devices;
    return nodes[device + m_devices * (session / m_devices % share)];
}

std::vector<std::pair<const PartyNode*, const PartyNode*>>
SchemeLayout::ListPairs() const
{
    std::vector<std::pair<const PartyNode*, const PartyNode*>> pairs;
    std::set<std::pair<uint32_t, uint32_t>> known; // the lower id first
    for (const auto& turn : m_scheme.GetTurns())
    {
        if (turn.to == AuthenticationScheme::NONE)
        {
            continue;
        }
        // If both parties have more nodes than there are devices, further pairs come up later.
        const auto sessions = std::max(
            {m_nodes[m_device].size(), m_nodes[turn.party].size(), m_nodes[turn.to].size()});
        for (uint32_t session = 0; session < sessions; ++session)
        {
            const PartyNode& sender = Find(turn.party, session);
            const PartyNode& receiver = Find(turn.to, session);
            if (known.insert(std::minmax(sender.id, receiver.id)).second)
            {
                pairs.emplace_back(&sender, &receiver);
            }
        }
    }
    return pairs;
}

const std::vector<uint32_t>&
SchemeLayout::GetParts(std::size_t step) const
{
    return m_parts[step];
}

SharedBytes
SchemeLayout::Encode(const Header& header) const
{
    const auto& parts = m_parts[header.step];
    ByteWriter writer(LONGEST_HEADER);
    writer.U32(static_cast<uint32_t>(header.step) << SESSION_BITS | header.session);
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
    const auto word = message.GetInteger<uint32_t>(0);
    Header header{word >> SESSION_BITS, word & ((1U << SESSION_BITS) - 1)};
    if (header.step >= m_parts.size())
    {
        return std::nullopt;
    }
    const auto& parts = m_parts[header.step];
    if (parts.size() > 1 && message.GetSize() >= LONGEST_HEADER)
    {
        header.part = message.GetInteger<uint16_t>(sizeof(uint32_t));
    }
    const bool isValid = header.part < parts.size() && message.GetSize() == parts[header.part];
    return isValid ? std::optional(header) : std::nullopt;
}

MessageFraming::Extent
SchemeLayout::Measure(const uint8_t* data, std::size_t size) const
{
    if (size == 0)
    {
        return {Verdict::INCOMPLETE, 0};
    }
    const uint64_t bytes = GetMessageSize(data[0] >> (SESSION_BITS - 24));
    return {bytes > 0 ? Verdict::KNOWN : Verdict::MALFORMED, bytes};
}

std::size_t
SchemeLayout::GetHeaderLimit() const
{
    return 1;
}

uint64_t
SchemeLayout::GetMessageSize(std::size_t step) const
{
    const auto& steps = m_scheme.GetSteps();
    return step < steps.size() ? steps[step].GetBytes() : 0;
}

} // namespace iotledger
} // namespace ns3
