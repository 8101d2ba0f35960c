/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COUCH_DB_SERVERS_H
#define COUCH_DB_SERVERS_H

#include "ns3/couch-db.h"
#include "ns3/csv-table.h"

#include <string>

namespace ns3
{
namespace iotledger
{

class FabricCostProfile;
class FabricNetwork;
struct SharedNetwork;

/**
 * @brief Puts a CouchDb beside each peer of a scenario, has its resources and its load sampled, and
 * records its rich queries. Internal.
 */
class CouchDbServers
{
  public:
    explicit CouchDbServers(SharedNetwork& network); //!< @param network must outlive this

    /// @param profile null: the default costs @param stream first random stream of the processes
    /// @param factor multiplies the costs @return how many streams it took
    int64_t Install(const FabricNetwork& fabric,
                    const FabricCostProfile* profile,
                    double factor,
                    int64_t stream);

    void Write(const std::string& folder) const; //!< queries.csv

  private:
    void Record(const std::string& peer, const CouchDb::Answered& query);

    SharedNetwork& m_network;
    CsvTable m_queries;
};

} // namespace iotledger
} // namespace ns3

#endif /* COUCH_DB_SERVERS_H */
