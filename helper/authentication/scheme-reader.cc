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
#include "ns3/text-format.h"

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

std::string
TrimTerm(const std::string& text)
{
    const auto first = text.find_first_not_of(' ');
    return first == std::string::npos ? ""
                                      : text.substr(first, text.find_last_not_of(' ') + 1 - first);
}

/// A count, a size or a time that may grow with a party's nodes, with the texts of its terms.
///
///     amount = fixed | [fixed "+"] each "per" party | each "per" party ("+" | " -") fixed
struct Amount
{
    std::optional<std::string> fixed{};
    std::optional<std::string> each{};
    std::string party{}; //!< of `each`
    bool isSubtracted{false};

    explicit Amount(const std::string& text)
    {
        const std::string per = " per ";
        const auto middle = text.find(per);
        if (middle == std::string::npos)
        {
            fixed = text;
            return;
        }
        each = text.substr(0, middle);
        party = TrimTerm(text.substr(middle + per.size()));
        if (const auto plus = each->find('+'); plus != std::string::npos)
        {
            fixed = TrimTerm(each->substr(0, plus));
            each->erase(0, plus + 1);
        }
        else if (const auto sign = std::min(party.find('+'), party.find(" -"));
                 sign != std::string::npos)
        {
            isSubtracted = party[sign] != '+';
            fixed = TrimTerm(party.substr(sign + (isSubtracted ? 2 : 1)));
            party = TrimTerm(party.substr(0, sign));
        }
        each = TrimTerm(*each);
    }

    /// @return the fixed part and the part for each node; nothing if @p parse refuses either.
    template <typename Value>
    std::optional<std::pair<Value, Value>> Parse(
        std::optional<Value> (*parse)(const std::string&)) const
    {
        const auto once = fixed ? parse(*fixed) : Value();
        const auto perNode = each ? parse(*each) : Value();
        return once && perNode ? std::optional(std::pair(*once, *perNode)) : std::nullopt;
    }
};

