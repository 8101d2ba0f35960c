/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OPERATION_COST_H
#define OPERATION_COST_H

#include "ns3/crypto-profile.h"
#include "ns3/nstime.h"

#include <map>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The times of operations that a user gives for a machine of speed 1, by name. @ingroup iot-ledger
using GivenCosts = std::map<std::string, Time>;

/// A name for which a machine has no cost. @ingroup iot-ledger
class UnknownOperation : public std::invalid_argument
{
  public:
    UnknownOperation(const std::string& name, std::string whatIsExpected, std::string whatToDo);

    std::string expected; //!< such as "a key size from 512 to 4096"
    std::string hint;     //!< the name that may be meant, or all valid ones; may be empty
};

/**
 * @ingroup iot-ledger
 * @brief The CPU time of an operation that a user names, on one kind of machine.
 *
 *     const auto profile = std::make_shared<CryptoProfile>(CryptoProfile::Load("esp32"));
 *     const OperationCost hash("sha-256(1KB)", profile, {{"puf", MicroSeconds(120)}});
 *     host->Submit(hash.Draw(random->GetValue()), done);
 *
 * A name is one of the user's or of the profile. In brackets, the length of the data or the key
 * size can follow. Without a unit, a length is in bytes and a key size in bits. A given cost
 * overrides the profile's: see FindGivenCost.
 */
class OperationCost
{
  public:
    /// [B] Our choice: papers hash a few values of 160 or 256 bits, and `openssl speed` has it.
    static constexpr uint64_t DEFAULT_BYTES = 64;
    static constexpr uint64_t DEFAULT_BITS = 2048; //!< the minimum of NIST SP 800-131A

    /// @throws UnknownOperation
    OperationCost(const std::string& name,
                  std::shared_ptr<const CryptoProfile> profile,
                  const GivenCosts& given);

    /// @param quantile in [0, 1); 0.5 gives the median. A given cost has no spread
    /// @return the time on a core of speed 1
    Time Draw(double quantile) const;

    CostOrigin GetOrigin() const;

  private:
    std::shared_ptr<const CryptoProfile> m_profile; //!< null: the cost is given
    CryptoOperation m_operation{};
    uint64_t m_size{0}; //!< as CryptoProfile::GetCost takes it
    Time m_given;
};

/**
 * @ingroup iot-ledger
 * @brief Finds the given cost that OperationCost charges for an operation. It never throws.
 *
 * Equal sizes are one operation: `sha-256(1KB)` and `sha-256(1024B)`, or `modexp` and
 * `modexp(2048)`. An entry with the operation's size comes first. Of several, it is the one that is
 * spelled like the operation, or else the first. An entry without a size covers the other sizes.
 *
 * @return the name of the entry; empty if there is none
 */
std::string FindGivenCost(const std::string& operation, const GivenCosts& given);

/// @return @p general with the entries of @p own, each of which replaces those of its size, however
/// they spell it. @ingroup iot-ledger
GivenCosts OverrideGivenCosts(GivenCosts general, const GivenCosts& own);

/// @return the one of the @p computed operations that the name of an @p unused cost may stand for:
/// with another size, in another spelling, shortened or mistyped; empty if there is none.
/// @ingroup iot-ledger
std::string SuggestOperation(const std::string& unused, const std::vector<std::string>& computed);

/// @return the origin in lower case, as tables have it. @ingroup iot-ledger
const char* GetOriginName(CostOrigin origin);

} // namespace iotledger
} // namespace ns3

#endif // OPERATION_COST_H
