/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PLATFORM_SECTION_H
#define PLATFORM_SECTION_H

#include "ns3/node-group.h"
#include "ns3/nstime.h"
#include "ns3/organization-spec.h"
#include "ns3/workload-operations.h"

#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Devices that offer the same services. @ingroup iot-ledger
struct ProviderGroup : NodeGroup
{
    std::vector<std::string> services;      //!< names
    std::vector<std::string> organizations; //!< that each has an identity of; empty: one, in turn
    std::string asks;                       //!< a service that they ask in turn; empty: none
    bool usesGateway{true};                 //!< if there is one
    Time leavesAfter;                       //!< see the key leavesAfter; zero: it stays
};

/// Applications that ask for the same service. @ingroup iot-ledger
struct ApplicationGroup : NodeGroup
{
    std::string service;
    std::string organization; //!< whose identity each has; empty: one, in turn
    bool usesGateway{true};   //!< if there is one

    bool UsesStore() const; //!< @return whether the data of requests travels beside the ledger
};

/// What gateways do with messages of devices that know nothing of the platform. @ingroup iot-ledger
struct TopicRule
{
    std::string topic;     //!< filter
    std::string service;   //!< that gets each message; empty: there is an operation
    std::string operation; //!< of `workload.operations`; empty: a service, or the default one
    OperationSpec call{};  //!< of that operation, once the scenario is checked

    /// @return whether `call` is made once for each batch, and not for each message.
    bool IsBatched() const;

    /// @return whether the messages are data by MTP or SSCP, which a gateway takes as one of the
    /// devices that it is sent to.
    bool IsSecured() const;
};

/// Who offers which service and who asks for it, as `platform:` says. @ingroup iot-ledger
struct PlatformSettings
{
    std::vector<ProviderGroup> providers;
    std::vector<ApplicationGroup> applications;
    std::vector<TopicRule> topics;

    bool OnlyForwards() const; //!< @return whether there are rules, and no providers

    /// @return provider1 …, application1 …, gateway1 …
    std::vector<std::string> GetNodeNames(uint64_t gateways) const;

    /// @return the names of the providers that run an auxiliary storage, such as streaming.
    std::vector<std::string> GetProviders(const std::string& storage) const;

    /// @return the auxiliary storage that @p service gives access to, or none.
    std::string GetStorage(const std::string& service) const;
};

/// A service that devices offer. @ingroup iot-ledger
struct ServiceOffer
{
    std::string storage;            //!< auxiliary storage that it gives access to, or none
    bool isBehindGateway{false};    //!< whether gateways, if there are any, speak for a provider
    std::vector<std::string> asked; //!< services that its providers ask in turn
};

/// @return the services that there are, by name.
std::map<std::string, ServiceOffer> ListOffers(const std::vector<ProviderGroup>& providers);

/// Reads the providers, applications and rules of `platform:`, each by itself.
/// @param organizations which there are @throws ScenarioError
PlatformSettings ReadPlatform(const ScenarioFields& scenario,
                              const std::vector<OrganizationSpec>& organizations);

} // namespace iotledger
} // namespace ns3

#endif // PLATFORM_SECTION_H
