/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_POINT_H
#define SCENARIO_POINT_H

#include "ns3/node-fault.h"
#include "ns3/scenario-tree.h"
#include "ns3/type-id.h"

#include <any>
#include <functional>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <typeindex>
#include <vector>

namespace ns3
{

class ObjectBase;
class ObjectFactory;

namespace iotledger
{

class ErrorList;

/// How much a run has to do, as far as numbers of the scenario tell. @ingroup iot-ledger
struct ScenarioWork
{
    double messages{0};     //!< over MQTT, one for the sender and one for each receiver
    double transactions{0}; //!< and queries of a ledger

    // The columns of work.csv have the meaning of these.
    double queries{0};
    double bytes{0}; //!< [B]
    double servers{0};
    double notifications{0};
    double realKeys{0};
    double frames{0};
    double beacons{0};
    double receptions{0};
    double sleepingReceptions{0};
    bool isOpenEnded{false};
    double roundSeconds{0};      //!< [s] that the rounds of a ledger's workload take at least
    double blocks{0};            //!< that these rounds fill
    double gossipConnections{0}; //!< between peers that exchange alive and state messages
    double gossipMessages{0};    //!< [1/s] alive and state messages that all peers receive
    double gossipTasks{0};       //!< [1/s] of all peers that stand for these, if they are a load

    ScenarioWork& operator+=(const ScenarioWork& more);
};

/// The most messages of a run, sent or delivered: each takes about 10 µs (doc/scale.rst), all of
/// them some hours. @ingroup iot-ledger
inline constexpr double MOST_MESSAGES = 1e9;

/// The most transactions of a run, and requests that lead to some: each takes more than 1 ms
/// (README.md), all of them some hours. @ingroup iot-ledger
inline constexpr double MOST_TRANSACTIONS = 1e7;

/// Whether relations between keys are checked, such as that the device of a fault exists. They need
/// not hold before a sweep sets its keys.
enum class ScenarioRelations
{
    CHECKED,
    IGNORED,
};

/// At most one value of each type. @ingroup iot-ledger
using ValuesByType = std::map<std::type_index, std::any>;

/**
 * @ingroup iot-ledger
 * @brief All that a scenario says but its sweep: its keys, and what its sections make of them.
 *
 * The sections fill it while it is made. Parts of a simulation read it.
 */
class ScenarioPoint : public ScenarioTree
{
  public:
    /// @param cache keeps files that were read, for the other points of a sweep
    /// @param errors gets all errors; a point that has some is good only for its keys, its own
    /// parts and its warnings @throws ScenarioError with all errors, if @p errors is null
    ScenarioPoint(const ScenarioValue& scenario,
                  ScenarioRelations relations,
                  ValuesByType& cache,
                  ErrorList* errors = nullptr);

    /// @return the warnings, without those that an error may have caused.
    std::vector<Diagnostic> GetSureWarnings() const;

    bool Has(const std::string& section) const;
    const ScenarioParts& GetParts() const;
    uint32_t GetSeed() const;
    const std::vector<std::string>& GetNodeNames() const; //!< of all sections that are read

    /// @return one for each node, or before a sweep has set its keys, one for each entry
    const std::vector<NodeFault>& GetNodeFaults() const;

    const ScenarioWork& GetWork() const; //!< @return nothing before a sweep has set its keys

    const std::vector<OwnPartUse>& GetOwnParts() const; //!< that the scenario names

    /// @return the typed settings of a section; empty ones if the scenario has not that section.
    template <typename Settings>
    const Settings& Get() const
    {
        static const Settings none{};
        const auto found = m_settings.find(typeid(Settings));
        return found == m_settings.end() ? none : std::any_cast<const Settings&>(found->second);
    }

    /// Sets those attributes of an object that keys in @p section stand for.
    /// @param object any; attributes of its parents' types count too
    /// @param section dotted name; empty: all keys
    void Configure(ObjectBase& object, const std::string& section) const;

    /// Does the same for all objects that a factory makes from now on.
    void Configure(ObjectFactory& factory, const std::string& section) const;

    /// @return a scenario that means the same, with all defaults, its keys sorted.
    /// @param sweep to print with it, as written; null: none
    ScenarioValue Print(const ScenarioValue* sweep = nullptr) const;

    // For sections, while they read and check.

    /// @return whether a sweep has yet to set keys, so that what is missing may come.
    bool MayBeIncomplete() const;

    template <typename Settings>
    Settings& GetSettings()
    {
        return Emplace<Settings>(m_settings);
    }

    template <typename Files>
    Files& GetCache()
    {
        return Emplace<Files>(m_cache);
    }

    void AddNodes(const std::vector<std::string>& names);
    void AddWork(const ScenarioWork& work);
    void AddOwnPart(OwnPartUse use); //!< that no key with ScenarioKey::OrOwn names

    /// Has every KeyCondition on @p key hold, as something else has the effect that the key would.
    void AssumeConditions(const std::string& key);

    /// @return how long a key lets something go on, as timeLimit ends a run.
    Time GetLength(const std::string& key) const;

    /// Refuses a run that would hardly end, as numbers that may be used alone multiply.
    /// @param key that leads to @p amount @param what the amount is of @throws ScenarioError
    void CheckAmount(const std::string& key,
                     double amount,
                     double most,
                     const std::string& what) const;

    /// Checks that a key names a profile that can be read, or none. @throws ScenarioError
    /// @param kind of profile, with its article @param read throws std::invalid_argument if it
    /// cannot
    void CheckProfile(const std::string& key,
                      const std::string& kind,
                      const std::function<void(const std::string& nameOrPath)>& read) const;

  private:
    using SetAttribute =
        std::function<void(const std::string& attribute, const AttributeValue& value)>;

    template <typename T>
    static T& Emplace(ValuesByType& values)
    {
        return std::any_cast<T&>(values.try_emplace(typeid(T), T{}).first->second);
    }

    /// How far a section was read.
    enum class Reading
    {
        SURE,
        IN_DOUBT, //!< with defaults in place of wrong values
        FAILED,
    };

    using Readings = std::map<std::string, Reading>; //!< by section

    void ReadAndCheck(); //!< as far as the errors allow
    Readings ExpandSections();
    bool ReadSections(Readings& readings); //!< @return whether anything can be checked
    void DoubtNodes(const Readings& readings);
    void CheckSections(const Readings& readings);

    /// Reads or checks a section, if the sections that it depends on allow.
    Reading AttemptSection(const std::string& name,
                           const Readings& readings,
                           const std::function<void()>& step);

    /// Runs an outermost step, and notes whether its warnings are sure.
    Reading AttemptStep(const std::function<void()>& step);

    /// Calls @p set for those attributes of a type that keys of a section stand for.
    void ForEachAttribute(TypeId type, const std::string& section, const SetAttribute& set) const;

    ScenarioParts m_parts;
    ScenarioRelations m_relations;
    ValuesByType& m_cache; //!< is there only while the point is made
    ValuesByType m_settings;
    std::vector<std::string> m_nodes;
    std::vector<NodeFault> m_faults;
    std::vector<OwnPartUse> m_ownParts;
    std::set<std::string> m_assumed;
    ScenarioWork m_work;
    std::vector<bool> m_isWarningSure; //!< by place in GetDiagnostics
};

} // namespace iotledger
} // namespace ns3

#endif // SCENARIO_POINT_H
