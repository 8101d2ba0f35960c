/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RATE_LIMIT_SETTINGS_H
#define RATE_LIMIT_SETTINGS_H

#include "ns3/mqtt-rate-limits.h"

#include <string>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/**
 * @ingroup iot-ledger
 * @brief What `mqtt.rateLimit` says: the values of its profile, and over them those of the
 * scenario.
 *
 * A profile is a file in profiles/rate-limits, or the user's own. For FIGURE see ReadFigure.
 *
 *     name: NAME
 *     description: TEXT
 *     rateLimit: { KEY: FIGURE … }     any keys of mqtt.rateLimit but `profile` and `brokers`
 */
struct RateLimitSettings
{
    static RateLimitSettings Read(const ScenarioPoint& point); //!< @throws ScenarioError

    Ptr<MqttRateLimits> limits; //!< null: nothing is limited
    std::string profile;        //!< as the manifest names it; empty: none
    std::string digest;         //!< hexadecimal SHA-256 of the profile's file
};

} // namespace iotledger
} // namespace ns3

#endif // RATE_LIMIT_SETTINGS_H
