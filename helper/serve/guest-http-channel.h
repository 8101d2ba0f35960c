/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GUEST_HTTP_CHANNEL_H
#define GUEST_HTTP_CHANNEL_H

#include "ns3/layered-channel.h"

#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @brief An HTTP/1.1 server's end of the connection of a real program. Internal.
 *
 * It cuts the stream into requests, and hands each over in the form that HttpMessage::Decode reads.
 * Unlike simulated clients, Node.js sends a body in chunks. A request that is malformed or larger
 * than LARGEST_REQUEST ends the connection.
 *
 * Source: RFC 9112, section 7.1:
 * @code
 * chunked-body = *( size [ extensions ] CRLF data CRLF ) "0" [ extensions ] CRLF CRLF
 * @endcode
 * Left out: trailers, other transfer codings, and Expect.
 */
class GuestHttpChannel : public LayeredChannel
{
  public:
    static constexpr std::size_t LARGEST_REQUEST = 65536; //!< [B] our choice

    explicit GuestHttpChannel(Ptr<MessageChannel> below); //!< @param below has StreamFraming

  private:
    void Receive(const SharedBytes& bytes);
    void End(CloseReason reason);

    std::string m_unread;
};

} // namespace iotledger
} // namespace ns3

#endif /* GUEST_HTTP_CHANNEL_H */
