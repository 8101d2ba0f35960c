/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GATEWAY_READINGS_H
#define GATEWAY_READINGS_H

#include "ns3/anchor-recorder.h"
#include "ns3/message-tracker.h"
#include "ns3/platform-gateway.h"
#include "ns3/platform-section.h"

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class MqttPart;
class SecuredEndpoints;
struct KeyOwner;

/**
 * @ingroup iot-ledger
 * @brief Follows each reading that matches `platform.gateways.topics` from its sensor to its
 * transaction, for the AnchorRecorder.
 *
 * A reading is known by its sender's operation during key verification and decryption, by the
 * MessageTracker's number in MQTT, and by the gateway's number from then on. So its payload may be
 * anything. The class only observes.
 */
class GatewayReadings
{
  public:
    /// @param mqtt has a tracker; it outlives this, as @p network and @p recorder do
    /// @param progress called when a reading has reached a gateway, or never will
    GatewayReadings(SharedNetwork& network,
                    const MqttPart& mqtt,
                    AnchorRecorder& recorder,
                    std::function<void()> progress);

    /// @param client by which it gets plain messages; may be null
    void WatchGateway(const std::string& name, PlatformGateway& program, Ptr<MqttClient> client);
    void WatchDevices(const SecuredEndpoints& endpoints); //!< which send by MTP or SSCP

    /// A gateway begins a transaction. @return its number in the AnchorRecorder
    uint64_t HandleSubmitted(const std::string& gateway,
                             const std::vector<PlatformGateway::Message>& messages);

    /// A transaction of the platform's SDK has ended. It may be a request with readings.
    void HandleEnded(const std::string& function, const AnchorTransaction& transaction);

    uint64_t CountAwaited() const; //!< @return readings on their way to a gateway

    /// @param isOver whether nothing is awaited any more; else the run was cut short
    void Finish(bool isOver);

  private:
    using Operation = std::pair<uint32_t, uint32_t>; //!< numbers of a device and of its operation
    using Origin = MessageTracker::Follower::Origin;

    /// A reading in MQTT.
    struct Passage
    {
        Anchor* anchor;
        uint32_t device; //!< the gateway's number in MTP or SSCP; 0: it is a plain message
    };

    /// @return the rule for a topic that is published at @p broker; null if none writes it.
    const TopicRule* FindRule(const std::string& topic, uint32_t broker) const;
    bool IsRecipient(const Passage& passage, std::string_view client) const;
    Passage* FindPassage(const MqttPublish& publish); //!< @return null: it is no reading
    Anchor* FindAnchor(const Operation& operation);   //!< likewise

    Anchor* Begin(const Origin& origin, const TopicRule& rule, const std::string& subscriber);
    void BeginSecured(const SecuredEndpoints& endpoints, Operation operation, const KeyOwner& key);
    void StopAwaiting(const Anchor& anchor);
    void End(Anchor* anchor, std::string_view outcome, std::string_view cause); //!< if awaited
    void Lose(Anchor* anchor, CauseCode cause);                                 //!< likewise

    void WatchBrokers();
    void HandlePublished(uint64_t message, const MqttPublish& publish, const Origin& origin);
    void HandleSettled(uint64_t message, const MessageTracker::Follower::Fates& fates);
    Anchor* HandleReceived(const std::string& client, const MqttPublish& publish);
    void HandleAccepted(const std::string& gateway, uint64_t number);
    void HandleAnswered(const std::string& gateway, uint64_t number, const ServiceCall& call);
    void HandleCrash(const std::string& node, bool isStop);
    uint64_t GetTransaction(const std::string& request); //!< @return its number in the recorder

    SharedNetwork& m_network;
    const MqttNetwork& m_mqtt;
    AnchorRecorder& m_recorder;
    std::function<void()> m_progress;
    const std::vector<TopicRule>& m_rules;
    uint32_t m_broker;                          //!< of the gateways
    bool m_hasKeys;                             //!< the scenario has keyVerification
    std::map<std::string, uint64_t> m_readings; //!< so far, by publisher
    std::map<std::pair<std::string, uint64_t>, Anchor*> m_awaited; //!< by publisher and reading
    std::map<Operation, Passage> m_operations;
    std::map<uint64_t, Passage> m_messages; //!< by the tracker's number
    Anchor* m_handed{nullptr}; //!< what a client is handing to its gateway; null: no reading
    /// The readings without a transaction that each gateway holds, by its name and its number.
    std::map<std::string, std::map<uint64_t, Anchor*>, std::less<>> m_kept;
    std::map<std::string, uint64_t> m_requests; //!< numbers of transactions, by UUID
    std::set<std::string> m_usedFilters;        //!< of the rules that readings have matched
    bool m_isFinished{false};
};

} // namespace iotledger
} // namespace ns3

#endif // GATEWAY_READINGS_H
