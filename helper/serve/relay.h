/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RELAY_H
#define RELAY_H

#include "ns3/csv-table.h"
#include "ns3/fingerprint.h"
#include "ns3/message-channel.h"
#include "ns3/password-eraser.h"
#include "ns3/relay-recording.h"
#include "ns3/serve-section.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The simulated connections that stand for real ones. It passes bytes on and does not read
 * them.
 *
 * It knows no real socket and no real clock: entries come in by Apply, and its answers wait for
 * TakeAnswers. So it does the same in a replay. It writes guests.csv, with a row for each
 * connection.
 */
class Relay
{
  public:
    static constexpr uint64_t MOST_BACKLOG =
        65536; //!< [B] beside TCP's buffer, from which on a program has to pause

    explicit Relay(uint64_t run);

    /// Passes on a channel from now on. @param connection its number; 0: the simulation has opened
    /// it
    /// @param channel null: it is refused
    void Add(uint64_t connection, const GuestPort& port, Ptr<MessageChannel> channel);

    /// Does what a program has done to a connection, unless that has ended. @param entry DATA to
    /// RESUME
    void Apply(const RelayEntry& entry);

    void Crash(const std::string& node); //!< breaks off the connections at a node

    /// Has GetFingerprint cover even the bytes that may have a password, as it does in the
    /// recordings that have passwords themselves. Otherwise it covers their number.
    void FingerprintAllBytes();

    /// @return what a recording may have of an entry: the same, without passwords.
    RelayEntry ErasePasswords(RelayEntry entry);

    void KeepAnswers(); //!< for TakeAnswers: otherwise nobody wants them
    std::vector<RelayEntry> TakeAnswers();
    uint64_t GetFingerprint() const; //!< of all answers so far, and their times

    void Finish(); //!< gives the open connections their rows, and lets go of them
    const CsvTable& GetTable() const;

  private:
    struct Connection
    {
        Ptr<MessageChannel> channel;
        GuestPort port;
        uint64_t number; //!< in the table
        Time opened;
        uint64_t received{0};    //!< [B] from the program
        uint64_t sent{0};        //!< [B] to the program
        Time quiet{Time::Max()}; //!< since when it is connected, and the program has sent nothing
        bool isFull{false};      //!< the program was told to pause
        bool isClosed{false};    //!< by the program
        std::unique_ptr<PasswordEraser> eraser{}; //!< null: its programs send no passwords
    };

    void Answer(RelayEntry::Kind kind, uint64_t connection, const SharedBytes& data = {});
    void Close(uint64_t id); //!< passes on that the program has closed, when that is due
    void HandleClosed(uint64_t id, MessageChannel::CloseReason reason);

    /// Writes the row of a connection, and forgets it. @param answer CLOSE or ABORT @param how for
    /// the table
    void End(uint64_t id, RelayEntry::Kind answer, const std::string& how);

    uint64_t m_run;
    std::map<uint64_t, Connection> m_connections;
    uint64_t m_count{0}; //!< of connections so far
    bool m_keepsAnswers{false};
    bool m_fingerprintsAll{false};
    std::vector<RelayEntry> m_answers;
    Fingerprint m_fingerprint;
    CsvTable m_table;
};

} // namespace iotledger
} // namespace ns3

#endif // RELAY_H
