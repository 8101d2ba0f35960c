/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_TRANSACTION_H
#define FABRIC_TRANSACTION_H

#include "fabric-common.pb.h"
#include "fabric-peer.pb.h"

#include "ns3/fabric-client.h"

#include <functional>
#include <memory>

namespace ns3
{
namespace iotledger
{

/**
 * @brief One transaction of a FabricClient: its signatures, times and end. Internal.
 *
 * A derived class says who endorses the proposal, who orders the transaction, and who tells of its
 * commit.
 */
class FabricTransaction : public std::enable_shared_from_this<FabricTransaction>
{
  public:
    FabricTransaction(FabricClient& client,
                      uint64_t number,
                      TransactionRequest request,
                      FabricClient::Done done);
    virtual ~FabricTransaction();

    virtual void Start();
    void Abandon(); //!< ends it without a callback
    void Fail(GrpcCode code, const std::string& message);

    void LeaveInFlight(); //!< ends it without an outcome

    const TransactionResult& GetResult() const;

  protected:
    /// Takes the answer to a call, unless the transaction has ended. A status other than OK comes
    /// without a message.
    using Answered = std::function<void(const GrpcStatus& status, const SharedBytes& message)>;

    /// Has the signed proposal evaluated or endorsed. @param cost of its signature
    virtual void Propose(const fabric::SignedProposal& proposal, Time cost) = 0;

    /// Releases what it holds at the client. It is called when the transaction ends.
    virtual void Leave();

    /// Spends @p cost and the cost of each byte, then calls @p method of @p server.
    void Call(Ptr<GrpcClient> server,
              const char* method,
              const SharedBytes& request,
              Time cost,
              Time timeout,
              Answered answered);

    /// @return the signed envelope with @p payload, or with what a dishonest client makes of it.
    Costed<fabric::Envelope> Seal(const std::string& payload);

    /// Ends it, and gives m_result to its caller.
    void End();

    /// @return @p task, which does nothing once the transaction has ended, and keeps it alive.
    template <typename F>
    auto WhileOpen(F task)
    {
        return [self = shared_from_this(), task = std::move(task)](auto&&... values) {
            if (self->m_client)
            {
                task(std::forward<decltype(values)>(values)...);
            }
        };
    }

    FabricClient* m_client;                             //!< null once it has ended
    const std::shared_ptr<const FabricSigner> m_signer; //!< the client's when it began
    const TransactionRequest m_request;
    TransactionResult m_result;

  private:
    Costed<fabric::SignedProposal> MakeSignedProposal();

    uint64_t m_number;
    FabricClient::Done m_done;
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_TRANSACTION_H */
