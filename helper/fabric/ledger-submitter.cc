/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-submitter.h"

#include "ns3/caller-identity.h"
#include "ns3/client-identity.h"
#include "ns3/freezer.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether a transaction has read what another one has changed. If only some endorsers
/// have that change, their answers differ; the texts are those of the gateway and of the older SDK.
bool
IsConflict(const TransactionResult& result)
{
    return result.code == "MVCC_READ_CONFLICT" || result.code == "PHANTOM_READ_CONFLICT" ||
           result.error.find("ProposalResponsePayloads do not match") != std::string::npos ||
           result.error.find("Peer endorsements do not match") != std::string::npos;
}

} // namespace

LedgerSubmitter::LedgerSubmitter(const FabricNetwork& network,
                                 const OperationTable& operations,
                                 uint32_t workers,
                                 uint32_t seed)
    : m_network(network),
      m_workers(workers),
      m_seed(seed),
      m_random(CreateObject<UniformRandomVariable>())
{
    for (const auto& [name, spec] : operations)
    {
        m_operations.emplace(name, spec);
        m_callers[name] = spec.organization;
    }
    for (const auto& participant : network.GetParticipants())
    {
        if (participant.role == "client")
        {
            const auto& identity = participant.environment.signer->GetIdentity();
            for (const auto& name : std::set{participant.organization, identity.GetMspId()})
            {
                m_members[name].push_back(m_names.size());
            }
            m_names.push_back(participant.environment.name);
            m_channels.push_back(network.GetChannels(identity));
            m_mspIds.push_back(identity.GetMspId());
            m_identityIds[m_names.back()] = MakeDeviceId(identity.GetCertificate()).value_or("");
        }
    }
}

void
LedgerSubmitter::SetEndedCallback(Ended ended)
{
    m_ended = std::move(ended);
}

void
LedgerSubmitter::SetRetries(uint32_t most, Time backoff, Ended retried)
{
    m_mostRetries = most;
    m_backoff = backoff;
    m_retried = std::move(retried);
}

void
LedgerSubmitter::StopRetrying()
{
    m_mostRetries = 0;
    for (auto& [key, waiting] : std::exchange(m_waiting, {}))
    {
        waiting.retry.Cancel();
        HandleResult(waiting.call, waiting.result);
    }
}

void
LedgerSubmitter::Submit(const RoundSpec& round,
                        const WorkloadTransaction& transaction,
                        std::function<void(bool isSuccess)> ended)
{
    const std::string& name = ChooseOperation(round);
    const uint32_t client = FindClient(round, name, transaction);
    auto context = MakeContext(round, transaction, client);
    context.number = TakeNumber(name, transaction.round, context.index);
    const auto& channels = m_channels[client];
    auto request =
        m_operations.at(name).MakeRequest(channels[transaction.indexInRound % channels.size()],
                                          m_network.GetChaincode(),
                                          context);
    request.isReadOnly = round.isReadOnly.value_or(request.isReadOnly);
    auto answered = [ended = std::move(ended)](const TransactionResult& result) {
        if (!result.IsInFlight())
        {
            ended(result.IsSuccess());
        }
    };
    Attempt(std::make_shared<Call>(
        Call{round, name, transaction, client, std::move(request), std::move(answered)}));
}

void
LedgerSubmitter::Send(const RoundSpec& round,
                      const WorkloadTransaction& transaction,
                      uint32_t client,
                      TransactionRequest request,
                      FabricClient::Done answered)
{
    const auto name = request.arguments.front().ToString();
    Attempt(std::make_shared<Call>(
        Call{round, name, transaction, client, std::move(request), std::move(answered)}));
}

void
LedgerSubmitter::Attempt(const std::shared_ptr<Call>& call)
{
    auto& client = *m_network.GetClients()[call->client];
    const Freezer::Scope ofNode(client.GetNode());
    client.Invoke(call->request,
                  [this, call](const TransactionResult& result) { HandleResult(call, result); });
}

