/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "block-validator.h"

#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/decoded-block.h"
#include "ns3/fabric-proposal.h"
#include "ns3/scale-time.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

BlockValidator::BlockValidator(const PeerRuntime& runtime, PeerChannel& channel)
    : m_runtime(runtime),
      m_channel(channel),
      m_endorsements(channel)
{
}

void
BlockValidator::Validate(const DecodedBlock& block, Done done)
{
    m_block = &block.Get();
    m_checked = CheckBlock(block);
    m_done = std::move(done);
    m_privateWriters.clear();
    m_configFailure.reset();
    m_codes.assign(m_checked->size(), fabric::NOT_VALIDATED);
    const auto& costs = m_runtime.costs;
    m_runtime.Run(ScaleTime(costs.validateBlock, costs.validationFactor),
                  [this] { StartWorkers(); });
}

const std::optional<ValidationFailure>&
BlockValidator::GetFailure() const
{
    return m_configFailure ? m_configFailure : m_endorsements.GetFailure();
}

const std::map<uint32_t, std::shared_ptr<const CheckedTransaction>>&
BlockValidator::GetPrivateWriters() const
{
    return m_privateWriters;
}

void
BlockValidator::StartWorkers()
{
    uint32_t pool = m_runtime.settings.validatorPoolSize;
    if (pool == 0)
    {
        pool = m_runtime.environment.process->GetHost()->GetCores();
    }
    const int transactions = m_block->data().data_size();
    const int workers =
        std::max(1,
                 static_cast<int>(std::min<uint32_t>(pool, static_cast<uint32_t>(transactions))));
    m_running = workers;
    m_endorsements.BeginBlock();
    for (int worker = 0; worker < workers; worker++)
    {
        StartWorker(transactions * worker / workers, transactions * (worker + 1) / workers);
    }
}

void
BlockValidator::StartWorker(int first, int end)
{
    Time cost;
    std::vector<uint8_t> codes;
    for (int index = first; index < end; index++)
    {
        const auto& envelope = m_block->data().data(index);
        const auto& checked = (*m_checked)[index];
        if (!checked->collections.empty())
        {
            m_privateWriters[index] = checked;
        }
        const auto judgement = Judge(*checked, envelope);
        cost += m_runtime.costs.validateTransaction +
                CostOfBytes(m_runtime.costs.validateByte, envelope.size()) + judgement.cost;
        codes.push_back(judgement.code);
    }
    m_runtime.Run(ScaleTime(cost, m_runtime.costs.validationFactor), [this, first, codes] {
        std::copy(codes.begin(), codes.end(), m_codes.begin() + first);
        if (--m_running == 0)
        {
            std::exchange(m_done, nullptr)(m_codes);
        }
    });
}

BlockValidator::Judgement
BlockValidator::Judge(const CheckedTransaction& transaction, const std::string& envelope)
{
    if (transaction.code != fabric::VALID)
    {
        return {transaction.code, Time()};
    }
    const auto creator = m_channel.Verify(transaction.creator, MspManager::NO_TIME);
    if (!creator.identity)
    {
        return {fabric::BAD_CREATOR_SIGNATURE, creator.cost};
    }
    if (transaction.laterCode != fabric::VALID &&
        transaction.laterCode <= fabric::BAD_PROPOSAL_TXID)
    {
        return {transaction.laterCode, creator.cost};
    }
    if (transaction.channel != m_channel.GetName())
    {
        return {fabric::TARGET_CHAIN_NOT_FOUND, creator.cost};
    }
    if (transaction.isConfig)
    {
        const auto outcome = m_channel.JudgeConfig(transaction.config);
        if (!outcome.error.empty())
        {
            m_configFailure = {CauseCode::INVALID_CONFIGURATION, outcome.error};
            return {fabric::NOT_VALIDATED, creator.cost + outcome.cost};
        }
        return {fabric::VALID, creator.cost + outcome.cost};
    }
    if (m_channel.kept.ledger.HasTransaction(transaction.transactionId))
    {
        return {fabric::DUPLICATE_TXID, creator.cost};
    }
    if (transaction.laterCode != fabric::VALID)
    {
        return {transaction.laterCode, creator.cost};
    }
    auto cost = creator.cost;
    const auto code = m_endorsements.Judge(transaction, envelope, cost);
    return {code, cost};
}

} // namespace iotledger
} // namespace ns3
