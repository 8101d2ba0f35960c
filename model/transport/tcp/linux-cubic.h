/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LINUX_CUBIC_H
#define LINUX_CUBIC_H

#include "ns3/nstime.h"
#include "ns3/tcp-congestion-ops.h"

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief How the congestion window of CUBIC grows from one loss to the next, and shrinks at it.
 *
 * A window of 10 segments that has lost one shrinks to 7. With round trips of 10 ms it grows by
 * half a segment each, as Reno's would (section 4.3); with long ones it is back at 10 after 2 s,
 * first quickly, then slowly, and then grows ever faster (section 4.2).
 *
 * Source: RFC 9438; section 5.8 for pauses.
 */
class CubicWindow
{
  public:
    /// @param window [segments] as it is now @param acked segments that have just been acknowledged
    /// @param at when @return [segments] the window from then on
    uint32_t Grow(uint32_t window, uint32_t acked, Time roundTrip, Time at);

    /// @param window [segments] at a loss @return [segments] the window after it
    uint32_t Shrink(uint32_t window);

    void HandleAcknowledged(Time at); //!< notes the time; call it in slow start, too
    void HandlePauseEnd(Time at);     //!< takes a pause out of the window's age

  private:
    /// @return [segments] the window that the cubic function has reached.
    double GetTarget(Time roundTrip, Time at) const;

    double m_window{0};  //!< [segments] the congestion window, with its fraction; 0: after a loss
    double m_largest{0}; //!< [segments] window at the last loss: W_max
    double m_reno{0};    //!< [segments] window that Reno would have: W_est
    double m_plateau{0}; //!< [s] from m_began until m_largest is reached: K
    Time m_began;        //!< start of congestion avoidance, moved on by each pause
    Time m_lastAcked;    //!< when segments were last acknowledged
};

/**
 * @ingroup iot-ledger
 * @brief CUBIC congestion control as in Linux, also for small windows and for senders that pause.
 *
 * ns-3's TcpCubic (3.37) lacks the Reno-friendly region, to which all windows of a few segments
 * belong. After a pause it lets the window grow as if the sender had sent all the time.
 *
 * Slow start ends before it loses anything, when the queues on the way fill (HyStart).
 *
 * Source: RFC 9438; section 5.8 for pauses. Linux, tcp_cubic.c, for HyStart.
 */
class LinuxCubic : public TcpCongestionOps
{
  public:
    static constexpr uint32_t HYSTART_WINDOW = 16; //!< [segments] hystart_low_window
    static constexpr uint32_t HYSTART_SAMPLES = 8; //!< of a round trip: HYSTART_MIN_SAMPLES

    /// @return how much longer than the shortest round trip another one is on a path that is full
    /// (HYSTART_DELAY_THRESH).
    static Time GetDelayThreshold(Time shortest);

    static TypeId GetTypeId();

    std::string GetName() const override;
    void IncreaseWindow(Ptr<TcpSocketState> state, uint32_t segmentsAcked) override;
    uint32_t GetSsThresh(Ptr<const TcpSocketState> state, uint32_t bytesInFlight) override;
    void CwndEvent(Ptr<TcpSocketState> state, TcpSocketState::TcpCAEvent_t event) override;
    Ptr<TcpCongestionOps> Fork() override;

  private:
    /// @return whether round trips or trains of acknowledgements have become so long that the path
    /// is full (Linux, hystart_update).
    bool HasFilledPath(const TcpSocketState& state);

    CubicWindow m_window;

    // Of HyStart. A round ends when what was sent at its begin is acknowledged.
    SequenceNumber32 m_roundEnd;
    Time m_roundBegan;
    Time m_trainEnd;              //!< last of the acknowledgements that follow each other closely
    Time m_roundShortest;         //!< round trip of the first ones
    uint32_t m_roundSamples{0};   //!< how many of them are known
    Time m_shortest{Time::Max()}; //!< round trip of the connection
};

} // namespace iotledger
} // namespace ns3

#endif /* LINUX_CUBIC_H */
