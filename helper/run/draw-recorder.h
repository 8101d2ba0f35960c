/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DRAW_RECORDER_H
#define DRAW_RECORDER_H

#include "ns3/nstime.h"
#include "ns3/result-row.h"

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace ns3
{

class Object;

namespace iotledger
{

class NetworkDescription;

/// A row of draws.csv. Internal.
struct DrawRow
{
    static const ResultTable& Describe(); //!< in run-keys.cc

    uint64_t run{0};
    std::string_view node;
    TimeCell time;
    std::string_view kind;
};

/**
 * @brief Makes draws.csv: the random draws that cause the operations of bursts, programs and
 * plug-ins. The operations that follow one draw are one independent trial.
 *
 * A wait counts as drawn if no other wait of its node has the same length. Waits that vary little
 * move their node's phase by a random walk, so only every n-th of them is a row: after n waits,
 * the phase has a standard deviation of half a cycle, and is within 2 % of uniform (the wrapped
 * normal distribution).
 *
 * Periodic and Poisson arrivals need no rows: nodes.csv has their pattern. Internal.
 */
class DrawRecorder
{
  public:
    /// Records the bursts of an ArrivalSchedule, or the gaps that its plug-in gives.
    void WatchArrivals(Object& schedule, const std::string& node);

    /// Records the sleeps of a DeviceNode. If its program does not sleep repeatedly, it acts on
    /// messages, and the waits for these take their place. @param client its MqttClient
    void WatchProgram(Object& device, Object& client, const std::string& node);

    /// Adds a sleep that begins now, unless the node runs no program.
    void AddSleep(const std::string& node, Time length);

    /// Writes nothing if no node was watched. @throws as CsvTable::Write
    void Write(const std::string& folder, uint64_t run, const NetworkDescription& nodes) const;

    /// A time for which a node waits.
    struct Wait
    {
        Time begin;
        Time length;
    };

  private:
    struct Sender
    {
        std::string node;
        std::vector<Time> bursts{};   //!< when each was drawn
        std::vector<Wait> sleeps{};   //!< or the gaps of a plug-in
        std::vector<Wait> messages{}; //!< the waits for them, until it has slept twice
    };

    std::deque<Sender> m_senders;                        //!< each stays in its place
    std::unordered_map<std::string, Sender*> m_programs; //!< by node; never iterated
};

} // namespace iotledger
} // namespace ns3

#endif // DRAW_RECORDER_H
