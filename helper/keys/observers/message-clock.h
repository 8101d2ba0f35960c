/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MESSAGE_CLOCK_H
#define MESSAGE_CLOCK_H

#include "ns3/key-operation.h"
#include "ns3/nstime.h"
#include "ns3/seldom.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <list>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Finds out, for an observer, how long messages between devices and a broker were under way.
 *
 * It keeps the times at which messages left, in a queue per device and direction. Connections keep
 * messages in order. So when a message comes, those that left before it and have not come were lost
 * with a broken connection. A message of unknown departure counts as having left when it came.
 */
class MessageClock
{
  public:
    /// @param devices how many there are, numbered from 1
    explicit MessageClock(uint32_t devices);

    /// Notes that @p device has handed @p message for the broker to its connection at @p left.
    void LeaveDevice(uint32_t device, const SharedBytes& message, Time left);

    /// Notes that the broker has handed @p message for @p device to its connection at @p left.
    void LeaveBroker(uint32_t device, const SharedBytes& message, Time left);

    /// @return the way of a message of @p device, which came to the broker at @p came.
    MessageHop ComeToBroker(uint32_t device, const SharedBytes& message, Time came);

    /// @return the way of a message to @p device, which came there at @p came.
    MessageHop ComeToDevice(uint32_t device, const SharedBytes& message, Time came);

  private:
    struct Departure
    {
        uint64_t digest{0}; //!< of the message
        int64_t left{-1};   //!< [steps of Time] negative: there is no departure
    };

    /// Most have one departure at a time, which needs no memory of its own.
    struct Queue
    {
        Departure oldest;
        Seldom<std::list<Departure>> later;
    };

    static void Add(Queue& queue, const SharedBytes& message, const Time& left);

    static MessageHop Match(Queue& queue, const SharedBytes& message, Time came);

    std::vector<Queue> m_up;   //!< by device - 1
    std::vector<Queue> m_down; //!< by device - 1
};

/**
 * @ingroup iot-ledger
 * @brief Tells an observer by which way the message came that a device handles now.
 *
 * A device does not handle every message as it comes, nor all in their order: see DeviceScheduling.
 */
class MessageInbox
{
  public:
    /// Notes that @p message has come by @p hop.
    void Add(const SharedBytes& message, MessageHop hop);

    /// Forgets @p message, which has come and is handled now. @return its way
    MessageHop Take(const SharedBytes& message);

  private:
    struct Arrival
    {
        SharedBytes message;
        MessageHop hop;
    };

    std::vector<Arrival> m_waiting; //!< oldest first
};

} // namespace iotledger
} // namespace ns3

#endif /* MESSAGE_CLOCK_H */
