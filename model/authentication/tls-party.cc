/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "tls-party.h"

#include "ns3/inet-socket-address.h"
#include "ns3/layered-channel.h"
#include "ns3/process.h"
#include "ns3/strand.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

HandshakePairing::HandshakePairing(AuthenticationObserver& observer)
    : m_observer(observer)
{
}

void
HandshakePairing::Add(const std::string& random, const End& end)
{
    const auto [other, isFirst] = m_unpaired.emplace(random, end);
    if (isFirst)
    {
        return;
    }
    const End client = end.session ? end : other->second;
    const HostTimes times{end.times.computed + other->second.times.computed,
                          end.times.waited + other->second.times.waited};
    const bool isResumed = end.isResumed || other->second.isResumed;
    m_unpaired.erase(other);
    m_observer.HandleHandshake(client.session.value_or(0), client.begun, times, isResumed);
}

/// Passes the work of one connection on, and adds up its times.
class TlsParty::Meter : public Executor
{
  public:
    /// @param connection the cost of the TCP connection, if the handshake includes it
    Meter(const Equipment& equipment, Time connection)
        : m_host(equipment.host),
          m_executor(equipment.executor),
          m_sockets(equipment.sockets),
          m_connection(std::move(connection))
    {
    }

    void Submit(Time duration, Task done) override
    {
        duration += std::exchange(m_unpaid, Time());
        const Time computed = m_host->GetCoreTime(duration);
        auto ended = [self = Ptr<Meter>(this), computed, asked = GetNow(), done = std::move(done)] {
            self->times.computed += computed;
            self->times.waited += GetNow() - asked - computed;
            done();
        };
        if (duration.IsZero()) // as with a scheme's steps, this needs no core
        {
            ScheduleTask(Time(), std::move(ended));
            return;
        }
        m_executor->Submit(duration, std::move(ended));
    }

    Time GetBusyTime() const override
    {
        return times.computed;
    }

    /// Adds the TCP connection to the next task, unless it has been paid for.
    void AddConnection()
    {
        m_unpaid += std::exchange(m_connection, Time());
    }

    /// Adds the read of a record to the next task. The records of a flight share one read.
    void AddRead(uint64_t bytes)
    {
        AddConnection();
        const Time before = m_flight == 0 ? Time() : m_sockets.GetRead(m_flight);
        m_flight += bytes;
        m_unpaid += m_sockets.GetRead(m_flight) - before;
    }

    void EndFlight() //!< of the peer, which this end answers
    {
        m_flight = 0;
    }

    HostTimes times;
    std::string random; //!< of the ClientHello; empty until that has passed the Tap
    bool isResumed{false};

  private:
    Ptr<Host> m_host;
    Ptr<Executor> m_executor;
    SocketCosts m_sockets;
    Time m_connection;
    Time m_unpaid;
    uint64_t m_flight{0}; //!< [B] received since this end has last written
};

/// The TCP connection below a handshake. It notes the ClientHello, and holds a client back.
class TlsParty::Tap : public LayeredChannel
{
  public:
    Tap(Ptr<MessageChannel> below, Ptr<Meter> thread)
        : LayeredChannel(std::move(below)),
          meter(std::move(thread))
    {
        m_below->SetNoDelay(true);
        m_below->SetConnectedCallback([this] {
            m_isConnected = true;
            m_isReleased ? Release() : Pass(whenHeld);
        });
        m_below->SetReceivedCallback([this](const SharedBytes& record) {
            Note(record);
            meter->AddRead(record.GetSize());
            Pass(m_received, record);
        });
        m_below->SetClosedCallback([this](CloseReason reason) { Pass(m_closed, reason); });
        m_below->SetDrainedCallback([this] { Pass(m_drained); });
    }

    ~Tap() override
    {
        DetachFromBelow();
    }

    void Send(const SharedBytes& record) override
    {
        Note(record);
        if (!record.IsEmpty())
        {
            meter->EndFlight();
        }
        LayeredChannel::Send(record);
    }

    /// Lets the client's handshake begin, as soon as TCP has connected.
    void Release()
    {
        m_isReleased = true;
        if (m_isConnected)
        {
            begun = GetNow();
            meter->AddConnection();
            Pass(m_connected);
        }
    }

