/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MODULE_PROCESS_H
#define MODULE_PROCESS_H

#include "ns3/child-process.h"
#include "ns3/nstime.h"

#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The Node.js process of one Caliper worker, which runs caliper-worker.js and answers each
 * line with a line. It ends with this object, or with the process that has started it.
 */
class ModuleProcess
{
  public:
    /// @param timeout real time for each answer @throws ProgramError if it cannot be started
    explicit ModuleProcess(Time timeout);

    /// @param line without a line break @return the answer
    /// @throws ProgramError in one line, if the process has ended or hangs
    std::string Exchange(const std::string& line);

  private:
    std::string AwaitEnd(); //!< for up to 5 s @return how the process has ended; empty: it has not

    Time m_timeout;
    FileDescriptor m_socket;
    ProgramLog m_log; //!< what Node.js itself prints; the modules' output is part of the answers
    std::optional<ChildProcess> m_child;
    bool m_hasAnswered{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* MODULE_PROCESS_H */
