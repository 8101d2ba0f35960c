/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "node-selection.h"

#include "ns3/diagnostic-code.h"
#include "ns3/scenario-yaml.h"
#include "ns3/text-pattern.h"

#include <algorithm>
#include <cstring>
#include <fnmatch.h>
#include <iterator>
#include <map>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr char WILDCARDS[] = "*?[\\"; //!< of fnmatch, and what takes their meaning away

/// @return what fnmatch says. It takes long, as it converts both texts to wide characters. So a
/// glob whose only wildcard is one star, as most are, is compared by its two ends.
bool
MatchesGlob(const std::string& glob, const std::string& name)
{
    const size_t star = strcspn(glob.c_str(), WILDCARDS);
    if (star == glob.size())
    {
        return glob == name;
    }
    const size_t tail = glob.size() - star - 1;
    if (glob[star] != '*' || strcspn(glob.c_str() + star + 1, WILDCARDS) < tail)
    {
        return fnmatch(glob.c_str(), name.c_str(), 0) == 0;
    }
    return name.size() >= star + tail && memcmp(name.data(), glob.data(), star) == 0 &&
           memcmp(name.data() + name.size() - tail, glob.data() + star + 1, tail) == 0;
}

/// @return the pattern of the numbers of a role's nodes. Compiling one takes far longer than a
/// match.
const TextPattern&
GetNumberPattern(const NodeRole& role)
{
    static std::map<std::string, TextPattern> patterns;
    return patterns.try_emplace(role.number, role.number).first->second;
}

/// @return whether some node could have this name, or a name that begins like this glob does.
bool
CouldMatch(const std::string& glob, const std::vector<NodeRole>& roles)
{
    const size_t special = glob.find_first_of(WILDCARDS);
    const bool isBeginning = special != std::string::npos;
    const std::string start = glob.substr(0, special);
    const auto fits = [&](const NodeRole& role, const std::string& stem) {
        if (!start.starts_with(stem) || (isBeginning && start == stem))
        {
            return isBeginning && stem.starts_with(start);
        }
        const auto& number = GetNumberPattern(role);
        const auto rest = start.substr(stem.size());
        // A beginning may lack a word, and the dot before it.
        return number.Matches(rest) ||
               (isBeginning && (number.Matches(rest + "a") || number.Matches(rest + ".a")));
    };
    const auto fitsRole = [&fits](const NodeRole& role) {
        return std::any_of(role.globs.begin(), role.globs.end(), [&](const std::string& own) {
            return fits(role, own.substr(0, own.find_first_of(WILDCARDS)));
        });
    };
    const auto fitsSection = [&fitsRole](const SectionDescription& section) {
        return std::any_of(section.roles.begin(), section.roles.end(), fitsRole);
    };
    return std::any_of(GetSections().begin(), GetSections().end(), fitsSection) ||
           std::any_of(roles.begin(), roles.end(), fitsRole);
}

} // namespace

std::vector<std::string>
ExpandRole(const std::string& text, const std::vector<NodeRole>& roles)
{
    std::vector<std::string> globs;
    for (const auto& role : roles)
    {
        if (role.name == text && !CouldMatch(text, roles))
        {
            std::copy_if(
                role.globs.begin(), // several sections may have the role
                role.globs.end(),
                std::back_inserter(globs),
                [&globs](const auto& glob) { return !std::ranges::contains(globs, glob); });
        }
    }
    return globs.empty() ? std::vector{text} : globs;
}

NodeSelection::NodeSelection(std::vector<std::string> globs, ScenarioLocation location)
    : m_globs(std::move(globs)),
      m_location(std::move(location))
{
}

NodeSelection
NodeSelection::Read(const ScenarioValue& value,
                    const std::string& key,
                    const std::vector<NodeRole>& roles)
{
    const std::string expected =
        "names or globs of nodes such as broker, device1*, peer1.org1 or orderer*";
    NodeSelection selection;
    selection.m_location = value.location;
    const std::vector<ScenarioValue> single{value};
    const auto& items = value.IsScalar() ? single : value.items;
    for (const auto& item : items)
    {
        const auto globs = ExpandRole(item.text, roles);
        if (!item.IsScalar() || (globs.front() == item.text && !CouldMatch(item.text, roles)))
        {
            const auto code =
                item.IsScalar() ? DiagnosticCode::UNKNOWN_NODE : DiagnosticCode::INVALID_VALUE;
            throw ScenarioError(code, item.location, key, expected, WriteYamlLine(item));
        }
        selection.m_globs.insert(selection.m_globs.end(), globs.begin(), globs.end());
    }
    if (selection.m_globs.empty())
    {
        throw ScenarioError(value.location, key, expected, WriteYamlLine(value));
    }
    return selection;
}

bool
NodeSelection::Matches(const std::string& node) const
{
    return std::any_of(m_globs.begin(), m_globs.end(), [&](const std::string& glob) {
        return MatchesGlob(glob, node);
    });
}

const std::vector<std::string>&
NodeSelection::GetGlobs() const
{
    return m_globs;
}

const ScenarioLocation&
NodeSelection::GetLocation() const
{
    return m_location;
}

ScenarioValue
NodeSelection::Write() const
{
    std::vector<ScenarioValue> items;
    for (const auto& glob : m_globs)
    {
        items.push_back(ScenarioValue::MakeScalar(glob));
    }
    return ScenarioValue::MakeList(std::move(items));
}

void
NodeIndex::Add(const NodeSelection& selection)
{
    for (const auto& glob : selection.GetGlobs())
    {
        const auto beginning = glob.substr(0, glob.find_first_of(WILDCARDS));
        m_globs[beginning].push_back({glob, m_count});
        m_lengths.insert(beginning.size());
        const auto stem = beginning.substr(0, beginning.find_first_of("0123456789"));
        const auto rest = glob.substr(stem.size());
        if (!rest.empty() && rest != "*" && rest != "[1-9]*") // these match no number, or all
        {
            m_numberedStems.insert(stem);
        }
    }
    ++m_count;
}

std::vector<std::size_t>
NodeIndex::Find(const std::string& node) const
{
    std::vector<std::size_t> found;
    for (const std::size_t length : m_lengths)
    {
        if (length > node.size())
        {
            break;
        }
        const auto globs = m_globs.find(node.substr(0, length));
        if (globs == m_globs.end())
        {
            continue;
        }
        for (const auto& [text, selection] : globs->second)
        {
            ++m_comparisons;
            if (MatchesGlob(text, node))
            {
                found.push_back(selection);
            }
        }
    }
    std::sort(found.begin(), found.end());
    found.erase(std::unique(found.begin(), found.end()), found.end());
    return found;
}

std::optional<std::size_t>
NodeIndex::FindFirst(const std::string& node) const
{
    const auto found = Find(node);
    return found.empty() ? std::nullopt : std::optional(found.front());
}

bool
NodeIndex::MaySelectByNumber(const std::string& stem) const
{
    for (std::size_t length = 0; length <= stem.size(); ++length)
    {
        if (m_numberedStems.count(stem.substr(0, length)) > 0)
        {
            return true;
        }
    }
    return false;
}

uint64_t
NodeIndex::GetComparisons() const
{
    return m_comparisons;
}

} // namespace iotledger
} // namespace ns3
