/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_VERIFIER_H
#define BFT_VERIFIER_H

#include "ns3/bft-application.h"
#include "ns3/orderer-ledger.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Makes and checks the signatures of SmartBFT, and judges requests and blocks by the
 * configuration in force. Internal.
 *
 * Source: Hyperledger Fabric v3.1.4, orderer/consensus/smartbft/signer.go and verifier.go.
 */
class BftVerifier
{
  public:
    /// @param id of this orderer in the consenter mapping
    BftVerifier(const OrdererContext& context, OrdererLedger& ledger, uint64_t id);

    Costed<fabric::BftSignature> Vote(const OrderedBlock& block) const;
    Costed<bool> VerifyVote(const fabric::BftSignature& vote, const OrderedBlock& block);
    Costed<bool> Verify(uint64_t signer, const std::string& data, const std::string& signature);

    /// @return whether a quorum of the consenters has signed @p block.
    Costed<bool> VerifyQuorum(const OrderedBlock& block);

    /// @return whether @p request may stand in a block. @param isAlone in that block
    Costed<bool> VerifyRequest(const SharedBytes& request, bool isAlone = true);

    /// @return whether @p block, which @p proposal holds, may follow @p last; its requests aside.
    bool VerifyPosition(const BftProposal& proposal,
                        const OrderedBlock& block,
                        const OrderedBlock& last) const;

  private:
    const OrdererContext& m_context;
    OrdererLedger& m_ledger;
    uint64_t m_id;
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_VERIFIER_H */
