/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_OPERATION_H
#define KEY_OPERATION_H

#include "ns3/key-owner.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A message's way between two nodes. @ingroup iot-ledger
struct MessageHop
{
    Time left; //!< handed to the connection
    Time came; //!< whole at the other end
};

/// Where the time of an operation went; the parts add up to its latency. @ingroup iot-ledger
struct LatencyParts
{
    Time keygen;  //!< generating the key pair
    Time crypto;  //!< encrypting and decrypting
    Time network; //!< messages under way, their wait in the connections included
    Time broker;  //!< in the broker: its queue and its processing
    Time device;  //!< in devices: their queues and the rest of their processing
    Time queue{}; //!< in the sender's queue, before the verification began
};

/**
 * @ingroup iot-ledger
 * @brief One row of operations.csv: a register, pubcheck or datasend (equations 1 to 3 of the
 * paper, see mtp-message.h), a topic-register, topic-subscribe or topic-send (4 to 6); or what
 * became of an attack, which takes no time.
 *
 * Messages fan out, so an operation takes many parallel ways and ends with the slowest one. Its
 * latency parts are those of that way, hop by hop from device to broker and from broker to device.
 */
struct KeyOperation
{
    std::string operation;  //!< register, pubcheck, datasend, topic-… or the type of an attack
    uint64_t id{0};         //!< in order of start, from 1
    uint32_t source{0};     //!< device number
    std::string sourceName; //!< of the node
    KeyOwner target;        //!< number 0: all
    std::string targetName; //!< of a device, a topic or what was attacked; all
    uint32_t devices{0};    //!< that take part, the source included
    Time start;
    Time end;
    std::string outcome;          //!< as operations.csv has it
    Time keygen;                  //!< see LatencyParts
    Time crypto;                  //!< see LatencyParts
    Time brokerWork;              //!< how much of these two was done in the broker
    std::vector<MessageHop> hops; //!< of the way that ended last: up, down, up, down …
    bool cutShort{false};         //!< ended by a time-out: what followed the last hop was waiting
    uint32_t replies{0};
    uint32_t mismatches{0};
    /// [B] of the MQTT packets to and from the broker that belong to it; an announcement of several
    /// keys counts with the first of them.
    uint64_t bytes{0};
    /// How long it waited in the sender's queue; nothing: it has never left that queue.
    std::optional<Time> queue{Time()};

    bool IsAttack() const; //!< @return whether this is an attack

    /// @return the parts of end - start, which add up to it exactly.
    LatencyParts GetParts() const;
};

/**
 * @ingroup iot-ledger
 * @brief Numbers operations when they start, and tells its listeners when they have ended.
 */
class KeyOperationFeed
{
  public:
    using EndedCallback = std::function<void(const KeyOperation& operation)>;

    /// @return an operation that starts now, with the next id.
    /// @param operation its name, such as register
    /// @param source device number @param target number 0: all
    /// @param devices that take part
    KeyOperation Start(const char* operation,
                       uint32_t source,
                       const KeyOwner& target,
                       uint32_t devices);

    /// Sets the name by which topic @p number is reported from now on.
    void NameTopic(uint32_t number, const std::string& name);

    /// @return the name of a device or topic, or "all".
    std::string GetName(const KeyOwner& owner) const;

    /// @return @p owner as it appears in the text of events: device3, topic B.
    std::string Describe(const KeyOwner& owner) const;

    /// Ends @p operation now.
    void End(KeyOperation operation, const std::string& outcome);

    /// Ends @p operation now, cut short by a time-out.
    void CutShort(KeyOperation operation, const std::string& outcome);

    /// Reports how an attack ended, as an operation that takes no time.
    /// @param type replay, sybil … @param attacker and @param target names of nodes
    void AddAttack(const std::string& type,
                   const std::string& attacker,
                   const std::string& target,
                   bool isAccepted);

    /// @param listener called at every end from now on, after earlier listeners
    void Listen(EndedCallback listener);

  private:
    void Report(const KeyOperation& operation) const;

    uint64_t m_started{0};
    std::map<uint32_t, std::string> m_topics; //!< names by number
    std::vector<EndedCallback> m_listeners;
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_OPERATION_H */
