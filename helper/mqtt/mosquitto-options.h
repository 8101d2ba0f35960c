/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MOSQUITTO_OPTIONS_H
#define MOSQUITTO_OPTIONS_H

#include "ns3/mosquitto-import.h"

#include <cstdint>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief What an option of mosquitto.conf applies to, and which values it takes.
 *
 * Source: src/conf.c of mosquitto 1.6.15, 2.0.11, 2.0.22 and 2.1.2. A value is valid if any of
 * them takes it.
 */
struct MosquittoSyntax
{
    enum class Scope
    {
        BROKER,
        LISTENER, //!< the last one before it in its file, or else the default listener
        SECURITY, //!< that listener with per_listener_settings, and otherwise the broker
        BRIDGE,   //!< the last connection before it
    };

    enum class Form
    {
        FLAG,
        NUMBER,
        CHOICE,
        TEXT,     //!< the rest of the line, which may be given only once
        NAME,     //!< a TEXT that the simulation uses
        WORDS,    //!< which the option's reader checks
        OBSOLETE, //!< anything, or nothing
    };

    Scope scope;
    Form form;
    const char* names;          //!< of the options, separated by spaces
    const char* choices{""};    //!< likewise
    int64_t minimum{INT32_MIN}; //!< of a NUMBER
    int64_t maximum{INT32_MAX};

    /// @return the syntax of an option, whose name it changes from a synonym to the main one.
    /// @throws ScenarioError if mosquitto has no such option
    static const MosquittoSyntax& Identify(MosquittoOption& option);

    /// @return whether mosquitto 2.1 has an option, or its value, and 2.0 has not.
    static bool NeedsRelease21(const MosquittoOption& option);

    /// Warns of a value that mosquitto reads in another way than people do.
    /// @return false if mosquitto skips the line @throws ScenarioError if it refuses the value
    bool Check(const MosquittoOption& option, MosquittoImport& import) const;
};

/// @return ReadMosquittoNumber of a word of @p option, with a warning if the word says more.
int64_t CheckMosquittoNumber(const std::string& word,
                             const MosquittoOption& option,
                             MosquittoImport& import);

} // namespace iotledger
} // namespace ns3

#endif // MOSQUITTO_OPTIONS_H
