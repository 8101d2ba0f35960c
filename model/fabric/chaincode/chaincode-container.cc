/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-container.h"

#include "chaincode-call.h"

#include "ns3/text-format.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

uint32_t
ChaincodeCounts::GetRoundTrips() const
{
    return gets + puts + deletes + writeBatches + rangePages + historyPages + closes + calls;
}

ChaincodeContainer::ChaincodeContainer(const FabricLedger& ledger)
    : m_ledger(ledger)
{
}

void
ChaincodeContainer::Install(const std::string& name,
                            const std::string& version,
                            std::shared_ptr<Chaincode> chaincode)
{
    m_chaincodes[name] = {version, std::move(chaincode)};
}

ChaincodeTransaction
ChaincodeContainer::Begin(const Proposal& proposal) const
{
    return {*this, proposal, m_ledger, TxSimulator(m_ledger.GetState()), {}, {}};
}

ChaincodeContainer::Result
ChaincodeContainer::Execute(const Proposal& proposal) const
{
    auto transaction = Begin(proposal);
    ChaincodeCall call(transaction, proposal.chaincode, proposal.arguments);
    ChaincodeResponse response;
    Result result;
    try // the messages are those of core/endorser/endorser.go
    {
        std::string failure;
        response = call.Run(proposal.isInit, failure);
        if (!failure.empty())
        {
            result.message = Format("make sure the chaincode {} has been successfully defined on "
                                    "channel {} and try again: {}",
                                    proposal.chaincode,
                                    proposal.channel,
                                    failure);
        }
    }
    catch (const ChaincodeUnreachable& error)
    {
        result.message = Format("error in simulation: failed to execute transaction {}: {}",
                                proposal.txId,
                                error.what());
    }
    if (!result.message.empty())
    {
        result.isFound = false;
        result.status = ChaincodeResponse::ERROR;
        return result;
    }
    result.status = response.status;
    result.message = std::move(response.message);
    result.payload = SharedBytes(response.payload);
    result.readWriteSet = transaction.simulator.GetReadWriteSet();
    result.privateData = transaction.privateData.Finish(result.readWriteSet);
    result.event = call.GetEvent();
    result.version = m_chaincodes.at(proposal.chaincode).version;
    result.counts = transaction.counts;
    result.hasUnrecordedReads = transaction.hasUnrecordedReads || result.counts.historyPages > 0;
    return result;
}

} // namespace iotledger
} // namespace ns3
