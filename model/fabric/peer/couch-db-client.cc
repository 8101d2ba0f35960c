/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "couch-db-client.h"

#include "fabric-common.pb.h"
#include "peer-runtime.h"

#include "ns3/cause-observer.h"
#include "ns3/fabric-ledger.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr int64_t COUCH_SHARDS = 2; // of a database: CouchDB 3, default.ini, [cluster] q

const char*
NameCouchRequest(const CouchRequest& request)
{
    switch (request.kind)
    {
    case CouchRequest::Kind::READ:
        return "CouchDB read";
    case CouchRequest::Kind::RANGE:
        return "CouchDB range query";
    case CouchRequest::Kind::QUERY:
        return request.index ? "CouchDB query with an index" : "CouchDB query without an index";
    case CouchRequest::Kind::LOOKUP:
        return "CouchDB version lookup";
    case CouchRequest::Kind::UPDATE:
        return "CouchDB bulk update";
    default:
        return "CouchDB savepoint";
    }
}

void
NameCouchSubject(std::string_view subject)
{
    if (auto* causes = CauseObserver::Get())
    {
        causes->NameSubject(std::string(subject));
    }
}

} // namespace

std::shared_ptr<CouchDbClient>
CouchDbClient::Open(const PeerRuntime& runtime, const std::string& channel, FabricLedger& ledger)
{
    const auto& node = runtime.environment.node;
    const auto server = node ? node->GetObject<CouchDb>() : nullptr;
    return server ? std::make_shared<CouchDbClient>(runtime, server, channel, ledger) : nullptr;
}

CouchDbClient::CouchDbClient(const PeerRuntime& runtime,
                             Ptr<CouchDb> server,
                             std::string channel,
                             FabricLedger& ledger)
    : m_runtime(runtime),
      m_server(server),
      m_channel(std::move(channel)),
      m_state(server->Open(m_channel, ledger.GetState()))
{
    ledger.SetStateObserver(m_state);
    SetCommitting(false); // a crash may have ended a commit
}

void
CouchDbClient::SetCommitting(bool isCommitting)
{
    m_server->SetCommitting(m_channel, isCommitting);
}

void
CouchDbClient::Preload(const fabric::Block& block, const std::vector<uint8_t>& codes, Done done)
{
    const auto subject = Format("commit of block {}", block.header().number());
    Start({m_state->Preload(block, codes), "", subject, std::move(done)});
}

void
CouchDbClient::Write(uint64_t block, Done done)
{
    Start({m_state->TakeWrites(), "", Format("commit of block {}", block), std::move(done)});
}

const std::string&
CouchDbClient::GetRefusal() const
{
    return m_state->GetRefusal();
}

void
CouchDbClient::Start(Sequence sequence)
{
    if (sequence.requests.empty())
    {
        sequence.done();
        return;
    }
    SendNext(std::make_shared<Sequence>(std::move(sequence)));
}

void
CouchDbClient::SendNext(const std::shared_ptr<Sequence>& sequence)
{
    if (sequence->sent == sequence->requests.size())
    {
        NameCouchSubject(sequence->subject);
        sequence->done();
        return;
    }
    const auto& requests = sequence->requests;
    const auto first = requests.begin() + static_cast<std::ptrdiff_t>(sequence->sent);
    const auto end = std::find_if(first + 1, requests.end(), [&first](const CouchRequest& next) {
        return !first->isConcurrent || !next.isConcurrent || next.kind != first->kind;
    });
    sequence->sent += end - first;
    std::for_each(first, end, [&](const CouchRequest& request) { SendOne(sequence, request); });
}

void
CouchDbClient::SendOne(const std::shared_ptr<Sequence>& sequence, const CouchRequest& request)
{
    const auto answered = [this, sequence, &request, begun = Simulator::Now()] {
        if (!request.shape.empty())
        {
            CountBatch(*sequence, request, Simulator::Now() - begun);
        }
        if (++sequence->answered == sequence->sent)
        {
            SendNext(sequence);
        }
    };
    if (request.index)
    {
        UpdateIndex({request.name, *request.index},
                    [this, &request, answered] { Send(request, answered); });
    }
    else
    {
        Send(request, answered);
    }
}

void
CouchDbClient::CountBatch(Sequence& sequence, const CouchRequest& batch, Time duration)
{
    auto& query = sequence.queries[batch.firstBatch];
    auto sum = batch;
    sum.documents += query.request.documents;
    sum.bytes += query.request.bytes;
    sum.examined += query.request.examined;
    sum.examinedBytes += query.request.examinedBytes;
    const auto index = batch.index ? m_state->GetIndexes(batch.name)[*batch.index].name : "";
    query = {m_channel, sequence.function, std::move(sum), index, query.duration + duration};
    if (batch.isLastBatch)
    {
        m_server->queried(query);
        sequence.queries.erase(batch.firstBatch);
    }
}

