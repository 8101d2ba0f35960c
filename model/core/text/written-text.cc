/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "written-text.h"

#include "ns3/text-format.h"

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Spaces that text from web pages and word processors has, and their names.
constexpr std::pair<std::string_view, std::string_view> ODD_SPACES[] = {
    {"\u00a0", "a no-break space"},
    {"\u202f", "a narrow no-break space"},
    {"\u200b", "a zero-width space"},
    {"\u3000", "an ideographic space"}};

/// @return whether a space after @p before and ahead of @p after, on one line, divides what YAML
/// reads: it is at an end of the line, or beside a sign of YAML's.
bool
IsBetweenParts(std::string_view before, std::string_view after)
{
    const bool isQuoted = std::count(before.begin(), before.end(), '"') % 2 == 1 ||
                          std::count(before.begin(), before.end(), '\'') % 2 == 1;
    const bool isComment = before.starts_with("#") || before.find(" #") != before.npos;
    const auto last = before.find_last_not_of(" \t");
    const auto next = after.find_first_not_of(" \t\r");
    return !isQuoted && !isComment &&
           (last == before.npos || next == after.npos ||
            std::string_view(":,[{-").find(before[last]) != std::string_view::npos ||
            std::string_view(":,]}#").find(after[next]) != std::string_view::npos);
}

/// @param text begins with a byte order mark
std::string
FromUtf16(std::string_view text)
{
    const bool isBigEndian = text[0] == '\xfe';
    const auto read = [&](std::size_t place) -> uint32_t {
        const auto first = static_cast<uint8_t>(text[place]);
        const auto second = static_cast<uint8_t>(text[place + 1]);
        return isBigEndian ? first << 8 | second : second << 8 | first;
    };
    std::string result;
    std::size_t next = 2;
    while (next + 1 < text.size())
    {
        uint32_t character = read(next);
        next += 2;
        const bool isHigh = character >> 10 == 0xd800 >> 10; // Unicode 6.2, table 3-5
        if (isHigh && next + 1 < text.size() && read(next) >> 10 == 0xdc00 >> 10)
        {
            character = 0x10000 + ((character & 0x3ff) << 10) + (read(next) & 0x3ff);
            next += 2;
        }
        constexpr uint32_t LEADS[] = {0, 0xc0, 0xe0, 0xf0};
        int followers = character < 0x80 ? 0 : character < 0x800 ? 1 : character < 0x10000 ? 2 : 3;
        result += static_cast<char>(LEADS[followers] | character >> (6 * followers));
        while (followers > 0)
        {
            --followers;
            result += static_cast<char>(0x80 | (character >> (6 * followers) & 0x3f));
        }
    }
    return result.append(text.substr(next)); // half a character
}

} // namespace

std::string
ToUtf8(const std::string& text)
{
    const bool isUtf16 = text.starts_with("\xfe\xff") || text.starts_with("\xff\xfe");
    const bool hasMark = text.starts_with("\xef\xbb\xbf");
    std::string result = isUtf16 ? FromUtf16(text) : text.substr(hasMark ? 3 : 0);
    if (result.find('\n') == std::string::npos)
    {
        std::replace(result.begin(), result.end(), '\r', '\n');
    }
    return result;
}

std::optional<YamlMistake>
FindOddSpace(const std::string& yaml)
{
    const std::string_view text(yaml);
    std::size_t found = text.npos;
    YamlMistake mistake;
    for (const auto& [space, name] : ODD_SPACES)
    {
        for (auto at = text.find(space); at < found; at = text.find(space, at + 1))
        {
            const auto start = text.find_last_of('\n', at) + 1; // after npos comes 0
            const auto before = text.substr(start, at - start);
            const auto rest = text.substr(at + space.size());
            if (IsBetweenParts(before, rest.substr(0, rest.find('\n'))))
            {
                found = at;
                mistake.line =
                    1 + static_cast<int>(std::count(text.begin(), text.begin() + at, '\n'));
                const auto line = text.substr(start, text.find('\n', at) - start);
                mistake.what =
                    Format("{} in column {} instead of a plain space", name, before.size() + 1);
                mistake.text = line.substr(std::min(line.find_first_not_of(' '), line.size()));
            }
        }
    }
    return found == text.npos ? std::nullopt : std::make_optional(mistake);
}

YamlMistake
ExplainYamlError(const std::string& yaml, int line, const std::string& message)
{
    std::size_t start = 0;
    for (int number = 1; number < line && start < yaml.size(); ++number)
    {
        start = std::min(yaml.find('\n', start), yaml.size() - 1) + 1;
    }
    const std::string text = yaml.substr(start, yaml.find_first_of("\r\n", start) - start);
    const auto first = std::min(text.find_first_not_of(" \t"), text.size());
    const bool hasTab = text.find('\t') < first;
    return {line, hasTab ? "a tab where spaces indent" : message, text.substr(first)};
}

} // namespace iotledger
} // namespace ns3
