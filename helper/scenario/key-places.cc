/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-places.h"

#include "ns3/diagnostic-code.h"
#include "ns3/name-list.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <cctype>
#include <iterator>

namespace ns3
{
namespace iotledger
{
namespace
{

constexpr std::size_t MOST_LISTED_PLACES = 4; //!< in an error; more are no help

std::string
FoldKeyCase(std::string text)
{
    std::transform(text.begin(), text.end(), text.begin(), [](unsigned char letter) {
        return static_cast<char>(std::tolower(letter));
    });
    return text;
}

/// @return the words of a key: what stands between dots, brackets, stars and spaces.
std::vector<std::string>
SplitKeyWords(const std::string& key)
{
    constexpr const char* BETWEEN = ".[]* \t";
    std::vector<std::string> words;
    for (auto begin = key.find_first_not_of(BETWEEN); begin != std::string::npos;)
    {
        const auto end = key.find_first_of(BETWEEN, begin);
        words.push_back(key.substr(begin, end - begin));
        begin = key.find_first_not_of(BETWEEN, end);
    }
    return words;
}

std::string
DropBrackets(std::string key)
{
    for (auto open = key.find('['); open != std::string::npos; open = key.find('['))
    {
        key.erase(open, std::min(key.find(']', open), key.size()) - open + 1);
    }
    return key;
}

/// @return the label and the name of a list's entry, as far as it has them.
std::vector<std::string>
ListEntryNames(const ScenarioValue& entry)
{
    std::vector<std::string> names;
    for (const char* field : {"label", "name"})
    {
        if (const auto* name = entry.Find(field); name && !name->text.empty())
        {
            names.push_back(name->text);
        }
    }
    return names;
}

ScenarioValue
PrintInFileOrder(const ScenarioPoint& point)
{
    auto printed = point.Print();
    auto faults = *point.ScenarioTree::Print().Find("faults");
    faults.Sort();
    printed.Put("faults", std::move(faults));
    return printed;
}

[[noreturn]] void
RefuseMissingEntry(const std::string& key, const std::string& examples)
{
    throw ScenarioError(Diagnostic::Because(DiagnosticCode::UNKNOWN_ENTRY,
                                            {},
                                            key,
                                            "expected an entry that this scenario has" +
                                                (examples.empty() ? "" : ", as in " + examples)));
}

} // namespace

KeyPlaces::KeyPlaces(const ScenarioPoint& point)
    : KeyPlaces(PrintInFileOrder(point))
{
}

KeyPlaces::KeyPlaces(ScenarioValue scenario)
    : m_scenario(std::move(scenario))
{
    Add({&m_scenario, 0, 0, {}, {}, ""});
}

const ScenarioValue&
KeyPlaces::GetScenario() const
{
    return m_scenario;
}

std::vector<KeyPlace>
KeyPlaces::Match(const std::string& key, const Keys& preferred, bool isSingle) const
{
    return DescribeAll(MatchNodes(key, preferred, isSingle));
}

std::vector<KeyPlace>
KeyPlaces::Find(const std::string& key, const Keys& preferred, bool isSingle) const
{
    return DescribeAll(FindNodes(key, preferred, isSingle));
}

std::vector<KeyPath>
KeyPlaces::FindTargets(const std::string& key) const
{
    std::vector<KeyPath> targets;
    const auto open = key.rfind('[');
    if (open == std::string::npos)
    {
        for (auto& place : Find(key, {}, true))
        {
            targets.push_back(std::move(place.steps));
        }
        return targets;
    }
    const auto close = std::min(key.find(']', open), key.size());
    const auto lists = FindNodes(key.substr(0, open), {}, false);
    const auto fields = SplitKeyWords(key.substr(close));
    const auto words = SplitKeyWords(FoldKeyCase(key.substr(close)));
    for (const auto entry : SelectEntries(lists, key.substr(open + 1, close - open - 1), key))
    {
        Indices found;
        for (auto node = entry + 1; node < m_nodes[entry].end; ++node)
        {
            if (Fits(words, node))
            {
                found.push_back(node);
            }
        }
        auto& steps = targets.emplace_back(Describe(found.size() == 1 ? found[0] : entry).steps);
        if (found.size() != 1)
        {
            steps.insert(steps.end(), fields.begin(), fields.end());
        }
    }
    return targets;
}

void
KeyPlaces::Add(Node node)
{
    const auto index = m_nodes.size();
    const auto& value = *node.value;
    const auto key = node.key;
    const bool isSingleGroup = value.kind == ScenarioValue::Kind::MAP && node.step &&
                               std::holds_alternative<std::string>(*node.step) &&
                               ScenarioSchema::IsSection(key + "[]");
    for (const auto& word : std::set<std::string>(node.words.begin(), node.words.end()))
    {
        m_byWord[word].push_back(index);
    }
    m_nodes.push_back(std::move(node));
    if (isSingleGroup)
    {
        Add({&value, index, 0, {}, {"0"}, key});
    }
    else
    {
        for (const auto& [field, location, inner] : value.entries)
        {
            Add({&inner, index, 0, field, {FoldKeyCase(field)}, JoinKey(key, field)});
        }
    }
    for (std::size_t position = 0; position < value.items.size(); ++position)
    {
        Words words{std::to_string(position)};
        for (const auto& name : ListEntryNames(value.items[position]))
        {
            words.push_back(FoldKeyCase(name));
        }
        Add({&value.items[position], index, 0, position, std::move(words), key});
    }
    m_nodes[index].end = m_nodes.size();
}

bool
KeyPlaces::Fits(const Words& words, std::size_t node) const
{
    if (words.empty() || !std::ranges::contains(m_nodes[node].words, words.back()))
    {
        return false;
    }
    auto word = words.rbegin();
    for (; node != 0 && word != words.rend(); node = m_nodes[node].parent)
    {
        word += std::ranges::contains(m_nodes[node].words, *word) ? 1 : 0;
    }
    return word == words.rend();
}

std::optional<std::string>
KeyPlaces::GetText(std::size_t node) const
{
    using Kind = ScenarioValue::Kind;
    const auto& value = *m_nodes[node].value;
    if (value.kind != Kind::LIST && value.kind != Kind::MAP)
    {
        return value.text;
    }
    const bool isWholeKey = m_nodes[node].key != m_nodes[m_nodes[node].parent].key;
    const auto* key = isWholeKey ? ScenarioSchema::Find(m_nodes[node].key) : nullptr;
    if (!key || !key->GetSingleForm() || value.items.empty())
    {
        return std::nullopt;
    }
    if (key->GetSingleForm() == ScenarioForm::COUNT)
    {
        return std::to_string(value.items.size());
    }
    const auto& row = value.items.front().items;
    return row.empty() ? std::nullopt : std::optional(row.back().text);
}

KeyPlace
KeyPlaces::Describe(std::size_t node) const
{
    KeyPlace place{{}, m_nodes[node].key, "", GetText(node)};
    for (; node != 0; node = m_nodes[node].parent)
    {
        const auto& step = m_nodes[node].step;
        if (!step)
        {
            continue;
        }
        place.steps.insert(place.steps.begin(), *step);
        if (const auto* field = std::get_if<std::string>(&*step))
        {
            place.name.insert(0, "." + *field);
            continue;
        }
        const auto names = ListEntryNames(*m_nodes[node].value);
        place.name.insert(0, "[" + (names.empty() ? m_nodes[node].words : names).front() + "]");
    }
    place.name.erase(0, 1);
    return place;
}

std::string
KeyPlaces::ListFirst(const Indices& nodes) const
{
    std::vector<std::string> names;
    for (std::size_t i = 0; i < std::min(nodes.size(), MOST_LISTED_PLACES); ++i)
    {
        names.push_back(Describe(nodes[i]).name);
    }
    return ListNames(names);
}

KeyPlaces::Indices
KeyPlaces::Select(const Words& words, bool isSingle) const
{
    Indices found;
    if (const auto named = words.empty() ? m_byWord.end() : m_byWord.find(words.back());
        named != m_byWord.end())
    {
        std::copy_if(named->second.begin(),
                     named->second.end(),
                     std::back_inserter(found),
                     [&](auto node) { return Fits(words, node) && (!isSingle || GetText(node)); });
    }
    return found;
}

KeyPlaces::Indices
KeyPlaces::MatchNodes(const std::string& key, const Keys& preferred, bool isSingle) const
{
    const auto words = SplitKeyWords(FoldKeyCase(key));
    auto found = Select(words, isSingle);
    const auto prefer = [&](const auto& isPreferred) {
        Indices some;
        std::copy_if(found.begin(), found.end(), std::back_inserter(some), isPreferred);
        found = some.empty() ? found : some;
    };
    prefer([&](auto node) { return SplitKeyWords(FoldKeyCase(m_nodes[node].key)) == words; });
    prefer([&](auto node) { return preferred.count(m_nodes[node].key) > 0; });
    if (found.empty())
    {
        const auto others = Select(SplitKeyWords(FoldKeyCase(DropBrackets(key))), isSingle);
        if (!others.empty())
        {
            RefuseMissingEntry(key, ListFirst(others));
        }
    }
    return found;
}

KeyPlaces::Indices
KeyPlaces::FindNodes(const std::string& key, const Keys& preferred, bool isSingle) const
{
    auto found = MatchNodes(key, preferred, isSingle);
    const auto differs = [&](auto node) {
        return m_nodes[node].key != m_nodes[found[0]].key ||
               (isSingle && GetText(node) != GetText(found[0]));
    };
    if (std::any_of(found.begin(), found.end(), differs))
    {
        const auto* more = found.size() > MOST_LISTED_PLACES ? " …" : "";
        throw ScenarioError(
            Diagnostic::Because(DiagnosticCode::AMBIGUOUS_KEY,
                                {},
                                key,
                                Format("expected one key, found {}{}", ListFirst(found), more)));
    }
    return found;
}

std::vector<KeyPlace>
KeyPlaces::DescribeAll(const Indices& nodes) const
{
    std::vector<KeyPlace> places;
    places.reserve(nodes.size());
    for (const auto node : nodes)
    {
        places.push_back(Describe(node));
    }
    return places;
}

KeyPlaces::Indices
KeyPlaces::SelectEntries(const Indices& lists,
                         const std::string& name,
                         const std::string& key) const
{
    const bool isAny = SplitKeyWords(name).empty();
    auto word = FoldKeyCase(name);
    word.erase(0, word.find_first_not_of(' '));
    word.erase(word.find_last_not_of(' ') + 1);
    const auto named = m_byWord.find(word);
    Indices entries;
    Indices last; // of all entries
    for (const auto list : lists)
    {
        // The entries of a list have its key; the fields of a map have longer ones.
        const auto isEntry = [&](std::size_t node) {
            return m_nodes[node].parent == list && m_nodes[node].key == m_nodes[list].key;
        };
        if (!isAny && named != m_byWord.end())
        {
            std::copy_if(named->second.begin(),
                         named->second.end(),
                         std::back_inserter(entries),
                         isEntry);
        }
        for (auto node = list + 1; (isAny || entries.empty()) && node < m_nodes[list].end;
             node = m_nodes[node].end)
        {
            if (isEntry(node))
            {
                last = {node};
                entries.insert(entries.end(), isAny ? 1 : 0, node);
            }
        }
    }
    if (entries.empty() && !lists.empty())
    {
        RefuseMissingEntry(key, ListFirst(last));
    }
    return entries;
}

} // namespace iotledger
} // namespace ns3
