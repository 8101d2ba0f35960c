/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GATEWAY_TRANSACTION_H
#define GATEWAY_TRANSACTION_H

#include "fabric-transaction.h"

#include "ns3/fabric-gateway-client.h"

namespace ns3
{
namespace iotledger
{

/**
 * @brief One transaction of a FabricGatewayClient, from proposal to commit. Internal.
 *
 * Source: hyperledger/fabric-gateway v1.0, pkg/client (proposal.go, transaction.go, commit.go).
 */
class GatewayTransaction : public FabricTransaction
{
  public:
    GatewayTransaction(FabricGatewayClient& client,
                       uint64_t number,
                       const TransactionRequest& request,
                       FabricClient::Done done);

    void Start() override;

  private:
    using Step = void (GatewayTransaction::*)(const SharedBytes&);

    void Propose(const fabric::SignedProposal& proposal, Time cost) override;
    void HandleEvaluated(const SharedBytes& message);
    void HandleEndorsed(const SharedBytes& message);
    void TakeEndorsed(const std::string& payload);
    void Submit(const std::string& payload);
    void HandleSubmitted(const SharedBytes& message);
    void AwaitCommit();
    void HandleCommitted(const SharedBytes& message);

    /// Calls the gateway. @p then takes the response; a status other than OK ends the transaction.
    void Ask(const char* method, const SharedBytes& request, Time cost, Time timeout, Step then);

    FabricGatewayClient& m_gateway; //!< the client; not used once the transaction has ended
};

} // namespace iotledger
} // namespace ns3

#endif /* GATEWAY_TRANSACTION_H */
