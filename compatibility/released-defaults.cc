/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "released-defaults.h"

#include "ns3/diagnostic-code.h"
#include "ns3/name-list.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-parts.h"
#include "ns3/scenario-schema.h"

#include <algorithm>
#include <map>

namespace ns3
{
namespace iotledger
{

namespace
{

using Defaults = std::map<std::string, std::vector<std::string>>;

/// As doc/parameters.rst of each release has them; test/released/README.md says how to add one.
constexpr std::pair<const char*, const char*> RELEASED_DEFAULTS[]{
    {"authentication.arrivals", "periodic"},
    {"authentication.burstLength", "60s"},
    {"authentication.connection", "new"},
    {"authentication.duration", "60s"},
    {"authentication.interval", "10s"},
    {"authentication.jitter", "0s"},
    {"authentication.pause", "540s"},
    {"authentication.timeout", "30s"},
    {"authentication.transport", "udp"},
    {"authentication.udp.maxDatagramSize", "65507B"},
    {"authentication.udp.receiveBuffer", "208KB"},
    {"authentication.udp.retransmissionJitter", "0s"},
    {"authentication.udp.retransmissionTimeout", "1s"},
    {"authentication.udp.retransmissions", "4"},
    {"check", "none"},
    {"crypto.aes", "aes-256-gcm"},
    {"crypto.execution", "modelled"},
    {"crypto.keyType", "rsa"},
    {"crypto.profile", "x86-server"},
    {"crypto.rsaBits", "2048"},
    {"crypto.topicRsaBits", "2048"},
    {"devices.*.count", "1"},
    {"devices.*.keys", "true"},
    {"devices.*.lastingSession", "false"},
    {"devices.*.ledger", "true"},
    {"devices.duration", "3600s"},
    {"devices.startSpread", "1s"},
    {"explore.faults", "3"},
    {"explore.shortest", "50ms"},
    {"fabric.BatchSize.AbsoluteMaxBytes", "10MB"},
    {"fabric.BatchSize.MaxMessageCount", "500"},
    {"fabric.BatchSize.PreferredMaxBytes", "2MB"},
    {"fabric.BatchTimeout", "2s"},
    {"fabric.EtcdRaft.ElectionTick", "10"},
    {"fabric.EtcdRaft.HeartbeatTick", "1"},
    {"fabric.EtcdRaft.MaxInflightBlocks", "5"},
    {"fabric.EtcdRaft.SnapshotIntervalSize", "16MB"},
    {"fabric.EtcdRaft.TickInterval", "500ms"},
    {"fabric.OrdererType", "etcdraft"},
    {"fabric.SmartBFT.CollectTimeout", "1s"},
    {"fabric.SmartBFT.IncomingMessageBufferSize", "200"},
    {"fabric.SmartBFT.LeaderHeartbeatCount", "10"},
    {"fabric.SmartBFT.LeaderHeartbeatTimeout", "60s"},
    {"fabric.SmartBFT.RequestAutoRemoveTimeout", "180s"},
    {"fabric.SmartBFT.RequestBatchMaxInterval", "50ms"},
    {"fabric.SmartBFT.RequestComplainTimeout", "20s"},
    {"fabric.SmartBFT.RequestForwardTimeout", "2s"},
    {"fabric.SmartBFT.RequestPoolSize", "100000"},
    {"fabric.SmartBFT.SpeedUpViewChange", "false"},
    {"fabric.SmartBFT.SyncOnStart", "false"},
    {"fabric.SmartBFT.ViewChangeResendInterval", "5s"},
    {"fabric.SmartBFT.ViewChangeTimeout", "20s"},
    {"fabric.chaincode", "asset-transfer-basic"},
    {"fabric.chaincodeName", "none"},
    {"fabric.channel", "mychannel"},
    {"fabric.channels", "1"},
    {"fabric.configtx", "none"},
    {"fabric.costFactors.chaincode", "1"},
    {"fabric.costFactors.client", "1"},
    {"fabric.costFactors.commit", "1"},
    {"fabric.costFactors.disk", "1"},
    {"fabric.costFactors.endorsement", "1"},
    {"fabric.costFactors.ordering", "1"},
    {"fabric.costFactors.validation", "1"},
    {"fabric.costs", "epyc-2-core"},
    {"fabric.costs", "none"},
    {"fabric.couchDBConfig.cacheSize", "64"},
    {"fabric.couchDBConfig.internalQueryLimit", "1000"},
    {"fabric.couchDBConfig.maxBatchUpdateSize", "1000"},
    {"fabric.cutRule", "fabric"},
    {"fabric.deliveryclient.blockCensorshipTimeoutKey", "30s"},
    {"fabric.deliveryclient.policy", "cluster"},
    {"fabric.executeTimeout", "30s"},
    {"fabric.gateway.broadcastTimeout", "30s"},
    {"fabric.gateway.endorsementTimeout", "30s"},
    {"fabric.gossip.aliveExpirationTimeout", "25s"},
    {"fabric.gossip.aliveTimeInterval", "5s"},
    {"fabric.gossip.blockGossipEnabled", "true"},
    {"fabric.gossip.enabled", "true"},
    {"fabric.gossip.maxPropagationBurstLatency", "10ms"},
    {"fabric.gossip.maxPropagationBurstSize", "10"},
    {"fabric.gossip.membership", "messages"},
    {"fabric.gossip.orgLeader", "every"},
    {"fabric.gossip.propagatePeerNum", "3"},
    {"fabric.gossip.publishStateInfoInterval", "4s"},
    {"fabric.gossip.pullInterval", "4s"},
    {"fabric.gossip.pvtData.btlPullMargin", "10"},
    {"fabric.gossip.pvtData.implicitCollectionDisseminationPolicy.maxPeerCount", "1"},
    {"fabric.gossip.pvtData.implicitCollectionDisseminationPolicy.requiredPeerCount", "0"},
    {"fabric.gossip.pvtData.pullRetryThreshold", "60s"},
    {"fabric.gossip.pvtData.pushAckTimeout", "3s"},
    {"fabric.gossip.pvtData.reconcileBatchSize", "10"},
    {"fabric.gossip.pvtData.reconcileSleepInterval", "60s"},
    {"fabric.gossip.pvtData.reconciliationEnabled", "true"},
    {"fabric.gossip.pvtData.skipPullingInvalidTransactionsDuringCommit", "false"},
    {"fabric.gossip.pvtData.transientstoreMaxBlockRetention", "20000"},
    {"fabric.gossip.reconnectInterval", "25s"},
    {"fabric.limits.deliverService", "2500"},
    {"fabric.limits.endorserService", "2500"},
    {"fabric.limits.gatewayService", "500"},
    {"fabric.ordererProfile", "none"},
    {"fabric.orderers", "3"},
    {"fabric.organizations[].peers", "1"},
    {"fabric.policy", "MAJORITY"},
    {"fabric.profile", "none"},
    {"fabric.pvtdataStore.deprioritizedDataReconcilerInterval", "3600s"},
    {"fabric.stateDatabase", "LevelDB"},
    {"fabric.validatorPoolSize", "0"},
    {"fabric.version", "2.4"},
    {"faults[].after", "100ms"},
    {"faults[].answer", "check"},
    {"faults[].at", "0s"},
    {"faults[].broker", "false"},
    {"faults[].delay", "0s"},
    {"faults[].duration", "0s"},
    {"faults[].forgeAnswers", "false"},
    {"faults[].forgery", "results"},
    {"faults[].lie", "alter"},
    {"faults[].loss", "0"},
    {"faults[].maxRate", "1Gbps"},
    {"faults[].message", "data"},
    {"faults[].node", "leader"},
    {"faults[].oneWay", "false"},
    {"faults[].payload", "1KB"},
    {"faults[].rate", "100"},
    {"faults[].replacement", "none"},
    {"faults[].type", "tamper-key"},
    {"faults[].until", "0s"},
    {"hosts.*.battery.selfDischarge", "0"},
    {"hosts.*.battery.usable", "1"},
    {"hosts.*.cores", "1"},
    {"hosts.*.disk.readBandwidth", "8Gbps"},
    {"hosts.*.disk.syncCost", "0s"},
    {"hosts.*.disk.syncLatency", "440us"},
    {"hosts.*.disk.writeBandwidth", "8Gbps"},
    {"hosts.*.profile", "x86-server"},
    {"hosts.*.scheduling", "fifo"}, // by role
    {"hosts.*.scheduling", "fair"}, // by role
    {"hosts.*.shared", "false"},
    {"hosts.*.speed", "1"},
    {"keyVerification.announceInterval", "0s"},
    {"keyVerification.arrivals", "periodic"},
    {"keyVerification.burstLength", "60s"},
    {"keyVerification.dataSendEnds", "recipient"},
    {"keyVerification.devices", "3"},
    {"keyVerification.duration", "0s"},
    {"keyVerification.freshness", "0s"},
    {"keyVerification.interval", "10s"},
    {"keyVerification.jitter", "0s"},
    {"keyVerification.operationTimeout", "600s"},
    {"keyVerification.pause", "540s"},
    {"keyVerification.payload", "1MB"},
    {"keyVerification.protectTopicKey", "false"},
    {"keyVerification.protocol", "mtp"},
    {"keyVerification.queueLimit", "100"},
    {"keyVerification.rate", "0"},
    {"keyVerification.registration", "together"},
    {"keyVerification.rounds", "20"},
    {"keyVerification.scheduling.answerDelay", "0s"},
    {"keyVerification.scheduling.delayProbability", "0"},
    {"keyVerification.scheduling.handlingDelay", "0s"},
    {"keyVerification.startSpread", "1s"},
    {"keyVerification.verification.timeToLive", "600s"},
    {"keyVerification.verification.type", "broadcast"},
    {"keyVerification.verification.underlying", "broadcast"},
    {"keyVerification.verification.witnesses", "16"},
    {"keyVerification.verificationTimeout", "30s"},
    {"mqtt.acceptCost", "23us"},
    {"mqtt.acl[].access", "readwrite"},
    {"mqtt.acl[].anonymous", "false"},
    {"mqtt.allowDuplicateMessages", "false"},
    {"mqtt.allowZeroLengthClientId", "true"},
    {"mqtt.autoIdPrefix", "auto-"},
    {"mqtt.autosaveChanges", "0"},
    {"mqtt.autosaveInterval", "1800s"},
    {"mqtt.bridge.attemptUnsubscribe", "false"},
    {"mqtt.bridge.cleanSession", "false"},
    {"mqtt.bridge.idleTimeout", "60s"},
    {"mqtt.bridge.maxPacketSize", "0B"},
    {"mqtt.bridge.notifications", "none"},
    {"mqtt.bridge.outgoingRetain", "true"},
    {"mqtt.bridge.startType", "automatic"},
    {"mqtt.bridge.threshold", "10"},
    {"mqtt.bridge.tryPrivate", "true"},
    {"mqtt.bridgedBrokers", "0"},
    {"mqtt.bridges[].attemptUnsubscribe", "false"},
    {"mqtt.bridges[].cleanSession", "false"},
    {"mqtt.bridges[].idleTimeout", "60s"},
    {"mqtt.bridges[].maxPacketSize", "0B"},
    {"mqtt.bridges[].notifications", "none"},
    {"mqtt.bridges[].outgoingRetain", "true"},
    {"mqtt.bridges[].remote", "0"},
    {"mqtt.bridges[].startType", "automatic"},
    {"mqtt.bridges[].threshold", "10"},
    {"mqtt.bridges[].tryPrivate", "true"},
    {"mqtt.brokerNoDelay", "false"},
    {"mqtt.checkRetainSource", "true"},
    {"mqtt.connectCost", "0s"},
    {"mqtt.connectTimeout", "5s"},
    {"mqtt.deliveryCost", "12346ns"},
    {"mqtt.deliveryCost", "16612ns"},
    {"mqtt.deviations", "false"},
    {"mqtt.keepAlive", "60s"},
    {"mqtt.listenBacklog", "0"},
    {"mqtt.maxConnections", "0"},
    {"mqtt.maxInflightBytes", "0B"},
    {"mqtt.maxInflightMessages", "20"},
    {"mqtt.maxPacketSize", "0B"},
    {"mqtt.maxQos", "2"},
    {"mqtt.maxQueuedBytes", "0B"},
    {"mqtt.maxQueuedMessages", "1000"},
    {"mqtt.maxReconnectDelay", "120s"},
    {"mqtt.maxTopicAlias", "10"},
    {"mqtt.messageSizeLimit", "0B"},
    {"mqtt.mosquitto", "2.0.11"},
    {"mqtt.mosquitto", "2.0.22"},
    {"mqtt.noDelay", "true"},
    {"mqtt.packetCost", "14681ns"},
    {"mqtt.packetCost", "5980ns"},
    {"mqtt.passwordCost", "70us"},
    {"mqtt.perListenerSettings", "false"},
    {"mqtt.persistence", "false"},
    {"mqtt.profile", "none"},
    {"mqtt.profile", "mosquitto"},
    {"mqtt.protocolVersion", "4"},
    {"mqtt.qos", "0"},
    {"mqtt.queueQos0Messages", "false"},
    {"mqtt.rateLimit.action", "drop"},
    {"mqtt.rateLimit.burst", "1s"},
    {"mqtt.rateLimit.bytesIn", "0B"},
    {"mqtt.rateLimit.bytesOut", "0B"},
    {"mqtt.rateLimit.connects", "0"},
    {"mqtt.rateLimit.deliveries", "0"},
    {"mqtt.rateLimit.inFlight", "0"},
    {"mqtt.rateLimit.maxKeepAlive", "0s"},
    {"mqtt.rateLimit.maxPayload", "0B"},
    {"mqtt.rateLimit.maxQos", "2"},
    {"mqtt.rateLimit.minKeepAlive", "0s"},
    {"mqtt.rateLimit.publishes", "0"},
    {"mqtt.rateLimit.sessionExpiry", "0s"},
    {"mqtt.reconnectDelay", "0s"},
    {"mqtt.reconnectDelay", "1s"},
    {"mqtt.reconnectJitter", "0s"},
    {"mqtt.redispatchShared", "false"},
    {"mqtt.retainAvailable", "true"},
    {"mqtt.sendMaximum", "20"},
    {"mqtt.subscribeCost", "0s"},
    {"mqtt.sysInterval", "10s"},
    {"mqtt.threads", "1"},
    {"mqtt.upgradeOutgoingQos", "false"},
    {"mqtt.useUsernameAsClientId", "false"},
    {"mqtt.webSocket", "false"},
    {"network.fidelity", "packet"},
    {"network.link.activeTimer", "0s"},
    {"network.link.delay", "5ms"},
    {"network.link.delayCost", "0s"},
    {"network.link.duty", "1"},
    {"network.link.jitter", "0s"},
    {"network.link.joinTime", "0s"},
    {"network.link.listenInterval", "0s"},
    {"network.link.loss", "0"},
    {"network.link.psm", "false"},
    {"network.link.queue", "1000"},
    {"network.link.rate", "1Gbps"},
    {"network.link.releaseAssistance", "false"},
    {"network.link.sleepAfter", "0s"},
    {"network.link.wakeTime", "0s"},
    {"network.links[].activeTimer", "0s"},
    {"network.links[].delay", "5ms"},
    {"network.links[].duty", "1"},
    {"network.links[].jitter", "0s"},
    {"network.links[].joinTime", "0s"},
    {"network.links[].listenInterval", "0s"},
    {"network.links[].loss", "0"},
    {"network.links[].psm", "false"},
    {"network.links[].rate", "1Gbps"},
    {"network.links[].releaseAssistance", "false"},
    {"network.links[].sleepAfter", "0s"},
    {"network.links[].wakeTime", "0s"},
    {"network.mtu", "1500B"},
    {"network.tcp.dataRetries", "15"},
    {"network.tcp.delAckTimeout", "40ms"},
    {"network.tcp.initialCwnd", "10"},
    {"network.tcp.minRto", "200ms"},
    {"network.tcp.quickAck", "false"},
    {"network.tcp.receiveBuffer", "128KB"},
    {"network.tcp.receiveBuffer", "0B"},
    {"network.tcp.sendBuffer", "128KB"},
    {"network.tcp.sendBuffer", "0B"},
    {"network.tcp.synRetries", "6"},
    {"network.tls.certificate", "ecdsa-p256"},
    {"network.tls.chain", "2"},
    {"network.tls.cipherSuite", "aes-256-gcm"},
    {"network.tls.group", "x25519"},
    {"network.tls.lastingTicketKey", "false"},
    {"network.tls.mutual", "false"},
    {"network.tls.resumption", "true"},
    {"network.tls.resumption", "false"},
    {"network.tls.ticketLifetime", "7200s"},
    {"network.tls.version", "1.3"},
    {"network.topology.fanOut", "48"},
    {"network.topology.type", "tree"},
    {"network.transport", "tcp"},
    {"network.trunk.delay", "0s"},
    {"network.trunk.loss", "0"},
    {"network.trunk.queue", "10000"},
    {"network.trunk.rate", "10Gbps"},
    {"platform.applications[].arrivals", "periodic"},
    {"platform.applications[].burstLength", "60s"},
    {"platform.applications[].count", "1"},
    {"platform.applications[].data", "ledger"},
    {"platform.applications[].interval", "10s"},
    {"platform.applications[].jitter", "0s"},
    {"platform.applications[].pause", "540s"},
    {"platform.applications[].payload", "10B"},
    {"platform.applications[].refreshInterval", "0s"},
    {"platform.applications[].responseTimeout", "60s"},
    {"platform.applications[].sealed", "false"},
    {"platform.applications[].useGateway", "true"},
    {"platform.duration", "600s"},
    {"platform.enroll", "true"},
    {"platform.gateways.batchSize", "1"},
    {"platform.gateways.batchTimeout", "1s"},
    {"platform.gateways.count", "0"},
    {"platform.gateways.maxCalls", "0"},
    {"platform.gateways.protocol", "mqtt"},
    {"platform.gateways.qos", "1"},
    {"platform.orderReads", "false"},
    {"platform.patience", "60s"},
    {"platform.providers[].actTime", "0s"},
    {"platform.providers[].computeTime", "0s"},
    {"platform.providers[].count", "1"},
    {"platform.providers[].leavesAfter", "0s"},
    {"platform.providers[].payload", "2B"},
    {"platform.providers[].storage", "none"},
    {"platform.providers[].useGateway", "true"},
    {"platform.providers[].variation", "0"},
    {"platform.startSpread", "1s"},
    {"results.format", "csv"},
    {"results.handshakes", "false"},
    {"results.interval", "1s"},
    {"results.ledgerContents", "false"},
    {"results.ledgerContentsLimit", "100MB"},
    {"results.networkThreshold", "0.9"},
    {"results.peerLogs", "false"},
    {"results.warmUp", "0s"},
    {"seed", "1"},
    {"serve.duration", "0s"},
    {"serve.fabric[].node", "guest1"},
    {"serve.fabric[].peer", "peer*"},
    {"serve.maxConnections", "2000"},
    {"serve.maxLag", "50ms"},
    {"serve.maxMemory", "2GB"},
    {"serve.maxRecording", "1GB"},
    {"serve.mqtt[].broker", "broker"},
    {"serve.mqtt[].node", "guest1"},
    {"serve.realBroker", "false"},
    {"serve.warmUp", "0s"},
    {"storage.objects.blockSize", "256KB"},
    {"storage.objects.collectionPeriod", "3600s"},
    {"storage.objects.enableGc", "false"},
    {"storage.objects.nodes", "1"},
    {"storage.objects.pinTime", "0s"},
    {"storage.objects.retrievalTimeout", "30s"},
    {"storage.objects.storageMax", "9765625KB"},
    {"storage.queue.acks", "all"},
    {"storage.queue.brokers", "1"},
    {"storage.queue.minInsyncReplicas", "1"},
    {"storage.queue.partitions", "1"},
    {"storage.queue.readers", "0"},
    {"storage.queue.replicas", "1"},
    {"storage.queue.sessionTimeout", "45s"},
    {"storage.streaming.cameras[].bitRate", "2Mbps"},
    {"storage.streaming.cameras[].count", "1"},
    {"storage.streaming.cameras[].frameRate", "10"},
    {"storage.streaming.cameras[].keyFrameInterval", "250"},
    {"storage.streaming.gopCache", "true"},
    {"storage.streaming.resumeBuffer", "5s"},
    {"storage.streaming.startBuffer", "2500ms"},
    {"storage.streaming.tokenLifetime", "31536000s"},
    {"storage.streaming.watchTime", "30s"},
    {"timeLimit", "86400s"},
    {"traffic.duration", "3600s"},
    {"traffic.patience", "300s"},
    {"traffic.publishers[].arrivals", "periodic"},
    {"traffic.publishers[].awakeTimeout", "30s"},
    {"traffic.publishers[].batch", "1"},
    {"traffic.publishers[].burstLength", "60s"},
    {"traffic.publishers[].count", "1"},
    {"traffic.publishers[].interval", "10s"},
    {"traffic.publishers[].jitter", "0s"},
    {"traffic.publishers[].pause", "540s"},
    {"traffic.publishers[].payload", "100B"},
    {"traffic.publishers[].qos", "0"},
    {"traffic.publishers[].sleep", "false"},
    {"traffic.publishers[].topic", "telemetry/{node}"},
    {"traffic.startSpread", "1s"},
    {"traffic.subscribers[].count", "1"},
    {"traffic.subscribers[].qos", "0"},
    {"wifi.*.background.packet", "1500B"},
    {"wifi.*.background.stations", "0"},
    {"wifi.*.beaconTime", "5ms"},
    {"wifi.*.delay", "0s"},
    {"wifi.*.dtim", "1"},
    {"wifi.*.enabled", "true"},
    {"wifi.*.joinTime", "1556ms"},
    {"wifi.*.layout", "disc"},
    {"wifi.*.pathLossExponent", "3"},
    {"wifi.*.positions[].x", "0"},
    {"wifi.*.positions[].y", "0"},
    {"wifi.*.power.join", "327mW"},
    {"wifi.*.power.listen", "231mW"},
    {"wifi.*.power.transmit", "495mW"},
    {"wifi.*.powerSave", "false"},
    {"wifi.*.queue", "500"},
    {"wifi.*.radius", "10"},
    {"wifi.*.rtsCts", "false"},
    {"wifi.*.sensitivity", "-82"},
    {"wifi.*.sleepAfter", "50ms"},
    {"wifi.*.standard", "802.11g"},
    {"wifi.*.txPower", "16"},
    {"wifi.*.x", "0"},
    {"wifi.*.y", "0"},
    {"workload.caliper", "none"},
    {"workload.clients", "10"},
    {"workload.conflictBackoff", "0s"},
    {"workload.conflictRetries", "0"},
    {"workload.connections", "lasting"},
    {"workload.discover", "true"},
    {"workload.eventStrategy", "msp_all"},
    {"workload.identities", "1000000"},
    {"workload.identities", "100000"},
    {"workload.language", "go"},
    {"workload.loopTime", "10us"},
    {"workload.maxTxDuration", "0s"},
    {"workload.maxTxNumber", "0"},
    {"workload.moduleTimeout", "60s"},
    {"workload.niceness", "0"},
    {"workload.operations.*.readOnly", "false"},
    {"workload.patience", "30s"},
    {"workload.queryStrategy", "msp_single"},
    {"workload.retryInterval", "500ms"},
    {"workload.roundPause", "5s"},
    {"workload.rounds[].report", "true"},
    {"workload.rounds[].txPerTurn", "1"},
    {"workload.sdk", "fabric-gateway"},
    {"workload.settleTime", "5s"},
    {"workload.shortestSleep", "1ms"},
    {"workload.timeouts.commitStatus", "60s"},
    {"workload.timeouts.endorse", "0s"},
    {"workload.timeouts.endorse", "60s"},
    {"workload.timeouts.evaluate", "0s"},
    {"workload.timeouts.evaluate", "60s"},
    {"workload.timeouts.submit", "0s"},
    {"workload.timeouts.submit", "60s"},
    {"workload.workers", "1"},
};

const Defaults&
GetAllDefaults()
{
    static const Defaults defaults = [] {
        Defaults byKey;
        for (const auto& [key, value] : RELEASED_DEFAULTS)
        {
            byKey[key].emplace_back(value);
        }
        return byKey;
    }();
    return defaults;
}

/// @return whether a value, and all that is below it, was a default in a release.
bool
HasDefault(const std::string& name, const ScenarioValue& value)
{
    if (!value.IsScalar())
    {
        return value.items.empty() &&
               std::all_of(value.entries.begin(), value.entries.end(), [&](const auto& entry) {
                   return HasDefault(name + "." + entry.key, entry.value);
               });
    }
    const auto* key = ScenarioSchema::Find(name);
    return key && IsAmong(value.text, GetReleasedDefaults(key->GetName()));
}

/// Goes through a scenario for ForgetReleasedDefaults.
class Forgetter
{
  public:
    explicit Forgetter(const ScenarioValue& scenario)
        : m_parts(ScenarioParts::Find(scenario))
    {
    }

