/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WIFI_TRANSCEIVER_H
#define WIFI_TRANSCEIVER_H

#include "ns3/address.h"
#include "ns3/nstime.h"
#include "ns3/resource-load.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>

namespace ns3
{

class WifiNetDevice;

namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief One of ns-3's Wi-Fi devices, with a queue of packets and counters of what became of them.
 *
 * The queue hands the MAC one packet at a time: the next when that is acknowledged or dropped.
 * A frame has only the size of its packet, as ns-3's Wi-Fi does not read the payload.
 */
class WifiTransceiver
{
  public:
    using Task = std::function<void()>;

    /// What it has sent since the run began.
    struct Counters
    {
        Time airtime;           //!< of all frames, also of management and control frames
        uint64_t packets{0};    //!< that were received
        uint64_t bytes{0};      //!< [B] of those packets
        uint64_t failures{0};   //!< attempts that got no ACK, or no CTS
        uint64_t retryDrops{0}; //!< packets whose last attempt failed
        uint64_t queueDrops{0}; //!< packets that found no room, or outlived their lifetime
    };

    /// Whom it tells what happens. None may be null.
    struct Listener
    {
        std::function<void(Time duration)> transmitting;   //!< any frame, from now on
        std::function<void(bool hasPackets)> queueChanged; //!< it was empty, or is so now
        std::function<void(const Address& sender)> received;
        std::function<void(const Address& to)> sending; //!< the MAC gets a packet now
    };

    /// @param device its node owns it
    WifiTransceiver(WifiNetDevice& device, Listener listener);
    WifiTransceiver(const WifiTransceiver&) = delete;
    WifiTransceiver& operator=(const WifiTransceiver&) = delete;

    /// Queues a packet, or drops it if the queue has @p limit packets.
    /// @param size of the IP packet [B] @param arrived is called by Deliver; may be null
    void Send(const Address& to, uint32_t size, Task arrived, uint32_t limit);

    void Deliver(); //!< the packet that is being sent has been received

    /// While it is off, it hears nothing, and nobody hears it. It loses the packets in its queue.
    void SetOn(bool isOn);

    /// Runs a task in an event of the device's own node, which goes on while a fault freezes
    /// others.
    void Schedule(const Time& delay, const Task& task) const;

    WifiNetDevice& GetDevice() const;
    const Counters& GetCounters() const;
    uint32_t CountWaiting() const; //!< @return the packets in the queue, with the one being sent
    Time GetWait() const;          //!< @return the age of the oldest of them; zero if none
    Time GetFrameTime() const;     //!< @return the air time of the last frame that it transmitted
    QueueTotals GetTotals() const; //!< @return of the packets that the MAC is done with

  private:
    struct Waiting
    {
        Address to;
        uint32_t size; //!< [B]
        Time since;
        Task arrived;
    };

    void WatchDevice();
    void SendFirst();          //!< hands the first packet to the MAC
    void Finish(uint64_t uid); //!< the MAC is done with a packet

    WifiNetDevice& m_device;
    Listener m_listener;
    std::deque<Waiting> m_queue;
    std::optional<uint64_t> m_sending; //!< uid of the packet that the MAC has
    bool m_isOn{true};
    Counters m_counters;
    Time m_frameTime;
    QueueTotals m_totals;
    Time m_finished; //!< when the MAC was done with the last packet
};

} // namespace iotledger
} // namespace ns3

#endif /* WIFI_TRANSCEIVER_H */
