/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LINK_OMISSIONS_H
#define LINK_OMISSIONS_H

#include "ns3/offered-load.h"
#include "ns3/scenario-fields.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class NetworkDescription;
class OmissionList;
class ScenarioPoint;
struct NodeDescription;
struct NodeFault;

/**
 * @brief The omissions of links, radios and TCP that matter only with a certain load. Internal.
 *
 * The rules know no section. Before a run they get its OfferedLoad, and after it what the
 * OmissionRecorder has seen.
 */
class LinkOmissions
{
  public:
    /// All arguments must outlive this.
    LinkOmissions(const ScenarioPoint& point,
                  const NetworkDescription& network,
                  OmissionList& omissions);

    static OfferedLoad DescribeLoad(const ScenarioPoint& point); //!< @return that of all sections

    /// @return false if no rule can apply, so that the network need not be described.
    static bool MayApply(const ScenarioPoint& point, const OfferedLoad& load);

    /// @return whether the nodes have a cellular modem: a radio that sleeps, and awaits no beacons.
    static bool HasModem(const NodeDescription& nodes);

    /// @return whether the nodes have a modem that the network can reach whenever it sleeps.
    static bool CanBePaged(const NodeDescription& nodes);

    void Check(const OfferedLoad& load); //!< applies all rules

    /// Applies the rules for a message of @p bytes that the nodes exchange at message level.
    void CheckLargeMessage(const NodeDescription& nodes, uint64_t bytes);

    void ReportSharedChannel(const NodeDescription& nodes); //!< their profile's would be crowded
    void ReportPaging(const NodeDescription& nodes);        //!< messages wake their modems

  private:
    /// @return the groups that have a connection at message level: one of its ends lacks packets.
    std::set<const NodeDescription*> FindMessageLevel() const;

    void CheckSharedChannels(const OfferedLoad& load);
    void CheckReceiveWindow(const NodeDescription& nodes, uint64_t bytes);

    /// Warns at the key that sets a field of the nodes' link.
    void Report(const NodeDescription& nodes, const std::string& field, const char* text);

    const ScenarioPoint& m_point;
    const NetworkDescription& m_network;
    OmissionList& m_omissions;
    std::vector<ScenarioFields> m_entries; //!< of network.links

    /// By group of nodes, the fault `degrade` with the highest loss.
    std::map<const NodeDescription*, const NodeFault*> m_degradations;
};

} // namespace iotledger
} // namespace ns3

#endif // LINK_OMISSIONS_H
