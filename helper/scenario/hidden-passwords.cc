/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "hidden-passwords.h"

#include "ns3/diagnostic-code.h"
#include "ns3/error-recovery.h"
#include "ns3/name-list.h"
#include "ns3/scenario-schema.h"
#include "ns3/shared-bytes.h"
#include "ns3/text-format.h"
#include "ns3/text-pattern.h"

#include <algorithm>
#include <boost/algorithm/string/erase.hpp>
#include <boost/algorithm/string/replace.hpp>
#include <functional>
#include <openssl/evp.h>
#include <optional>
#include <ranges>
#include <stdexcept>
#include <string_view>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{
namespace
{

constexpr std::string_view NODE_IN_PASSWORD = "{node}";

/// @return 16 hexadecimal digits
std::string
HashPassword(const std::string& salt, const std::string& text)
{
    constexpr int ITERATIONS = 1000; // RFC 8018, section 4.2; each point of a sweep may take them
    std::vector<uint8_t> hash(8);
    if (PKCS5_PBKDF2_HMAC(text.data(),
                          static_cast<int>(text.size()),
                          reinterpret_cast<const unsigned char*>(salt.data()),
                          static_cast<int>(salt.size()),
                          ITERATIONS,
                          EVP_sha256(),
                          static_cast<int>(hash.size()),
                          hash.data()) != 1)
    {
        throw std::runtime_error("OpenSSL cannot compute PBKDF2");
    }
    return SharedBytes(std::move(hash)).ToHex();
}

std::string
PutNodeInPassword(const std::string& text, const std::string& node)
{
    return boost::replace_all_copy(text, NODE_IN_PASSWORD, node);
}

/// The fields of a hidden password.
struct HiddenPassword
{
    std::size_t size{0};         //!< [B] without the placeholders
    std::size_t placeholders{0}; //!< how often it has {node}
    std::string salt{};
    std::string hash{};
    std::vector<std::string> aliases{};

    static HiddenPassword Measure(const std::string& text)
    {
        const auto size = PutNodeInPassword(text, "").size();
        return {size, (text.size() - size) / NODE_IN_PASSWORD.size()};
    }

    static std::optional<HiddenPassword> Parse(const std::string& text)
    {
        static const TextPattern form("hidden-[0-9]{1,4}B(-[0-9a-f]{16}){2,}([{]node[}])*");
        if (!text.starts_with("hidden-") || !form.Matches(text))
        {
            return std::nullopt;
        }
        const auto fields = PutNodeInPassword(text, "") | std::views::split('-') |
                            std::ranges::to<std::vector<std::string>>();
        return HiddenPassword{std::stoul(fields[1]),
                              Measure(text).placeholders,
                              fields[2],
                              fields[3],
                              {fields.begin() + 4, fields.end()}};
    }

    std::string ToString() const
    {
        auto text = Format("hidden-{}B-{}-{}", size, salt, hash);
        for (const auto& alias : aliases)
        {
            text += "-" + alias;
        }
        for (std::size_t i = 0; i < placeholders; ++i)
        {
            text += NODE_IN_PASSWORD;
        }
        return text;
    }

    /// @return the alias of the password that this one is for @p node.
    std::string GetAlias(const std::string& node) const
    {
        return HashPassword(hash, node);
    }

    /// @return the name that turns this password, which has placeholders, into @p password.
    /// @param own its own text; null if that is not known
    std::optional<std::string> FindNode(const std::string& password, const std::string* own) const
    {
        const auto length = (password.size() - std::min(size, password.size())) / placeholders;
        const bool canFit = length > 0 && size + length * placeholders == password.size();
        for (std::size_t at = 0; canFit && at <= size; ++at)
        {
            auto node = password.substr(at, length);
            if (own ? PutNodeInPassword(*own, node) == password : IsInstance(password, node))
            {
                return node;
            }
        }
        return std::nullopt;
    }

    bool IsInstance(const std::string& password, const std::string& node) const
    {
        return hash ==
               HashPassword(salt, boost::replace_all_copy(password, node, NODE_IN_PASSWORD));
    }
};

std::string
RemoveListEntries(const std::string& key)
{
    return boost::erase_all_copy(EmptyBrackets(key), "[]");
}

/// Calls @p visit with each value of a secret key, the map that has it, and the key's name.
/// @param key of @p value, without the entries of lists
template <typename Value, typename Visit>
void
VisitPasswords(Value& value, const ScenarioValue& map, const std::string& key, const Visit& visit)
{
    static const auto secrets =
        ScenarioSchema::GetKeys() | std::views::filter(&ScenarioKey::IsSecret) |
        std::views::transform([](const auto& row) { return RemoveListEntries(row.GetName()); }) |
        std::ranges::to<std::vector>();
    if (std::ranges::none_of(secrets, [&key](const auto& name) { return name.starts_with(key); }))
    {
        return;
    }
    if (value.IsScalar() && std::ranges::contains(secrets, key))
    {
        visit(value, map, key);
    }
    for (auto& item : value.items)
    {
        VisitPasswords(item, map, key, visit);
    }
    for (auto& entry : value.entries)
    {
        const auto name = JoinKey(key, RemoveListEntries(entry.key));
        VisitPasswords(entry.value, value, name == "sweep" ? "" : name, visit);
    }
}

/// @return whether a text has 1 to 4096 bytes, and none of the control characters of ASCII.
bool
CanBePassword(const std::string& text)
{
    const auto isControl = [](unsigned char sign) { return sign < ' ' || sign == 0x7f; };
    return !text.empty() && text.size() <= 4096 && std::ranges::none_of(text, isControl);
}

} // namespace

