/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "witness-inquiry.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

void
WitnessInquiry::Start(const VerificationParts& parts,
                      uint32_t operation,
                      const PublicKey& target,
                      const std::vector<std::string>& topics,
                      std::vector<uint32_t> witnesses,
                      EndedCallback ended)
{
    Cancel();
    m_operation = operation;
    m_tally = std::make_unique<AnswerTally>(std::move(witnesses));
    m_ended = std::make_unique<EndedCallback>(std::move(ended));
    m_timeout.Set(parts.timeout, [this] { End(VerificationOutcome::TIMEOUT); });
    for (const auto& topic : topics)
    {
        parts.publish(topic, MtpVerify{parts.number, operation, target});
    }
}

void
WitnessInquiry::HandleAnswer(const VerificationParts& parts, const MtpAnswer& answer)
{
    if (!m_tally || answer.operation != m_operation ||
        !m_tally->Add(answer.responder, answer.check))
    {
        parts.ignored(answer.operation, answer.responder);
        return;
    }
    parts.compiled(m_operation, answer.responder);
    if (m_tally->IsComplete())
    {
        End(m_tally->IsVerified() ? VerificationOutcome::VERIFIED : VerificationOutcome::MISMATCH);
    }
}

void
WitnessInquiry::Cancel()
{
    m_timeout.Cancel();
    m_tally.reset();
    m_ended = nullptr;
}

void
WitnessInquiry::End(VerificationOutcome outcome)
{
    const VerificationResult result{outcome,
                                    m_tally->GetReplies(),
                                    m_tally->GetErrors(),
                                    m_tally->GetMissing(),
                                    ""};
    // The callback may start the next verification.
    const auto ended = std::exchange(m_ended, nullptr);
    Cancel();
    (*ended)(result);
}

AnswerTally::AnswerTally(std::vector<uint32_t> asked)
    : m_asked(std::move(asked)),
      m_answered(m_asked.size(), false)
{
    std::sort(m_asked.begin(), m_asked.end());
}

bool
AnswerTally::Add(uint32_t responder, bool check)
{
    const auto found = std::lower_bound(m_asked.begin(), m_asked.end(), responder);
    if (found == m_asked.end() || *found != responder || m_answered[found - m_asked.begin()])
    {
        return false;
    }
    m_answered[found - m_asked.begin()] = true;
    ++m_replies;
    if (!check)
    {
        m_errors.push_back(responder);
    }
    return true;
}

bool
AnswerTally::IsComplete() const
{
    return m_replies == m_asked.size();
}

bool
AnswerTally::IsVerified() const
{
    return IsComplete() && m_errors.empty();
}

uint32_t
AnswerTally::GetReplies() const
{
    return m_replies;
}

const std::vector<uint32_t>&
AnswerTally::GetErrors() const
{
    return m_errors;
}

std::vector<uint32_t>
AnswerTally::GetMissing() const
{
    std::vector<uint32_t> missing;
    for (std::size_t i = 0; i < m_asked.size(); ++i)
    {
        if (!m_answered[i])
        {
            missing.push_back(m_asked[i]);
        }
    }
    return missing;
}

} // namespace iotledger
} // namespace ns3
