/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DIRECT_TRANSACTION_H
#define DIRECT_TRANSACTION_H

#include "fabric-transaction.h"

#include "ns3/endorsement-plan.h"
#include "ns3/event-id.h"
#include "ns3/fabric-direct-client.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief One transaction of a FabricDirectClient, from proposal to commit. Internal.
 *
 * The client begins to listen for the commit before it sends the transaction. An orderer that does
 * not take it is followed by the next, in random order: first those to which there is a connection,
 * then all once more.
 *
 * Without discovery, the client waits for the responses of all peers. It submits the payload of the
 * first one in the connection profile that responded, with all endorsements. It tries each orderer
 * once, in the profile's order.
 *
 * Source: hyperledger/fabric-sdk-node v2.2, fabric-network/src/transaction.ts,
 * impl/event/transactioneventhandler.ts, impl/query; fabric-common/lib/DiscoveryHandler.js,
 * Proposal.js (send) and Commit.js (build, send).
 */
class DirectTransaction : public FabricTransaction
{
  public:
    DirectTransaction(FabricDirectClient& client,
                      uint64_t number,
                      const TransactionRequest& request,
                      FabricClient::Done done);

  private:
    void Propose(const fabric::SignedProposal& proposal, Time cost) override;
    void Leave() override;

    /// Sends the proposal to the next of m_peers.
    void Evaluate(std::size_t first, std::size_t tried);
    void HandleEvaluated(const SharedBytes& message);

    void Plan(const DiscoveredChannel& channel);
    void AskNextLayout();
    void Take(uint32_t endorser, const GrpcStatus& status, const SharedBytes& message);
    void CompareEndorsements();

    /// These three take the place of the four above if the client does not use discovery.
    void AskAll(const DiscoveredChannel& channel);
    void Collect(uint32_t endorser, const GrpcStatus& status, const SharedBytes& message);
    void JoinResponses();

    void Ask(uint32_t endorser);
    /// @param payload the ProposalResponsePayload whose result the application gets
    void HandleEndorsed(const std::string& payload);

    /// Listens for the commit at the peers from @p next on, then submits.
    void Listen(std::size_t next);
    void Hear(const std::string& peer, const CommitNotice* commit);
    void HandleTimeout();

    void Submit();
    void SendTo(std::size_t attempt, const SharedBytes& envelope, Time cost);
    void HandleSubmitted();
    void EndIfCommitted();

    FabricDirectClient& m_direct; //!< the client; not used once the transaction has ended
    fabric::SignedProposal m_proposal;
    Time m_signing;                       //!< cost of the proposal's signature, until it is spent
    std::vector<std::string> m_endorsers; //!< names, by their numbers in m_plan
    std::optional<EndorsementPlan> m_plan;
    uint32_t m_waiting{0};     //!< endorsers of the current layout still to answer
    bool m_hasMismatch{false}; //!< whether results of the current layout differ
    std::string m_refusals;    //!< what endorsers said instead of endorsing
    std::string m_results;     //!< the ProposalResponsePayload that is submitted
    std::map<uint32_t, fabric::ProposalResponse> m_responses; //!< by endorser; without discovery
    std::vector<SharedBytes> m_endorsements;                  //!< that are submitted
    std::vector<std::string> m_orderers;
    GrpcStatus m_refusal{GrpcCode::UNAVAILABLE,
                         "No committers assigned to the channel"}; //!< of the last one tried
    std::vector<std::string> m_peers; //!< that can evaluate, or are to tell of the commit
    std::set<std::string> m_silent;   //!< those that have not yet
    EventId m_timeout;
    bool m_isCommitted{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* DIRECT_TRANSACTION_H */
