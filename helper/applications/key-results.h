/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_RESULTS_H
#define KEY_RESULTS_H

#include "ns3/key-device.h"
#include "ns3/key-operation-recorder.h"
#include "ns3/key-operation-tracker.h"
#include "ns3/key-registry.h"
#include "ns3/program-results.h"

#include <optional>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Records the applications of a KeyVerificationHelper: operations.csv and their events.
 * Internal.
 */
class KeyResults : public ProgramResults::System
{
  public:
    explicit KeyResults(ProgramResults& results);

    /// @param broker at which it is installed @param devices how many it has
    void AddRegistry(Ptr<KeyRegistry> registry, Ptr<Installation> broker, uint32_t devices);
    void AddDevice(const Ptr<Installation>& installation);

    void Start() override;
    void AddTo(ProgramResults::Flows& flows, Time lostBefore) override;
    uint64_t Finish(Time lostBefore) override;
    void Write(const std::string& folder) const override;

  private:
    ProgramResults& m_results;
    std::vector<Ptr<KeyDevice>> m_devices;
    ProgramResults::Flows m_flows;
    uint32_t m_expected{0};                       //!< devices
    std::optional<KeyOperationTracker> m_tracker; //!< none before AddRegistry
    std::optional<KeyOperationRecorder> m_recorder;
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_RESULTS_H */
