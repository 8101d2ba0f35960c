/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-ca-server.h"

#include "enrollment-message.h"

#include "ns3/abort.h"
#include "ns3/certificate-fields.h"
#include "ns3/certificate-request.h"
#include "ns3/class-log.h"
#include "ns3/cost-attribute.h"
#include "ns3/default-epoch.h"
#include "ns3/fabric-organization.h"
#include "ns3/integer.h"
#include "ns3/random-bytes.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/uinteger.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(FabricCaServer);

NS_OBJECT_ENSURE_REGISTERED(FabricCaServer);

TypeId
FabricCaServer::GetTypeId()
{
    static TypeId tid = [] {
        auto id = AddTxAndRx(TypeId("ns3::iotledger::FabricCaServer").SetParent<Application>())
                      .SetGroupName("IotLedger")
                      .AddConstructor<FabricCaServer>()
                      .AddAttribute("Port",
                                    "TCP port. Source: Fabric CA v1.5.9, "
                                    "cmd/fabric-ca-server/config.go.",
                                    UintegerValue(PORT),
                                    MakeUintegerAccessor(&FabricCaServer::m_port),
                                    MakeUintegerChecker<uint16_t>(1))
                      .AddAttribute("Expiry",
                                    "How long a certificate is valid, if the authority's own is. "
                                    "Source: Fabric CA v1.5.9, cmd/fabric-ca-server/config.go "
                                    "(signing.default.expiry).",
                                    TimeValue(Hours(8760)),
                                    MakeTimeAccessor(&FabricCaServer::m_expiry),
                                    MakeTimeChecker(Time(0)))
                      .AddAttribute("Epoch",
                                    "Time zero of the simulation [s] since 1970-01-01 UTC: the "
                                    "dates of certificates count from it.",
                                    IntegerValue(DEFAULT_EPOCH),
                                    MakeIntegerAccessor(&FabricCaServer::m_epoch),
                                    MakeIntegerChecker<int64_t>())
                      .AddTraceSource("Answered",
                                      "A request has been answered.",
                                      MakeTraceSourceAccessor(&FabricCaServer::m_answered),
                                      "ns3::iotledger::FabricCaServer::AnsweredCallback");
        AddCostAttribute<&FabricCaServer::m_checkSecret>(id,
                                                         "CheckSecret",
                                                         "Comparing a secret with its hash",
                                                         MilliSeconds(68),
                                                         CostSource::MEASURED);
        return id;
    }();
    return tid;
}

void
FabricCaServer::SetEnvironment(const NodeEnvironment& environment)
{
    m_environment = environment;
    m_environment.transport = Tap(environment.transport);
}

void
FabricCaServer::SetOrganization(std::shared_ptr<FabricOrganization> organization)
{
    m_organization = std::move(organization);
}

bool
FabricCaServer::Register(const std::string& id, const FabricCaRegistration& registration)
{
    return m_registry.Register(id, registration);
}

bool
FabricCaServer::Revoke(const std::string& id)
{
    for (const auto& certificate : m_certificates[id])
    {
        m_organization->Revoke(
            *FabricIdentity::FromCertificate(m_organization->GetMspId(), certificate),
            GetTime());
    }
    m_certificates.erase(id);
    return m_registry.Revoke(id);
}

void
FabricCaServer::Crash()
{
    if (m_isListening)
    {
        StopApplication();
        m_environment.process->Kill();
        m_hasCrashed = true;
    }
}

void
FabricCaServer::Restart()
{
    if (std::exchange(m_hasCrashed, false))
    {
        StartApplication();
    }
}

void
FabricCaServer::DoDispose()
{
    m_life.Cut();
    for (const auto& [number, channel] : std::exchange(m_connections, {}))
    {
        channel->SetReceivedCallback(nullptr);
        channel->SetClosedCallback(nullptr);
    }
    m_environment = {};
    m_organization = nullptr;
    Application::DoDispose();
}

void
FabricCaServer::StartApplication()
{
    NS_ABORT_MSG_IF(!m_environment.transport || !m_organization,
                    "FabricCaServer needs SetEnvironment and SetOrganization");
    IOT_LOG_INFO(FabricCaServer, m_environment.name << " is listening on port " << m_port);
    m_isListening = true;
    m_environment.transport->Listen(m_environment.node,
                                    m_port,
                                    std::make_shared<HttpFraming>(),
                                    [this](Ptr<MessageChannel> channel) { Accept(channel); });
}

