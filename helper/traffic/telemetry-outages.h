/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TELEMETRY_OUTAGES_H
#define TELEMETRY_OUTAGES_H

#include "ns3/event-log.h"
#include "ns3/fault-schedule.h"
#include "ns3/mqtt-network.h"
#include "ns3/telemetry-recorder.h"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Writes to events.csv why telemetry was lost, and how long after each outage all publishers
 * were heard again.
 *
 * An outage is the time for which a node has crashed or its link is down. A message goes by hops:
 * from its publisher to a broker, over bridges, to a subscriber. It is lost on the last hop that it
 * entered. The cause is what was wrong with that hop then, or else the nearest outage at either
 * end. A message of QoS 1 or 2 waits for its hop, so it is lost in the node that crashes meanwhile,
 * unless that has saved it.
 *
 * A publisher is heard again when each of its receivers has got, after the outage, a message that
 * was published after the outage began. Only those count whose messages pass the node.
 *
 * The class only observes, and must outlive the run.
 */
class TelemetryOutages
{
  public:
    /// @param recorder must outlive this @param mqtt has installed its brokers
    TelemetryOutages(const TelemetryRecorder& recorder,
                     const MqttNetwork& mqtt,
                     FaultSchedule& faults);

    /// @param receiver the number that the recorder has given it
    void WatchSubscriber(const MqttNetwork::Environment& environment, std::size_t receiver);

    /// Notes the messages of QoS 2 that a watched subscriber loses before their PUBREL.
    void WatchUnreleased(const std::string& subscriber, const Ptr<MqttClient>& client);

    /// Watches the recorder's next publisher. Connect the recorder to its traces first.
    void WatchPublisher(const MqttNetwork::Environment& environment,
                        const Ptr<TelemetryPublisher>& publisher,
                        const Ptr<MqttClient>& client);

    /// Adds the rows `telemetry-lost` and `telemetry-heard`; none if there was no outage.
    void Record(EventLog& events) const;

  private:
    enum class Fault : uint8_t
    {
        CRASH,
        LINK_DOWN,
    };

    /// What a node does with telemetry, and what its messages are lost by.
    struct Role
    {
        const char* down;    //!< they came while it was down
        const char* crashed; //!< it had them, or they were under way to it, when it crashed
        const char* absent;  //!< it ran, but was not connected or not subscribed
    };

    struct Outage
    {
        Fault fault;
        Time begin;
        Time end;           //!< Time::Max(): it lasts
        uint32_t causes{1}; //!< faults that keep it up; those of a link may overlap
        Time saved{};       //!< when the node, a broker, had last saved its state
    };

    /// One direction of the connection between a node and its broker.
    struct Hop
    {
        uint32_t from; //!< index of m_places
        uint32_t to;
        const char* absent;          //!< of the client's role
        bool isReady{false};         //!< connected, and subscribed if it leads to a subscriber
        std::vector<Time> readyAt{}; //!< each time that it became ready
    };

    /// A node.
    struct Place
    {
        std::string name;
        const Role* role;
        Hop up;                               //!< to its broker; unused for the first broker
        Hop down;                             //!< from its broker
        std::vector<std::size_t> receivers{}; //!< numbers of those that it is a member of
        std::vector<Outage> outages{};        //!< in order of their begin
        Time saved{};                         //!< when a broker last saved its state

        bool Suffers(Fault fault) const; //!< now
    };

    /// How far a message has come on its way to one receiver.
    struct Trail
    {
        Time since;
        const Hop* hop;
        const char* cause; //!< what was wrong with the hop then; null: nothing
    };

    static const Role PUBLISHER;
    static const Role BROKER;
    static const Role SUBSCRIBER;

    Place& AddPlace(const std::string& name, const Role& role, uint32_t broker);
    Place* FindPlace(const std::string& name);
    void WatchBroker(uint32_t number, const MqttNetwork::Broker& broker);
    static void WatchClient(const Ptr<MqttClient>& client, Hop& hop);
    static void SetReady(Hop& hop);

    /// Notes that an outage begins or ends now. It ignores other faults, and nodes without
    /// telemetry.
    void HandleFault(const NodeFault& happened, bool begins);

    Trail Enter(const Hop& hop) const; //!< @return the trail of a message that enters @p hop now
    std::optional<TelemetryId> Identify(const MqttPublish& publish) const;
    void HandleArrival(uint32_t broker, const MqttPublish& publish);
    void HandleOverflow(const Hop& bridge, const MqttPublish& publish); //!< of its queue

    /// @return the next hop from @p broker of a message that was published at @p first; null: the
    /// receiver gets it by another way.
    const Hop* FindHop(uint32_t first, uint32_t broker, std::size_t receiver) const;

    /// Moves the message to the hop to @p subscriber. @param cause null: what is wrong with the hop
    void HandleDelivery(const std::string& subscriber,
                        const MqttPublish& publish,
                        const char* cause);

    const char* FindCause(const Trail& trail, bool waits) const; //!< @param waits QoS 1 or 2
    void RecordLosses(EventLog& events) const;

    /// @param hit which places have @p outage
    /// @return when the last publisher was heard again; Time::Max(): never; nothing: none whose
    /// messages pass these places published after the outage
    std::optional<Time> FindHeard(const Outage& outage, const std::vector<bool>& hit) const;

    const TelemetryRecorder& m_recorder;
    std::deque<Place> m_places;                   //!< the brokers first; hops never move
    std::map<std::string, uint32_t> m_numbers;    //!< of places, by name
    std::vector<uint32_t> m_publishers;           //!< their places, by number
    std::vector<std::vector<uint32_t>> m_members; //!< places, by number of the receiver
    std::vector<std::vector<Trail>> m_trails;     //!< by publisher, then as the recorder's rows
};

} // namespace iotledger
} // namespace ns3

#endif // TELEMETRY_OUTAGES_H
