/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mosquitto-settings.h"

#include "ns3/bridged-topic.h"
#include "ns3/mosquitto-file.h"
#include "ns3/name-list.h"
#include "ns3/near-names.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-tree.h"
#include "ns3/text-pattern.h"
#include "ns3/utf8.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <sstream>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string CONFIG_KEY = "mqtt.config";

/// What an option applies to.
enum class OptionScope
{
    BROKER,
    LISTENER, //!< the last one before it
    SECURITY, //!< that listener with per_listener_settings, and otherwise the broker
    BRIDGE,   //!< the last connection before it
};

struct OptionKind
{
    OptionScope scope;
    bool affectsMessages;
};

/// @return the options of mosquitto 1.6 to 2.1 (src/conf.c), by name.
std::map<std::string, OptionKind>
ListMosquittoOptions()
{
    using Scope = OptionScope;
    // clang-format off
    const std::pair<OptionKind, const char*> kinds[]{
        {{Scope::BROKER, true},
         "allow_duplicate_messages autosave_interval autosave_on_changes clientid_prefixes "
         "global_max_clients global_max_connections global_plugin max_inflight_bytes "
         "max_inflight_messages max_keepalive max_packet_size max_queued_bytes max_queued_messages "
         "memory_limit message_size_limit per_listener_settings persistence "
         "persistent_client_expiration plugin_load queue_qos0_messages retain_available "
         "retained_persistence set_tcp_nodelay sys_interval upgrade_outgoing_qos"},
        {{Scope::BROKER, false},
         "check_retain_source connection_messages enable_control_api log_dest log_facility "
         "log_timestamp log_timestamp_format log_type packet_buffer_size persistence_file "
         "persistence_location pid_file retain_expiry_interval retry_interval "
         "store_clean_interval user websockets_headers_size websockets_log_level"},
        {{Scope::LISTENER, true},
         "accept_protocol_versions bind_address certfile listener listener_allow_anonymous "
         "max_connections max_qos maximum_qos mount_point plugin_use port protocol psk_hint "
         "require_certificate use_identity_as_username use_subject_as_username "
         "use_username_as_clientid"},
        {{Scope::LISTENER, false},
         "bind_interface cafile capath ciphers ciphers_tls1.3 crlfile dhparamfile "
         "disable_client_cert_date_checks enable_proxy_protocol http_dir keyfile "
         "listener_auto_id_prefix max_topic_alias max_topic_alias_broker "
         "proxy_protocol_v2_require_tls socket_domain tls_engine tls_engine_kpass_sha1 tls_keyform "
         "tls_version websockets_origin"},
        {{Scope::SECURITY, true},
         "acl_file allow_anonymous auth_plugin password_file plugin psk_file"},
        {{Scope::SECURITY, false},
         "allow_zero_length_clientid auth_opt_* auth_plugin_deny_special_chars auto_id_prefix "
         "plugin_opt_*"},
        {{Scope::BRIDGE, true},
         "bridge_cafile bridge_capath bridge_max_packet_size bridge_outgoing_retain bridge_psk "
         "bridge_protocol_version try_private "
         "bridge_receive_maximum bridge_session_expiry_interval bridge_tcp_keepalive "
         "bridge_tcp_user_timeout cleansession connection idle_timeout keepalive_interval "
         "local_cleansession restart_timeout start_type threshold topic"},
        {{Scope::BRIDGE, false},
         "address addresses bridge_alpn bridge_attempt_unsubscribe bridge_bind_address "
         "bridge_certfile bridge_ciphers bridge_ciphers_tls1.3 bridge_identity bridge_insecure "
         "bridge_keyfile bridge_max_topic_alias bridge_reload_type "
         "bridge_require_ocsp bridge_tls_use_os_certs bridge_tls_version clientid local_clientid "
         "local_password local_username notification_topic notifications notifications_local_only "
         "password remote_clientid remote_password remote_username round_robin username"},
    };
    // clang-format on
    std::map<std::string, OptionKind> options;
    for (const auto& [kind, names] : kinds)
    {
        std::istringstream stream(names);
        for (std::string name; stream >> name;)
        {
            options.emplace(name, kind);
        }
    }
    return options;
}

