/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PARTITION_EXCHANGE_H
#define PARTITION_EXCHANGE_H

#include "ns3/nstime.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <cstring>
#include <functional>
#include <string>
#include <type_traits>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Remote events between the partitions of a run, each of which a process of its own
 * simulates.
 *
 * A remote event arrives one lookahead after it was posted. So a partition can simulate up to a
 * lookahead without hearing from the others. In between it collects its batches and delivers
 * theirs. Remote events arrive in the order of time, sender and number, however fast the processes
 * are.
 *
 *     const auto tell = exchange.AddKind<uint32_t>([](uint32_t from, uint32_t n, const auto&) {});
 *     tell(2, 17, {}); // partition 2 reads 17
 */
class PartitionExchange
{
  public:
    using Payloads = std::vector<SharedBytes>;

    /// Posts an event to a partition, or reads one from it.
    template <typename RemoteEvent>
    using Handler = std::function<void(uint32_t partition, const RemoteEvent&, const Payloads&)>;

    /// @param count of partitions @param lookahead greater than zero
    PartitionExchange(uint32_t count, Time lookahead);

    uint32_t GetCount() const; //!< of partitions
    Time GetLookahead() const;

    /// Adds a kind of events. All partitions add the same kinds in the same order, and run the
    /// same program: an event travels as it lies in memory. @return what posts one
    template <typename RemoteEvent>
    Handler<RemoteEvent> AddKind(Handler<RemoteEvent> read)
    {
        static_assert(std::is_trivially_copyable_v<RemoteEvent>);
        const auto kind = static_cast<uint32_t>(m_kinds.size());
        m_kinds.push_back({sizeof(RemoteEvent),
                           [read](uint32_t from, const uint8_t* bytes, const Payloads& payloads) {
                               RemoteEvent event{};
                               std::memcpy(&event, bytes, sizeof(RemoteEvent));
                               read(from, event, payloads);
                           }});
        return [this, kind](uint32_t to, const RemoteEvent& event, const Payloads& payloads) {
            Post(to, kind, &event, payloads);
        };
    }

    /// @return when the first event that is not collected arrives; Time::Max() if there is none.
    Time GetFirstArrival() const;

    std::vector<std::string> Collect(); //!< @return the batches, by receiver; new ones are begun

    /// Has the events of a batch read when they arrive. Deliver the batches in the order of their
    /// senders, at the latest when the first event arrives.
    void Deliver(uint32_t from, const SharedBytes& batch);

  private:
    struct Kind
    {
        std::size_t size; //!< [B] of an event
        std::function<void(uint32_t from, const uint8_t* event, const Payloads&)> read;
    };

    void Post(uint32_t to, uint32_t kind, const void* event, const Payloads& payloads);

    Time m_lookahead;
    Time m_firstArrival{Time::Max()};
    std::vector<Kind> m_kinds;
    std::vector<std::string> m_batches;
};

} // namespace iotledger
} // namespace ns3

#endif // PARTITION_EXCHANGE_H
