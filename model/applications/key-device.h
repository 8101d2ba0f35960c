/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_DEVICE_H
#define KEY_DEVICE_H

#include "ns3/mqtt-client.h"
#include "ns3/mtp-device.h"
#include "ns3/paced-sender.h"
#include "ns3/sscp-device.h"

#include <memory>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A device that registers its public key, and then sends data to keys that it has verified.
 * KeyVerificationHelper installs it.
 *
 * With MTP, it begins to send when it has registered and knows a recipient's key. With SSCP, it
 * begins when it has registered and knows the key of its Topic. It verifies one key at a time, and
 * later operations wait in its MtpSender's queue. The attributes Mtp, Sender and Sscp lead to the
 * trace sources of the protocols.
 */
class KeyDevice : public MqttClient, public PacedSender
{
  public:
    /// What a device runs, and its place among the others.
    struct Protocols
    {
        Ptr<MtpDevice> mtp;                      //!< uses this client
        Ptr<SscpDevice> sscp;                    //!< null: the protocol is MTP
        bool registersTopic{false};              //!< one device does so for each SSCP topic
        std::shared_ptr<const uint32_t> devices; //!< how many there are, numbered from 1
    };

    static TypeId GetTypeId();

    void SetProtocols(Protocols protocols); //!< before the start
    Ptr<MtpDevice> GetMtp() const;
    Ptr<MtpSender> GetSender() const;
    Ptr<SscpDevice> GetSscp() const; //!< @return null with MTP

    /// @return what it needs before it can send, such as "the key of device3"; empty: nothing.
    std::string DescribeWait() const;

    int64_t AssignStreams(int64_t stream) override;
    void Crash() override;
    void Restart() override;

  protected:
    void DoDispose() override;
    void StartApplication() override;
    void StopApplication() override;

  private:
    void Register();
    void StartIfReady();
    bool Knows(uint32_t device) const; //!< @return whether it has the key of another device
    uint32_t DrawRecipient();          //!< @return one that it knows
    void Send();

    uint64_t m_payloadSize{0}; //!< [B]
    uint32_t m_recipient{0};   //!< 0: at random
    std::string m_topic;
    bool m_subscribes{true};
    Protocols m_protocols;
    Ptr<UniformRandomVariable> m_random{CreateObject<UniformRandomVariable>()};
    Alarm m_check; //!< calls StartIfReady
    bool m_hasRegistered{false};
    bool m_isSending{false};
    bool m_isStopped{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_DEVICE_H */
