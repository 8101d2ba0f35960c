/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FLOW_WINDOW_H
#define FLOW_WINDOW_H

#include "ns3/linux-cubic.h"
#include "ns3/round-trip-estimate.h"
#include "ns3/slow-start.h"

#include <cstdint>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The congestion window of a FlowChannel. Internal.
 *
 * When the first acknowledgment of a flight arrives, the channel sends all that the whole flight
 * makes room for. This class then goes through the flight's acknowledgments one by one, with the
 * rules of packet level, and so knows how much that is, and when TCP would have sent it.
 *
 * Times are in steps of Time, and amounts in segments.
 */
class FlowWindow
{
  public:
    /// The acknowledgments of a flight, which are evenly spaced.
    struct Acks
    {
        uint32_t segments;
        int64_t firstSent;
        int64_t lastSent;
        int64_t first; //!< when it arrives
        int64_t last;
        bool waitsForOwnLink; //!< see LinuxTcpSocket::WaitsForOwnLink
    };

    /// The sender, as acknowledgments let it go on.
    struct Sender
    {
        uint32_t flying;
        uint64_t waiting;
        uint64_t buffer;  //!< the most that its buffer and the peer's can have in flight
        int64_t shortest; //!< round trip
        int64_t minRto;
        RoundTripEstimate& roundTrip;
    };

    explicit FlowWindow(uint32_t initial);

    uint32_t GetSize() const;
    bool IsSlowStart() const;

    void HandleAcks(const Acks& acks, Sender& sender);

    /// @param flying with the segments just sent @return when TCP would have sent the last of them
    int64_t HandleSent(int64_t now, uint32_t flying);

    void HandlePauseEnd(int64_t now, int64_t timeout); //!< nothing is in flight
    void HandleLoss();
    void HandleTimeout();

  private:
    void BeginAck(int64_t at, int64_t roundTrip, Sender& sender);
    void NoteUse(uint32_t flying);

    CubicWindow m_cubic;
    HyStart m_hyStart;
    WindowUse m_use;
    SequenceNumber32 m_acked;
    uint32_t m_initial;
    uint32_t m_size;
    uint32_t m_threshold{UINT32_MAX}; //!< of slow start
    int64_t m_lastSent{0};
    int64_t m_lastAck{0};  //!< one acknowledgment may be for several flights
    bool m_mayGrow{false}; //!< at that one
};

} // namespace iotledger
} // namespace ns3

#endif // FLOW_WINDOW_H
