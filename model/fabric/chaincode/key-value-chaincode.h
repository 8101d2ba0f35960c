/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_VALUE_CHAINCODE_H
#define KEY_VALUE_CHAINCODE_H

#include "ns3/asset-transfer-basic.h"

namespace ns3
{
namespace iotledger
{

/**
 * @brief The chaincode `key-value`. Each function makes the calls of the stub that it names, so
 * that a scenario can show what these calls cost. Internal.
 *
 *     Noop()                   Put(key, value)          Get(key)          Del(key)
 *     PutT(key)                Put2(key, key, value)    GetPut(read, written, value)
 *     Fill(first, count)       CreateAsset(id, color, size, owner, appraisedValue)
 *     Range(start, end)        RangePut(start, end, key)   RangePage(start, end, size, bookmark)
 *     Query(query)             QueryPut(query, key)        QueryPage(query, size, bookmark)
 *     PutEP(key, value, policy)           SetEP(key, policy)        GetEP(key)
 *     PutPrivate(collection, key…)        GetPrivate(collection, key)
 *     GetPutPrivate(collection, key)      GetPrivateHash(collection, key)
 *     DelPrivate(collection, key)         PurgePrivate(collection, key)
 *     RangePrivate(collection, start, end)      RangePrivatePut(collection, start, end)
 *     QueryPrivate(collection, query)           SetPrivateEP(collection, key, policy)
 *     GetPrivateEP(collection, key)             Call(chaincode, function, argument…)
 *
 * PutT, PutPrivate and GetPutPrivate write the first value of the transient data. Ranges and
 * queries return "RESULTS BYTES", and pages add their bookmark. A policy is a list of MSP IDs with
 * commas, all of which must endorse, or a signature policy; an empty one removes the key's policy.
 *
 * Fill writes JSON documents of about 72 B under the keys k000000, k000001 and so on. Document i
 * has the Color blue, the Owner "o" and i / 10, and i mod 10 as its Size and AppraisedValue.
 */
class KeyValueChaincode : public Chaincode
{
  public:
    ChaincodeResponse Invoke(ChaincodeStub& stub) override;

  private:
    AssetTransferBasic m_assets; //!< serves CreateAsset
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_VALUE_CHAINCODE_H */
