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
 * lookahead without hearing from the others. In between it hands over its batches and delivers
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

    /**
     * Adds a kind of events. All partitions add the same kinds in the same order, and run the same
     * program: an event travels as it lies in memory.
     *
     * @param prefetch sees most events shortly before they arrive, without their payloads. It must
     *        not change the simulation
     * @return what posts one
     */
    template <typename RemoteEvent>
    Handler<RemoteEvent> AddKind(Handler<RemoteEvent> read, Handler<RemoteEvent> prefetch = {})
    {
        static_assert(std::is_trivially_copyable_v<RemoteEvent>);
        const auto kind = static_cast<uint32_t>(m_kinds.size());
        m_kinds.push_back({sizeof(RemoteEvent), FromBytes(read), FromBytes(prefetch)});
        return [this, kind](uint32_t to, const RemoteEvent& event, const Payloads& payloads) {
            Post(to, kind, &event, payloads);
        };
    }

    /// @return when the first event of the batches arrives; Time::Max() if there is none.
    Time GetFirstArrival() const;

    const std::vector<std::string>& GetBatches() const; //!< @return them by receiver
    void ClearBatches();

    /// Has the events of a batch read when they arrive. Deliver the batches in the order of their
    /// senders, at the latest when the first event arrives.
    void Deliver(uint32_t from, const SharedBytes& batch);

  private:
    using Reader = std::function<void(uint32_t from, const uint8_t* event, const Payloads&)>;

    struct Kind
    {
        std::size_t size; //!< [B] of an event
        Reader read;
        Reader prefetch; //!< may be null
    };

    template <typename RemoteEvent>
    static Reader FromBytes(const Handler<RemoteEvent>& handler)
    {
        const auto read = [handler](uint32_t from, const uint8_t* bytes, const Payloads& payloads) {
            RemoteEvent event{};
            std::memcpy(&event, bytes, sizeof(RemoteEvent));
            handler(from, event, payloads);
        };
        return handler ? Reader(read) : nullptr;
    }

    void Post(uint32_t to, uint32_t kind, const void* event, const Payloads& payloads);
    void Read(uint32_t from, const SharedBytes& events); //!< the first of them

    Time m_lookahead;
    int64_t m_firstArrival{INT64_MAX}; //!< in steps of Time
    std::vector<Kind> m_kinds;
    std::vector<std::string> m_batches;
    Payloads m_payloads; //!< of the event that is being read
};

} // namespace iotledger
} // namespace ns3

#endif // PARTITION_EXCHANGE_H
