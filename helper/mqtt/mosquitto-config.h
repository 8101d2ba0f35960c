/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MOSQUITTO_CONFIG_H
#define MOSQUITTO_CONFIG_H

#include "ns3/mosquitto-import.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The options of the broker, of a listener or of a bridge. @ingroup iot-ledger
struct MosquittoSection
{
    std::vector<MosquittoOption> options;

    /// @return the last option of this name; null if there is none.
    const MosquittoOption* Find(const std::string& name) const;

    const MosquittoOption* FindTrue(const std::string& name) const; //!< null also if it is false
    const MosquittoOption* FindPositive(const std::string& name) const; //!< null also if it is not

    /// @return the first word of that option's value; empty if there is none.
    std::string FindWord(const std::string& name) const;
};

/**
 * @ingroup iot-ledger
 * @brief The checked options of a mosquitto.conf and its include_dir, by what they apply to.
 *
 * Source: mosquitto 2.0.11, src/conf.c.
 */
struct MosquittoConfig
{
    MosquittoSection broker;
    MosquittoSection listener; //!< the one that the simulated clients use
    MosquittoSection security; //!< authentication and authorization at that listener
    std::vector<MosquittoSection> bridges;
    bool isLocalOnly{true}; //!< there is no option listener, port or bind_address

    static MosquittoConfig Read(MosquittoImport& import); //!< @throws ScenarioError

    bool HasCertificate() const; //!< @return whether the listener has TLS with a certificate
};

/// Reports the options of a TLS listener or bridge that `network.tls` does not follow.
/// @param prefix of the options' names @ingroup iot-ledger
void LeaveOutTlsChoices(const MosquittoSection& section,
                        const std::string& prefix,
                        MosquittoImport& import);

} // namespace iotledger
} // namespace ns3

#endif // MOSQUITTO_CONFIG_H
