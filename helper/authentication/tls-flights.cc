/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "tls-flights.h"

#include "ns3/abort.h"
#include "ns3/direct-simulator.h"
#include "ns3/inet-socket-address.h"
#include "ns3/scenario-point.h"
#include "ns3/string.h"
#include "ns3/tls-costs.h"
#include "ns3/tls-provisioning.h"
#include "ns3/tls-transport.h"
#include "ns3/trace-handlers.h"

#include <array>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// An end of a connection that keeps what is sent, until its owner hands that to the other end.
class HandChannel : public MessageChannel
{
  public:
    void Open()
    {
        m_connected();
    }

    void Receive(const SharedBytes& records)
    {
        m_received(records);
    }

    void Send(const SharedBytes& message) override
    {
        sent = sent.Join(message);
    }

    uint64_t GetBacklog() const override
    {
        return 0;
    }

    void Close() override
    {
    }

    void Abort() override
    {
    }

    Address GetPeer() const override
    {
        return InetSocketAddress(Ipv4Address::GetLoopback(), 1);
    }

    Time GetLastReceived() const override
    {
        return Time();
    }

    SharedBytes sent;
};

/// Gives a client and a server their ends of one connection at a time.
class HandTransport : public Transport
{
  public:
    Ptr<MessageChannel> Connect(Ptr<Node> /* node */,
                                const Address& /* remote */,
                                std::shared_ptr<const MessageFraming> /* framing */) override
    {
        ends = {CreateObject<HandChannel>(), CreateObject<HandChannel>()};
        m_accepted(ends[1]);
        return ends[0];
    }

    void Listen(Ptr<Node> /* node */,
                uint16_t /* port */,
                std::shared_ptr<const MessageFraming> /* framing */,
                AcceptedCallback accepted) override
    {
        m_accepted = std::move(accepted);
    }

    void StopListening(Ptr<Node> /* node */, uint16_t /* port */) override
    {
        m_accepted = nullptr;
    }

    /// Hands what one end has sent to the other. @return its size [B]
    uint64_t Deliver(bool isFromServer)
    {
        const SharedBytes records = std::exchange(ends[isFromServer ? 1 : 0]->sent, {});
        if (!records.IsEmpty())
        {
            ends[isFromServer ? 0 : 1]->Receive(records);
        }
        return records.GetSize();
    }

    std::array<Ptr<HandChannel>, 2> ends; //!< of the latest connection: the client's, the server's

  private:
    AcceptedCallback m_accepted;
};

} // namespace

TlsFlights
ListTlsFlights(const ScenarioPoint& point, const TlsEnd& client, const TlsEnd& server)
{
    constexpr int64_t STREAM = 1LL << 61; // below those of the links, and above all sections'
    DirectSimulator::Use(); // TLS reads the clock, which would leave ns-3's own simulator behind
    std::vector<TlsFlight> flights; // of the current handshake
    const auto below = CreateObject<HandTransport>();
    const auto provisioning = CreateObject<TlsProvisioning>();
    point.Configure(*provisioning, "network");
    provisioning->SetConfigure([&point](TlsTransport& tls) { point.Configure(tls, "network"); });
    int64_t stream = STREAM + provisioning->AssignStreams(STREAM);
    const auto wrap = [&](const TlsEnd& end) {
        const auto crypto = CreateObject<Crypto>();
        crypto->SetAttribute("Execution", StringValue("modelled"));
        crypto->SetProfile(end.profile);
        stream += crypto->AssignStreams(stream);
        const auto observer = CreateObject<TlsCostObserver>();
        observer->charged = [&flights](CryptoOperation operation, uint64_t size, int count) {
            flights.back().charges.push_back({operation, size, count});
        };
        crypto->AggregateObject(observer);
        return provisioning->Wrap(end.node, server.node, below, crypto, nullptr);
    };
    const auto ofClient = wrap(client);
    const auto ofServer = wrap(server);
    provisioning->Certify();

    int incomplete = 0; // ends
    bool isResumed = false;
    const auto complete = [&](const Address& /* peer */, const TlsHandshakeSummary& summary) {
        --incomplete;
        isResumed = summary.isResumed;
    };
    const TraceHandlers handlers(
        {{"HandshakeCompleted", MakeSink<const Address&, const TlsHandshakeSummary&>(complete)}});
    handlers.Connect(ofClient);
    handlers.Connect(ofServer);
    const auto framing = std::make_shared<StreamFraming>();
    std::vector<Ptr<MessageChannel>> channels;
    ofServer->Listen(nullptr, 1, framing, [&channels](const Ptr<MessageChannel>& channel) {
        channels.push_back(channel);
    });
    const auto shakeHands = [&] {
        flights = {{false}};
        incomplete = 2;
        const InetSocketAddress remote(Ipv4Address::GetLoopback(), 1);
        channels.push_back(ofClient->Connect(nullptr, remote, framing));
        below->ends[0]->Open();
        for (bool isServer = false; incomplete > 0; isServer = !isServer)
        {
            const std::size_t sent = flights.size() - 1;
            flights.push_back({!isServer});
            const uint64_t bytes = below->Deliver(isServer);
            NS_ABORT_MSG_IF(bytes == 0, "the handshake of the scheme tls has failed");
            flights[sent].bytes = bytes;
        }
        return flights;
    };
    TlsFlights found{shakeHands(), {}};
    if (point.GetFlag("network.tls.resumption"))
    {
        below->Deliver(true); // the session tickets
        auto second = shakeHands();
        if (isResumed)
        {
            found.resumed = std::move(second);
        }
    }
    provisioning->Dispose();
    return found;
}

} // namespace iotledger
} // namespace ns3