/// @return the name under which ListMosquittoOptions has an option, and what it is.
const std::pair<const std::string, OptionKind>&
ClassifyOption(const MosquittoOption& option)
{
    static const auto kinds = ListMosquittoOptions();
    const auto ofPlugIn = option.name.find("_opt_");
    const auto found = kinds.find(
        ofPlugIn == std::string::npos ? option.name : option.name.substr(0, ofPlugIn) + "_opt_*");
    if (found == kinds.end())
    {
        const auto meant = FindMisspeltName(option.name, ListKeys(kinds));
        throw ScenarioError(option.location,
                            CONFIG_KEY,
                            "an option of mosquitto.conf",
                            option.name,
                            meant.empty() ? "" : "did you mean '" + meant + "'?");
    }
    return *found;
}

/// The options of the broker, of a listener or of a bridge. It knows which ones were not taken.
class OptionSet
{
  public:
    void Add(const MosquittoOption& option)
    {
        m_options.push_back(option);
    }

    /// @return the last option of this name; null if there is none.
    const MosquittoOption* Find(const std::string& name) const
    {
        const auto found = std::find_if(m_options.rbegin(), m_options.rend(), [&](const auto& own) {
            return own.name == name;
        });
        return found == m_options.rend() ? nullptr : &*found;
    }

    const MosquittoOption* Take(const std::string& name) //!< does the same
    {
        m_taken.insert(name);
        return Find(name);
    }

    /// Takes an option if its value is one that the simulated broker has anyway.
    void TakeIf(const std::string& name, const std::vector<std::string>& values)
    {
        if (const auto* option = Find(name); option && IsAmong(option->GetText(), values))
        {
            m_taken.insert(name);
        }
    }

    const std::vector<MosquittoOption>& GetAll() const
    {
        return m_options;
    }

    bool IsTaken(const MosquittoOption& option) const
    {
        return m_taken.count(option.name) > 0;
    }

  private:
    std::vector<MosquittoOption> m_options;
    std::set<std::string> m_taken;
};

ScenarioValue
MakeLocated(const std::string& text, const ScenarioLocation& location)
{
    auto value = ScenarioValue::MakeScalar(text);
    value.location = location;
    return value;
}

/// @return a map of texts, all of which are at @p location.
ScenarioValue
MakeLocatedMap(const std::map<std::string, std::string>& texts, const ScenarioLocation& location)
{
    ScenarioValue map{ScenarioValue::Kind::MAP, location, "", {}, {}};
    for (const auto& [field, text] : texts)
    {
        map.entries.push_back({field, location, MakeLocated(text, location)});
    }
    return map;
}

/// What a mosquitto.conf says, in terms of a scenario.
struct MosquittoSettings
{
    ScenarioValue keys;
    std::vector<Diagnostic> warnings;
};

/// Turns the options of a mosquitto.conf into keys.
class MosquittoReader
{
  public:
    MosquittoReader(const ScenarioValue& scenario, const ScenarioValue& file)
        : m_scenario(scenario),
          m_named(file.location),
          m_path(ResolvePath(file.text, file.location)),
          m_folder(std::filesystem::path(m_path).parent_path().string())
    {
    }

    MosquittoSettings Read()
    {
        for (const auto& option : ReadMosquittoOptions(m_path, m_named, CONFIG_KEY))
        {
            option.name == "include_dir" ? Include(option) : Sort(option);
        }
        OptionSet& listener = ChooseListener();
        const auto* perListener = m_broker.Take("per_listener_settings");
        ReadLimits();
        ReadPersistence();
        ReadListener(listener);
        ReadSecurity(perListener && perListener->GetFlag() ? listener : m_broker, listener);
        if (!m_bridges.empty())
        {
            ReadBridge(m_bridges.front());
        }
        ListIgnored(listener);
        return std::move(m_settings);
    }

  private:
    void Include(const MosquittoOption& option)
    {
        const auto folder = FindFile(option, "its files are not read");
        for (const auto& path : folder ? ListMosquittoIncludes(*folder) : Texts())
        {
            for (const auto& included : ReadMosquittoOptions(path, option.location, option.name))
            {
                if (included.name != "include_dir") // mosquitto reads it only in the main file
                {
                    Sort(included);
                }
            }
        }
    }

