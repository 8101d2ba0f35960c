/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mosquitto-bridges.h"

#include "ns3/bridged-topic.h"
#include "ns3/mosquitto-options.h"
#include "ns3/mqtt-string.h"
#include "ns3/name-list.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the pattern, direction, QoS and prefixes of a line `topic`, as far as it has them.
std::vector<std::string>
SplitBridgeTopic(const MosquittoOption& option)
{
    auto pattern = option.GetWord();
    const auto closing = option.value.find('"', 1);
    if (pattern.front() == '"' && closing != std::string::npos && closing > pattern.size())
    {
        pattern = option.value.substr(0, closing + 1); // with spaces, since mosquitto 2.1
    }
    auto words = MosquittoOption{"", option.value.substr(pattern.size()), {}}.GetWords();
    words.insert(words.begin(), pattern);
    words.resize(std::min<std::size_t>(words.size(), 5));
    return words;
}

/// Turns one connection into the fields of a bridge.
class MosquittoBridgeReader
{
  public:
    MosquittoBridgeReader(const MosquittoSection& bridge, MosquittoImport& import)
        : m_bridge(bridge),
          m_connection(bridge.options.front()),
          m_import(import),
          m_fields(MosquittoImport::MakeMap({}, m_connection))
    {
    }

    ScenarioValue Read()
    {
        if (!IsMqttString(m_connection.GetWord()))
        {
            m_connection.Refuse("a name in UTF-8");
        }
        Put("clientId", "{node}." + m_connection.GetWord());
        Map({"remote_clientid", "clientId"});
        if (const auto* local = m_bridge.Find("local_clientid");
            local && IsMqttString(local->GetWord()))
        {
            Put("localClientId", local->GetWord(), local);
        }
        if (const auto* user = m_bridge.Find("remote_username"))
        {
            // A remark changes the name. Its text is not stored, since it may have the password.
            Put("user", user->GetText() + (user->GetText() == user->value ? "" : " #"), user);
        }
        Map({"cleansession", "cleanSession"});
        Map({"local_cleansession", "localCleanSession"});
        Map({"try_private", "tryPrivate"});
        Map({"bridge_attempt_unsubscribe", "attemptUnsubscribe", "true"});
        Map({"bridge_outgoing_retain", "outgoingRetain"});
        Map({"bridge_max_packet_size", "maxPacketSize"});
        Map({"bridge_session_expiry_interval", "sessionExpiry", "0s"});
        Map({"bridge_receive_maximum", "receiveMaximum"});
        Map({"start_type", "startType"});
        MapAtLeast({"keepalive_interval", "keepAlive"}, 5);
        if (m_bridge.FindWord("start_type") == "lazy")
        {
            MapAtLeast({"threshold", "threshold"}, 1);
            MapAtLeast({"idle_timeout", "idleTimeout"}, 1);
        }
        ReadTopics();
        ReadProtocol();
        ReadNotifications();
        ReadRestart();
        ReadTransport();
        if (const auto* password = m_bridge.Find("remote_password");
            password && !m_bridge.Find("remote_username") &&
            m_bridge.FindWord("bridge_protocol_version") != "mqttv50")
        {
            // lib/send_connect.c refuses to write such a CONNECT.
            m_import.Warn(*password,
                          "without remote_username, an MQTT 3 bridge never connects",
                          "",
                          DiagnosticCode::ALWAYS_FAILS);
            Put("startType", "never", password);
        }
        return std::move(m_fields);
    }

  private:
    void Put(const std::string& field,
             const std::string& text,
             const MosquittoOption* source = nullptr)
    {
        m_fields.Put(field, MosquittoImport::MakeText(text, source ? *source : m_connection));
    }

    void Convert(const std::string& field, const MosquittoOption& option)
    {
        Put(field, MosquittoImport::Convert(option, "mqtt.bridge." + field), &option);
    }