void
LedgerSubmitter::HandleResult(const std::shared_ptr<Call>& call, const TransactionResult& result)
{
    if (call->retries < m_mostRetries && IsConflict(result))
    {
        const Time wait =
            m_backoff.IsZero() ? Time() : Seconds(m_random->GetValue(0, m_backoff.GetSeconds()));
        const CallKey key{call->round.label, call->transaction.indexInRound};
        m_waiting[key] = {call, result, Simulator::Schedule(wait, [this, key] { Retry(key); })};
        return;
    }
    if (m_ended)
    {
        m_ended(call->round, call->operation, call->transaction, call->client, result);
    }
    call->ended(result);
}

void
LedgerSubmitter::Retry(const CallKey& key)
{
    const auto waiting = m_waiting.extract(key);
    const auto& [call, result, event] = waiting.mapped();
    ++call->retries;
    if (m_retried)
    {
        m_retried(call->round, call->operation, call->transaction, call->client, result);
    }
    Attempt(call);
}

int64_t
LedgerSubmitter::AssignStreams(int64_t stream)
{
    m_random->SetStream(stream);
    return 1;
}

const std::string&
LedgerSubmitter::ChooseOperation(const RoundSpec& round) const
{
    const auto& operations = round.operations;
    const auto last = std::prev(operations.end());
    double total = 0;
    for (const auto& [name, weight] : operations)
    {
        total += weight;
    }
    double rest = operations.size() > 1 ? m_random->GetValue(0, total) : 0;
    const auto isChosen = [&rest](const auto& operation) { return (rest -= operation.second) < 0; };
    return std::find_if(operations.begin(), last, isChosen)->first;
}

uint64_t
LedgerSubmitter::TakeNumber(const std::string& operation, uint32_t round, uint64_t index)
{
    auto& numbering = m_numberings[operation];
    if (numbering.round != round)
    {
        numbering.round = round;
        numbering.first = numbering.next;
    }
    const uint64_t number = numbering.first + index;
    numbering.next = std::max(numbering.next, number + 1);
    return number;
}

uint64_t
LedgerSubmitter::GetIndex(const RoundSpec& round, const WorkloadTransaction& transaction) const
{
    // In rounds with the same workers and caller, the same client sends the transaction with this
    // index.
    return transaction.indexInWorker * round.workers.value_or(m_workers) + transaction.worker;
}

uint32_t
LedgerSubmitter::FindClient(const RoundSpec& round,
                            const std::string& operation,
                            const WorkloadTransaction& transaction) const
{
    const auto& caller = round.organization.empty() ? m_callers.at(operation) : round.organization;
    if (!caller.empty())
    {
        const auto& members = m_members.at(caller);
        return members[GetIndex(round, transaction) % members.size()];
    }
    // Client c belongs to worker c mod workers.
    const auto clients = static_cast<uint32_t>(m_names.size());
    const uint32_t own = (clients - transaction.worker + m_workers - 1) / m_workers;
    return transaction.worker + static_cast<uint32_t>(transaction.indexInWorker % own) * m_workers;
}

ArgumentContext
LedgerSubmitter::MakeContext(const RoundSpec& round,
                             const WorkloadTransaction& transaction,
                             uint32_t client) const
{
    ArgumentContext context;
    context.round = round.label;
    context.index = GetIndex(round, transaction);
    context.client = m_names[client];
    context.mspId = m_mspIds[client];
    context.identityId = m_identityIds.at(context.client);
    context.identities = &m_identityIds;
    context.formatId = [this](const std::string& name, bool isNode) {
        const auto& identity = m_network.GetParticipant(name).environment.signer->GetIdentity();
        return FormatCallerId(identity.GetCertificate(),
                              isNode ? CallerIdForm::NODE : CallerIdForm::GO)
            .value_or("");
    };
    context.now = Simulator::Now() + Seconds(m_network.GetEpoch() - DEFAULT_EPOCH);
    context.seed = m_seed;
    context.arguments = &round.arguments;
    context.draw = [this](uint64_t bound) {
        return static_cast<uint64_t>(m_random->GetInteger(0, static_cast<uint32_t>(bound - 1)));
    };
    return context;
}

} // namespace iotledger
} // namespace ns3
