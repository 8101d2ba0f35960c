/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_EQUIVOCATOR_H
#define BFT_EQUIVOCATOR_H

#include "ns3/bft-verifier.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The lie OrdererLie::EQUIVOCATE with SmartBFT: for each proposal that the orderer accepts,
 * it proposes and votes for a twin where IsDeceived says so. Internal.
 *
 * Liars need no messages to agree: each makes the same twin of a block.
 */
class BftEquivocator
{
  public:
    /// Makes the twin of @p proposal, which holds @p block, and signs it. @return the CPU time
    Time Accept(const BftProposal& proposal, const OrderedBlock& block, const BftVerifier& signer);

    /// @return what a deceived orderer gets in place of @p message; none: the same.
    std::optional<fabric::BftMessage> Falsify(const fabric::BftMessage& message) const;

  private:
    struct Twin
    {
        std::string original; //!< its digest
        BftProposalPtr proposal;
        SharedBytes hash;
        fabric::BftSignature vote;
    };

    std::map<uint64_t, Twin> m_twins; //!< of the last two sequences
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_EQUIVOCATOR_H */
