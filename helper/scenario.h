/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_H
#define SCENARIO_H

#include "ns3/data-rate.h"
#include "ns3/nstime.h"
#include "ns3/scenario-error.h"
#include "ns3/scenario-sweep.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{

class ObjectBase;
class ObjectFactory;

namespace iotledger
{

class ScenarioPoint;
struct KnownPasswords;

/**
 * @ingroup iot-ledger
 * @brief A value that replaces what a scenario has for a key, or for a whole section.
 *
 * The key may be abbreviated (`create.tps`), and may select entries of a list
 * (`traffic.publishers[1].payload`, `workload.rounds[create].txNumber`, `network.links[].rate`) or
 * all groups (`devices.*.count`). A key set so is no longer swept: the user has fixed it.
 * `sweep.KEY` sets the values of one axis.
 */
struct ScenarioOverride
{
    std::string key;
    std::optional<std::string> yaml; //!< an override without a value is refused
    std::string source{"--set"};     //!< what errors name in place of a file
    bool isDefault{false};           //!< it applies only if the full key is not written by then

    /// @param setting KEY=VALUE; any other text is refused when the override is applied
    static ScenarioOverride Parse(const std::string& setting, const std::string& source = "--set");
};

using ScenarioOverrides = std::vector<ScenarioOverride>; //!< in the order in which they apply

/**
 * @ingroup iot-ledger
 * @brief A scenario: what is simulated, read from a YAML file, checked, with defaults filled in.
 *
 * A key stands for an attribute of a model (ScenarioSchema lists which) or for a structure of its
 * own. A ScenarioError refuses whatever is wrong and says where it is, so that no value can make an
 * attribute abort later. A scenario with a sweep stands for many: AtPoint returns one of them.
 *
 *     Scenario scenario = Scenario::Load("scenarios/quickstart.yaml");
 *     scenario.Set("network.link.delay", "20ms");
 *     const Scenario point = scenario.AtPoint({{"keyVerification.devices", "10"}});
 *     RunScenario(point, 1, "results"); // run number 1, into an existing folder
 */
class Scenario
{
  public:
    /// Reads a file and what it includes, applies all overrides, and then validates the result.
    /// @throws ScenarioError with the errors of the file and of the overrides
    static Scenario Load(const std::string& path, const ScenarioOverrides& overrides = {});

    /// Does the same, with the keys of the text @p yaml where the file does not set them.
    /// @param source name of that text in errors @throws ScenarioError
    static Scenario LoadWith(const std::string& path,
                             const std::string& yaml,
                             const std::string& source,
                             const ScenarioOverrides& overrides = {});

    /// Reads a text, and what it includes. @param source name of the text in errors @throws
    /// ScenarioError
    static Scenario Parse(const std::string& yaml, const std::string& source = "text", const ScenarioOverrides& overrides = {});

    /// Checks a scenario that ReadScenarioFile has read, and that may have been edited since.
    /// @throws ScenarioError
    static Scenario FromWritten(ScenarioValue written, const ScenarioOverrides& overrides = {});

    /// Applies one ScenarioOverride.
    /// @throws ScenarioError if the scenario would be wrong; it then stays as it was.
    void Set(const std::string& key, const std::string& yaml, const std::string& source = "--set");

    /// Does the same with several. The scenario is validated once, after the last.
    void SetAll(const ScenarioOverrides& overrides);

    /// @return the full key, without list entries, of each override in the last call that has
    /// made or changed this scenario.
    const std::vector<std::string>& GetOverriddenKeys() const;

    /// @param values YAML texts by key; any key may be set, swept or not
    /// @return this scenario with @p values in place, without its sweep
    /// @throws ScenarioError if it would be wrong
    Scenario AtPoint(const std::map<std::string, std::string>& values) const;

    /**
     * @return the scenario with all defaults filled in, as YAML that Parse reads. Scenarios of the
     * same meaning have the same text: after `format`, keys are sorted, except for the sweep's
     * axes, whose order counts. A sweep leaves out the defaults that depend on a swept key, so that
     * the text has the same points. To find these, the first call resolves every point. Of a
     * password, it has only the length and a salted hash, as have GetAxes and all results.
     */
    std::string ToYaml() const;

