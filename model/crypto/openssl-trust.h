/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OPENSSL_TRUST_H
#define OPENSSL_TRUST_H

#include "openssl-library.h"

#include "ns3/certificate-chain.h"
#include "ns3/result-cache.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The content of a CertificateTrust, and what OpenSSL has read of it. Internal.
struct OpensslTrust
{
    std::vector<SharedBytes> anchors;
    std::vector<SharedBytes> revocationLists;
    X509Store store; //!< null: not needed yet

    /// By all that JudgeCertificates was asked: the clients of a server judge the same chain.
    ResultCache<CertificateVerdict> verdicts{1 << 20};
};

/// Sets the @p time and owner's @p name for which OpenSSL checks a chain, and whether it checks
/// revocation. Internal.
void SetExpectations(X509_VERIFY_PARAM* parameters,
                     const CertificateTrust& trust,
                     const std::string& name,
                     int64_t time);

} // namespace iotledger
} // namespace ns3

#endif /* OPENSSL_TRUST_H */
