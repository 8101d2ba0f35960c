/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/authentication-section.h"
#include "ns3/diagnostic-code.h"
#include "ns3/name-list.h"
#include "ns3/near-names.h"
#include "ns3/network-section.h"
#include "ns3/operation-name.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-notation.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string SCHEMES_KEY = "authentication.schemes.";

std::optional<Time>
ParseStepTime(const std::string& text)
{
    const auto time = quantity::ParseTime(text);
    return time && *time <= Hours(1) ? time : std::nullopt;
}

std::optional<uint64_t>
ParseStepBits(const std::string& text)
{
    const auto bits = quantity::ParseBits(text);
    return bits && *bits > 0 && *bits <= UINT32_MAX ? bits : std::nullopt;
}

/// Reads the fields of one step.
class StepReader
{
  public:
    StepReader(const ScenarioPoint& point,
               const ScenarioValue& step,
               std::string key,
               const std::vector<std::string>& parties)
        : m_point(point),
          m_step(step),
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
        step.time = m_step.Find("time") ? ReadTime() : Time();
        const auto compute = GetField(m_step, "compute");
        if (!compute.IsScalar())
        {
            step.compute = ReadCounts(compute);
        }
        else if (const auto time = ParseStepTime(compute.text))
        {
            step.time += *time;
        }
        else
        {
            CheckIsName(compute.text);
            WarnOfUnit(compute.text, compute.location);
            step.compute[compute.text] = 1;
        }
        return step;
    }

  private:
    static constexpr const char* COMPUTATION =
        "operations with their counts, such as { sha-256: 4 }, or a time of up to 1h";

    [[noreturn]] void Refuse(const std::string& field,
                             const std::string& expected,
                             const std::string& hint = "") const
    {
        RefuseValue(GetField(m_step, field), JoinKey(m_key, field), expected, hint);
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
        const auto bits = ParseStepBits(text);
        if (!bits)
        {
            Refuse("size",
                   "a size from 32bit to 1MB with its unit, such as 80B or 1056bit",
                   ExplainNotation(text, ParseStepBits));
        }
        return *bits;
    }

    Time ReadTime() const
    {
        const std::string text = GetField(m_step, "time").text;
        const auto time = ParseStepTime(text);
        if (!time)
        {
            Refuse("time",
                   "a time of up to 1h with its unit, such as 3.4ms",
                   ExplainNotation(text, ParseStepTime));
        }
        return *time;
    }

    /// Refuses a wrong time or a sum of operations, unless a host has a cost of that name.
    void CheckIsName(const std::string& text) const
    {
        auto known = ListOperationNames();
        for (const auto& host : m_point.Get<NetworkSettings>().hosts)
        {
            if (!FindGivenCost(text, host.operations).empty())
            {
                return;
            }
            const auto given = ListKeys(host.operations);
            known.insert(known.begin(), given.begin(), given.end());
        }
        auto hint = ExplainNotation(text, ParseStepTime);
        if (const auto terms = ReadOperationSum(text, known); !terms.empty())
        {
            hint += (hint.empty() ? "write " : " or ") + WriteOperationCounts(terms);
        }
        if (!hint.empty() || quantity::Parse(text))
        {
            Refuse("compute", COMPUTATION, hint);
        }
    }

    void WarnOfUnit(const std::string& operation, const ScenarioLocation& location) const
    {
        if (const auto warning = FindAssumedUnit(operation, location, JoinKey(m_key, "compute")))
        {
            m_point.Warn(*warning);
        }
    }

    std::map<std::string, uint32_t> ReadCounts(const ScenarioValue& compute) const
    {
        if (!compute.IsMap())
        {
            Refuse("compute", COMPUTATION);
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
            WarnOfUnit(operation, location);
            counts[operation] = static_cast<uint32_t>(*count);
        }
        return counts;
    }

    const ScenarioPoint& m_point;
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
ReadScheme(const ScenarioPoint& point,
           const ScenarioEntry& scheme,
           const std::vector<std::string>& parties)
{
    const auto& items = scheme.value.items;
    std::vector<AuthenticationStep> steps;
    steps.reserve(items.size());
    for (const auto& item : items)
    {
        const auto key = NameStep(scheme.key, steps.size());
        steps.push_back(StepReader(point, item, key, parties).Read());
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
