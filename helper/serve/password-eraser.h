/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PASSWORD_ERASER_H
#define PASSWORD_ERASER_H

#include <memory>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Overwrites the passwords in what a real program sends on one connection, and leaves its
 * length and structure as they are.
 *
 * It finds the password of an MQTT CONNECT, also inside WebSocket frames; the credentials in HTTP's
 * fields Authorization and Cookie; and the secret of a registration with a Fabric CA. The stream
 * may be cut anywhere, and need not be valid.
 *
 * Left out: what TLS encrypts.
 */
class PasswordEraser
{
  public:
    /// @param protocol of a GuestPort @return null if that protocol has no passwords
    static std::unique_ptr<PasswordEraser> Make(const std::string& protocol);

    virtual ~PasswordEraser() = default;

    virtual void Erase(std::string& bytes) = 0; //!< @param bytes the next ones of the stream
};

} // namespace iotledger
} // namespace ns3

#endif // PASSWORD_ERASER_H
