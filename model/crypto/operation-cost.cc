/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "operation-cost.h"

#include "ns3/name-list.h"
#include "ns3/near-names.h"
#include "ns3/operation-name.h"
#include "ns3/scenario-notation.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether the name of a given cost has, in brackets, the size of @p operation.
bool
HasSizeOfOperation(const std::string& name, const std::string& operation)
{
    const OperationName given(name);
    const OperationName computed(operation);
    return given.size && given.base == computed.base &&
           (name == operation || (given.GetBits() && given.GetBits() == computed.GetBits()));
}

[[noreturn]] void
RefuseOperation(const std::string& name, const CryptoProfile& profile, const GivenCosts& given)
{
    auto known = ListKeys(given);
    for (const auto& candidate : ListOperationNames())
    {
        if (profile.Has(OperationName(candidate).entry->operation) && given.count(candidate) == 0)
        {
            known.push_back(candidate);
        }
    }
    const auto terms = ReadOperationSum(name, known);
    const auto isKnown = [&known](const CountedOperation& term) {
        return std::ranges::contains(known, term.name) ||
               std::ranges::contains(known, OperationName(term.name).base);
    };
    if (std::any_of(terms.begin(), terms.end(), isKnown))
    {
        throw UnknownOperation(name,
                               "the name of one operation",
                               "write " + WriteOperationCounts(terms, "\""));
    }
    const auto meant = FindOtherSpelling(OperationName(name).base, known);
    throw UnknownOperation(
        name,
        "an operation with a given cost, or one of the profile " + profile.GetName(),
        meant.empty() ? "known: " + ListNames(known) : "did you mean '" + meant + "'?");
}

/// @return the size as CryptoProfile::GetCost takes it. @throws UnknownOperation
uint64_t
ReadOperationSize(const std::string& name, const CryptoProfile& profile)
{
    const OperationName parts(name);
    if (parts.entry->kind == CostKind::FIXED)
    {
        if (parts.size)
        {
            throw UnknownOperation(name, parts.base + " without a size", "");
        }
        return 0;
    }
    constexpr uint64_t LONGEST_DATA = 8ULL << 30; // [bit]
    const bool isKey = parts.entry->kind == CostKind::BY_KEY_SIZE;
    using Range = std::pair<uint64_t, uint64_t>;
    const auto range =
        isKey ? Range(profile.GetKeySizes(parts.entry->operation)) : Range(0, LONGEST_DATA);
    const auto isInRange = [&range](const OperationName& sized) {
        const auto bits = sized.GetBits();
        return bits && *bits >= range.first && *bits <= range.second;
    };
    if (isInRange(parts))
    {
        return isKey ? *parts.GetBits() : (*parts.GetBits() + 7) / 8;
    }
    const auto largest = std::to_string(range.second);
    throw UnknownOperation(name,
                           isKey ? Format("a key size from {} to {}, as in {}({})",
                                          range.first,
                                          largest,
                                          parts.base,
                                          largest)
                                 : "a size of up to 1GB, as in " + parts.base + "(100B)",
                           ExplainNotation(parts.size.value_or(""), [&](const std::string& size) {
                               return isInRange(OperationName(parts.base + "(" + size + ")"));
                           }));
}

} // namespace

UnknownOperation::UnknownOperation(const std::string& name,
                                   std::string whatIsExpected,
                                   std::string whatToDo)
    : std::invalid_argument(Format("expected {}, got '{}'{}",
                                   whatIsExpected,
                                   name,
                                   whatToDo.empty() ? "" : " (" + whatToDo + ")")),
      expected(std::move(whatIsExpected)),
      hint(std::move(whatToDo))
{
}

OperationCost::OperationCost(const std::string& name,
                             std::shared_ptr<const CryptoProfile> profile,
                             const GivenCosts& given)
{
    if (const auto found = FindGivenCost(name, given); !found.empty())
    {
        m_given = given.at(found);
        return;
    }
    const auto* entry = OperationName(name).entry;
    if (!entry || !profile->Has(entry->operation))
    {
        RefuseOperation(name, *profile, given);
    }
    m_operation = entry->operation;
    m_size = ReadOperationSize(name, *profile);
    m_profile = std::move(profile);
    if (m_operation == CryptoOperation::X509_VERIFY && !given.empty()) // it verifies a signature
    {
        m_profile = std::make_shared<CryptoProfile>(m_profile->WithGivenCosts(given));
    }
}

Time
OperationCost::Draw(double quantile) const
{
    return m_profile ? m_profile->GetCost(m_operation, m_size, quantile) : m_given;
}

CostOrigin
OperationCost::GetOrigin() const
{
    return m_profile ? m_profile->GetOrigin(m_operation, m_size) : CostOrigin::GIVEN;
}

std::string
FindGivenCost(const std::string& operation, const GivenCosts& given)
{
    const OperationName parts(operation);
    if (parts.size && given.count(operation) > 0)
    {
        return operation;
    }
    for (const auto& [name, time] : given)
    {
        if (HasSizeOfOperation(name, operation))
        {
            return name;
        }
    }
    return given.count(parts.base) > 0 ? parts.base : "";
}

GivenCosts
OverrideGivenCosts(GivenCosts general, const GivenCosts& own)
{
    GivenCosts costs = own;
    for (const auto& [operation, time] : own)
    {
        for (auto entry = general.begin(); entry != general.end();)
        {
            const bool isReplaced = HasSizeOfOperation(entry->first, operation);
            entry = isReplaced ? general.erase(entry) : std::next(entry);
        }
    }
    costs.merge(general);
    return costs;
}

std::string
SuggestOperation(const std::string& unused, const std::vector<std::string>& computed)
{
    const auto [base, size, entry] = OperationName(unused);
    std::vector<std::string> bases;
    for (const auto& operation : computed)
    {
        const auto other = OperationName(operation).base;
        if (operation != unused && !std::ranges::contains(bases, other))
        {
            bases.push_back(other);
        }
    }
    auto meant = std::ranges::contains(bases, base) ? base : FindOtherSpelling(base, bases);
    if (meant.empty() && !entry) // the name of a profile's operation is no misspelling
    {
        meant = FindSimilarName(base, bases);
    }
    const auto withSize = size ? meant + "(" + *size + ")" : meant;
    std::string found;
    for (const auto& operation : computed)
    {
        if (operation != unused && OperationName(operation).base == meant &&
            (found.empty() || HasSizeOfOperation(withSize, operation)))
        {
            found = operation;
        }
    }
    return found;
}

const char*
GetOriginName(CostOrigin origin)
{
    static constexpr const char* NAMES[]{"measured", "published", "estimated", "given", "user"};
    return NAMES[static_cast<std::size_t>(origin)];
}

} // namespace iotledger
} // namespace ns3