    /// @return the dotted keys that were written, whatever their values; those of a list's entries
    /// stand without their place in it.
    std::set<std::string> GetWrittenKeys() const;

    /// @return whether it has this section, such as keyVerification, traffic, mqtt or fabric.
    bool Has(const std::string& part) const;

    std::string GetName() const;
    uint32_t GetSeed() const;

    /// @return the value of a key that has a single one, in canonical form; of a swept key, the
    /// value without the sweep. The following methods return it as a number or the like, and throw
    /// std::logic_error if the key has another type.
    const std::string& GetText(const std::string& key) const;
    uint64_t GetCount(const std::string& key) const;
    double GetNumber(const std::string& key) const;
    uint64_t GetSize(const std::string& key) const; //!< [B]
    Time GetTime(const std::string& key) const;
    DataRate GetRate(const std::string& key) const;

    /// @return the warnings, such as of keys that do not have the effect that they seem to have.
    const std::vector<Diagnostic>& GetDiagnostics() const;

    const std::vector<std::string>& GetWarnings() const; //!< @return a line for each of them

    /**
     * @return the errors that refuse a run: the costs, hosts, links, brokers and transports that no
     * node takes at any point, and the faults that are due after the end. They are not thrown when
     * the scenario is made, because a key that is set later may resolve them.
     *
     * Only values of the user's own file and of overrides count, and not those of included,
     * imported or stored files. A value of the file that only an override leaves unused does not
     * count either, unless it is a fault and the file is not a shipped one.
     */
    std::vector<Diagnostic> FindUnhonored() const;

    void RefuseUnhonored() const; //!< @throws ScenarioError with the errors of FindUnhonored

    /// @return whether a location is in the user's own file, or in an override.
    bool IsUsersOwn(const ScenarioLocation& location) const;

    const std::vector<SweepAxis>& GetAxes() const;
    uint32_t GetRepetitions() const;

    /// Checks that the simulated clients could log in to a real broker: a result's scenario has
    /// only the hashes of their passwords. Call it without a sweep. @throws ScenarioError
    void RequirePasswords() const;

    /**
     * Sets those attributes of an object that keys of this section, or sections below it, stand
     * for.
     * @param object any; attributes of its parents' types count too
     * @param section dotted name; empty: all keys
     */
    void Configure(ObjectBase& object, const std::string& section) const;

    /// Does the same for all objects that a factory makes from now on.
    void Configure(ObjectFactory& factory, const std::string& section) const;

    const ScenarioPoint& GetPoint()
        const; //!< @return all but the sweep, as the parts of a run read it

  private:
    /// @param known the passwords that @p written has in their hidden form
    Scenario(ScenarioValue written, KnownPasswords known);

    struct Reading;

    /// Does what FromWritten does, for a scenario that has just been read.
    static Scenario FromRead(ScenarioValue written,
                             Reading reading,
                             const ScenarioOverrides& overrides);

    /// Applies overrides and validates, without regard to who has written a value.
    static Scenario Validate(ScenarioValue written, const ScenarioOverrides& overrides);

    /// Takes the values of some overrides for the user's own.
    /// @throws ScenarioError if one of the user's own values has two readings
    void Adopt(const ScenarioOverrides& overrides);

    void SetFileWarnings(std::vector<Diagnostic> warnings);

    ScenarioValue m_written; //!< as it was written, includes merged
    std::shared_ptr<const ScenarioPoint> m_point;
    ScenarioSweep m_sweep;
    std::vector<std::string> m_overridden;
    std::vector<Diagnostic> m_diagnostics;
    std::vector<std::string> m_warnings; //!< their lines
    std::vector<Diagnostic> m_fileWarnings;  //!< of the file as it was read; overrides keep them
    std::vector<Diagnostic> m_unhonored;     //!< whoever has written them
    std::set<std::string> m_ownSources;      //!< the user's file, and the sources of overrides
    std::shared_ptr<const ScenarioValue> m_file; //!< before the first override; null: there is none
    mutable std::string m_sweepYaml;         //!< what ToYaml has returned for a sweep
};

} // namespace iotledger
} // namespace ns3

#endif /* SCENARIO_H */
