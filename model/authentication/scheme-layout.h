/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCHEME_LAYOUT_H
#define SCHEME_LAYOUT_H

#include "ns3/authentication-scheme.h"
#include "ns3/ipv4-address.h"
#include "ns3/message-framing.h"
#include "ns3/node.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A node of a party. Internal.
struct PartyNode
{
    std::string name;
    uint32_t id; //!< of the ns-3 node
    Ipv4Address address;
    bool hasPackets{true}; //!< its link is simulated at packet level
    bool isStation{false}; //!< of a Wi-Fi cell, whose messages always are packets
    bool isDevice{false};  //!< its party is SchemeLayout::GetDevice
};

/**
 * @brief Which nodes take part in each authentication of a scheme, and how their messages are
 * coded. All nodes know this beforehand. Internal.
 *
 * An authentication is a session. With D devices, the k-th session of device i has the number
 * k * D + i, both from 0. It uses node i modulo n of a party with n nodes. If n exceeds D, the
 * device takes the nodes i, i + D and so on in turn.
 *
 * A message above a given size travels in parts, whose sizes differ by a byte at most.
 *
 *     message = step (5 bits), session (27 bits), zeros up to the step's size
 *     part    = step (5 bits), session (27 bits), number (16 bits), zeros up to the part's size
 */
class SchemeLayout : public MessageFraming
{
  public:
    static constexpr uint32_t SESSION_BITS = 27;
    static constexpr std::size_t LONGEST_HEADER = 6; //!< [B]
    static constexpr uint16_t PORT = 5684; //!< for UDP and TCP; IANA has it for secure CoAP

    /// What a message says.
    struct Header
    {
        std::size_t step;
        uint32_t session;
        uint16_t part{0}; //!< from 0
    };

    /// @return [B] the sizes of the parts of a message. @param largestPart [B] at least 64
    static std::vector<uint32_t> Split(uint64_t bytes, uint64_t largestPart);

    /// @param nodes of each party of the scheme, in their order; each has at least one
    /// @param device the party whose nodes each have their own authentications
    /// @param largestPart [B] see Split
    SchemeLayout(AuthenticationScheme scheme,
                 std::vector<std::vector<PartyNode>> nodes,
                 std::size_t device = 0,
                 uint64_t largestPart = AuthenticationScheme::MOST_BYTES);

    std::size_t GetDevice() const;
    const PartyNode& FindDevice(uint32_t session) const;
    const AuthenticationScheme& GetScheme() const;
    const std::vector<PartyNode>& GetNodes(std::size_t party) const;

    /// @return the number of a session. Numbers recur after 2^27 sessions. @param count k
    uint32_t NumberSession(uint32_t device, uint64_t count) const;

    const PartyNode& Find(std::size_t party, uint32_t session) const;

    /// @return each pair of nodes that exchange messages, once; first the one that sends first.
    std::vector<std::pair<const PartyNode*, const PartyNode*>> ListPairs() const;

    /// @return [B] the sizes of the parts of a step's message; none if it has no message.
    const std::vector<uint32_t>& GetParts(std::size_t step) const;

    SharedBytes Encode(const Header& header) const;

    /// @return nothing if @p message is none of the scheme.
    std::optional<Header> Decode(const SharedBytes& message) const;

    Extent Measure(const uint8_t* data, std::size_t size) const override;
    std::size_t GetHeaderLimit() const override;

  private:
    uint64_t GetMessageSize(std::size_t step) const; //!< @return [B]; 0: the step sends nothing

    AuthenticationScheme m_scheme;
    std::vector<std::vector<PartyNode>> m_nodes;
    std::size_t m_device;
    uint32_t m_devices;
    std::vector<std::vector<uint32_t>> m_parts; //!< by turn
};

} // namespace iotledger
} // namespace ns3

#endif // SCHEME_LAYOUT_H
