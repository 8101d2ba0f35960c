/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MOSQUITTO_FILE_H
#define MOSQUITTO_FILE_H

#include "ns3/scenario-value.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * Reads mosquitto's configuration, password and ACL files. Errors quote no password.
 *
 * Source: mosquitto.conf(5) and src/conf.c, src/security_default.c of mosquitto 2.0.11. Unlike
 * mosquitto, it accepts indentation, tabs, capitals in names and a byte order mark.
 */

/// A line of a configuration or ACL file that is neither empty nor a comment. Its methods throw
/// ScenarioError.
struct MosquittoOption
{
    std::string name;  //!< its first word, in lower case
    std::string value; //!< the rest, without the spaces around it
    ScenarioLocation location;

    /// @return the words of the value, up to a comment. @param kept words that cannot begin one
    std::vector<std::string> GetWords(std::size_t kept = 0) const;

    std::string GetText() const; //!< @return the value up to a comment, which is not empty
    bool GetFlag() const;
    int64_t GetNumber() const;

    [[noreturn]] void Refuse(const std::string& expected) const;

    /// @return the file or folder that it names; nothing if there is none. A file of a container,
    /// such as /mosquitto/config/acl, is also looked for in and beside @p folder.
    std::optional<std::string> FindFile(const std::string& folder) const;
};

/// @return the options of a file. @param location and @param key that name it, for errors
std::vector<MosquittoOption> ReadMosquittoOptions(const std::string& path,
                                                  const ScenarioLocation& location,
                                                  const std::string& key);

/// @return the paths of the files of an include_dir, in the order in which mosquitto reads them.
std::vector<std::string> ListMosquittoIncludes(const std::string& folder);

/// @return the user names in a password_file, each once. @param option that names it
std::vector<std::string> ReadMosquittoUsers(const std::string& path, const MosquittoOption& option);

} // namespace iotledger
} // namespace ns3

#endif // MOSQUITTO_FILE_H
