/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "iot-application-helper.h"

#include "ns3/abort.h"
#include "ns3/arrival-schedule.h"
#include "ns3/boolean.h"
#include "ns3/installation.h"
#include "ns3/names.h"
#include "ns3/tcp-transport.h"
#include "ns3/user-defaults.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Holds the attribute Tls of all helpers.
struct TransportSecurity : Object
{
    static TypeId GetTypeId();

    bool usesTls{false};
};

TypeId
TransportSecurity::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::TransportSecurity")
                            .SetParent<Object>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<TransportSecurity>()
                            .AddAttribute("Tls",
                                          "Whether the applications that a helper installs use "
                                          "TLS. A server and its clients need the same value.",
                                          BooleanValue(false),
                                          MakeBooleanAccessor(&TransportSecurity::usesTls),
                                          MakeBooleanChecker());
    return tid;
}

} // namespace

NS_OBJECT_ENSURE_REGISTERED(TransportSecurity);

IotLedgerHelper::IotLedgerHelper(std::set<std::string> roles, std::vector<Configurable> classes)
    : m_roles(std::move(roles)),
      m_classes(std::move(classes))
{
    m_classes.push_back({TransportSecurity::GetTypeId()});
    m_classes.push_back({TcpTransport::GetTypeId(), {"Tos"}});
}

void
IotLedgerHelper::SetAttribute(const std::string& name, const AttributeValue& value)
{
    for (const auto& [type, only] : m_classes)
    {
        TypeId::AttributeInformation attribute;
        if ((only.empty() || only.count(name) > 0) && type.LookupAttributeByName(name, &attribute))
        {
            NS_ABORT_MSG_IF(!attribute.checker->CreateValidValue(value),
                            type.GetName()
                                << "::" << name << ": expected an "
                                << attribute.checker->GetValueTypeName() << " ("
                                << attribute.checker->GetUnderlyingTypeInformation() << ")");
            m_attributes.emplace_back(name, value.Copy());
            return;
        }
    }
    NS_ABORT_MSG("the helper of " << m_classes.front().type.GetName() << " has no attribute "
                                  << name);
}

void
IotLedgerHelper::SetTypeId(TypeId type)
{
    const auto isBase = [type](const Configurable& own) {
        return own.type.IsChildOf(Application::GetTypeId()) &&
               (type == own.type || type.IsChildOf(own.type));
    };
    NS_ABORT_MSG_IF(std::none_of(m_classes.begin(), m_classes.end(), isBase) ||
                        !type.HasConstructor(),
                    "SetTypeId: expected a subclass of the helper's application with a "
                    "constructor, got "
                        << type.GetName());
    m_classes.push_back({type});
}

void
IotLedgerHelper::SetTypeId(const std::string& type)
{
    TypeId found;
    NS_ABORT_MSG_UNLESS(TypeId::LookupByNameFailSafe(type, &found),
                        "SetTypeId: no class is named " << type);
    SetTypeId(found);
}

TypeId
IotLedgerHelper::GetSubclass(TypeId type) const
{
    const auto last = std::find_if(m_classes.rbegin(), m_classes.rend(), [type](const auto& own) {
        return own.type == type || own.type.IsChildOf(type);
    });
    return last == m_classes.rend() ? type : last->type;
}

int64_t
IotLedgerHelper::AssignStreams(const NodeContainer& nodes, int64_t stream) const
{
    int64_t next = stream;
    for (const auto& installation : Installation::FindAll(nodes))
    {
        if (m_roles.count(installation->role) > 0)
        {
            next += installation->assignStreams(next);
        }
    }
    return next - stream;
}

void
IotLedgerHelper::Configure(Object& object) const
{
    TypeId::AttributeInformation attribute;
    for (const auto& [name, value] : m_attributes)
    {
        if (object.GetInstanceTypeId().LookupAttributeByName(name, &attribute))
        {
            object.SetAttribute(name, *value);
        }
    }
}

void
IotLedgerHelper::Configure(ObjectFactory& factory) const
{
    TypeId::AttributeInformation attribute;
    for (const auto& [name, value] : m_attributes)
    {
        if (factory.GetTypeId().LookupAttributeByName(name, &attribute))
        {
            factory.Set(name, *value);
        }
    }
}

bool
IotLedgerHelper::IsSet(const std::string& attribute) const
{
    const auto isNamed = [&attribute](const auto& set) { return set.first == attribute; };
    const auto hasDefault = [&attribute](const Configurable& owner) {
        TypeId::AttributeInformation found;
        return owner.type.LookupAttributeByName(attribute, &found) &&
               IsDefaultChosen(owner.type, found);
    };
    return std::any_of(m_attributes.begin(), m_attributes.end(), isNamed) ||
           std::any_of(m_classes.begin(), m_classes.end(), hasDefault);
}

bool
IotLedgerHelper::UsesTls() const
{
    return Make<TransportSecurity>()->usesTls;
}

Ptr<Transport>
IotLedgerHelper::MakeTransport() const
{
    auto tcp = CreateObject<TcpTransport>();
    for (const auto& [name, value] : m_attributes)
    {
        if (name == "Tos" || name == "Local") // others, such as NoDelay, are an application's
        {
            tcp->SetAttribute(name, *value);
        }
    }
    return tcp;
}

void
IotLedgerHelper::AdoptScheduleDefaults()
{
    TypeId::AttributeInformation attribute;
    if (!GetSubclass(Application::GetTypeId()).LookupAttributeByName("Arrivals", &attribute))
    {
        return;
    }
    const TypeId schedule = ArrivalSchedule::GetTypeId();
    for (const char* name : {"Interval", "Arrivals", "Jitter"})
    {
        schedule.LookupAttributeByName(name, &attribute);
        if (!IsSet(name) && IsDefaultChosen(schedule, attribute))
        {
            const auto value = attribute.checker->Create();
            CreateObject<ArrivalSchedule>()->GetAttribute(name, *value);
            SetAttribute(name, *value);
        }
    }
}

ApplicationContainer
IotApplicationHelper::Install(const NodeContainer& nodes)
{
    const auto local = PrepareNodes(nodes);
    AdoptScheduleDefaults();
    return local.GetN() > 0 ? DoInstall(local) : ApplicationContainer();
}

ApplicationContainer
IotApplicationHelper::Install(Ptr<Node> node)
{
    return Install(NodeContainer(node));
}

ApplicationContainer
IotApplicationHelper::Install(const std::string& nodeName)
{
    const auto node = Names::Find<Node>(nodeName);
    NS_ABORT_MSG_IF(!node, "no node is named " << nodeName);
    return Install(node);
}

} // namespace iotledger
} // namespace ns3
