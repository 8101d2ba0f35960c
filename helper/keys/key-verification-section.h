/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_VERIFICATION_SECTION_H
#define KEY_VERIFICATION_SECTION_H

#include "ns3/host-placement.h"
#include "ns3/key-fault-spec.h"
#include "ns3/node-group.h"

#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A topic and who subscribes to it. @ingroup iot-ledger
struct TopicSpec
{
    std::string name;
    std::vector<uint32_t> subscribers; //!< numbers of devices, from 1
};

/// The topics of a scenario: listed, or a number of them with drawn subscribers.
/// @ingroup iot-ledger
struct TopicSettings
{
    static constexpr uint32_t ALL = UINT32_MAX; //!< subscribers: every device

    std::vector<TopicSpec> listed;
    uint32_t count{0};               //!< of topics to draw, called T1, T2 …; 0: none
    uint32_t subscribersPerTopic{0}; //!< of topics to draw

    std::vector<std::string> GetNames() const; //!< @return of all topics, in order of registration
};

/// Who sends to which topic in a round. @ingroup iot-ledger
struct TopicPair
{
    uint32_t sender{0}; //!< number of the device, from 1
    std::string topic;
};

/// Who sends to whom in a round: numbers of devices, from 1. @ingroup iot-ledger
struct DevicePair
{
    uint32_t sender{0};
    uint32_t recipient{0};
};

/// What `keyVerification:` says in lists, and its faults. @ingroup iot-ledger
struct KeySettings
{
    TopicSettings topics;
    std::vector<DevicePair> pairs;     //!< of MTP
    std::vector<TopicPair> topicPairs; //!< of SSCP
    std::vector<Fault> faults;
    std::vector<RsaUse> rsaUses; //!< the sizes of the keys that devices and broker work with
    std::optional<NodeGroup> load{}; //!< when the senders send; nothing: they do so in rounds

    /// @return the devices that the pairs name as senders, in ascending order; none without pairs.
    std::vector<uint32_t> ListPairedSenders() const;
};

// These read `keyVerification.topics:` and `keyVerification.pairs:`, and throw ScenarioError.
// devices is the largest number of a device; UINT32_MAX: not known yet.
TopicSettings ReadTopics(ScenarioFields& scenario, uint32_t devices);
std::vector<DevicePair> ReadPairs(ScenarioFields& scenario, uint32_t devices);
std::vector<TopicPair> ReadTopicPairs(ScenarioFields& scenario,
                                      uint32_t devices,
                                      const TopicSettings& topics);

} // namespace iotledger
} // namespace ns3

#endif // KEY_VERIFICATION_SECTION_H