    /// Adds an option to the broker, the listener or the bridge that it applies to.
    void Sort(const MosquittoOption& option)
    {
        if (option.name == "listener")
        {
            m_listeners.emplace_back();
        }
        else if (option.name == "connection")
        {
            m_bridges.emplace_back();
        }
        const OptionScope scope = ClassifyOption(option).second.scope;
        const auto* perListener = m_broker.Find("per_listener_settings");
        if (option.name == "port" || option.name == "bind_address")
        {
            m_listeners.front().Add(option);
        }
        else if (scope == OptionScope::LISTENER ||
                 (scope == OptionScope::SECURITY && perListener && perListener->GetFlag()))
        {
            m_listeners.back().Add(option);
        }
        else if (scope != OptionScope::BRIDGE)
        {
            m_broker.Add(option);
        }
        else if (m_bridges.empty())
        {
            throw ScenarioError(option.location,
                                option.name,
                                "a line 'connection NAME' before this option of a bridge",
                                "none");
        }
        else
        {
            m_bridges.back().Add(option);
        }
    }

    /// @return the first listener that other hosts can reach, or else the first one.
    OptionSet& ChooseListener()
    {
        OptionSet* first = nullptr;
        for (auto& listener : m_listeners)
        {
            const auto* opening = listener.Find("listener");
            const auto* bound = listener.Find("bind_address");
            if (!opening && !bound && !listener.Find("port"))
            {
                continue; // nothing has opened the default listener
            }
            const auto words = opening ? opening->GetWords() : Texts();
            const auto address = bound ? bound->GetText() : words.size() > 1 ? words[1] : "";
            static const TextPattern local("localhost|127[.].*|::1|/.*");
            if (!local.Matches(address))
            {
                return listener;
            }
            first = first ? first : &listener;
        }
        return first ? *first : m_listeners.front();
    }

    void ReadLimits()
    {
        PutNumber(m_broker, "max_queued_messages", "mqtt.maxQueuedMessages");
        PutNumber(m_broker, "max_queued_bytes", "mqtt.maxQueuedBytes", "B");
        PutNumber(m_broker, "max_inflight_messages", "mqtt.maxInflightMessages");
        PutNumber(m_broker, "max_packet_size", "mqtt.maxPacketSize", "B");
        PutNumber(m_broker, "max_keepalive", "mqtt.maxKeepAlive", "s");
        PutNumber(m_broker, "sys_interval", "mqtt.sysInterval", "s");
        PutFlag(m_broker, "retain_available", "mqtt.retainAvailable");
        PutFlag(m_broker, "set_tcp_nodelay", "mqtt.noDelay");
        for (const char* name : {"max_inflight_bytes", "memory_limit", "message_size_limit"})
        {
            m_broker.TakeIf(name, {"0"});
        }
        for (const char* name : {"queue_qos0_messages", "upgrade_outgoing_qos"})
        {
            m_broker.TakeIf(name, {"false"});
        }
        if (const auto* option = m_broker.Take("persistent_client_expiration"))
        {
            static const TextPattern duration("[1-9][0-9]{0,4}[hdwmy]");
            static const std::map<char, int64_t> hours{{'h', 1},
                                                       {'d', 24},
                                                       {'w', 24 * 7},
                                                       {'m', 24 * 30},
                                                       {'y', 24 * 365}};
            const auto text = option->GetText();
            if (!duration.Matches(text))
            {
                option->Refuse("a number followed by h, d, w, m or y");
            }
            const int64_t length = std::stoll(text) * hours.at(text.back());
            Put("mqtt.sessionExpiry", std::to_string(length) + "h", *option);
        }
    }

    void ReadPersistence()
    {
        PutFlag(m_broker, "retained_persistence", "mqtt.persistence");
        PutFlag(m_broker, "persistence", "mqtt.persistence");
        const auto* onChanges = m_broker.Find("autosave_on_changes");
        if (!onChanges || !onChanges->GetFlag()) // else the interval counts changes
        {
            m_broker.Take("autosave_on_changes");
            PutNumber(m_broker, "autosave_interval", "mqtt.autosaveInterval", "s");
        }
    }

