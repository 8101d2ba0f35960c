/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PLATFORM_GATEWAYS_H
#define PLATFORM_GATEWAYS_H

#include "ns3/ledger-nodes.h"
#include "ns3/mqtt-network.h"
#include "ns3/platform-clients.h"
#include "ns3/platform-gateway.h"
#include "ns3/request-recorder.h"
#include "ns3/secured-endpoints.h"
#include "ns3/shared-network.h"
#include "ns3/topic-forwarding.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A node of the platform, and where the programs run that speak to the ledger for it.
/// @ingroup iot-ledger
struct PlatformMember
{
    std::string name;
    std::vector<std::string> organizations; //!< whose identities it has
    std::string host;                       //!< name of its own node or its gateway's
    std::size_t firstClient{0};             //!< number of its first client on that node
    MqttNetwork::Environment environment{}; //!< of a node behind a gateway
    Ptr<GatewayLink> link{};                //!< likewise; null: it speaks to the ledger itself
};

/**
 * @ingroup iot-ledger
 * @brief The gateways of `platform.gateways:`, which speak to the ledger for the members behind
 * them and for devices that know nothing of the platform.
 *
 * It follows each call from the member by the broker to the gateway and back.
 */
class PlatformGateways
{
  public:
    /// Makes gateway1 …, as many as the scenario says, without their nodes.
    /// @param network @param ledger @param clients and @param recorder outlive this
    /// @param mqtt has the broker that gateways speak by; null without any
    /// @param members by which they speak MTP or SSCP, if the scenario says so; else unused
    /// @param forwarding outlives this @param answered called when a call has ended
    PlatformGateways(SharedNetwork& network,
                     LedgerPart& ledger,
                     std::shared_ptr<MqttNetwork> mqtt,
                     SecuredEndpoints* members,
                     PlatformClients& clients,
                     RequestRecorder& recorder,
                     TopicForwarding& forwarding,
                     std::function<void()> answered);

    std::vector<std::string> GetNames() const;

    /// Makes a node that has its identities at the gateway that its description names.
    PlatformMember AddMember(const std::string& name);

    /// Adds the gateways' own nodes. Call it once they have their members.
    void AddNodes();

    int64_t Install(int64_t stream); //!< @return how many random streams it took.

    /// Has the gateways take the messages that `platform.gateways.topics` names, and connects them.
    /// @return how many random streams it took.
    int64_t InstallTopics(int64_t stream);

    /// Connects a member to the broker. @return how many random streams it took.
    int64_t InstallLink(const PlatformMember& member, int64_t stream);

    void AddService(const PlatformMember& member,
                    const std::string& service,
                    Ptr<ServiceProvider> provider);

    /// @return the program by which the gateway asks for the member. Where a gateway makes one
    /// request of several calls, its members have one together, with the gateway's identity.
    Ptr<ServiceApplication> AddApplication(const PlatformMember& member,
                                           const ApplicationGroup& group,
                                           std::size_t number);

    void Open();  //!< lets the gateways call the ledger
    void Close(); //!< has them stop calling it

    /// Has a member ask for a service, by the program that AddApplication gave it.
    void Call(const PlatformMember& member, const ServiceApplication& program, GatewayCall call);

    uint64_t CountPending() const; //!< @return calls that have not been answered
    void Finish();                 //!< gives them up
    void Dispose();

  private:
    struct Gateway
    {
        std::string name;
        std::vector<FabricNetwork::User> users; //!< first itself
        Ptr<PlatformGateway> program;
        Ptr<GatewayLink> link;
        MqttNetwork::Environment environment{};
        std::map<std::string, Ptr<ServiceApplication>> batching{}; //!< by service, its own
    };

    /// A call that a gateway has taken.
    struct Forwarded
    {
        GatewayTrip trip;
        ServiceCall call; //!< as it ended at the gateway; without an outcome: it has not
    };

    bool IsGateway(const std::string& node) const;
    uint32_t ShareCalls(const Gateway& gateway) const; //!< @return its calls under way; 0: any
    void Carry(const std::string& name, Ptr<GatewayLink> link);
    void HandleReceived(const std::string& client, const MqttPublish& publish, uint32_t, Time);
    void NoteAtBroker(const std::pair<std::string, uint64_t>& call, Time time);
    void HandleCalled(const std::string& node, uint64_t number);
    void HandleAnswered(const std::string& node, uint64_t number, const ServiceCall& call);
    void HandleAnswer(const std::string& node, const GatewayAnswer& answer);
    void HandleDelivered(const std::string& node, uint64_t number);

    SharedNetwork& m_network;
    LedgerPart& m_ledger;
    LedgerNodes m_nodes;
    std::shared_ptr<MqttNetwork> m_mqtt;
    SecuredEndpoints* m_protocol{nullptr}; //!< null: calls are plain MQTT messages
    PlatformClients& m_clients;
    RequestRecorder& m_recorder;
    TopicForwarding& m_forwarding;
    std::function<void()> m_handleAnswered;
    std::vector<Gateway> m_gateways;
    std::map<std::string, std::size_t> m_numbers; //!< of these, from 0, by name
    std::map<std::pair<std::string, uint64_t>, Forwarded> m_forwarded; //!< by node and number
};

} // namespace iotledger
} // namespace ns3

#endif /* PLATFORM_GATEWAYS_H */
