/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHAINCODE_FOLDER_H
#define CHAINCODE_FOLDER_H

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The sources of a real chaincode: a folder with a package.json or a go.mod. Internal.
 *
 * A Go package below its module's root stands for the whole module, from which it may import.
 *
 * Its files are all but those in hidden folders, node_modules, Go's vendor, and results. In Python,
 * programs.py has the same rule.
 */
class ChaincodeFolder
{
  public:
    static constexpr std::size_t MOST_FILES{5000};
    static constexpr uintmax_t MOST_BYTES{100 << 20}; //!< [B], also the most that a peer installs

    /// @throws std::invalid_argument that says why it is no chaincode's folder, or too large
    explicit ChaincodeFolder(const std::filesystem::path& path);

    const std::filesystem::path& GetPath() const; //!< of the package.json or the go.mod
    const std::string& GetMainPackage() const;    //!< for Go, such as . or ./chaincode
    bool IsGo() const;                            //!< otherwise it is for Node.js
    bool Has(const std::string& name) const;

    const std::vector<std::string>& GetFiles() const; //!< relative to the folder, sorted
    std::string Read(const std::string& name) const;  //!< @return empty if there is no such file

    /// @return 16 hexadecimal digits that stand for @p salt and the names and contents of @p files
    std::string GetFingerprint(const std::vector<std::string>& files,
                               const std::string& salt) const;

    /// @throws std::filesystem::filesystem_error
    void CopyTo(const std::filesystem::path& target) const;

  private:
    void AddFiles(const std::filesystem::path& below, uintmax_t& bytes);

    std::filesystem::path m_path;
    std::string m_mainPackage;
    std::vector<std::string> m_files;
};

} // namespace iotledger
} // namespace ns3

#endif /* CHAINCODE_FOLDER_H */
