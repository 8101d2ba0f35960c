/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_TOPIC_H
#define KEY_TOPIC_H

#include <string>

namespace ns3
{
namespace iotledger
{

/// @return whether an MQTT topic belongs to MTP or SSCP. @ingroup iot-ledger
inline bool
IsKeyTopic(const std::string& topic)
{
    return topic.starts_with("mtp/") || topic.starts_with("sscp/");
}

} // namespace iotledger
} // namespace ns3

#endif // KEY_TOPIC_H
