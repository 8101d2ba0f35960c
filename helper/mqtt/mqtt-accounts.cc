/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-accounts.h"

#include "ns3/mqtt-string.h"
#include "ns3/scenario-point.h"
#include "ns3/text-pattern.h"

#include <cstdint>
#include <map>
#include <string_view>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr std::string_view NODE_PLACEHOLDER = "{node}";

/// Of an account whose password is not known. It is sent and hashed as any other.
const NodePassword ASSUMED_PASSWORD("password");

std::string
FillInNode(std::string text, const std::string& node)
{
    for (auto at = text.find(NODE_PLACEHOLDER); at != std::string::npos;
         at = text.find(NODE_PLACEHOLDER, at + node.size()))
    {
        text.replace(at, NODE_PLACEHOLDER.size(), node);
    }
    return text;
}

/// @return a user name or password; empty if @p entry has none.
std::string
ReadCredential(const ScenarioFields& entry, const std::string& field)
{
    constexpr std::size_t LONGEST = 4096; // [B] with names filled in, it stays below MQTT's 65,535
    auto text = entry.FindText(field);
    if (entry.FindWritten(field) && (text.empty() || text.size() > LONGEST || !IsMqttString(text)))
    {
        entry.Refuse(field, "a string of 1 to 4096 bytes without control characters");
    }
    return text;
}

} // namespace

MqttAccounts::MqttAccounts(const ScenarioPoint& point)
{
    const bool hasUsers = !point.GetEntries("mqtt.users").empty();
    m_allowsAnonymous =
        point.Find("mqtt.allowAnonymous") ? point.GetFlag("mqtt.allowAnonymous") : !hasUsers;
    point.Take("mqtt.useIdentityAsUsername", &ScenarioFields::GetFlag, m_usesIdentity);
    std::optional<bool> allowsUnknown;
    point.Take("mqtt.allowUnknownUsers", &ScenarioFields::GetFlag, allowsUnknown);
    if (!m_allowsAnonymous && !hasUsers && !allowsUnknown.has_value() && !m_usesIdentity)
    {
        point.Refuse("mqtt.allowAnonymous", "true without mqtt.users, or no client can connect");
    }
    if (hasUsers || allowsUnknown.has_value() || !point.GetEntries("mqtt.acl").empty())
    {
        m_access = CreateObject<MqttAccessControl>();
        m_access->SetAllowUnknownUsers(allowsUnknown.value_or(!hasUsers));
    }
    const auto users = ReadUsers(point);
    point.AttemptEach("mqtt.credentials", [&](const ScenarioFields& entry) {
        if (!entry.Find("user") && !entry.Find("password"))
        {
            entry.Refuse("user", "a user, a password or both");
        }
        AddLogin(entry, "user");
    });
    point.AttemptEach("mqtt.acl", [&](const ScenarioFields& rule) { ReadRule(rule, users); });
}

Ptr<MqttAccessControl>
MqttAccounts::GetAccessControl() const
{
    return m_access;
}

bool
MqttAccounts::AllowsAnonymous() const
{
    return m_allowsAnonymous;
}

MqttAccounts::Credentials
MqttAccounts::GetCredentials(const std::string& node, const std::string& fallback) const
{
    Credentials own;
    for (const std::size_t number :
         m_logins.empty() ? std::vector<std::size_t>() : m_nodes.Find(node))
    {
        const auto& [user, password] = m_logins[number];
        own.user = user.empty() ? own.user : FillInNode(user, node);
        own.password = password.empty() ? own.password : NodePassword(password, node);
    }
    static const TextPattern broker("broker[0-9]*"); // a bridge has a user name of its own
    if (m_usesIdentity && own.user.empty() && !broker.Matches(node))
    {
        own.user = node;
    }
    if (own.user.empty() && !fallback.empty())
    {
        const auto* known = FindPassword(fallback);
        const auto& right = known ? *known : ASSUMED_PASSWORD;
        own = {fallback, own.password.GetSize() == 0 ? right : own.password};
    }
    if (m_withoutPassword.count(own.user) > 0)
    {
        own.password = ASSUMED_PASSWORD;
    }
    return own.user.empty() ? Credentials() : own; // MQTT 3.1.1 has no password without a user
}

bool
MqttAccounts::Admits(const std::string& node) const
{
    const auto own = GetCredentials(node);
    return own.user.empty()
               ? m_allowsAnonymous
               : !m_access || m_access->Authenticate(own.user, SharedBytes(GetStandIn(own)));
}

const NodePassword*
MqttAccounts::FindPassword(const std::string& user) const
{
    const auto found = m_passwords.find(user);
    return found == m_passwords.end() ? nullptr : &found->second;
}

