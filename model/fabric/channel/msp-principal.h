/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MSP_PRINCIPAL_H
#define MSP_PRINCIPAL_H

#include "ns3/fabric-identity.h"

#include <memory>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Those whose signature a policy asks for.
 *
 * Source: hyperledger/fabric-protos v2.4, msp/msp_principal.proto; Hyperledger Fabric v2.4.3,
 * msp/mspimpl.go (satisfiesPrincipalInternalPreV13, hasOURole).
 * Left out: ANONYMITY and COMBINED; the certifiers of an organisational unit are not compared.
 */
struct MspPrincipal
{
    enum class Kind
    {
        MEMBER, //!< any identity of the MSP
        ROLE,
        UNIT,     //!< any identity with an organisational unit
        IDENTITY, //!< one certificate
    };

    Kind kind{Kind::MEMBER};
    std::string mspId;                   //!< of MEMBER, ROLE and UNIT
    FabricRole role{FabricRole::CLIENT}; //!< of ROLE
    std::string unit;                    //!< of UNIT
    SharedBytes identity;                //!< of IDENTITY: a SerializedIdentity
    /// What Decode() has read from #identity, so that Matches() need not parse a certificate.
    std::shared_ptr<const FabricIdentity> parsed{};

    static MspPrincipal Member(const std::string& mspId);
    static MspPrincipal Role(const std::string& mspId, FabricRole role);
    static MspPrincipal Unit(const std::string& mspId, const std::string& unit);

    /// Whether @p identity, which must be valid, is one of those asked for.
    bool Matches(const FabricIdentity& identity) const;

    /// @return the MSP of those asked for.
    std::string GetMspId() const;

    /// @return such as "Org1MSP.peer" or "Org1MSP:writer". The text of a policy cannot name an
    /// IDENTITY, for which this returns a readable name.
    std::string ToString() const;

    /// @return an MSPPrincipal.
    SharedBytes Encode() const;
    static std::optional<MspPrincipal> Decode(const SharedBytes& principal);
};

} // namespace iotledger
} // namespace ns3

#endif /* MSP_PRINCIPAL_H */
