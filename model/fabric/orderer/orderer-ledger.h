/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ORDERER_LEDGER_H
#define ORDERER_LEDGER_H

#include "ns3/block-store.h"
#include "ns3/config-validator.h"
#include "ns3/envelope-filter.h"
#include "ns3/lifeline.h"
#include "ns3/msp-manager.h"
#include "ns3/ordered-block.h"
#include "ns3/orderer-context.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The blocks of one channel on one orderer, and the configuration that they hold. Internal.
 *
 * It takes blocks that are agreed upon, one at a time, signs them and appends them to the disk.
 *
 * Source: Hyperledger Fabric v2.4.3, orderer/common/multichannel/blockwriter.go (WriteConfigBlock,
 * WriteBlock, commitBlock); common/ledger/blkstorage/blockfile_mgr.go (the file and its index are
 * synchronised).
 */
class OrdererLedger
{
  public:
    using Written = std::function<void(const OrderedBlock& block)>;

    /// @param store holds at least the first block; outlives the ledger
    /// @param written called for each block that has come to the disk
    OrdererLedger(const OrdererContext& context, BlockStore& store, Written written);

    const ChannelConfig& GetConfig() const;
    const ConfigValidator& GetValidator() const;
    MspManager& GetMsps();
    EnvelopeFilter GetFilter();

    const OrderedBlock& GetLast() const; //!< @return the last block taken, perhaps not on disk yet
    std::optional<RaftBlockState> GetRaftState() const; //!< @return that of the last one on disk

    uint64_t GetLastConfig() const; //!< @return the number of the last configuration block

    /// Brings the configuration of @p block into force, before the block is written.
    void ApplyConfig(const OrderedBlock& block);

    /// Takes the next block. @param taken called as soon as the one before is written; until then
    /// no other block may come
    /// @param state to be signed with the block; none: the block has its signatures already
    void Write(const OrderedBlock& block,
               const std::optional<RaftBlockState>& state,
               std::function<void()> taken);

  private:
    struct Work
    {
        OrderedBlock block;
        uint64_t lastConfig;
        std::optional<RaftBlockState> state;
        std::function<void()> taken;
    };

    void Begin(const Work& work);
    void Synchronise(const OrderedBlock& block, uint32_t left);
    void Finish(const OrderedBlock& block);

    const OrdererContext& m_context;
    BlockStore& m_store;
    Written m_written;
    OrderedBlock m_last;
    uint64_t m_lastConfig; //!< number of the last configuration block
    std::unique_ptr<ConfigValidator> m_config;
    MspManager m_msps;
    bool m_isBusy{false};
    std::optional<Work> m_waiting;
    Lifeline m_life;
};

} // namespace iotledger
} // namespace ns3

#endif /* ORDERER_LEDGER_H */
