/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FILE_DESCRIPTOR_H
#define FILE_DESCRIPTOR_H

#include "real-wait.h"

#include <cerrno>
#include <fcntl.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace ns3
{
namespace iotledger
{

/// Owns a file descriptor of the machine that simulates. Programs that this process starts do not
/// inherit it. Internal.
class FileDescriptor
{
  public:
    FileDescriptor() = default;

    /// @param number what a system call has returned @param what it was to make, for the error
    /// @throws ProgramError if it has failed
    FileDescriptor(int number, const std::string& what)
        : m_number(number)
    {
        if (number < 0)
        {
            const auto reason = std::generic_category().message(errno);
            throw ProgramError("cannot get " + what + ": " + reason);
        }
        fcntl(number, F_SETFD, FD_CLOEXEC);
    }

    FileDescriptor(FileDescriptor&& other) noexcept
        : m_number(std::exchange(other.m_number, -1))
    {
    }

    FileDescriptor& operator=(FileDescriptor&& other) noexcept
    {
        std::swap(m_number, other.m_number);
        return *this;
    }

    ~FileDescriptor()
    {
        if (m_number >= 0)
        {
            close(m_number);
        }
    }

    int Get() const //!< @return negative: it has none
    {
        return m_number;
    }

  private:
    int m_number{-1};
};

} // namespace iotledger
} // namespace ns3

#endif /* FILE_DESCRIPTOR_H */
