/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WORKLOAD_H
#define WORKLOAD_H

#include <cstddef>
#include <cstdint>

namespace mqttload
{

/// What one run of a workload has achieved.
struct Completions
{
    uint64_t count{0};    //!< deliveries, or operations
    double latencySum{0}; //!< [s]
};

/// The behavior of all LoadClients.
class Workload
{
  public:
    virtual ~Workload() = default;

    virtual std::size_t GetClientCount() const = 0;
    virtual void Subscribe() = 0; //!< sends the SUBSCRIBEs
    virtual void WarmUp() = 0;    //!< runs briefly, to fill caches and open TCP's windows
    virtual Completions Run() = 0;
};

} // namespace mqttload

#endif /* WORKLOAD_H */
