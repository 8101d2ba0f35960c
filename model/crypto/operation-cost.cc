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
    const std::string base = SplitOperationName(name).first;
    for (const auto& key : {name, base})
    {
        if (const auto found = given.find(key); found != given.end())
        {
            m_given = found->second;
            return;
        }
    }
    const auto* entry = std::find_if(CRYPTO_OPERATIONS.begin(),
                                     CRYPTO_OPERATIONS.end(),
                                     [&base](const auto& known) { return known.name == base; });
    if (entry == CRYPTO_OPERATIONS.end() || !CanBeNamed(entry->operation) ||
        !profile->Has(entry->operation))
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

const char*
GetOriginName(CostOrigin origin)
{
    static constexpr const char* NAMES[]{"measured", "published", "estimated", "given"};
    return NAMES[static_cast<std::size_t>(origin)];
}

} // namespace iotledger
} // namespace ns3
