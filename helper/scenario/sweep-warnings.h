/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SWEEP_WARNINGS_H
#define SWEEP_WARNINGS_H

#include "ns3/scenario-value.h"

#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Chooses the warnings of a sweep from those of its points.
 *
 * A key that has an effect at some points is no mistake, so most warnings count only if every point
 * has them. One point is enough for a warning whose code says that the results are doubtful.
 */
class SweepWarnings
{
  public:
    /// @param axes where each key that has several values is written in the sweep
    explicit SweepWarnings(std::map<std::string, ScenarioLocation> axes);

    void AddPoint(const std::vector<Diagnostic>& warnings);

    /// @return the warnings of all points, then the doubts about some, and the swept keys that have
    /// no effect at some. A warning has no value if its points differ in that.
    std::vector<Diagnostic> Get() const;

  private:
    /// A warning, as the first point that has it gives it.
    struct Seen
    {
        Diagnostic warning;
        std::size_t points{0};    //!< how many have it
        std::size_t lastPoint{0}; //!< that has it, counted from 1
    };

    /// Code, file, line, key, reason and value of an expectation.
    using Identity =
        std::tuple<DiagnosticCode, std::string, int, std::string, std::string, std::string>;

    /// @return the warnings, where one of a swept key, or a map of them, without effect names the
    /// axis.
    std::vector<Diagnostic> NameAxes(const std::vector<Diagnostic>& warnings) const;

    std::map<std::string, ScenarioLocation> m_axes;
    std::size_t m_points{0};
    std::vector<Seen> m_seen;
    std::map<Identity, std::size_t> m_indices; //!< in m_seen
};

/// Values of a list that may be one number with commas between its thousands, as in `1,056 bits`.
/// @ingroup iot-ledger
struct GroupedNumber
{
    std::size_t first{0};       //!< the position of its first group in the list
    std::string text;           //!< its groups, with commas and the unit
    std::string hint;           //!< what to write instead
    bool hasLeadingZero{false}; //!< in a later group, which is then hardly a value of its own
    bool followsUnit{false};    //!< the value before it has a unit
    bool isSizeInWords{false};  //!< its unit is one such as bits or bytes, not B or KB
};

/// @return the grouped numbers of a list. The end of `10,50,100KB` is none. @ingroup iot-ledger
std::vector<GroupedNumber> FindGroupedNumbers(const std::vector<std::string>& values);

/**
 * @ingroup iot-ledger
 * Finds a list with two readings: numbers other than 0 that may share a neighbor's unit, as in
 * `10,50,100KB`, or that may be the thousands of one number, as in `16,384B` and `1,000`.
 *
 * @param key in full, whose values these are
 * @return an error with the corrected list; nothing if it has one reading, or the key is secret
 */
std::optional<Diagnostic> FindMissingUnit(const std::string& key,
                                          const std::vector<std::string>& values,
                                          const ScenarioLocation& location);

/// @return the warnings about the axes of a `sweep:` as such, whatever their points are.
/// @ingroup iot-ledger
std::vector<Diagnostic> ReviewAxes(const ScenarioValue& sweep);

} // namespace iotledger
} // namespace ns3

#endif // SWEEP_WARNINGS_H
