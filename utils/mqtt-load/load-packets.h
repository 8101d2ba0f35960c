/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LOAD_PACKETS_H
#define LOAD_PACKETS_H

#include <cstdint>
#include <string>
#include <string_view>

/**
 * @file
 * As much of MQTT Version 3.1.1 (OASIS Standard, 29 October 2014) as a load needs. It shares no
 * code with the simulator that it validates, and never copies a payload.
 */

namespace mqttload
{

/// The first byte of a packet (section 2.2); that of a PUBLISH also has its QoS.
enum PacketType : uint8_t
{
    CONNECT = 0x10,
    CONNACK = 0x20,
    PUBLISH = 0x30,
    PUBACK = 0x40,
    PUBREC = 0x50,
    PUBREL = 0x62,
    PUBCOMP = 0x70,
    SUBSCRIBE = 0x82,
    SUBACK = 0x90,
    PINGREQ = 0xC0,
    PINGRESP = 0xD0,
    DISCONNECT = 0xE0,
};

std::string EncodeInteger(uint32_t value, std::size_t bytes); //!< big-endian (1.5.2)
uint32_t DecodeInteger(std::string_view bytes);
std::string EncodeString(const std::string& text);                   //!< 1.5.3
std::string EncodeFixedHeader(uint8_t first, std::size_t remaining); //!< 2.2

/// Finds the next packet of a byte stream, and keeps only its start.
class PacketScanner
{
  public:
    /// Removes bytes from @p stream, up to the packet's end. @return whether it has reached that
    bool Scan(std::string_view& stream);

    uint8_t GetFirstByte() const;
    std::string_view GetBody() const; //!< at most KEPT bytes of what follows the fixed header
    std::size_t GetSize() const;      //!< [B] of the whole packet

    void Clear(); //!< for the next packet

  private:
    static constexpr std::size_t KEPT = 64; //!< [B] enough for a topic and a message's number

    std::string m_header;
    std::string m_body;
    bool m_hasLength{false};
    std::size_t m_length{0};  //!< [B] Remaining Length
    std::size_t m_scanned{0}; //!< [B] of m_length
};

} // namespace mqttload

#endif /* LOAD_PACKETS_H */
