/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/certificate-authority.h"
#include "ns3/certificate-chain.h"
#include "ns3/random-variable-stream.h"

#include <gtest/gtest.h>

using namespace ns3;
using namespace ns3::iotledger;

// RFC 5280, section 6.1.3; RFC 6125, section 6.
TEST(JudgeCertificates, DoesNotAnswerWithTheVerdictOnAnotherQuestion)
{
    const CertificateAuthority::Settings settings{CertificateKind::ECDSA_P256, 1, 1000, 2000};
    const auto random = CreateObject<UniformRandomVariable>();
    CertificateAuthority authority(settings, random);
    const auto chain = authority.Issue("broker").chain;
    const auto foreign = CertificateAuthority(settings, random).Issue("broker").chain;
    const CertificateTrust trust({authority.GetRoot()});
    const auto server = CertificatePurpose::SERVER_AUTHENTICATION;

    for (int turn = 0; turn < 2; ++turn)
    {
        EXPECT_EQ(JudgeCertificates(chain, trust, server, "broker", 1500),
                  CertificateVerdict::VALID);
        EXPECT_EQ(JudgeCertificates(chain, trust, server, "broker", 2001),
                  CertificateVerdict::EXPIRED);
        EXPECT_EQ(JudgeCertificates(chain, trust, server, "other", 1500),
                  CertificateVerdict::WRONG_NAME);
        EXPECT_NE(JudgeCertificates(foreign, trust, server, "broker", 1500),
                  CertificateVerdict::VALID);
        EXPECT_EQ(JudgeCertificates(chain, {}, server, "broker", 1500),
                  CertificateVerdict::UNKNOWN_AUTHORITY);
    }
}
