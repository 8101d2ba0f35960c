/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SENDING_PERIOD_H
#define SENDING_PERIOD_H

#include "ns3/nstime.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief When the nodes of one section may begin to send, and whether they have finished.
 *
 * Whatever lies on the path of their messages holds the start until it is ready: bridges, gateways
 * and the ledger. A start time from the scenario replaces all holds.
 */
class SendingPeriod
{
  public:
    using Callback = std::function<void()>;

    /// @param start from the beginning of the run; nothing: when the path is ready
    explicit SendingPeriod(std::optional<Time> start);

    /// Delays the start. Call it before the run. @return ends the hold; further calls do nothing
    /// @param awaited such as "the bridge of broker1 to connect"
    Callback Hold(std::string awaited);

    void WhenReady(Callback start); //!< calls @p start once, at once if nothing holds it
    std::string GetAwaited() const; //!< @return in words, what @p start waits for; empty: nothing

    void End(); //!< the section sends no more
    bool HasEnded() const;
    void WhenEnded(Callback ended); //!< adds a function that End calls

  private:
    void StartIfReady();

    bool m_hasStartTime{false};
    std::vector<std::string> m_holds; //!< those that have ended are empty
    std::size_t m_firstHold{0};       //!< that has not ended
    Callback m_start;
    std::vector<Callback> m_ended;
    bool m_hasEnded{false};
};

} // namespace iotledger
} // namespace ns3

#endif // SENDING_PERIOD_H
