/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "user-defaults.h"

#include "ns3/object.h"
#include "ns3/string.h"

#include <cstdlib>
#include <string>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Config::SetDefault replaces the object, even with an equal one, and Config::Reset puts it back.
bool
IsDefaultReplaced(const TypeId::AttributeInformation& attribute)
{
    return attribute.initialValue != attribute.originalInitialValue;
}

/// A value whose text names the defaults that are replaced at the moment when it is saved.
struct ReplacedDefaultsValue : StringValue
{
    Ptr<AttributeValue> Copy() const override
    {
        return Create<ReplacedDefaultsValue>();
    }

    std::string SerializeToString(Ptr<const AttributeChecker> /* checker */) const override
    {
        std::string names;
        for (uint16_t number = 0; number < TypeId::GetRegisteredN(); ++number)
        {
            const TypeId type = TypeId::GetRegistered(number);
            for (std::size_t index = 0; index < type.GetAttributeN(); ++index)
            {
                if (IsDefaultReplaced(type.GetAttribute(index)))
                {
                    names += type.GetAttributeFullName(index) + ";";
                }
            }
        }
        return names;
    }
};

/// Holds the attribute Chosen.
struct UserDefaults : Object
{
    static TypeId GetTypeId();

    std::string chosen;
};

TypeId
UserDefaults::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::UserDefaults")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddAttribute("Chosen",
                          "In a file of ConfigStore, the full names of the defaults that the "
                          "program had set, each followed by a semicolon. The module does not "
                          "override these, even if they have their original values.",
                          ReplacedDefaultsValue(),
                          MakeStringAccessor(&UserDefaults::chosen),
                          MakeStringChecker());
    return tid;
}

/// @return whether @p list has the name of @p type or of an ancestor, followed by @p suffix.
bool
NamesTypeOrAncestor(const std::string& list, TypeId type, const std::string& suffix)
{
    return list.find(type.GetName() + suffix) != std::string::npos ||
           (type.HasParent() && NamesTypeOrAncestor(list, type.GetParent(), suffix));
}

} // namespace

NS_OBJECT_ENSURE_REGISTERED(UserDefaults);

bool
IsDefaultChosen(TypeId type, const TypeId::AttributeInformation& attribute)
{
    const char* variable = std::getenv("NS_ATTRIBUTE_DEFAULT");
    if (variable && NamesTypeOrAncestor(variable, type, "::" + attribute.name + "="))
    {
        return true;
    }
    if (!IsDefaultReplaced(attribute))
    {
        return false;
    }
    const auto chosen = UserDefaults::GetTypeId().GetAttribute(0);
    if (!IsDefaultReplaced(chosen)) // no file of ConfigStore has been loaded
    {
        return true;
    }
    const auto names = chosen.initialValue->SerializeToString(chosen.checker);
    return NamesTypeOrAncestor(names, type, "::" + attribute.name + ";") ||
           attribute.initialValue->SerializeToString(attribute.checker) !=
               attribute.originalInitialValue->SerializeToString(attribute.checker);
}

} // namespace iotledger
} // namespace ns3
