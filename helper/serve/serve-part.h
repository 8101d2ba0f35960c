/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SERVE_PART_H
#define SERVE_PART_H

#include "ns3/host-helper.h"
#include "ns3/relay.h"
#include "ns3/simulation-part.h"

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct SharedNetwork;

/**
 * @ingroup iot-ledger
 * @brief The guests' nodes, at which real programs enter the network, as `serve:` describes them.
 *
 * What programs do comes from Feed while they are served, and otherwise from `serve.recording`.
 * Either way it happens after all other events of its nanosecond, so that a replay has the events
 * in the same order. Whoever serves has the real sockets and the real clock:
 * iotledger/_serve/serving.py. Other parts say where the ports lead.
 */
class ServePart : public SimulationPart
{
  public:
    using Facts = std::map<std::string, std::string>;

    /// Where a port leads.
    struct Way
    {
        GuestPort port;
        Address server{};
        Facts facts{};      //!< that a real program needs, such as tls
        uint16_t number{0}; //!< of the real port; 0: it is not known
    };

    explicit ServePart(SharedNetwork& network); //!< @param network must outlive this

    void AddNodes() override;
    void Install(int64_t stream) override;
    void Start(std::function<void()> ended) override;
    std::string GetAwaited() const override;
    void Finish() override;
    void Write(const std::string& folder) const override;
    void Describe(RunStatistics& statistics) const override;
    void Dispose() override;

    // For the parts of the servers.

    /// @return one for each of ServeSettings::ports. A part may append more when it is installed.
    std::vector<Way>& GetWays();
    Facts& GetCredentials(); //!< texts of files, by their relative paths
    Relay& GetRelay();

    /**
     * Records whether a real program has sent the right secret, since the recording lacks it.
     * @param user names the account, among those of all servers
     * @return @p isRight; in a replay, what was recorded
     */
    bool JudgeSecret(const std::string& user, bool isRight);

    /// @return the real time since 1970-01-01 UTC as it was last fed, or recorded; none if it was
    /// not
    std::optional<Time> GetRealClock() const;

    /// @return how real programs call this machine, for certificates.
    static std::vector<std::string> GetLocalHosts();

    // For who serves.

    /// Has `serve.recording` written instead of read. Call it before the first event.
    /// @param opened is called when the warm-up is over
    /// @throws std::runtime_error if the file cannot be written
    void Serve(std::function<void()> opened);

    void Feed(RelayEntry entry); //!< has it happen at its time, but after now and after what was
                                 //!< fed before

    /// Saves the recording so far. @return why it has ended early; empty: it has not
    std::string Flush();

  private:
    void Open();
    void StartReplay(const std::string& path);
    RelayEntry ReadNext(); //!< of the replay; where it has none left, a STOP
    void PlanNext();
    RelayEntry TakeNext(); //!< of m_due
    void ApplyDue();
    void Apply(const RelayEntry& entry);
    void Connect(uint64_t connection, const std::string& port);
    void EndRecording();

    SharedNetwork& m_network;
    std::vector<Machine> m_machines; //!< of the guests
    std::vector<Way> m_ways;
    Facts m_credentials;
    Relay m_relay;
    std::optional<Time> m_realClock;
    std::optional<RelayRecording> m_recording;
    std::optional<RelayReplay> m_replay;
    std::deque<RelayEntry> m_due; //!< what was fed, or the next entry of the replay
    std::map<std::string, std::deque<bool>> m_verdicts; //!< that the replay has left, by user
    std::vector<Diagnostic> m_warnings;
    std::function<void()> m_ended;
    std::function<void()> m_opened; //!< null: nobody serves
    bool m_isOver{false};           //!< the run need not wait for guests
};

} // namespace iotledger
} // namespace ns3

#endif // SERVE_PART_H
