/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NGHTTP2_VERSION_H
#define NGHTTP2_VERSION_H

namespace ns3
{
namespace iotledger
{

/// @return the release of libnghttp2 that is loaded, such as "1.52.0". Unlike gRPC, this is in the
/// first library, so that a manifest can name it without loading the ledger's. Internal.
const char* GetNghttp2Version();

} // namespace iotledger
} // namespace ns3

#endif /* NGHTTP2_VERSION_H */