    /// @param prefix of the names of the keys in @p section
    void Visit(ScenarioValue& section, const std::string& prefix)
    {
        for (auto& item : section.items)
        {
            Visit(item, prefix);
        }
        auto& entries = section.entries;
        const auto isStray = [&](const ScenarioEntry& entry) {
            const std::string name = prefix + entry.key;
            return !m_parts.Know(name) && HasDefault(name, entry.value);
        };
        entries.erase(std::remove_if(entries.begin(), entries.end(), isStray), entries.end());
        for (auto& entry : entries)
        {
            const bool isList = entry.value.kind == ScenarioValue::Kind::LIST;
            Visit(entry.value, prefix + entry.key + (isList ? "[]." : "."));
            if (entry.value.IsScalar())
            {
                Renew(entry.value, prefix + entry.key);
            }
        }
    }

    std::vector<Diagnostic> warnings;

  private:
    /// Puts today's default in the place of a released one that is refused by now.
    void Renew(ScenarioValue& value, const std::string& name)
    {
        const auto* key = ScenarioSchema::Find(name);
        if (!key || !IsAmong(value.text, GetReleasedDefaults(key->GetName())) ||
            key->Canonicalize(value.text))
        {
            return;
        }
        if (name.compare(0, NO_LIMIT_AT_ZERO.size(), NO_LIMIT_AT_ZERO) == 0 && value.text == "0s")
        {
            value.text = "31536000s"; // a year, which no run takes
            return;
        }
        warnings.push_back({DiagnosticCode::CHANGED_DEFAULT, value.location, name, "", value.text,
                            value.text + " was the default once and is refused now; " + key->GetDefault() + " holds"});
        value.text = key->GetDefault();
    }