void
FabricCaServer::StopApplication()
{
    m_isListening = false;
    m_hasCrashed = false;
    m_environment.transport->StopListening(m_environment.node, m_port);
    for (const auto& [number, channel] : std::exchange(m_connections, {}))
    {
        channel->Abort();
    }
}

void
FabricCaServer::Accept(Ptr<MessageChannel> channel)
{
    const auto number = m_accepted++;
    m_connections[number] = channel;
    channel->SetReceivedCallback(
        [this, number](const SharedBytes& message) { Serve(number, message); });
    channel->SetClosedCallback(
        [this, number](MessageChannel::CloseReason) { m_connections.erase(number); });
}

void
FabricCaServer::Serve(uint64_t connection, const SharedBytes& message)
{
    const auto request = HttpMessage::Decode(message);
    const auto outcome = Answer(request.value_or(HttpMessage()));
    m_environment.process->Submit(outcome.cost, m_life.Bind([this, connection, outcome] {
        const auto& [id, error, answer, cost, status] = outcome;
        IOT_LOG_INFO(FabricCaServer,
                     "answered the enrollment of " << id << " with status "
                                                   << (error ? error->status : status));
        m_answered(id, error ? error->status : status, error ? error->reason : "");
        const auto channel = m_connections.find(connection);
        if (channel != m_connections.end())
        {
            channel->second->Send(error ? EncodeEnrollmentRefusal(*error) : answer);
        }
    }));
}

FabricCaServer::Outcome
FabricCaServer::Answer(const HttpMessage& request)
{
    const auto refuse = [](const FabricCaError& error) { return Outcome{"", error, {}, Time(0)}; };
    const auto operation = ReadCaOperation(request);
    const bool isInformation = operation == "GET cainfo" || operation == "POST cainfo";
    const bool isEnrollment = IsEnrollmentRequest(request);
    const bool isRegistration = operation == "POST register";
    if (!isInformation && !isEnrollment && !isRegistration && operation != "POST reenroll")
    {
        return refuse({404, 0, "404 page not found", request.start});
    }
    if (const auto name = ReadCaOptions(request).caName;
        !name.empty() && name != m_environment.name)
    {
        const auto message = "CA '" + name + "' does not exist";
        return refuse({404, 19, message, message});
    }
    if (isInformation)
    {
        const auto answer = EncodeCaInformation(m_environment.name, m_organization->GetRoot());
        return {"", std::nullopt, answer, Time(0), 200};
    }
    if (request.GetField("Authorization").empty())
    {
        return refuse({401, 2, "No authorization header", "No authorization header"});
    }
    auto outcome = isEnrollment ? CheckSecret(request) : CheckToken(request);
    if (!outcome.error)
    {
        isRegistration ? Admit(request, outcome) : Certify(request, outcome);
    }
    if (!outcome.error && isEnrollment)
    {
        m_registry.CompleteLogin(outcome.id);
    }
    return outcome;
}

void
FabricCaServer::SetReferee(Referee referee)
{
    m_referee = std::move(referee);
}

FabricCaServer::Outcome
FabricCaServer::CheckSecret(const HttpMessage& request)
{
    const auto credentials = ReadCredentials(request);
    if (!credentials)
    {
        return {"",
                FabricCaError::Authentication("No user/pass in authorization header"),
                {},
                Time(0)};
    }
    const auto& [id, secret] = *credentials;
    const auto login = m_registry.TryLogin(id, secret, std::bind_front(m_referee, id));
    return {id, login.error, {}, login.hasCompared ? m_checkSecret : Time(0)};
}

FabricCaServer::Outcome
FabricCaServer::CheckToken(const HttpMessage& request)
{
    Outcome outcome{"",
                    FabricCaError::Authentication("Invalid token in authorization header"),
                    {},
                    Time(0)};
    const auto token = ReadCaToken(request);
    const auto fields = token ? ReadCertificate(token->certificate) : std::nullopt;
    if (!fields)
    {
        return outcome;
    }
    auto& crypto = *m_environment.crypto;
    const auto issued = crypto.X509Verify(token->certificate, m_organization->GetRoot(), GetTime());
    const auto proved = crypto.EcdsaVerify(fields->publicKey, token->data, token->signature);
    outcome.cost = issued.cost + proved.cost;
    if (issued.value && m_referee(fields->commonName, proved.value) &&
        m_registry.Find(fields->commonName))
    {
        outcome.id = fields->commonName;
        outcome.error.reset();
    }
    return outcome;
}

