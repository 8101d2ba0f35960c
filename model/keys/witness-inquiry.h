/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WITNESS_INQUIRY_H
#define WITNESS_INQUIRY_H

#include "ns3/alarm.h"
#include "ns3/verification-strategy.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Counts the answers to one public-key verification.
 *
 * Every device that was asked answers Check or Error once; the key is verified when all have
 * answered Check (paper, section 4.1; see mtp-message.h).
 */
class AnswerTally
{
  public:
    /// @param asked numbers of the devices that are to answer, each once
    explicit AnswerTally(std::vector<uint32_t> asked);

    /// Counts an answer. @return false if @p responder was not asked or has answered already.
    bool Add(uint32_t responder, bool check);

    bool IsComplete() const; //!< all have answered
    bool IsVerified() const; //!< all have answered Check
    uint32_t GetReplies() const;
    const std::vector<uint32_t>& GetErrors() const; //!< who answered Error, in order of arrival
    std::vector<uint32_t> GetMissing() const;       //!< who has not answered, by number

  private:
    std::vector<uint32_t> m_asked; //!< in ascending order
    std::vector<bool> m_answered;  //!< by position in m_asked
    uint32_t m_replies{0};
    std::vector<uint32_t> m_errors;
};

/**
 * @ingroup iot-ledger
 * @brief Asks devices whether their copy of a key is the same, and compiles their answers.
 *
 * BroadcastVerification and QuorumVerification use it. Equation 2 of the paper (mtp-message.h).
 */
class WitnessInquiry
{
  public:
    using EndedCallback = VerificationStrategy::EndedCallback;

    /**
     * Publishes the question, and cancels one that is under way.
     * @param parts of the device that asks
     * @param operation the sender's number of this operation
     * @param target the sender's copy of the key
     * @param topics where the question is published
     * @param witnesses numbers of the devices that get it there
     * @param ended called once: when all have answered, or the time allowed is over
     */
    void Start(const VerificationParts& parts,
               uint32_t operation,
               const PublicKey& target,
               const std::vector<std::string>& topics,
               std::vector<uint32_t> witnesses,
               EndedCallback ended);

    /// Counts an answer; one that was not asked for, or comes late or twice, is ignored.
    void HandleAnswer(const VerificationParts& parts, const MtpAnswer& answer);

    void Cancel();

  private:
    void End(VerificationOutcome outcome);

    uint32_t m_operation{0};
    std::unique_ptr<AnswerTally> m_tally; //!< of what is under way
    std::unique_ptr<EndedCallback> m_ended; //!< likewise: most devices never ask
    Alarm m_timeout;
};

} // namespace iotledger
} // namespace ns3

#endif /* WITNESS_INQUIRY_H */
