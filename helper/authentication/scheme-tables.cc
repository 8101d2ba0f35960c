/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/authentication-rows.h"
#include "ns3/authentication-section.h"
#include "ns3/flow-channel.h"
#include "ns3/mqtt-carrier.h"
#include "ns3/mqtt-codec.h"
#include "ns3/network-description.h"
#include "ns3/network-section.h"
#include "ns3/operation-cost.h"
#include "ns3/operation-name.h"
#include "ns3/scenario-point.h"
#include "ns3/step-ledger.h"
#include "ns3/tls-flights.h"
#include "ns3/tls-protocol.h"
#include "ns3/tls-record.h"
#include "ns3/udp-carrier.h"

#include <algorithm>
#include <map>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr double MEDIAN = 0.5;

/// @return whether an operation of a scheme is one of public-key cryptography. The others, such as
/// hashes and ciphers, are those whose cost grows with their data.
bool
IsPublicKey(const CryptoOperationEntry& operation)
{
    return operation.kind != CostKind::BY_BYTES;
}

/// Collects the rows of both tables.
class SchemeTables
{
  public:
    explicit SchemeTables(const ScenarioPoint& point)
        : m_point(point),
          m_hosts(point.Get<NetworkSettings>().hosts),
          m_mtu(static_cast<uint32_t>(point.GetSize("network.mtu")))
    {
    }

    void AddScheme(const std::string& name, const AuthenticationScheme& scheme)
    {
        const auto& transport = m_point.GetText("authentication.transport");
        const uint32_t n = m_point.Get<AuthenticationSettings>().FindLargestCount(scheme);
        for (std::size_t number = 0; number < scheme.GetSteps().size(); ++number)
        {
            const PerNodeCosts& per = scheme.GetSteps()[number].per;
            const AuthenticationStep step = scheme.GetSteps()[number].Evaluate(n);
            AddStep(MakeRow(name, scheme, number, n), step.bits, transport);
            for (const auto& [operation, count] : step.compute)
            {
                const OperationCost cost(operation,
                                         GetProfile(step.from),
                                         GetHost(step.from).operations);
                AddComputation(operation,
                               count,
                               count * cost.Draw(MEDIAN),
                               cost.GetOrigin(),
                               OperationName(operation).entry);
                const uint32_t each = per.compute.count(operation) ? per.compute.at(operation) : 0;
                SetPartPerNode(each, each * cost.Draw(MEDIAN));
            }
            if (!step.time.IsZero())
            {
                AddComputation("", 1, step.time, CostOrigin::GIVEN, nullptr);
                SetPartPerNode(0, per.time);
            }
        }
    }

    void AddTls(const std::string& client, const std::string& server)
    {
        const auto flights = ListTlsFlights(m_point,
                                            {client + "1", GetProfile(client)},
                                            {server + "1", GetProfile(server)});
        AddFlights(AuthenticationSettings::TLS, flights.full, client, server);
        AddFlights(SchemeStepRow::RESUMED_TLS, flights.resumed, client, server, true);
    }

    std::vector<SchemeStepRow> steps;
    std::vector<SchemeOperationRow> computations;

  private:
    /// @param number of the step, from 0
    SchemeStepRow MakeRow(const std::string& name,
                          const AuthenticationScheme& scheme,
                          std::size_t number,
                          uint32_t n) const
    {
        const AuthenticationStep& step = scheme.GetSteps()[number];
        SchemeStepRow row{0, name, number + 1, step.from, Time(), step.to};
        row.name = step.name;
        row.ledger = step.ledger;
        if (!step.ledger.empty())
        {
            const auto& isReadOnly = m_point.Get<StepLedgerSettings>().isReadOnly;
            const auto found = isReadOnly.find(step.ledger);
            row.ledgerAccess = found != isReadOnly.end() && found->second ? "read" : "write";
        }
        row.wait = step.wait.IsZero() ? TimeCell() : step.wait;
        if (scheme.GetCounted() != AuthenticationScheme::NONE)
        {
            row.per = scheme.GetParties()[scheme.GetCounted()];
            row.group = scheme.GetGroup() == AuthenticationScheme::NONE ? "" : row.per;
            row.n = n;
        }
        row.bitsPerNode = step.per.bits;
        return row;
    }

