/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_SPREAD_H
#define GOSSIP_SPREAD_H

#include <algorithm>
#include <cmath>
#include <cstdint>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The mean amounts of work that one alive or StateInfo message causes in the whole network.
 * Internal.
 *
 * Its origin, and each peer that takes it as news, picks PropagatePeerNum of the peers that it
 * believes to be alive. It sends the message to these, except to the origin and to the peer that it
 * came from. This is the deterministic Reed-Frost model of an epidemic, with a generation for each
 * hop.
 */
struct GossipSpread
{
    /// The peers that take part. Each number includes the origin.
    struct Group
    {
        uint32_t known;     //!< that are believed to be alive
        uint32_t reachable; //!< those of them that run and can be reached
        uint32_t relays;    //!< those of these that take such a message
    };

    /// @param fanout PropagatePeerNum @param isPulled a relay that misses it asks for it later
    GossipSpread(const Group& group, uint32_t fanout, bool isPulled)
    {
        if (group.reachable < 2 || fanout == 0)
        {
            return;
        }
        const double others = group.known - 1.0;
        const double relays = group.relays - 1.0;
        const double picked = std::min<double>(fanout, others) / others; // chance of one peer
        double missed = relays;                                          // that do not have it yet
        double sending = 1;                                              // peers in this generation
        double senders = 0;                                              // and in all so far
        double hops = 0;                                                 // sum over these
        double squares = 0;
        constexpr double NEGLIGIBLE = 1e-3; // [peers]
        for (double hop = 1; sending > NEGLIGIBLE; ++hop)
        {
            senders += sending;
            hops += sending * hop;
            squares += sending * hop * hop;
            sending = missed * (1 - std::pow(1 - picked, sending));
            missed -= sending;
        }
        hopDeviation = std::sqrt(std::max(squares / senders - std::pow(hops / senders, 2), 0.0));
        verifications = isPulled ? relays : relays - missed;
        const double direct = picked * relays; // for these, the origin is also where it came from
        sends = picked * (others + verifications * (others - 2) + direct);
        receptions = sends * (group.reachable - 1) / others;
    }

    double sends{0};
    double receptions{0};
    double verifications{0}; //!< of its signature
    double hopDeviation{0};  //!< standard deviation of the hops that its copies have made
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_SPREAD_H */