    void ReadListener(OptionSet& listener)
    {
        for (const char* name : {"listener", "port", "bind_address"})
        {
            listener.Take(name);
        }
        for (const char* name : {"use_identity_as_username", "use_username_as_clientid"})
        {
            listener.TakeIf(name, {"false"});
        }
        PutNumber(listener, "max_connections", "mqtt.maxConnections");
        PutNumber(listener, "maximum_qos", "mqtt.maxQos");
        PutNumber(listener, "max_qos", "mqtt.maxQos");
        listener.TakeIf("protocol", {"mqtt", "websockets"});
        if (const auto* option = listener.Find("protocol");
            option && option->GetText() == "websockets")
        {
            Put("mqtt.webSocket", "true", *option);
        }
        listener.Take("require_certificate");
        if (const auto* option = listener.Take("certfile"))
        {
            Put("network.transport", "tls", *option);
            PutFlag(listener, "require_certificate", "network.tls.mutual");
        }
    }

    /// @param security has the options of authentication and authorization
    void ReadSecurity(OptionSet& security, OptionSet& listener)
    {
        const auto* anonymous = listener.Take("listener_allow_anonymous");
        const auto* general = security.Take("allow_anonymous");
        anonymous = anonymous ? anonymous : general;
        const bool allowsAnonymous = anonymous && anonymous->GetFlag();
        Texts named; // by the ACL
        const auto* acl = security.Take("acl_file");
        if (const auto path = FindInput(acl, "mqtt.acl", "every client may use every topic"))
        {
            named = ReadAcl(*path, *acl);
        }
        const auto* source = security.Take("password_file");
        const auto path = FindInput(source, "mqtt.users", "its users are not known");
        const auto users = path ? ReadMosquittoUsers(*path, *source) : Texts();
        if (!users.empty())
        {
            PutUsers(users, *source);
        }
        else if (!named.empty() && !allowsAnonymous) // certificates or a plug-in name the clients
        {
            PutUsers(named, *acl);
        }
        const bool hasUsers = m_scenario.FindPath("mqtt.users") || !users.empty() || !named.empty();
        if (anonymous && (allowsAnonymous || hasUsers))
        {
            Put("mqtt.allowAnonymous", allowsAnonymous ? "true" : "false", *anonymous);
        }
        else if (anonymous)
        {
            Warn(*anonymous, "ignored, because no users are known; every client is admitted");
        }
        else if (const auto* opening = listener.Find("listener"); opening && !hasUsers && !source)
        {
            Warn(*opening,
                 "every client is admitted, because no users are known; mosquitto 2.0 refuses "
                 "anonymous clients here",
                 "add 'allow_anonymous true', or a password_file");
        }
    }

    void PutUsers(const std::vector<std::string>& names, const MosquittoOption& source)
    {
        std::vector<ScenarioValue> users;
        users.reserve(names.size());
        for (const auto& name : names)
        {
            users.push_back(MakeLocatedMap({{"name", name}}, source.location));
        }
        PutList("mqtt.users", std::move(users), source);
    }

    /// @return the users that it names, each once
    std::vector<std::string> ReadAcl(const std::string& path, const MosquittoOption& source)
    {
        std::vector<ScenarioValue> rules;
        std::set<std::string> users;
        std::string user; // empty: anonymous clients
        for (const auto& line : ReadMosquittoOptions(path, source.location, source.name))
        {
            if (line.name == "user")
            {
                user = *users.insert(line.GetText()).first;
            }
            else if (line.name != "topic" && line.name != "pattern")
            {
                throw ScenarioError(line.location,
                                    source.name,
                                    "user, topic or pattern",
                                    line.name);
            }
            else if (const auto rule = ReadRule(line, user))
            {
                rules.push_back(*rule);
            }
        }
        if (rules.empty()) // mosquitto then denies everything
        {
            rules.push_back(MakeLocatedMap({{"topic", "#"}, {"access", "deny"}}, source.location));
        }
        PutList("mqtt.acl", std::move(rules), source);
        return {users.begin(), users.end()};
    }

