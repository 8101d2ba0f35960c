/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_RELIEF_H
#define KEY_RELIEF_H

#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class Scenario;

/// A value that an override replaces. Internal.
struct KeyChange
{
    std::string key;    //!< in full, with the positions of entries: network.links[2].rate
    std::string before; //!< YAML
    std::string after;  //!< YAML
};

/// The overrides that relieve one key of a scenario. Internal.
struct RelievedKey
{
    enum class How
    {
        DOUBLE, //!< of a map: twice as fast, by doubling some fields and halving others
        HALVE,
        CHANGE, //!< to a value that is not exactly twice or half the present one
    };

    std::string key; //!< as it was asked for
    How how;

    /// The relieved values, and then those that must be written to stay as they are.
    std::vector<KeyChange> changes;
};

/**
 * Relieves a key as its row declares (KeyTraits), within the key's range. A map is relieved through
 * its fields. Internal.
 *
 * @param scenario without a sweep
 * @param key in full, as waits.csv and the cause codes name it; [] and * stand for all entries
 * @param reason what made the key a candidate, such as a kind of waits.csv or a cause code
 * @param factor for a key that is doubled or halved; one below 1 goes in the opposite direction
 * @return nothing if the key is a load, declares no relief, has no value, is 0 (which stands for no
 * limit) or at the end of its range, if it is tried for the reason but has no effect in the
 * scenario, or if the scenario refuses the new value
 */
std::optional<RelievedKey> RelieveKey(const Scenario& scenario,
                                      const std::string& key,
                                      const std::string& reason = "",
                                      double factor = 2);

} // namespace iotledger
} // namespace ns3

#endif // KEY_RELIEF_H