    void PutNumber(const std::string& field, int64_t number, const MosquittoOption& source)
    {
        Convert(field, {source.name, std::to_string(number), source.location});
    }

    void Map(const MosquittoMapping& mapping)
    {
        if (const auto* option = m_bridge.Find(mapping.option))
        {
            Convert(mapping.key, *option);
        }
        else if (mapping.omitted)
        {
            Put(mapping.key, mapping.omitted);
        }
    }

    void MapAtLeast(const MosquittoMapping& mapping, int64_t minimum)
    {
        if (const auto* option = m_bridge.Find(mapping.option))
        {
            if (option->GetNumber() < minimum)
            {
                m_import.Warn(*option, Format("mosquitto raises this to {}", minimum));
            }
            PutNumber(mapping.key, std::max(option->GetNumber(), minimum), *option);
        }
    }

    void ReadTopics()
    {
        const auto* last = m_bridge.Find("topic");
        if (!last)
        {
            throw ScenarioError(m_connection.location,
                                m_connection.name,
                                "a bridge with at least one line 'topic'",
                                "");
        }
        std::vector<ScenarioValue> rules;
        for (const auto& option : m_bridge.options)
        {
            if (const auto rule = option.name == "topic" ? ReadTopic(option) : std::nullopt)
            {
                rules.push_back(MosquittoImport::MakeText(*rule, option));
            }
        }
        if (rules.empty()) // an empty list would forward everything
        {
            rules.push_back(MosquittoImport::MakeText("$nothing out", *last));
        }
        m_fields.Put("topics", MosquittoImport::MakeList(std::move(rules), *last));
    }

    /// @return an entry of `topics`; nothing if the line is not simulated.
    std::optional<std::string> ReadTopic(const MosquittoOption& option)
    {
        auto words = SplitBridgeTopic(option);
        if (words.size() > 1)
        {
            words[1] = LowerMosquittoWord(words[1]);
        }
        else if (words[0] != option.value)
        {
            m_import.WarnOfStart(option, "it takes the remark for the direction");
        }
        if (words.size() > 2)
        {
            const auto qos = static_cast<uint8_t>(CheckMosquittoNumber(words[2], option, m_import));
            words[2] = std::to_string(qos);
        }
        std::string rest; // behind the pattern
        bool hasPrefix = false;
        for (std::size_t place = 1; place < words.size(); ++place)
        {
            rest += " " + words[place];
            hasPrefix = hasPrefix || (place > 2 && words[place] != "\"\"");
        }
        const auto hasLiteralQuote = [](const std::string& word) {
            return word.front() == '"' && word != "\"\"" && word.find(' ') == std::string::npos;
        };
        if (std::any_of(words.begin(), words.end(), hasLiteralQuote))
        {
            m_import.LeaveOut(&option,
                              "this rule, whose quotes mosquitto takes for a part of the topic",
                              "a topic in quotes");
            return std::nullopt;
        }
        if (MqttBridgeTopic::Parse(Format("topic {}{}", words[0], rest)))
        {
            return words[0] + rest;
        }
        // mosquitto checks a pattern only together with a prefix.
        if (hasPrefix || words[0] == "\"\"" || !MqttBridgeTopic::Parse("topic #" + rest))
        {
            option.Refuse(EXPECTED_BRIDGE_TOPIC);
        }
        m_import.LeaveOut(&option,
                          "an invalid topic filter, for which the remote broker may disconnect",
                          "an invalid topic");
        return std::nullopt;
    }

    void ReadProtocol()
    {
        const auto* option = m_bridge.Find("bridge_protocol_version");
        const auto version = option ? option->GetWord() : "mqttv311";
        if (option && version != option->value)
        {
            m_import.WarnOfStart(*option, "nothing may follow the version");
        }
        if (version != "mqttv50")
        {
            Put("protocolVersion", version == "mqttv31" ? "3" : "4", option);
            return;
        }
        Put("protocolVersion", "5", option);
        m_import.LeaveOut(m_bridge.FindPositive("bridge_max_topic_alias"),
                          "topic aliases, which shorten the bridge's packets");
    }