    /// @return an entry of `mqtt.acl`; nothing if the line has no effect.
    std::optional<ScenarioValue> ReadRule(const MosquittoOption& line, const std::string& user)
    {
        const auto space = line.value.find_first_of(" \t");
        const bool hasAccess = space != std::string::npos;
        std::map<std::string, std::string> fields{
            {"access", hasAccess ? line.value.substr(0, space) : "readwrite"},
            {"topic",
             line.value.substr(hasAccess ? line.value.find_first_not_of(" \t", space) : 0)}};
        const auto& topic = fields["topic"];
        if (!IsAmong(fields["access"], Texts{"read", "write", "readwrite", "deny"}) ||
            topic.empty())
        {
            line.Refuse("read, write, readwrite or deny, and a topic filter");
        }
        if (line.name == "pattern")
        {
            return MakeLocatedMap(fields, line.location);
        }
        if (topic.find("%c") != std::string::npos || topic.find("%u") != std::string::npos)
        {
            Warn(line, "ignored, because mosquitto replaces %c and %u only in a line 'pattern'");
            return std::nullopt;
        }
        fields.insert(user.empty() ? Field("anonymous", "true") : Field("user", user));
        return MakeLocatedMap(fields, line.location);
    }

    void ReadBridge(OptionSet& bridge)
    {
        const auto& connection = *bridge.Take("connection");
        std::vector<ScenarioValue> topics;
        bridge.Take("topic");
        for (const auto& option : bridge.GetAll())
        {
            if (option.name == "topic")
            {
                topics.push_back(MakeLocated(ReadTopic(option), option.location));
            }
        }
        if (topics.empty())
        {
            connection.Refuse("a bridge with at least one line 'topic'");
        }
        Put("mqtt.bridgedBrokers", "1", connection);
        const auto* bridged = m_scenario.FindPath("mqtt.bridgedBrokers");
        if (!bridged || bridged->text != "0")
        {
            PutList("mqtt.configuredBrokers",
                    {MakeLocated("broker?*", connection.location)},
                    connection);
        }
        PutList("mqtt.bridge.topics", std::move(topics), *bridge.Find("topic"));
        PutFlag(bridge, "cleansession", "mqtt.bridge.cleanSession");
        bridge.TakeIf("start_type", {"automatic"});
        bridge.TakeIf("bridge_protocol_version", {"mqttv50"});
        bridge.TakeIf("try_private", {"true"});
        if (const auto* option = bridge.Take("keepalive_interval"))
        {
            constexpr int64_t SHORTEST = 5; // [s] src/conf.c
            Put("mqtt.bridge.keepAlive",
                std::to_string(std::max(option->GetNumber(), SHORTEST)) + "s",
                *option);
        }
        if (const auto* option = bridge.Take("restart_timeout"))
        {
            const auto words = option->GetWords();
            if (words.empty() || words.size() > 2)
            {
                option->Refuse("a number of seconds, or a base and a cap");
            }
            const auto getTime = [option](const std::string& word) {
                const MosquittoOption number{option->name, word, option->location};
                return std::to_string(std::max<int64_t>(number.GetNumber(), 1)) + "s";
            };
            Put("mqtt.bridge.reconnectDelay", getTime(words.front()), *option);
            Put("mqtt.bridge.maxReconnectDelay", getTime(words.back()), *option);
        }
    }

    /// @return an entry of `mqtt.bridge.topics`
    static std::string ReadTopic(const MosquittoOption& option)
    {
        std::string rule;
        for (const auto& word : option.GetWords(1))
        {
            rule += (rule.empty() ? "" : " ") + word;
        }
        if (!MqttBridgeTopic::Parse("topic " + rule))
        {
            option.Refuse(EXPECTED_BRIDGE_TOPIC);
        }
        return rule;
    }

    /// @param listener the one that the clients use
    void ListIgnored(const OptionSet& listener)
    {
        Texts harmless;
        Texts others;
        const auto add = [](Texts& names, const std::string& name) {
            if (!IsAmong(name, names))
            {
                names.push_back(name);
            }
        };
        const auto addUntaken = [&](const OptionSet& options) {
            for (const auto& option : options.GetAll())
            {
                const auto& [name, kind] = ClassifyOption(option);
                if (!options.IsTaken(option))
                {
                    add(kind.affectsMessages ? others : harmless, name);
                }
            }
        };
        addUntaken(m_broker);
        for (const auto& other : m_listeners)
        {
            const auto* opening =
                other.Find("listener") ? other.Find("listener") : other.Find("port");
            if (&other == &listener || !opening)
            {
                addUntaken(other);
                continue;
            }
            add(others, opening->name + " " + QuoteText(opening->GetText()));
        }
        for (const auto& bridge : m_bridges)
        {
            &bridge == &m_bridges.front()
                ? addUntaken(bridge)
                : add(others, "connection " + QuoteText(bridge.Find("connection")->GetText()));
        }
        WarnOfAll(DiagnosticCode::NOT_SIMULATED, "not simulated: ", others);
        WarnOfAll(DiagnosticCode::IGNORED, "ignored, with no effect on results: ", harmless);
    }

