/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "request-data.h"

#include "ns3/content-proof.h"
#include "ns3/pem-encoding.h"
#include "ns3/sealed-content.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string SEALED = "sealed";

} // namespace

RequestData::RequestData(FabricEnvironment environment,
                         std::vector<std::shared_ptr<DataStore>> stores,
                         std::vector<MspDefinition> members)
    : m_environment(std::move(environment)),
      m_stores(std::move(stores)),
      m_members(std::move(members))
{
}

void
RequestData::Send(const std::string& service,
                  const SharedBytes& data,
                  const std::optional<std::string>& consumer,
                  Sent sent)
{
    Time cost;
    SharedBytes stored = data;
    if (consumer)
    {
        const auto reader = ReadIdentity(*consumer);
        const auto sealed = reader
                                ? SealContent(*m_environment.crypto, reader->GetPublicKey(), data)
                                : Costed<std::optional<SharedBytes>>();
        if (!sealed.value)
        {
            sent(std::nullopt);
            return;
        }
        stored = *sealed.value;
        cost += sealed.cost;
    }
    const auto& signer = *m_environment.signer;
    const auto proof = ContentProof::Make(*m_environment.crypto, signer.GetPrivateKey(), stored);
    std::vector<std::string> arguments{"",
                                       proof.value.ToText(),
                                       WriteIdentity(signer.GetIdentity())};
    if (consumer)
    {
        arguments.push_back(SEALED);
    }
    const auto finish = m_life.Bind([arguments, sent](const std::string& uri) {
        auto whole = arguments;
        whole.front() = uri;
        sent(uri.empty() ? std::nullopt : std::optional(whole));
    });
    m_environment.process->Submit(cost + proof.cost, m_life.Bind([this, service, stored, finish] {
        m_stores.front()->Put(service, stored, finish);
    }));
}

bool
RequestData::IsReference(const std::vector<std::string>& arguments) const
{
    return !arguments.empty() && FindStore(arguments.front());
}

void
RequestData::Receive(const std::vector<std::string>& arguments, Received received)
{
    const bool isWhole =
        arguments.size() == 3 || (arguments.size() == 4 && arguments.back() == SEALED);
    if (!isWhole || !IsReference(arguments))
    {
        received(DataVerdict::MALFORMED, SharedBytes());
        return;
    }
    FindStore(arguments.front())
        ->Get(arguments.front(),
              m_life.Bind([this, arguments, received](const std::optional<SharedBytes>& found) {
                  if (!found)
                  {
                      received(DataVerdict::MISSING, SharedBytes());
                      return;
                  }
                  const auto checked = Check(arguments, *found);
                  m_environment.process->Submit(checked.cost,
                                                m_life.Bind([received, result = checked.value] {
                                                    received(result.first, result.second);
                                                }));
              }));
}

Costed<std::pair<DataVerdict, SharedBytes>>
RequestData::Check(const std::vector<std::string>& arguments, const SharedBytes& found)
{
    const auto proof = ContentProof::FromText(arguments[1]);
    const auto producer = ReadIdentity(arguments[2]);
    if (!proof || !producer)
    {
        return {{DataVerdict::MALFORMED, SharedBytes()}, Time()};
    }
    auto& crypto = *m_environment.crypto;
    MspJudgement judgement;
    const auto member =
        m_members.Deserialize(producer->Serialize(), MspManager::NO_TIME, &judgement);
    Time cost = MspManager::DrawCost(judgement, crypto);
    if (!member)
    {
        return {{DataVerdict::FORGED, SharedBytes()}, cost};
    }
    const auto verdict = proof->Check(crypto, member->GetPublicKey(), found);
    cost += verdict.cost;
    if (verdict.value != ContentProof::Verdict::GENUINE)
    {
        const bool isAltered = verdict.value == ContentProof::Verdict::ALTERED;
        return {{isAltered ? DataVerdict::ALTERED : DataVerdict::FORGED, SharedBytes()}, cost};
    }
    if (arguments.size() == 3)
    {
        return {{DataVerdict::GENUINE, found}, cost};
    }
    const auto opened = OpenContent(crypto, m_environment.signer->GetPrivateKey(), found);
    cost += opened.cost;
    return {{opened.value ? DataVerdict::GENUINE : DataVerdict::UNREADABLE,
             opened.value.value_or(SharedBytes())},
            cost};
}

std::shared_ptr<DataStore>
RequestData::FindStore(const std::string& uri) const
{
    const auto store = std::find_if(m_stores.begin(), m_stores.end(), [&uri](const auto& own) {
        const auto scheme = own->GetScheme();
        return uri.starts_with(scheme);
    });
    return store == m_stores.end() ? nullptr : *store;
}

std::string
WriteIdentity(const FabricIdentity& identity)
{
    return identity.GetMspId() + "\n" + EncodePem(PEM_CERTIFICATE, identity.GetCertificate());
}

std::optional<FabricIdentity>
ReadIdentity(const std::string& text)
{
    const auto end = text.find('\n');
    const auto certificate =
        end == std::string::npos ? std::nullopt : DecodePem(PEM_CERTIFICATE, text.substr(end));
    return certificate ? FabricIdentity::FromCertificate(text.substr(0, end), *certificate)
                       : std::nullopt;
}

} // namespace iotledger
} // namespace ns3
