/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MESSAGE_BALANCE_H
#define MESSAGE_BALANCE_H

#include "ns3/cause-code.h"
#include "ns3/csv-table.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace ns3
{
namespace iotledger
{

/// What became of a message for one subscriber. @ingroup iot-ledger
struct MessageFate
{
    /// From best to worst: of several copies of a message, the best one counts.
    enum Outcome : uint8_t
    {
        DELIVERED,
        NO_SUBSCRIBER, //!< the broker has it, and no client subscribes to its topic
        IN_FLIGHT,     //!< at the end of the run
        LOST,
    };

    Outcome outcome{IN_FLIGHT};
    CauseCode cause{CauseCode::NONE}; //!< of a message in flight: what blocks its way, if anything

    std::string_view GetOutcomeName() const; //!< as the tables have it
    std::string_view GetCauseName() const;   //!< likewise; empty for NONE
};

/// How often delivered messages did not arrive once and in order. @ingroup iot-ledger
struct MessageDisorder
{
    uint64_t duplicates{0}; //!< receipts after a message's first
    uint64_t reordered{0};  //!< messages that first arrived after a later one of their topic
};

/**
 * @ingroup iot-ledger
 * @brief Makes balance.csv, which accounts for every MQTT message of a run, once for each of its
 * subscribers.
 *
 * TelemetryRecorder enters the messages between the nodes of `traffic`, MessageTracker all others.
 */
class MessageBalance
{
  public:
    /**
     * Counts messages.
     * @param group of their publishers, such as "publisher" or "sensor"
     * @param subscriber its client id, or the filter of a shared subscription; empty: there is none
     * @param fate of all of them
     * @param node the client on whose connection they were lost or are blocked; else empty
     * @param count how many
     * @param disorder among them, if they were delivered and their order was followed
     */
    void Add(std::string_view group,
             std::string_view subscriber,
             MessageFate fate,
             std::string_view node,
             uint64_t count,
             std::optional<MessageDisorder> disorder = std::nullopt);

    CsvTable MakeTable(uint64_t run) const; //!< its rows are sorted by their texts

  private:
    struct Counts
    {
        uint64_t messages{0};
        std::optional<MessageDisorder> disorder;
    };

    /// By group, subscriber, outcome, cause and node, each ended by U+0000, which no MQTT string
    /// has.
    std::map<std::string, Counts> m_counts;
};

} // namespace iotledger
} // namespace ns3

#endif // MESSAGE_BALANCE_H
