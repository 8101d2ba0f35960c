/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ADDED_ENERGY_METER_H
#define ADDED_ENERGY_METER_H

#include "ns3/access-links.h"
#include "ns3/energy-figures.h"

#include <cstdint>
#include <memory>
#include <optional>

namespace ns3
{
namespace iotledger
{

class RadioTimes;

/**
 * @brief Works out the energy that some work adds to what a node uses without it. Internal.
 *
 * Its owner says when the work begins and pauses. The CPU adds the power of a busy core above the
 * idle power. The radio adds the energy of the bytes, and the difference between two radios: one
 * with all packets of the node, and one with only those of the pauses. So a wake-up and the time
 * until the radio sleeps again count, and the listening that it would do anyway does not.
 */
class AddedEnergyMeter
{
  public:
    /// What a node has used.
    struct Counters
    {
        Time coreTime;       //!< of its own programs
        int64_t sent{0};     //!< [B] on its link
        int64_t received{0}; //!< [B]
    };

    /// [J]; none: there are no figures for it.
    struct Joules
    {
        std::optional<double> busy;
        std::optional<double> radio;
    };

    /// @return null if neither the machine nor the link has figures. These must outlive the meter.
    static std::unique_ptr<AddedEnergyMeter> Make(const MachineEnergy& machine,
                                                  const AccessLinks::Use& link);

    AddedEnergyMeter(const MachineEnergy& machine, const AccessLinks::Use& link);

    void Begin(const Counters& now); //!< the meter is paused, as it is at first
    void Pause(const Counters& now); //!< the meter is not paused

    /// @return what the work has added, including the time for which the radio will yet stay awake.
    /// Call it once, when the meter is paused.
    Joules Finish();

  private:
    const MachineEnergy& m_machine;
    const RadioEnergy* m_radio; //!< null: there are no figures
    /// The radio's trace sources share it, and may outlive this.
    std::shared_ptr<bool> m_isWorking{std::make_shared<bool>(false)};
    std::shared_ptr<RadioTimes> m_with;    //!< null: only bytes count
    std::shared_ptr<RadioTimes> m_without; //!< likewise
    Counters m_begun;
    Counters m_used; //!< by the work, until the last pause
};

} // namespace iotledger
} // namespace ns3

#endif // ADDED_ENERGY_METER_H
