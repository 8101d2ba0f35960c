/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "execution-difference.h"

#include "fabric-rwset.pb.h"

#include "ns3/block-hash.h"
#include "ns3/fabric-proposal.h"
#include "ns3/signature-policy.h"
#include "ns3/text-format.h"
#include "ns3/written-keys.h"

#include <algorithm>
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

/// What a peer says if it has a private key's hash, but not its value (Hyperledger Fabric v3.1.4,
/// core/ledger/kvledger/txmgmt/txmgr/query_executor.go).
constexpr const char* LACKS_PRIVATE_VALUE = "private data matching public hash version is not";

using LedgerKey = std::tuple<std::string, std::string, std::string>; //!< chaincode, collection, key
using KeyTexts = std::map<LedgerKey, std::string>;

template <typename Read>
std::string
SpellReadVersion(const Read& read)
{
    return read.has_version() ? Format("block {}, transaction {}",
                                       read.version().block_num(),
                                       read.version().tx_num())
                              : "(absent)";
}

/// A decoded execution, with everything that can differ as text.
struct ExecutionContents
{
    explicit ExecutionContents(const ProposalExecution& execution)
    {
        for (const auto& bytes : execution.preimages)
        {
            const auto text = bytes.ToString();
            preimages[Sha256({text})] = text;
        }
        const auto action =
            DecodeChaincodeAction(execution.payload.ToString()).value_or(fabric::ChaincodeAction());
        response = action.response();
        event.ParseFromString(action.events());
        version = action.chaincode_id().version();
        fabric::TxReadWriteSet sets;
        sets.ParseFromString(action.results());
        for (const auto& set : sets.ns_rwset())
        {
            AddPublic(set);
            for (const auto& collection : set.collection_hashed_rwset())
            {
                AddPrivate(set.namespace_(), collection);
            }
            for (const auto& write : ListWrittenKeys(set))
            {
                if (write.policy)
                {
                    const auto policy = SignaturePolicy::Decode(SharedBytes(*write.policy));
                    const auto key = write.collection.empty() ? write.key : preimages[write.key];
                    policies[{set.namespace_(), write.collection, key}] =
                        policy ? policy->ToString() : *write.policy;
                }
            }
        }
    }

    void AddPublic(const fabric::NsReadWriteSet& sets)
    {
        const auto& name = sets.namespace_();
        fabric::KVRWSet set;
        set.ParseFromString(sets.rwset());
        for (const auto& read : set.reads())
        {
            reads[{name, "", read.key()}] = SpellReadVersion(read);
        }
        for (const auto& write : set.writes())
        {
            writes[{name, "", write.key()}] = write.is_delete() ? "(deleted)" : write.value();
        }
        for (const auto& range : set.range_queries_info())
        {
            ranges.emplace_back(name, range);
        }
    }

    void AddPrivate(const std::string& chaincode,
                    const fabric::CollectionHashedReadWriteSet& collection)
    {
        const auto& name = collection.collection_name();
        fabric::HashedRWSet set;
        set.ParseFromString(collection.hashed_rwset());
        for (const auto& read : set.hashed_reads())
        {
            reads[{chaincode, name, preimages[read.key_hash()]}] = SpellReadVersion(read);
        }
        for (const auto& write : set.hashed_writes())
        {
            writes[{chaincode, name, preimages[write.key_hash()]}] =
                write.is_purge()    ? "(purged)"
                : write.is_delete() ? "(deleted)"
                                    : preimages[write.value_hash()];
        }
    }

    std::string GetStatus() const
    {
        return std::to_string(response.status()) + (response.message().empty() ? "" : " ") +
               response.message();
    }

    std::map<std::string, std::string> preimages; //!< private keys and values, by their hashes
    fabric::Response response;
    fabric::ChaincodeEvent event;
    std::string version; //!< of the chaincode
    KeyTexts reads;
    KeyTexts writes;
    KeyTexts policies;
    /// With their chaincodes, in the order of the queries.
    std::vector<std::pair<std::string, fabric::RangeQueryInfo>> ranges;
};

/// @return whether @p shorter has read to its end, and lacks a key that @p longer found within it
bool
LacksKeyOfRange(const fabric::RangeQueryInfo& shorter, const fabric::RangeQueryInfo& longer)
{
    const int size = shorter.raw_reads().kv_reads_size();
    const auto& more = longer.raw_reads().kv_reads();
    return shorter.itr_exhausted() && size < more.size() &&
           (shorter.end_key().empty() || more[size].key() < shorter.end_key());
}

/// @return whether two queries from the same start have seen different states
bool
HaveSeenOtherStates(const fabric::RangeQueryInfo& one, const fabric::RangeQueryInfo& other)
{
    if (one.has_reads_merkle_hashes() || other.has_reads_merkle_hashes())
    {
        // Only the hashes of the results are known. A query that stops ends at its last key.
        const bool areOtherQueries =
            one.itr_exhausted() && other.itr_exhausted() && one.end_key() != other.end_key();
        return !areOtherQueries && one.SerializeAsString() != other.SerializeAsString();
    }
    const auto& reads = one.raw_reads().kv_reads();
    const auto& others = other.raw_reads().kv_reads();
    for (int i = 0; i < std::min(reads.size(), others.size()); i++)
    {
        if (reads[i].SerializeAsString() != others[i].SerializeAsString())
        {
            return true;
        }
    }
    return LacksKeyOfRange(one, other) || LacksKeyOfRange(other, one);
}

std::string
SpellRangeRead(const fabric::RangeQueryInfo& range)
{
    const auto count = range.has_reads_merkle_hashes()
                           ? std::string("many")
                           : std::to_string(range.raw_reads().kv_reads_size());
    return Format("keys read: {}, from {}{}",
                  count,
                  range.start_key(),
                  range.end_key().empty() ? "" : " to " + range.end_key());
}

