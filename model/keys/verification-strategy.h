/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef VERIFICATION_STRATEGY_H
#define VERIFICATION_STRATEGY_H

#include "ns3/crypto.h"
#include "ns3/key-owner.h"
#include "ns3/key-ring.h"
#include "ns3/mtp-message.h"
#include "ns3/object.h"
#include "ns3/strand.h"

#include <functional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// How a verification of a public key has ended. @ingroup iot-ledger
enum class VerificationOutcome
{
    VERIFIED,      //!< the key may be used
    MISMATCH,      //!< something differs
    TIMEOUT,       //!< an answer was missing after the time allowed
    UNDELIVERABLE, //!< the sender holds no such key
};

/// What a verification has found. @ingroup iot-ledger
struct VerificationResult
{
    VerificationOutcome outcome{VerificationOutcome::VERIFIED};
    uint32_t replies{0};           //!< answers that were counted
    std::vector<uint32_t> errors;  //!< devices that answered Error, in order of arrival
    std::vector<uint32_t> missing; //!< devices that were asked and did not answer, by number
    std::string finding;           //!< of a mismatch that no device reported: what differs
    bool isAlone{false}; //!< no data is to follow: MtpSender says so, whatever the strategy does
};

/// What a strategy gets from its device. @ingroup iot-ledger
struct VerificationParts
{
    uint32_t number{0};           //!< of the device, from 1
    Time timeout;                 //!< how long answers are waited for
    const KeyRing* keys{nullptr}; //!< the device's; it outlives the strategy
    Ptr<Crypto> crypto;
    Ptr<Strand> strand; //!< what costs time runs here
    /// Publishes a message.
    std::function<void(const std::string& topic, const MtpMessage& message)> publish;
    /// Tells observers that an answer has been counted: a device's, or the broker's (0).
    std::function<void(uint32_t operation, uint32_t responder)> compiled;
    /// Tells observers that an answer was ignored, since nobody waits for it (any more).
    std::function<void(uint32_t operation, uint32_t responder)> ignored;
};

/**
 * @ingroup iot-ledger
 * @brief How a sender makes sure of a public key before it encrypts with it.
 *
 * Each MtpSender has a strategy, which verifies one key at a time. It knows only what its device
 * knows and what messages tell it, and answers by a callback, at once or later. A strategy of your
 * own implements Verify and, if it answers later, Cancel (see examples/own-verification.cc):
 *
 *     struct PinnedKey : VerificationStrategy
 *     {
 *         void Verify(uint32_t, const PublicKey& target, EndedCallback ended) override
 *         {
 *             const bool isPinned = target.key == PINNED;
 *             ended({isPinned ? VerificationOutcome::VERIFIED : VerificationOutcome::MISMATCH});
 *         }
 *     };
 */
class VerificationStrategy : public Object
{
  public:
    using EndedCallback = std::function<void(const VerificationResult& result)>;

    static TypeId GetTypeId();

    /// Gives the strategy its device's parts.
    virtual void Install(const VerificationParts& parts);

    /// Gives the strategy the broker's public key for signatures, before the simulation starts.
    virtual void SetBrokerKey(const SharedBytes& publicKey);

    /// Pins the random streams. @return how many were taken.
    virtual int64_t AssignStreams(int64_t stream);

    /**
     * Verifies a key.
     * @param operation the sender's number of this operation
     * @param target the sender's copy of the key, not empty
     * @param ended called once, unless cancelled
     */
    virtual void Verify(uint32_t operation, const PublicKey& target, EndedCallback ended) = 0;

    /// Cancels the verification under way; its callback is not called.
    virtual void Cancel();

    /// Drops what the strategy keeps in memory, as its device has crashed. By default it cancels.
    virtual void Forget();

    /// Takes a message for this device's sender; ignores what the strategy did not ask for.
    virtual void HandleMessage(const MtpMessage& message);

    /// The device has stored @p keys: its own, or those that the broker announced.
    virtual void HandleKeysStored(const std::vector<PublicKey>& keys);

  protected:
    void DoDispose() override;

    /**
     * @return the numbers of the devices that have to answer about @p owner's key: all whose public
     * keys the sender holds. They include the sender for a device's key ("N1 itself is also
     * broadcasted", section 4.1 and figure 15 of the paper), but not for a topic's ("N2, N3, and N4
     * respond", section 3.2; when the sender's copy was altered, all responses are Error, section
     * 4.2 and figure 21).
     */
    std::vector<uint32_t> GetWitnesses(const KeyOwner& owner) const;

    VerificationParts m_parts;
};

} // namespace iotledger
} // namespace ns3

#endif /* VERIFICATION_STRATEGY_H */
