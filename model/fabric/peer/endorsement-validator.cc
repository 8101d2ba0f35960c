/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "endorsement-validator.h"

#include "key-policy-interest.h"
#include "peer-channel.h"

#include "ns3/ordered-envelope.h"
#include "ns3/signature-policy.h"
#include "ns3/written-keys.h"

namespace ns3
{
namespace iotledger
{

EndorsementValidator::EndorsementValidator(PeerChannel& channel)
    : m_channel(channel)
{
}

void
EndorsementValidator::BeginBlock()
{
    m_changed.clear();
    m_failure.reset();
}

const std::optional<ValidationFailure>&
EndorsementValidator::GetFailure() const
{
    return m_failure;
}

uint8_t
EndorsementValidator::Judge(const CheckedTransaction& transaction,
                            const std::string& envelope,
                            Time& cost)
{
    fabric::TxReadWriteSet sets; // stays empty where only chaincodes have policies
    if (transaction.hasPoliciesOrCollections || !m_changed.empty() ||
        m_channel.kept.ledger.GetState().HasPolicies())
    {
        const auto results = FindResults(envelope).value_or(std::string_view());
        sets.ParseFromArray(results.data(), static_cast<int>(results.size()));
    }
    for (const auto& chaincode : transaction.namespaces)
    {
        std::vector<WrittenKey> writes;
        for (const auto& set : sets.ns_rwset())
        {
            if (set.namespace_() == chaincode)
            {
                writes = ListWrittenKeys(set);
            }
        }
        if (const auto code = JudgeWrites(transaction, chaincode, writes, cost);
            code != fabric::VALID)
        {
            return code;
        }
        for (const auto& write : writes)
        {
            if (write.policy)
            {
                m_changed.emplace(write.space, write.key);
            }
        }
    }
    return fabric::VALID;
}

uint8_t
EndorsementValidator::JudgeWrites(const CheckedTransaction& transaction,
                                  const std::string& chaincode,
                                  const std::vector<WrittenKey>& writes,
                                  Time& cost)
{
    const auto isMet = [&](const Policy* policy) {
        return m_channel.IsMet(policy, transaction.endorsements, cost);
    };
    const auto ofChaincode = m_channel.FindEndorsementPolicy(chaincode);
    if (!ofChaincode || writes.empty())
    {
        return isMet(ofChaincode.get()) ? fabric::VALID
               : ofChaincode            ? fabric::ENDORSEMENT_POLICY_FAILURE
                                        : fabric::INVALID_CHAINCODE;
    }
    std::set<std::string> checked; // collections; an empty name stands for the public state
    bool hasMetChaincodes = false;
    for (const auto& write : writes)
    {
        if (m_changed.count({write.space, write.key}) > 0)
        {
            return fabric::ENDORSEMENT_POLICY_FAILURE;
        }
        if (const auto* own = m_channel.kept.ledger.GetState().FindPolicy(write.space, write.key))
        {
            const auto policy = SignaturePolicy::Decode(SharedBytes(*own));
            if (!policy && IsMalformedKeyPolicy(*own))
            {
                auto key = write.collection.empty() ? "the key '" + write.key + "'"
                                                    : "a key in the collection " + write.collection;
                key.append(" of ").append(chaincode);
                m_failure =
                    m_failure.value_or(ValidationFailure{CauseCode::MALFORMED_KEY_POLICY, key});
                return fabric::NOT_VALIDATED;
            }
            if (!isMet(policy ? &*policy : nullptr))
            {
                return fabric::ENDORSEMENT_POLICY_FAILURE;
            }
        }
        else if (checked.insert(write.collection).second)
        {
            const auto policy = m_channel.FindEndorsementPolicy(chaincode, write.collection);
            const bool isShared = policy == ofChaincode; // by the collections without their own
            if (!(isShared && std::exchange(hasMetChaincodes, true)) && !isMet(policy.get()))
            {
                return fabric::ENDORSEMENT_POLICY_FAILURE;
            }
        }
    }
    return fabric::VALID;
}

} // namespace iotledger
} // namespace ns3
