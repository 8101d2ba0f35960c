/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef JSON_SYNTAX_H
#define JSON_SYNTAX_H

#include "ns3/diagnostic-code.h"
#include "ns3/scenario-error.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @return the line at which a file stops being JSON, and why; nothing if it is JSON.
 * @param text of the file at @p path
 * @param key of the scenario that leads to the file
 */
inline std::optional<Diagnostic>
FindJsonMistake(const std::string& text, const std::string& path, const std::string& key)
{
    if (text.find_first_not_of(" \t\r\n") == std::string::npos)
    {
        return Diagnostic::Because(DiagnosticCode::EMPTY_FILE, {path, 1}, key, "the file is empty");
    }
    std::size_t place = 0;
    std::string what;
    try
    {
        [[maybe_unused]] const auto document = nlohmann::json::parse(text);
        return std::nullopt;
    }
    catch (const nlohmann::json::parse_error& error)
    {
        place = std::clamp<std::size_t>(error.byte, 1, text.size()) - 1;
        what = error.what(); // … while parsing object key - unexpected '}'; expected string literal
        const auto dash = what.find(" - ");
        what = what.substr(dash == std::string::npos ? 0 : dash + 3);
        what = what.substr(0, what.find("; last read"));
    }
    catch (const nlohmann::json::out_of_range&)
    {
        return Diagnostic::Because(DiagnosticCode::INVALID_SYNTAX,
                                   {path, 0},
                                   key,
                                   "invalid JSON, a number is too large");
    }
    const auto before = place == 0 ? place : text.find_last_not_of(" \t\r\n", place - 1);
    if ((text[place] == '}' || text[place] == ']') && before < place && text[before] == ',')
    {
        what = "a comma after the last item";
        place = before;
    }
    const auto start = place == 0 ? 0 : text.rfind('\n', place - 1) + 1; // after npos comes 0
    const auto line = 1 + static_cast<int>(std::count(text.begin(), text.begin() + start, '\n'));
    auto error = Diagnostic::Because(DiagnosticCode::INVALID_SYNTAX,
                                     {path, line},
                                     key,
                                     "invalid JSON, " + what);
    if (const auto first = text.find_first_not_of(" \t\r", start); first <= place)
    {
        error.value = text.substr(first, text.find_first_of("\r\n", first) - first);
    }
    return error;
}

} // namespace iotledger
} // namespace ns3

#endif // JSON_SYNTAX_H
