/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mosquitto-access.h"

#include "ns3/mqtt-string.h"

#include <algorithm>
#include <array>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

class MosquittoAccessReader
{
  public:
    MosquittoAccessReader(const MosquittoConfig& config, MosquittoImport& import)
        : m_config(config),
          m_import(import)
    {
    }

    void Read()
    {
        const auto& listener = m_config.listener;
        for (const auto* plugIn : {m_config.security.Find("plugin"),
                                   m_config.broker.Find("global_plugin"),
                                   listener.Find("plugin_use")})
        {
            m_import.LeaveOut(plugIn, "a plug-in, which may refuse clients and change messages");
            m_plugIn = plugIn ? plugIn : m_plugIn;
        }
        const auto* identity = listener.FindTrue("use_identity_as_username");
        identity = identity ? identity : listener.FindTrue("use_subject_as_username");
        if (identity && (m_config.HasCertificate() || listener.Find("psk_hint")))
        {
            AdmitByIdentity(*identity);
        }
        else
        {
            AdmitByPassword();
        }
        if (const auto* acl = m_config.security.Find("acl_file");
            acl && !m_import.IsWritten("mqtt.acl"))
        {
            if (const auto path = m_import.FindFile(*acl, "every client may use every topic"))
            {
                ReadAcl(*path, *acl);
            }
        }
    }

  private:
    /// mosquitto then consults neither the password file nor allow_anonymous.
    void AdmitByIdentity(const MosquittoOption& identity)
    {
        if (m_config.HasCertificate() && !m_config.listener.FindTrue("require_certificate"))
        {
            RefuseAll(identity, "it asks none for a certificate", "add 'require_certificate true'");
            return;
        }
        m_import.Put("mqtt.useIdentityAsUsername", "true", identity);
        if (m_config.security.Find("acl_file") && !m_import.IsWritten("mqtt.credentials") &&
            !m_import.IsWritten("mqtt.users"))
        {
            m_import.Warn(identity,
                          "the acl_file sees the name of each client's node as its user name",
                          "give the names of the real certificates in mqtt.credentials");
        }
    }

    void AdmitByPassword()
    {
        const auto* anonymous = m_config.listener.Find("listener_allow_anonymous");
        anonymous = anonymous ? anonymous : m_config.security.Find("allow_anonymous");
        const bool allowsAnonymous = AllowsAnonymous(anonymous);
        const auto* line = anonymous ? anonymous : m_config.listener.Find("listener");
        line = line ? line : m_config.listener.Find("port");
        const auto& source = line ? *line : m_import.GetOrigin();
        m_import.Put("mqtt.allowAnonymous", allowsAnonymous ? "true" : "false", source);
        if (m_import.IsWritten("mqtt.users"))
        {
            return;
        }
        if (const auto* passwords = m_config.security.Find("password_file"))
        {
            ReadUsers(*passwords, allowsAnonymous);
        }
        else if (m_plugIn)
        {
            AdmitAll(*m_plugIn);
        }
        else if (!allowsAnonymous)
        {
            RefuseAll(source,
                      "anonymous clients are not allowed, and there is no password_file",
                      "add 'allow_anonymous true', or a password_file");
        }
    }

    /// @param option null if it is omitted
    bool AllowsAnonymous(const MosquittoOption* option)
    {
        if (const auto own = m_import.FindWritten("mqtt.allowAnonymous"); !own.empty())
        {
            return own == "true";
        }
        const bool isPerListener = m_config.broker.FindTrue("per_listener_settings") != nullptr;
        if (!option)
        {
            // src/conf.c sets the listeners' default before it adds the default listener to them.
            return m_config.isLocalOnly || (isPerListener && !m_config.listener.Find("listener"));
        }
        if (!option->GetFlag() && m_config.isLocalOnly && !isPerListener &&
            m_import.IsBefore("2.0.21"))
        {
            m_import.Warn(*option,
                          "without a listener, mosquitto admits anonymous clients anyway before "
                          "release 2.0.21");
            return true;
        }
        return option->GetFlag();
    }

    void AdmitAll(const MosquittoOption& source)
    {
        m_import.Put("mqtt.allowAnonymous", "true", source);
        m_import.Put("mqtt.allowUnknownUsers", "true", source);
    }

    void RefuseAll(const MosquittoOption& source,
                   const std::string& reason,
                   const std::string& hint)
    {
        m_import.Put("mqtt.allowAnonymous", "false", source);
        m_import.Put("mqtt.allowUnknownUsers", "false", source);
        if (!m_import.IsWritten("mqtt.allowUnknownUsers"))
        {
            m_import.Warn(source,
                          "the broker will refuse every client, because " + reason,
                          hint,
                          DiagnosticCode::ALWAYS_FAILS);
        }
    }

