/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "nghttp2-version.h"

#include <nghttp2/nghttp2.h>

namespace ns3
{
namespace iotledger
{

const char*
GetNghttp2Version()
{
    return nghttp2_version(0)->version_str;
}

} // namespace iotledger
} // namespace ns3
