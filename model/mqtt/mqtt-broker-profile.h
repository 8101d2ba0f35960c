/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_BROKER_PROFILE_H
#define MQTT_BROKER_PROFILE_H

#include "ns3/nstime.h"

#include <array>
#include <cstdint>
#include <string>

namespace ns3
{
namespace iotledger
{

class ProfileFile;
struct ProfileValue;

/**
 * @ingroup iot-ledger
 * @brief The CPU time and memory that a broker's work takes on one kind of machine.
 *
 * `./iot-ledger calibrate --broker` measures them on a real broker over loopback. The CPU time is
 * that of the broker's process. It contains the operating system's part (system calls, TCP), so a
 * model that uses it must not add the cost of a socket.
 *
 * MqttCostModel has the formula that these values belong to.
 *
 *     name: NAME                       what scenarios call it
 *     machine: TEXT
 *     kernel: TEXT
 *     broker: TEXT                     broker and version
 *     date: YYYY-MM-DD
 *     cpu:
 *       read: TIME                     each packet read, acknowledgments included
 *       write: TIME                    each packet written, likewise
 *       readByte: TIME                 each byte read
 *       writeByte: TIME                each byte written
 *       largeByte: TIME                each byte read of a packet above 64 KB, in addition
 *       recipient: TIME                each delivery, for each earlier recipient of its message
 *       tlsRecord: TIME                each TLS record, including its encryption
 *       tlsByte: TIME                  each byte encrypted or decrypted
 *       connect: TIME                  TCP connection, CONNECT, CONNACK, DISCONNECT and the end
 *       subscribe: TIME                SUBSCRIBE or UNSUBSCRIBE, in addition to read and write
 *     memory:                          resident [B]
 *       connection: NUMBER
 *       retained: { message: NUMBER, byte: NUMBER }
 *       queued: { message: NUMBER, byte: NUMBER }
 *
 * A TIME has a unit (ns, us, ms, s). A file may have sums for each QoS in place of the first eight
 * times. Their differences give the costs of acknowledgments:
 *
 *       busy:                          likewise isolated, which the simulator does not use
 *         publish: [TIME, TIME, TIME]  at QoS 0, 1 and 2
 *         delivery: [TIME, TIME, TIME]
 *         readByte: TIME
 *         writeByte: TIME
 *         residual: { mean: NUMBER, largest: NUMBER }
 *       ping: TIME                     PINGREQ and PINGRESP
 */
class MqttBrokerProfile
{
  public:
    enum class Load
    {
        BUSY,     //!< packets of other clients wait
        ISOLATED, //!< the broker sleeps before each packet; as BUSY unless the file has both
    };

    static constexpr const char* DEFAULT = "mosquitto"; //!< of a broker that is given no profile
    static constexpr std::size_t QUALITIES = 3;         //!< QoS 0, 1 and 2

    /// What messages cost, without rounding.
    struct MessageCosts
    {
        std::array<double, QUALITIES> publish{};  //!< [ns] by QoS, see GetPublishCost
        std::array<double, QUALITIES> delivery{}; //!< [ns] by QoS, see GetDeliveryCost
        double readByte{0};                       //!< [ns/B]
        double writeByte{0};                      //!< [ns/B]
        double largeByte{0};                      //!< [ns/B]
        double recipient{0};                      //!< [ns]
        double tlsRecord{0};                      //!< [ns]
        double tlsByte{0};                        //!< [ns/B]
    };

    /**
     * Reads a profile.
     * @param nameOrPath a shipped profile's name (mosquitto) or a file; see ProfileFile.
     * @throws std::invalid_argument with one line: file, line, key, what was expected.
     */
    static MqttBrokerProfile Read(const std::string& nameOrPath);

    /// @return a copy with the values of MqttBroker's attributes PacketCost, DeliveryCost,
    /// ConnectCost and SubscribeCost.
    MqttBrokerProfile With(Time packet, Time delivery, Time connect, Time subscribe) const;

    const MessageCosts& GetMessageCosts() const; //!< of a busy broker

    const std::string& GetName() const;
    const std::string& GetMachine() const;
    const std::string& GetBroker() const; //!< name and version of the broker measured
    const std::string& GetDate() const;   //!< of the measurement, ISO 8601
    const std::string& GetDigest() const; //!< hexadecimal SHA-256 of the file, for the manifest

    /// @return the cost to take a PUBLISH of @p qos and acknowledge it, without that of its bytes.
    Time GetPublishCost(Load load, uint8_t qos) const;

    /// @return the cost to send a PUBLISH of @p qos to one subscriber and take what acknowledges
    /// it, without that of its bytes.
    Time GetDeliveryCost(Load load, uint8_t qos) const;

    Time GetReadCost(Load load, uint64_t bytes) const;  //!< of a PUBLISH of so many bytes
    Time GetWriteCost(Load load, uint64_t bytes) const; //!< of a delivery of so many bytes

    Time GetConnectCost() const;   //!< of a connection: TCP, CONNECT and DISCONNECT
    Time GetSubscribeCost() const; //!< of SUBSCRIBE, in addition to that of a ping
    Time GetPingCost() const;      //!< of PINGREQ and PINGRESP

    uint64_t GetConnectionMemory() const; //!< [B] of an idle connection

    /// @return [B] of retained messages with so many bytes of payload in all.
    uint64_t GetRetainedMemory(uint64_t messages, uint64_t payloadBytes) const;

    /// @return [B] of messages that wait, with so many bytes of payload in all.
    uint64_t GetQueuedMemory(uint64_t messages, uint64_t payloadBytes) const;

  private:
    struct MessageMemory
    {
        double message; //!< [B]
        double byte;    //!< [B] for each byte of payload
    };

    explicit MqttBrokerProfile(const ProfileFile& file);
    static MessageCosts ReadPacketCosts(const ProfileValue& cpu);
    static MessageCosts ReadMessageCosts(const ProfileValue& load);
    static MessageMemory ReadMessageMemory(const ProfileValue& messages);
    const MessageCosts& Get(Load load) const;

    std::string m_name;
    std::string m_machine;
    std::string m_broker;
    std::string m_date;
    std::string m_digest;
    MessageCosts m_busy;
    MessageCosts m_isolated;
    double m_connect;   //!< [ns]
    double m_subscribe; //!< [ns]
    double m_ping;      //!< [ns]
    double m_connectionMemory;
    MessageMemory m_retained;
    MessageMemory m_queued;
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_BROKER_PROFILE_H */
