/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_COST_PROFILE_H
#define FABRIC_COST_PROFILE_H

#include "ns3/attribute.h"
#include "ns3/nstime.h"
#include "ns3/object-base.h"
#include "ns3/ptr.h"
#include "ns3/type-id.h"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ProfileFile;
struct ProfileValue;

/**
 * @ingroup iot-ledger
 * @brief The time that a Fabric network's programs take for their work on one kind of machine,
 * without cryptography, whose times CryptoProfile has.
 *
 * A YAML file, with times such as 135us:
 *
 *     name, description, library    texts
 *     host, disk                    attributes of Host and Disk
 *     process                       attributes of Process; a value, or one for each role of
 *                                   orderer, peer, chaincode, couchdb and client
 *       Variation                   sigma: the factor of a task's duration is log-normal, of mean 1
 *       CollectionInterval          [shortest, longest] core-time from one collection to the next
 *     peer, chaincode               attributes of FabricPeerCosts and ChaincodeCosts
 *     couchdb                       attributes of CouchDbCosts
 *     orderer, client               attributes of FabricOrdererCosts and FabricClientCosts
 *     fabric-gateway-node,          attributes of FabricClientCosts for the clients of these SDKs
 *     fabric-network                for Node.js; without such a section, client applies to them
 *     factors                       multiply groups of these costs: Validation, Commit, Disk,
 *                                   Endorsement, Chaincode, Ordering, Client, CouchDb
 *     network
 *       AddedDelay                  of the link of each orderer, peer and client; may be negative
 *
 * What is not written keeps the attribute's default.
 */
class FabricCostProfile
{
  public:
    /// @param nameOrPath a profile in the folder profiles/fabric or a file
    /// @throws std::invalid_argument with one line: file, line, key, what was expected.
    static FabricCostProfile Load(const std::string& nameOrPath);

    /// @return the name of the bundled profile that was measured with the same major version.
    /// @param version of a FabricRelease, such as 2.5
    static std::string NameMeasured(const std::string& version);

    const std::string& GetName() const;
    const std::string& GetDescription() const; //!< @return the machine
    const std::string& GetDigest() const;      //!< @return hexadecimal SHA-256 of the file
    Time GetAddedDelay() const;
    bool Has(const std::string& section) const; //!< whether it sets an attribute there

    /// Sets the attributes of @p object that a section has.
    /// @param section host, disk, peer, chaincode, couchdb, orderer, client, that of an SDK,
    /// factors, or process.ROLE
    void Configure(const std::string& section, ObjectBase& object) const;

  private:
    using Settings = std::vector<std::pair<std::string, Ptr<AttributeValue>>>; //!< by attribute

    explicit FabricCostProfile(const ProfileFile& file);

    /// Keeps one attribute of a section, once its value is known to be one that it takes.
    void Keep(const std::string& section,
              TypeId type,
              const std::string& attribute,
              const ProfileValue& value);

    std::string m_name;
    std::string m_description;
    std::string m_digest;
    std::map<std::string, Settings> m_sections;
    Time m_addedDelay;
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_COST_PROFILE_H */
