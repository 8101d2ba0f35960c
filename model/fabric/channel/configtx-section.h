/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CONFIGTX_SECTION_H
#define CONFIGTX_SECTION_H

#include "ns3/nstime.h"
#include "ns3/policy-definition.h"
#include "ns3/scenario-value.h"

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ErrorRecovery;

/// @return the value of @p key in one of configtxgen's structures, null if there is none. Letter
/// case does not matter there, but a key that is the same to the letter comes first
/// (mapstructure.go, decodeStructFromMap). Internal.
const ScenarioValue* FindField(const ScenarioValue& structure, const std::string& key);

/**
 * @brief A map of a configtx.yaml, with typed access to its values. Internal.
 *
 * Every function throws a ScenarioError with the dotted key for what does not fit. Where a default
 * is given the key may be missing, or 0: Fabric's configtxgen does not tell these apart. Unknown
 * keys, and the errors of single capabilities and policies, go to the ErrorRecovery instead.
 */
class ConfigtxSection
{
  public:
    /// @param key dotted, of the map itself
    /// @param known the keys that it may have, in any letter case; none: its keys are names, which
    /// count to the letter
    ConfigtxSection(const ScenarioValue& map,
                    const std::string& key,
                    std::initializer_list<const char*> known,
                    ErrorRecovery& recovery);

    /// Runs a step whose error does not end the reading. @return whether it ran to its end
    bool Attempt(const std::function<void()>& step) const;

    /// Assigns a key to @p value by one of the methods with a default, in a step of its own.
    /// @return whether @p value is what the file means
    template <typename Get, typename Value>
    bool Take(const std::string& key, Get get, Value& value) const
    {
        return Attempt([&] { value = (this->*get)(key, value); }) && !MayBeMisspelt(key);
    }

    /// Reads each map of a list in a step of its own.
    void ReadEach(const std::string& key,
                  std::initializer_list<const char*> known,
                  const std::function<void(const ConfigtxSection& item)>& read) const;

    /// @return the value of @p key; null if there is none.
    const ScenarioValue* Find(const std::string& key) const;
    const ScenarioValue& Get(const std::string& key) const;

    /// @return a section within.
    ConfigtxSection Enter(const std::string& key, std::initializer_list<const char*> known) const;

    /// @return the items of a list, none if it is missing.
    std::vector<ScenarioValue> GetList(const std::string& key) const;

    std::string GetText(const std::string& key) const;
    uint32_t GetCount(const std::string& key, uint32_t standard) const;
    uint32_t GetBytes(const std::string& key, uint32_t standard) const; //!< [B]
    Time GetTime(const std::string& key, Time standard) const;

    /// @return the capabilities that are true. @param standard if the key is missing
    std::set<std::string> GetCapabilities(std::set<std::string> standard) const;

    /// @param required which policies must be there
    PolicyDefinitions GetPolicies(std::initializer_list<const char*> required) const;

    std::string GetKey(const std::string& key) const; //!< dotted

    /// Ends the current step, with an error unless an unknown key may stand for @p key.
    [[noreturn]] void Refuse(const std::string& key, const std::string& expected) const;

  private:
    bool MayBeMisspelt(const std::string& key) const;

    const ScenarioValue& m_map;
    std::string m_key;
    bool m_isStructure;
    ErrorRecovery& m_recovery;
    std::vector<std::string> m_meant; //!< the known keys that unknown ones may stand for
};

} // namespace iotledger
} // namespace ns3

#endif /* CONFIGTX_SECTION_H */
