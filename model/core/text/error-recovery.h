/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ERROR_RECOVERY_H
#define ERROR_RECOVERY_H

#include "ns3/scenario-error.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Lets the reading of a ScenarioPoint go on after an error, without follow-on errors.
 *
 * Reading is divided into *steps*, which throw ScenarioError. A key that has an error is *doubted*
 * from then on. A step that has read a doubted key is *in doubt*: it goes on with the key's
 * default, but its own error is withheld, because the first error may be its only cause.
 * ScenarioFields reports what a step reads. A step that uses typed settings names the keys behind
 * them itself.
 *
 * A key is dotted, and names an entry of a list by its place or all entries by empty brackets:
 * mqtt.acl[3].topic, mqtt.acl[].topic. A doubt extends to the keys above and below its key. A
 * doubt about all entries, mqtt.acl[], also says that the list may have lost one.
 */
class ErrorRecovery
{
  public:
    using Step = std::function<void()>;

    /// Makes Attempt catch errors, or let them pass, as it does at first.
    void SetActive(bool isActive);

    /**
     * Runs a step, and keeps its error. A step within another is not in doubt at first, and passes
     * its doubt on to the outer one.
     * @param subject a key to doubt if the step fails, in addition to the key of its error
     * @return whether the step ran to its end
     */
    bool Attempt(const Step& step, const std::string& subject = "");

    /// Ends the current step without a further error, because it lacks the result of a failed one.
    [[noreturn]] void Abandon();

    void Add(const Diagnostic& error);  //!< that depends on no other
    void Withhold(DiagnosticCode code); //!< takes back its errors, as others may have caused them
    void Doubt(const std::string& key);
    bool IsDoubted(const std::string& key) const;

    /// Says whether all nodes are known whose names begin with @p stem, such as peer.
    void SetNodesKnown(const std::string& stem, bool areKnown);

    /// @return whether an error may have changed which nodes a name, a glob or a site selects.
    bool AreNodesDoubted(const std::string& name = "*") const;

    // These put the current step in doubt if what it uses is doubted.
    void DependOn(const std::string& key);
    void DependOnEntries(const std::string& key); //!< which there are, whatever their fields
    void DependOnNodes(const std::string& name = "*");
    void PutInDoubt();

    bool WasInDoubt() const; //!< @return whether the step that ended last was in doubt, or failed

    void NoteUnchecked();    //!< that some keys are not checked because of an error
    bool IsComplete() const; //!< @return whether all keys were checked, and no error is withheld
    bool HasErrors() const;
    const std::vector<Diagnostic>& GetErrors() const; //!< @return in the order of their discovery

  private:
    bool IsWithinDoubt(const std::string& key) const; //!< @return whether it, or one above, is

    std::vector<Diagnostic> m_errors;
    std::set<std::string> m_doubted;
    std::map<std::string, bool> m_areNodesKnown; //!< by stem
    bool m_areAllNodesKnown{true};
    bool m_isActive{false};
    bool m_isInDoubt{false}; //!< the current step
    bool m_wasInDoubt{false};
    bool m_isComplete{true};
};

/// @return what the names of a role's nodes have in common: peer for peer1.org1, and for peer*.
std::string GetNodeStem(const std::string& name);

/// @return a dotted key with nothing in its brackets: faults[].at for faults[2].at.
std::string EmptyBrackets(const std::string& key);

} // namespace iotledger
} // namespace ns3

#endif // ERROR_RECOVERY_H
