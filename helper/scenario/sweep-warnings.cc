/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "sweep-warnings.h"

#include "ns3/diagnostic-code.h"
#include "ns3/key-editor.h"
#include "ns3/scenario-notation.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/text-format.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return how many warnings with this code a sweep reports for a key, if not all points have them.
std::size_t
GetMostDoubts(DiagnosticCode code)
{
    switch (code)
    {
    case DiagnosticCode::CUT_OFF: // these may differ at each point, but only in a number
    case DiagnosticCode::LARGE_TABLE:
    case DiagnosticCode::LOWER_QOS:
    case DiagnosticCode::SHORT_RUN:
        return 1;
    case DiagnosticCode::ASSUMED_UNIT:
    case DiagnosticCode::EXPIRED_TICKETS:
    case DiagnosticCode::IDLE_FAULT:
    case DiagnosticCode::NO_FAULT_TOLERANCE:
    case DiagnosticCode::NOT_SIMULATED:
    case DiagnosticCode::OVERRIDDEN:
    case DiagnosticCode::UNSUITABLE_PROFILE:
        return 8;
    default:
        return 0;
    }
}

const std::string SWEEP = "sweep.";

using Quantities = std::vector<quantity::Quantity>;

bool
HasUnitSymbol(const quantity::Quantity& value)
{
    return !value.symbol.empty();
}

/// @return the values, where each bare number but 0 has the next unit in the list, or else the
/// last.
/// @param values of which at least one has a unit
Quantities
ShareUnits(Quantities values)
{
    auto neighbor = *std::find_if(values.rbegin(), values.rend(), HasUnitSymbol);
    for (auto value = values.rbegin(); value != values.rend(); ++value)
    {
        if (HasUnitSymbol(*value))
        {
            neighbor = *value;
        }
        else if (value->number != 0)
        {
            value->symbol = neighbor.symbol;
            value->unit = neighbor.unit;
        }
    }
    return values;
}

/// @return whether the values rise, or fall, from the first to the last.
bool
AreInOrder(const Quantities& values)
{
    const auto isLess = [](const quantity::Quantity& a, const quantity::Quantity& b) {
        return a.number * a.unit->factor < b.number * b.unit->factor;
    };
    return std::is_sorted(values.begin(), values.end(), isLess) ||
           std::is_sorted(values.rbegin(), values.rend(), isLess);
}

std::string
WriteQuantity(const quantity::Quantity& value)
{
    return std::string(value.digits).append(value.symbol);
}

/// @return the values as --sweep takes them; of a long list, only the first ones.
std::string
WriteQuantities(const Quantities& values)
{
    constexpr std::size_t MOST_VALUES = 20;
    std::string text;
    for (std::size_t i = 0; i < std::min(values.size(), MOST_VALUES); ++i)
    {
        text += (i == 0 ? "" : ",") + WriteQuantity(values[i]);
    }
    return values.size() > MOST_VALUES ? text + ",..." : text;
}

} // namespace

SweepWarnings::SweepWarnings(std::map<std::string, ScenarioLocation> axes)
    : m_axes(std::move(axes))
{
}

std::vector<Diagnostic>
SweepWarnings::NameAxes(const std::vector<Diagnostic>& warnings) const
{
    std::vector<Diagnostic> named;
    for (const auto& warning : warnings)
    {
        const std::size_t before = named.size();
        for (const auto& [key, location] : m_axes)
        {
            const bool isOfAxis = key == warning.key || key.starts_with(warning.key + ".");
            if (isOfAxis && warning.code == DiagnosticCode::NO_EFFECT)
            {
                named.push_back(warning);
                named.back().key = SWEEP + key;
                named.back().location = location;
            }
        }
        if (named.size() == before)
        {
            named.push_back(warning);
        }
    }
    return named;
}

void
SweepWarnings::AddPoint(const std::vector<Diagnostic>& warnings)
{
    ++m_points;
    for (const auto& warning : NameAxes(warnings))
    {
        // Each value of an axis may have its own line, but a doubt about the key is said once.
        const bool isOfKey =
            GetMostDoubts(warning.code) > 0 && warning.code != DiagnosticCode::IDLE_FAULT;
        const auto place = isOfKey ? ScenarioLocation() : warning.location;
        const Identity identity{warning.code,
                                place.file,
                                place.line,
                                warning.key,
                                warning.reason,
                                warning.expected.empty() ? "" : warning.value.value_or("")};
        const auto [index, isNew] = m_indices.try_emplace(identity, m_seen.size());
        if (isNew)
        {
            m_seen.push_back({warning});
        }
        Seen& seen = m_seen[index->second];
        seen.points += seen.lastPoint != m_points;
        seen.lastPoint = m_points;
        if (seen.warning.value != warning.value)
        {
            seen.warning.value.reset();
        }
    }
}