void
FabricCaServer::Admit(const HttpMessage& request, Outcome& outcome)
{
    constexpr std::size_t SECRET_SIZE = 6; // [B] 12 characters, as lib/serverregister.go has
    const auto& registrar = *m_registry.Find(outcome.id);
    FabricCaRegistration wanted{"", registrar.type, -1, registrar.affiliation};
    std::string id;
    if (const auto error = ReadRegistration(request, id, wanted); !error.empty())
    {
        outcome.error = FabricCaError{400, 5, error, error};
        return;
    }
    if (!FabricCaRegistry::MayRegister(registrar, wanted))
    {
        outcome.error = FabricCaError{403,
                                      71,
                                      "Authorization failure",
                                      Format("{} may not register {}", outcome.id, id)};
        return;
    }
    if (wanted.secret.empty())
    {
        wanted.secret =
            SharedBytes(m_environment.crypto->GetRandomBytes().Take(SECRET_SIZE)).ToHex();
    }
    if (!m_registry.Register(id, wanted))
    {
        const auto message = "Identity '" + id + "' is already registered";
        outcome.error = FabricCaError{409, 74, message, message};
        return;
    }
    outcome.cost += m_checkSecret; // bcrypt takes as long to make a hash as to compare one
    outcome.answer = EncodeRegistrationAnswer(wanted.secret);
}

void
FabricCaServer::Certify(const HttpMessage& request, Outcome& outcome)
{
    const auto refuse = [&outcome](uint32_t status, uint32_t code, const std::string& message) {
        outcome.error = FabricCaError{status, code, message, message};
    };
    const auto der = ReadCertificateRequest(request);
    if (!der)
    {
        refuse(400, 31, "CSR Decode failed");
        return;
    }
    const auto read = CertificateRequest::Read(*der, *m_environment.crypto);
    outcome.cost += read.cost;
    if (!read.value)
    {
        refuse(500, 0, "Certificate signing failure");
        return;
    }
    if (read.value->commonName != outcome.id)
    {
        refuse(403, 77, "The CSR subject common name must equal the enrollment ID");
        return;
    }
    const auto options = ReadCaOptions(request);
    if (!options.profile.empty())
    {
        refuse(400, 0, "The signing profile '" + options.profile + "' is not simulated");
        return;
    }
    const auto& identity = *m_registry.Find(outcome.id);
    std::map<std::string, std::string> attributes;
    for (const auto& [name, attribute] : identity.attributes)
    {
        if (options.attributes ? options.attributes->count(name) > 0 : attribute.isInCertificate)
        {
            attributes[name] = attribute.value;
        }
    }
    const auto wanted = options.attributes.value_or(std::map<std::string, bool>());
    for (const auto& [name, isOptional] : wanted)
    {
        if (!isOptional && attributes.count(name) == 0)
        {
            refuse(500, 0, "The following required attributes are missing: [" + name + "]");
            return;
        }
    }
    const auto certificate = m_organization->Certify(*read.value,
                                                     identity.GetUnits(),
                                                     attributes,
                                                     GetTime() + m_expiry.ToInteger(Time::S));
    outcome.cost += DrawSigningCost(certificate.GetSize());
    outcome.answer =
        EncodeEnrollmentAnswer(certificate, m_environment.name, m_organization->GetRoot());
    m_certificates[outcome.id].push_back(certificate);
}

Time
FabricCaServer::DrawSigningCost(uint64_t size)
{
    // Go 1.19, crypto/x509/x509.go (CreateCertificate) verifies each signature that it has made.
    const auto& profile = m_environment.crypto->GetProfile();
    const auto quantile = m_environment.crypto->DrawQuantile();
    return profile.GetCost(CryptoOperation::ECDSA_P256_SIGN, 0, quantile) +
           profile.GetCost(CryptoOperation::ECDSA_P256_VERIFY, 0, quantile) +
           2 * profile.GetCost(CryptoOperation::SHA_256, size, quantile);
}

int64_t
FabricCaServer::GetTime() const
{
    return m_epoch + Simulator::Now().ToInteger(Time::S);
}

} // namespace iotledger
} // namespace ns3
