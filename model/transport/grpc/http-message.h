/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef HTTP_MESSAGE_H
#define HTTP_MESSAGE_H

#include "ns3/message-framing.h"
#include "ns3/shared-bytes.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A request or response of HTTP/1.1.
 *
 *     const HttpMessage request{"GET /cainfo HTTP/1.1", {{"Host", "ca.org1:7054"}}, ""};
 *     channel->Send(request.Encode());
 *
 * Source: RFC 9112:
 * @code
 * message      = start-line CRLF *( field-name ":" [SP] field-value CRLF ) CRLF body
 * request-line = method SP request-target SP "HTTP/1.1"
 * status-line  = "HTTP/1.1" SP 3DIGIT SP reason-phrase
 * @endcode
 * The field Content-Length tells the size of the body; without it there is none. Left out:
 * Transfer-Encoding, field values in several lines.
 */
struct HttpMessage
{
    std::string start;                                       //!< request line or status line
    std::vector<std::pair<std::string, std::string>> fields; //!< Encode adds Content-Length
    std::string body;

    SharedBytes Encode() const;

    /// @return the message that @p bytes are, empty if they are not exactly one.
    static std::optional<HttpMessage> Decode(const SharedBytes& bytes);

    /// @return the value of the first field @p name, whose case does not matter; empty: there is
    /// none.
    std::string GetField(std::string_view name) const;
};

/// Finds where an HttpMessage ends. @ingroup iot-ledger
class HttpFraming : public MessageFraming
{
  public:
    /// [B] of start line and fields. Source: Go 1.19, net/http/server.go, DefaultMaxHeaderBytes
    static constexpr std::size_t HEADER_LIMIT = 1 << 20;

    Extent Measure(const uint8_t* data, std::size_t size) const override;
    std::size_t GetHeaderLimit() const override;
};

} // namespace iotledger
} // namespace ns3

#endif /* HTTP_MESSAGE_H */
