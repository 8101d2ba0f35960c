/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "block-committer.h"

#include "couch-db-client.h"
#include "fabric-common.pb.h"
#include "fabric-peer.pb.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/cause-code.h"
#include "ns3/cause-observer.h"
#include "ns3/class-log.h"
#include "ns3/scale-time.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DECLARE(FabricPeer);

BlockCommitter::BlockCommitter(const PeerRuntime& runtime,
                               PeerChannel& channel,
                               PrivateDataPuller& puller)
    : m_runtime(runtime),
      m_channel(channel),
      m_validator(runtime, channel),
      m_privateData(runtime, channel, puller)
{
}

bool
BlockCommitter::IsHalted() const
{
    return m_isHalted;
}

ResourceLoad
BlockCommitter::GetPrivateDataLoad() const
{
    return m_privateData.GetLoad();
}

void
BlockCommitter::Continue()
{
    if (m_isBusy)
    {
        return;
    }
    if (const auto bytes = m_channel.buffer.Take())
    {
        m_isBusy = true;
        Validate(*bytes);
    }
}

void
BlockCommitter::Validate(const SharedBytes& bytes)
{
    m_block = DecodedBlock::Share(bytes); // it was verified on its arrival
    if (!m_channel.kept.ledger.IsNext(m_block->Get()))
    {
        if (m_runtime.settings.release->checksPreviousHash)
        {
            Refuse();
        }
        else
        {
            Halt(m_block->GetNumber(), CauseCode::UNLINKED_BLOCK, "");
        }
        return;
    }
    if (auto* causes = CauseObserver::Get())
    {
        const uint64_t number = m_block->GetNumber();
        causes->Resume({&m_channel, number},
                       CauseObserver::Kind::QUEUE,
                       "wait behind earlier blocks");
        causes->NameSubject(Format("validation of block {}", number));
    }
    SetCommitting(true);
    m_stageBegan = Simulator::Now();
    m_bytes = bytes.GetSize();
    m_transactions = m_block->Get().data().data_size();
    m_validator.Validate(*m_block, [this](const std::vector<uint8_t>& codes) {
        if (const auto& failure = m_validator.GetFailure())
        {
            Halt(m_block->GetNumber(), failure->cause, failure->detail);
            return;
        }
        Decode(codes);
    });
}

void
BlockCommitter::Refuse()
{
    m_channel.buffer.RefuseTaken();
    m_runtime.traces.blockRefused(m_channel.GetName(),
                                  m_block->GetNumber(),
                                  DescribeCause(CauseCode::UNLINKED_BLOCK));
    m_block.reset();
    m_isBusy = false;
}

void
BlockCommitter::Halt(uint64_t block, CauseCode cause, const std::string& detail)
{
    // Only a VSCCExecutionFailureError ends deliverPayloads without a panic.
    const bool isPanic = cause != CauseCode::MALFORMED_KEY_POLICY;
    m_isHalted = true;
    SetCommitting(false);
    m_runtime.traces.halted({m_channel.GetName(), block, cause, detail, isPanic});
    if (isPanic)
    {
        m_runtime.Panic();
    }
}

Time
BlockCommitter::GetCost(Time fixed, Time each) const
{
    return ScaleTime(fixed + each * m_transactions, m_runtime.costs.commitFactor);
}

void
BlockCommitter::Decode(const std::vector<uint8_t>& codes)
{
    m_codes = codes;
    m_validation = Simulator::Now() - m_stageBegan;
    m_runtime.traces.blockValidated(m_channel.GetName(), m_block->GetNumber());
    const Time cost = GetCost(Time(), m_runtime.costs.decodeTransaction);
    if (cost.IsZero()) // even an empty task would wait for a thread
    {
        GatherPrivateData();
        return;
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->NameSubject(Format("decoding of block {}", m_block->GetNumber()));
    }
    m_runtime.Run(cost, [this] { GatherPrivateData(); });
}

void
BlockCommitter::GatherPrivateData()
{
    m_runtime.traces.blockDecoded(m_channel.GetName(), m_block->GetNumber());
    SetCommitting(false); // a wait for private data is not CouchDB's
    m_privateData.Retrieve(m_validator.GetPrivateWriters(), m_codes, [this] { Append(); });
}

void
BlockCommitter::Append()
{
    if (auto* causes = CauseObserver::Get())
    {
        causes->NameSubject(Format("commit of block {}", m_block->GetNumber()));
    }
    m_stageBegan = Simulator::Now();
    m_bytes += m_privateData.GetBytes();
    SetCommitting(true);
    if (m_channel.couchDb)
    {
        m_channel.couchDb->Preload(m_block->Get(), m_codes, [this] { WriteBlock(); });
        return;
    }
    WriteBlock();
}

