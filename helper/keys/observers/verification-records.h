/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef VERIFICATION_RECORDS_H
#define VERIFICATION_RECORDS_H

#include "ns3/event-log.h"
#include "ns3/open-key-operations.h"
#include "ns3/verification-strategy.h"

#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Turns what an observer sees of verifications into pubcheck rows of operations.csv, and
 * what they found into events.
 *
 * The hops of a row are those of the answer that was counted last: question to the broker and on
 * to its responder, answer to the broker and on to the sender; two of them where the broker itself
 * answers. Part of KeyOperationTracker.
 */
class VerificationRecords
{
  public:
    using Key = std::pair<uint32_t, uint32_t>; //!< sender, its operation number

    VerificationRecords(KeyOperationFeed& feed, EventLog& events);

    void Offer(const Key& key, const KeyOwner& target, uint32_t devices); //!< it is due, and waits
    void Drop(const Key& key, const char* outcome); //!< one that was offered will never start
    void Start(const Key& key, const KeyOwner& target, uint32_t devices);

    // These follow a question to the broker (for one @p witness, or for all: 0), on to a witness,
    // and the answer back to the broker.
    void ReachBroker(const Key& key, uint32_t witness, MessageHop hop);
    void ReachWitness(const Key& key, uint32_t witness, MessageHop hop);
    void AnswerBroker(const Key& key, uint32_t witness, MessageHop hop);

    /// The sender has counted an answer, the broker's (0) or a device's, that came by @p hop.
    void Compile(const Key& key, uint32_t responder, MessageHop hop);

    /// @return whose key was verified; nothing if no such verification is under way.
    std::optional<KeyOwner> End(const Key& key, const VerificationResult& result);

    auto& GetOpen() //!< the verifications under way
    {
        return m_open;
    }

    static const char* GetName(VerificationOutcome outcome); //!< as operations.csv has it

  private:
    /// The way of a message that concerns one witness.
    struct Way
    {
        uint32_t witness;
        MessageHop hop;
    };

    struct Verification
    {
        KeyOperation row;
        MessageHop question;        //!< sender to broker, if it was for all
        std::vector<Way> questions; //!< sender to broker, if each was for one witness alone
        std::vector<Way> requests;  //!< broker to witness
        std::vector<Way> answers;   //!< witness to broker
        MessageHop last;                         //!< broker to sender: the answer compiled last
        std::optional<uint32_t> lastResponder;

        /// @return the ways of the answer compiled last, @p responder's.
        std::vector<MessageHop> GetHops(uint32_t responder) const;
    };

    void Log(const KeyOperation& row, const VerificationResult& result);

    KeyOperationFeed& m_feed;
    EventLog& m_events;
    OpenKeyOperations<Key, Verification> m_open;
};

} // namespace iotledger
} // namespace ns3

#endif /* VERIFICATION_RECORDS_H */