    Ptr<Meter> meter;
    Time begun;
    std::function<void()> whenHeld; //!< is called if TCP connects before Release

  private:
    void Note(const SharedBytes& record) const
    {
        // The record's header, the message's header and the version precede it (RFC 8446, 4.1.2).
        constexpr std::size_t OFFSET = 5 + 4 + 2;
        constexpr std::size_t SIZE = 32;
        if (meter->random.empty() && record.GetSize() >= OFFSET + SIZE)
        {
            meter->random = record.Slice(OFFSET, SIZE).ToString();
        }
    }

    /// @param callback is copied, as it may replace itself, or drop this channel
    template <typename Callback, typename... Arguments>
    void Pass(Callback callback, const Arguments&... arguments)
    {
        const Ptr<Tap> alive(this);
        if (callback)
        {
            callback(arguments...);
        }
    }

    bool m_isConnected{false};
    bool m_isReleased{false};
};

/// The TCP below TLS. It gives each connection a Tap, and a server's also its thread.
class TlsParty::Doorway : public Transport
{
  public:
    explicit Doorway(TlsParty& party)
        : m_party(party),
          m_tcp(party.m_equipment.tcp)
    {
    }

    Ptr<MessageChannel> Connect(Ptr<Node> node,
                                const Address& remote,
                                std::shared_ptr<const MessageFraming> framing) override
    {
        opened = CreateObject<Tap>(m_tcp->Connect(node, remote, std::move(framing)), next);
        return opened;
    }

    void Listen(Ptr<Node> node,
                uint16_t port,
                std::shared_ptr<const MessageFraming> framing,
                AcceptedCallback accepted) override
    {
        m_tcp->Listen(node,
                      port,
                      std::move(framing),
                      [&server = m_party, accepted](const Ptr<MessageChannel>& channel) {
                          const auto meter = server.AddThread();
                          server.m_handshakes[channel->GetPeer()] = meter;
                          accepted(CreateObject<Tap>(channel, meter));
                      });
    }

    void StopListening(Ptr<Node> node, uint16_t port) override
    {
        m_tcp->StopListening(node, port);
    }

    Ptr<Meter> next; //!< the thread of the next Connect
    Ptr<Tap> opened; //!< by the latest Connect

  private:
    TlsParty& m_party;
    Ptr<Transport> m_tcp;
};

TlsParty::TlsParty(std::shared_ptr<const Settings> settings,
                   const PartyNode& local,
                   Equipment equipment)
    : m_settings(std::move(settings)),
      m_local(local),
      m_equipment(std::move(equipment)),
      m_doorway(CreateObject<Doorway>(*this))
{
    m_equipment.tls->SetTransport(m_doorway);
    m_equipment.tls->SetWriteCost(
        [sockets = m_equipment.sockets](uint64_t bytes) { return sockets.GetWrite(bytes); });
    if (!m_local.isDevice)
    {
        m_equipment.tls->TraceConnectWithoutContext("HandshakeCompleted",
                                                    MakeCallback(&TlsParty::HandleCompleted, this));
    }
}

TlsParty::~TlsParty() = default;

void
TlsParty::Start(std::function<void()> ready)
{
    m_isDown = false;
    if (!m_local.isDevice)
    {
        m_equipment.tls->Listen(
            m_equipment.node,
            PartyNode::FIRST_PORT,
            std::make_shared<StreamFraming>(),
            [this](const Ptr<MessageChannel>& channel) { HandleAccepted(channel); });
    }
    m_ready = ready ? std::move(ready) : m_ready;
    ConnectAhead();
    if (!m_spare)
    {
        ReportReady();
    }
}

void
TlsParty::Authenticate(uint32_t session)
{
    using Failure = AuthenticationObserver::Failure;
    if (m_isDown)
    {
        m_settings->observer->HandleFailure(session, Failure::DEVICE_DOWN);
        return;
    }
    TimedConnection& connection = m_connections[session];
    static_cast<Connection&>(connection) = m_spare ? std::move(*m_spare) : Connect();
    m_spare.reset();
    connection.channel->SetConnectedCallback([this, session, tap = connection.tap] {
        m_settings->pairing->Add(tap->meter->random, {tap->meter->times, session, tap->begun});
    });
    connection.channel->SetClosedCallback([this, session](MessageChannel::CloseReason reason) {
        if (reason != MessageChannel::CloseReason::CLOSED)
        {
            m_settings->observer->HandleFailure(session, Failure::DISCONNECTED);
        }
        Remove(session);
    });
    connection.timeout.Set(m_settings->timeout, [this, session] { GiveUp(session); });
    connection.tap->Release();
    ReportReady();
}

