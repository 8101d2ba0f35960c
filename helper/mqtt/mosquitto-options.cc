/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mosquitto-options.h"

#include "ns3/mqtt-string.h"
#include "ns3/name-list.h"
#include "ns3/near-names.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdlib>
#include <map>

namespace ns3
{
namespace iotledger
{

namespace
{

std::vector<std::string>
SplitOptionNames(const char* names)
{
    return MosquittoOption{"", names, {}}.GetWords();
}

std::map<std::string, MosquittoSyntax>
ListMosquittoOptions()
{
    using Scope = MosquittoSyntax::Scope;
    using Form = MosquittoSyntax::Form;
    // clang-format off
    const MosquittoSyntax rows[]{
        {Scope::BROKER, Form::FLAG,
         "allow_duplicate_messages auth_plugin_deny_special_chars autosave_on_changes "
         "check_retain_source connection_messages enable_control_api log_timestamp "
         "per_listener_settings persistence queue_qos0_messages retain_available set_tcp_nodelay "
         "upgrade_outgoing_qos"},
        {Scope::BROKER, Form::NUMBER,
         "autosave_interval global_max_clients global_max_connections max_inflight_bytes "
         "max_queued_bytes max_queued_messages retain_expiry_interval websockets_log_level"},
        {Scope::BROKER, Form::NUMBER,
         "max_keepalive packet_buffer_size sys_interval websockets_headers_size", "", 0, 65535},
        {Scope::BROKER, Form::NUMBER, "log_facility", "", 0, 7},
        {Scope::BROKER, Form::NUMBER, "max_inflight_messages", "", INT32_MIN, 65535},
        {Scope::BROKER, Form::NUMBER, "max_packet_size", "", 20},
        {Scope::BROKER, Form::NUMBER, "message_size_limit", "", 0, 268'435'455},
        {Scope::BROKER, Form::CHOICE, "log_dest",
         "android dlt file none stderr stdout syslog topic"},
        {Scope::BROKER, Form::CHOICE, "log_type",
         "all debug error information internal none notice subscribe unsubscribe warning "
         "websockets"},
        {Scope::BROKER, Form::TEXT,
         "log_timestamp_format persistence_file persistence_location pid_file"},
        {Scope::BROKER, Form::NAME, "clientid_prefixes"},
        {Scope::BROKER, Form::WORDS,
         "global_plugin include_dir memory_limit persistent_client_expiration plugin_load "
         "plugin_opt_* user"},
        {Scope::BROKER, Form::OBSOLETE,
         "ffdc_output max_log_entries retry_interval store_clean_interval trace_level "
         "trace_output"},

        {Scope::LISTENER, Form::FLAG,
         "disable_client_cert_date_checks listener_allow_anonymous proxy_protocol_v2_require_tls "
         "require_certificate use_identity_as_username use_subject_as_username "
         "use_username_as_clientid"},
        {Scope::LISTENER, Form::NUMBER, "max_connections"},
        {Scope::LISTENER, Form::NUMBER, "enable_proxy_protocol", "", 1, 2},
        {Scope::LISTENER, Form::NUMBER, "listener max_topic_alias max_topic_alias_broker",
         "", 0, 65535},
        {Scope::LISTENER, Form::NUMBER, "max_qos", "", 0, 2},
        {Scope::LISTENER, Form::NUMBER, "port", "", 1, 65535},
        {Scope::LISTENER, Form::CHOICE, "protocol", "mqtt websockets http_api"},
        {Scope::LISTENER, Form::CHOICE, "socket_domain", "ipv4 ipv6"},
        {Scope::LISTENER, Form::TEXT,
         "bind_address bind_interface cafile capath certfile ciphers ciphers_tls1.3 crlfile "
         "dhparamfile http_dir keyfile psk_hint tls_engine tls_engine_kpass_sha1 tls_version"},
        {Scope::LISTENER, Form::NAME, "listener_auto_id_prefix mount_point"},
        {Scope::LISTENER, Form::WORDS,
         "accept_protocol_versions plugin_use tls_keyform websockets_origin"},

        {Scope::SECURITY, Form::FLAG, "allow_anonymous allow_zero_length_clientid"},
        {Scope::SECURITY, Form::TEXT, "acl_file password_file psk_file"},
        {Scope::SECURITY, Form::NAME, "auto_id_prefix"},
        {Scope::SECURITY, Form::WORDS, "plugin"},

        {Scope::BRIDGE, Form::FLAG,
         "bridge_attempt_unsubscribe bridge_insecure bridge_outgoing_retain bridge_require_ocsp "
         "bridge_tls_use_os_certs cleansession local_cleansession notifications "
         "notifications_local_only round_robin try_private"},
        {Scope::BRIDGE, Form::NUMBER,
         "bridge_max_packet_size bridge_tcp_user_timeout idle_timeout threshold"},
        {Scope::BRIDGE, Form::NUMBER, "bridge_max_topic_alias", "", 0, 65535},
        {Scope::BRIDGE, Form::NUMBER, "bridge_receive_maximum", "", 1, 65535},
        {Scope::BRIDGE, Form::NUMBER, "bridge_session_expiry_interval", "", 0},
        {Scope::BRIDGE, Form::NUMBER, "keepalive_interval", "", INT32_MIN, 65535},
        {Scope::BRIDGE, Form::CHOICE, "bridge_protocol_version", "mqttv31 mqttv311 mqttv50"},
        {Scope::BRIDGE, Form::CHOICE, "bridge_reload_type", "lazy immediate"},
        {Scope::BRIDGE, Form::CHOICE, "start_type", "automatic lazy once"},
        {Scope::BRIDGE, Form::TEXT,
         "bridge_alpn bridge_bind_address bridge_cafile bridge_capath bridge_certfile "
         "bridge_ciphers bridge_ciphers_tls1.3 bridge_identity bridge_keyfile bridge_psk "
         "bridge_tls_version local_clientid local_password local_username remote_password"},
        {Scope::BRIDGE, Form::NAME, "notification_topic remote_clientid remote_username"},
        {Scope::BRIDGE, Form::WORDS,
         "address bridge_tcp_keepalive connection restart_timeout topic"},
    };
    // clang-format on
    std::map<std::string, MosquittoSyntax> options;
    for (const auto& row : rows)
    {
        for (const auto& name : SplitOptionNames(row.names))
        {
            options.emplace(name, row);
        }
    }
    return options;
}

/// Refuses a line. Its first word is quoted only if that is clearly a misspelled option.
[[noreturn]] void
RefuseUnknownOption(const MosquittoOption& option, const std::vector<std::string>& names)
{
    const auto meant = FindMisspeltName(option.name, names);
    const bool isWord =
        option.name.find_first_not_of("abcdefghijklmnopqrstuvwxyz_-") == std::string::npos;
    const bool mayRunIntoValue = option.name.size() > meant.size() + 1;
    if (meant.empty() || !isWord || mayRunIntoValue || option.value.empty())
    {
        option.RefuseLine("mqtt.config",
                          "an option, a space and a value, such as 'persistence true'");
    }
    throw ScenarioError(option.location,
                        "mqtt.config",
                        "an option of mosquitto.conf",
                        option.name,
                        "did you mean '" + meant + "'?");
}

void
CheckFlagOption(const MosquittoOption& option, MosquittoImport& import)
{
    const auto word = LowerMosquittoWord(option.GetWord());
    if (!std::ranges::contains(std::array{"true", "false", "1", "0"}, word))
    {
        option.Refuse("true or false");
    }
    if (word != option.value.substr(0, option.value.find(' ')))
    {
        import.WarnOfStart(option, "the value has a capital letter or a tab");
    }
}

void
CheckNumberOption(const MosquittoSyntax& syntax,
                  const MosquittoOption& option,
                  MosquittoImport& import)
{
    // Further words may be a unit, or more digits, unless they are the listener's address.
    const auto text = option.name == "listener" ? option.GetWord() : option.GetText();
    const auto number = CheckMosquittoNumber(text, option, import);
    if (number < syntax.minimum)
    {
        option.Refuse(Format("a whole number of at least {}", syntax.minimum));
    }
    if (number > syntax.maximum)
    {
        option.Refuse(Format("a whole number of at most {}", syntax.maximum));
    }
}

} // namespace

const MosquittoSyntax&
MosquittoSyntax::Identify(MosquittoOption& option)
{
    static const auto options = ListMosquittoOptions();
    static const std::map<std::string, std::string> synonyms{
        {"addresses", "address"},
        {"auth_plugin", "plugin"},
        {"clientid", "remote_clientid"},
        {"maximum_qos", "max_qos"},
        {"password", "remote_password"},
        {"retained_persistence", "persistence"},
        {"username", "remote_username"},
    };
    if (const auto synonym = synonyms.find(option.name); synonym != synonyms.end())
    {
        option.name = synonym->second;
    }
    else if (option.name.starts_with("auth_opt_") || option.name.starts_with("plugin_opt_"))
    {
        option.name = "plugin_opt_*";
    }
    const auto found = options.find(option.name);
    if (found == options.end())
    {
        RefuseUnknownOption(option, ListKeys(options));
    }
    return found->second;
}

bool
MosquittoSyntax::NeedsRelease21(const MosquittoOption& option)
{
    static const auto names = SplitOptionNames(
        "accept_protocol_versions bridge_ciphers bridge_ciphers_tls1.3 bridge_max_topic_alias "
        "bridge_receive_maximum bridge_reload_type bridge_session_expiry_interval "
        "bridge_tcp_keepalive bridge_tcp_user_timeout bridge_tls_use_os_certs "
        "disable_client_cert_date_checks enable_control_api enable_proxy_protocol "
        "global_max_clients global_max_connections global_plugin listener_allow_anonymous "
        "listener_auto_id_prefix max_topic_alias_broker packet_buffer_size plugin_load plugin_use "
        "proxy_protocol_v2_require_tls websockets_origin");
    return std::ranges::contains(names, option.name) ||
           (option.name == "protocol" && option.GetWord() == "http_api") ||
           (option.name == "log_dest" && option.GetWord() == "android");
}

bool
MosquittoSyntax::Check(const MosquittoOption& option, MosquittoImport& import) const
{
    if (option.value.empty() && form != Form::OBSOLETE)
    {
        if (!std::ranges::contains(std::array{"log_type",
                                              "max_connections",
                                              "persistent_client_expiration",
                                              "protocol"},
                                   option.name))
        {
            option.Refuse("a value");
        }
        import.Warn(option, "mosquitto skips this line, because it has no value");
        return false;
    }
    if (form == Form::FLAG)
    {
        CheckFlagOption(option, import);
    }
    else if (form == Form::NUMBER)
    {
        CheckNumberOption(*this, option, import);
    }
    else if (form == Form::CHOICE &&
             !std::ranges::contains(SplitOptionNames(choices), option.GetWord()))
    {
        option.Refuse(std::string("one of these words: ") + choices);
    }
    else if (form == Form::NAME && !IsMqttString(option.value))
    {
        option.Refuse("text in UTF-8 without control characters");
    }
    else if ((form == Form::NAME || form == Form::TEXT) && option.GetText() != option.value)
    {
        import.Warn(option,
                    "mosquitto takes the remark for a part of the value",
                    "move it to a line of its own");
    }
    return true;
}

int64_t
CheckMosquittoNumber(const std::string& word,
                     const MosquittoOption& option,
                     MosquittoImport& import)
{
    const auto number = ReadMosquittoNumber(word);
    char* end = nullptr;
    if (std::strtoll(word.c_str(), &end, 10) != number || *end != '\0')
    {
        import.Warn(option,
                    Format("mosquitto 2.0 reads the number as {}", number),
                    "write a whole number up to 2147483647, without a unit or separators");
    }
    return number;
}

} // namespace iotledger
} // namespace ns3