    /// Completes the latest computation. @param time on a core of speed 1
    void SetPartPerNode(uint64_t count, const Time& time)
    {
        SchemeOperationRow& row = computations.back();
        row.countPerNode = count;
        row.timePerNode.steps = std::llround(time.GetDouble() / GetHost(row.party).speed);
    }

    void AddFlights(const std::string& name,
                    const std::vector<TlsFlight>& flights,
                    const std::string& client,
                    const std::string& server,
                    bool isResumed = false)
    {
        uint64_t number = 0;
        for (const auto& flight : flights)
        {
            const auto& party = flight.isServer ? server : client;
            const auto receiver = flight.bytes == 0 ? "" : flight.isServer ? client : server;
            SchemeStepRow step{0, name, ++number, party, Time(), receiver};
            step.resumes = isResumed ? AuthenticationSettings::TLS : "";
            AddStep(std::move(step), 8 * flight.bytes, "tcp");
            const auto& profile = *GetProfile(party);
            // A certificate without ECDSA costs an x509-verify less its signature's verification.
            const bool isDecoded = std::any_of(flight.charges.begin(),
                                               flight.charges.end(),
                                               [](const auto& charge) { return charge.count < 0; });
            for (const auto& [operation, size, count] : flight.charges)
            {
                const Time time = count * profile.GetCost(operation, size, MEDIAN);
                const bool isDecoding =
                    count < 0 || (isDecoded && operation == CryptoOperation::X509_VERIFY);
                AddComputation(
                    std::string(isDecoding ? "x509-decode" : GetCryptoOperationName(operation)),
                    std::max(count, 0),
                    time,
                    profile.GetOrigin(operation, size),
                    &CRYPTO_OPERATIONS[static_cast<std::size_t>(operation)]);
            }
        }
    }

    const HostPlacement& GetHost(const std::string& party) const
    {
        const auto& hosts = m_point.Get<NetworkSettings>().hosts;
        return hosts[m_hosts.FindFirst(party + "1").value_or(hosts.size() - 1)];
    }

    const std::shared_ptr<const CryptoProfile>& GetProfile(const std::string& party)
    {
        const auto& host = GetHost(party);
        auto& profile = m_profiles[host.name];
        if (!profile)
        {
            profile = std::make_shared<CryptoProfile>(
                CryptoProfile::Load(host.profile).WithGivenCosts(host.operations));
        }
        return profile;
    }

    void AddStep(SchemeStepRow row, uint64_t bits, const std::string& transport)
    {
        if (!row.to.empty())
        {
            row.bits = bits;
            row.messages = row.party == row.group || row.to == row.group ? row.n.value_or(1) : 1;
            row.wireBytes = CountWireBytes((bits + 7) / 8, transport, row.to);
        }
        row.transport = transport;
        const auto& scheme = row.resumes.empty() ? row.scheme : row.resumes;
        row.opensConnection = AuthenticationSettings::OpensConnection(m_point, scheme) ? 1 : 0;
        row.isSimulated = row.scheme == m_point.Get<AuthenticationSettings>().chosen ? 1 : 0;
        steps.push_back(std::move(row));
        m_firstOfStep = computations.size();
    }

