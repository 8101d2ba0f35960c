/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef REAL_WAIT_H
#define REAL_WAIT_H

#include <chrono>
#include <functional>
#include <stdexcept>
#include <string>

namespace ns3
{
namespace iotledger
{

/// A real program did not do what it has to. what() goes on from the program's name, as in "has
/// closed its connection". Internal.
class ProgramError : public std::runtime_error
{
  public:
    using std::runtime_error::runtime_error;
};

/// A real program has ended, or has closed its connection. Internal.
class ProgramEnded : public ProgramError
{
  public:
    using ProgramError::ProgramError;
};

/**
 * @brief A wait by the real clock, while simulated time stands still. Internal.
 *
 * Whoever waits does so in steps, and calls Check after each one that brought nothing.
 */
class RealWait
{
  public:
    static constexpr std::chrono::milliseconds STEP{20};

    /// @param limit [s] @param late what the error says when the limit has passed
    /// @param watch throws a ProgramError if waiting has become pointless
    RealWait(double limit, std::string late, std::function<void()> watch)
        : m_limit(limit),
          m_late(std::move(late)),
          m_watch(std::move(watch))
    {
    }

    void Check() const //!< @throws ProgramError
    {
        m_watch();
        if (IsOver())
        {
            throw ProgramError(m_late);
        }
    }

    bool IsOver() const
    {
        return GetSeconds() > m_limit;
    }

    double GetSeconds() const //!< [s] since the wait began
    {
        return std::chrono::duration<double>(std::chrono::steady_clock::now() - m_begin).count();
    }

  private:
    std::chrono::steady_clock::time_point m_begin{std::chrono::steady_clock::now()};
    double m_limit; //!< [s]
    std::string m_late;
    std::function<void()> m_watch;
};

} // namespace iotledger
} // namespace ns3

#endif /* REAL_WAIT_H */
