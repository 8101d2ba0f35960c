/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ANCHOR_RECORDER_H
#define ANCHOR_RECORDER_H

#include "ns3/fabric-client.h"
#include "ns3/message-balance.h"
#include "ns3/nstime.h"
#include "ns3/simulation-part.h"

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

class FabricNetwork;
struct AnchorRow;
struct SharedNetwork;

/// A transaction that records readings on the ledger. @ingroup iot-ledger
struct AnchorTransaction
{
    std::string client;     //!< name of its node; empty: it has not ended, or never began
    std::string_view round; //!< as transactions.csv has it
    uint64_t index{0};      //!< in that round
    TransactionResult result;
};

/// A reading on its way to one subscriber or gateway, and from there to the ledger. The fields are
/// columns of anchors.csv; a time that was not reached is negative. @ingroup iot-ledger
struct Anchor
{
    std::string publisher;
    std::string role;
    uint64_t reading{0};
    std::string topic;
    std::string subscriber;
    Time sent{-1};
    Time verified{-1};
    Time published{-1};
    Time arrived{-1};
    Time forwarded{-1};
    Time received{-1};
    Time decrypted{-1};
    std::string_view outcome{"in-flight"}; //!< unless it has a transaction
    std::string cause{};                   //!< likewise
    std::vector<uint64_t> transactions{};  //!< by number; duplicates and retries add further ones

    void SetFate(MessageFate fate); //!< of a reading that has not arrived
};

/**
 * @ingroup iot-ledger
 * @brief Writes anchors.csv, which follows each reading from its sensor to the ledger.
 *
 * AnchoringPart adds the readings of subscribers, and GatewayReadings those of gateways. A reading
 * has one row, however often it was submitted: its first confirmed commit counts.
 */
class AnchorRecorder : public SimulationPart
{
  public:
    AnchorRecorder(SharedNetwork& network, const FabricNetwork& fabric); //!< which outlives this

    Anchor& Add(Anchor anchor); //!< adds the next row; the reference stays valid
    uint64_t AddTransaction();  //!< @return its number, for Anchor::transactions and HandleEnded
    void HandleEnded(uint64_t number, AnchorTransaction transaction);

    void Write(const std::string& folder) const override;

  private:
    AnchorRow MakeRow(const Anchor& anchor) const;
    const AnchorTransaction* FindBest(const Anchor& anchor) const; //!< @return null: it has none
    void SetOutcome(AnchorRow& row, const TransactionResult& result) const;

    /// @return the validation code that the peers' ledgers have for a transaction; empty: none
    std::string FindValidation(const TransactionResult& result) const;

    uint64_t m_run;
    const FabricNetwork& m_fabric;
    std::deque<Anchor> m_anchors;
    std::deque<AnchorTransaction> m_transactions;
};

} // namespace iotledger
} // namespace ns3

#endif // ANCHOR_RECORDER_H
