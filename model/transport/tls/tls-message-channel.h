/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TLS_MESSAGE_CHANNEL_H
#define TLS_MESSAGE_CHANNEL_H

#include "ns3/layered-channel.h"
#include "ns3/message-assembler.h"
#include "ns3/strand.h"
#include "ns3/tls-protocol.h"

#include <functional>
#include <memory>

namespace ns3
{
namespace iotledger
{

class TlsEndpoint;
class TlsEngine;
struct TlsProgress;

/**
 * @ingroup iot-ledger
 * @brief A MessageChannel whose messages travel as TLS records over another channel.
 *
 * The channel is connected when the handshake is complete; messages sent before wait for that. The
 * node's Strand does the cryptography: records are sent, and received messages delivered, when the
 * strand has finished the work on them. The reasons for which a channel ends:
 *
 * - CLOSED after close_notify; without it even an orderly end of the transport counts as RESET,
 *   because data may be missing (RFC 8446, section 6.1);
 * - REFUSED when the handshake fails, by an alert of either end or because the transport ends;
 * - MALFORMED after an alert of this end, RESET after one of the peer, once the handshake is done.
 *
 * Left out: renegotiation, key updates, early data.
 */
class TlsMessageChannel : public LayeredChannel
{
  public:
    /// What the channel's owner is told besides the channel's callbacks. All have to be set.
    struct Observer
    {
        std::function<void(const TlsHandshakeSummary& summary)> completed;
        std::function<void(TlsAlert alert)> alertSent;
        std::function<void(TlsAlert alert)> alertReceived;
        std::function<void()> ended; //!< the channel has ended before its handshake was complete
    };

    static TypeId GetTypeId();

    TlsMessageChannel();
    ~TlsMessageChannel() override;

    /**
     * Takes over @p below, whose messages are TLS records.
     * @param endpoint that made @p engine
     * @param strand null: nothing costs time
     */
    void Open(Ptr<MessageChannel> below,
              std::shared_ptr<TlsEndpoint> endpoint,
              std::unique_ptr<TlsEngine> engine,
              bool isServer,
              Ptr<Strand> strand,
              std::shared_ptr<const MessageFraming> framing);
    void SetObserver(Observer observer);
    void SetVersion(TlsVersion version); //!< for the summary
    Time GetBegun() const;               //!< when the transport was connected

    void SetWriteCost(std::function<Time(uint64_t)> cost); //!< before Open; see TlsTransport

    /// @return the other end's certificate (DER); empty if it has shown none, or TLS is modelled
    SharedBytes GetPeerCertificate() const;

    void Send(const SharedBytes& message) override;
    uint64_t GetBacklog() const override;
    void Close() override;
    void Abort() override;

  protected:
    void DoDispose() override;

  private:
    void Begin(); //!< starts the handshake; call it once the transport is connected
    void HandleReceived(const SharedBytes& bytes);
    void HandleDrained();
    void HandleBelowClosed(CloseReason reason);
    /// Has the strand spend the CPU time of what the engine did, then applies the results.
    /// @param paidBytes [B] of m_backlog that this encrypts
    void Run(uint64_t paidBytes = 0);
    template <typename Done>
    void Pay(Time cost, Done done); //!< has the strand spend @p cost
    void Apply(const TlsProgress& progress);
    void SendRecords(const std::vector<SharedBytes>& records);
    void Complete(bool isResumed);
    bool Deliver(const SharedBytes& data); //!< @return whether the channel lives on
    /// Has @p message encrypted record by record: one is on its way while the next one is
    /// encrypted (OpenSSL, SSL_write).
    void Encrypt(const SharedBytes& message);
    void SendCloseNotify();
    void End(CloseReason reason);

    std::shared_ptr<TlsEndpoint> m_endpoint;
    std::unique_ptr<TlsEngine> m_engine;
    Ptr<Strand> m_strand;
    std::function<Time(uint64_t)> m_writeCost; //!< may be null
    std::unique_ptr<MessageAssembler> m_assembler;
    Observer m_observer;
    TlsHandshakeSummary m_summary{};
    Time m_begun;
    std::vector<SharedBytes> m_waiting; //!< messages that wait for the handshake
    uint64_t m_backlog{0};              //!< [B] waiting or being encrypted
    bool m_hasAllFlights{false};        //!< the handshake is completed once its work is paid
    bool m_isOpen{false};               //!< the handshake is completed
    bool m_isClosing{false};            //!< Close was called
    bool m_peerHasClosed{false};        //!< by close_notify
    bool m_hasEnded{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* TLS_MESSAGE_CHANNEL_H */
