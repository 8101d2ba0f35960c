/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_CA_REGISTRY_H
#define FABRIC_CA_REGISTRY_H

#include "ns3/fabric-role.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Why a server refuses a request: lib/caerrors/servererror.go. @ingroup iot-ledger
struct FabricCaError
{
    uint32_t status;     //!< of HTTP
    uint32_t code;       //!< told to the client
    std::string message; //!< told to the client
    std::string reason;  //!< told to the server's log only

    /// @return an error of which the client learns nothing but that it was not authenticated.
    static FabricCaError Authentication(const std::string& reason);
};

/// The value of an attribute of an identity at a Fabric CA. @ingroup iot-ledger
struct FabricCaAttribute
{
    std::string value;
    bool isInCertificate{false}; //!< unless an enrollment asks for other attributes (ecert)
};

/// An identity that may enrol at a Fabric CA. @ingroup iot-ledger
struct FabricCaRegistration
{
    std::string secret;
    FabricRole type{FabricRole::CLIENT};
    int32_t maxEnrollments{-1}; //!< how often it may enrol; -1: any number of times
    std::string affiliation{};  //!< such as "org1.department1"; empty: the root
    std::map<std::string, FabricCaAttribute> attributes{}; //!< by name

    /// @return the organizational units of its certificates: its type, and its affiliation's parts.
    std::vector<std::string> GetUnits() const;
};

/**
 * @brief The identities that a Fabric CA knows, and who of them may enrol. Internal.
 *
 * Source: Fabric CA v1.5.9, lib/serverrequestcontext.go (BasicAuthentication), lib/server/user/
 * user.go (Login, LoginComplete, Revoke) and cmd/fabric-ca-server/config.go (passwordattempts).
 */
class FabricCaRegistry
{
  public:
    /// Incorrect secrets in a row after which an identity is locked.
    static constexpr uint32_t PASSWORD_ATTEMPTS = 10;

    /// What came of a login.
    struct Login
    {
        bool hasCompared; //!< whether the secret was compared with the stored hash
        std::optional<FabricCaError> error; //!< empty: the identity may enrol
    };

    /// @return whether @p id is new, and so has been registered.
    bool Register(const std::string& id, const FabricCaRegistration& registration);

    /// @param judge is told whether the secret is right, and has the last word on that
    Login TryLogin(const std::string& id,
                   const std::string& secret,
                   const std::function<bool(bool)>& judge = std::identity());

    /// Counts an enrolment of @p id, which has logged in.
    void CompleteLogin(const std::string& id);

    /// Bars @p id from enrolling. @return whether there is such an identity
    bool Revoke(const std::string& id);

    FabricRole GetType(const std::string& id) const; //!< @param id that is registered

    /// @return the identity with the attributes that the server adds: hf.EnrollmentID, hf.Type and
    /// hf.Affiliation; null if it is unknown or revoked
    const FabricCaRegistration* Find(const std::string& id) const;

    /// @return whether @p registrar may register @p wanted, by its affiliation, hf.Registrar.Roles
    /// and hf.Registrar.Attributes (lib/serverregister.go, canRegister). Left out: that it may pass
    /// on only those values of hf.* attributes that it has itself.
    static bool MayRegister(const FabricCaRegistration& registrar,
                            const FabricCaRegistration& wanted);

  private:
    struct Identity
    {
        FabricCaRegistration registration;
        int32_t enrollments{0};
        uint32_t failures{0}; //!< incorrect secrets in a row
        bool isRevoked{false};
    };

    std::map<std::string, Identity> m_identities; //!< by enrolment id
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_CA_REGISTRY_H */
