/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mosquitto-settings.h"

#include "ns3/mosquitto-access.h"
#include "ns3/mosquitto-bridges.h"
#include "ns3/mosquitto-options.h"
#include "ns3/mqtt-string.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-schema.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <cstdlib>
#include <map>

namespace ns3
{
namespace iotledger
{

namespace
{

void
ImportLimits(const MosquittoSection& broker, MosquittoImport& import)
{
    const MosquittoMapping mappings[]{
        {"allow_duplicate_messages", "mqtt.allowDuplicateMessages"},
        // mosquitto.conf(5) gives true as the default, but src/conf.c of 2.0 never sets it.
        {"check_retain_source", "mqtt.checkRetainSource", "false"},
        {"clientid_prefixes", "mqtt.clientIdPrefix"},
        {"max_inflight_bytes", "mqtt.maxInflightBytes"},
        {"max_inflight_messages", "mqtt.maxInflightMessages"},
        {"max_keepalive", "mqtt.maxKeepAlive"},
        {"max_packet_size", "mqtt.maxPacketSize"},
        {"max_queued_bytes", "mqtt.maxQueuedBytes"},
        {"max_queued_messages", "mqtt.maxQueuedMessages"},
        {"message_size_limit", "mqtt.messageSizeLimit"},
        {"per_listener_settings", "mqtt.perListenerSettings"},
        {"queue_qos0_messages", "mqtt.queueQos0Messages"},
        {"retain_available", "mqtt.retainAvailable"},
        {"sys_interval", "mqtt.sysInterval", "10s"},
        {"upgrade_outgoing_qos", "mqtt.upgradeOutgoingQos"},
    };
    for (const auto& mapping : mappings)
    {
        import.Put(mapping, broker.Find(mapping.option));
    }
    // The clients keep libmosquitto's default. The scenario's own mqtt.noDelay is for both ends.
    if (const auto* option = broker.FindTrue("set_tcp_nodelay");
        option && !import.IsWritten("mqtt.noDelay"))
    {
        import.Put("mqtt.brokerNoDelay", "true", *option);
    }
    if (const auto* window = broker.Find("max_inflight_messages");
        window && window->GetNumber() == UINT16_MAX)
    {
        import.Put("mqtt.maxInflightMessages", "0", *window);
    }
}

void
ImportPersistence(const MosquittoSection& broker, MosquittoImport& import)
{
    import.Put({"persistence", "mqtt.persistence", "false"}, broker.Find("persistence"));
    const auto* interval = broker.Find("autosave_interval");
    if (!broker.FindTrue("autosave_on_changes") || (interval && interval->GetNumber() <= 0))
    {
        import.Put({"autosave_interval", "mqtt.autosaveInterval"}, interval);
    }
    else if (!import.IsWritten("mqtt.autosaveInterval"))
    {
        import.Put({"autosave_interval", "mqtt.autosaveChanges", "1800"}, interval);
    }
}

void
ImportSessionExpiry(const MosquittoOption& option, MosquittoImport& import)
{
    constexpr int64_t DAY = 86'400; // [s]
    static const std::map<char, int64_t> units{{'s', 1},
                                               {'h', 3600},
                                               {'d', DAY},
                                               {'w', 7 * DAY},
                                               {'m', 30 * DAY},
                                               {'y', 365 * DAY}};
    const auto word = option.GetWord();
    const auto unit = units.find(word.back());
    const auto count = CheckMosquittoNumber(word.substr(0, word.size() - 1), option, import);
    if (unit == units.end() || count <= 0)
    {
        option.Refuse("a positive number followed by s, h, d, w, m or y");
    }
    if (unit->first == 'm')
    {
        import.Warn(option,
                    "m means months, not minutes",
                    Format("write {}d if that is intended", 30 * count));
    }
    if (const auto seconds = count * unit->second; seconds <= MosquittoImport::LONGEST_TIME)
    {
        import.Put("mqtt.sessionExpiry", std::to_string(seconds) + "s", option);
    }
}

void
ImportListener(const MosquittoConfig& config, MosquittoImport& import)
{
    const auto& listener = config.listener;
    if (const auto* mount = listener.Find("mount_point"); mount && !IsMqttTopicName(mount->value))
    {
        mount->Refuse("a topic prefix without + or #");
    }
    const std::pair<const MosquittoSection&, MosquittoMapping> mappings[]{
        {config.security, {"allow_zero_length_clientid", "mqtt.allowZeroLengthClientId"}},
        {config.security, {"auto_id_prefix", "mqtt.autoIdPrefix"}},
        {listener, {"listener_auto_id_prefix", "mqtt.autoIdPrefix"}},
        {listener, {"max_connections", "mqtt.maxConnections"}},
        {listener, {"max_qos", "mqtt.maxQos"}},
        {listener, {"max_topic_alias", "mqtt.maxTopicAlias"}},
        {listener, {"mount_point", "mqtt.mountPoint"}},
        {listener, {"use_username_as_clientid", "mqtt.useUsernameAsClientId"}},
    };
    for (const auto& [section, mapping] : mappings)
    {
        import.Put(mapping, section.Find(mapping.option));
    }
    const auto* own = listener.FindPositive("max_connections");
    const auto* global = config.broker.FindPositive("global_max_connections");
    if (global && (!own || global->GetNumber() < own->GetNumber()))
    {
        import.Put({"global_max_connections", "mqtt.maxConnections"}, global);
    }
    if (listener.FindWord("protocol") == "websockets") // libwebsockets opens this socket
    {
        import.Put("mqtt.webSocket", "true", *listener.Find("protocol"));
        import.LeaveOut(listener.Find("websockets_origin"), "the check of a client's origin");
    }
}

void
ImportListenerTls(const MosquittoConfig& config, MosquittoImport& import)
{
    const auto& listener = config.listener;
    const auto* certificate = listener.Find("certfile");
    if (config.HasCertificate())
    {
        import.Put("network.transport", "tls", *certificate);
        import.Put({"require_certificate", "network.tls.mutual", "false"},
                   listener.Find("require_certificate"));
        import.LeaveOut(listener.Find("tls_engine"), "the speed of a cryptographic engine");
        LeaveOutTlsChoices(listener, "", import);
    }
    else if (const auto* psk = listener.Find("psk_hint"))
    {
        import.Put("network.transport", "tls", *psk);
        import.LeaveOut(psk, "TLS with pre-shared keys. A certificate is used instead");
    }
    else if (certificate)
    {
        import.Warn(*certificate, "without a keyfile, this listener does not use TLS");
    }
}

/// Refuses the options that change results, and belong to no key.
void
LeaveOutUnmodeled(const MosquittoConfig& config, MosquittoImport& import)
{
    const auto& broker = config.broker;
    const auto& listener = config.listener;
    if (const auto* memory = broker.Find("memory_limit"))
    {
        const auto bytes = std::strtoll(memory->value.c_str(), nullptr, 10); // it has 64 bits
        if (bytes < 0)
        {
            memory->Refuse("a whole number of at least 0");
        }
        import.LeaveOut(bytes > 0 ? memory : nullptr,
                        "the loss of messages and connections at this limit");
    }
    import.LeaveOut(broker.FindPositive("global_max_clients"), "a limit on sessions");
    const auto isUsed = [&](const std::string& prefix) {
        const auto isBridged = [&prefix](const MosquittoSection& bridge) {
            return std::ranges::any_of(bridge.options, [&prefix](const MosquittoOption& option) {
                return option.name == "topic" && option.value.contains(prefix);
            });
        };
        return import.MayUseTopics(prefix) || std::ranges::any_of(config.bridges, isBridged);
    };
    if (isUsed("$CONTROL"))
    {
        import.LeaveOut(broker.FindTrue("enable_control_api"), "the topics under $CONTROL");
    }
    import.LeaveOut(listener.Find("enable_proxy_protocol"), "a proxy in front of the broker");
    for (const auto& option : broker.options)
    {
        if (option.name == "log_dest" && option.GetWord() == "topic" && isUsed("$SYS"))
        {
            import.LeaveOut(&option, "the messages under $SYS/broker/log", "log_dest topic");
        }
    }
    if (import.HasProgramClients()) // other clients announce no Topic Alias Maximum
    {
        import.LeaveOut(listener.FindPositive("max_topic_alias_broker"),
                        "topic aliases, which shorten the broker's packets");
    }
    if (const auto* accepted = listener.Find("accept_protocol_versions"))
    {
        const auto lacks = [accepted](char digit) {
            return accepted->GetText().find(digit) == std::string::npos;
        };
        auto needed = import.FindWritten("mqtt.protocolVersion");
        if (needed.empty())
        {
            needed = import.HasProgramClients() ? "45" : "4";
        }
        if (std::any_of(needed.begin(), needed.end(), lacks))
        {
            import.LeaveOut(
                accepted,
                "the refusal of other versions; set mqtt.protocolVersion to one of these");
        }
    }
}

} // namespace

std::vector<Diagnostic>
ImportMosquittoConfig(ScenarioValue& scenario)
{
    const std::string key = "mqtt.config";
    const auto* file = scenario.FindPath(key);
    if (!file || file->kind == ScenarioValue::Kind::NOTHING ||
        ReadScalar(ScenarioSchema::Get(key), *file, key) == "none")
    {
        if (const auto* listener = scenario.FindPath("mqtt.listener"))
        {
            return {Diagnostic::Because(DiagnosticCode::NO_EFFECT,
                                        listener->location,
                                        "mqtt.listener",
                                        "no effect without mqtt.config")};
        }
        return {};
    }
    MosquittoImport import(scenario, *file);
    const auto config = MosquittoConfig::Read(import);
    import.Put("mqtt.deviations", "true", import.GetOrigin());
    ImportLimits(config.broker, import);
    ImportPersistence(config.broker, import);
    if (const auto* expiry = config.broker.Find("persistent_client_expiration"))
    {
        ImportSessionExpiry(*expiry, import);
    }
    ImportListener(config, import);
    ImportListenerTls(config, import);
    ImportMosquittoAccess(config, import);
    ImportMosquittoBridges(config, import);
    LeaveOutUnmodeled(config, import);
    if (!import.GetRefusals().empty())
    {
        throw ScenarioError(import.GetRefusals());
    }

    // The file's contents take the place of the keys that selected them.
    scenario.PutPath(key, ScenarioValue::MakeScalar("none"));
    for (auto& section : scenario.entries)
    {
        if (section.key == "mqtt")
        {
            section.value.Erase("listener");
        }
    }
    scenario.Inherit(import.GetKeys());
    return import.GetWarnings();
}

} // namespace iotledger
} // namespace ns3
