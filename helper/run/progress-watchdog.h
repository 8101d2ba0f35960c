/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PROGRESS_WATCHDOG_H
#define PROGRESS_WATCHDOG_H

#include "ns3/silence-timer.h"

#include <functional>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Calls back whenever nothing has happened for some time, until it is stopped.
 */
class ProgressWatchdog
{
  public:
    /// @param patience for how long nothing may happen before @p stalled is called
    void Start(Time patience, std::function<void()> stalled);

    void ReportProgress(); //!< starts the patience anew

    void Stop();

    /// Has @p progressed called at each ReportProgress, and at Start.
    void SetProgressCallback(std::function<void()> progressed);

  private:
    Time m_progress; //!< when something last happened
    SilenceTimer m_timer;
    std::function<void()> m_progressed; //!< may be null
};

} // namespace iotledger
} // namespace ns3

#endif /* PROGRESS_WATCHDOG_H */
