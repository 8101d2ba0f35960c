/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-equivocator.h"

#include "bft-blocks.h"
#include "equivocation.h"

#include "ns3/bft-view.h"

namespace ns3
{
namespace iotledger
{

Time
BftEquivocator::Accept(const BftProposal& proposal,
                       const OrderedBlock& block,
                       const BftVerifier& signer)
{
    const auto sequence = proposal.GetSequence();
    m_twins.erase(m_twins.begin(), m_twins.lower_bound(sequence - 1));
    const auto previous = m_twins.find(sequence - 1);
    const auto twin =
        MakeTwin(block,
                 previous == m_twins.end() ? block.GetPreviousHash() : previous->second.hash);
    const auto vote = signer.Vote(twin);
    m_twins[sequence] = {proposal.digest,
                         ToProposal(twin, proposal.fields.verification_sequence()),
                         twin.GetHash(),
                         vote.value};
    return vote.cost;
}

std::optional<fabric::BftMessage>
BftEquivocator::Falsify(const fabric::BftMessage& message) const
{
    const auto found = m_twins.find(GetViewAndSequence(message).seq());
    if (found == m_twins.end())
    {
        return std::nullopt;
    }
    const auto& twin = found->second;
    auto falsified = message;
    if (message.has_pre_prepare())
    {
        *falsified.mutable_pre_prepare()->mutable_proposal() = twin.proposal->fields;
    }
    else if (message.prepare().digest() == twin.original)
    {
        falsified.mutable_prepare()->set_digest(twin.proposal->digest);
    }
    else if (message.commit().digest() == twin.original)
    {
        falsified.mutable_commit()->set_digest(twin.proposal->digest);
        *falsified.mutable_commit()->mutable_signature() = twin.vote;
    }
    return falsified;
}

} // namespace iotledger
} // namespace ns3
