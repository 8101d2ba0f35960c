/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "signed-bytes.h"

#include "ns3/scale-time.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

bool
VerifiedSignatures::Meet(const Policy* policy, Time& total) const
{
    const auto evaluation = policy ? policy->EvaluateSignedData(signers) : Policy::Evaluation();
    total += ScaleTime(cost, std::max(evaluation.verifications - 1, 0.0));
    return evaluation.isMet;
}

VerifiedSignatures
VerifySignatures(const std::vector<SignedBytes>& signatures,
                 MspManager& msps,
                 Crypto& crypto,
                 Time& cost)
{
    VerifiedSignatures found;
    auto& signers = found.signers;
    signers.reserve(signatures.size());
    for (const auto& claimed : signatures)
    {
        MspJudgement judgement;
        const auto identity =
            msps.Deserialize(claimed.identity, MspManager::NO_TIME, &judgement, claimed.findings);
        cost += MspManager::DrawCost(judgement, crypto);
        const auto isKnown = [&identity](const auto& signer) { return *signer == *identity; };
        if (!identity || std::any_of(signers.begin(), signers.end(), isKnown))
        {
            continue;
        }
        const auto verified =
            MspManager::Verify(*identity, claimed.data, claimed.signature, crypto, claimed.findings);
        found.cost += verified.cost;
        if (verified.value)
        {
            signers.push_back(identity);
        }
    }
    cost += found.cost;
    return found;
}

} // namespace iotledger
} // namespace ns3
