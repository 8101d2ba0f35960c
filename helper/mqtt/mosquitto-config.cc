/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mosquitto-config.h"

#include "ns3/mosquitto-options.h"
#include "ns3/name-list.h"

#include <algorithm>
#include <array>
#include <filesystem>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the option that defines a listener; null for a default listener without one.
const MosquittoOption*
FindListenerLine(const MosquittoSection& listener)
{
    for (const char* name : {"listener", "bind_address", "port"})
    {
        if (const auto* option = listener.Find(name))
        {
            return option;
        }
    }
    return nullptr;
}

/// @return an option for which mosquitto opens the default listener, even without `port`.
const MosquittoOption*
FindImplicitOpening(const MosquittoSection& listener)
{
    for (const auto& option : listener.options)
    {
        const auto& name = option.name;
        const bool isFlag = name == "require_certificate" || name.starts_with("use_");
        if (std::ranges::contains(std::array{"cafile",
                                             "capath",
                                             "certfile",
                                             "ciphers",
                                             "keyfile",
                                             "mount_point",
                                             "password_file",
                                             "plugin",
                                             "psk_file",
                                             "psk_hint",
                                             "socket_domain"},
                                  name) ||
            (isFlag && option.GetFlag()) ||
            (name == "allow_zero_length_clientid" && !option.GetFlag()) ||
            (name == "max_connections" && option.GetNumber() >= 0) ||
            (name == "max_qos" && option.GetNumber() < 2) ||
            (name == "protocol" && option.GetWord() != "mqtt"))
        {
            return &option;
        }
    }
    return nullptr;
}

std::string
GetListenerPort(const MosquittoSection& listener)
{
    const auto* option = listener.Find(listener.Find("listener") ? "listener" : "port");
    return option ? std::to_string(option->GetNumber()) : "1883";
}

bool
IsLocalListener(const MosquittoSection& listener)
{
    auto address = listener.FindWord("bind_address");
    if (const auto* option = listener.Find("listener"); option && option->GetWords().size() > 1)
    {
        address = option->GetWords()[1];
    }
    const bool isUnixSocket = GetListenerPort(listener) == "0";
    return isUnixSocket || address == "localhost" || address == "::1" ||
           address.starts_with("127.") || listener.FindWord("bind_interface") == "lo";
}

/// Sorts the lines of the files into sections.
class MosquittoSorter
{
  public:
    explicit MosquittoSorter(MosquittoImport& import)
        : m_import(import)
    {
    }

    MosquittoConfig Read()
    {
        ReadFile(m_import.GetOrigin().value, m_import.GetOrigin());
        WarnOfRelease21();
        m_config.isLocalOnly =
            std::none_of(m_listeners.begin(), m_listeners.end(), FindListenerLine);
        m_config.listener = ChooseListener();
        if (m_config.isLocalOnly &&
            (!FindImplicitOpening(m_config.listener) || !m_import.IsBefore("2.0.12")))
        {
            m_config.listener = {}; // mosquitto makes a new one
            WarnOfLoopback(m_import.GetOrigin(), "without a listener, mosquitto 2.0");
        }
        else if (const auto* line = FindListenerLine(m_config.listener);
                 line && IsLocalListener(m_config.listener))
        {
            WarnOfLoopback(*line, "this listener");
        }
        if (IsPerListener())
        {
            m_config.security = m_config.listener;
        }
        return std::move(m_config);
    }

  private:
    using Scope = MosquittoSyntax::Scope;
    using Form = MosquittoSyntax::Form;

    /// The listener and the bridge that the next line of a file belongs to.
    struct Position
    {
        std::size_t listener{0};
        std::optional<std::size_t> bridge;
    };

    bool IsPerListener() const
    {
        return m_config.broker.FindTrue("per_listener_settings") != nullptr;
    }

