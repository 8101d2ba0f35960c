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
 * Reads the lines of mosquitto's configuration, password and ACL files.
 *
 * Source: mosquitto.conf(5) and src/conf.c, src/security_default.c of mosquitto 2.0.11. Unlike
 * mosquitto, it accepts tabs, capitals in names, UTF-16 and a byte order mark.
 */

/// A line of a configuration or ACL file. Until its name is known to be an option's, any part of
/// it may be a password.
struct MosquittoOption
{
    std::string name;  //!< its first word, in lower case
    std::string value; //!< the rest, without the spaces around it
    ScenarioLocation location;

    /// @return the words of the value, up to a remark. @param kept words that cannot begin one
    std::vector<std::string> GetWords(std::size_t kept = 0) const;

    std::string GetWord() const; //!< @return the first word of the value; empty if it has none
    std::string GetText() const; //!< @return the value without a remark such as ` # hall 1`
    bool GetFlag() const;        //!< @return whether the first word is true or 1
    int64_t GetNumber() const;   //!< @return ReadMosquittoNumber of the value

    /// @throws ScenarioError that quotes the value only if it is a number or a duration
    [[noreturn]] void Refuse(const std::string& expected) const;

    /// @throws ScenarioError that quotes nothing of the line. @param key that names the file
    [[noreturn]] void RefuseLine(const std::string& key, const std::string& expected) const;

    /// @return the file or folder that it names; nothing if there is none. A file of a container,
    /// such as /mosquitto/config/acl, is also looked for in and beside @p folder.
    std::optional<std::string> FindFile(const std::string& folder) const;
};

/// A configuration or ACL file.
struct MosquittoFile
{
    std::vector<MosquittoOption> options;       //!< the lines that are neither empty nor comments
    std::optional<ScenarioLocation> misspelled; //!< the first line that only we can read

    /// @param location and @param key that name it, for errors @throws ScenarioError
    static MosquittoFile Read(const std::string& path,
                              const ScenarioLocation& location,
                              const std::string& key);
};

/// A password_file without its passwords.
struct MosquittoUsers
{
    std::vector<std::string> names;        //!< each once
    std::vector<ScenarioLocation> skipped; //!< lines that are not a name, a colon and a hash

    /// @param option that names it @throws ScenarioError
    static MosquittoUsers Read(const std::string& path, const MosquittoOption& option);
};

/// @return what atoi returns on 64-bit Linux: the leading digits, wrapped to 32 bits, or else 0.
int64_t ReadMosquittoNumber(const std::string& text);

/// @return a word with its ASCII letters in lower case.
std::string LowerMosquittoWord(std::string word);

/// @return the paths of the files of an include_dir, in the order in which mosquitto reads them.
std::vector<std::string> ListMosquittoIncludes(const std::string& folder);

} // namespace iotledger
} // namespace ns3

#endif // MOSQUITTO_FILE_H
