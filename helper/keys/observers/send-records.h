/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SEND_RECORDS_H
#define SEND_RECORDS_H

#include "ns3/event-log.h"
#include "ns3/open-key-operations.h"

#include <map>
#include <set>
#include <unordered_map>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Turns what an observer sees of data sent to a device, or to a topic's subscribers, into
 * datasend and topic-send rows of operations.csv.
 *
 * A row ends when all recipients have tried to decrypt or, on request, all devices. Data for a
 * topic without other subscribers ends in the broker as undeliverable. Part of KeyOperationTracker.
 */
class SendRecords
{
  public:
    using Key = std::pair<uint32_t, uint32_t>; //!< sender, its operation number

    SendRecords(KeyOperationFeed& feed, EventLog& events);

    /// The sender begins to encrypt. @param recipients numbers of the devices that are to decrypt
    /// @param others devices that have to try, too @param devices that take part
    void Start(const Key& key,
               const KeyOwner& target,
               std::set<uint32_t> recipients,
               const std::set<uint32_t>& others,
               uint32_t devices);
    void Encrypt(const Key& key, bool ok);            //!< the sender has encrypted, or could not
    void ReachBroker(const Key& key, MessageHop hop); //!< the data has come to the broker
    /// The data has come to @p device and has been read there.
    void ReachDevice(const Key& key, uint32_t device, MessageHop hop);
    void Try(const Key& key, uint32_t device, bool decrypted); //!< @p device has tried to decrypt

    auto& GetOpen() //!< the sendings under way
    {
        return m_open;
    }

  private:
    /// The data at one recipient.
    struct Arrival
    {
        MessageHop down; //!< from the broker
        Time handled;    //!< when the device had read it
    };

    struct Sending
    {
        KeyOperation row;
        std::set<uint32_t> recipients; //!< devices that have to decrypt
        /// By device that has not tried to decrypt yet; never iterated.
        std::unordered_map<uint32_t, Arrival> awaited;
        bool failed{false}; //!< a recipient could not decrypt
    };

    KeyOperationFeed& m_feed;
    EventLog& m_events;
    OpenKeyOperations<Key, Sending> m_open;
};

} // namespace iotledger
} // namespace ns3

#endif /* SEND_RECORDS_H */
