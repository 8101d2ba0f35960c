/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef EVENT_LOG_H
#define EVENT_LOG_H

#include "ns3/csv-table.h"

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

namespace ns3
{
namespace iotledger
{

enum class CauseCode : uint8_t;

/**
 * @ingroup iot-ledger
 * @brief What an event says to programs: the columns of events.csv that follow `detail`.
 *
 *     events.Add(node, "messages-lost", text, EventFields().Channel(channel).Count(3));
 *
 * A field that is not set gives an empty cell. The section's EventType says what each one means.
 */
class EventFields
{
  public:
    EventFields& Peer(std::string peer);       //!< the other end of a connection
    EventFields& Channel(std::string channel); //!< of a ledger
    EventFields& Round(std::string round);     //!< label of a workload's round
    EventFields& Count(uint64_t count);
    EventFields& Duration(Time duration);  //!< for the column `seconds`
    EventFields& Code(std::string code);   //!< of a transaction
    EventFields& Cause(std::string cause); //!< a reason or an error message

    /// The same, with its code for causes.csv. @param cause empty: the code's own text
    /// @param message the part of an error that the node at its origin has worded
    EventFields& Cause(CauseCode code, const std::string& cause = "", std::string message = "");

  private:
    friend class EventLog;

    std::string m_peer;
    std::string m_channel;
    std::string m_round;
    std::optional<uint64_t> m_count;
    std::optional<Time> m_duration;
    std::string m_code;
    std::string m_cause;
    CauseCode m_causeCode{};
    std::string m_message;
};

/**
 * @ingroup iot-ledger
 * @brief The rows of events.csv: faults, detections, rejected inputs, each at its simulated time.
 *
 * It also keeps the codes of their causes (causes.csv), and how long each fault lasted
 * (faults.csv).
 */
class EventLog
{
  public:
    /// @param run number of the run, for the first column
    explicit EventLog(uint64_t run);

    /// Adds an event that happens now. Control characters in @p detail become spaces.
    void Add(const std::string& node, const std::string& event, const std::string& detail);

    /// Same, with fields. A peer, channel or cause that a spreadsheet might take for a formula is
    /// written after the word client, channel or reason.
    void Add(const std::string& node,
             const std::string& event,
             const std::string& detail,
             const EventFields& fields);

    using Listener = std::function<
        void(const std::string& node, const std::string& event, const std::string& detail)>;

    void Listen(Listener listener); //!< to the events that are added from now on

    /// Notes that a fault begins now. This adds no event.
    /// @param end when it will end at the latest @return its number, for EndFault
    std::size_t BeginFault(const std::string& node, const std::string& type, Time end = Time::Max());
    void EndFault(std::size_t number); //!< now, unless it has ended

    const CsvTable& GetTable() const;

    /// Writes the three tables, at the end of the run. @throws std::runtime_error
    void Write(const std::string& folder) const;

  private:
    struct Period
    {
        std::string node;
        std::string type;
        Time begin;
        Time end;
    };

    /// An event's name, and its cause's text, code and message.
    using Cause = std::tuple<std::string, std::string, CauseCode, std::string>;

    uint64_t m_run;
    CsvTable m_table;
    std::list<Listener> m_listeners; //!< a list, as one may add another while it is called
    std::map<Cause, uint64_t> m_causes; //!< how many events have each
    std::vector<Period> m_faults;
};

} // namespace iotledger
} // namespace ns3

#endif /* EVENT_LOG_H */
