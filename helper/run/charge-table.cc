/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "charge-table.h"

#include "ns3/diagnostic-code.h"
#include "ns3/name-list.h"
#include "ns3/profile-file.h"
#include "ns3/scenario-quantity.h"
#include "ns3/text-format.h"

#include <iterator>
#include <optional>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return where the figures of a row come from if its cost is unknown; otherwise an empty text.
std::string
ReadSubstitute(const ProfileValue& row, std::string_view operation)
{
    if (const auto base = row.Find("base"))
    {
        return "taken from " + base->GetText();
    }
    // A row without a base may have the source "scaled from OPERATION by the ratio in PROFILE".
    const std::string scaled = "scaled from ";
    const auto source = row.Find("source");
    const auto text = source ? source->value.text : "";
    const auto family = GetOperationFamily(operation);
    if (!text.starts_with(scaled) || text.find(" by the ratio in ") == std::string::npos ||
        family == "socket")
    {
        return "";
    }
    const auto relative = GetOperationFamily(std::string_view(text).substr(scaled.size()));
    return relative == family ? "" : Format("{}{} costs", scaled, relative);
}

} // namespace

std::string_view
GetOperationFamily(std::string_view text)
{
    const auto algorithm = text.substr(0, text.find('-'));
    if (algorithm == "sha" || algorithm == "hmac")
    {
        return "hash";
    }
    if (algorithm == "aes")
    {
        return "cipher";
    }
    return algorithm == "socket" ? "socket" : "public-key";
}

void
ChargeTable::ReadProfile(const std::string& nameOrPath)
{
    const auto [profile, isNew] = m_profiles.try_emplace(nameOrPath);
    if (!isNew)
    {
        return;
    }
    m_costs.emplace(nameOrPath, CryptoProfile::Load(nameOrPath));
    const ProfileFile file(HOST_PROFILES, nameOrPath);
    std::optional<ProfileFile> lender;
    if (const auto named = file.GetCheckedRoot().Get("operations"); named.value.IsScalar())
    {
        lender.emplace(HOST_PROFILES, named.value.text);
    }
    const auto operations = (lender ? *lender : file).GetCheckedRoot().Get("operations");
    for (const auto& [operation, name, kind] : CRYPTO_OPERATIONS)
    {
        const auto rows = operations.Find(std::string(name));
        if (rows && kind == CostKind::BY_KEY_SIZE)
        {
            for (const auto& row : rows->GetEntries("a map"))
            {
                const auto bits = quantity::ParseNumber(row.GetName()).value_or(0);
                profile->second[operation][static_cast<uint32_t>(bits)] = ReadSubstitute(row, name);
            }
        }
        else if (rows)
        {
            profile->second[operation][0] = ReadSubstitute(*rows, name);
        }
        else if (IsTlsRemainder(operation) && m_costs.at(nameOrPath).Has(operation))
        {
            // Its estimate is a multiple of public-key costs, and as unknown as they are.
            profile->second[operation] = profile->second[CryptoOperation::X25519_DERIVE];
        }
    }
}

void
ChargeTable::Add(const Nodes& nodes,
                 const std::string& nameOrPath,
                 const ChargedOperations& charged)
{
    auto& profile = m_profiles.at(nameOrPath);
    const auto& costs = m_costs.at(nameOrPath);
    for (const auto& entry : charged.GetAll())
    {
        const auto& [operation, bits] = entry;
        const auto& rows = profile[operation];
        auto& [substitute, origin] = m_charged[{nodes.role, nodes.host, nodes.profile}][entry];
        origin = costs.Has(operation) ? GetOriginName(costs.GetOrigin(operation, bits)) : "missing";
        auto row = rows.lower_bound(bits);
        if (row == rows.end())
        {
            continue;
        }
        // A cost between two key sizes rests on both rows.
        if (row->first != bits && row != rows.begin() && row->second.empty())
        {
            row = std::prev(row);
        }
        substitute = row->second;
    }
}

CsvTable
ChargeTable::MakeTable(uint64_t run) const
{
    auto table = MakeCsvTable(ChargeRow::Describe());
    for (const auto& [nodes, operations] : m_charged)
    {
        ChargeRow row;
        row.run = run;
        std::tie(row.role, row.host, row.profile) = nodes;
        for (const auto& [entry, charge] : operations)
        {
            const auto& [operation, bits] = entry;
            row.operation = GetCryptoOperationName(operation);
            row.keyBits = bits > 0 ? std::optional<uint64_t>(bits) : std::nullopt;
            row.unknown = charge.substitute;
            row.origin = charge.origin;
            AddRow(table, row);
        }
    }
    return table;
}

std::vector<Diagnostic>
ChargeTable::GetWarnings() const
{
    // By host, profile and substitute.
    std::map<std::tuple<std::string, std::string, std::string>, std::set<std::string>> families;
    for (const auto& [nodes, operations] : m_charged)
    {
        const auto& [role, host, profile] = nodes;
        for (const auto& [entry, charge] : operations)
        {
            if (!charge.substitute.empty())
            {
                families[{host, profile, charge.substitute}].emplace(
                    GetOperationFamily(GetCryptoOperationName(entry.first)));
            }
        }
    }
    std::vector<Diagnostic> warnings;
    for (const auto& [use, names] : families)
    {
        const auto& [host, profile, substitute] = use;
        auto reason = "the run charged " + ListNames(names, " and ");
        reason.append(" costs that are unknown for ").append(profile);
        reason.append(", and were ").append(substitute);
        warnings.push_back(Diagnostic::Because(
            DiagnosticCode::UNKNOWN_COSTS,
            {},
            "hosts." + host + ".profile",
            reason,
            "measure them with 'openssl speed', and run 'calibrate --speed' again with --replace"));
    }
    return warnings;
}

} // namespace iotledger
} // namespace ns3
