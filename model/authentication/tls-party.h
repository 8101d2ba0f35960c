/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TLS_PARTY_H
#define TLS_PARTY_H

#include "ns3/alarm.h"
#include "ns3/authentication-party.h"
#include "ns3/host.h"
#include "ns3/scheme-layout.h"
#include "ns3/socket-costs.h"
#include "ns3/tls-transport.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Finds the two ends of each TLS handshake for an AuthenticationObserver. As a key log does,
 * it identifies a handshake by the random value of its ClientHello. Internal.
 */
class HandshakePairing
{
  public:
    /// One end of a complete handshake.
    struct End
    {
        HostTimes times;
        std::optional<uint32_t> session{}; //!< only the client knows it
        Time begun{};                      //!< when the client began with the ClientHello
        bool isResumed{false};             //!< only the server reports it
    };

    explicit HandshakePairing(AuthenticationObserver& observer);

    void Add(const std::string& random, const End& end);

  private:
    AuthenticationObserver& m_observer;
    std::map<std::string, End> m_unpaired;
};

/**
 * @brief The client or the server of the rival `tls`, in which an authentication is a handshake
 * over a TCP connection of its own. Internal.
 *
 * Each connection has a thread of its own, so a server uses all its cores. The server closes the
 * connection after the handshake, and the client breaks it off at the timeout.
 *
 * Each flight costs one write and one read, as OpenSSL buffers its records. An end pays for the TCP
 * connection with its first work on the handshake. If clients connect ahead, it pays when the
 * connection has ended, so that no latency includes that.
 */
class TlsParty : public AuthenticationParty
{
  public:
    /// What all nodes share.
    struct Settings
    {
        std::shared_ptr<const SchemeLayout> layout; //!< of two parties: clients and servers
        Time timeout;
        bool connectsAhead; //!< whether a client opens each TCP connection before it needs it
        AuthenticationObserver* observer;
        std::shared_ptr<HandshakePairing> pairing;
    };

    /// What a node has.
    struct Equipment
    {
        Ptr<Node> node;
        Ptr<Host> host;
        Ptr<Executor> executor; //!< the host, or a Process on it
        Ptr<TlsTransport> tls;
        Ptr<Transport> tcp; //!< below it
        Ipv4Address server; //!< of a client
        SocketCosts sockets;
    };

    /// @param local must outlive this
    TlsParty(std::shared_ptr<const Settings> settings, const PartyNode& local, Equipment equipment);
    ~TlsParty() override;

    void Start(std::function<void()> ready) override;
    void Authenticate(uint32_t session) override;
    void Crash() override;
    void Restart() override;

  private:
    class Meter;
    class Tap;
    class Doorway;

    struct Connection
    {
        Ptr<MessageChannel> channel;
        Ptr<Tap> tap{}; //!< of a client
    };

    struct TimedConnection : Connection
    {
        Alarm timeout;
    };

    Ptr<Meter> AddThread(); //!< for the next connection
    Connection Connect();   //!< its handshake waits for Tap::Release
    void ConnectAhead();
    void ReportReady();
    void HandleCompleted(const Address& peer, const TlsHandshakeSummary& summary);
    void HandleAccepted(const Ptr<MessageChannel>& channel);
    void GiveUp(uint32_t session);
    void Remove(uint32_t number);

    std::shared_ptr<const Settings> m_settings;
    const PartyNode& m_local;
    Equipment m_equipment;
    /// By session; of a server, by their count.
    std::map<uint32_t, TimedConnection> m_connections;
    std::map<Address, Ptr<Meter>> m_handshakes; //!< of a server, by peer
    std::optional<Connection> m_spare;          //!< for a client's next session
    Ptr<Doorway> m_doorway;
    std::function<void()> m_ready;
    uint32_t m_accepted{0};
    bool m_isDown{true};
};

} // namespace iotledger
} // namespace ns3

#endif // TLS_PARTY_H
