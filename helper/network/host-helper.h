/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef HOST_HELPER_H
#define HOST_HELPER_H

#include "ns3/crypto-profile.h"
#include "ns3/disk.h"
#include "ns3/host-placement.h"
#include "ns3/host.h"
#include "ns3/process.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The machine a node runs on. @ingroup iot-ledger
struct Machine
{
    std::string name; //!< the placement's if its nodes share the machine, else the node's
    Ptr<Host> host;
    Ptr<Disk> disk; //!< null: none of its programs writes to one
    std::shared_ptr<const CryptoProfile> profile;
    BackgroundUse background;

    /// Of the ledger's programs, relative to the machine on which their costs were measured.
    double ledgerSpeed{1};

    /// @return a process for a program of the ledger, all of whose work follows ledgerSpeed.
    Ptr<Process> MakeLedgerProcess() const;

    /// @return the machine as such a process uses it: the profile's costs, which are this machine's
    /// already, are scaled so that they take their own time there.
    Machine ForLedgerProcess() const;

    void ScaleDiskSyncs() const; //!< makes their CPU time follow ledgerSpeed
};

/**
 * Returns how fast a machine runs a program that was measured on a server. A machine that verifies
 * an ECDSA signature in at most 1.5 times the time of x86-server is a server, and gets 1. A board
 * gets the time of x86-server's socket calls divided by its own, since they are the only ordinary
 * code in a profile. If they are not slower, the verifications are compared instead.
 * @ingroup iot-ledger
 */
double FindBoardSpeed(const CryptoProfile& profile);

/// The nodes of one placement whose names begin alike, and what they took from its profile.
/// @ingroup iot-ledger
struct HostCharges
{
    std::string node; //!< the first of them
    std::shared_ptr<const ChargedOperations> operations;
};

/**
 * @ingroup iot-ledger
 * @brief Gives each node the machine that a HostPlacement, or a scenario's `hosts:`, describes.
 *
 *     HostPlacement boards; // every node has a Raspberry Pi 4 of its own
 *     boards.nodes = NodeSelection({"*"});
 *     boards.profile = "raspberry-pi-4";
 *     HostHelper hosts({boards});
 *     const Machine machine = hosts.Place("device1");
 */
class HostHelper
{
  public:
    explicit HostHelper(std::vector<HostPlacement> placements);

    /// Has @p configure set attributes of every machine that is made from now on, except for those
    /// that its placement sets.
    void SetConfigure(std::function<void(Host& host, Disk& disk)> configure);

    /// @return the machine of @p node: a new one, unless nodes share it and it exists already.
    Machine Place(const std::string& node);

    /// @return what runs the programs of @p node, which has been placed.
    Ptr<Host> GetHost(const std::string& node) const;

    /// @return those made so far that use something beside what is simulated, in this order.
    const std::vector<Machine>& GetBusyMachines() const;

    /// @return name and digest of every profile used so far, sorted.
    std::vector<std::pair<std::string, std::string>> GetProfileDigests() const;

    const std::vector<HostCharges>& GetCharges() const; //!< of the nodes placed so far

  private:
    /// @return the profile of a placement with its given costs, which records what @p node and its
    /// like take from it.
    std::shared_ptr<const CryptoProfile> GetProfile(std::size_t placement, const std::string& node);

    const CryptoProfile& LoadProfile(std::size_t placement); //!< without the given costs

    std::vector<HostPlacement> m_placements;
    NodeIndex m_index; //!< of their nodes
    std::function<void(Host& host, Disk& disk)> m_configure;
    std::map<std::string, std::shared_ptr<const CryptoProfile>> m_profiles; //!< by name or path
    std::map<std::string, Machine> m_shared;                                //!< by placement's name
    std::vector<Ptr<Host>> m_models; //!< by placement: what its hosts are copies of
    std::unordered_map<std::string, Ptr<Host>> m_hosts; //!< by node; never iterated
    std::vector<Machine> m_busyMachines;
    /// By placement, and by what a node's name has before its number.
    std::map<std::pair<std::size_t, std::string>, std::shared_ptr<const CryptoProfile>> m_recording;
    std::vector<HostCharges> m_charges;
};

} // namespace iotledger
} // namespace ns3

#endif /* HOST_HELPER_H */
