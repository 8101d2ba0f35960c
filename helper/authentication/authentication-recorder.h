/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef AUTHENTICATION_RECORDER_H
#define AUTHENTICATION_RECORDER_H

#include "ns3/alarm.h"
#include "ns3/authentication-party.h"
#include "ns3/csv-table.h"
#include "ns3/resource-load.h"
#include "ns3/scheme-layout.h"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace ns3
{
namespace iotledger
{

class EventLog;

/// Follows the authentications of one scheme from their start to their end or their timeout, for
/// authentications.csv. Internal.
class AuthenticationRecorder : public AuthenticationObserver
{
  public:
    enum class Outcome : uint8_t
    {
        IN_FLIGHT,
        OK,
        TIMEOUT,
        NO_ANSWER,
        DISCONNECTED,
        DEVICE_DOWN,
    };

    /// An authentication.
    struct Record
    {
        Time start;
        Time end{};
        HostTimes times{}; //!< of its critical path
        uint32_t session{0};
        uint16_t retransmissions{0};
        Outcome outcome{Outcome::IN_FLIGHT};
        std::optional<bool> isResumed{}; //!< only a complete TLS handshake has it
        uint32_t missingDatagrams{0};    //!< sent, and not received so far
    };

    /// Is told of each authentication. A record stays in its place.
    class Listener
    {
      public:
        virtual ~Listener() = default;
        virtual void HandleStarted(const Record& record) = 0;
        virtual void HandleEnded(const Record& record) = 0;
    };

    struct Settings
    {
        std::string scheme;
        std::shared_ptr<const SchemeLayout> layout;
        Time timeout;
        bool isOverUdp;
        bool includesConnecting; //!< whether the latency of a TLS handshake includes TCP's
    };

    static std::string_view GetOutcomeName(Outcome outcome); //!< as the table has it

    /// @param ended is called after each end, with whether it was a timeout; may be null
    AuthenticationRecorder(Settings settings, std::function<void(bool isTimeout)> ended);

    void SetListener(Listener& listener); //!< before the first authentication

    void HandleStarted(uint32_t session) override;
    void HandleTurnBegun(uint32_t session) override;
    void HandleTurnEnded(uint32_t session,
                         std::size_t turn,
                         std::size_t after,
                         const HostTimes& times) override;
    void HandleDatagramSent(uint32_t session) override;
    void HandleDatagramReceived(uint32_t session) override;
    void HandleRetransmission(uint32_t session, Time timeout) override;
    void HandleFailure(uint32_t session, Failure failure) override;
    void HandleHandshake(uint32_t session,
                         Time connected,
                         const HostTimes& times,
                         bool isResumed) override;

    std::size_t CountInFlight() const;
    const std::deque<Record>& GetRecords() const; //!< in the order in which they started

    /// @return the retransmission timers that expired in a device's authentications, at any party.
    QueueTotals GetExpiredTimers(const PartyNode& device) const;

    void AddRows(CsvTable& table, uint64_t run) const;
    void AddEvents(EventLog& events) const; //!< one for each cause of a timeout

  private:
    /// An authentication in flight.
    struct Progress
    {
        Record* record;
        std::vector<HostTimes> paths{}; //!< by turn: of the critical path until its end
        uint64_t ended{0};              //!< bit n: turn n has
        uint32_t turnsLeft{0};
        uint32_t working{0}; //!< turns that wait for a core or compute
    };

    using InFlight = std::unordered_map<uint32_t, Progress>; //!< by session; never iterated

    void End(InFlight::iterator progress, Outcome outcome);
    void PlanTimeout();

    Settings m_settings;
    std::function<void(bool isTimeout)> m_ended;
    Listener* m_listener{nullptr};
    std::deque<Record> m_records;
    InFlight m_inFlight;
    /// By session, and only over UDP: a datagram may arrive after its authentication has ended.
    std::unordered_map<uint32_t, Record*> m_overUdp;
    std::size_t m_oldest{0}; //!< place in m_records before which all have ended
    Alarm m_timeout;
    std::unordered_map<uint32_t, QueueTotals> m_expired; //!< by id of the device; never iterated
};

} // namespace iotledger
} // namespace ns3

#endif // AUTHENTICATION_RECORDER_H
