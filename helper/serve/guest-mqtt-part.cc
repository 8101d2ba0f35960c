/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/certificate-authority.h"
#include "ns3/default-epoch.h"
#include "ns3/guest-listener.h"
#include "ns3/guest-origins.h"
#include "ns3/inet-socket-address.h"
#include "ns3/mqtt-accounts.h"
#include "ns3/mqtt-guest-channel.h"
#include "ns3/mqtt-network.h"
#include "ns3/mqtt-part.h"
#include "ns3/pem-encoding.h"
#include "ns3/random-variable-stream.h"
#include "ns3/relay-recording.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"
#include "ns3/serve-part.h"
#include "ns3/simulation.h"
#include "ns3/websocket-channel.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Leads the ports of `serve.mqtt` to the brokers, or has the first broker's node hand its
/// connections to a real broker.
class GuestMqttPart : public SimulationPart
{
  public:
    GuestMqttPart(SharedNetwork& network, const MqttPart& mqtt, ServePart& serve)
        : m_network(network),
          m_mqtt(mqtt.GetMqtt()),
          m_mqttPart(mqtt),
          m_serve(serve)
    {
    }

    void Install(int64_t stream) override
    {
        if (m_network.scenario.GetFlag("serve.realBroker"))
        {
            Divert(m_mqtt->GetBrokers().front());
            return;
        }
        const auto authority = m_mqtt->GetTls() ? MakeAuthority(stream++) : nullptr;
        for (const auto& broker : m_mqtt->GetBrokers())
        {
            bool isServed = false;
            for (auto& way : m_serve.GetWays())
            {
                if (way.port.server == broker.environment.name)
                {
                    const auto own = InetSocketAddress::ConvertFrom(broker.remote);
                    way.server = InetSocketAddress(own.GetIpv4(),
                                                   own.GetPort() + GuestListener::PORT_OFFSET);
                    way.facts["tls"] = authority ? "true" : "false";
                    isServed = true;
                }
            }
            if (isServed)
            {
                Listen(broker,
                       authority ? MakeTls(broker.environment, *authority, stream)
                                 : m_network.transport);
                stream += 2;
            }
        }
    }

    void Dispose() override
    {
        for (const auto& listener : m_listeners)
        {
            listener->Close();
        }
    }

  private:
    /// @return the guests' authority. The files of its root, and of a client if brokers ask for
    /// one, are written out.
    std::unique_ptr<CertificateAuthority> MakeAuthority(int64_t stream)
    {
        constexpr int64_t LIFETIME =
            100LL * 365 * 86400; // [s] real programs judge it by the real clock
        const auto& scenario = m_network.scenario;
        const auto random = CreateObject<UniformRandomVariable>();
        random->SetStream(stream);
        const bool isRsa = scenario.GetText("network.tls.certificate") == "rsa-2048";
        auto authority = std::make_unique<CertificateAuthority>(
            CertificateAuthority::Settings{
                isRsa ? CertificateKind::RSA_2048 : CertificateKind::ECDSA_P256,
                static_cast<uint32_t>(scenario.GetCount("network.tls.chain")),
                DEFAULT_EPOCH - 86400,
                DEFAULT_EPOCH + LIFETIME},
            random);
        auto& files = m_serve.GetCredentials();
        files["mqtt/ca.crt"] = EncodePem(PEM_CERTIFICATE, authority->GetRoot());
        if (scenario.GetFlag("network.tls.mutual"))
        {
            const auto client = authority->Issue("guest");
            files["mqtt/client.key"] = EncodePem("PRIVATE KEY", client.privateKey);
            for (const auto& certificate : client.chain)
            {
                files["mqtt/client.crt"] += EncodePem(PEM_CERTIFICATE, certificate);
            }
        }
        return authority;
    }

    Ptr<Transport> MakeTls(const MqttNetwork::Environment& broker,
                           CertificateAuthority& authority,
                           int64_t stream) const
    {
        auto hosts = ServePart::GetLocalHosts();
        hosts.insert(hosts.begin(), broker.name);
        const auto key = authority.IssueForHosts(hosts);
        const auto tls =
            GuestListener::MakeTls(m_network.scenario, m_network.transport, broker.machine, stream);
        tls->SetAttribute("HandshakeTimeout", TimeValue(Seconds(MqttGuestChannel::CONNECT_TIME)));
        tls->SetStrand(broker.strand);
        tls->SetCredentials({key.chain, key.privateKey, CertificateTrust({authority.GetRoot()})});
        return tls;
    }

