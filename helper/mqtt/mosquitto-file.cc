/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mosquitto-file.h"

#include "ns3/scenario-file.h"
#include "ns3/utf8.h"
#include "ns3/written-text.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <filesystem>
#include <set>
#include <sstream>

namespace ns3
{
namespace iotledger
{

namespace
{

namespace fs = std::filesystem;

constexpr const char* BLANKS = " \t\r";

std::string
TrimBlanks(const std::string& text)
{
    const auto first = text.find_first_not_of(BLANKS);
    if (first == std::string::npos)
    {
        return "";
    }
    return text.substr(first, text.find_last_not_of(BLANKS) - first + 1);
}

std::string
LowerLetters(std::string text)
{
    for (char& letter : text)
    {
        letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
    }
    return text;
}

/// @return the lines of a file that are neither empty nor comments, with their locations.
std::vector<std::pair<std::string, ScenarioLocation>>
ReadMosquittoLines(const std::string& path,
                   const ScenarioLocation& location,
                   const std::string& key)
{
    std::istringstream stream(ToUtf8(ReadNamedFile(path, location, key)));
    std::vector<std::pair<std::string, ScenarioLocation>> lines;
    ScenarioLocation place{path, 0};
    for (std::string line; std::getline(stream, line);)
    {
        ++place.line;
        line = TrimBlanks(line);
        if (line.empty() || line.front() == '#')
        {
            continue;
        }
        if (GetTextPrefix(line) < line.size())
        {
            throw ScenarioError(place, key, "a line of text in UTF-8", "other bytes");
        }
        lines.emplace_back(line, place);
    }
    return lines;
}

} // namespace

std::vector<std::string>
MosquittoOption::GetWords(std::size_t kept) const
{
    std::istringstream stream(value);
    std::vector<std::string> words;
    for (std::string word; stream >> word && (words.size() < kept || word.front() != '#');)
    {
        words.push_back(word);
    }
    return words;
}

std::string
MosquittoOption::GetText() const
{
    auto text = TrimBlanks(value.substr(0, std::min(value.find(" #"), value.find("\t#"))));
    if (text.empty() || text.front() == '#')
    {
        Refuse("a value");
    }
    return text;
}

bool
MosquittoOption::GetFlag() const
{
    const auto text = LowerLetters(GetText());
    if (text != "true" && text != "false" && text != "1" && text != "0")
    {
        Refuse("true or false");
    }
    return text == "true" || text == "1";
}

int64_t
MosquittoOption::GetNumber() const
{
    const auto text = GetText();
    int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || end != text.data() + text.size())
    {
        Refuse("a whole number without a unit or separators");
    }
    return number;
}

void
MosquittoOption::Refuse(const std::string& expected) const
{
    throw ScenarioError(location, name, expected, value);
}

std::optional<std::string>
MosquittoOption::FindFile(const std::string& folder) const
{
    auto text = GetText();
    std::replace(text.begin(), text.end(), '\\', '/'); // of a broker on Windows
    const fs::path written(text);
    const fs::path relative = written.relative_path();
    const std::vector<fs::path> steps(relative.begin(), relative.end());
    std::vector<fs::path> candidates;
    for (std::size_t skipped = 0; skipped < steps.size(); ++skipped)
    {
        fs::path tail;
        for (std::size_t step = skipped; step < steps.size(); ++step)
        {
            tail /= steps[step];
        }
        if (!tail.empty())
        {
            candidates.push_back(folder / tail);
        }
        if (skipped + 1 < steps.size() && !steps[skipped + 1].empty())
        {
            candidates.push_back(fs::path(folder).parent_path() / tail);
        }
    }
    if (written.is_absolute())
    {
        // The file belongs to this machine's own broker only if the configuration does, too.
        const auto within = written.lexically_normal().lexically_relative(folder);
        const bool isOwn = !within.empty() && *within.begin() != "..";
        const bool isSystems = text.rfind("/etc/", 0) == 0 && folder.rfind("/etc/", 0) != 0;
        if (isOwn || !isSystems)
        {
            candidates.insert(candidates.begin(), written);
        }
    }
    for (const auto& candidate : candidates)
    {
        std::error_code error;
        if (fs::exists(candidate, error))
        {
            return candidate.lexically_normal().string();
        }
    }
    return std::nullopt;
}

std::vector<MosquittoOption>
ReadMosquittoOptions(const std::string& path,
                     const ScenarioLocation& location,
                     const std::string& key)
{
    std::vector<MosquittoOption> options;
    for (const auto& [line, place] : ReadMosquittoLines(path, location, key))
    {
        // What follows any other character may be a password, in a file of another kind.
        const auto name = LowerLetters(line);
        const auto end = std::min(name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_.-"),
                                  line.size());
        if (end < line.size() && line[end] != ' ' && line[end] != '\t')
        {
            throw ScenarioError(place,
                                key,
                                "an option, a space and a value, such as 'persistence true'",
                                line.substr(0, end + GetUtf8CharacterSize(line.substr(end))));
        }
        options.push_back({name.substr(0, end), TrimBlanks(line.substr(end)), place});
    }
    return options;
}

std::vector<std::string>
ListMosquittoIncludes(const std::string& folder)
{
    std::vector<std::string> paths;
    std::error_code error;
    for (const auto& entry : fs::directory_iterator(folder, error))
    {
        if (entry.path().extension() == ".conf")
        {
            paths.push_back(entry.path().string());
        }
    }
    std::sort(paths.begin(), paths.end(), [](const std::string& a, const std::string& b) {
        return std::pair(LowerLetters(a), a) < std::pair(LowerLetters(b), b);
    });
    return paths;
}

std::vector<std::string>
ReadMosquittoUsers(const std::string& path, const MosquittoOption& option)
{
    std::vector<std::string> users;
    std::set<std::string> known;
    for (const auto& [line, place] : ReadMosquittoLines(path, option.location, option.name))
    {
        const auto colon = line.find(':');
        const auto user = TrimBlanks(line.substr(0, colon));
        if (colon != std::string::npos && !user.empty() && known.insert(user).second)
        {
            users.push_back(user);
        }
    }
    return users;
}

} // namespace iotledger
} // namespace ns3
