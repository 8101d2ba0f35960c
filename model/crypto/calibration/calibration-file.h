/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CALIBRATION_FILE_H
#define CALIBRATION_FILE_H

#include "calibration-samples.h"

#include "ns3/crypto-calibration.h"
#include "ns3/library-component.h"

#include <functional>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Writes a profile of this machine, in the format of CryptoProfile. Internal.
class CalibrationFile
{
  public:
    /// @param name of the profile @param tolerance drift above which a row says so
    CalibrationFile(const std::string& name, double tolerance);

    /// @param library of the operation, where it may not be that of the profile; otherwise empty
    void BeginOperation(std::string_view name, const std::string& library);

    /// Adds what the operation just begun costs, or costs at one key size.
    void AddCost(const CalibrationSamples& samples);
    void AddCost(uint32_t bits, const CalibrationSamples& samples);

    /// Adds the estimated cost at a key size. @param getCost [ns] at a quantile
    void AddEstimate(uint32_t bits,
                     const std::function<double(double)>& getCost,
                     const std::string& source);

    /// Adds what it costs by bytes: @p samples for each size in @p bytes.
    void AddLine(const std::vector<uint64_t>& bytes,
                 const std::vector<CalibrationSamples>& samples);

    std::string ToString() const;

    /// @return the text of another @p profile, with the operations of this one added or in place of
    /// its own; empty if its quantiles or its layout are not those of this one.
    std::string Extend(const std::string& profile) const;

  private:
    void WriteCost(const std::string& indent, const CalibrationSamples& samples);
    void WriteSpread(const std::string& indent,
                     const std::vector<double>& sortedFactors,
                     std::size_t samples,
                     double drift);
    void WriteList(const std::vector<double>& numbers);

    std::ostringstream m_text;
    double m_tolerance;
    std::string m_library; //!< of the operation just begun
};

/// Calls Calibrate.
inline constexpr ComponentFunction<decltype(Calibrate)> CALIBRATE{"tools", "CALIBRATE"};

} // namespace iotledger
} // namespace ns3

#endif /* CALIBRATION_FILE_H */
