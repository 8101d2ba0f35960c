/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/authentication-section.h"
#include "ns3/diagnostic-code.h"
#include "ns3/name-list.h"
#include "ns3/near-names.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"

#include <cmath>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string SCHEMES_KEY = "authentication.schemes.";

/// Reads the fields of one step.
class StepReader
{
  public:
    StepReader(const ScenarioValue& step, std::string key, const std::vector<std::string>& parties)
        : m_step(step),
          m_key(std::move(key)),
          m_parties(parties)
    {
    }

    AuthenticationStep Read() const
    {
        if (!m_step.IsMap())
        {
            RefuseValue(m_step, m_key, "a step such as { from: sensor, to: server, size: 80B }");
        }
        const std::vector<std::string> fields{"from", "compute", "time", "to", "size"};
        for (const auto& [field, location, value] : m_step.entries)
        {
            if (!IsAmong(field, fields))
            {
                throw ScenarioError(DiagnosticCode::UNKNOWN_KEY,
                                    location,
                                    m_key,
                                    "one of the keys " + ListNames(fields),
                                    field);
            }
        }
        AuthenticationStep step{ReadParty("from")};
        step.to = m_step.Find("to") ? ReadParty("to") : "";
        step.bits = m_step.Find("size") ? ReadBits() : 0;
        step.time = m_step.Find("time") ? ReadTime("time") : Time();
        const auto compute = GetField(m_step, "compute");
        if (compute.IsScalar() && quantity::Parse(compute.text))
        {
            step.time += ReadTime("compute");
        }
        else if (compute.IsScalar())
        {
            step.compute[compute.text] = 1;
        }
        else
        {
            step.compute = ReadCounts(compute);
        }
        return step;
    }

  private:
    [[noreturn]] void Refuse(const std::string& field, const std::string& expected) const
    {
        RefuseValue(GetField(m_step, field), JoinKey(m_key, field), expected);
    }

    std::string ReadParty(const std::string& field) const
    {
        const auto party = GetField(m_step, field);
        if (!IsAmong(party.text, m_parties))
        {
            Refuse(field, "one of authentication.parties: " + ListNames(m_parties));
        }
        return party.text;
    }

    uint64_t ReadBits() const
    {
        const std::string text = GetField(m_step, "size").text;
        const auto parsed = quantity::Parse(text);
        const bool isInBits = parsed && (parsed->symbol == "bit" || parsed->symbol == "bits");
        const auto number = isInBits ? quantity::ParseCount(std::string(parsed->digits))
                                     : quantity::ParseSize(text);
        if (!number || parsed->symbol.empty() || *number == 0 || *number > UINT32_MAX)
        {
            Refuse("size", "a size from 32bit to 1MB with its unit, such as 80B or 1056bit");
        }
        return isInBits ? *number : 8 * *number;
    }

    Time ReadTime(const std::string& field) const
    {
        const auto time = quantity::ParseTime(GetField(m_step, field).text);
        if (!time || time->IsStrictlyNegative() || *time > Hours(1))
        {
            Refuse(field, "a time of up to 1h with its unit, such as 3.4ms");
        }
        return *time;
    }

    std::map<std::string, uint32_t> ReadCounts(const ScenarioValue& compute) const
    {
        if (!compute.IsMap())
        {
            Refuse("compute", "operations with their counts, such as { sha-256: 4 }, or a time");
        }
        std::map<std::string, uint32_t> counts;
        for (const auto& [operation, location, value] : compute.entries)
        {
            const auto count = quantity::ParseCount(value.text);
            if (!count || *count > AuthenticationScheme::MOST_OPERATIONS)
            {
                RefuseValue(value,
                            m_key + ".compute." + operation,
                            "a whole number from 0 to 10000");
            }
            counts[operation] = static_cast<uint32_t>(*count);
        }
        return counts;
    }

    const ScenarioValue& m_step;
    std::string m_key;
    const std::vector<std::string>& m_parties;
};

} // namespace

std::string
NameStep(const std::string& scheme, std::size_t step, const std::string& field)
{
    return JoinKey(SCHEMES_KEY + scheme + "[" + std::to_string(step) + "]", field);
}

AuthenticationScheme
ReadScheme(const ScenarioEntry& scheme, const std::vector<std::string>& parties)
{
    const auto& items = scheme.value.items;
    std::vector<AuthenticationStep> steps;
    steps.reserve(items.size());
    for (const auto& item : items)
    {
        steps.push_back(StepReader(item, NameStep(scheme.key, steps.size()), parties).Read());
    }
    const auto flaw = AuthenticationScheme::FindFlaw(steps);
    if (flaw && flaw->step == AuthenticationScheme::NONE)
    {
        throw ScenarioError(scheme.location,
                            SCHEMES_KEY + scheme.key,
                            flaw->expected,
                            items.empty() ? scheme.value.text
                                          : std::to_string(items.size()) + " steps");
    }
    if (flaw)
    {
        RefuseValue(GetField(items[flaw->step], flaw->field),
                    NameStep(scheme.key, flaw->step, flaw->field),
                    flaw->expected);
    }
    return AuthenticationScheme(std::move(steps));
}

} // namespace iotledger
} // namespace ns3
