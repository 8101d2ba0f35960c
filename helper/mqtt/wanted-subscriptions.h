/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WANTED_SUBSCRIPTIONS_H
#define WANTED_SUBSCRIPTIONS_H

#include "ns3/mqtt-topic-tree.h"

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The subscriptions that clients want, whether or not their brokers have them.
 *
 * A broker forgets a subscription with its session. The client still misses the messages, so the
 * balance has to know of it. Clients are numbered by the caller, from 0.
 */
class WantedSubscriptions
{
  public:
    enum class State : uint8_t
    {
        REQUESTED, //!< the broker has never had it
        GRANTED,
        LAPSED, //!< the broker should have it, and has not
    };

    struct Subscription
    {
        std::string filter; //!< the whole one, if it is shared
        uint32_t client;
        uint32_t next; //!< index of the client's next one
        State state;
    };

    /// Adds a subscription. One that exists only changes its state to GRANTED, or not at all.
    void Add(uint32_t client, const std::string& filter, State state);
    void Remove(uint32_t client, const std::string& filter);

    /// The client's session has ended. @param isWanted whether it still wants its subscriptions
    void End(uint32_t client, bool isWanted);

    bool Has(uint32_t client, const std::string& filter);
    bool AreAllGranted() const;

    /// @return those that match @p topic; valid until the next change.
    std::vector<const Subscription*> Find(const std::string& topic);

  private:
    static constexpr uint32_t NONE = UINT32_MAX;

    uint32_t& GetFirst(uint32_t client);
    uint32_t& FindLink(uint32_t client, const std::string& filter); //!< to it, or the last link
    void SetState(Subscription& subscription, State state);
    void Unlink(uint32_t& link);
    void Index(uint32_t index);

    std::deque<Subscription> m_all; //!< a free one has no filter
    std::vector<uint32_t> m_free;
    std::vector<uint32_t> m_first; //!< by client
    uint32_t m_ungranted{0};
    uint32_t m_scans{0};                 //!< calls of Find without the tree
    std::optional<MqttTopicTree> m_tree; //!< of indices; made once Find is called often
};

} // namespace iotledger
} // namespace ns3

#endif // WANTED_SUBSCRIPTIONS_H
