/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CONSENTER_SET_H
#define CONSENTER_SET_H

#include "ns3/ordered-block.h"
#include "ns3/raft-consenters.h"
#include "ns3/raft-message.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The consenters of a channel, which are the orderers that order it, with their ids as Raft
 * nodes. Internal.
 *
 * The channel's configuration lists the consenters, and the metadata of each block their ids. A
 * consenter that joins gets an id that nobody had before.
 *
 * Source: Hyperledger Fabric v2.4.3, orderer/consensus/etcdraft/membership.go
 * (ComputeMembershipChanges), util.go (ReadBlockMetadata, ConfChange) and node.go (start).
 */
class ConsenterSet
{
  public:
    /// @param last state in the metadata of the last block; none: there is none yet, and ids count
    /// up from 1
    /// @param consenters that the configuration lists
    ConsenterSet(std::optional<RaftBlockState> last, const std::vector<RaftConsenter>& consenters);

    const RaftBlockState& GetState() const; //!< for the metadata of the next block
    void SetRaftIndex(uint64_t index);      //!< for the metadata of the next block

    bool Has(uint64_t id) const;
    uint64_t FindId(const std::string& host) const; //!< @return 0 if it has never been a consenter

    /// @return the present consenters and the former ones, to which Raft speaks until it has agreed
    /// on their removal.
    const std::map<uint64_t, RaftConsenter>& GetKnown() const;

    /// @return the id of the consenter that stands for election first on a new channel of this
    /// name.
    uint64_t ChooseFirstLeader(const std::string& channel) const;

    /**
     * A removal needs a majority of the remaining consenters alive. So does an addition, not
     * counting the new consenter, unless that is only the second (UnacceptableQuorumLoss).
     * @param wanted consenters of a new configuration, which adds or removes one at most
     * @param active ids of those that are alive
     * @return whether the change would leave too few consenters alive
     */
    bool LosesQuorum(const std::vector<RaftConsenter>& wanted,
                     const std::vector<uint64_t>& active) const;

    /// Takes over the consenters of a new configuration.
    void Configure(const std::vector<RaftConsenter>& consenters);

    /// @return a change by one node that brings Raft's @p voters closer to the consenters; none if
    /// they are the same.
    std::optional<RaftConfChange> FindChange(const std::vector<uint64_t>& voters) const;

  private:
    RaftBlockState m_state;
    std::map<uint64_t, RaftConsenter> m_known; //!< by Raft id
};

} // namespace iotledger
} // namespace ns3

#endif /* CONSENTER_SET_H */
