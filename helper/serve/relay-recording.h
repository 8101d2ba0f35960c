/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RELAY_RECORDING_H
#define RELAY_RECORDING_H

#include "ns3/nstime.h"
#include "ns3/shared-bytes.h"

#include <fstream>
#include <optional>
#include <stdexcept>
#include <string>

namespace ns3
{
namespace iotledger
{

/// What a real program does to the simulation, or the simulation to it. @ingroup iot-ledger
struct RelayEntry
{
    /// The numbers are those of recordings.
    enum class Kind : uint8_t
    {
        OPEN = 1, //!< a new connection; a program's has the number of its port, from 0, as text
        DATA = 2,
        CLOSE = 3, //!< in order
        ABORT = 4,
        PAUSE = 5, //!< the receiver takes no more data now
        RESUME = 6,
        WARNING = 7, //!< of the run, and for events.csv: the event, a space, and its detail
        STOP = 8,    //!< the run ends; in a recording with the fingerprint of all answers, as text
        CLOCK = 9,   //!< the real time [s] since 1970-01-01 UTC, as text
        PORTS = 10,  //!< the real port number of each port, as text with spaces between them
        ACCEPTED = 11, //!< a secret of the user whom the text names was right
        REJECTED = 12, //!< it was wrong
    };

    Kind kind;
    uint64_t connection{0}; //!< odd: a program has opened it; even: the simulation has
    SharedBytes data{};
    Time time{};
};

/**
 * @ingroup iot-ledger
 * @brief Writes what real programs do to a file, from which RelayReplay reads it.
 *
 *     recording = "iot-ledger recording 5" LF *entry ; an empty file has no entries
 *     entry     = kind[1] time[8] connection[8] size[4] data[size]
 *
 * Numbers are big endian, the time is in nanoseconds and never falls. Version 1 has no CLOCK, and
 * its peers had other TLS certificates. Version 2 has no PORTS: orderers and certificate
 * authorities had no ports, and peers answered real programs as they answer simulated clients.
 * Up to version 3, brokers did not accept WebSocket. From version 5 on, passwords are overwritten,
 * and ACCEPTED and REJECTED tell what came of them.
 */
class RelayRecording
{
  public:
    /// @param largest [B] @throws std::runtime_error if the file cannot be written
    RelayRecording(const std::string& path, uint64_t largest);

    /// Adds an entry. The first one that does not fit, or cannot be written, ends the recording.
    void Add(const RelayEntry& entry);

    void Flush(); //!< so that a program that is killed leaves its recording
    const std::string& GetFailure() const; //!< @return why it has ended early; empty: it has not

  private:
    std::ofstream m_file;
    uint64_t m_room; //!< [B]
    std::string m_failure;
};

/// Reads a RelayRecording. @ingroup iot-ledger
class RelayReplay
{
  public:
    static constexpr uint32_t LARGEST_ENTRY = 1 << 20; //!< [B] of data

    explicit RelayReplay(
        const std::string& path); //!< @throws std::invalid_argument if it is no recording

    /// @return nothing at the end, which may be within an entry @throws std::invalid_argument if
    /// that is damaged
    std::optional<RelayEntry> Next();

    void CheckAll(); //!< reads all entries, and throws as Next does

    uint32_t GetVersion() const; //!< from 1; that of an empty file is the latest

  private:
    std::ifstream m_file;
    Time m_last;
    uint32_t m_version{0};
};

} // namespace iotledger
} // namespace ns3

#endif // RELAY_RECORDING_H
