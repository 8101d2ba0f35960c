/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RUN_ACTIVITY_H
#define RUN_ACTIVITY_H

#include <string>

namespace ns3
{
namespace iotledger
{

/// While it exists, it tells a progress display why simulated time stands still. Internal.
class RunActivity
{
  public:
    explicit RunActivity(std::string text); //!< @param text such as "building chaincode meters"
    ~RunActivity();

    RunActivity(const RunActivity&) = delete;
    RunActivity& operator=(const RunActivity&) = delete;

    /// Any thread may ask. @return the text of one that has lasted for 3 s; empty if there is none
    static std::string Get();
};

} // namespace iotledger
} // namespace ns3

#endif /* RUN_ACTIVITY_H */
