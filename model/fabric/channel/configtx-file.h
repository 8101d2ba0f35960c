/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CONFIGTX_FILE_H
#define CONFIGTX_FILE_H

#include "ns3/channel-config.h"

#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * Reads one profile of the text of a configtx.yaml, from which Fabric's configtxgen makes channels,
 * anchors and merge keys included. @ingroup iot-ledger
 *
 * Certificates are not read: the MSPs of the result have their names only, and the consenters their
 * addresses. What a file leaves out, or says as 0, has Fabric's defaults. Only profiles of
 * application channels ordered by etcdraft, BFT or solo can be read. Of the options of SmartBFT,
 * the two limits of a batch are 0 unless the file has them.
 *
 * Source: Hyperledger Fabric v2.4.3, internal/configtxgen/genesisconfig/config.go (keys and
 * defaults), common/viperutil/config_util.go (sizes), sampleconfig/configtx.yaml; for BFT, the same
 * files of v3.1.4.
 * @param source the file, for errors
 * @param ordererProfile that of the orderers' system channel, in files for Fabric before 2.3;
 * empty: the profile itself, or the only one with its consortium
 * @throws ScenarioError with all errors that do not follow from another
 */
ChannelConfig ParseConfigtx(const std::string& text,
                            const std::string& source,
                            const std::string& profile,
                            const std::string& ordererProfile = "");

} // namespace iotledger
} // namespace ns3

#endif /* CONFIGTX_FILE_H */
