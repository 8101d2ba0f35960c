/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SECURED_ENDPOINTS_H
#define SECURED_ENDPOINTS_H

#include "ns3/cause-code.h"
#include "ns3/key-network.h"
#include "ns3/sscp-course.h"
#include "ns3/sscp-network.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

CauseCode GetDropCause(MtpSender::Drop why); //!< @ingroup iot-ledger

/**
 * @ingroup iot-ledger
 * @brief Nodes of other parts that speak to each other by the protocol of `keyVerification:`.
 *
 * Each is one more device of the protocol, with the next number: it registers, answers when others
 * verify a key, and verifies a key itself before it encrypts with it. By MTP, data for a member is
 * encrypted with the key of its device; by SSCP, with that of a topic that it alone subscribes to.
 */
class SecuredEndpoints
{
  public:
    enum class Protocol
    {
        MTP,
        SSCP,
    };

    /// Takes data. @param topic of MQTT by which a device of `keyVerification` has sent it; empty:
    /// it is another member's @param atBroker when the broker had it
    using Receiver =
        std::function<void(const std::string& topic, const SharedBytes& data, Time atBroker)>;

    /// @param devices and @param topics outlive this
    SecuredEndpoints(KeyNetwork& devices, SscpNetwork& topics);

    void SetProtocol(Protocol protocol); //!< before the first member is added; by default MTP

    /// Call it when all parts' nodes are being added. @param environment of the node
    void Add(const MqttNetwork::Environment& environment);

    /// Has the devices of `keyVerification` send their data to a member. By MTP, it is one of those
    /// to which they then send, in place of each other; by SSCP, the first member that subscribes
    /// to a topic gets all. @param topic of MQTT by which they send
    void Subscribe(const std::string& member, const std::string& topic);

    void Install(); //!< the devices' programs are installed

    /// @return numbers of the devices that those of `keyVerification` send to by MTP; if there are
    /// none, to each other.
    const std::vector<uint32_t>& GetRecipients() const;
    void AddTopics(SscpCourse& course) const; //!< that the members subscribe to

    /// The way of data from a device of `keyVerification` to a member.
    struct Route
    {
        uint32_t member;   //!< number of its device
        std::string topic; //!< of MQTT
    };

    /// @param sender number of the device @param key with which it encrypts the data
    /// @return nothing if no member subscribes to the data
    std::optional<Route> FindRoute(uint32_t sender, const KeyOwner& key) const;

    const KeyNetwork& GetNetwork() const;

    void Open(); //!< the keys are in place: what was sent before goes out

    /// @param member name of its node
    void Listen(const std::string& member, Receiver receiver);
    void Send(const std::string& sender, const std::string& recipient, const SharedBytes& data);

    /**
     * Has a member verify a key, and send data that is encrypted with it.
     * @param owner of the key: another member, a device such as device3, or a topic of SSCP
     * @param data none: it only verifies
     * @param verified gets how the verification has ended: as UNDELIVERABLE if the member knows no
     * such owner
     */
    void Verify(const std::string& member,
                const std::string& owner,
                const std::optional<SharedBytes>& data,
                VerificationStrategy::EndedCallback verified);

    /// Has a member take data, as Listen does, together with the name of the node that has sent it.
    void ListenToNodes(
        const std::string& member,
        std::function<void(const std::string& sender, const SharedBytes& data)> receiver);

  private:
    std::string GetTopic(const KeyOwner& recipient) const;
    void HandleReceived(const std::string& client, const MqttPublish& publish, uint32_t, Time);

    KeyNetwork& m_devices;
    SscpNetwork& m_topics;
    Protocol m_protocol{Protocol::MTP};
    std::map<std::string, uint32_t> m_numbers;     //!< of the members' devices, by name
    std::vector<uint32_t> m_recipients;            //!< of data by MTP
    std::map<std::string, uint32_t> m_subscribers; //!< devices by name of the topic
    bool m_isOpen{false};
    std::vector<std::function<void()>> m_waiting;                  //!< for this
    std::map<std::pair<uint32_t, uint32_t>, Time> m_timesAtBroker; //!< by sender and operation
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_MEMBERS_H */
