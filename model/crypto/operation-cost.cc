/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "operation-cost.h"

#include "ns3/name-list.h"
#include "ns3/near-names.h"
#include "ns3/scenario-quantity.h"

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

/// @return whether a protocol can name an operation. Those of sockets are the transport's.
bool
CanBeNamed(CryptoOperation operation)
{
    return operation != CryptoOperation::SOCKET_READ && operation != CryptoOperation::SOCKET_WRITE;
}

/// @return a name without its brackets, and what these hold.
std::pair<std::string, std::optional<std::string>>
SplitOperationName(const std::string& name)
{
    const auto open = name.find('(');
    if (open == std::string::npos || name.back() != ')')
    {
        return {name, std::nullopt};
    }
    return {name.substr(0, open), name.substr(open + 1, name.size() - open - 2)};
}

/// @return the operation of the profiles that has this name; null for a name of the user's own.
const CryptoOperationEntry*
FindOperationEntry(const std::string& base)
{
    for (const auto& entry : CRYPTO_OPERATIONS)
    {
        if (entry.name == base && CanBeNamed(entry.operation))
        {
            return &entry;
        }
    }
    return nullptr;
}

/// @return [bit] the size in a name's brackets, or else the operation's default size. There is none
/// if it cannot be read, nor for a bare number after a name of the user's own, whose unit is
/// unknown.
std::optional<uint64_t>
ReadOperationBits(const std::string& name)
{
    const auto [base, text] = SplitOperationName(name);
    const auto* entry = FindOperationEntry(base);
    const auto kind = entry ? entry->kind : CostKind::FIXED;
    if (kind == CostKind::BY_KEY_SIZE)
    {
        return text ? quantity::ParseCount(*text) : OperationCost::DEFAULT_BITS;
    }
    if (kind == CostKind::FIXED && (!text || quantity::ParseNumber(*text)))
    {
        return std::nullopt;
    }
    const auto bytes = text ? quantity::ParseSize(*text) : OperationCost::DEFAULT_BYTES;
    return bytes ? std::make_optional(8 * *bytes) : std::nullopt;
}

/// @return whether the name of a given cost has, in brackets, the size of @p operation.
bool
HasSizeOfOperation(const std::string& name, const std::string& operation)
{
    const auto [base, text] = SplitOperationName(name);
    if (!text || base != SplitOperationName(operation).first)
    {
        return false;
    }
    const auto bits = ReadOperationBits(name);
    return name == operation || (bits && bits == ReadOperationBits(operation));
}

[[noreturn]] void
RefuseOperation(const std::string& name, const CryptoProfile& profile, const GivenCosts& given)
{
    auto known = ListKeys(given);
    for (const auto& entry : CRYPTO_OPERATIONS)
    {
        const std::string candidate(entry.name);
        if (CanBeNamed(entry.operation) && profile.Has(entry.operation) &&
            given.count(candidate) == 0)
        {
            known.push_back(candidate);
        }
    }
    const auto meant = FindOtherSpelling(SplitOperationName(name).first, known);
    throw UnknownOperation(
        name,
        "an operation with a given cost, or one of the profile " + profile.GetName(),
        meant.empty() ? "known: " + ListNames(known) : "did you mean '" + meant + "'?");
}

/// @return the size as CryptoProfile::GetCost takes it. @throws UnknownOperation
uint64_t
ReadOperationSize(const std::string& name,
                  const CryptoOperationEntry& entry,
                  const CryptoProfile& profile)
{
    const auto [base, text] = SplitOperationName(name);
    if (entry.kind == CostKind::FIXED)
    {
        if (text)
        {
            throw UnknownOperation(name, base + " without a size", "");
        }
        return 0;
    }
    if (entry.kind == CostKind::BY_BYTES)
    {
        constexpr uint64_t LARGEST = 1 << 30; // [B]
        const auto bytes = text ? quantity::ParseSize(*text) : OperationCost::DEFAULT_BYTES;
        if (!bytes || *bytes > LARGEST)
        {
            throw UnknownOperation(name, "a size of up to 1GB, as in " + base + "(100B)", "");
        }
        return *bytes;
    }
    const auto bits = text ? quantity::ParseCount(*text) : OperationCost::DEFAULT_BITS;
    const auto [smallest, largest] = profile.GetKeySizes(entry.operation);
    if (!bits || *bits < smallest || *bits > largest)
    {
        throw UnknownOperation(name,
                               "a key size from " + std::to_string(smallest) + " to " +
                                   std::to_string(largest) + ", as in " + base + "(" +
                                   std::to_string(largest) + ")",
                               "");
    }
    return *bits;
}

} // namespace

UnknownOperation::UnknownOperation(const std::string& name,
                                   std::string whatIsExpected,
                                   std::string whatToDo)
    : std::invalid_argument("expected " + whatIsExpected + ", got '" + name + "'" +
                            (whatToDo.empty() ? "" : " (" + whatToDo + ")")),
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
    const auto* entry = FindOperationEntry(SplitOperationName(name).first);
    if (!entry || !profile->Has(entry->operation))
    {
        RefuseOperation(name, *profile, given);
    }
    m_operation = entry->operation;
    m_size = ReadOperationSize(name, *entry, *profile);
    m_profile = std::move(profile);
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
    const auto [base, size] = SplitOperationName(operation);
    if (size && given.count(operation) > 0)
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
    return given.count(base) > 0 ? base : "";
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
    const auto [base, size] = SplitOperationName(unused);
    std::vector<std::string> bases;
    for (const auto& operation : computed)
    {
        const auto other = SplitOperationName(operation).first;
        if (operation != unused && !IsAmong(other, bases))
        {
            bases.push_back(other);
        }
    }
    auto meant = IsAmong(base, bases) ? base : FindOtherSpelling(base, bases);
    if (meant.empty() && !FindOperationEntry(base)) // which is no misspelling
    {
        meant = FindSimilarName(base, bases);
    }
    const auto withSize = size ? meant + "(" + *size + ")" : meant;
    std::string found;
    for (const auto& operation : computed)
    {
        if (operation != unused && SplitOperationName(operation).first == meant &&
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
    static constexpr const char* NAMES[]{"measured", "published", "estimated", "given"};
    return NAMES[static_cast<std::size_t>(origin)];
}

} // namespace iotledger
} // namespace ns3
