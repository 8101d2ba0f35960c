/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RUN_STATISTICS_H
#define RUN_STATISTICS_H

#include "ns3/diagnostic-code.h"
#include "ns3/scenario-error.h"

#include <cstdint>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// What a run tells of itself beside its result files. @ingroup iot-ledger
struct RunStatistics
{
    uint64_t events{0};         //!< executed by the simulator
    double simulatedSeconds{0}; //!< [s] simulated time at the end
    std::vector<std::pair<std::string, std::string>> profileDigests; //!< name, SHA-256
    std::vector<std::string> warnings; //!< a line for each of the diagnostics
    std::vector<Diagnostic> diagnostics{}; //!< warnings, such as of what was to happen and did not
};

/// A run that came to no result, though its scenario is sound; what() says why.
/// @ingroup iot-ledger
class RunError : public std::runtime_error
{
  public:
    using std::runtime_error::runtime_error;

    /// @param text says why in its first line; further lines are the output of a real program
    RunError(DiagnosticCode code, const std::string& text)
        : std::runtime_error(text),
          m_code(code)
    {
    }

    Diagnostic GetDiagnostic() const //!< @return why the run failed
    {
        const std::string text = what();
        return Diagnostic::Because(m_code, {}, "", text.substr(0, text.find('\n')));
    }

    std::string GetLog() const //!< @return the last output of the program that failed, if any
    {
        const std::string text = what();
        const auto end = text.find('\n');
        return end == std::string::npos ? "" : text.substr(end + 1);
    }

  private:
    DiagnosticCode m_code{DiagnosticCode::OTHER};
};

} // namespace iotledger
} // namespace ns3

#endif /* RUN_STATISTICS_H */
