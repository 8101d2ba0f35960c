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

/// The peers that one asks at a time for members, heights or blocks (core.yaml, pullPeerNum).
inline constexpr uint32_t GOSSIP_PULL_PEERS = 3;

/**
 * @brief The mean amounts of work that one alive or StateInfo message causes in the whole network.
 * Internal.
 *
 * Its origin, and each peer that takes it as news, sends it to PropagatePeerNum of the peers that
 * it believes to be alive, but not to the one that it came from. This is the deterministic
 * Reed-Frost model of an epidemic, with a generation for each hop.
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

    /// @param fanout PropagatePeerNum
    GossipSpread(const Group& group, uint32_t fanout)
    {
        if (group.reachable < 2 || fanout == 0)
        {
            return;
        }
        const double others = group.known - 1.0;
        const double relays = group.relays - 1.0;
        const double fromOrigin = std::min<double>(fanout, others);    // copies that it sends
        const double fromRelay = std::min<double>(fanout, others - 1); // likewise
        const double picked = fromRelay / std::max(others - 1, 1.0);   // chance of one peer
        const double direct = relays * fromOrigin / others;            // relays of the first hop
        double sending = direct;                                       // peers in this generation
        double missed = relays - direct;                               // that do not have it yet
        double senders = 1;                                            // in all generations so far
        double hops = 1;                                               // sum over these
        double squares = 1;
        constexpr double NEGLIGIBLE = 1e-3; // [peers]
        for (double hop = 2; sending > NEGLIGIBLE; ++hop)
        {
            senders += sending;
            hops += sending * hop;
            squares += sending * hop * hop;
            sending = missed * (1 - std::pow(1 - picked, sending));
            missed -= sending;
        }
        hopDeviation = std::sqrt(std::max(squares / senders - std::pow(hops / senders, 2), 0.0));
        reached = relays - missed;
        echoes = (reached - direct) * picked;
        sends = fromOrigin + reached * fromRelay;
        receptions = sends * (group.reachable - 1) / others;
    }

    double sends{0};
    double receptions{0};
    double reached{0};      //!< relays that get it, without the origin
    double echoes{0};       //!< copies that come back to the origin
    double hopDeviation{0}; //!< standard deviation of the hops that its copies have made
};

/**
 * @return how many alive messages of one membership response the asking peer verifies, on average.
 * Internal.
 *
 * These are its own message, and all that are newer than the last one that was pushed to it. It may
 * have missed a push. Or a peer has since signed a message for its own membership requests: that
 * one goes to the peers that are asked, and from them to all who ask these, until the next push
 * replaces it. This is the SI model of an epidemic, averaged over the time between two pushes.
 *
 * @param peers at least 2 @param fanout PropagatePeerNum
 * @param rounds of requests between two pushes: aliveTimeInterval over pullInterval
 */
inline double
CountVerifiedMembers(uint32_t peers, uint32_t fanout, double rounds)
{
    const double others = peers - 1.0;
    const double asked = std::min<double>(GOSSIP_PULL_PEERS, others);
    constexpr int STEPS = 100; // of Euler's method
    double holders = 0;        // share of the peers that have such a message of one peer
    double mean = 0;
    for (int step = 0; step < STEPS; ++step)
    {
        const double rate = asked / others + 1 - std::pow(1 - holders, asked); // in a round
        holders += (1 - holders) * (1 - std::exp(-rate * rounds / STEPS));
        mean += holders / STEPS;
    }
    const double missed = 1 - GossipSpread({peers, peers, peers}, fanout).reached / others;
    return 1 + others * missed + (others - 1) * (1 - missed) * mean;
}

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_SPREAD_H */
