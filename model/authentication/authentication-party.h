/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef AUTHENTICATION_PARTY_H
#define AUTHENTICATION_PARTY_H

#include "ns3/crashable.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <functional>

namespace ns3
{
namespace iotledger
{

/// How the time of a step, or of several in turn, was spent on a host. Internal.
struct HostTimes
{
    Time computed;
    Time waited; //!< for a core
};

/// Is told what the parties do in each session. Internal.
class AuthenticationObserver
{
  public:
    /// Why a device has ended a session early.
    enum class Failure
    {
        DEVICE_DOWN,
        DISCONNECTED, //!< a connection of its own was refused or broken off
    };

    virtual ~AuthenticationObserver() = default;

    virtual void HandleStarted(uint32_t session) = 0; //!< before AuthenticationParty::Authenticate
    virtual void HandleTurnBegun(uint32_t session) = 0; //!< it waits for a core, or computes

    /// @param turn its place in AuthenticationScheme::GetTurns
    /// @param after the turn that it has waited for longest; AuthenticationScheme::NONE: none
    virtual void HandleTurnEnded(uint32_t session,
                                 std::size_t turn,
                                 std::size_t after,
                                 const HostTimes& times) = 0;

    /// A message or a part of one has left its sender. This and the next are told only over UDP.
    virtual void HandleDatagramSent(uint32_t session) = 0;
    virtual void HandleDatagramReceived(uint32_t session) = 0;

    /// A timer has expired. @param timeout for how long it ran
    virtual void HandleRetransmission(uint32_t session, Time timeout) = 0;

    virtual void HandleFailure(uint32_t session, Failure failure) = 0;

    /// A TLS handshake is complete at both ends. @param connected when its TCP connection was
    /// @param isResumed whether it resumed a session
    virtual void HandleHandshake(uint32_t session,
                                 Time connected,
                                 const HostTimes& times,
                                 bool isResumed) = 0;
};

/// The program on one node of a party. Internal.
class AuthenticationParty : public Crashable
{
  public:
    /// Listens, and opens the connections that stay open.
    /// @param ready is called once, now or later, when the node can take part
    virtual void Start(std::function<void()> ready) = 0;

    virtual void Authenticate(uint32_t session) = 0; //!< for the party of the first step
};

} // namespace iotledger
} // namespace ns3

#endif // AUTHENTICATION_PARTY_H
