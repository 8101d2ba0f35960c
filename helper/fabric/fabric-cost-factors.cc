/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-cost-factors.h"

#include "ns3/double.h"

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(FabricCostFactors);

TypeId
FabricCostFactors::GetTypeId()
{
    static TypeId tid = [] {
        using Factors = FabricCostFactors;
        auto id = TypeId("ns3::iotledger::FabricCostFactors")
                      .SetParent<Object>()
                      .SetGroupName("IotLedger")
                      .AddConstructor<Factors>();
        const auto add = [&id](const char* name, double Factors::*factor, const std::string& cost) {
            id.AddAttribute(name,
                            "Factor that multiplies " + cost + ".",
                            DoubleValue(1),
                            MakeDoubleAccessor(factor),
                            MakeDoubleChecker<double>(0.01, 100));
        };
        add("Validation",
            &Factors::validation,
            "the CPU time that peers spend validating blocks, including signature checks");
        add("Commit",
            &Factors::commit,
            "the CPU time that peers spend committing blocks, and all CPU time of CouchDB");
        add("Disk",
            &Factors::disk,
            "the latency of a synchronous disk write on the hosts of peers and orderers");
        add("Endorsement",
            &Factors::endorsement,
            "the CPU time that peers spend on endorsement, the gateway service and gossip");
        add("Chaincode", &Factors::chaincode, "the CPU time of chaincode processes");
        add("Ordering", &Factors::ordering, "the CPU time of orderers");
        add("Client", &Factors::client, "the CPU time of Fabric client processes");
        add("CouchDb", &Factors::couchDb, "the CPU time of CouchDB");
        return id;
    }();
    return tid;
}

void
FabricCostFactors::MultiplyBy(const FabricCostFactors& other)
{
    validation *= other.validation;
    commit *= other.commit;
    disk *= other.disk;
    endorsement *= other.endorsement;
    chaincode *= other.chaincode;
    ordering *= other.ordering;
    client *= other.client;
    couchDb *= other.commit;
}

double
FabricCostFactors::GetOfProcess(const std::string& role) const
{
    return role == "peer"        ? endorsement
           : role == "chaincode" ? chaincode
           : role == "orderer"   ? ordering
           : role == "couchdb"   ? couchDb
                                 : client;
}

} // namespace iotledger
} // namespace ns3