/// @param request lasts as long as @p done
void
CouchDbClient::Send(const CouchRequest& request, Done done)
{
    using Kind = CouchRequest::Kind;
    const auto& costs = m_server->GetCosts();
    const auto documents = static_cast<int64_t>(request.documents);
    Time serial;
    Time parallel = CostOfBytes(costs.byte, request.bytes + request.examinedBytes);
    Time own = costs.peerRequest + costs.peerDocument * documents;
    switch (request.kind)
    {
    case Kind::READ:
        serial = costs.read + std::exchange(parallel, Time());
        break;
    case Kind::RANGE:
    case Kind::QUERY:
        serial = request.kind == Kind::RANGE ? costs.range : costs.query;
        parallel += costs.examineDocument * static_cast<int64_t>(request.examined) +
                    costs.returnDocument * documents;
        break;
    case Kind::LOOKUP:
        serial = costs.lookup + costs.lookupDocument * documents;
        own = costs.peerRequest;
        break;
    case Kind::UPDATE:
        serial = costs.update;
        parallel += costs.updateDocument * documents;
        ScheduleIndexes(request.name);
        break;
    case Kind::SAVEPOINT:
        serial = costs.savepoint;
        // The committer syncs the documents, as it does with LevelDB.
        done = [this, done] { m_runtime.Sync(0, done); };
        break;
    }
    NameCouchSubject(NameCouchRequest(request));
    Work(serial, parallel, [this, own, done = std::move(done)] { m_runtime.Run(own, done); });
}

void
CouchDbClient::ScheduleIndexes(const std::string& name)
{
    for (IndexId index{name, 0}; index.second < m_state->GetIndexes(name).size(); index.second++)
    {
        if (!std::exchange(m_indexers[index].isScheduled, true))
        {
            m_runtime.After(m_server->GetCosts().indexDelay, [this, index] {
                m_indexers[index].isScheduled = false;
                UpdateIndex(index, [] {});
            });
        }
    }
}

void
CouchDbClient::UpdateIndex(const IndexId& index, Done done)
{
    auto& indexer = m_indexers[index];
    if (indexer.isRunning)
    {
        if (auto* causes = CauseObserver::Get())
        {
            causes->Defer("wait for CouchDB to update an index", done);
        }
        indexer.waiting.push_back(std::move(done));
        return;
    }
    const auto lag = static_cast<int64_t>(m_state->TakeLag(index.first, index.second));
    if (lag == 0)
    {
        done();
        return;
    }
    indexer.isRunning = true;
    NameCouchSubject("CouchDB index update");
    Work(Time(), m_server->GetCosts().indexDocument * lag, [this, index, &indexer, done] {
        indexer.isRunning = false;
        done();
        for (auto& waiting : std::exchange(indexer.waiting, {}))
        {
            UpdateIndex(index, std::move(waiting)); // blocks may have been written meanwhile
        }
    });
}

void
CouchDbClient::Work(Time serial, Time parallel, Done done)
{
    auto& process = m_server->GetProcess();
    process.Submit(serial, m_runtime.Guard([this, &process, parallel, done = std::move(done)] {
        if (parallel.IsZero())
        {
            done();
            return;
        }
        const auto left = std::make_shared<int64_t>(COUCH_SHARDS);
        for (int64_t shard = 0; shard < COUCH_SHARDS; shard++)
        {
            process.Submit(parallel / COUCH_SHARDS, m_runtime.Guard([left, done] {
                if (--*left == 0)
                {
                    done();
                }
            }));
        }
    }));
}

void
CouchSimulation::Enter(CouchDbClient* client)
{
    const auto isIt = [client](const auto& channel) { return channel.first == client; };
    if (client && std::none_of(m_channels.begin(), m_channels.end(), isIt))
    {
        client->m_state->BeginSimulation();
        m_channels.emplace_back().first = client;
    }
}

void
CouchSimulation::End(const SharedBytes& results)
{
    for (auto& [client, requests] : m_channels)
    {
        const bool isFirst = client == m_channels.front().first;
        requests = client->m_state->EndSimulation(isFirst ? results.ToString() : "");
    }
}

bool
CouchSimulation::IsEmpty() const
{
    return m_channels.empty();
}

void
CouchSimulation::Send(const std::string& function, CouchDbClient::Done done)
{
    if (IsEmpty())
    {
        done();
        return;
    }
    auto [client, requests] = std::move(m_channels.back());
    m_channels.pop_back();
    client->Start({std::move(requests), function, "simulation", [this, function, done] {
                       Send(function, done);
                   }});
}

} // namespace iotledger
} // namespace ns3
