/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef INCOMPLETE_DATAGRAMS_H
#define INCOMPLETE_DATAGRAMS_H

#include "ns3/address.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <map>
#include <optional>
#include <tuple>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The datagrams of which only some IP fragments have arrived at a node. Internal.
 *
 * A node keeps each for 30 s. While their fragments fill its memory, it drops every further
 * datagram that is fragmented.
 *
 * Source: Linux, Documentation/networking/ip-sysctl.rst (ipfrag_time and ipfrag_high_thresh).
 */
class IncompleteDatagrams
{
  public:
    /// What the header of an IPv4 or IPv6 fragment says.
    struct Fragment
    {
        Address source;
        uint32_t identification;
        uint32_t offset; //!< [B]
        uint32_t size;   //!< [B] without headers
        bool isLast;
    };

    /// @param patience time after a fragment from which the rest of its datagram counts as lost
    /// @param memory [B] of each node; 0: unlimited
    IncompleteDatagrams(Time patience, uint64_t memory);

    /// Takes a datagram at message level. @return whether the @p node receives it
    /// @param fragments that were sent @param lost those of them that do not arrive
    bool Receive(uint32_t node, uint32_t fragments, uint32_t lost);

    void AddFragment(uint32_t node, const Fragment& fragment); //!< that has just arrived

    /// Call it for each datagram that IP passes to a socket.
    /// @return whether IP has just reassembled it although the @p node had no memory for that
    bool TakeRefused(uint32_t node);

    bool IsEmpty() const; //!< @return whether no datagram has lost only some of its fragments

  private:
    /// The fragments that one node holds.
    class Memory
    {
      public:
        bool IsFull(uint64_t size); //!< @param size [B]; 0: unlimited
        uint64_t Open();            //!< @return the number of a new datagram
        void Add(uint64_t datagram, uint32_t fragments);
        void Release(uint64_t datagram);

      private:
        struct Held
        {
            Time expiry;
            uint32_t fragments{0};
        };

        std::map<uint64_t, Held> m_held; //!< by number, so the oldest is first
        uint64_t m_opened{0};            //!< datagrams so far
        uint64_t m_fragments{0};         //!< of m_held
    };

    struct Datagram
    {
        Time arrival;                 //!< of its latest fragment
        std::optional<uint64_t> held; //!< its number in Memory; nothing: that was full
        uint32_t received{0};         //!< [B]
        uint32_t size{0};             //!< [B]; 0 until the fragment with its end has arrived
    };

    Time m_patience;
    uint64_t m_size;                     //!< [B] of each Memory
    std::map<uint32_t, Memory> m_memory; //!< by node
    bool m_hasLost{false};               //!< at message level

    std::optional<std::pair<uint32_t, Time>> m_refused; //!< where and when, for TakeRefused

    /// Those at packet level that are not complete so far, by node, source and identification.
    std::map<std::tuple<uint32_t, Address, uint32_t>, Datagram> m_open;
};

} // namespace iotledger
} // namespace ns3

#endif // INCOMPLETE_DATAGRAMS_H
