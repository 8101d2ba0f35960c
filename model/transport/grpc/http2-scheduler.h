/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef HTTP2_SCHEDULER_H
#define HTTP2_SCHEDULER_H

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Decides which stream of an HTTP/2 connection sends the next DATA frame. Internal.
 *
 * This is fair queueing by bytes: the stream that has sent least since it joined goes first, and of
 * equal ones the one that has waited longest. So a large message does not hold up a small one.
 *
 * Source: nghttp2 v1.52, lib/nghttp2_stream.c (nghttp2_stream_reschedule), for equal weights.
 */
class Http2Scheduler
{
  public:
    void Add(int32_t stream); //!< queues a stream that has something to send, unless it is queued
    void Remove(int32_t stream); //!< does nothing if the stream is not queued

    /// @return the stream whose turn it is, which stays queued; none if no stream is queued
    std::optional<int32_t> Next();

    /// Queues @p stream, at a later place, after it has sent @p size bytes in its turn.
    void Charge(int32_t stream, std::size_t size);

  private:
    using Place = std::pair<uint64_t, uint64_t>; //!< virtual time [B], and number of arrival

    void Insert(int32_t stream, uint64_t time);

    std::map<Place, int32_t> m_queue;
    std::map<int32_t, Place> m_places; //!< by stream
    uint64_t m_time{0};                //!< virtual time of the latest turn [B]
    uint64_t m_arrivals{0};
};

} // namespace iotledger
} // namespace ns3

#endif /* HTTP2_SCHEDULER_H */
