/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PORTABLE_LOG_NORMAL_VARIABLE_H
#define PORTABLE_LOG_NORMAL_VARIABLE_H

#include "ns3/random-variable-stream.h"

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A log-normal random variable that draws the same values in every release of ns-3.
 *
 * The polar method turns a point in the unit circle into two normal deviates. ns-3.37 uses only the
 * first one, and so does this class. Since ns-3.39, LogNormalRandomVariable also uses the second.
 * The attributes Mu and Sigma are those of the base class. Its methods that take mu and sigma as
 * arguments are not virtual, and draw as the release does.
 *
 * Source: G. Marsaglia and T. A. Bray, SIAM Review 6(3), 1964 (the method); ns-3.37,
 * LogNormalRandomVariable::GetValue (the order of draws and of operations).
 */
class PortableLogNormalVariable : public LogNormalRandomVariable
{
  public:
    static TypeId GetTypeId();

    double GetValue() override;

  private:
    /// @return a uniformly distributed number between -1 and 1
    double DrawCoordinate();
};

} // namespace iotledger
} // namespace ns3

#endif // PORTABLE_LOG_NORMAL_VARIABLE_H
