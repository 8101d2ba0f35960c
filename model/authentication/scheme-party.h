/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCHEME_PARTY_H
#define SCHEME_PARTY_H

#include "ns3/alarm.h"
#include "ns3/authentication-party.h"
#include "ns3/host.h"
#include "ns3/operation-cost.h"
#include "ns3/random-variable-stream.h"
#include "ns3/scheme-carrier.h"
#include "ns3/socket-costs.h"

#include <list>
#include <map>
#include <memory>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class MessageTraces;

/// What the steps of one party cost on one kind of machine. Internal.
class StepCosts
{
  public:
    /// @throws UnknownOperation
    StepCosts(const AuthenticationScheme& scheme,
              std::size_t party,
              const std::shared_ptr<const CryptoProfile>& profile,
              const GivenCosts& given);

    /// @return the CPU time of a turn on a core of speed 1. Each operation is drawn by itself.
    Time Draw(std::size_t turn, UniformRandomVariable& random) const;

    const SocketCosts& GetSockets() const;

  private:
    struct Cost
    {
        Time fixed;
        std::vector<std::pair<OperationCost, uint32_t>> operations; //!< each with its count
    };

    std::vector<Cost> m_turns;
    SocketCosts m_sockets;
};

/**
 * @brief Takes the steps of one party of an AuthenticationScheme on one node. Internal.
 *
 * Each step is a task for the node's cores, so several sessions can compute at once. The task
 * includes the read of the message that lets the step begin, and the write of the step's own. Other
 * reads and writes are tasks by themselves. Work that costs nothing needs no core, except that a
 * datagram stays in its socket until one is free. The party forgets a session after the timeout,
 * and all in a crash.
 *
 * Over a carrier that loses messages, a party repeats what AuthenticationScheme::FindRepeated says,
 * and doubles its timer each time (RFC 6347, section 4.2.4.1). A party that gets a message again
 * sends its answer again, without computing, unless its own timer is running for that answer. There
 * are no acknowledgments, so a message is repeated with all its parts. The receiver keeps the parts
 * that have arrived (section 4.2.3).
 */
class SchemeParty : public AuthenticationParty, private SchemeCarrier::Listener
{
  public:
    /// What all nodes of a scheme share.
    struct Settings
    {
        std::shared_ptr<const SchemeLayout> layout;
        Time timeout;                              //!< of a session
        Time retransmissionTimeout;                //!< the first
        uint32_t retransmissions;                  //!< of one message, at most
        Time retransmissionJitter;                 //!< added to the first timeout, at most
        bool paysForSockets;                       //!< false: the carrier does
        AuthenticationScheme::Steps connecting{0}; //!< whose messages open a TCP connection
        AuthenticationObserver* observer{nullptr}; //!< may be null
    };

    /// The machine of a node.
    struct Equipment
    {
        Ptr<Host> host;
        Ptr<Executor> executor; //!< the host, or a Process or ProgramLoop, which a crash empties
        std::shared_ptr<const StepCosts> costs;
        Ptr<UniformRandomVariable> random;
        const MessageTraces* traces{nullptr}; //!< of its application; may be null
    };

    SchemeParty(std::shared_ptr<const Settings> settings,
                std::size_t party,
                Equipment equipment,
                std::unique_ptr<SchemeCarrier> carrier);

    void Start(std::function<void()> ready) override;
    void Authenticate(uint32_t session) override;
    void Crash() override;
    void Restart() override;

  private:
    using Steps = AuthenticationScheme::Steps;

    /// The parts of one message that have arrived.
    struct Assembly
    {
        std::vector<bool> hasPart;
        std::size_t missing{0};
        uint16_t latest{0}; //!< the part that has last been added
    };

    /// A message or a part that has arrived, and that no core has taken yet.
    struct Input
    {
        uint64_t bytes;
        Time cost; //!< of reading it
    };

    struct Session
    {
        uint64_t serial;  //!< distinguishes it from earlier ones of its number
        std::size_t turn; //!< that computes or waits; NONE: all are done
        std::size_t after{AuthenticationScheme::NONE}; //!< see HandleTurnEnded
        Steps received{0};
        Steps sent{0};
        bool isComputing{false};
        Alarm retransmission{};
        std::map<std::size_t, Assembly> assemblies{}; //!< by step, of messages with several parts
    };

    /// When a session is forgotten.
    struct Expiry
    {
        Time time;
        uint32_t session;
        uint64_t serial;
    };

    void HandleMessage(const SharedBytes& message) override;
    void HandleDisconnected(uint32_t session) override;

    Session* Find(const SchemeLayout::Header& header); //!< @return null: the message is ignored
    Session& Open(uint32_t number);
    void Expire();
    bool Assemble(Session& session, const SchemeLayout::Header& header) const;
    bool CanBegin(const Session& session) const; //!< its turn
    void Begin(uint32_t number, Session& session, const std::optional<Input>& input);
    void EndTurn(uint32_t number, Session& session, const HostTimes& times);
    void Answer(const SchemeLayout::Header& header, const Session& session, const Input& input);
    void Send(uint32_t number, Steps steps);
    void StartRetransmissions(uint32_t number, Session& session);
    void PlanRetransmission(uint32_t number, Session& session, const Time& delay, uint32_t count);

    /// Has a core read @p input, if there is one, and then work for @p cost.
    template <typename Done>
    void Submit(const std::optional<Input>& input, Time cost, Done done);

    void HandleCoreFreed();
    Time GetReadCost(uint64_t bytes) const;
    Time GetWriteCost(Steps steps) const;
    Time GetConnectionCost(std::size_t step) const; //!< at either end of the step's message
    void Fail(uint32_t session, AuthenticationObserver::Failure failure) const;
    bool EndsConnections() const; //!< those that a session has for itself
    const AuthenticationScheme::Turn& GetTurn(std::size_t turn) const;

    std::shared_ptr<const Settings> m_settings;
    std::size_t m_party;
    Equipment m_equipment;
    std::unique_ptr<SchemeCarrier> m_carrier;
    std::unordered_map<uint32_t, Session> m_sessions; //!< by number
    std::list<Expiry> m_expiries;                     //!< the earliest first
    Alarm m_expiry;
    uint64_t m_serials{0};
    uint32_t m_crashes{0}; //!< so far
    uint32_t m_running{0}; //!< tasks that have a core

    /// The tasks that wait for a core, in their order. Each has the size of its Input, if any.
    std::list<std::optional<uint64_t>> m_waiting;

    bool m_isDown{true};
};

} // namespace iotledger
} // namespace ns3

#endif // SCHEME_PARTY_H
