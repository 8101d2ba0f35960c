/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_SERVER_READER_H
#define MQTT_SERVER_READER_H

#include "ns3/mqtt-packet.h"
#include "ns3/mqtt-server-limits.h"
#include "ns3/mqtt-topic-aliases.h"

#include <memory>
#include <optional>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Reads what one client sends: decodes it, and checks that it may be sent now.
 *
 * Source: MQTT Version 5.0, sections 3 and 4.13, and MQTT Version 3.1.1, section 3.
 */
class MqttServerReader
{
  public:
    /**
     * Decodes a packet. In a PUBLISH, the topic replaces a topic alias.
     * @param bytes one whole packet
     * @param limits what clients may send
     * @param fault the rule it breaks, if the result is empty
     */
    std::optional<MqttPacket> Read(const SharedBytes& bytes,
                                   const MqttServerLimits& limits,
                                   MqttFault& fault);

    /// Reads all further packets in @p version. Call it when the server has accepted CONNECT.
    void Open(MqttVersion version);

    bool IsOpen() const;
    MqttVersion GetVersion() const;

  private:
    std::optional<MqttPacket> Decode(const SharedBytes& bytes,
                                     const MqttServerLimits& limits,
                                     MqttFault& fault);
    MqttFault Check(MqttPacket& packet, const MqttServerLimits& limits);
    MqttFault CheckPublish(MqttPublish& publish, const MqttServerLimits& limits);
    MqttFault ResolveAlias(MqttPublish& publish, const MqttServerLimits& limits);

    MqttVersion m_version{MqttVersion::V3_1_1};
    bool m_isOpen{false};
    bool m_isVersion31{false};
    std::unique_ptr<MqttTopicAliases> m_aliases; //!< null: none in use
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_SERVER_READER_H */
