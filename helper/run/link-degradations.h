/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LINK_DEGRADATIONS_H
#define LINK_DEGRADATIONS_H

#include "ns3/link-degradation.h"
#include "ns3/node-fault.h"
#include "ns3/random-variable-stream.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct SharedNetwork;

/**
 * @ingroup iot-ledger
 * @brief Carries out the fault `degrade`: finds its links, and combines the faults that overlap.
 *
 * A fault of a node degrades the node's own link. One of a site (ResolveFaultGroups) degrades the
 * trunks between that site and others. An entry of `faults:` counts once on a link, even if it
 * names both ends.
 */
class LinkDegradations
{
  public:
    /// Makes one the handler of @p network's faults. @param stream the random stream that it takes
    static void Install(SharedNetwork& network, int64_t stream);

    LinkDegradations(SharedNetwork& network, int64_t stream);

  private:
    /// An entry of `faults:` on a link.
    struct Cause
    {
        LinkDegradation degradation;
        int nodes{0}; //!< for which it has begun and not ended
    };

    void Change(const NodeFault& fault, bool begins);
    std::vector<std::size_t> FindLinks(const NodeFault& fault);
    void Apply(std::size_t link);

    SharedNetwork& m_network;
    int64_t m_stream;
    Ptr<UniformRandomVariable> m_random;              //!< null until the first fault
    std::map<uint32_t, std::size_t> m_ownLinks;       //!< by node; empty until the first fault
    std::multimap<std::string, std::size_t> m_trunks; //!< by the site at either end; likewise
    std::map<std::size_t, std::map<std::string, Cause>> m_causes; //!< by link and field `group`
};

} // namespace iotledger
} // namespace ns3

#endif // LINK_DEGRADATIONS_H