    void ReadUsers(const MosquittoOption& source, bool allowsAnonymous)
    {
        const auto path = m_import.FindFile(source, "every client is admitted");
        if (!path)
        {
            AdmitAll(source);
            return;
        }
        const auto users = MosquittoUsers::Read(*path, source);
        for (const auto& location : users.skipped)
        {
            m_import.Warn(
                {source.name, "", location},
                "mosquitto skips this line, because it is not a user name, a colon and a hash",
                "write the file with mosquitto_passwd");
        }
        m_users.insert(users.names.begin(), users.names.end());
        std::vector<ScenarioValue> entries;
        entries.reserve(users.names.size());
        for (const auto& name : users.names)
        {
            entries.push_back(MosquittoImport::MakeMap({{"name", name}}, source));
        }
        if (!entries.empty())
        {
            m_import.Put("mqtt.users", MosquittoImport::MakeList(std::move(entries), source));
        }
        else if (allowsAnonymous)
        {
            m_import.Put("mqtt.allowUnknownUsers", "false", source);
            m_import.Warn(source, "this file has no users, so only anonymous clients can connect");
        }
        else
        {
            RefuseAll(source, "this file has no users", "add them with mosquitto_passwd");
        }
    }

    void ReadAcl(const std::string& path, const MosquittoOption& source)
    {
        std::vector<ScenarioValue> rules;
        std::optional<std::string> user = ""; // empty: anonymous clients; nothing: nobody
        for (const auto& line : m_import.ReadFile(path, source))
        {
            if (line.name == "user")
            {
                user = ReadAclUser(line);
            }
            else if (line.name != "topic" && line.name != "pattern")
            {
                line.RefuseLine(source.name, "user, topic or pattern");
            }
            else if (auto rule = ReadRule(line, user))
            {
                rules.push_back(std::move(*rule));
            }
        }
        if (rules.empty())
        {
            rules.push_back(MosquittoImport::MakeMap({{"topic", "#"}, {"access", "deny"}}, source));
            m_import.Warn(
                source,
                "the broker will deny every message, because no rule applies to any client",
                "",
                DiagnosticCode::ALWAYS_FAILS);
        }
        m_import.Put("mqtt.acl", MosquittoImport::MakeList(std::move(rules), source));
    }

    /// @return the user name; nothing if no client can have it. Warnings do not quote the name,
    /// since a password may follow it.
    std::optional<std::string> ReadAclUser(const MosquittoOption& line)
    {
        const auto& name = line.value;
        if (name.empty())
        {
            line.Refuse("a user name");
        }
        if (m_users.count(name) > 0)
        {
            return name;
        }
        std::string reason;
        if (line.GetText() != name)
        {
            reason = "mosquitto takes the remark for a part of the name";
        }
        else if (!IsMqttString(name))
        {
            reason = "the name is not plain text in UTF-8";
        }
        else if (!m_users.empty() && m_import.FindWritten("mqtt.allowUnknownUsers") != "true")
        {
            reason = "the password_file does not have this user";
        }
        else if (name.find('*') != std::string::npos)
        {
            reason = "mosquitto has no wildcards in user names";
        }
        else
        {
            return name;
        }
        m_import.Warn(line, "the rules of this user apply to nobody, because " + reason);
        return std::nullopt;
    }

    /// @return an entry of `mqtt.acl`; nothing if the line has no effect.
    std::optional<ScenarioValue> ReadRule(const MosquittoOption& line,
                                          const std::optional<std::string>& user)
    {
        std::string access = "readwrite";
        std::string topic = line.value;
        if (line.GetWord() != line.value)
        {
            access = line.GetWord();
            topic.erase(0, topic.find_first_not_of(" \t", access.size()));
        }
        if (!std::ranges::contains(std::array{"read", "write", "readwrite", "deny"}, access) ||
            !IsMqttTopicFilter(topic))
        {
            line.Refuse("read, write, readwrite or deny, and a topic filter without a remark");
        }
        std::map<std::string, std::string> fields{{"access", access}, {"topic", topic}};
        if (line.name == "pattern")
        {
            return MosquittoImport::MakeMap(fields, line);
        }
        if (topic.find("%c") != std::string::npos || topic.find("%u") != std::string::npos)
        {
            m_import.Warn(line,
                          "ignored, because mosquitto replaces %c and %u only in a line 'pattern'",
                          "",
                          DiagnosticCode::IGNORED);
            return std::nullopt;
        }
        if (!user)
        {
            return std::nullopt;
        }
        fields.emplace(user->empty() ? "anonymous" : "user", user->empty() ? "true" : *user);
        return MosquittoImport::MakeMap(fields, line);
    }

    const MosquittoConfig& m_config;
    MosquittoImport& m_import;
    const MosquittoOption* m_plugIn{nullptr};
    std::set<std::string> m_users; //!< of the password file
};

} // namespace

void
ImportMosquittoAccess(const MosquittoConfig& config, MosquittoImport& import)
{
    MosquittoAccessReader(config, import).Read();
}

} // namespace iotledger
} // namespace ns3