std::string
MqttAccounts::GetStandIn(const Credentials& credentials) const
{
    const auto* right = FindPassword(credentials.user);
    return MakeStandIn(credentials.password.GetSize(),
                       !right || right->Equals(credentials.password));
}

std::string
MqttAccounts::MakeStandIn(std::size_t size, bool isRight)
{
    return std::string(size, isRight ? '*' : '?');
}

std::vector<std::string>
MqttAccounts::ReadUsers(const ScenarioPoint& point)
{
    std::vector<std::string> users;
    point.AttemptEach("mqtt.users", [&](const ScenarioFields& entry) {
        const auto name = ReadCredential(entry, "name");
        const auto password = ReadCredential(entry, "password");
        const auto add = [&](const std::string& node) {
            users.push_back(FillInNode(name, node));
            if (m_access->HasUser(users.back()))
            {
                entry.Refuse("name", "a name that no earlier user has", users.back());
            }
            if (password.empty())
            {
                m_withoutPassword.insert(users.back());
            }
            auto& stored = m_passwords[users.back()];
            stored = password.empty() ? ASSUMED_PASSWORD : NodePassword(password, node);
            m_access->AddUser(users.back(), MakeStandIn(stored.GetSize(), true));
        };
        if (entry.Find("nodes"))
        {
            AddLogin(entry, "name");
        }
        if (name.find(NODE_PLACEHOLDER) == std::string::npos)
        {
            if (password.find(NODE_PLACEHOLDER) != std::string::npos)
            {
                entry.Refuse("password", "{node} only if the name has it too");
            }
            add("");
            return;
        }
        const auto nodes = entry.GetNodes("nodes");
        const std::size_t before = users.size();
        for (const auto& node : point.GetNodeNames())
        {
            if (nodes.Matches(node))
            {
                add(node);
            }
        }
        if (users.size() == before)
        {
            entry.Refuse("nodes", "at least one node of the scenario, as the name has {node}");
        }
    });
    return users;
}

void
MqttAccounts::ReadRule(const ScenarioFields& rule, const std::vector<std::string>& users)
{
    using Access = MqttAccessControl::Access;
    static const std::map<std::string, Access> accesses{{"read", Access::READ},
                                                        {"write", Access::WRITE},
                                                        {"readwrite", Access::READWRITE},
                                                        {"deny", Access::DENY}};
    const Access access = accesses.at(rule.GetText("access"));
    const auto user = ReadCredential(rule, "user");
    const bool isOfAnonymous = rule.GetFlag("anonymous");
    const bool isPattern = user.empty() && !isOfAnonymous;
    const auto topic = rule.FindText("topic");
    if (!IsMqttTopicFilter(topic) || topic.find(NODE_PLACEHOLDER) != std::string::npos)
    {
        rule.Refuse("topic", "a topic filter such as plant/# or plant/%c");
    }
    if (isPattern)
    {
        m_access->AddPattern(access, topic);
        return;
    }
    if (topic.find("%c") != std::string::npos || topic.find("%u") != std::string::npos)
    {
        rule.Refuse("topic", "%c and %u only in a rule for all clients, as in mosquitto");
    }
    if (isOfAnonymous && !user.empty())
    {
        rule.Refuse("anonymous", "false in a rule for a user");
    }
    m_access->AddRule(user, access, topic); // even for nobody, a rule has all else denied
    if (isOfAnonymous && !m_allowsAnonymous)
    {
        rule.Warn("anonymous", "no effect without mqtt.allowAnonymous: true");
    }
    if (isOfAnonymous || users.empty() || m_access->HasUser(user))
    {
        return;
    }
    const NodeSelection glob({user});
    const bool hasWildcard = user.find_first_of("*?[\\") != std::string::npos;
    bool isUsed = false;
    for (auto name = users.begin(); hasWildcard && name != users.end(); ++name)
    {
        if (glob.Matches(*name))
        {
            m_access->AddRule(*name, access, topic);
            isUsed = true;
        }
    }
    if (!isUsed && !m_access->Authenticate(user, {}))
    {
        const bool mayHavePassword = user.find_first_of(" :") != std::string::npos;
        rule.Warn("user",
                  "there is no " + (mayHavePassword ? "such user" : user) +
                      " in mqtt.users, no effect");
    }
}

void
MqttAccounts::AddLogin(const ScenarioFields& entry, const std::string& userField)
{
    m_nodes.Add(entry.GetNodes("nodes"));
    m_logins.push_back({ReadCredential(entry, userField), ReadCredential(entry, "password")});
}

} // namespace iotledger
} // namespace ns3
