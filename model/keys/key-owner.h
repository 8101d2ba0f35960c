/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_OWNER_H
#define KEY_OWNER_H

#include "ns3/shared-bytes.h"

#include <compare>
#include <cstdint>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The owner of a public key: a device (MTP) or a topic (SSCP).
 */
struct KeyOwner
{
    enum class Kind : uint8_t
    {
        DEVICE,
        TOPIC,
    };

    Kind kind{Kind::DEVICE};
    uint32_t number{0}; //!< from 1; 0: none, or all

    static KeyOwner Device(uint32_t number)
    {
        return {Kind::DEVICE, number};
    }

    static KeyOwner Topic(uint32_t number)
    {
        return {Kind::TOPIC, number};
    }

    bool IsDevice() const
    {
        return kind == Kind::DEVICE;
    }

    /// @return a name such as device3 or topic2; "all" for number 0.
    std::string GetName() const
    {
        return number == 0 ? "all" : (IsDevice() ? "device" : "topic") + std::to_string(number);
    }

    auto operator<=>(const KeyOwner&) const = default;
};

/// A public key and its claimed owner. @ingroup iot-ledger
struct PublicKey
{
    KeyOwner owner;
    SharedBytes key;
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_OWNER_H */
