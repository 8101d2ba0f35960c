/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ERROR_LIST_H
#define ERROR_LIST_H

#include "ns3/own-parts.h"
#include "ns3/scenario-value.h"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ErrorRecovery;

/// What is known of a scenario despite its errors, for the checks that the simulator cannot make.
/// @ingroup iot-ledger
struct PartialScenario
{
    ScenarioValue keys; //!< without the sweep; a wrong value gave way to its default
    /// Of all points that were checked, by key and name.
    std::map<std::pair<std::string, std::string>, OwnPartUse> ownParts;
    std::vector<Diagnostic> warnings; //!< that do not depend on an error
    bool isComplete{true};            //!< otherwise, some keys depend on an error and are unchecked

    /// Adds those of a point.
    void AddOwnParts(const std::vector<OwnPartUse>& uses);
};

/// The errors of a scenario whose file could be read. @ingroup iot-ledger
class InvalidScenario : public ScenarioError
{
  public:
    InvalidScenario(const std::vector<Diagnostic>& errors, PartialScenario partial);

    const PartialScenario& GetPartial() const;

  private:
    std::shared_ptr<const PartialScenario> m_partial; //!< copying must not throw
};

/**
 * @ingroup iot-ledger
 * @brief The errors of all points of a scenario, as users see them: each once, without secrets, and
 * with a count in place of those that are too many to read.
 */
class ErrorList
{
  public:
    void Add(const Diagnostic& error);
    void Add(const ScenarioError& refusal);
    void Add(const ErrorRecovery& ofPoint);
    void NoteUnchecked(); //!< that some keys are not checked because of an error

    bool IsEmpty() const;
    bool IsComplete() const; //!< @return whether all keys were checked

    /// @return the errors in the order of their discovery, and then those of the code MORE_ERRORS.
    std::vector<Diagnostic> Get() const;

    void ThrowIfAny() const; //!< @throws ScenarioError with what Get returns, unless that is empty

  private:
    /// Errors that are not listed.
    struct Rest
    {
        std::size_t count{0};
        Diagnostic first;
    };

    /// Errors that differ only in their place and value.
    struct Alike
    {
        std::size_t listed{0};
        Rest rest;
    };

    std::vector<Diagnostic> m_listed;
    std::set<std::tuple<std::string, int, std::string, std::string>> m_seen;
    std::map<std::string, Alike> m_alike; //!< by what they have in common
    Rest m_others;                        //!< that are like no listed error
    bool m_isComplete{true};
};

} // namespace iotledger
} // namespace ns3

#endif // ERROR_LIST_H
