/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef IOT_APPLICATION_HELPER_H
#define IOT_APPLICATION_HELPER_H

#include "ns3/application-container.h"
#include "ns3/boolean.h"
#include "ns3/double.h"
#include "ns3/node-container.h"
#include "ns3/object-factory.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class Transport;

/**
 * @ingroup iot-ledger
 * @brief What all helpers for applications share: their attributes and their random streams.
 *
 * Each helper has the attribute Tls, whose default is that of ns3::iotledger::TransportSecurity.
 * It also has Tos of TcpTransport, and a helper of clients has Local.
 */
class IotLedgerHelper
{
  public:
    virtual ~IotLedgerHelper() = default;

    /// Sets an attribute of what is installed from now on. It ends the program if there is no such
    /// attribute, or if the value is not valid.
    void SetAttribute(const std::string& name, const AttributeValue& value);

    /// Installs a subclass of the helper's application from now on, and takes its attributes. It
    /// ends the program if @p type is no such subclass, or has no constructor.
    void SetTypeId(TypeId type);
    void SetTypeId(const std::string& type);

    /// Pins the random streams of the applications on @p nodes that are of this helper's kind.
    /// @return how many it took
    int64_t AssignStreams(const NodeContainer& nodes, int64_t stream) const;

  protected:
    /// A class whose attributes a helper takes.
    struct Configurable
    {
        TypeId type;
        std::set<std::string> only{}; //!< names of these attributes; empty: all
    };

    /// @param roles of the applications that it installs, as in nodes.csv
    IotLedgerHelper(std::set<std::string> roles, std::vector<Configurable> classes);

    void Configure(Object& object) const; //!< sets those of the attributes that it has
    void Configure(ObjectFactory& factory) const;
    bool IsSet(const std::string& attribute) const; //!< by SetAttribute or Config::SetDefault
    bool UsesTls() const;
    Ptr<Transport> MakeTransport() const;  //!< @return TCP with the attributes Tos and Local
    TypeId GetSubclass(TypeId type) const; //!< @return the last one that it has, or else @p type

    /// Takes the user's defaults of ArrivalSchedule for those of a PacedSender that are not set.
    void AdoptScheduleDefaults();

    /// @return a new @p T, or its subclass, with those of the attributes that it has.
    template <typename T>
    Ptr<T> MakeApplication() const
    {
        ObjectFactory factory(GetSubclass(T::GetTypeId()).GetName());
        Configure(factory);
        return factory.Create<T>();
    }

    /// @return a new object with those of the attributes that it has.
    template <typename T>
    Ptr<T> Make() const
    {
        auto object = CreateObject<T>();
        Configure(*object);
        return object;
    }

  private:
    std::set<std::string> m_roles;
    std::vector<Configurable> m_classes;
    std::vector<std::pair<std::string, Ptr<const AttributeValue>>> m_attributes; //!< in order
};

/**
 * @ingroup iot-ledger
 * @brief A helper that installs one application on each node, as ns-3's ApplicationHelper does.
 *
 * The nodes need an Internet stack. With MPI, the helper skips those of other ranks.
 */
class IotApplicationHelper : public IotLedgerHelper
{
  public:
    ApplicationContainer Install(const NodeContainer& nodes);
    ApplicationContainer Install(Ptr<Node> node);
    ApplicationContainer Install(const std::string& nodeName); //!< as ns3::Names has it

  protected:
    using IotLedgerHelper::IotLedgerHelper;

    /// @param nodes at least one, each of this MPI rank and with a HostProfile
    virtual ApplicationContainer DoInstall(const NodeContainer& nodes) = 0;
};

} // namespace iotledger
} // namespace ns3

#endif /* IOT_APPLICATION_HELPER_H */