/// Lists the differences of two executions, the most telling first.
class DifferenceList
{
  public:
    DifferenceList(const ExecutionContents& one, const ExecutionContents& other)
    {
        AddValues("read-version", one.reads, other.reads);
        const auto ranges = std::max(one.ranges.size(), other.ranges.size());
        std::vector<std::size_t> otherQueries;
        for (std::size_t i = 0; i < ranges; i++)
        {
            if (!AddRangeResults(one, other, i))
            {
                otherQueries.push_back(i);
            }
        }
        hasOtherState = !found.empty();
        if (one.response.status() != other.response.status())
        {
            Add("status", {}, one.GetStatus(), other.GetStatus());
        }
        AddValues("written-value", one.writes, other.writes);
        AddKeys("written-keys", one.writes, other.writes);
        AddValues("key-policy", one.policies, other.policies);
        AddKeys("key-policy", one.policies, other.policies);
        AddKeys("read-keys", one.reads, other.reads);
        for (const auto i : otherQueries)
        {
            AddRange("range-bounds", one, other, i);
        }
        const LedgerKey event{"", "", one.event.event_name()};
        Add("event", event, one.event.event_name(), other.event.event_name());
        Add("event", event, one.event.payload(), other.event.payload());
        Add("response", {}, one.response.payload(), other.response.payload());
        if (one.response.status() == other.response.status())
        {
            Add("response", {}, one.response.message(), other.response.message());
        }
        Add("chaincode-version", {}, one.version, other.version);
    }

    std::vector<ExecutionDifference> found;
    bool hasOtherState{false}; //!< something that both have read differs

  private:
    void Add(const char* what,
             const LedgerKey& where,
             const std::string& value,
             const std::string& other)
    {
        if (value != other)
        {
            const auto& [chaincode, collection, key] = where;
            const bool isHash = !collection.empty() && what == std::string_view("written-value");
            found.push_back(
                {"", isHash ? "private-hash" : what, chaincode, collection, key, value, other, 0});
        }
    }

    void AddValues(const char* what, const KeyTexts& one, const KeyTexts& other)
    {
        for (const auto& [key, value] : one)
        {
            if (const auto same = other.find(key); same != other.end())
            {
                Add(what, key, value, same->second);
            }
        }
    }

    /// Adds the keys that only one has, each with one that only the other has, if there is one.
    void AddKeys(const char* what, const KeyTexts& one, const KeyTexts& other)
    {
        const auto listOwn = [](const KeyTexts& all, const KeyTexts& without) {
            std::vector<LedgerKey> keys;
            for (const auto& [key, value] : all)
            {
                if (without.count(key) == 0)
                {
                    keys.push_back(key);
                }
            }
            return keys;
        };
        const auto own = listOwn(one, other);
        const auto others = listOwn(other, one);
        for (std::size_t i = 0; i < std::max(own.size(), others.size()); i++)
        {
            const auto name = [i](const std::vector<LedgerKey>& keys) {
                return i < keys.size() ? std::get<2>(keys[i]) : "(none)";
            };
            const auto& [chaincode, collection, key] = i < own.size() ? own[i] : others[i];
            found.push_back({"", what, chaincode, collection, key, name(own), name(others), 0});
        }
    }

    /// @return false if the queries number @p i differ in another way than by the state they saw
    bool AddRangeResults(const ExecutionContents& one,
                         const ExecutionContents& other,
                         std::size_t i)
    {
        if (i >= one.ranges.size() || i >= other.ranges.size())
        {
            return false;
        }
        const auto& [chaincode, range] = one.ranges[i];
        const auto& [otherChaincode, otherRange] = other.ranges[i];
        if (chaincode != otherChaincode || range.start_key() != otherRange.start_key())
        {
            return false;
        }
        if (HaveSeenOtherStates(range, otherRange))
        {
            AddRange("range-results", one, other, i);
            return true;
        }
        return range.SerializeAsString() == otherRange.SerializeAsString();
    }

    void AddRange(const char* what,
                  const ExecutionContents& one,
                  const ExecutionContents& other,
                  std::size_t i)
    {
        const auto spell = [i](const ExecutionContents& contents) {
            return i < contents.ranges.size() ? SpellRangeRead(contents.ranges[i].second)
                                              : "(none)";
        };
        const auto& [chaincode, range] = (i < one.ranges.size() ? one : other).ranges[i];
        found.push_back({"", what, chaincode, "", range.start_key(), spell(one), spell(other), 0});
    }
};

} // namespace

ExecutionDifference
ExecutionDifference::Find(const ProposalExecution& one, const ProposalExecution& other)
{
    const ExecutionContents first(one);
    const ExecutionContents second(other);
    const DifferenceList list(first, second);
    ExecutionDifference difference;
    difference.what = "other";
    if (!list.found.empty())
    {
        difference = list.found.front();
    }
    difference.count = std::max<uint64_t>(list.found.size(), 1);
    const auto lacksValue = [](const ExecutionContents& contents) {
        return contents.response.message().find(LACKS_PRIVATE_VALUE) != std::string::npos;
    };
    const bool haveOtherHeights = one.height != other.height;
    const auto isInDoubt = [haveOtherHeights](const ProposalExecution& execution) {
        return execution.hasUsedOtherChannel || (haveOtherHeights && execution.hasUnrecordedReads);
    };
    difference.cause = haveOtherHeights && list.hasOtherState    ? "block-height"
                       : lacksValue(first) != lacksValue(second) ? "private-data"
                       : isInDoubt(one) || isInDoubt(other)      ? "unknown"
                                                                 : "chaincode";
    return difference;
}

} // namespace iotledger
} // namespace ns3
