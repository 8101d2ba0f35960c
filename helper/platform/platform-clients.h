/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PLATFORM_CLIENTS_H
#define PLATFORM_CLIENTS_H

#include "ns3/ledger-nodes.h"
#include "ns3/platform-sdk.h"
#include "ns3/platform-section.h"
#include "ns3/service-application.h"
#include "ns3/shared-network.h"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The SDKs by which the platform's programs call the ledger, and the applications, which it
 * tells whom they can ask.
 *
 * Programs are made before their nodes have identities; Connect gives them these. All that they
 * submit is in transactions.csv, as the round `platform`.
 */
class PlatformClients
{
  public:
    static constexpr const char* ROUND = "platform"; //!< what transactions.csv calls all of it

    /// Who asks for which service.
    struct ServiceDemand
    {
        std::string node; //!< that the asking program runs on
        std::string service;
        std::string organization; //!< that the program speaks as a member of
        std::size_t number;       //!< each begins with another device
    };

    /// A device that offers services.
    struct Provider
    {
        std::string node;                       //!< that its program runs on
        std::size_t firstClient;                //!< number there of the first that it speaks by
        std::vector<std::string> organizations; //!< that it has an identity of: a client for each
        std::vector<std::string> services;
    };

    /// @param network and @param ledger outlive this
    PlatformClients(SharedNetwork& network, LedgerPart& ledger);

    /// @return what the device serves by: an SDK for each of its identities on each channel that
    /// the identity's organisation is a member of.
    std::vector<Ptr<PlatformSdk>> AddProvider(const Provider& provider);

    /// Makes an application that asks the devices added so far, on the first channel of its
    /// organisation on which there is one with the service.
    /// @param client number of the client on the node by which the application speaks
    Ptr<ServiceApplication> MakeApplication(const ServiceDemand& demand, std::size_t client);

    /// Connects the SDKs to their clients. Call it once the nodes have their identities.
    void Connect();

    void StartApplications(); //!< adds them to their nodes

    /// Makes, connects and starts one more, after the others. @return null if MakeApplication would
    /// find no device
    Ptr<ServiceApplication> StartApplication(const ServiceDemand& demand);

    /// @param node that submitted it @param operation as transactions.csv shows it
    /// @return its id in that table
    uint64_t HandleEnded(const std::string& node,
                         const std::string& operation,
                         const TransactionResult& result);

    /// Hears of each transaction of an SDK that has ended.
    using Listener = std::function<void(const std::string& node,
                                        const std::string& function,
                                        uint64_t id,
                                        const TransactionResult& result)>;
    void SetListener(Listener listener);

    void GiveUp(); //!< ends what the applications asked for
    void Finish(); //!< ends the transactions under way
    void Dispose();

  private:
    /// An SDK and the client that it calls the ledger by.
    struct Connection
    {
        Ptr<PlatformSdk> sdk;
        std::string node;
        std::size_t client; //!< its number on that node
        std::string channel;
    };

    /// What a device serves by on one channel in the name of one organisation.
    struct Membership
    {
        std::string organization;
        std::string channel;
        Ptr<PlatformSdk> sdk;
    };

    /// The services of a device, and what it serves by.
    struct OfferingDevice
    {
        std::vector<std::string> services;
        std::vector<Membership> memberships;
    };

    /// An application, and the devices that it can ask.
    struct ApplicationClient
    {
        std::string node;
        Ptr<ServiceApplication> program;
        std::string service;
        std::vector<Ptr<PlatformSdk>> providers; //!< the first is asked first
    };

    Ptr<PlatformSdk> MakeSdk(const std::string& node,
                             std::size_t client,
                             const std::string& channel);
    std::vector<Ptr<PlatformSdk>> FindProviders(const ServiceDemand& demand,
                                                const std::string& channel) const;

    SharedNetwork& m_network;
    LedgerPart& m_ledger;
    LedgerNodes m_nodes;
    std::vector<Connection> m_connections;
    std::vector<OfferingDevice> m_devices; //!< one for each device
    std::vector<ApplicationClient> m_applications;
    std::size_t m_connected{0}; //!< how many of m_connections are
    std::size_t m_started{0};   //!< how many of m_applications are
    uint64_t m_transactions{0}; //!< ended so far
    Listener m_listener;        //!< may be null
};

} // namespace iotledger
} // namespace ns3

#endif /* PLATFORM_CLIENTS_H */
