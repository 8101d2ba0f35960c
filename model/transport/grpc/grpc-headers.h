/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GRPC_HEADERS_H
#define GRPC_HEADERS_H

#include "ns3/grpc-stream.h"
#include "ns3/nstime.h"

#include <optional>
#include <string>
#include <string_view>

namespace ns3
{
namespace iotledger
{

/// @return the value of the header grpc-timeout: at most eight digits in the finest unit in which
/// they suffice, rounded up. Source: gRPC, doc/PROTOCOL-HTTP2.md; grpc-go v1.31, encodeTimeout.
std::string EncodeGrpcTimeout(Time timeout);

/// @return the time in @p text, a value of grpc-timeout; nothing if it is malformed.
std::optional<Time> DecodeGrpcTimeout(std::string_view text);

/// [B] of a status's encoded message and details together. nghttp2, which Node.js also uses, handles
/// no header block above 64 KiB.
inline constexpr std::size_t LARGEST_GRPC_STATUS{60'000};

/**
 * @return the value of the trailer grpc-message: printable ASCII as it is; all other bytes, the
 * percent sign, and a space at either end as %XX
 * @param most [B] a longer value ends after the last UTF-8 character that fits
 *
 * Source: gRPC, doc/PROTOCOL-HTTP2.md, Status-Message; RFC 9113, 8.2.1 (no space at either end).
 */
std::string EncodeGrpcMessage(std::string_view message, std::size_t most = std::string::npos);

/// Undoes EncodeGrpcMessage; what is wrongly encoded is kept as it is.
std::string DecodeGrpcMessage(std::string_view text);

/**
 * @brief Judges the headers of one request, before a handler gets the call. Internal.
 *
 * Source: grpc-go v1.70, internal/transport/http2_server.go (operateHeaders) and server.go
 * (processUnaryRPC). Fabric registers no decompressor.
 */
class GrpcRequestCheck
{
  public:
    struct Refusal
    {
        const char* httpStatus;
        GrpcStatus status;
    };

    void Add(std::string_view name, std::string_view value);

    /// @return why the request is refused, once all headers are added; none: it is served
    std::optional<Refusal> GetRefusal() const;

  private:
    // Each is the value of a header that is not acceptable.
    std::optional<std::string> m_contentType{""};
    std::optional<std::string> m_timeout;
    std::optional<std::string> m_method;
    std::optional<std::string> m_encoding;
};

} // namespace iotledger
} // namespace ns3

#endif /* GRPC_HEADERS_H */
