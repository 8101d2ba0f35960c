/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CONSENTER_CHANGES_H
#define CONSENTER_CHANGES_H

#include "ns3/fabric-network.h"
#include "ns3/lifeline.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The administrator of a network's orderers, who removes them from the consenters of a
 * channel and adds them again.
 *
 *     ConsenterChanges changes(network, stream);
 *     changes.Remove("mychannel", "orderer3", [](const std::string& error) { Show(error); });
 *     changes.Add("mychannel", "orderer3", [](const std::string& error) { Show(error); });
 *
 * A change is one update of the configuration, with the consenter and its endpoint. Fabric takes
 * one consenter at a time, so a change waits until the one before it has ended. The administrator
 * sends the update to one orderer after the other, a second apart, until the leader's Raft has the
 * new voters. Without a leader that goes on for ever. A removed orderer follows the channel
 * (FabricOrderer::Rejoin). Orderers refuse a change that would leave too few consenters alive.
 *
 * Source: Hyperledger Fabric, docs/source/raft_configuration.md (Reconfiguration).
 */
class ConsenterChanges
{
  public:
    /// @param error why the orderers have refused the change three times, or that there was nothing
    /// to change; empty: it is in force, and the channel has a leader
    using Done = std::function<void(const std::string& error)>;

    /// @param network is installed, and outlives this
    /// @param stream first random stream of the connections, one to each orderer
    ConsenterChanges(const FabricNetwork& network, int64_t stream);

    /// Removes the node @p orderer from the consenters of @p channel.
    void Remove(const std::string& channel, const std::string& orderer, Done done);

    /// Adds the node @p orderer to the consenters of @p channel.
    void Add(const std::string& channel, const std::string& orderer, Done done);

  private:
    struct Change
    {
        std::string channel;
        std::string orderer;
        bool isAddition;
        Done done;
        bool isSent{false};
        uint32_t refusals{0}; //!< by orderers that have judged it
    };

    void Queue(Change change);
    void Attempt(); //!< ends the first change if it is in force, or else sends it
    void Edit(const Change& change, ChannelConfig& config) const;
    void End(const std::string& error);

    const FabricNetwork& m_network;
    std::unique_ptr<ChannelAdministrator> m_administrator;
    std::deque<Change> m_changes; //!< the first is under way
    Lifeline m_life;
};

} // namespace iotledger
} // namespace ns3

#endif /* CONSENTER_CHANGES_H */