    /// @return how a broker accepts WebSocket in addition to plain MQTT; null in the replay of a
    /// recording in which it did not
    std::shared_ptr<const WebSocketChannel::Settings> MakeWebSocket(const std::string& broker) const
    {
        constexpr uint32_t FIRST_VERSION = 4; // of the recordings with WebSocket
        const auto& scenario = m_network.scenario;
        if (scenario.Find("serve.recording") &&
            RelayReplay(scenario.GetText("serve.recording")).GetVersion() < FIRST_VERSION)
        {
            return nullptr;
        }
        auto settings = std::make_shared<WebSocketChannel::Settings>();
        settings->handshake.subprotocols = {"mqtt", "mqttv3.1"}; // MQTT.js 5.17 for MQTT 3.1
        settings->handshake.allowsOrigin =
            [origins = GuestOrigins(scenario.GetTexts("serve.origins"))](const std::string& origin,
                                                                         const std::string& host) {
                return origins.Allows(origin, host);
            };
        settings->allowsPlain = true;
        settings->refused = [&events = m_network.events, broker](const std::string& reason) {
            events.Add(broker, "refused", "a client: " + reason, EventFields().Cause(reason));
        };
        return settings;
    }

    /// @return what a broker gets in place of a real client's password.
    std::string GetStandIn(const std::string& user, const std::string& password) const
    {
        const auto* right = m_mqttPart.GetAccounts().FindPassword(user);
        const bool isRight = !right || m_serve.JudgeSecret("mqtt " + user, right->Is(password));
        return MqttAccounts::MakeStandIn(password.size(), isRight);
    }

    void Listen(const MqttNetwork::Broker& broker, Ptr<Transport> transport)
    {
        const auto largest =
            static_cast<uint32_t>(m_network.scenario.GetSize("mqtt.maxPacketSize"));
        const auto adapt = [this,
                            largest,
                            webSocket = MakeWebSocket(broker.environment.name),
                            program = PeekPointer(broker.program)](Ptr<MessageChannel> channel) {
            if (webSocket)
            {
                channel = CreateObject<WebSocketChannel>(channel,
                                                         webSocket,
                                                         std::make_shared<StreamFraming>());
            }
            const auto guest = CreateObject<MqttGuestChannel>(channel, largest, [program] {
                return program->GetInboxWait();
            });
            guest->SetPasswordFilter(std::bind_front(&GuestMqttPart::GetStandIn, this));
            return guest;
        };
        m_listeners.push_back(
            CreateObject<GuestListener>(broker.environment.transport, transport, adapt));
        broker.program->SetTransport(m_listeners.back());
    }

    void Divert(const MqttNetwork::Broker& broker)
    {
        const auto adapt = [this, name = broker.environment.name](Ptr<MessageChannel> channel) {
            const auto& scenario = m_network.scenario;
            channel->SetNoDelay(scenario.GetFlag("mqtt.noDelay") ||
                                scenario.FindText("mqtt.brokerNoDelay") == "true");
            m_serve.GetRelay().Add(0, {"mqtt", name, "real"}, channel);
            return Ptr<MessageChannel>();
        };
        m_listeners.push_back(
            CreateObject<GuestListener>(nullptr, broker.environment.transport, adapt));
        broker.program->SetTransport(m_listeners.back());
    }

    SharedNetwork& m_network;
    std::shared_ptr<MqttNetwork> m_mqtt;
    const MqttPart& m_mqttPart;
    ServePart& m_serve;
    std::vector<Ptr<GuestListener>> m_listeners;
};

const Section GUEST_MQTT_SECTION("guestMqtt");
const PartMaker GUEST_MQTT_PART("guestMqtt", [](Simulation& simulation) {
    simulation.Add<GuestMqttPart>(*simulation.Find<MqttPart>(), *simulation.Find<ServePart>());
});

} // namespace
} // namespace iotledger
} // namespace ns3
