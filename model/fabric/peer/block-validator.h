/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BLOCK_VALIDATOR_H
#define BLOCK_VALIDATOR_H

#include "endorsement-validator.h"
#include "fabric-common.pb.h"
#include "transaction-check.h"

#include "ns3/nstime.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
class PeerRuntime;

/**
 * @brief Judges the signatures and endorsements of a block's transactions, several at a time.
 * Internal.
 *
 * The transactions are shared equally among ValidatorPoolSize workers. Each judges its share as one
 * task, since a worker keeps its thread as long as it finds work. FabricLedger judges later what
 * depends on the state.
 *
 * Source: Hyperledger Fabric v2.4.3, core/committer/txvalidator/v20 (validator.go;
 * plugindispatcher/dispatcher.go) and core/handlers/validation/builtin/v20.
 */
class BlockValidator
{
  public:
    /// @param codes a TxValidationCode for each transaction; FabricLedger may still refuse those
    /// that are VALID
    using Done = std::function<void(const std::vector<uint8_t>& codes)>;

    BlockValidator(const PeerRuntime& runtime, PeerChannel& channel);

    /// Validates a block, one at a time. @param block must live until @p done, which the event loop
    /// calls
    void Validate(const DecodedBlock& block, Done done);

    /// @return why the last block has no verdicts, if so
    const std::optional<ValidationFailure>& GetFailure() const;

    /// @return the last block's transactions that write private data, valid or not, by index
    const std::map<uint32_t, std::shared_ptr<const CheckedTransaction>>& GetPrivateWriters() const;

  private:
    struct Judgement
    {
        uint8_t code;
        Time cost;
    };

    void StartWorkers();

    /// Judges transactions [@p first, @p end) as one task.
    void StartWorker(int first, int end);
    Judgement Judge(const CheckedTransaction& transaction, const std::string& envelope);

    const PeerRuntime& m_runtime;
    PeerChannel& m_channel;
    EndorsementValidator m_endorsements;
    const fabric::Block* m_block{nullptr};
    std::shared_ptr<const CheckedBlock> m_checked;
    Done m_done;
    std::vector<uint8_t> m_codes;
    std::map<uint32_t, std::shared_ptr<const CheckedTransaction>> m_privateWriters;
    std::optional<ValidationFailure> m_configFailure;
    int m_running{0}; //!< workers
};

} // namespace iotledger
} // namespace ns3

#endif /* BLOCK_VALIDATOR_H */
