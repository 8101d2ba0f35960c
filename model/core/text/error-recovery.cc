/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "error-recovery.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

/// What Abandon throws. It is no std::exception, so that only Attempt catches it.
struct AbandonedStep
{
};

} // namespace

void
ErrorRecovery::SetActive(bool isActive)
{
    m_isActive = isActive;
}

bool
ErrorRecovery::Attempt(const Step& step, const std::string& subject)
{
    if (!m_isActive)
    {
        step();
        return true;
    }
    const bool isOuterInDoubt = std::exchange(m_isInDoubt, false);
    bool hasEnded = false;
    try
    {
        step();
        hasEnded = true;
    }
    catch (const ScenarioError& refusal)
    {
        m_isComplete = m_isComplete && !m_isInDoubt;
        for (const auto& error : refusal.GetDiagnostics())
        {
            if (!m_isInDoubt)
            {
                Add(error);
            }
            Doubt(error.key);
        }
    }
    catch (const AbandonedStep&)
    {
        NoteUnchecked();
    }
    catch (const std::logic_error&) // such as the want of a value that a failed step would have set
    {
        if (!HasErrors())
        {
            throw;
        }
        NoteUnchecked();
    }
    if (!hasEnded)
    {
        Doubt(subject);
    }
    m_wasInDoubt = m_isInDoubt || !hasEnded;
    m_isInDoubt = isOuterInDoubt || m_wasInDoubt;
    return hasEnded;
}

void
ErrorRecovery::Abandon()
{
    throw AbandonedStep();
}

void
ErrorRecovery::Add(const Diagnostic& error)
{
    m_errors.push_back(error);
}

void
ErrorRecovery::Withhold(DiagnosticCode code)
{
    const auto hasCode = [code](const Diagnostic& error) { return error.code == code; };
    const auto withheld = std::erase_if(m_errors, hasCode);
    m_isComplete = m_isComplete && withheld == 0;
}

void
ErrorRecovery::Doubt(const std::string& key)
{
    if (!key.empty())
    {
        m_doubted.insert(key);
        m_doubted.insert(EmptyBrackets(key));
    }
}

bool
ErrorRecovery::IsDoubted(const std::string& key) const
{
    const auto hasBelow = [this](const std::string& prefix) {
        const auto next = m_doubted.lower_bound(prefix);
        return next != m_doubted.end() && next->starts_with(prefix);
    };
    return !m_doubted.empty() && (IsWithinDoubt(key) || hasBelow(key + ".") || hasBelow(key + "["));
}

void
ErrorRecovery::SetNodesKnown(const std::string& stem, bool areKnown)
{
    auto& known = m_areNodesKnown.try_emplace(stem, true).first->second; // sections share roles
    known = known && areKnown;
    m_areAllNodesKnown = m_areAllNodesKnown && areKnown;
}

bool
ErrorRecovery::AreNodesDoubted(const std::string& name) const
{
    if (m_areAllNodesKnown)
    {
        return false;
    }
    const auto found = m_areNodesKnown.find(GetNodeStem(name));
    return found == m_areNodesKnown.end() || !found->second;
}

void
ErrorRecovery::DependOn(const std::string& key)
{
    if (IsDoubted(key))
    {
        PutInDoubt();
    }
}

void
ErrorRecovery::DependOnEntries(const std::string& key)
{
    if (!m_doubted.empty() && IsWithinDoubt(key + "[]"))
    {
        PutInDoubt();
    }
}

void
ErrorRecovery::DependOnNodes(const std::string& name)
{
    if (AreNodesDoubted(name))
    {
        PutInDoubt();
    }
}

void
ErrorRecovery::PutInDoubt()
{
    m_isInDoubt = true;
}

bool
ErrorRecovery::WasInDoubt() const
{
    return m_wasInDoubt;
}

void
ErrorRecovery::NoteUnchecked()
{
    m_isComplete = false;
}

bool
ErrorRecovery::IsComplete() const
{
    return m_isComplete;
}

bool
ErrorRecovery::HasErrors() const
{
    return !m_errors.empty();
}

const std::vector<Diagnostic>&
ErrorRecovery::GetErrors() const
{
    return m_errors;
}

bool
ErrorRecovery::IsWithinDoubt(const std::string& key) const
{
    for (auto end = key.find_first_of(".["); end != std::string::npos;
         end = key.find_first_of(".[", end + 1))
    {
        if (m_doubted.count(key.substr(0, end)) > 0)
        {
            return true;
        }
    }
    return m_doubted.count(key) > 0;
}

std::string
GetNodeStem(const std::string& name)
{
    return name.substr(0, name.find_first_of("0123456789*?[."));
}

std::string
EmptyBrackets(const std::string& key)
{
    std::string pattern;
    bool isInside = false;
    for (const char letter : key)
    {
        isInside = isInside && letter != ']';
        if (!isInside)
        {
            pattern += letter;
        }
        isInside = isInside || letter == '[';
    }
    return pattern;
}

} // namespace iotledger
} // namespace ns3
