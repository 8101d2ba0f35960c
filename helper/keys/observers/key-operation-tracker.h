/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_OPERATION_TRACKER_H
#define KEY_OPERATION_TRACKER_H

#include "ns3/event-log.h"
#include "ns3/key-operation.h"
#include "ns3/made-up-device.h"
#include "ns3/message-clock.h"
#include "ns3/mqtt-broker.h"
#include "ns3/mtp-device.h"
#include "ns3/mtp-registry.h"
#include "ns3/registration-records.h"
#include "ns3/send-records.h"
#include "ns3/topic-operation-tracker.h"
#include "ns3/trace-handlers.h"
#include "ns3/verification-records.h"

#include <unordered_map>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Watches a broker and its devices, and says when each of their operations has ended.
 *
 * It listens to every node's trace sources; no node knows of it. It identifies and times messages,
 * and passes them on to RegistrationRecords, VerificationRecords and SendRecords, which follow the
 * operations. When one has ended, KeyExperiment goes on and KeyOperationRecorder writes a row of
 * operations.csv.
 */
class KeyOperationTracker
{
  public:
    using EndedCallback = KeyOperationFeed::EndedCallback;

    /**
     * @param devices how many there are, numbered from 1
     * @param events gets detected mismatches, missing answers and failures to deliver
     * @param madeUp how many more devices an attacker makes up, with the numbers that follow
     */
    KeyOperationTracker(uint32_t devices, EventLog& events, uint32_t madeUp = 0);

    void Watch(Ptr<MqttBroker> broker);
    void Watch(Ptr<MtpRegistry> registry);
    void Watch(Ptr<MtpDevice> device);
    void Watch(Ptr<MadeUpDevice> device);

    void Watch(Ptr<SscpRegistry> registry)
    {
        m_topics.Watch(registry);
    }

    /// @param device whose MtpDevice is watched, too
    void Watch(Ptr<SscpDevice> device)
    {
        m_topics.Watch(device);
    }

    using WireSize = TopicOperationTracker::WireSize;
    void SetWireSize(WireSize size); //!< default: a packet's own size

    /// Sets whether a datasend ends when every device has tried to decrypt, not just the recipient.
    void SetSendsEndWithAll(bool all);

    /// @param listener called at every end from now on, after earlier listeners
    void Listen(EndedCallback listener);

    /// Ends all open operations: sends as undeliverable, all others as timeout.
    /// @param last number of the last device whose verifications and sends end
    /// @param begunBefore an operation that began later is forgotten instead
    /// @return how many were forgotten
    uint64_t EndUnfinished(uint32_t last = UINT32_MAX, Time begunBefore = Time::Max());

    /// @return the open operations, with the outcomes that EndUnfinished would give them.
    std::vector<KeyOperation> ListUnfinished();

    /// Ends all open operations as in-flight: the run is over, although they might still have
    /// succeeded. @param last as for EndUnfinished
    /// @param lostBefore an earlier one without a timeout of its own ends as by EndUnfinished
    void LeaveInFlight(uint32_t last, Time lostBefore);

    /// Reports how an attack ended, also as an event of @p target.
    /// @param type replay, sybil … @param attacker and @param target names of nodes
    void AddAttack(const std::string& type,
                   const std::string& attacker,
                   const std::string& target,
                   bool isAccepted,
                   const std::string& detail);

  private:
    using Self = KeyOperationTracker;

    /// The message that a device handles at the moment.
    struct Handled
    {
        MessageHop hop;
        bool announces{false}; //!< it broadcasts keys
    };

    /// Keys that are announced together, on their way to all devices.
    struct Announcement
    {
        uint32_t holders{0};                       //!< devices that have stored them
        uint32_t receivers{UINT32_MAX};            //!< of each key: all but its owner
        std::unordered_map<uint32_t, bool> owners; //!< true: it is one of the holders

        void Begin(const std::vector<PublicKey>& keys,
                   RegistrationRecords<uint32_t>& registrations);
    };

    // Handlers of the nodes' trace sources.
    TraceHandlers MakeDeviceHandlers();
    TraceHandlers MakeSenderHandlers();
    void HandleSent(uint32_t device, const SharedBytes& message);
    void HandleBrokerReceived(const std::string& clientId,
                              const MqttPublish& publish,
                              uint32_t packetBytes,
                              Time arrived);
    void HandleBrokerDelivered(const std::string& clientId,
                               const MqttPublish& publish,
                               uint32_t packetBytes);
    void HandleDeviceReceived(uint32_t device, const MqttPublish& publish, Time arrived);
    void HandleTaken(uint32_t device, const MqttPublish& publish);
    void HandleRegistered(uint32_t device, uint32_t receivers);
    void HandleKeysStored(uint32_t holder, const std::vector<PublicKey>& keys);
    void HandleVerified(uint32_t sender, uint32_t operation, const VerificationResult& result);

    std::vector<KeyOperation> CloseAll(uint32_t last);
    void EndAsLost(const KeyOperation& row);
    void StartSending(uint32_t sender, uint32_t operation, const KeyOwner& recipient);
    uint64_t* FindBytes(const MqttPublish& publish, const MtpHeading& heading);

    uint32_t m_devices;
    EventLog& m_events;
    KeyOperationFeed m_feed;
    WireSize m_wireSize{[](uint64_t bytes) { return bytes; }}; //!< of an MQTT packet
    bool m_sendsEndWithAll{false};
    TraceHandlers m_deviceHandlers;
    TraceHandlers m_senderHandlers;
    MessageClock m_clock;
    std::vector<MessageInbox> m_inboxes;           //!< by device - 1, with those that are made up
    std::vector<Handled> m_handled;                //!< likewise
    RegistrationRecords<uint32_t> m_registrations; //!< by number of the device
    std::unordered_map<uint32_t, Announcement> m_announcements; //!< by owner of the first key
    VerificationRecords m_verifications;
    SendRecords m_sendings;
    TopicOperationTracker m_topics;
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_OPERATION_TRACKER_H */
