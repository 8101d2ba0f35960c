/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-error.h"

#include "ns3/diagnostic-code.h"
#include "ns3/text-format.h"
#include "ns3/utf8.h"

#include <algorithm>
#include <cctype>
#include <limits>
#include <numeric>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr size_t LONGEST_QUOTE = 80; //!< bytes of a wrong value that are shown
constexpr size_t LONGEST_PART = 400; //!< bytes of any other part, which may quote the user

size_t
CountEdits(const std::string& from, const std::string& to)
{
    std::vector<size_t> edits(to.size() + 1);
    std::iota(edits.begin(), edits.end(), 0);
    for (size_t i = 1; i <= from.size(); ++i)
    {
        size_t diagonal = edits[0];
        edits[0] = i;
        for (size_t j = 1; j <= to.size(); ++j)
        {
            const size_t replaced = diagonal + (from[i - 1] == to[j - 1] ? 0 : 1);
            diagonal = edits[j];
            edits[j] = std::min({replaced, edits[j] + 1, edits[j - 1] + 1});
        }
    }
    return edits[to.size()];
}

std::string
ToLower(std::string text)
{
    std::transform(text.begin(), text.end(), text.begin(), [](unsigned char c) {
        return static_cast<char>(std::tolower(c));
    });
    return text;
}

} // namespace

std::string
ScenarioLocation::ToString() const
{
    return line > 0 ? file + ":" + std::to_string(line) : file;
}

Diagnostic
Diagnostic::Because(DiagnosticCode code,
                    ScenarioLocation location,
                    std::string key,
                    std::string reason,
                    std::string hint)
{
    return {code, std::move(location), std::move(key), "", {}, std::move(reason), std::move(hint)};
}

std::string
Diagnostic::GetMessage() const
{
    const std::string shown = isSecret ? "(hidden)"
                              : value  ? "'" + QuoteText(*value, LONGEST_QUOTE) + "'"
                                       : "";
    std::string message;
    if (expected.empty())
    {
        message = reason;
        message += code == DiagnosticCode::INVALID_SYNTAX && !shown.empty() ? " at " + shown : "";
        message += hint.empty() ? "" : "; " + hint;
    }
    else
    {
        message = Format("{}expected {}",
                         reason.empty() ? "" : reason + ": ",
                         QuoteText(expected, LONGEST_PART));
        message += ", got " + (shown.empty() ? "nothing" : shown);
        message += hint.empty() ? "" : " (" + QuoteText(hint, LONGEST_PART) + ")";
    }
    return more == 0 ? message : Format("{} (and {} more)", message, more);
}

std::string
Diagnostic::ToString() const
{
    return (location.file.empty() ? "" : location.ToString() + ": ") +
           (key.empty() ? "" : QuoteText(key, LONGEST_QUOTE) + ": ") + GetMessage();
}

std::vector<std::string>
ToLines(const std::vector<Diagnostic>& diagnostics)
{
    std::vector<std::string> lines;
    lines.reserve(diagnostics.size());
    for (const auto& diagnostic : diagnostics)
    {
        lines.push_back(diagnostic.ToString());
    }
    return lines;
}

ScenarioError::ScenarioError(const ScenarioLocation& location,
                             const std::string& key,
                             const std::string& expected,
                             const std::string& got,
                             const std::string& hint)
    : ScenarioError(got.empty() ? DiagnosticCode::MISSING_VALUE : DiagnosticCode::INVALID_VALUE,
                    location,
                    key,
                    expected,
                    got,
                    hint)
{
}

ScenarioError::ScenarioError(DiagnosticCode code,
                             const ScenarioLocation& location,
                             const std::string& key,
                             const std::string& expected,
                             const std::string& got,
                             const std::string& hint)
    : ScenarioError(Diagnostic{code,
                               location,
                               key,
                               expected,
                               got.empty() ? std::nullopt : std::optional(got),
                               "",
                               hint})
{
}

ScenarioError::ScenarioError(const Diagnostic& error)
    : ScenarioError(std::vector<Diagnostic>{error})
{
}

ScenarioError::ScenarioError(const std::vector<Diagnostic>& errors)
    : std::invalid_argument(errors.at(0).ToString()),
      m_errors(std::make_shared<const std::vector<Diagnostic>>(errors))
{
}

const std::vector<Diagnostic>&
ScenarioError::GetDiagnostics() const
{
    return *m_errors;
}

std::pair<std::string, size_t>
FindNearestName(const std::string& name, const std::vector<std::string>& names)
{
    std::pair<std::string, size_t> nearest{"", std::numeric_limits<size_t>::max()};
    for (const auto& candidate : names)
    {
        const size_t edits = CountEdits(ToLower(name), ToLower(candidate));
        if (edits < nearest.second)
        {
            nearest = {candidate, edits};
        }
    }
    return nearest;
}

} // namespace iotledger
} // namespace ns3
