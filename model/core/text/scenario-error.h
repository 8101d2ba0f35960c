/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_ERROR_H
#define SCENARIO_ERROR_H

#include <cstdint>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Where a value of a scenario was written. @ingroup iot-ledger
struct ScenarioLocation
{
    std::string file; //!< as the user named it, or what stands for it, such as --set
    int line{0};      //!< counted from 1; 0: the location has no lines

    std::string ToString() const; //!< @return FILE:LINE, or FILE alone

    bool operator==(const ScenarioLocation&) const = default;
};

enum class DiagnosticCode : uint8_t; // diagnostic-code.h lists the codes

/**
 * @ingroup iot-ledger
 * @brief An error or a warning. Programs read its fields; people read ToString.
 *
 * It has either an expectation, with the value that does not meet it, or a reason.
 */
struct Diagnostic
{
    DiagnosticCode code{};
    ScenarioLocation location;          //!< no file: it is about a run, not about a place
    std::string key;                    //!< dotted; empty: it is about no key
    std::string expected{};             //!< what should be there
    std::optional<std::string> value{}; //!< what is there; nothing if it is missing or secret
    std::string reason{};               //!< what is wrong, if no expectation says it
    std::string hint{};                 //!< what to do; may be empty
    uint32_t more{0};                   //!< further places that have the same warning
    bool isSecret{false};               //!< the value is withheld, as it may hold a password

    /// @return a diagnostic that gives a reason, and no expectation.
    static Diagnostic Because(DiagnosticCode code,
                              ScenarioLocation location,
                              std::string key,
                              std::string reason,
                              std::string hint = "");

    /// @return `expected WHAT, got 'VALUE' (HINT)`, or `REASON; HINT`. The reason of a syntax error
    /// is followed by the value, which is the text at that place.
    std::string GetMessage() const;

    /// @return one line: `FILE:LINE: KEY: MESSAGE`. Empty fields are left out.
    std::string ToString() const;

    bool operator==(const Diagnostic&) const = default;
};

/// @return Diagnostic::ToString of each. @ingroup iot-ledger
std::vector<std::string> ToLines(const std::vector<Diagnostic>& diagnostics);

/**
 * @ingroup iot-ledger
 * @brief The mistakes in a scenario. what() says the first one in one line.
 */
class ScenarioError : public std::invalid_argument
{
  public:
    /**
     * @param location where the mistake is
     * @param key the dotted key it belongs to
     * @param expected what should be there
     * @param got what is there; shortened and put on one line. Empty: the value is missing
     * @param hint follows in brackets when not empty
     */
    ScenarioError(const ScenarioLocation& location,
                  const std::string& key,
                  const std::string& expected,
                  const std::string& got,
                  const std::string& hint = "");

    /// The same with a code other than INVALID_VALUE or MISSING_VALUE.
    ScenarioError(DiagnosticCode code,
                  const ScenarioLocation& location,
                  const std::string& key,
                  const std::string& expected,
                  const std::string& got,
                  const std::string& hint = "");

    explicit ScenarioError(const Diagnostic& error);
    explicit ScenarioError(const std::vector<Diagnostic>& errors); //!< @param errors at least one

    const std::vector<Diagnostic>& GetDiagnostics() const; //!< @return at least one

  private:
    std::shared_ptr<const std::vector<Diagnostic>> m_errors; //!< copying must not throw
};

/// @return the one of @p names with the smallest Levenshtein distance to @p name, and that
/// distance, in any case of letters; the first one among equals, an empty name if @p names is
/// empty.
std::pair<std::string, size_t> FindNearestName(const std::string& name,
                                               const std::vector<std::string>& names);

} // namespace iotledger
} // namespace ns3

#endif /* SCENARIO_ERROR_H */