void
HidePasswords(ScenarioValue& scenario, KnownPasswords& known)
{
    std::string salt;
    std::vector<ScenarioValue*> clear;
    std::map<std::string, HiddenPassword> patterns; // with placeholders, by their hidden texts
    VisitPasswords(scenario, scenario, "", [&](ScenarioValue& value, const auto&, const auto&) {
        if (const auto hidden = HiddenPassword::Parse(value.text))
        {
            salt = hidden->salt;
            if (hidden->placeholders > 0)
            {
                patterns.emplace(value.text, *hidden);
            }
        }
        else if (CanBePassword(value.text))
        {
            clear.push_back(&value);
        }
    });
    if (salt.empty() && !clear.empty())
    {
        const auto* name = scenario.Find("name");
        salt = HashPassword("iot-ledger scenario", name ? name->text : "");
    }
    std::ranges::stable_partition(clear, [](const ScenarioValue* value) {
        return value->text.contains(NODE_IN_PASSWORD);
    });
    for (auto* value : clear)
    {
        auto hidden = HiddenPassword::Measure(value->text);
        hidden.salt = salt;
        hidden.hash = HashPassword(salt, value->text);
        if (hidden.placeholders > 0)
        {
            patterns.emplace(hidden.ToString(), hidden);
        }
        else
        {
            for (const auto& [text, pattern] : patterns)
            {
                const auto found = known.byHidden.find(text);
                const auto* own = found == known.byHidden.end() ? nullptr : &found->second;
                if (const auto node = pattern.FindNode(value->text, own))
                {
                    hidden.aliases.push_back(pattern.GetAlias(*node));
                }
            }
        }
        auto password = std::exchange(value->text, hidden.ToString());
        known.byHidden[value->text] = std::move(password);
    }
}

void
RevealPasswords(ScenarioValue& scenario, const KnownPasswords& known)
{
    VisitPasswords(scenario, scenario, "", [&](ScenarioValue& value, const auto&, const auto&) {
        if (const auto found = known.byHidden.find(value.text); found != known.byHidden.end())
        {
            value.text = found->second;
        }
    });
}

void
RequirePasswords(const ScenarioValue& scenario, const KnownPasswords& known)
{
    const auto check = [&](const ScenarioValue& value, const auto& entry, const std::string& key) {
        if (entry.Find("nodes") && NodePassword(value.text, "node").Reveal(known).empty())
        {
            const auto dot = key.rfind('.');
            const auto& entries = scenario.FindPath(key.substr(0, dot))->items;
            const auto position = entries.empty() ? 0 : &entry - entries.data();
            const auto name = Format("{}[{}]{}", key.substr(0, dot), position, key.substr(dot));
            throw ScenarioError(Diagnostic::Because(
                DiagnosticCode::MISSING_VALUE,
                value.location,
                name,
                "a real broker needs the password, of which a result stores only a hash",
                Format("add --set '{}=PASSWORD'", name)));
        }
    };
    VisitPasswords(scenario, scenario, "", check);
}

NodePassword::NodePassword(std::string written, std::string node)
    : m_written(std::move(written)),
      m_node(m_written.contains(NODE_IN_PASSWORD) ? std::move(node) : "")
{
}

std::size_t
NodePassword::GetSize() const
{
    const auto hidden = HiddenPassword::Parse(m_written);
    return hidden ? hidden->size + hidden->placeholders * m_node.size() : Reveal({}).size();
}

bool
NodePassword::Is(const std::string& password) const
{
    const auto hidden = HiddenPassword::Parse(m_written);
    if (!hidden)
    {
        return password == Reveal({});
    }
    return password.size() == GetSize() &&
           (m_node.empty() ? hidden->hash == HashPassword(hidden->salt, password)
                           : hidden->IsInstance(password, m_node));
}

bool
NodePassword::Equals(const NodePassword& other) const
{
    if (m_written == other.m_written && m_node == other.m_node)
    {
        return true;
    }
    const auto own = HiddenPassword::Parse(m_written);
    const auto others = HiddenPassword::Parse(other.m_written);
    if (!own || !others)
    {
        return own ? Is(other.Reveal({})) : other.Is(Reveal({}));
    }
    if (m_node.empty() == other.m_node.empty())
    {
        return own->hash == others->hash && m_node == other.m_node;
    }
    if (!m_node.empty())
    {
        return other.Equals(*this);
    }
    return !own->aliases.empty() && GetSize() == other.GetSize() &&
           std::ranges::contains(own->aliases, others->GetAlias(other.m_node));
}

std::string
NodePassword::Reveal(const KnownPasswords& known) const
{
    if (const auto found = known.byHidden.find(m_written); found != known.byHidden.end())
    {
        return PutNodeInPassword(found->second, m_node);
    }
    return HiddenPassword::Parse(m_written) ? "" : PutNodeInPassword(m_written, m_node);
}

} // namespace iotledger
} // namespace ns3
