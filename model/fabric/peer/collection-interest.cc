/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "collection-interest.h"

namespace ns3
{
namespace iotledger
{

bool
AddCollectionCalls(const fabric::NsReadWriteSet& sets,
                   const std::set<PrivateSimulator::Name>& valuesRead,
                   fabric::ChaincodeInterest& interest)
{
    bool hasPrivateWrites = false;
    for (const auto& collection : sets.collection_hashed_rwset())
    {
        const bool isWritten = !collection.pvt_rwset_hash().empty();
        const bool isRead = valuesRead.count({sets.namespace_(), collection.collection_name()}) > 0;
        hasPrivateWrites |= isWritten;
        if (isWritten || isRead)
        {
            auto& call = *interest.add_chaincodes();
            call.set_name(sets.namespace_());
            call.add_collection_names(collection.collection_name());
            call.set_no_private_reads(!isRead);
        }
    }
    fabric::KVRWSet set;
    return !hasPrivateWrites || !set.ParseFromString(sets.rwset()) || !set.writes().empty() ||
           !set.metadata_writes().empty();
}

bool
MayEndorse(CollectionStore& collections,
           const fabric::ChaincodeInterest& interest,
           const std::string& mspId)
{
    for (const auto& call : interest.chaincodes())
    {
        for (const auto& name : call.collection_names())
        {
            const auto collection = collections.Find(call.name(), name);
            if (!call.no_private_reads() && (!collection || !collection->AdmitsPeersOf(mspId)))
            {
                return false;
            }
        }
    }
    return true;
}

std::string
ProtectTransientData(fabric::ChaincodeInterest& interest)
{
    std::string names;
    for (auto& call : *interest.mutable_chaincodes())
    {
        if (call.no_private_reads())
        {
            call.set_no_private_reads(false);
            for (const auto& name : call.collection_names())
            {
                names += (names.empty() ? "" : " ") + name;
            }
        }
    }
    return names;
}

} // namespace iotledger
} // namespace ns3
