/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "block-export.h"

#include "ns3/fabric-ledger.h"
#include "ns3/write-error.h"

#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <system_error>

namespace ns3
{
namespace iotledger
{

void
ExportBlocks(const FabricPeer& peer, const std::string& channel, const std::string& folder)
{
    const auto subfolder = std::filesystem::path(folder) / channel;
    std::error_code error; // if this fails, so does writing the first block
    std::filesystem::create_directories(subfolder, error);
    const auto& ledger = peer.GetLedger(channel);
    for (uint64_t number = 0; number < ledger.GetHeight(); ++number)
    {
        const auto path = subfolder / ("block_" + std::to_string(number) + ".pb");
        std::ofstream file(path, std::ios::binary);
        file << ledger.GetBlock(number).ToString();
        file.close();
        if (!file)
        {
            throw WriteError("cannot write " + path.string());
        }
    }
}

} // namespace iotledger
} // namespace ns3
