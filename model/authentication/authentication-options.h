/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef AUTHENTICATION_OPTIONS_H
#define AUTHENTICATION_OPTIONS_H

#include "ns3/nstime.h"
#include "ns3/object.h"

#include <cstdint>
#include <string>

namespace ns3
{
namespace iotledger
{

/// The attributes of authentications, for scenarios and for AuthenticationHelper.
/// @ingroup iot-ledger
class AuthenticationOptions : public Object
{
  public:
    static TypeId GetTypeId();

    std::string transport;
    std::string connection;
    Time timeout;
    Time retransmissionTimeout;
    uint32_t retransmissions{0};
    Time retransmissionJitter;
    uint32_t receiveBuffer{0};   //!< [B]
    uint32_t fragmentMemory{0};  //!< [B]
    uint32_t maxDatagramSize{0}; //!< [B]
};

} // namespace iotledger
} // namespace ns3

#endif // AUTHENTICATION_OPTIONS_H
