/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef REMOTE_ERROR_H
#define REMOTE_ERROR_H

#include "ns3/cause-code.h"

#include <string>

namespace ns3
{
namespace iotledger
{

/// What the message of a gRPC status says. @ingroup iot-ledger
struct RemoteError
{
    CauseCode cause{CauseCode::NONE};
    std::string message; //!< of the chaincode, or else of the last node that a gateway has asked
};

/**
 * @ingroup iot-ledger
 * @brief Reads an error as a client of Fabric gets it.
 *
 * Only the text crosses the network, and real chaincode words its errors too. So the cause is
 * recognized by the words of gRPC, Fabric and its contract API, which the model uses as well.
 */
RemoteError ReadRemoteError(const std::string& error);

} // namespace iotledger
} // namespace ns3

#endif // REMOTE_ERROR_H
