/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COUCH_INDEXES_H
#define COUCH_INDEXES_H

#include "ns3/couch-state.h"

namespace ns3
{
namespace iotledger
{

class ScenarioFields;
class ScenarioPoint;

/**
 * @return the indexes of a scenario's chaincodes, by the namespace of the public state or of a
 * collection. They are those of the key `indexes`, or else the files in the chaincode's folder:
 *
 *     META-INF/statedb/couchdb/indexes/NAME.json
 *     META-INF/statedb/couchdb/collections/COLLECTION/indexes/NAME.json
 *
 * As in CouchDB, an index replaces an earlier one with the same ddoc and name. As on a peer, a file
 * that only CouchDB refuses is skipped. Internal.
 *
 * @throws ScenarioError for any other index that Fabric or CouchDB would refuse
 */
CouchState::Indexes ReadCouchIndexes(const ScenarioFields& scenario);

/// Gives `fabric.stateDatabase` and `indexes` their usual spellings, replaces a folder in `indexes`
/// by its definitions, and checks the indexes if they are used. Internal. @throws ScenarioError
void ReadStateDatabase(ScenarioPoint& point);

} // namespace iotledger
} // namespace ns3

#endif /* COUCH_INDEXES_H */
