/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "message-clock.h"

#include "ns3/assert.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return a hash that identifies @p message by its size and its first 16 bytes, where MTP and SSCP
/// say what a message is part of.
uint64_t
Digest(const SharedBytes& message)
{
    constexpr uint64_t SPREAD = 0x9e3779b97f4a7c15; // 2^64 divided by the golden ratio
    const uint64_t size = message.GetSize();
    uint64_t digest = size;
    const auto add = [&digest](uint64_t part) { digest = (digest ^ digest >> 32) * SPREAD + part; };
    if (size >= 8)
    {
        add(message.GetInteger<uint64_t>(0));
        add(message.GetInteger<uint64_t>(std::min<uint64_t>(size, 16) - 8));
        return digest;
    }
    for (uint64_t i = 0; i < size; ++i)
    {
        add(message[i]);
    }
    return digest;
}

} // namespace

MessageClock::MessageClock(uint32_t devices)
    : m_up(devices),
      m_down(devices)
{
}

void
MessageClock::LeaveDevice(uint32_t device, const SharedBytes& message, Time left)
{
    Add(m_up[device - 1], message, left);
}

void
MessageClock::LeaveBroker(uint32_t device, const SharedBytes& message, Time left)
{
    Add(m_down[device - 1], message, left);
}

MessageHop
MessageClock::ComeToBroker(uint32_t device, const SharedBytes& message, Time came)
{
    return Match(m_up[device - 1], message, came);
}

MessageHop
MessageClock::ComeToDevice(uint32_t device, const SharedBytes& message, Time came)
{
    return Match(m_down[device - 1], message, came);
}

void
MessageClock::Add(Queue& queue, const SharedBytes& message, const Time& left)
{
    Departure& last = queue.oldest.left < 0 ? queue.oldest : queue.later.Edit().emplace_back();
    last = {Digest(message), left.GetTimeStep()};
}

MessageHop
MessageClock::Match(Queue& queue, const SharedBytes& message, Time came)
{
    const auto isIt = [digest = Digest(message)](const Departure& departure) {
        return departure.left >= 0 && departure.digest == digest;
    };
    if (!isIt(queue.oldest) && std::none_of(queue.later->begin(), queue.later->end(), isIt))
    {
        return {came, came};
    }
    Departure taken;
    while (!isIt(taken))
    {
        taken = std::exchange(queue.oldest, {});
        if (queue.later.IsEdited() && !queue.later->empty())
        {
            queue.oldest = queue.later->front();
            queue.later.Edit().pop_front();
        }
    }
    return {TimeStep(taken.left), came};
}

void
MessageInbox::Add(const SharedBytes& message, MessageHop hop)
{
    m_waiting.push_back({message, hop});
}

MessageHop
MessageInbox::Take(const SharedBytes& message)
{
    const auto found =
        std::find_if(m_waiting.begin(), m_waiting.end(), [&message](const Arrival& arrival) {
            return arrival.message == message;
        });
    NS_ASSERT_MSG(found != m_waiting.end(), "a message is handled that has not come");
    const MessageHop hop = found->hop;
    m_waiting.erase(found);
    return hop;
}

} // namespace iotledger
} // namespace ns3
