/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GUEST_LISTENER_H
#define GUEST_LISTENER_H

#include "ns3/message-channel.h"
#include "ns3/tls-transport.h"

#include <functional>
#include <memory>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;
struct Machine;

/**
 * @ingroup iot-ledger
 * @brief The transport of a server that has a second listener, for real programs.
 *
 * The second one opens and closes with the first. It has a port of its own, as real programs need
 * real TLS where simulated clients may have a model of it.
 */
class GuestListener : public Transport
{
  public:
    static constexpr uint16_t PORT_OFFSET =
        100; //!< from the server's own port to that for guests; our choice

    /// @return what the server gets in place of an accepted channel; null: nothing
    using Adapter = std::function<Ptr<MessageChannel>(Ptr<MessageChannel> channel)>;

    /**
     * @param own the server's transport; null: it has no listener but the second, at its own port
     * @param guests that of the second listener, whose channels have StreamFraming
     * @param adapter null: the server gets the channels as they are
     */
    GuestListener(Ptr<Transport> own, Ptr<Transport> guests, Adapter adapter = nullptr);

    /**
     * @return a server's TLS by OpenSSL, with the settings of `network.tls` but without
     * post-quantum keys
     * @param stream the first of its two random streams
     */
    static Ptr<TlsTransport> MakeTls(const ScenarioPoint& scenario,
                                     Ptr<Transport> below,
                                     const Machine& machine,
                                     int64_t stream);

    void Close(); //!< ends the second listener for good: the run is over

    Ptr<MessageChannel> Connect(Ptr<Node> node,
                                const Address& remote,
                                std::shared_ptr<const MessageFraming> framing) override;
    void Listen(Ptr<Node> node,
                uint16_t port,
                std::shared_ptr<const MessageFraming> framing,
                AcceptedCallback accepted) override;
    void StopListening(Ptr<Node> node, uint16_t port) override;
    void ForgetSessions() override;
    void SetThreads(const std::vector<Ptr<Strand>>& threads) override;

  private:
    uint16_t GetGuestPort(uint16_t port) const;
    std::vector<Ptr<Transport>> GetTransports() const; //!< those that it has

    Ptr<Transport> m_own;
    Ptr<Transport> m_guests; //!< null: closed
    Adapter m_adapter;
};

} // namespace iotledger
} // namespace ns3

#endif // GUEST_LISTENER_H