    void WarnOfAll(DiagnosticCode code, std::string reason, const std::vector<std::string>& names)
    {
        for (const auto& name : names)
        {
            reason += (&name == &names.front() ? "" : ", ") + name;
        }
        if (!names.empty())
        {
            m_settings.warnings.push_back(Diagnostic::Because(code, m_named, CONFIG_KEY, reason));
        }
    }

    void Warn(const MosquittoOption& option,
              const std::string& reason,
              const std::string& hint = "")
    {
        m_settings.warnings.push_back(Diagnostic::Because(DiagnosticCode::IGNORED,
                                                          option.location,
                                                          option.name,
                                                          reason,
                                                          hint));
    }

    /// @return the path that an option names. If there is no such file, it warns of @p consequence.
    std::optional<std::string> FindFile(const MosquittoOption& option,
                                        const std::string& consequence)
    {
        auto path = option.FindFile(m_folder);
        if (!path)
        {
            Warn(option,
                 "'" + QuoteText(option.GetText()) + "' was not found, so " + consequence,
                 "copy it into the folder of the configuration");
        }
        return path;
    }

    /// Does the same, unless @p option is null, or the scenario overrides its @p key.
    std::optional<std::string> FindInput(const MosquittoOption* option,
                                         const std::string& key,
                                         const std::string& consequence)
    {
        return option && !m_scenario.FindPath(key) ? FindFile(*option, consequence) : std::nullopt;
    }

    void Put(const std::string& key, const std::string& text, const MosquittoOption& source)
    {
        const auto& known = ScenarioSchema::Get(key);
        if (!known.Canonicalize(text))
        {
            source.Refuse("a value that fits " + key + ": " + known.GetExpected());
        }
        m_settings.keys.PutPath(key, MakeLocated(text, source.location));
    }

    void PutList(const std::string& key,
                 std::vector<ScenarioValue> items,
                 const MosquittoOption& source)
    {
        auto list = ScenarioValue::MakeList(std::move(items));
        list.location = source.location;
        m_settings.keys.PutPath(key, std::move(list));
    }

    /// A negative number means no limit, as 0 does.
    void PutNumber(OptionSet& options,
                   const std::string& name,
                   const std::string& key,
                   const std::string& unit = "")
    {
        if (const auto* option = options.Take(name))
        {
            Put(key, std::to_string(std::max<int64_t>(option->GetNumber(), 0)) + unit, *option);
        }
    }

    void PutFlag(OptionSet& options, const std::string& name, const std::string& key)
    {
        if (const auto* option = options.Take(name))
        {
            Put(key, option->GetFlag() ? "true" : "false", *option);
        }
    }

    using Texts = std::vector<std::string>;
    using Field = std::pair<std::string, std::string>;

    const ScenarioValue& m_scenario;
    const ScenarioLocation m_named; //!< where the scenario names the file
    const std::string m_path;
    const std::string m_folder;
    OptionSet m_broker;
    std::vector<OptionSet> m_listeners = std::vector<OptionSet>(1); //!< the default one first
    std::vector<OptionSet> m_bridges;
    MosquittoSettings m_settings;
};

} // namespace

std::vector<Diagnostic>
ImportMosquittoConfig(ScenarioValue& scenario)
{
    const auto* file = scenario.FindPath(CONFIG_KEY);
    if (!file || file->kind == ScenarioValue::Kind::NOTHING ||
        ReadScalar(ScenarioSchema::Get(CONFIG_KEY), *file, CONFIG_KEY) == "none")
    {
        return {};
    }
    const auto settings = MosquittoReader(scenario, *file).Read();
    scenario.Inherit(settings.keys);
    scenario.PutPath(CONFIG_KEY, ScenarioValue::MakeScalar("none")); // its contents are there now
    return settings.warnings;
}

} // namespace iotledger
} // namespace ns3
