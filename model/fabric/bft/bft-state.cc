/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-state.h"

#include "ns3/block-hash.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

BftProposalPtr
BftProposal::Make(fabric::BftProposalFields fields)
{
    auto proposal = std::make_shared<BftProposal>();
    if (!proposal->metadata.ParseFromString(fields.metadata()))
    {
        proposal->metadata.Clear();
    }
    const auto sizes = std::to_string(fields.verification_sequence()) + " " +
                       std::to_string(fields.header().size()) + " ";
    proposal->digest = SharedBytes(Sha256({sizes, fields.header(), fields.metadata()})).ToHex();
    proposal->fields = std::move(fields);
    return proposal;
}

BftState::BftState(uint64_t self,
                   std::vector<uint64_t> all,
                   SmartBftOptions settings,
                   BftApplication& program,
                   BftDecision last)
    : id(self),
      nodes(std::move(all)),
      faults(CountToleratedFaults(nodes.size())),
      quorum(CountBftQuorum(nodes.size())),
      options(std::move(settings)),
      application(program),
      checkpoint(std::move(last))
{
    std::sort(nodes.begin(), nodes.end());
    std::remove_copy(nodes.begin(), nodes.end(), std::back_inserter(others), id);
}

uint64_t
BftState::GetLeader(uint64_t view) const
{
    return nodes[view % nodes.size()];
}

uint64_t
BftState::GetDecided() const
{
    return checkpoint.proposal->GetSequence();
}

void
BftState::Broadcast(const fabric::BftMessage& message)
{
    application.Send(others, message);
}

void
BftState::Save(const BftRecord& record)
{
    if (record.proposal)
    {
        inFlight = record.proposal;
        isInFlightPrepared = record.kind == BftRecord::Kind::PREPARED;
    }
    application.Save(record);
}

void
BftState::Complain(const Complaint& complaint)
{
    constexpr std::size_t CAPACITY = 2; // viewchanger.go, startChangeChan
    if (complaints.size() < CAPACITY)
    {
        complaints.push_back(complaint);
    }
}

void
BftState::Deliver(const BftDecision& decision)
{
    if (decision.proposal->GetSequence() > GetDecided())
    {
        application.Deliver(decision);
        checkpoint = decision;
    }
}

} // namespace iotledger
} // namespace ns3
