/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "module-arguments.h"

#include "ns3/scenario-yaml.h"
#include "ns3/text-pattern.h"
#include "ns3/written-text.h"

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <string_view>

namespace ns3
{
namespace iotledger
{
namespace
{

constexpr std::string_view NUMBER_STARTS = "+-.0123456789";

std::string
QuoteAsJson(const std::string& text)
{
    return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

/// @return the JSON of the number or flag that an unquoted scalar is; empty if it is a string.
std::string
FindPlainValue(std::string text)
{
    static const TextPattern yes("true|True|TRUE");
    static const TextPattern no("false|False|FALSE");
    static const TextPattern based("[-+]?0(b[01]+|o[0-7]+|x[0-9a-fA-F]+)");
    static const TextPattern decimal("([-+]?[0-9]+(\\.[0-9]*)?|\\.[0-9]+)([eE][-+]?[0-9]+)?");
    if (yes.Matches(text) || no.Matches(text))
    {
        return yes.Matches(text) ? "true" : "false";
    }
    if (text.empty() || text.front() == '_' || text.back() == '_')
    {
        return "";
    }
    std::erase(text, '_');
    if (based.Matches(text))
    {
        const auto letter = text.find_first_of("box");
        const int base = text[letter] == 'b' ? 2 : text[letter] == 'o' ? 8 : 16;
        return std::to_string(std::strtoll(text.erase(letter, 1).c_str(), nullptr, base));
    }
    if (!decimal.Matches(text))
    {
        return "";
    }
    return nlohmann::json::accept(text) ? text
                                        : nlohmann::json(std::strtod(text.c_str(), nullptr)).dump();
}

/// @param marked the same value, in which quoted scalars that look like numbers or flags differ
void
AddTypes(ScenarioValue& value, const ScenarioValue& marked)
{
    for (std::size_t i = 0; i < value.items.size(); ++i)
    {
        AddTypes(value.items[i], marked.items.at(i));
    }
    for (std::size_t i = 0; i < value.entries.size(); ++i)
    {
        AddTypes(value.entries[i].value, marked.entries.at(i).value);
    }
    if (value.text.empty())
    {
        return;
    }
    if (const auto plain = value.text == marked.text ? FindPlainValue(value.text) : "";
        !plain.empty())
    {
        value.text = plain;
    }
    else if (nlohmann::json::accept(value.text) ||
             NUMBER_STARTS.find(value.text.front()) != std::string_view::npos)
    {
        value.text = QuoteAsJson(value.text); // Python would read 007 as a number, too
    }
}

std::string
WriteAsJson(const ScenarioValue& value)
{
    if (value.IsScalar())
    {
        return nlohmann::json::accept(value.text) ? value.text : QuoteAsJson(value.text);
    }
    std::string inner;
    for (const auto& item : value.items)
    {
        inner += (inner.empty() ? "" : ",") + WriteAsJson(item);
    }
    for (const auto& entry : value.entries)
    {
        inner += (inner.empty() ? "" : ",") + QuoteAsJson(entry.key) + ":";
        inner += WriteAsJson(entry.value);
    }
    return value.kind == ScenarioValue::Kind::LIST  ? "[" + inner + "]"
           : value.kind == ScenarioValue::Kind::MAP ? "{" + inner + "}"
                                                    : "null";
}

} // namespace

ScenarioValue
ReadTypedYaml(const std::string& text, const ScenarioLocation& location)
{
    // ReadYaml does not tell whether a scalar was quoted. A second reading does, with a letter
    // after each quotation mark that may open a number or a flag.
    std::string marked;
    for (const char letter : ToUtf8(text))
    {
        const bool followsQuote =
            !marked.empty() && (marked.back() == '"' || marked.back() == '\'');
        if (followsQuote && (NUMBER_STARTS.find(letter) != std::string_view::npos ||
                             std::string_view("tTfF").find(letter) != std::string_view::npos))
        {
            marked += 'q';
        }
        marked += letter;
    }
    auto value = ReadYaml(text, location);
    AddTypes(value, ReadYaml(marked, location));
    ApplyMergeKeys(value);
    return value;
}

RoundArguments
ReadModuleArguments(const ScenarioValue& arguments, const std::string& name)
{
    constexpr std::size_t LONGEST = 4096; // [B] of a text that ReadYaml takes
    RoundArguments texts;
    for (const auto& [key, location, value] : arguments.entries)
    {
        const auto& text = texts[key] = value.IsScalar() ? value.text : WriteAsJson(value);
        if (text.size() > LONGEST)
        {
            throw ScenarioError(location,
                                std::string(name).append(".").append(key),
                                "an argument of at most 4096 bytes as JSON",
                                std::to_string(text.size()),
                                "the module can read more from a file");
        }
    }
    return texts;
}

} // namespace iotledger
} // namespace ns3