std::vector<Diagnostic>
SweepWarnings::Get() const
{
    std::vector<Diagnostic> chosen;
    std::map<std::pair<DiagnosticCode, std::string>, std::size_t> counts; // by code and key
    for (const bool ofAll : {true, false})
    {
        for (const auto& [warning, points, lastPoint] : m_seen)
        {
            if ((points == m_points) != ofAll)
            {
                continue;
            }
            if (++counts[{warning.code, warning.key}] <= GetMostDoubts(warning.code) || ofAll)
            {
                chosen.push_back(warning);
            }
            else if (warning.code == DiagnosticCode::NO_EFFECT && warning.key.starts_with(SWEEP) &&
                     m_axes.count(warning.key.substr(SWEEP.size())) > 0)
            {
                chosen.push_back(warning);
                chosen.back().reason = "at some points, " + warning.reason;
            }
        }
    }
    return chosen;
}

std::vector<GroupedNumber>
FindGroupedNumbers(const std::vector<std::string>& values)
{
    constexpr std::size_t GROUP = 3; // digits
    const auto countDigits = [](const std::string& text) {
        return std::min(text.find_first_not_of("0123456789"), text.size());
    };
    const auto isBare = [&](std::size_t i) { return countDigits(values[i]) == values[i].size(); };
    const auto isQuantity = [](const std::string& text) {
        const auto value = quantity::Parse(text);
        return value && value->unit && HasUnitSymbol(*value);
    };
    const auto isNumber = [](const std::string& text) {
        return quantity::ParseCount(text).has_value();
    };
    std::vector<GroupedNumber> found;
    for (std::size_t first = 0; first < values.size(); ++first)
    {
        const auto& start = values[first];
        if (!isBare(first) || start.empty() || start.size() > GROUP || start.front() == '0')
        {
            continue;
        }
        GroupedNumber number{first, start, ""};
        std::size_t last = first;
        while (isBare(last) && last + 1 < values.size() && countDigits(values[last + 1]) == GROUP)
        {
            number.text += "," + values[++last];
            number.hasLeadingZero = number.hasLeadingZero || values[last].front() == '0';
        }
        number.followsUnit = first > 0 && isQuantity(values[first - 1]);
        if (last > first && isQuantity(values[last]) &&
            (first == 0 || number.followsUnit || number.hasLeadingZero))
        {
            const auto end = *quantity::Parse(values[last]);
            number.isSizeInWords = end.unit->base == "B" && end.symbol.back() != 'B';
            number.hint = ExplainNotation(number.text, isQuantity);
            if (!number.hasLeadingZero)
            {
                number.hint += number.hint.empty() ? "" : ", or ";
                number.hint += "give each value its unit";
            }
            found.push_back(std::move(number));
        }
        else if (isBare(last) && number.hasLeadingZero)
        {
            number.hint = ExplainNotation(number.text, isNumber);
            found.push_back(std::move(number));
        }
        first = last;
    }
    return found;
}

std::optional<Diagnostic>
FindMissingUnit(const std::string& key,
                const std::vector<std::string>& values,
                const ScenarioLocation& location)
{
    const auto* known = ScenarioSchema::Find(ToSchemaName(key));
    Quantities written;
    for (const auto& text : values)
    {
        if (const auto value = quantity::Parse(text); value && value->unit)
        {
            written.push_back(*value);
        }
    }
    if (known && known->IsSecret())
    {
        return std::nullopt;
    }
    const auto refuse = [&](const std::string& reason, const std::string& hint) {
        return Diagnostic::Because(DiagnosticCode::MISSING_UNIT, location, key, reason, hint);
    };
    if (const auto grouped = FindGroupedNumbers(values); !grouped.empty())
    {
        return refuse("a comma divides " + grouped.front().text + " into several values",
                      grouped.front().hint);
    }
    const auto isBare = [](const auto& value) {
        return !HasUnitSymbol(value) && value.number != 0;
    };
    const auto bare = std::ranges::find_if(written, isBare);
    if (bare == written.end() || std::ranges::none_of(written, HasUnitSymbol))
    {
        return std::nullopt;
    }
    const auto shared = ShareUnits(written);
    const bool breaksOrder = AreInOrder(written) && !AreInOrder(shared);
    return refuse(Format("{} has no unit, but other values of the list have one", bare->digits),
                  breaksOrder ? "give each value its unit"
                              : "give each value its unit, as in " + WriteQuantities(shared));
}

std::vector<Diagnostic>
ReviewAxes(const ScenarioValue& sweep)
{
    std::vector<Diagnostic> warnings;
    for (const auto& axis : sweep.entries)
    {
        std::vector<std::string> values;
        values.reserve(axis.value.items.size());
        for (const auto& value : axis.value.items)
        {
            values.push_back(value.text);
        }
        if (auto warning = FindMissingUnit(axis.key, values, axis.value.location))
        {
            warning->key = SWEEP + axis.key;
            warnings.push_back(*warning);
        }
    }
    return warnings;
}

} // namespace iotledger
} // namespace ns3