    void ReadFile(const std::string& path, const MosquittoOption& source)
    {
        Position position;
        for (auto& option : m_import.ReadFile(path, source))
        {
            const auto& syntax = MosquittoSyntax::Identify(option);
            if (!syntax.Check(option, m_import))
            {
                continue;
            }
            if (!m_ofRelease21 && MosquittoSyntax::NeedsRelease21(option))
            {
                m_ofRelease21 = option;
            }
            if (option.name != "include_dir")
            {
                Add(option, syntax, position);
            }
            else if (source.name == "include_dir")
            {
                m_import.Warn(option, "mosquitto ignores this option in an included file");
            }
            else
            {
                Include(option);
            }
        }
    }

    void Include(const MosquittoOption& option)
    {
        const auto folder = m_import.FindFile(option, "its files are not read");
        if (!folder)
        {
            return;
        }
        if (std::error_code error; !std::filesystem::is_directory(*folder, error))
        {
            throw ScenarioError(option.location,
                                option.name,
                                "a folder",
                                option.GetText(),
                                "mosquitto does not start if it is a file");
        }
        for (const auto& path : ListMosquittoIncludes(*folder))
        {
            ReadFile(path, option);
        }
    }

    void Add(const MosquittoOption& option, const MosquittoSyntax& syntax, Position& position)
    {
        if (option.name == "listener")
        {
            if (option.GetNumber() == 0 && option.GetWords().size() < 2)
            {
                option.Refuse("a port, or 0 and the path of a socket");
            }
            position.listener = m_listeners.size();
            m_listeners.emplace_back();
        }
        else if (option.name == "connection")
        {
            position.bridge = m_config.bridges.size();
            m_config.bridges.emplace_back();
        }
        else if (option.name == "per_listener_settings" && option.GetFlag() &&
                 !m_config.security.options.empty())
        {
            m_import.WarnOfStart(option, "it must precede all other security options");
        }
        auto& section = FindSection(option, syntax.scope, position);
        const bool isSingle =
            syntax.form == Form::TEXT || syntax.form == Form::NAME || option.name == "address";
        if (isSingle && section.Find(option.name))
        {
            m_import.WarnOfStart(option, "this option is given twice");
        }
        section.options.push_back(option);
    }

    MosquittoSection& FindSection(const MosquittoOption& option,
                                  Scope scope,
                                  const Position& position)
    {
        if (option.name == "port" || option.name == "bind_address")
        {
            return m_listeners.front();
        }
        if (scope == Scope::LISTENER || (scope == Scope::SECURITY && IsPerListener()))
        {
            return m_listeners[position.listener];
        }
        if (scope != Scope::BRIDGE)
        {
            return scope == Scope::SECURITY ? m_config.security : m_config.broker;
        }
        if (m_config.bridges.empty())
        {
            throw ScenarioError(option.location,
                                option.name,
                                "a line 'connection NAME' before this option of a bridge",
                                "");
        }
        if (!position.bridge)
        {
            m_import.WarnOfStart(option, "its line 'connection' is in another file");
        }
        return m_config.bridges[position.bridge.value_or(m_config.bridges.size() - 1)];
    }

    /// @return the listeners for MQTT, with those that other hosts can reach first.
    std::vector<const MosquittoSection*> ListOpenListeners() const
    {
        std::vector<const MosquittoSection*> open;
        for (const auto& listener : m_listeners)
        {
            if (FindListenerLine(listener) && listener.FindWord("protocol") != "http_api")
            {
                open.push_back(&listener);
            }
        }
        std::stable_partition(open.begin(), open.end(), [](const auto* listener) {
            return !IsLocalListener(*listener);
        });
        const auto& implicit = m_listeners.front();
        if (open.empty() || (!FindListenerLine(implicit) && FindImplicitOpening(implicit)))
        {
            open.push_back(&implicit);
        }
        return open;
    }

    const MosquittoSection& ChooseListener()
    {
        const auto wanted = m_import.FindWritten("mqtt.listener");
        std::string ports;
        for (const auto* listener : ListOpenListeners())
        {
            if (wanted.empty() || wanted == GetListenerPort(*listener))
            {
                WarnOfStrayOptions(*listener);
                return *listener;
            }
            ports += (ports.empty() ? "" : ", ") + GetListenerPort(*listener);
        }
        throw ScenarioError(m_import.GetOrigin().location,
                            "mqtt.listener",
                            "the port of a listener in mqtt.config (" + ports + ")",
                            wanted);
    }

