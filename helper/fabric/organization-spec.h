/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ORGANIZATION_SPEC_H
#define ORGANIZATION_SPEC_H

#include "ns3/policy-texts.h"
#include "ns3/scenario-value.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioFields;

constexpr const char* ORDERER_ORGANIZATION = "Orderer"; //!< name of the orderers' organisation

/// What a client's certificate says of it to chaincodes, by name. @ingroup iot-ledger
using ClientAttributes = std::map<std::string, std::string>;

/// An organisation of the consortium that has peers. @ingroup iot-ledger
struct OrganizationSpec
{
    std::string name;                    //!< such as Org1; its domain is org1.example.com
    uint32_t peers{1};                   //!< how many it runs
    std::string msp{};                   //!< identifier; empty: the name and MSP, Org1MSP
    PolicyTexts policies{};              //!< those that differ from fabric-samples/test-network
    std::vector<std::string> roles{};    //!< of its workload's clients, in turn; empty: client
    std::vector<std::string> channels{}; //!< that it is a member of; empty: all
    std::vector<ClientAttributes> attributes{}; //!< of its clients, in turn; empty: they have none
    /// Only this many of its peers, from the first, endorse, gossip and serve clients. The others
    /// know no peer, and commit the blocks that they pull from an orderer.
    uint32_t endorsingPeers{UINT32_MAX};

    uint32_t CountEndorsingPeers() const;         //!< @return no more than it runs
    std::string GetNodeName(uint32_t peer) const; //!< @return peer1.org1 …; @param peer from 1
    std::string GetMspId() const;
    bool IsMember(const std::string& channel) const;
    const std::string& GetRole(uint32_t identity) const; //!< @param identity of a client, from 1
};

/// Writes `fabric.organizations:` as a list of maps, if it is a number or has names as entries.
/// @throws ScenarioError @ingroup iot-ledger
void ExpandOrganizations(ScenarioValue& scenario);

/// Reads a map of attributes. @param name its dotted key @throws ScenarioError @ingroup iot-ledger
ClientAttributes ReadClientAttributes(const ScenarioValue& map, const std::string& name);

/// Reads `fabric.organizations:`. @throws ScenarioError @ingroup iot-ledger
std::vector<OrganizationSpec> ReadOrganizations(const ScenarioFields& scenario);

/**
 * @param gateways peers that clients connect to in turn; empty: all endorsing peers,
 * organisation by organisation in turn
 * @param client number, from 0 @return the name of the peer that it connects to
 */
std::string FindGateway(const std::vector<OrganizationSpec>& organizations,
                        const std::vector<std::string>& gateways,
                        uint32_t client);

/// @return the MSPs of a network: those of the organisations and the orderers'.
std::set<std::string> GetMspIds(const std::vector<OrganizationSpec>& organizations);

} // namespace iotledger
} // namespace ns3

#endif /* ORGANIZATION_SPEC_H */
