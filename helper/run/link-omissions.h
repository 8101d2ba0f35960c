/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LINK_OMISSIONS_H
#define LINK_OMISSIONS_H

#include "ns3/offered-load.h"
#include "ns3/scenario-fields.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

class NetworkDescription;
class OmissionList;
class ScenarioPoint;
struct NodeDescription;

/**
 * @brief The omissions of radios that matter only with a certain load. Internal.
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
    static bool MayApply(const ScenarioPoint& point);

    /// @return whether the nodes have a cellular modem: a radio that sleeps, and awaits no beacons.
    static bool HasModem(const NodeDescription& nodes);

    /// @return whether the nodes have a modem that the network can reach whenever it sleeps.
    static bool CanBePaged(const NodeDescription& nodes);

    void Check(const OfferedLoad& load); //!< applies all rules

    void ReportSharedChannel(const NodeDescription& nodes); //!< their profile's would be crowded
    void ReportPaging(const NodeDescription& nodes);        //!< messages wake their modems

  private:
    void CheckSharedChannels(const OfferedLoad& load);
    void Report(const NodeDescription& nodes, const char* text); //!< at the key of their profile

    const ScenarioPoint& m_point;
    const NetworkDescription& m_network;
    OmissionList& m_omissions;
    std::vector<ScenarioFields> m_entries; //!< of network.links
};

} // namespace iotledger
} // namespace ns3

#endif // LINK_OMISSIONS_H
