/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MISSED_EVENTS_H
#define MISSED_EVENTS_H

#include "ns3/event-log.h"
#include "ns3/nstime.h"
#include "ns3/scenario-error.h"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Records in events.csv, and in the run's warnings, what a run gave up waiting for, and
 * which faults it ended before.
 */
class MissedEvents
{
  public:
    explicit MissedEvents(EventLog& events);

    /// Ends the simulation after @p limit, the scenario's `timeLimit`. Call it before it runs.
    /// @param getAwaited returns in words what the run waits for
    void Start(Time limit, std::function<std::string()> getAwaited);

    /// Records that the run goes on without something.
    /// @param awaited such as "device3 to connect" @param key of the scenario that has the @p limit
    void RecordTimeout(const std::string& awaited, const std::string& key, Time limit);

    /// Records that the run goes on without @p node. @param why such as "the broker refuses it"
    void RecordRefused(const std::string& node, const std::string& why);

    /// Records a fault that was to happen at a time after the end of the run.
    /// @param node that it was to happen to @param type such as crash
    void RecordMissed(const std::string& node, const std::string& type, Time at);

    /// Records a fault that has no effect. @param warning says where it is written, and why
    void RecordIdle(const std::string& node, const std::string& type, const Diagnostic& warning);

    /// Does the same with a warning that has no fields.
    void RecordIdle(const std::string& node, const std::string& type, const std::string& warning);

    /// @return one warning of what the run gave up waiting for, and one for each missed fault.
    std::vector<Diagnostic> GetDiagnostics() const;

    std::vector<std::string> GetWarnings() const; //!< @return a line for each of them

  private:
    void RecordGivenUp(const std::string& node, const std::string& text);

    EventLog& m_events;
    std::string m_first;
    uint32_t m_count{0};
    std::vector<Diagnostic> m_missed;
};

} // namespace iotledger
} // namespace ns3

#endif /* RUN_DEADLINES_H */