void
TlsParty::Crash()
{
    if (std::exchange(m_isDown, true))
    {
        return;
    }
    for (const auto& [number, connection] : std::exchange(m_connections, {}))
    {
        connection.channel->Abort();
        if (m_local.isDevice)
        {
            m_settings->observer->HandleFailure(number,
                                                AuthenticationObserver::Failure::DEVICE_DOWN);
        }
    }
    if (const auto spare = std::exchange(m_spare, std::nullopt))
    {
        spare->channel->Abort();
    }
    if (!m_local.isDevice)
    {
        m_equipment.tls->StopListening(m_equipment.node, PartyNode::FIRST_PORT);
    }
    m_equipment.tls->ForgetSessions();
    m_handshakes.clear();
    if (const auto process = DynamicCast<Process>(m_equipment.executor))
    {
        process->Kill();
    }
}

void
TlsParty::Restart()
{
    if (m_isDown)
    {
        Start(nullptr);
    }
}

Ptr<TlsParty::Meter>
TlsParty::AddThread()
{
    const Time connection =
        m_settings->connectsAhead ? Time() : m_equipment.sockets.GetConnection();
    auto meter = CreateObject<Meter>(m_equipment, connection);
    m_equipment.tls->SetStrand(CreateObject<Strand>(meter));
    return meter;
}

TlsParty::Connection
TlsParty::Connect()
{
    m_doorway->next = AddThread();
    const InetSocketAddress remote(m_equipment.server, PartyNode::FIRST_PORT);
    const auto channel =
        m_equipment.tls->Connect(m_equipment.node, remote, std::make_shared<StreamFraming>());
    return {channel, std::exchange(m_doorway->opened, nullptr)};
}

void
TlsParty::ConnectAhead()
{
    if (!m_local.isDevice || !m_settings->connectsAhead || m_spare)
    {
        return;
    }
    Connection& spare = m_spare.emplace(Connect());
    spare.tap->whenHeld = [this] { ReportReady(); };
    spare.channel->SetClosedCallback(
        [this, channel = PeekPointer(spare.channel)](auto /* reason */) {
            ScheduleTask(Time(), [calling = Ptr<MessageChannel>(channel)] {});
            m_spare.reset();
            ReportReady();
        });
}

void
TlsParty::ReportReady()
{
    if (const auto ready = std::exchange(m_ready, nullptr))
    {
        ready();
    }
}

/// TLS reports a server's handshake just before it hands the connection over.
void
TlsParty::HandleCompleted(const Address& peer, const TlsHandshakeSummary& summary)
{
    if (const auto handshake = m_handshakes.find(peer); handshake != m_handshakes.end())
    {
        handshake->second->isResumed = summary.isResumed;
    }
}

void
TlsParty::HandleAccepted(const Ptr<MessageChannel>& channel)
{
    const uint32_t number = m_accepted++;
    m_connections[number].channel = channel;
    channel->SetClosedCallback([this, number](auto /* reason */) { Remove(number); });
    if (const auto handshake = m_handshakes.extract(channel->GetPeer()))
    {
        const Meter& meter = *handshake.mapped();
        m_settings->pairing->Add(meter.random,
                                 {meter.times, std::nullopt, Time(), meter.isResumed});
    }
    ScheduleTask(Time(), [channel] { channel->Close(); }); // after the call that completes it
}

void
TlsParty::GiveUp(uint32_t session)
{
    m_connections.at(session).channel->Abort();
    Remove(session);
}

void
TlsParty::Remove(uint32_t number)
{
    // The channel may be calling, and so lives until the next event.
    ScheduleTask(Time(), [channel = m_connections.extract(number).mapped().channel] {});
    if (m_settings->connectsAhead)
    {
        m_equipment.executor->Submit(m_equipment.sockets.GetConnection(), nullptr);
    }
    ConnectAhead();
}

} // namespace iotledger
} // namespace ns3
