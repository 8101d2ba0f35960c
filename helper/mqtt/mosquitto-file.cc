/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mosquitto-file.h"

#include "ns3/diagnostic-code.h"
#include "ns3/mqtt-string.h"
#include "ns3/scenario-file.h"
#include "ns3/text-pattern.h"
#include "ns3/written-text.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>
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

constexpr const char* BLANKS = " \t\r\v\f";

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

bool
IsPasswordHash(const std::string& text)
{
    return text.starts_with("$6$") || text.starts_with("$7$") || text.starts_with("$argon2id$");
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
MosquittoOption::GetWord() const
{
    return value.substr(0, value.find_first_of(BLANKS));
}

std::string
MosquittoOption::GetText() const
{
    return TrimBlanks(value.substr(0, std::min(value.find(" #"), value.find("\t#"))));
}

bool
MosquittoOption::GetFlag() const
{
    const auto word = LowerMosquittoWord(GetWord());
    return word == "true" || word == "1";
}

int64_t
MosquittoOption::GetNumber() const
{
    return ReadMosquittoNumber(value);
}

void
MosquittoOption::Refuse(const std::string& expected) const
{
    static const TextPattern harmless("(-?[0-9]{1,10}[a-z]?)?");
    if (const auto text = GetText(); harmless.Matches(text.substr(0, 16)))
    {
        throw ScenarioError(location, name, expected, text);
    }
    RefuseLine(name, expected);
}

void
MosquittoOption::RefuseLine(const std::string& key, const std::string& expected) const
{
    Diagnostic error{DiagnosticCode::INVALID_VALUE, location, key, expected};
    error.isSecret = true;
    throw ScenarioError(error);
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
        const bool isSystems = text.starts_with("/etc/") && !folder.starts_with("/etc/");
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

MosquittoFile
MosquittoFile::Read(const std::string& path,
                    const ScenarioLocation& location,
                    const std::string& key)
{
    const auto bytes = ReadNamedFile(path, location, key);
    const auto text = ToUtf8(bytes);
    MosquittoFile file;
    if (text != bytes)
    {
        file.misspelled = {path, 1};
    }
    std::istringstream stream(text);
    ScenarioLocation place{path, 0};
    for (std::string written; std::getline(stream, written);)
    {
        ++place.line;
        const auto line = TrimBlanks(written);
        if (line.empty() || written.front() == '#')
        {
            continue;
        }
        const auto name = LowerMosquittoWord(line.substr(0, line.find_first_of(BLANKS)));
        const auto begin = written.find_first_not_of(' ');
        const auto token = written.substr(begin, written.find_first_of(" \r", begin) - begin);
        const bool isComment = name.front() == '#';
        const bool isOfPlugIn = token.find("_opt_") != std::string::npos;
        if (!file.misspelled && (isComment || (token != name && !isOfPlugIn)))
        {
            file.misspelled = place;
        }
        if (!isComment)
        {
            file.options.push_back({name, TrimBlanks(line.substr(name.size())), place});
        }
    }
    return file;
}

MosquittoUsers
MosquittoUsers::Read(const std::string& path, const MosquittoOption& option)
{
    std::istringstream stream(ToUtf8(ReadNamedFile(path, option.location, option.name)));
    MosquittoUsers users;
    std::set<std::string> known;
    ScenarioLocation place{path, 0};
    for (std::string line; std::getline(stream, line);)
    {
        ++place.line;
        line = TrimBlanks(line);
        if (line.empty() || line.front() == '#')
        {
            continue;
        }
        const auto colon = line.find(':');
        const auto name = TrimBlanks(line.substr(0, colon));
        if (colon == std::string::npos || name.empty() || !IsMqttString(name) ||
            !IsPasswordHash(TrimBlanks(line.substr(colon + 1))))
        {
            users.skipped.push_back(place);
        }
        else if (known.insert(name).second)
        {
            users.names.push_back(name);
        }
    }
    return users;
}

int64_t
ReadMosquittoNumber(const std::string& text)
{
    return static_cast<int32_t>(std::strtoll(text.c_str(), nullptr, 10));
}

std::string
LowerMosquittoWord(std::string word)
{
    for (char& letter : word)
    {
        letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
    }
    return word;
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
    // src/conf_includedir.c compares letter by letter: A, a, B, b.
    const auto isBefore = [](unsigned char a, unsigned char b) {
        return std::pair(std::toupper(a), a) < std::pair(std::toupper(b), b);
    };
    std::sort(paths.begin(), paths.end(), [&](const std::string& a, const std::string& b) {
        return std::lexicographical_compare(a.begin(), a.end(), b.begin(), b.end(), isBefore);
    });
    return paths;
}

} // namespace iotledger
} // namespace ns3
