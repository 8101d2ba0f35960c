/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "secret-keys.h"

#include "ns3/diagnostic-code.h"
#include "ns3/error-recovery.h"
#include "ns3/near-names.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-yaml.h"
#include "ns3/text-format.h"
#include "ns3/written-text.h"

#include <algorithm>
#include <cctype>
#include <sstream>
#include <vector>

namespace ns3
{
namespace iotledger
{
namespace
{

/// A secret key, such as mqtt.users[].password.
struct SecretKey
{
    std::string word;     //!< password
    std::string list;     //!< mqtt.users; the key itself if it is in no list
    std::string listWord; //!< users
};

const std::vector<SecretKey>&
GetSecretKeys()
{
    static const auto secrets = [] {
        std::vector<SecretKey> found;
        for (const auto& key : ScenarioSchema::GetKeys())
        {
            if (const auto& name = key.GetName(); key.IsSecret())
            {
                const auto list = name.substr(0, name.find('['));
                found.push_back(
                    {name.substr(name.rfind('.') + 1), list, list.substr(list.rfind('.') + 1)});
            }
        }
        return found;
    }();
    return secrets;
}

bool
IsLetterOrDigit(unsigned char sign)
{
    return std::isalnum(sign) != 0;
}

/// @return the place behind the first @p word in @p text, in any case of letters, that is followed
/// by a sign such as a colon; npos if there is none. @param signs that may follow; empty: any
std::size_t
FindEndOfWord(const std::string& text, const std::string& word, const std::string& signs = "")
{
    const auto isSame = [](unsigned char a, unsigned char b) {
        return std::tolower(a) == std::tolower(b);
    };
    for (auto at = text.begin();
         (at = std::search(at, text.end(), word.begin(), word.end(), isSame)) != text.end();
         ++at)
    {
        const std::size_t end = at - text.begin() + word.size();
        if (end < text.size() && !IsLetterOrDigit(text[end]) &&
            (signs.empty() || signs.find(text[end]) != std::string::npos))
        {
            return end;
        }
    }
    return std::string::npos;
}

/// @return whether a text has a misspelling of @p word, with a colon or an equals sign behind it.
bool
HasMisspeltKey(const std::string& text, const std::string& word)
{
    constexpr std::size_t MOST_EDITS = 2;
    for (auto end = text.find_first_of(":="); end != std::string::npos;
         end = text.find_first_of(":=", end + 1))
    {
        auto begin = end;
        while (begin > 0 && end - begin <= word.size() + MOST_EDITS &&
               IsLetterOrDigit(text[begin - 1]))
        {
            --begin;
        }
        if (FindNearestName(text.substr(begin, end - begin), {word}).second <= MOST_EDITS)
        {
            return true;
        }
    }
    return false;
}

/// @return whether a text has a URL with a user and a password, as in mqtt://ann:secret@broker.
bool
HasUserInfo(const std::string& text)
{
    const auto scheme = text.find("://");
    const auto at = scheme == std::string::npos ? scheme : text.find('@', scheme);
    return at != std::string::npos && text.find(':', scheme + 1) < at;
}

/// @return whether a text has the name of a secret key or of its list, with more behind it.
bool
MentionsSecret(const std::string& text)
{
    return std::any_of(GetSecretKeys().begin(), GetSecretKeys().end(), [&text](const auto& secret) {
        return FindEndOfWord(text, secret.word) != std::string::npos ||
               HasMisspeltKey(text, secret.word) || HasUserInfo(text) ||
               FindEndOfWord(text, secret.listWord, ":=\"'") != std::string::npos;
    });
}

/// @return a key of a scenario, of its sweep or of --set as the schema has it.
std::string
ToSchemaKey(const std::string& key)
{
    const std::string prefix = "sweep.";
    return EmptyBrackets(key.substr(key.starts_with(prefix) ? prefix.size() : 0));
}

/// @return the secret whose list @p key is, or is in; null if there is none.
const SecretKey*
FindSecretAround(const std::string& key)
{
    const auto pattern = ToSchemaKey(key);
    for (const auto& secret : GetSecretKeys())
    {
        if (IsWithin(pattern, secret.list) || pattern.starts_with(secret.list + "["))
        {
            return &secret;
        }
    }
    return nullptr;
}

/// @return whether a word is, or misspells, a field of a list that has a secret key.
bool
IsLikeField(const std::string& word)
{
    return std::all_of(word.begin(), word.end(), IsLetterOrDigit) &&
           std::any_of(GetSecretKeys().begin(), GetSecretKeys().end(), [&word](const auto& secret) {
               const auto& fields = ScenarioSchema::GetFields(secret.list + "[]");
               return !FindMisspeltName(word, fields).empty();
           });
}

/// @return whether a word has some of the letters of @p field, from the first on: pwd, passwd.
bool
Abbreviates(const std::string& word, const std::string& field)
{
    constexpr std::size_t SHORTEST = 3;
    std::size_t found = 0;
    for (const char letter : field)
    {
        found += found < word.size() && word[found] == letter ? 1 : 0;
    }
    return word.size() >= SHORTEST && word.front() == field.front() && found == word.size();
}

/// @return whether a word abbreviates a field of a list that has a secret key, or joins two of
/// them, as user_name does.
bool
IsMadeOfFields(const std::string& word)
{
    std::vector<std::string> fields;
    for (const auto& secret : GetSecretKeys())
    {
        for (const auto& field : ScenarioSchema::GetFields(secret.list + "[]"))
        {
            fields.push_back(SimplifyName(field));
        }
    }
    const auto simple = SimplifyName(word);
    return std::any_of(fields.begin(), fields.end(), [&](const std::string& field) {
        return Abbreviates(simple, field) ||
               (simple.starts_with(field) &&
                std::ranges::contains(fields, simple.substr(field.size())));
    });
}

void
HideValue(Diagnostic& error)
{
    if (error.value)
    {
        error.isSecret = true;
        error.value.reset();
        if (error.hint.starts_with("write ")) // another spelling of the value
        {
            error.hint.clear();
        }
    }
}

/// @return the lines of a text from the section that has @p line up to that line; 0: all lines.
std::vector<std::string>
GetLinesOfSection(const std::string& text, int line)
{
    std::vector<std::string> lines;
    std::istringstream stream(text);
    std::string next;
    for (int number = 1; (line == 0 || number <= line) && std::getline(stream, next); ++number)
    {
        const auto colon = next.find(':');
        if (line > 0 && colon != std::string::npos &&
            std::ranges::contains(ScenarioSchema::GetFields(""), next.substr(0, colon)))
        {
            lines.clear();
        }
        lines.push_back(next);
    }
    return lines;
}

/// @return the hint for a line in which a secret begins with a sign of YAML; otherwise nothing.
std::string
SuggestQuotes(const std::string& line)
{
    for (const auto& secret : GetSecretKeys())
    {
        const auto start = line.find_first_not_of(": ", FindEndOfWord(line, secret.word, ":"));
        if (start != std::string::npos && !IsLetterOrDigit(line[start]))
        {
            return "a " + secret.word + " with a sign such as @ or * needs quotes";
        }
    }
    return "";
}

} // namespace

Diagnostic
HideSecrets(Diagnostic error)
{
    if (error.code == DiagnosticCode::MORE_ERRORS)
    {
        return error;
    }
    if (error.value && MentionsSecret(*error.value))
    {
        HideValue(error);
    }
    const auto* known = ScenarioSchema::Find(ToSchemaKey(error.key));
    const auto* around = FindSecretAround(error.key);
    if (around && !known)
    {
        const auto end = error.key.find(around->list) + around->list.size();
        const auto dot = error.key.find('.', end);
        const auto word = dot == std::string::npos ? "" : error.key.substr(dot + 1);
        if (!word.empty() && !IsLikeField(word) && !IsMadeOfFields(word))
        {
            error.key.erase(dot);
            error.hint = Format(
                "known here: {}; a {} needs a space after its colon, and quotes if it has a comma",
                ListNames(ScenarioSchema::GetFields(around->list + "[]")),
                around->word);
            HideValue(error);
        }
        else if (error.value != word)
        {
            HideValue(error);
        }
    }
    else if (around && (known->IsSecret() || known->GetName() == around->list))
    {
        HideValue(error);
    }
    for (const auto& secret : GetSecretKeys())
    {
        if (const auto end = FindEndOfWord(error.key, secret.word, ":= \t");
            end != std::string::npos)
        {
            error.key.erase(end);
            HideValue(error);
        }
    }
    return error;
}

std::string
NameUnknownKey(const std::string& section, const ScenarioEntry& entry)
{
    const bool hasValue = entry.value.kind != ScenarioValue::Kind::NOTHING;
    return hasValue || !FindSecretAround(section) ? entry.key : "(hidden)";
}

ScenarioValue
ReadScenarioYaml(const std::string& text, const ScenarioLocation& location, const std::string& key)
{
    try
    {
        return ReadYaml(text, location);
    }
    catch (const ScenarioError& refusal)
    {
        auto error = refusal.GetDiagnostics().front();
        auto lines = GetLinesOfSection(ToUtf8(text), error.location.line);
        lines.insert(lines.begin(), key + ": ");
        if (FindSecretAround(key) || std::any_of(lines.begin(), lines.end(), MentionsSecret))
        {
            HideValue(error);
            const bool isPlain = error.key.empty() || IsLikeField(error.key) ||
                                 std::ranges::contains(ScenarioSchema::GetFields(""), error.key);
            error.key = isPlain ? error.key : "(hidden)";
            error.reason = error.reason.substr(0, error.reason.find(": ")); // the parser may quote
            if (const auto hint = SuggestQuotes(lines.front() + lines.back()); !hint.empty())
            {
                error.hint = hint;
            }
        }
        error.key = error.key.empty() ? key : error.key;
        throw ScenarioError(HideSecrets(error));
    }
}

} // namespace iotledger
} // namespace ns3