    void ReadNotifications()
    {
        const auto* option = m_bridge.Find("notifications");
        if (option && !option->GetFlag())
        {
            Put("notifications", "none", option);
            return;
        }
        Put("notifications", m_bridge.FindTrue("notifications_local_only") ? "local" : "both");
        const auto* topic = m_bridge.Find("notification_topic");
        if (IsMqttTopicName(topic ? topic->value : m_fields.Find("clientId")->text))
        {
            Map({"notification_topic", "notificationTopic"});
            return;
        }
        Put("notifications", "none");
        m_import.LeaveOut(
            topic ? topic : &m_connection,
            "notifications whose topic has + or #, with which the bridge may never connect",
            "an invalid notification topic");
    }

    void ReadRestart()
    {
        const auto* option = m_bridge.Find("restart_timeout");
        if (!option)
        {
            return;
        }
        const auto words = option->GetWords(1);
        const auto base = std::max<int64_t>(CheckMosquittoNumber(words[0], *option, m_import), 1);
        const auto cap =
            words.size() > 1 ? CheckMosquittoNumber(words[1], *option, m_import) : base;
        if (cap < base)
        {
            option->Refuse("a number of seconds, or a base and a cap that is not below it");
        }
        if (words.size() == 1 && words[0] != option->value)
        {
            m_import.WarnOfStart(*option, "it takes the remark for the cap");
        }
        if (words.size() == 1 && m_import.IsBefore("2.0.15"))
        {
            const auto seconds = std::to_string(base);
            m_import.Warn(
                *option,
                "before release 2.0.15, mosquitto keeps its backoff of 5 to 30 s if "
                "there is only one number",
                Format("write 'restart_timeout {} {}', or set mqtt.mosquitto", seconds, seconds));
            return;
        }
        PutNumber("reconnectDelay", base, *option);
        PutNumber("maxReconnectDelay", cap, *option);
        if (words.size() > 2 && ReadMosquittoNumber(words[2]) > 0 && m_import.HasFaults())
        {
            m_import.LeaveOut(option,
                              "the time for which a connection must last to reset the backoff",
                              "the third number of restart_timeout");
        }
    }

    void ReadTransport()
    {
        m_import.LeaveOut(m_bridge.Find("bridge_tcp_keepalive"), "TCP keep-alive probes");
        if (m_import.HasFaults())
        {
            m_import.LeaveOut(m_bridge.FindPositive("bridge_tcp_user_timeout"),
                              "this timeout, which may detect an outage earlier");
        }
        const auto* psk = m_bridge.Find("bridge_psk");
        if (!psk != !m_bridge.Find("bridge_identity"))
        {
            m_import.WarnOfStart(m_connection, "bridge_psk and bridge_identity need each other");
        }
        if (!psk && !m_bridge.Find("bridge_cafile") && !m_bridge.Find("bridge_capath") &&
            !m_bridge.FindTrue("bridge_tls_use_os_certs"))
        {
            Put("transport", "tcp");
            return;
        }
        Put("transport", m_bridge.Find("bridge_certfile") ? "mutual-tls" : "tls");
        m_import.LeaveOut(psk, "TLS with a pre-shared key. A certificate is used instead");
        m_import.LeaveOut(m_bridge.FindTrue("bridge_require_ocsp"), "OCSP stapling");
        LeaveOutTlsChoices(m_bridge, "bridge_", m_import);
    }

    const MosquittoSection& m_bridge;
    const MosquittoOption& m_connection;
    MosquittoImport& m_import;
    ScenarioValue m_fields;
};

