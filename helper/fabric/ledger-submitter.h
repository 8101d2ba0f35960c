/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_SUBMITTER_H
#define LEDGER_SUBMITTER_H

#include "ns3/event-id.h"
#include "ns3/fabric-network.h"
#include "ns3/ledger-operation.h"
#include "ns3/random-variable-stream.h"
#include "ns3/transaction-submitter.h"
#include "ns3/workload-operations.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Turns a workload's transactions into calls of the chaincode by the network's clients.
 *
 * The clients of a worker take its transactions in turn, and so do the channels that a client may
 * use. If the round or the operation names an organization, all clients of that organization take
 * turns instead. After a conflict the same client may send the same call again. The workload sees one
 * transaction then, which ends with its last attempt.
 */
class LedgerSubmitter : public TransactionSubmitter
{
  public:
    /// Called when a transaction ends. @param client number of the client that sent it, from 0
    using Ended = std::function<void(const RoundSpec& round,
                                     const std::string& operation,
                                     const WorkloadTransaction& transaction,
                                     uint32_t client,
                                     const TransactionResult& result)>;

    /// @param network must outlive this @param seed of the scenario
    LedgerSubmitter(const FabricNetwork& network,
                    const OperationTable& operations,
                    uint32_t workers,
                    uint32_t seed);

    void SetEndedCallback(Ended ended);

    /**
     * Has transactions sent again that end in a read conflict, or whose endorsers disagree.
     * @param most times for each
     * @param backoff longest wait before each time; the wait is drawn evenly
     * @param retried called with the result of an attempt, when the next one begins
     */
    void SetRetries(uint32_t most, Time backoff, Ended retried);

    /// Ends the transactions that wait for their next attempt, with the result of their last one.
    void StopRetrying();

    void Submit(const RoundSpec& round,
                const WorkloadTransaction& transaction,
                std::function<void(bool isSuccess)> ended) override;

    /// Has @p client, from 0, send a call that a workload module has made. Its function is the
    /// operation. @param round must outlive the call @param answered gets the last attempt's result
    void Send(const RoundSpec& round,
              const WorkloadTransaction& transaction,
              uint32_t client,
              TransactionRequest request,
              FabricClient::Done answered);

    int64_t AssignStreams(int64_t stream); //!< @return how many were taken

  private:
    /// Numbers the transactions of an operation through all rounds.
    struct Numbering
    {
        uint32_t round{0};
        uint64_t first{0}; //!< number of the round's first transaction
        uint64_t next{0};  //!< above all numbers taken so far
    };

    /// A transaction, through all its attempts.
    struct Call
    {
        const RoundSpec& round;
        std::string operation;
        WorkloadTransaction transaction;
        uint32_t client;
        TransactionRequest request;
        FabricClient::Done ended;
        uint32_t retries{0}; //!< so far
    };

    using CallKey = std::pair<std::string, uint64_t>; //!< label of the round, and index in it

    /// A transaction between two attempts.
    struct Waiting
    {
        std::shared_ptr<Call> call;
        TransactionResult result; //!< of the last one
        EventId retry;
    };

    void Attempt(const std::shared_ptr<Call>& call);
    void HandleResult(const std::shared_ptr<Call>& call, const TransactionResult& result);
    void Retry(const CallKey& key);

    /// @return an operation of the round, at random by the weights.
    const std::string& ChooseOperation(const RoundSpec& round) const;
    uint64_t TakeNumber(const std::string& operation, uint32_t round, uint64_t index);
    uint64_t GetIndex(const RoundSpec& round, const WorkloadTransaction& transaction) const;
    uint32_t FindClient(const RoundSpec& round,
                        const std::string& operation,
                        const WorkloadTransaction& transaction) const;
    ArgumentContext MakeContext(const RoundSpec& round,
                                const WorkloadTransaction& transaction,
                                uint32_t client) const;

    const FabricNetwork& m_network;
    std::map<std::string, LedgerOperation> m_operations;
    std::map<std::string, Numbering> m_numberings; //!< by operation
    uint32_t m_workers;
    uint32_t m_seed;
    Ptr<UniformRandomVariable> m_random;
    std::vector<std::string> m_names;                 //!< of the clients
    std::vector<std::vector<std::string>> m_channels; //!< by client
    std::vector<std::string> m_mspIds;                //!< of the clients' organisations
    std::map<std::string, std::string> m_identityIds; //!< what the chaincode knows clients by
    std::map<std::string, std::string> m_callers;     //!< by operation: its organization, if any
    /// The clients of each organization, by its name and by its MSP ID.
    std::map<std::string, std::vector<uint32_t>> m_members;
    Ended m_ended;
    Ended m_retried;
    uint32_t m_mostRetries{0};
    Time m_backoff;
    std::map<CallKey, Waiting> m_waiting;
};

} // namespace iotledger
} // namespace ns3

#endif /* LEDGER_SUBMITTER_H */