std::optional<uint64_t>
ParseOperationCount(const std::string& text)
{
    const auto count = quantity::ParseCount(text);
    return count && *count <= AuthenticationScheme::MOST_OPERATIONS ? count : std::nullopt;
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
        const std::vector<std::string>
            fields{"from", "compute", "time", "to", "size", "name", "ledger", "wait"};
        for (const auto& [field, location, value] : m_step.entries)
        {
            if (!std::ranges::contains(fields, field))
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
        step.ledger = m_step.Find("ledger") ? ReadName("ledger", OPERATION) : "";
        step.name = m_step.Find("name") ? ReadName("name", "a name of up to 60 bytes") : "";
        step.wait = m_step.Find("wait") ? ReadWait() : Time();
        if (m_step.Find("size"))
        {
            ReadSize(step);
        }
        if (m_step.Find("time"))
        {
            AddTime(step, "time");
        }
        const auto compute = GetField(m_step, "compute");
        if (!compute.IsScalar())
        {
            ReadCounts(step, compute);
        }
        else if (const Amount time(compute.text); time.Parse(ParseStepTime))
        {
            AddTime(step, "compute");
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
    static constexpr const char* OPERATION = "read, write or one of workload.operations";

    [[noreturn]] void Refuse(const std::string& field,
                             const std::string& expected,
                             const std::string& hint = "") const
    {
        RefuseValue(GetField(m_step, field), JoinKey(m_key, field), expected, hint);
    }

    std::string ReadParty(const std::string& field) const
    {
        const std::string all = AuthenticationScheme::ALL;
        const std::string text = GetField(m_step, field).text;
        const bool isGroup = text.starts_with(all);
        const std::string party = isGroup ? TrimTerm(text.substr(all.size())) : text;
        if (!std::ranges::contains(m_parties, party))
        {
            Refuse(field,
                   "one of authentication.parties: " + ListNames(m_parties),
                   SuggestParty(party, isGroup ? all : ""));
        }
        return isGroup ? all + party : party;
    }

    /// @return a hint for an unknown party, or nothing. @param mark that stood before its name
    std::string SuggestParty(const std::string& party, const std::string& mark) const
    {
        if (party == "ledger")
        {
            return "to call the ledger, write ledger: read or ledger: write";
        }
        if (party == "all")
        {
            return "to address a group, write all and its party";
        }
        const auto meant = mark.empty() ? "" : FindMisspeltName(party, m_parties);
        return meant.empty() ? "" : Format("did you mean '{}{}'?", mark, meant);
    }

    std::string ReadName(const std::string& field, const std::string& expected) const
    {
        const auto name = GetField(m_step, field);
        if (!name.IsScalar() || !IsShortName(name.text))
        {
            Refuse(field, expected);
        }
        return name.text;
    }

    /// Notes the party with whose nodes an amount of the step grows.
    void SetCounted(AuthenticationStep& step, const Amount& amount, const std::string& field) const
    {
        if (!amount.each)
        {
            return;
        }
        const auto& choices = step.per.party.empty() ? m_parties : std::vector{step.per.party};
        if (!std::ranges::contains(choices, amount.party))
        {
            throw ScenarioError(GetField(m_step, field).location,
                                JoinKey(m_key, field),
                                "after per, the one party that the scheme counts (" +
                                    ListNames(choices, " or ") + ")",
                                amount.party);
        }
        step.per.party = amount.party;
    }

    void ReadSize(AuthenticationStep& step) const
    {
        const std::string text = GetField(m_step, "size").text;
        const Amount size(text);
        const auto bits = size.Parse(ParseStepBits);
        if (!bits || size.isSubtracted)
        {
            Refuse("size",
                   std::string("a size from 32bit to 1MB with its unit, such as ") +
                       (size.each ? "20B + 8B per PARTY" : "80B or 1056bit"),
                   ExplainNotation(text, ParseStepBits));
        }
        SetCounted(step, size, "size");
        std::tie(step.bits, step.per.bits) = *bits;
    }

    void AddTime(AuthenticationStep& step, const std::string& field) const
    {
        const std::string text = GetField(m_step, field).text;
        const Amount amount(text);
        const auto time = amount.Parse(ParseStepTime);
        if (!time || amount.isSubtracted)
        {
            Refuse(field,
                   std::string("a time of up to 1h with its unit, such as ") +
                       (amount.each ? "2ms + 1ms per PARTY" : "3.4ms"),
                   ExplainNotation(text, ParseStepTime));
        }
        SetCounted(step, amount, field);
        step.time += time->first;
        step.per.time += time->second;
    }

    Time ReadWait() const
    {
        const std::string text = GetField(m_step, "wait").text;
        const auto time = ParseStepTime(text);
        if (!time)
        {
            Refuse("wait",
                   "a time of up to 1h with its unit, such as 12s",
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

    void ReadCounts(AuthenticationStep& step, const ScenarioValue& compute) const
    {
        if (!compute.IsMap())
        {
            Refuse("compute", COMPUTATION);
        }
        for (const auto& [operation, location, value] : compute.entries)
        {
            const Amount amount(value.text);
            const auto counts = amount.Parse(ParseOperationCount);
            if (!counts)
            {
                RefuseValue(value,
                            m_key + ".compute." + operation,
                            "a whole number from 0 to 10000, or a count such as 1 per PARTY + 2");
            }
            WarnOfUnit(operation, location);
            SetCounted(step, amount, "compute");
            auto& fixed = amount.isSubtracted ? step.per.fewer : step.compute;
            fixed[operation] = static_cast<uint32_t>(counts->first);
            if (amount.each)
            {
                step.per.compute[operation] = static_cast<uint32_t>(counts->second);
            }
        }
    }

    const ScenarioPoint& m_point;
    const ScenarioValue& m_step;
    std::string m_key;
    const std::vector<std::string>& m_parties;
};

} // namespace

bool
IsShortName(const std::string& name)
{
    constexpr std::size_t LONGEST = 60; // [B] our limit, for tables, charts and legends
    const auto isControl = [](unsigned char letter) { return letter < ' '; };
    return !name.empty() && name.size() <= LONGEST &&
           std::none_of(name.begin(), name.end(), isControl);
}

std::string
NameStep(const std::string& scheme, std::size_t step, const std::string& field)
{
    return JoinKey(SCHEMES_KEY + scheme + "[" + std::to_string(step) + "]", field);
}

void
RefuseFlaw(const ScenarioEntry& scheme, const AuthenticationScheme::Flaw& flaw)
{
    const auto written = GetField(scheme.value.items[flaw.step], flaw.field);
    const auto key = NameStep(scheme.key, flaw.step, flaw.field);
    if (written.IsMap())
    {
        throw ScenarioError(written.location, key, flaw.expected, flaw.value);
    }
    RefuseValue(written, key, flaw.expected);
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
                            items.empty() ? scheme.value.text : Format("{} steps", items.size()));
    }
    if (flaw)
    {
        RefuseFlaw(scheme, *flaw);
    }
    return AuthenticationScheme(std::move(steps));
}

} // namespace iotledger
} // namespace ns3
