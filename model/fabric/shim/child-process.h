/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHILD_PROCESS_H
#define CHILD_PROCESS_H

#include "file-descriptor.h"

#include <ctime>
#include <map>
#include <optional>
#include <string>
#include <sys/types.h>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// What to start as a ChildProcess. Internal.
struct ProgramCommand
{
    std::vector<std::string> arguments;               //!< the first is a path, or is found on PATH
    std::string folder;                               //!< its current one
    std::map<std::string, std::string> environment{}; //!< in addition to that of this process
    int input{-1}; //!< descriptor that becomes its standard input; negative: none
};

/// What real processes print, in a temporary file without a name. Internal.
class ProgramLog
{
  public:
    ProgramLog(); //!< @throws ProgramError

    int GetDescriptor() const;
    bool IsEmpty() const;
    off_t GetSize() const; //!< [B]

    /// @return the last 100 lines, within 16 KB, in ASCII @param from [B] nothing before it counts
    std::string GetTail(off_t from = 0) const;

    void Write(const std::string& path) const; //!< @throws std::runtime_error

    /// @return what follows the first @p words in their line, up to 1 KB; none if it lacks them
    std::optional<std::string> FindAfter(const std::string& words) const;

  private:
    FileDescriptor m_file;
};

/**
 * @brief A real process, with all processes that it starts. None outlives this object. Internal.
 *
 * They form a process group. Its leader is a shell that reads from a pipe of this process and kills
 * the group when the pipe closes, so they also end if this process is killed.
 *
 * Left out: a process that leaves the group, as a daemon does.
 */
class ChildProcess
{
  public:
    /// @param log gets its standard output and error @throws ProgramError if it cannot be started
    ChildProcess(const ProgramCommand& command, const ProgramLog& log);
    ~ChildProcess();

    ChildProcess(const ChildProcess&) = delete;
    ChildProcess& operator=(const ChildProcess&) = delete;

    void Interrupt() const; //!< sends it SIGINT, unless GetEnd has found its end

    /// @return how it has ended, such as "exit code 1"; empty while it runs
    std::string GetEnd();
    bool HasSucceeded() const; //!< whether GetEnd has found exit code 0

    /// @return [s] CPU time of the processes that were in the group at the first call; none if the
    /// system does not tell
    std::optional<double> GetCpuSeconds();

  private:
    void Kill() const;

    FileDescriptor m_pipe; //!< to the leader
    pid_t m_leader{0};
    pid_t m_child{0};
    std::optional<int> m_status;                          //!< of waitpid; none while it runs
    std::optional<std::map<clockid_t, double>> m_cpuTime; //!< [s] as last read, by CPU clock
};

} // namespace iotledger
} // namespace ns3

#endif /* CHILD_PROCESS_H */