/// @return the first address of a bridge as HOST:PORT; empty if it has none.
std::string
ReadBridgeAddress(const MosquittoSection& bridge, MosquittoImport& import)
{
    const auto* option = bridge.Find("address");
    auto addresses = option ? option->GetWords() : std::vector<std::string>();
    if (addresses.empty())
    {
        import.WarnOfStart(bridge.options.front(), "this bridge has no address");
        return "";
    }
    for (auto& address : addresses)
    {
        const auto colon = address.rfind(':');
        const auto port =
            colon == std::string::npos ? 1883 : ReadMosquittoNumber(address.substr(colon + 1));
        if (port < 1 || port > UINT16_MAX)
        {
            import.WarnOfStart(*option, "the port is not a number from 1 to 65535");
        }
        address = LowerMosquittoWord(address.substr(0, colon)) + ":" + std::to_string(port);
    }
    if (addresses.size() > 1 && import.HasFaults())
    {
        import.LeaveOut(option,
                        "failover. The bridge uses only its first address",
                        "failover addresses");
    }
    return addresses.front();
}

/// Warns of bridges that mosquitto cannot tell apart.
void
CheckBridgeNames(const MosquittoConfig& config, MosquittoImport& import)
{
    std::set<std::string> names;
    std::set<std::string> localIds;
    for (const auto& bridge : config.bridges)
    {
        const auto& connection = bridge.options.front();
        const auto* local = bridge.Find("local_clientid");
        const auto* remote = bridge.Find("remote_clientid");
        if (!names.insert(connection.GetWord()).second)
        {
            import.WarnOfStart(connection, "an earlier bridge has the same name");
        }
        if ((local || remote) &&
            !localIds.insert(local ? local->value : "local." + remote->value).second)
        {
            import.WarnOfStart(connection, "this bridge needs a local_clientid of its own");
        }
    }
}

/// Applies the file's limits and users only to the bridged brokers.
/// @param hasFurtherRemotes whether remote brokers are numbered after those
void
SelectBridgedBrokers(const MosquittoOption& source, bool hasFurtherRemotes, MosquittoImport& import)
{
    const auto written = import.FindWritten("mqtt.bridgedBrokers");
    const auto count = written.empty() ? 1 : std::stoul(written);
    if (count == 0)
    {
        return;
    }
    std::vector<ScenarioValue> names;
    for (std::size_t number = 1; hasFurtherRemotes && number <= count; ++number)
    {
        names.push_back(MosquittoImport::MakeText("broker" + std::to_string(number), source));
    }
    if (!hasFurtherRemotes)
    {
        names.push_back(MosquittoImport::MakeText("broker?*", source));
    }
    import.Put("mqtt.configuredBrokers", MosquittoImport::MakeList(std::move(names), source));
}

} // namespace

void
ImportMosquittoBridges(const MosquittoConfig& config, MosquittoImport& import)
{
    if (config.bridges.empty())
    {
        return;
    }
    CheckBridgeNames(config, import);
    std::vector<ScenarioValue> bridges;
    std::map<std::string, std::size_t> remotes; // by address
    for (const auto& bridge : config.bridges)
    {
        bridges.push_back(MosquittoBridgeReader(bridge, import).Read());
        const auto remote =
            remotes.emplace(ReadBridgeAddress(bridge, import), remotes.size()).first->second;
        if (remote > 0)
        {
            bridges.back().Put(
                "remote",
                MosquittoImport::MakeText(std::to_string(remote), bridge.options.front()));
        }
    }
    const auto& first = config.bridges.front().options.front();
    import.Put("mqtt.bridgedBrokers", "1", first);
    SelectBridgedBrokers(first, remotes.size() > 1, import);
    if (bridges.size() > 1)
    {
        import.Put("mqtt.bridges", MosquittoImport::MakeList(std::move(bridges), first));
    }
    else if (!import.IsWritten("mqtt.bridges")) // whose entries mqtt.bridge would override
    {
        import.Put("mqtt.bridge", std::move(bridges.front()));
    }
}

} // namespace iotledger
} // namespace ns3
