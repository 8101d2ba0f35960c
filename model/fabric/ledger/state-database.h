/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STATE_DATABASE_H
#define STATE_DATABASE_H

#include "ns3/state-version.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class StateUpdates;

/**
 * @ingroup iot-ledger
 * @brief The world state of one channel: the last value of each key, by namespace and in the order
 * of the keys' bytes.
 *
 * A namespace is a chaincode's name, or `_lifecycle` for the definitions of chaincodes. No two
 * namespaces share keys.
 *
 * Single keys are found by hash. New keys are sorted only when a range of their namespace is asked
 * for, or a key of it is deleted.
 *
 * Source: Hyperledger Fabric v2.4.3, core/ledger/kvledger/txmgmt/statedb (stateleveldb).
 */
class StateDatabase
{
  public:
    using Entry = std::pair<const std::string, VersionedValue>;
    using Ordered = std::map<std::string_view, const Entry*>;

    /// A half-open stretch of one namespace's entries; valid until the next Apply.
    struct Range
    {
        Ordered::const_iterator begin;
        Ordered::const_iterator end;
    };

    /// Adds the behavior of another database than LevelDB.
    class Observer
    {
      public:
        virtual ~Observer() = default;

        /// @param stored null if the key has no value @return what Find returns
        virtual const VersionedValue* HandleRead(const std::string& name,
                                                 const std::string& key,
                                                 const VersionedValue* stored) = 0;

        /// @param value is about to be stored, and may be rewritten; none: the key is deleted
        virtual void HandleWrite(const std::string& name,
                                 const std::string& key,
                                 std::optional<std::string>& value) = 0;
    };

    StateDatabase() = default;
    StateDatabase(StateDatabase&&) = default;
    StateDatabase& operator=(StateDatabase&&) = default;
    StateDatabase(const StateDatabase&) = delete; // m_ordered points into m_values
    StateDatabase& operator=(const StateDatabase&) = delete;

    /// @return the value of a key; null if it has none. The pointer is valid until the next Apply.
    const VersionedValue* Find(const std::string& name, const std::string& key) const;

    /// The same as Find, without the observer.
    const VersionedValue* FindStored(const std::string& name, const std::string& key) const;

    void SetObserver(std::shared_ptr<Observer> observer);
    Observer* GetObserver() const; //!< @return null if there is none

    /// @return the entries of namespace @p name from @p start up to, but not including, @p end. An
    /// empty @p end stands for no end.
    Range FindRange(const std::string& name, std::string_view start, std::string_view end) const;

    /// @return the endorsement policy of a key, an encoded SignaturePolicyEnvelope; null if it has
    /// none. A key keeps its policy until it gets another one or is deleted.
    const std::string* FindPolicy(const std::string& name, const std::string& key) const;
    bool HasPolicies() const; //!< whether any key has one

    std::vector<std::string> ListNamespaces() const; //!< in the order of their bytes

    /// Applies the changes of a block's transactions.
    void Apply(StateUpdates updates);

    uint64_t GetSize() const;  //!< number of keys
    uint64_t GetBytes() const; //!< [B] of keys, values, versions and policies

  private:
    class Namespace
    {
      public:
        const VersionedValue* Find(const std::string& key) const;
        const Ordered& GetOrdered() const;

        /// @return the value of @p key, which is added if it is new
        VersionedValue& Take(const std::string& key);
        void Remove(const std::string& key);

      private:
        std::unordered_map<std::string, VersionedValue> m_values;
        mutable Ordered m_ordered;                     //!< without those in m_unordered
        mutable std::vector<const Entry*> m_unordered; //!< keys that are new since the last range
    };

    /// @param policy empty: the key has none
    void SetPolicy(const std::string& name, const std::string& key, std::string policy);

    std::shared_ptr<Observer> m_observer;
    std::map<std::string, Namespace> m_namespaces;
    /// By namespace and key. They are apart from the values, so that other keys take no room.
    std::map<std::pair<std::string, std::string>, std::string> m_policies;
    uint64_t m_size{0};
    uint64_t m_bytes{0}; //!< [B] of keys, values and policies
};

} // namespace iotledger
} // namespace ns3

#endif /* STATE_DATABASE_H */
