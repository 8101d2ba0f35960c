/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ENDORSEMENT_VALIDATOR_H
#define ENDORSEMENT_VALIDATOR_H

#include "transaction-check.h"

#include "ns3/cause-code.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
struct WrittenKey;

/// An error that ends the validation of a block without a verdict. Internal.
struct ValidationFailure
{
    CauseCode cause;
    std::string detail;
};

/**
 * @brief Judges the endorsements of one block's transactions, which it must get in their order.
 * Internal.
 *
 * A write of a key's value or policy must meet the policy that the key had before this block. If
 * the key had none, it must meet its collection's policy, or else the chaincode's, as must a
 * transaction that writes nothing. Once a
 * transaction of the block has met these policies with a write of a key's policy, all later writes
 * of that key in the block fail, even if that transaction has a read conflict.
 *
 * As in Fabric, the signatures are verified again for each policy: once for the chaincode's, and
 * once for each write of a key that has its own.
 *
 * Source: Hyperledger Fabric v3.1.4, core/common/validation/statebased (validator_keylevel.go,
 * v20.go, vpmanagerimpl.go).
 * Left out: the wait of a worker for the verdict on an earlier change of a policy.
 */
class EndorsementValidator
{
  public:
    explicit EndorsementValidator(PeerChannel& channel);

    void BeginBlock();

    /// @param envelope from which @p transaction was made
    /// @return a TxValidationCode, or NOT_VALIDATED after a failure; the time it took is added to
    /// @p cost
    uint8_t Judge(const CheckedTransaction& transaction, const std::string& envelope, Time& cost);

    /// @return this block's first write of a key whose policy cannot be unmarshalled
    const std::optional<ValidationFailure>& GetFailure() const;

  private:
    uint8_t JudgeWrites(const CheckedTransaction& transaction,
                        const std::string& chaincode,
                        const std::vector<WrittenKey>& writes,
                        Time& cost);

    PeerChannel& m_channel;
    /// Namespaces and keys whose policies this block has written so far.
    std::set<std::pair<std::string, std::string>> m_changed;
    std::optional<ValidationFailure> m_failure;
};

} // namespace iotledger
} // namespace ns3

#endif /* ENDORSEMENT_VALIDATOR_H */