void
BlockCommitter::SetCommitting(bool isCommitting)
{
    if (m_channel.couchDb)
    {
        m_channel.couchDb->SetCommitting(isCommitting);
    }
}

void
BlockCommitter::WriteBlock()
{
    const auto& costs = m_runtime.costs;
    m_runtime.Run(GetCost(costs.appendBlock + CostOfBytes(costs.commitByte, m_bytes),
                          costs.stateValidateTransaction + costs.appendTransaction),
                  [this] { m_runtime.Sync(m_bytes, [this] { Index(); }); });
}

void
BlockCommitter::Index()
{
    m_runtime.RunAfterSync(GetCost(m_runtime.costs.indexBlock), [this] {
        m_runtime.Sync(m_runtime.costs.indexEntryBytes * m_transactions,
                       [this] { m_channel.lock.LockForWriting([this] { WriteState(); }); });
    });
}

void
BlockCommitter::WriteState()
{
    const auto& costs = m_runtime.costs;
    // Nobody reads the state until the lock is released, so it may change at once.
    m_commit = m_channel.kept.ledger.CommitBlock(*m_block, m_codes);
    m_privateData.Commit(m_commit);
    m_isUnreported = true;
    if (!m_commit.conflicts.empty())
    {
        m_runtime.traces.conflictsFound(m_channel.GetName(), m_commit.number, m_commit.conflicts);
    }
    if (m_commit.codes.size() == 1 && m_commit.codes.front() == fabric::VALID)
    {
        // If this is a configuration, it is applied at once, so that it fits the ledger after a
        // crash.
        m_channel.Configure(m_channel.kept.ledger.GetBlock(m_commit.number));
    }
    m_runtime.RunAfterSync(GetCost(costs.writeState, costs.writeStateTransaction), [this] {
        m_runtime.Sync(m_commit.stateBytes, [this] {
            const auto written = [this] {
                if (const auto& db = m_channel.couchDb; db && !db->GetRefusal().empty())
                {
                    Halt(m_commit.number, CauseCode::DOCUMENT_TOO_LARGE, db->GetRefusal());
                    return;
                }
                m_channel.lock.UnlockForWriting();
                WriteHistory();
            };
            m_channel.couchDb ? m_channel.couchDb->Write(m_commit.number, written) : written();
        });
    });
}

void
BlockCommitter::WriteHistory()
{
    const auto& costs = m_runtime.costs;
    m_runtime.RunAfterSync(GetCost(costs.writeHistory, costs.writeHistoryTransaction), [this] {
        m_runtime.Sync(m_runtime.costs.indexEntryBytes * m_commit.historyWrites,
                       [this] { Finish(); });
    });
}

void
BlockCommitter::Finish()
{
    SetCommitting(false);
    Report();
    const auto commit = std::exchange(m_commit, {});
    m_block.reset();
    for (std::size_t i = 0; i < commit.codes.size(); i++)
    {
        m_channel.notifier.Notify(commit.txIds[i], commit.number, commit.codes[i]);
    }
    m_channel.NotifyWatchers();
    m_isBusy = false;
    Continue();
}

void
BlockCommitter::Report()
{
    if (!std::exchange(m_isUnreported, false))
    {
        return;
    }
    const auto& commit = m_commit;
    for (std::size_t i = 0; i < commit.codes.size(); i++)
    {
        if (commit.codes[i] != fabric::VALID)
        {
            m_runtime.traces.transactionRejected(m_channel.GetName(),
                                                 commit.number,
                                                 commit.txIds[i],
                                                 commit.codes[i]);
        }
    }
    m_runtime.traces.blockTimed(m_channel.GetName(),
                                commit.number,
                                static_cast<uint32_t>(commit.codes.size()),
                                m_validation,
                                Simulator::Now() - m_stageBegan);
    IOT_LOG_INFO(FabricPeer,
                 m_runtime.environment.name
                     << " committed block " << commit.number << " of " << m_channel.GetName()
                     << ": " << commit.validTransactions << " of " << commit.codes.size()
                     << " transactions are valid");
    m_runtime.traces.blockCommitted(m_channel.GetName(),
                                    commit.number,
                                    static_cast<uint32_t>(commit.codes.size()),
                                    commit.validTransactions);
}

} // namespace iotledger
} // namespace ns3
