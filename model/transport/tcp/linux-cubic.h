/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LINUX_CUBIC_H
#define LINUX_CUBIC_H

#include "ns3/nstime.h"
#include "ns3/slow-start.h"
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
 * Before the first loss it grows by at least 5 % in each round trip.
 *
 * Source: RFC 9438; section 5.8 for pauses. Linux, bictcp_update, for the 5 %.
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
    bool m_hasLost{false};
};

/**
 * @ingroup iot-ledger
 * @brief CUBIC congestion control as in Linux, also for small windows and for senders that pause.
 *
 * ns-3's TcpCubic (3.37) lacks the Reno-friendly region, to which all windows of a few segments
 * belong. After a pause it lets the window grow as if the sender had sent all the time.
 *
 * HyStart ends slow start.
 *
 * Source: RFC 9438; section 5.8 for pauses.
 */
class LinuxCubic : public TcpCongestionOps
{
  public:
    static constexpr uint32_t HYSTART_WINDOW = HyStart::LOW_WINDOW;
    static constexpr uint32_t HYSTART_SAMPLES = HyStart::SAMPLES;

    static Time GetDelayThreshold(Time shortest); //!< as HyStart has it

    static TypeId GetTypeId();

    std::string GetName() const override;
    void IncreaseWindow(Ptr<TcpSocketState> state, uint32_t segmentsAcked) override;
    uint32_t GetSsThresh(Ptr<const TcpSocketState> state, uint32_t bytesInFlight) override;
    void CwndEvent(Ptr<TcpSocketState> state, TcpSocketState::TcpCAEvent_t event) override;
    void CongestionStateSet(Ptr<TcpSocketState> state,
                            TcpSocketState::TcpCongState_t next) override;
    Ptr<TcpCongestionOps> Fork() override;

  private:
    CubicWindow m_window;
    HyStart m_hyStart;
    SequenceNumber32 m_acked;     //!< as far as HyStart knows
    Time m_shortest{Time::Max()}; //!< round trip of the connection
};

} // namespace iotledger
} // namespace ns3

#endif /* LINUX_CUBIC_H */