    /// Where 0s was the default, and meant that there is no limit.
    const std::string NO_LIMIT_AT_ZERO{"workload.timeouts."};

    ScenarioParts m_parts;
};

/// @return how many single values in the maps below a key were a default in a release.
std::size_t
CountReleasedDefaults(const ScenarioValue& value, const std::string& name)
{
    std::size_t count = value.IsScalar() && HasDefault(name, value) ? 1 : 0;
    for (const auto& entry : value.entries)
    {
        count += CountReleasedDefaults(entry.value, JoinKey(name, entry.key));
    }
    return count;
}

/**
 * @return whether the broker's costs are as releases up to 1.0.0-3 stored them: both of the main
 * costs are there, one has the default of then, and neither has today's.
 * @param overrides the costs that no file has set, whose values say nothing about its release
 */
bool
HasFormerBrokerCosts(const ScenarioValue& scenario, const std::vector<std::string>& overrides = {})
{
    bool hasFormer = false;
    for (const char* key : {"mqtt.packetCost", "mqtt.deliveryCost"})
    {
        const auto* cost = scenario.FindPath(key);
        const bool isOfFile = cost && !IsAmong(key, overrides);
        if (!cost || (isOfFile && cost->text == ScenarioSchema::Get(key).GetDefault()))
        {
            return false;
        }
        hasFormer = hasFormer || (isOfFile && cost->text == GetReleasedDefaults(key).front());
    }
    return hasFormer;
}

/// @return the value of mqtt.profile that is @p name, at any point of a sweep; null if none is.
const ScenarioValue*
FindBrokerProfile(const ScenarioValue& scenario, const std::string& name)
{
    const auto* sweep = scenario.Find("sweep");
    if (const auto* axis = sweep ? sweep->Find("mqtt.profile") : nullptr)
    {
        const auto isName = [&name](const ScenarioValue& value) { return value.text == name; };
        const auto found = std::find_if(axis->items.begin(), axis->items.end(), isName);
        return found == axis->items.end() ? nullptr : &*found;
    }
    const auto* profile = scenario.FindPath("mqtt.profile");
    return profile && profile->text == name ? profile : nullptr;
}

/// Takes out the costs that had no effect next to the profile mosquitto, and says so.
void
ForgetIdleBrokerCosts(ScenarioValue& scenario, std::vector<Diagnostic>& warnings)
{
    const auto* profile = FindBrokerProfile(scenario, "mosquitto");
    if (!profile)
    {
        return;
    }
    auto mqtt = GetField(scenario, "mqtt");
    std::vector<std::string> overrides;
    std::vector<std::string> idle;
    for (const std::string field : {"packetCost", "deliveryCost", "connectCost", "subscribeCost"})
    {
        const auto key = "mqtt." + field;
        const auto* cost = scenario.FindPath(key);
        if (cost && cost->location.line == 0)
        {
            overrides.push_back(key);
        }
        else if (cost && cost->text != ScenarioSchema::Get(key).GetDefault())
        {
            idle.push_back(key);
            mqtt.Erase(field);
        }
    }
    if (!HasFormerBrokerCosts(scenario, overrides))
    {
        return;
    }
    std::string reason = "mosquitto keeps its own costs, because these had no effect with a "
                         "profile in the releases that stored such values:";
    for (const auto& key : idle)
    {
        reason += (key == idle.front() ? " " : ", ") + key;
    }
    warnings.push_back(Diagnostic::Because(DiagnosticCode::CHANGED_DEFAULT,
                                           profile->location,
                                           "mqtt.profile",
                                           reason,
                                           "delete them, or delete mqtt.profile to apply them"));
    if (GetField(mqtt, "profile").text == "mosquitto") // else only some points of a sweep have it
    {
        scenario.Put("mqtt", std::move(mqtt));
    }
}

/// Names the release of mosquitto in a scenario that was stored before mqtt.mosquitto existed. Such
/// a scenario also lacks mqtt.sendMaximum, which all later releases store.
void
NameFormerMosquitto(ScenarioValue& scenario)
{
    const std::string key = "mqtt.mosquitto";
    if (scenario.FindPath("mqtt.maxInflightMessages") && !scenario.FindPath(key) &&
        !scenario.FindPath("mqtt.sendMaximum") && ListsReleasedDefaults(scenario))
    {
        scenario.PutPath(key, ScenarioValue::MakeScalar(GetReleasedDefaults(key).front()));
    }
}

} // namespace

const std::vector<std::string>&
GetReleasedDefaults(const std::string& key)
{
    static const std::vector<std::string> none;
    const auto found = GetAllDefaults().find(key);
    return found == GetAllDefaults().end() ? none : found->second;
}

std::vector<Diagnostic>
ForgetReleasedDefaults(ScenarioValue& scenario)
{
    Forgetter forgetter(scenario);
    forgetter.Visit(scenario, "");
    auto warnings = std::move(forgetter.warnings);
    if (const auto* profile = FindBrokerProfile(scenario, "none"))
    {
        warnings.push_back(Diagnostic::Because(DiagnosticCode::CHANGED_DEFAULT,
                                               profile->location,
                                               "mqtt.profile",
                                               "none is deprecated, and now means mosquitto"));
    }
    ForgetIdleBrokerCosts(scenario, warnings);
    NameFormerMosquitto(scenario);
    return warnings;
}

void
KeepFormerBrokerCosts(ScenarioValue& resolved)
{
    const auto* profile = resolved.FindPath("mqtt.profile");
    if (profile && profile->text == "mosquitto" && HasFormerBrokerCosts(resolved))
    {
        resolved.PutPath("mqtt.profile", ScenarioValue::MakeScalar("none"));
    }
}

bool
ListsReleasedDefaults(const ScenarioValue& scenario)
{
    constexpr std::size_t BULK = 20; // the resolved scenarios of all releases have over 40
    return CountReleasedDefaults(scenario, "") >= BULK;
}

} // namespace iotledger
} // namespace ns3
