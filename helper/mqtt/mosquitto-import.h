/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MOSQUITTO_IMPORT_H
#define MOSQUITTO_IMPORT_H

#include "ns3/diagnostic-code.h"
#include "ns3/mosquitto-file.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// An option whose value becomes that of one key. @ingroup iot-ledger
struct MosquittoMapping
{
    const char* option;
    const char* key;
    const char* omitted{nullptr}; //!< mosquitto's default; null: it is also that of the key
};

/**
 * @ingroup iot-ledger
 * @brief Collects the keys, warnings and errors that a mosquitto.conf adds to a scenario.
 */
class MosquittoImport
{
  public:
    /// The longest time that a key takes [s]. No run lasts longer.
    static constexpr int64_t LONGEST_TIME = int64_t{10'000} * 3600;

    /// @param scenario as written @param file its `mqtt.config`
    MosquittoImport(const ScenarioValue& scenario, const ScenarioValue& file);

    /// @return `mqtt.config` as an option, whose value is the path. It is the source of defaults.
    const MosquittoOption& GetOrigin() const;

    /// @return whether the scenario itself has a value for a key.
    bool IsWritten(const std::string& key) const;

    /// @return the scenario's own value of a scalar key in canonical form; empty if it has none.
    std::string FindWritten(const std::string& key) const;

    bool IsBefore(const std::string& release) const; //!< @return whether `mqtt.mosquitto` is
    bool HasFaults() const;                          //!< at any point of a sweep

    /// @return whether programs, whose topics and options the scenario does not show, are clients.
    bool HasProgramClients() const;

    /// @return whether a client may use a topic that begins with @p prefix, such as $SYS.
    bool MayUseTopics(const std::string& prefix) const;

    /// @return the path that an option names. If there is no such file, the option is not
    /// simulated, with @p consequence.
    std::optional<std::string> FindFile(const MosquittoOption& option,
                                        const std::string& consequence);

    /// @return the value of an option in the form of @p key. Numbers are bytes or seconds.
    static std::string Convert(const MosquittoOption& option, const std::string& key);

    static ScenarioValue MakeText(const std::string& text, const MosquittoOption& source);
    static ScenarioValue MakeList(std::vector<ScenarioValue> items, const MosquittoOption& source);
    static ScenarioValue MakeMap(const std::map<std::string, std::string>& texts,
                                 const MosquittoOption& source);

    void Put(const std::string& key, ScenarioValue value);
    void Put(const std::string& key, const std::string& text, const MosquittoOption& source);
    void Put(const MosquittoMapping& mapping, const MosquittoOption* option); //!< null: omitted

    /// Warns of a line. A warning that repeats an earlier one is only counted.
    void Warn(const MosquittoOption& option,
              const std::string& reason,
              const std::string& hint = "",
              DiagnosticCode code = DiagnosticCode::SURPRISING_VALUE);

    /// Warns of a line that mosquitto refuses, although its meaning is clear.
    void WarnOfStart(const MosquittoOption& option, const std::string& reason);

    /// @return the options of the configuration or ACL file at @p path, which @p source names.
    std::vector<MosquittoOption> ReadFile(const std::string& path, const MosquittoOption& source);

    /// Notes an error for an option that is not simulated, unless `mqtt.notSimulated` waives it.
    /// @param option null: nothing happens @param label in that list; by default the option's name
    void LeaveOut(const MosquittoOption* option,
                  const std::string& what,
                  const std::string& label = "");

    const ScenarioValue& GetKeys() const;
    const std::vector<Diagnostic>& GetWarnings() const;
    const std::vector<Diagnostic>& GetRefusals() const; //!< @return those of LeaveOut

  private:
    const ScenarioValue& m_scenario;
    MosquittoOption m_origin;
    ScenarioValue m_keys;
    std::vector<Diagnostic> m_warnings;
    std::vector<Diagnostic> m_refusals;
};

} // namespace iotledger
} // namespace ns3

#endif // MOSQUITTO_IMPORT_H
