/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-reader.h"

#include "cell-spelling.h"
#include "fabric-rows.h"
#include "limited-table.h"

#include "ns3/block-hash.h"
#include "ns3/chaincode-stub.h"
#include "ns3/fabric-ledger.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-network.h"
#include "ns3/private-write-set.h"
#include "ns3/signature-policy.h"
#include "ns3/transaction-check.h"

#include <map>
#include <tuple>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Finds the transactions that wrote the values of a ledger. It decodes each block once.
class WriterIndex
{
  public:
    explicit WriterIndex(const FabricLedger& ledger)
        : m_ledger(ledger)
    {
    }

    const std::string& GetTransactionId(const StateVersion& version)
    {
        auto& ids = m_ids[version.block];
        if (ids.empty())
        {
            fabric::Block block;
            DecodeMessage(block, m_ledger.GetBlock(version.block));
            for (const auto& envelope : block.data().data())
            {
                ids.push_back(CheckTransaction(envelope)->transactionId);
            }
        }
        return ids.at(version.transaction);
    }

  private:
    const FabricLedger& m_ledger;
    std::map<uint64_t, std::vector<std::string>> m_ids; //!< by block
};

/// @return the object type and the attributes of a composite key; both are empty for other keys
std::pair<std::string, std::vector<std::string>>
FindKeyParts(const std::string& key)
{
    if (key.size() < 2 || key.front() != '\0' || key.back() != '\0')
    {
        return {};
    }
    return ChaincodeStub::SplitCompositeKey(key);
}

/// @return the endorsement policy of a key as text; empty if it has none
std::string
FindKeyPolicyText(const StateDatabase& state,
                  const std::string& chaincode,
                  const std::string& collection,
                  const std::string& key)
{
    const auto* encoded =
        collection.empty()
            ? state.FindPolicy(chaincode, key)
            : state.FindPolicy(GetHashedNamespace(chaincode, collection), Sha256({key}));
    if (!encoded)
    {
        return "";
    }
    const auto policy = SignaturePolicy::Decode(SharedBytes(*encoded));
    return policy ? policy->ToString() : *encoded;
}

} // namespace

LedgerReader::LedgerReader(const FabricNetwork& network, std::string channel, uint64_t run)
    : m_network(network),
      m_channel(std::move(channel)),
      m_run(run)
{
    for (const auto& peer : network.GetPeers(m_channel))
    {
        const auto& ledger = peer->GetLedger(m_channel);
        if (!m_longest || ledger.GetHeight() > m_longest->GetHeight())
        {
            m_longest = &ledger;
        }
    }
}

void
LedgerReader::AddState(LimitedTable& table) const
{
    for (const auto& peer : m_network.GetPeers(m_channel))
    {
        AddState(table, peer->GetEnvironment().name, peer->GetLedger(m_channel));
    }
}

void
LedgerReader::AddState(LimitedTable& table,
                       const std::string& peer,
                       const FabricLedger& ledger) const
{
    const auto& state = ledger.GetState();
    WriterIndex writers(ledger);
    for (const auto& name : state.ListNamespaces())
    {
        const auto [chaincode, collection] = SplitPrivateNamespace(name);
        if (chaincode == "_lifecycle" || !FindHashedCollection(name).empty())
        {
            continue;
        }
        const auto all = state.FindRange(name, "", "");
        for (auto entry = all.begin; entry != all.end && !table.IsTooLarge(); ++entry)
        {
            const auto& [key, stored] = *entry->second;
            const auto [objectType, attributes] = FindKeyParts(key);
            StateRow row;
            row.run = m_run;
            row.channel = m_channel;
            row.peer = peer;
            row.chaincode = chaincode;
            row.collection = collection;
            row.key = SpellCell(key);
            row.value = SpellCell(stored.value);
            row.objectType = SpellCell(objectType);
            row.attributes = SpellList(attributes);
            row.policy = SpellCell(FindKeyPolicyText(state, chaincode, collection, key));
            row.block = stored.version.block;
            row.transaction = writers.GetTransactionId(stored.version);
            row.blocksBehind = m_longest->GetHeight() - ledger.GetHeight();
            table.Add(&row);
        }
    }
}

void
LedgerReader::AddEvents(LimitedTable& table) const
{
    for (uint64_t number = 1; number < m_longest->GetHeight() && !table.IsTooLarge(); ++number)
    {
        fabric::Block block;
        DecodeMessage(block, m_longest->GetBlock(number));
        const auto& codes = block.metadata().metadata(fabric::TRANSACTIONS_FILTER);
        for (int i = 0; i < block.data().data_size(); ++i)
        {
            if (static_cast<uint8_t>(codes[i]) != fabric::VALID)
            {
                continue;
            }
            const auto transaction = CheckTransaction(block.data().data(i));
            fabric::ChaincodeEvent event;
            if (transaction->event.IsEmpty() || !DecodeMessage(event, transaction->event))
            {
                continue;
            }
            ChaincodeEventRow row;
            row.run = m_run;
            row.channel = m_channel;
            row.chaincode = transaction->chaincode;
            row.event = SpellCell(event.event_name());
            row.payload = SpellCell(event.payload());
            row.block = number;
            row.transaction = transaction->transactionId;
            table.Add(&row);
        }
    }
}

} // namespace iotledger
} // namespace ns3
