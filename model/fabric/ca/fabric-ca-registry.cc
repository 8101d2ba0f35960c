/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-ca-registry.h"

#include "ns3/text-format.h"

#include <algorithm>
#include <sstream>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether the attribute @p list of @p registrar, with commas, has @p name or a prefix of
/// it with an asterisk.
bool
IsListed(const FabricCaRegistration& registrar, const std::string& list, const std::string& name)
{
    const auto found = registrar.attributes.find(list);
    std::istringstream items(found == registrar.attributes.end() ? "" : found->second.value);
    for (std::string item; std::getline(items >> std::ws, item, ',');)
    {
        const bool isPrefix = !item.empty() && item.back() == '*';
        if (isPrefix ? name.rfind(item.data(), 0, item.size() - 1) == 0 : name == item)
        {
            return true;
        }
    }
    return false;
}

} // namespace

std::vector<std::string>
FabricCaRegistration::GetUnits() const
{
    std::vector<std::string> units{ToString(type)};
    std::istringstream parts(affiliation);
    for (std::string part; std::getline(parts, part, '.');)
    {
        units.push_back(part);
    }
    return units;
}

FabricCaError
FabricCaError::Authentication(const std::string& reason)
{
    return {401, 20, "Authentication failure", reason};
}

bool
FabricCaRegistry::Register(const std::string& id, const FabricCaRegistration& registration)
{
    Identity identity{registration};
    auto& attributes = identity.registration.attributes;
    attributes["hf.EnrollmentID"] = {id, true};
    attributes["hf.Type"] = {ToString(registration.type), true};
    attributes["hf.Affiliation"] = {registration.affiliation, true};
    return m_identities.emplace(id, identity).second;
}

const FabricCaRegistration*
FabricCaRegistry::Find(const std::string& id) const
{
    const auto found = m_identities.find(id);
    return found == m_identities.end() || found->second.isRevoked ? nullptr
                                                                  : &found->second.registration;
}

bool
FabricCaRegistry::MayRegister(const FabricCaRegistration& registrar,
                              const FabricCaRegistration& wanted)
{
    const auto isAllowed = [&registrar](const auto& attribute) {
        return IsListed(registrar, "hf.Registrar.Attributes", attribute.first);
    };
    return IsListed(registrar, "hf.Registrar.Roles", ToString(wanted.type)) &&
           (registrar.affiliation.empty() ||
            (wanted.affiliation + ".").starts_with(registrar.affiliation + ".")) &&
           std::all_of(wanted.attributes.begin(), wanted.attributes.end(), isAllowed);
}

FabricCaRegistry::Login
FabricCaRegistry::TryLogin(const std::string& id,
                           const std::string& secret,
                           const std::function<bool(bool)>& judge)
{
    const auto found = m_identities.find(id);
    if (found == m_identities.end())
    {
        return {false, FabricCaError::Authentication("Failed to get user: " + id)};
    }
    auto& identity = found->second;
    if (identity.failures == PASSWORD_ATTEMPTS)
    {
        const auto limit = std::to_string(PASSWORD_ATTEMPTS);
        const auto message = Format(
            "Incorrect password entered {} times, max incorrect password limit of {} reached",
            limit,
            limit);
        return {false, FabricCaError{401, 73, message, message}};
    }
    const auto refuse = [](const std::string& reason) {
        return Login{true, FabricCaError::Authentication("Login failure: " + reason)};
    };
    if (!judge(secret == identity.registration.secret))
    {
        identity.failures++;
        return refuse("Password mismatch");
    }
    if (identity.isRevoked)
    {
        return refuse("User " + id + " is revoked; access denied");
    }
    const auto most = identity.registration.maxEnrollments;
    if (most != -1 && identity.enrollments >= most)
    {
        return refuse(Format("The identity {} has already enrolled {} times, it has reached its "
                             "maximum enrollment allowance",
                             id,
                             most));
    }
    identity.failures = 0;
    return {true, std::nullopt};
}

void
FabricCaRegistry::CompleteLogin(const std::string& id)
{
    m_identities.at(id).enrollments++;
}

bool
FabricCaRegistry::Revoke(const std::string& id)
{
    const auto found = m_identities.find(id);
    if (found == m_identities.end())
    {
        return false;
    }
    found->second.isRevoked = true;
    return true;
}

FabricRole
FabricCaRegistry::GetType(const std::string& id) const
{
    return m_identities.at(id).registration.type;
}

} // namespace iotledger
} // namespace ns3
