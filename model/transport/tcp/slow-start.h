/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SLOW_START_H
#define SLOW_START_H

#include "ns3/nstime.h"
#include "ns3/sequence-number.h"

#include <cstdint>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Ends slow start before it loses anything: when the queues on the way fill.
 *
 * A round begins with the first acknowledgment of data that was sent in the round before. The path
 * is full if acknowledgments follow each other closely for half a round trip, or if the first ones
 * of a round all come late. Packet level and message level both use this rule.
 *
 * Source: Linux 6.13, net/ipv4/tcp_cubic.c (hystart_update). Left out: its allowance of up to 1 ms
 * for segmentation offload.
 */
class HyStart
{
  public:
    static constexpr uint32_t LOW_WINDOW = 16; //!< [segments] hystart_low_window
    static constexpr uint32_t SAMPLES = 8;     //!< of a round: HYSTART_MIN_SAMPLES

    /// An acknowledgment of new data. The sequence numbers may count bytes or segments.
    struct Ack
    {
        Time at;
        Time roundTrip;
        Time shortest;          //!< round trip of the connection
        SequenceNumber32 acked; //!< the first that it does not acknowledge
        SequenceNumber32 sent;  //!< the first that has not been sent
    };

    /// @return how much longer than the shortest round trip a late one is (HYSTART_DELAY_THRESH).
    static Time GetDelayThreshold(Time shortest);

    /// Call it in slow start, before the window grows. @param window [segments]
    /// @return whether slow start ends now, which happens once
    bool EndsSlowStart(const Ack& ack, uint32_t window);

  private:
    Time m_roundBegan;
    Time m_trainEnd;      //!< the last of the acknowledgments that follow each other closely
    Time m_roundShortest; //!< round trip
    SequenceNumber32 m_roundEnd;
    uint32_t m_samples{0}; //!< of this round, at most SAMPLES
    bool m_hasEnded{false};
};

/**
 * @ingroup iot-ledger
 * @brief Lets the congestion window grow only as far as the sender uses it (RFC 2861).
 *
 * A sender that has filled the window may grow it until it sends again after all of that has been
 * acknowledged. In slow start, any other may grow it to twice what it had in flight. Packet level
 * and message level both use this rule.
 *
 * Source: Linux 6.1, tcp_cwnd_validate, tcp_is_cwnd_limited and tcp_cwnd_restart.
 */
class WindowUse
{
  public:
    /// @return [segments] what is left of @p window after a pause: it halves for each @p timeout
    /// that has passed since the last segment was sent, down to @p initial.
    static uint32_t Restart(uint32_t window, uint32_t initial, Time pause, Time timeout);

    /// Call it when the sender has sent all that it may. @param acked, sent as in HyStart::Ack
    /// @param flying, window [segments]
    void HandleSent(SequenceNumber32 acked,
                    SequenceNumber32 sent,
                    uint32_t flying,
                    uint32_t window);

    bool MayGrow(uint32_t window, bool isSlowStart) const; //!< @param window [segments]

  private:
    SequenceNumber32 m_end; //!< of the data for which the other two hold
    uint32_t m_mostFlying{0};
    bool m_wasFull{false};
};

} // namespace iotledger
} // namespace ns3

#endif // SLOW_START_H
