/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PROFILE_FILE_H
#define PROFILE_FILE_H

#include "ns3/scenario-value.h"

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct ProfileValue;

/// A kind of profile. Internal.
struct ProfileKind
{
    std::string_view name;   //!< in the column `kind` of result tables
    std::string_view title;  //!< in errors
    std::string_view folder; //!< below a folder of profiles; empty: that folder itself
};

inline constexpr ProfileKind HOST_PROFILES{"host", "crypto profile", ""};
inline constexpr ProfileKind LINK_PROFILES{"link", "link profile", "links"};
inline constexpr ProfileKind BROKER_PROFILES{"broker", "broker profile", "brokers"};
inline constexpr ProfileKind RATE_LIMIT_PROFILES{"rate limit", "rate limit profile", "rate-limits"};
inline constexpr ProfileKind FABRIC_PROFILES{"Fabric", "Fabric cost profile", "fabric"};

/// @return the hint of an error for a key whose profile cannot be read, because of @p cause.
std::string ExplainProfileError(const std::invalid_argument& cause);

/// Where the file of a profile is. Internal.
struct ProfilePlace
{
    std::string kind;      //!< ProfileKind::name
    std::string name;      //!< see NameOf
    std::string path;      //!< absolute
    std::string digest;    //!< hexadecimal SHA-256 of its text in UTF-8
    bool isShipped{false}; //!< it was found by its name, among the shipped profiles

    /// @return what results call a profile: its file without the folder, and without .yaml or .yml.
    static std::string NameOf(const std::string& nameOrPath);

    /// @return the file that ProfileFile reads; nothing if there is none that can be read.
    static std::optional<ProfilePlace> Find(const ProfileKind& kind, const std::string& nameOrPath);
};

/**
 * @brief The YAML file of a profile. Internal.
 *
 * A profile is named by its file, or by a name without a slash that does not end in .yaml. Such a
 * name is looked for first in the folder that the environment variable IOT_LEDGER_PROFILES names,
 * and then in the folder of shipped profiles.
 */
class ProfileFile
{
  public:
    /**
     * Reads the file.
     * @throws std::invalid_argument for an unknown name, listing the known ones, and for a file
     * that cannot be read or is no YAML
     */
    ProfileFile(const ProfileKind& kind, const std::string& nameOrPath);

    const std::string& GetDigest() const; //!< @return hexadecimal SHA-256 of the file

    /// @return the whole file as a map, which has no keys but @p known, `format` and `measured`.
    /// The last says how accurate the profile is; only the analysis reads it (doc/trust.rst).
    ProfileValue GetRoot(std::initializer_list<std::string_view> known) const;

    ProfileValue GetCheckedRoot() const; //!< @return the same, of a file that was accepted before

  private:
    std::string m_kind;
    std::string m_digest;
    ScenarioValue m_root;
};

/**
 * @brief A value in a profile's file, which knows where it stands. Internal.
 *
 * Every function refuses a value that does not fit, by a ScenarioError.
 */
struct ProfileValue
{
    const ScenarioValue& value; //!< in the ProfileFile, which outlives this
    std::string key;            //!< as refusals name it: the keys that lead to the value, with dots
    const ScenarioEntry* entry; //!< of the map that has the value; null: it is in none

    const std::string& GetName() const; //!< @return the last of these keys, of a value in a map

    /// @return whether it stands in a shipped profile, which a user's profile may extend.
    bool IsShipped() const;

    [[noreturn]] void Refuse(const std::string& expected) const;
    [[noreturn]] void RefuseName(const std::string& expected) const; //!< of a value in a map

    /// Refuses all but a map whose keys are among @p known.
    void CheckKeys(std::initializer_list<std::string_view> known) const;

    /// @return the value of @p name in this map; none if the file does not have it.
    std::optional<ProfileValue> Find(const std::string& name) const;
    ProfileValue Get(const std::string& name) const; //!< likewise, but it must be there

    /// @return the values of a map with at least @p least of them.
    /// @param expected how a refusal describes the map
    std::vector<ProfileValue> GetEntries(const std::string& expected, std::size_t least = 0) const;

    /// @return the items of a list of @p count. @param expected how a refusal describes the list
    std::vector<ProfileValue> GetItems(const std::string& expected, std::size_t count) const;

    std::string GetText() const;
    double GetNumber(double most) const;      //!< @return a number from 0 to @p most
    std::vector<double> GetAscending() const; //!< @return the numbers of a list that never falls
    double GetTime() const;                   //!< @return [ns] a number with its unit
    double GetTimePerByte() const; //!< @return [ns] likewise, of one byte

  private:
    std::string Join(const std::string& name) const; //!< @return the key of a value in this map
};

} // namespace iotledger
} // namespace ns3

#endif /* PROFILE_FILE_H */
