/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BRIDGE_SETTINGS_H
#define BRIDGE_SETTINGS_H

#include "ns3/bridge-layout.h"
#include "ns3/scenario-fields.h"

#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class MqttBridge;
class ScenarioPoint;
class TimerList;

/**
 * @ingroup iot-ledger
 * @brief What `mqtt.bridge` and an entry of `mqtt.bridges` say of one bridge.
 */
class BridgeSettings
{
  public:
    /// @return the bridges of each bridged broker; at least one. @param scenario outlives them
    static std::vector<BridgeSettings> List(const ScenarioFields& scenario);

    static BridgeLayout ReadLayout(const ScenarioFields& scenario); //!< with the rules that forward

    /// Refuses wrong values, and warns of bridges that cannot work. @throws ScenarioError
    static void Check(const ScenarioPoint& scenario);

    /// @return a key because of which bridges refuse, misdirect or repeat messages; or empty.
    static std::string FindIrregularity(const ScenarioFields& scenario);

    std::string FindText(const std::string& field) const; //!< @return empty if it has no value
    std::string FindKey(const std::string& field) const;  //!< that gives it its value; or empty
    bool IsV5() const;
    void Configure(MqttBridge& bridge) const; //!< with all but its connection and user
    void ListTimers(TimerList& timers) const; //!< its keep-alive and its session's expiry

  private:
    BridgeSettings(const ScenarioFields& scenario, std::optional<ScenarioFields> entry);

    /// @return the map that decides on @p field, and the field's name in it.
    std::pair<const ScenarioFields&, std::string> Locate(const std::string& field) const;

    std::vector<MqttBridgeTopic> ReadRules() const; //!< the valid ones
    void CheckValues() const;

    const ScenarioFields& m_scenario;
    std::optional<ScenarioFields> m_entry;
};

} // namespace iotledger
} // namespace ns3

#endif // BRIDGE_SETTINGS_H