    /// Warns if a file for 2.1 relies on a default that 2.1.0 has changed (ChangeLog.txt).
    void WarnOfRelease21()
    {
        std::vector<std::string> defaults;
        if (!m_config.broker.Find("max_packet_size") && !m_import.IsWritten("mqtt.maxPacketSize"))
        {
            defaults.emplace_back("'max_packet_size 2000000'");
        }
        if (!m_config.broker.Find("allow_duplicate_messages") &&
            !m_import.IsWritten("mqtt.allowDuplicateMessages"))
        {
            defaults.emplace_back("'allow_duplicate_messages true'");
        }
        if (m_ofRelease21 && !defaults.empty())
        {
            m_import.Warn(*m_ofRelease21,
                          "not simulated: mosquitto 2.1, which this line needs. The broker has the "
                          "defaults of 2.0",
                          "for those of 2.1, add " + ListNames(defaults, " and "),
                          DiagnosticCode::NOT_SIMULATED);
        }
    }

    void WarnOfStrayOptions(const MosquittoSection& chosen)
    {
        const auto& implicit = m_listeners.front();
        if (&chosen == &implicit || FindListenerLine(implicit))
        {
            return;
        }
        for (const auto& option : implicit.options)
        {
            m_import.Warn(
                option,
                "mosquitto applies this to its default listener, which the clients do not use",
                "move it below a line 'listener' in the same file");
        }
    }

    void WarnOfLoopback(const MosquittoOption& option, const std::string& subject)
    {
        if (!m_import.IsWritten("mqtt.listener"))
        {
            m_import.Warn(option,
                          subject + " accepts only clients on the broker's own host, but the "
                                    "simulated clients connect anyway",
                          "if they run on that host, set mqtt.listener: " +
                              GetListenerPort(m_config.listener));
        }
    }

    MosquittoImport& m_import;
    MosquittoConfig m_config;
    std::vector<MosquittoSection> m_listeners{MosquittoSection()}; //!< the default one first
    std::optional<MosquittoOption> m_ofRelease21; //!< the first line that 2.0 refuses
};

} // namespace

const MosquittoOption*
MosquittoSection::Find(const std::string& name) const
{
    const auto found = std::find_if(options.rbegin(), options.rend(), [&](const auto& option) {
        return option.name == name;
    });
    return found == options.rend() ? nullptr : &*found;
}

const MosquittoOption*
MosquittoSection::FindTrue(const std::string& name) const
{
    const auto* option = Find(name);
    return option && option->GetFlag() ? option : nullptr;
}

const MosquittoOption*
MosquittoSection::FindPositive(const std::string& name) const
{
    const auto* option = Find(name);
    return option && option->GetNumber() > 0 ? option : nullptr;
}

std::string
MosquittoSection::FindWord(const std::string& name) const
{
    const auto* option = Find(name);
    return option ? option->GetWord() : "";
}

MosquittoConfig
MosquittoConfig::Read(MosquittoImport& import)
{
    return MosquittoSorter(import).Read();
}

bool
MosquittoConfig::HasCertificate() const
{
    return listener.Find("certfile") && listener.Find("keyfile");
}

void
LeaveOutTlsChoices(const MosquittoSection& section,
                   const std::string& prefix,
                   MosquittoImport& import)
{
    const bool isTls12 = import.FindWritten("network.tls.version") == "1.2";
    if (isTls12 && section.FindWord(prefix + "tls_version") == "tlsv1.3") // which is a minimum
    {
        import.LeaveOut(section.Find(prefix + "tls_version"), "the refusal of TLS 1.2");
    }
    if (!import.IsWritten("network.tls.cipherSuite"))
    {
        import.LeaveOut(section.Find(prefix + (isTls12 ? "ciphers" : "ciphers_tls1.3")),
                        "the negotiation of a cipher suite; set network.tls.cipherSuite");
    }
}

} // namespace iotledger
} // namespace ns3
