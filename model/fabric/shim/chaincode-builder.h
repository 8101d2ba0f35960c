/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHAINCODE_BUILDER_H
#define CHAINCODE_BUILDER_H

#include "chaincode-folder.h"
#include "child-process.h"

#include <functional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Makes the folder of a real chaincode ready to run, without changing it. Internal.
 *
 * It works in the folder `chaincode` of $IOT_LEDGER_CACHE, by default ~/.cache/iot-ledger. Each
 * entry there is named by a fingerprint of what it is made from, and has a lock, so that several
 * runs can start at once. npm's packages have an entry of their own, which outlasts edits of the
 * contract. What it builds takes its clock and its host name from a PeerMachine.
 *
 * Source: fabric-chaincode-node, docker/fabric-nodeenv/build.sh (npm ci or npm install);
 * fabric-samples, test-network/scripts/packageCC.sh (npm run build); Hyperledger Fabric v3.1.4,
 * core/chaincode/platforms/golang/platform.go (go build).
 */
class ChaincodeBuilder
{
  public:
    /// @param watch is called during long waits, and may throw a ProgramError to end them
    /// @param warned gets what the chaincode's author should know
    ChaincodeBuilder(ChaincodeFolder folder,
                     std::function<void()> watch,
                     std::function<void(const std::string& text)> warned);

    /// @return what starts it @throws ProgramError: a line, followed by what a tool has printed
    ProgramCommand Build() const;

  private:
    using Path = std::filesystem::path;

    class Package;

    ProgramCommand BuildGo() const;
    ProgramCommand BuildNode() const;
    Path FindModules(const Package& package) const;
    void Install(const Package& package, const Path& folder) const;

    /// @return an entry of the cache. Unless it is complete, @p make fills it first.
    Path Provide(const std::string& name, const std::function<void(const Path&)>& make) const;

    FileDescriptor Lock(const Path& entry) const;
    std::string Run(const ProgramCommand& command) const; //!< @return the end of its output

    ChaincodeFolder m_folder;
    std::function<void()> m_watch;
    std::function<void(const std::string& text)> m_warned;
};

} // namespace iotledger
} // namespace ns3

#endif /* CHAINCODE_BUILDER_H */
