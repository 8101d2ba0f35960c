/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "iot-application-helper.h"

#include "ns3/abort.h"
#include "ns3/boolean.h"
#include "ns3/installation.h"
#include "ns3/names.h"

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
    // Config::SetDefault replaces the object, even with an equal one.
    const auto hasDefault = [&attribute](const Configurable& owner) {
        TypeId::AttributeInformation found;
        return owner.type.LookupAttributeByName(attribute, &found) &&
               found.initialValue != found.originalInitialValue;
    };
    return std::any_of(m_attributes.begin(), m_attributes.end(), isNamed) ||
           std::any_of(m_classes.begin(), m_classes.end(), hasDefault);
}

bool
IotLedgerHelper::UsesTls() const
{
    return Make<TransportSecurity>()->usesTls;
}

ApplicationContainer
IotApplicationHelper::Install(const NodeContainer& nodes)
{
    PrepareNodes(nodes);
    return DoInstall(nodes);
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
