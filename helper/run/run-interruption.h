/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RUN_INTERRUPTION_H
#define RUN_INTERRUPTION_H

namespace ns3
{
namespace iotledger
{

/// Lets a part that waits for a real program learn that the run is to end, as after Ctrl-C in
/// Python. No event happens during such a wait, so Simulator::Stop would not reach it. Internal.
class RunInterruption
{
  public:
    /// @param check is called by the thread that simulates; null: nothing interrupts
    static void SetCheck(bool (*check)());

    static bool HasHappened();
};

} // namespace iotledger
} // namespace ns3

#endif /* RUN_INTERRUPTION_H */
