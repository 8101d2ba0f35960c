/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LOOPBACK_SOCKET_H
#define LOOPBACK_SOCKET_H

#include "file-descriptor.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A real TCP socket on the loopback interface. It reaches no other machine. Its methods throw a
/// ProgramError if the system refuses, or the other end has gone. Internal.
class LoopbackSocket
{
  public:
    /// @return whether @p address is 127.N.N.N:PORT, [::1]:PORT or localhost:PORT
    static bool IsAddress(const std::string& address);

    /// @return none if nothing listens at @p address, or it is not on loopback
    static std::optional<LoopbackSocket> Connect(const std::string& address);

    /// @return a socket that keeps a free port from being given out again. A server that sets
    /// SO_REUSEADDR, as those of Go, Node.js and Java do, can still listen there.
    static LoopbackSocket Reserve();

    static LoopbackSocket Listen(); //!< at a free port

    std::string GetAddress() const; //!< 127.0.0.1:PORT, of Reserve or Listen

    /// @return whether something can be accepted or received within RealWait::STEP
    /// @param isSending whether room to send counts, too
    bool Await(bool isSending = false) const;

    std::optional<LoopbackSocket> Accept() const; //!< does not wait

    /// Sends what there is room for, and removes that from @p bytes.
    void Send(std::vector<uint8_t>& bytes) const;

    /// @return [B] how much has come, and is now in @p buffer
    /// @param waits whether to wait up to RealWait::STEP, which saves the system call of Await
    std::size_t Receive(std::vector<uint8_t>& buffer, bool waits) const;

  private:
    explicit LoopbackSocket(int number);

    FileDescriptor m_socket;
};

} // namespace iotledger
} // namespace ns3

#endif /* LOOPBACK_SOCKET_H */