    /// Adds to the latest step. @param time on a core of speed 1
    /// @param entry of the operation in the profiles; null: they do not have it
    void AddComputation(const std::string& operation,
                        uint64_t count,
                        Time time,
                        CostOrigin origin,
                        const CryptoOperationEntry* entry)
    {
        SchemeStepRow& step = steps.back();
        const int64_t taken = std::llround(time.GetDouble() / GetHost(step.party).speed);
        step.time.steps += taken;
        auto row =
            std::find_if(computations.begin() + static_cast<std::ptrdiff_t>(m_firstOfStep),
                         computations.end(),
                         [&operation](const auto& other) { return other.operation == operation; });
        if (row == computations.end())
        {
            row = computations.insert(row,
                                      {0,
                                       step.scheme,
                                       step.step,
                                       step.party,
                                       operation,
                                       0,
                                       Time(),
                                       GetOriginName(origin),
                                       GetProfile(step.party)->GetName()});
            if (origin != CostOrigin::GIVEN && entry && IsPublicKey(*entry))
            {
                row->library = GetProfile(step.party)->GetLibrary(entry->operation);
            }
        }
        row->count += count;
        row->time.steps += taken;
    }

    uint64_t CountWireBytes(uint64_t bytes,
                            const std::string& transport,
                            const std::string& to) const
    {
        if (transport == "udp")
        {
            uint64_t largest = UdpCarrier::MOST_BYTES;
            m_point.Take("authentication.udp.maxDatagramSize", &ScenarioFields::GetSize, largest);
            return UdpCarrier::CountWireBytes(bytes, largest, m_mtu);
        }
        const bool isPublished = transport == "mqtt";
        if (isPublished)
        {
            const auto qos = static_cast<uint8_t>(m_point.GetCount("mqtt.qos"));
            const MqttPublish publish{MqttCarrier::GetTopic(to + "1"),
                                      SharedBytes::Zeros(bytes),
                                      qos,
                                      false,
                                      false,
                                      1};
            const auto version = static_cast<MqttVersion>(m_point.GetCount("mqtt.protocolVersion"));
            bytes = MqttCodec::Encode(publish, version).GetSize();
        }
        if (isPublished && m_point.GetText("network.transport") == "tls")
        {
            const auto version = ParseTlsVersion(m_point.GetText("network.tls.version"));
            bytes = GetTlsRecordsSize(version.value_or(TlsVersion::TLS_1_3), bytes);
        }
        constexpr uint64_t HEADERS = FlowChannel::HEADERS - FlowChannel::PPP_HEADER;
        const uint64_t segments = (bytes + m_mtu - HEADERS - 1) / (m_mtu - HEADERS);
        return (isPublished ? 2 : 1) * (bytes + segments * HEADERS);
    }

    const ScenarioPoint& m_point;
    NodeIndex m_hosts;
    uint32_t m_mtu;                                                         //!< [B]
    std::map<std::string, std::shared_ptr<const CryptoProfile>> m_profiles; //!< by host
    std::size_t m_firstOfStep{0}; //!< the place in `computations` where the latest step begins
};

} // namespace

void
DescribeSchemes(const ScenarioPoint& point, NetworkDescription& network)
{
    const auto& settings = point.Get<AuthenticationSettings>();
    SchemeTables tables(point);
    for (const auto& written :
         GetField(*point.GetValue().Find("authentication"), "schemes").entries)
    {
        tables.AddScheme(written.key, settings.schemes.at(written.key));
    }
    if (settings.chosen == AuthenticationSettings::TLS)
    {
        tables.AddTls(settings.device, settings.tlsServer);
    }
    network.AddRows(std::move(tables.steps));
    network.AddRows(std::move(tables.computations));
}

std::vector<SchemeStepRow>
ListChosenSteps(const ScenarioPoint& point)
{
    const auto& settings = point.Get<AuthenticationSettings>();
    SchemeTables tables(point);
    if (settings.chosen == AuthenticationSettings::TLS)
    {
        tables.AddTls(settings.device, settings.tlsServer);
    }
    else
    {
        tables.AddScheme(settings.chosen, settings.schemes.at(settings.chosen));
    }
    auto& steps = tables.steps;
    const auto isResumed = [](const SchemeStepRow& step) { return !step.resumes.empty(); };
    std::erase_if(steps, isResumed);
    return std::move(steps);
}

} // namespace iotledger
} // namespace ns3
