/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-events.h"

#include "cell-spelling.h"
#include "fabric-peer.pb.h"

#include "ns3/cause-code.h"
#include "ns3/event-log.h"
#include "ns3/fabric-network.h"
#include "ns3/remote-error.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"
#include "ns3/utf8.h"

namespace ns3
{
namespace iotledger
{

namespace
{

using Text = const std::string&;

void
RecordConsensusEvent(EventLog& events,
                     const std::string& orderer,
                     const std::string& channel,
                     const std::string& event,
                     uint64_t number,
                     const std::string& cause)
{
    const auto text = std::to_string(number);
    auto fields = EventFields().Channel(channel);
    if (event == "complaint")
    {
        events.Add(orderer,
                   "complaint",
                   Format("{} asks for view {}: {}", channel, text, cause),
                   fields.Cause(ReadRemoteError(cause).cause, cause));
    }
    else if (event == "stepped-down")
    {
        events.Add(orderer, "leader-stepped-down", Format("{} term {}", channel, text), fields);
    }
    else if (event == "caught-up")
    {
        events.Add(orderer,
                   "caught-up",
                   Format("{} blocks fetched: {}", channel, text),
                   fields.Count(number));
    }
    else if (event == "pool-full")
    {
        events.Add(orderer,
                   "pool-full",
                   Format("{} requests in the pool: {}", channel, text),
                   fields);
    }
    else if (event == "halted")
    {
        events.Add(orderer,
                   "halted",
                   Format("{} block {}: {}", channel, text, cause),
                   fields.Cause(cause));
    }
}

void
WatchOrdererEvents(Ptr<FabricOrderer> orderer, const std::string& name, EventLog& events)
{
    orderer->TraceConnectWithoutContext(
        "MessagesLost",
        MakeSink<Text, uint64_t>([&events, name](Text channel, uint64_t count) {
            events.Add(name,
                       "messages-lost",
                       Format("{} {} acknowledged, not ordered", channel, count),
                       EventFields().Channel(channel).Count(count));
        }));
    orderer->TraceConnectWithoutContext(
        "ConsensusEvent",
        MakeSink<Text, Text, uint64_t, Text>(
            [&events, name](Text channel, Text event, uint64_t number, Text cause) {
                RecordConsensusEvent(events, name, channel, event, number, cause);
            }));
}

void
WatchPrivateData(Ptr<FabricPeer> peer, const std::string& name, EventLog& events)
{
    peer->TraceConnectWithoutContext(
        "PrivateDataAwaited",
        MakeSink<Text, uint64_t, uint32_t, Time>(
            [&events, name](Text channel, uint64_t block, uint32_t missing, Time waited) {
                auto detail = Format("{} block {} waited {:f} s for private data",
                                     channel,
                                     block,
                                     waited.GetSeconds());
                if (missing == 0)
                {
                    events.Add(name,
                               "private-data-late",
                               detail,
                               EventFields().Channel(channel).Duration(waited));
                    return;
                }
                events.Add(name,
                           "private-data-missing",
                           Format("{}; write sets still missing: {}", detail, missing),
                           EventFields().Channel(channel).Count(missing).Duration(waited));
            }));
    peer->TraceConnectWithoutContext(
        "PrivateDataReconciled",
        MakeSink<Text, uint32_t>([&events, name](Text channel, uint32_t count) {
            events.Add(name,
                       "private-data-reconciled",
                       Format("{} write sets fetched: {}", channel, count),
                       EventFields().Channel(channel).Count(count));
        }));
}

void
WatchPeerEvents(Ptr<FabricPeer> peer, const std::string& name, EventLog& events)
{
    peer->TraceConnectWithoutContext(
        "TransactionRejected",
        MakeSink<Text, uint64_t, Text, uint8_t>(
            [&events, name](Text channel, uint64_t number, Text, uint8_t code) {
                // Honest clients meet read conflicts, too: conflicts.csv has them.
                if (code != fabric::MVCC_READ_CONFLICT && code != fabric::PHANTOM_READ_CONFLICT)
                {
                    const std::string reason =
                        fabric::TxValidationCode_Name(static_cast<fabric::TxValidationCode>(code));
                    events.Add(name,
                               "rejected",
                               Format("{} block {}: {}", channel, number, reason),
                               EventFields().Channel(channel).Code(reason));
                }
            }));
    peer->TraceConnectWithoutContext(
        "ProposalRefused",
        MakeSink<Text, Text, Text>([&events, name](Text channel, Text, Text reason) {
            // A real program may name any channel, also one that looks like a formula.
            events.Add(name,
                       "refused",
                       Format("channel {}: {}", channel, reason),
                       EventFields().Channel(channel).Cause(reason));
        }));
    peer->TraceConnectWithoutContext(
        "CensorshipSuspected",
        MakeSink<Text, Text, uint64_t, Time>(
            [&events, name](Text channel, Text endpoint, uint64_t number, Time waited) {
                const auto orderer = endpoint.substr(0, endpoint.rfind(':'));
                events.Add(name,
                           "censorship-suspected",
                           Format("{} block {} has not come from {}", channel, number, orderer),
                           EventFields().Channel(channel).Peer(orderer).Duration(waited));
            }));
    peer->TraceConnectWithoutContext(
        "Halted",
        MakeSink<const PeerHalt&>([&events, name](const PeerHalt& halt) {
            constexpr std::size_t LONGEST = 300; // [B] a chaincode has chosen the key
            const auto reason = DescribeCause(halt.cause, QuoteText(halt.detail, LONGEST));
            events.Add(name,
                       halt.isPanic ? "peer-panicked" : "commits-aborted",
                       Format("{} block {}: {}", halt.channel, halt.block, reason),
                       EventFields().Channel(halt.channel).Cause(halt.cause, reason));
        }));
    peer->TraceConnectWithoutContext(
        "BlockRefused",
        MakeSink<Text, uint64_t, Text>([&events, name](Text channel, uint64_t number, Text reason) {
            events.Add(name,
                       "refused",
                       Format("{} block {}: {}", channel, number, reason),
                       EventFields().Channel(channel).Cause(reason));
        }));
}

} // namespace

void
RecordLedgerEvents(const FabricNetwork& network, EventLog& events)
{
    for (std::size_t i = 0; i < network.GetOrderers().size(); ++i)
    {
        WatchOrdererEvents(network.GetOrderers()[i],
                           network.GetParticipants()[i].environment.name,
                           events);
    }
    for (const auto& peer : network.GetPeers())
    {
        WatchPeerEvents(peer, peer->GetEnvironment().name, events);
        WatchPrivateData(peer, peer->GetEnvironment().name, events);
    }
}

} // namespace iotledger
} // namespace ns3
