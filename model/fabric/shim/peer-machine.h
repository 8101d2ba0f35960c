/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PEER_MACHINE_H
#define PEER_MACHINE_H

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The machine that a chaincode process believes it runs on. Internal.
 *
 * Real peers share no clock, time zone or host name, so a contract that uses one of them gets
 * different results. All runtimes take the time zone from TZ. The clock and the host name are
 * replaced inside the runtime, by code that ChaincodeBuilder adds.
 *
 * Left out: the clock and the host name of Java, and of executables that the user has built.
 */
struct PeerMachine
{
    std::string hostName;
    uint32_t zone{0};      //!< an even and an odd one never have the same date
    int64_t clockAhead{0}; //!< [ms] never negative, so that no certificate is too young

    std::map<std::string, std::string> GetEnvironment() const; //!< variables of the process

    /// A CommonJS module for Node.js to load first. It replaces Date and os.hostname.
    static const char* const NODE_PRELOAD;

    /**
     * Writes the files with which `go build -overlay` replaces time.Now and os.Hostname.
     *
     * @param goRoot as `go env GOROOT` prints it @param folder gets the files
     * @return the value for -overlay; empty if Go's sources lack one of these functions
     */
    static std::string WriteGoOverlay(const std::filesystem::path& goRoot,
                                      const std::filesystem::path& folder);
};

} // namespace iotledger
} // namespace ns3

#endif /* PEER_MACHINE_H */
