/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_ATTACKS_H
#define LEDGER_ATTACKS_H

#include "ns3/fabric-network.h"
#include "ns3/fabric-section.h"
#include "ns3/random-variable-stream.h"
#include "ns3/transaction-replayer.h"

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class EventLog;

/**
 * @ingroup iot-ledger
 * @brief Turns clients and orderers of a ledger against it, and revokes clients' certificates.
 *
 * The other nodes notice the attacks, and LedgerRecorder writes what they notice. Only a peer that
 * has accepted a forged block cannot know, nor can orderers whose chains differ; this class writes
 * the events `forked` and `fork` for them.
 */
class LedgerAttacks
{
  public:
    /// @param network and @param events outlive this
    LedgerAttacks(FabricNetwork& network, EventLog& events);

    int64_t AssignStreams(int64_t stream); //!< @return how many were taken

    /// Begins the attack @p fault, with @p node as the attacker. It replaces one of the same type.
    void Begin(const LedgerFault& fault, const std::string& node);
    void End(const LedgerFault& fault, const std::string& node);

  private:
    void Forge(const std::string& client, const std::string& forgery);
    void Compromise(const std::string& orderer, const std::string& lie);
    /// Lets all liars sign with the key of @p orderer, or no longer: one attacker controls them
    /// all.
    void ShareKey(const std::string& orderer, bool isStolen);
    /// Revokes the certificates of all clients on @p node.
    void Revoke(const std::string& node);
    /// Has @p administrator update @p channel until the revocation of @p identity is in force
    /// there.
    void SendRevocation(const std::string& node,
                        const FabricIdentity& identity,
                        ChannelAdministrator& administrator,
                        const std::string& channel);
    void WatchForks();
    /// Writes `forked` if the last block of @p peer, @p number, is not the one agreed on.
    void Compare(const FabricPeer& peer, const std::string& channel, uint64_t number);
    void WatchOrderers();
    /// Writes `fork` if another honest orderer has written a different block @p number.
    void CompareWritten(const std::string& orderer, const std::string& channel, uint64_t number);

    /// The first copy of a block that an honest orderer has written.
    struct WrittenBlock
    {
        std::string orderer;
        SharedBytes hash;
        bool isForked{false}; //!< the event has been written
    };

    FabricNetwork& m_network;
    EventLog& m_events;
    /// The forgery or the lie of each attack that lasts, by type and node.
    std::map<std::pair<std::string, std::string>, std::string> m_lasting;
    bool m_isWatching{false};      //!< for forks
    int64_t m_connectionStream{0}; //!< the first of the administrators' connections
    Ptr<UniformRandomVariable> m_random;
    std::map<std::string, std::unique_ptr<TransactionReplayer>> m_replayers; //!< by client
    std::vector<std::unique_ptr<ChannelAdministrator>>
        m_administrators; //!< one for each revocation
    bool m_isWatchingOrderers{false};
    std::set<std::string> m_liars; //!< orderers that are compromised now
    std::map<std::pair<std::string, uint64_t>, WrittenBlock> m_written; //!< by channel and number
    Lifeline m_life;
};

} // namespace iotledger
} // namespace ns3

#endif /* LEDGER_ATTACKS_H */
