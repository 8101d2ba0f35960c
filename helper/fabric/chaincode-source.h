/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHAINCODE_SOURCE_H
#define CHAINCODE_SOURCE_H

#include "ns3/own-parts.h"
#include "ns3/program-name.h"
#include "ns3/scenario-schema.h"

#include <algorithm>
#include <filesystem>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @brief What a value of the key `fabric.chaincode` means. Internal.
 *
 *     const ChaincodeSource source(point.GetText("fabric.chaincode"));
 *     const auto collections = source.Find("collections_config.json"); // empty: there is none
 */
struct ChaincodeSource
{
    enum class Kind
    {
        BUILT_IN,   //!< one of the key's choices
        PLUG_IN,    //!< MODULE:NAME, or a registered name
        FOLDER,     //!< with the sources of a real chaincode
        EXECUTABLE, //!< any other path, even one that leads nowhere
        ADDRESS,    //!< HOST:PORT of a chaincode that runs as a service
    };

    /// @param value as a resolved scenario has it, where a path is absolute
    explicit ChaincodeSource(const std::string& value)
        : text(value)
    {
        const auto& choices = ScenarioSchema::Get("fabric.chaincode").GetChoices();
        std::error_code ignored;
        if (IsProgramAddress(value))
        {
            kind = Kind::ADDRESS;
        }
        else if (IsProgramPath(value) && !OwnParts::IsName(OWN_CHAINCODES.kind, value))
        {
            kind = std::filesystem::is_directory(value, ignored) ? Kind::FOLDER : Kind::EXECUTABLE;
        }
        else if (std::find(choices.begin(), choices.end(), value) != choices.end())
        {
            kind = Kind::BUILT_IN;
        }
    }

    /// @return whether a process of its own executes it
    bool IsProgram() const
    {
        return kind != Kind::BUILT_IN && kind != Kind::PLUG_IN;
    }

    bool IsJar() const //!< @return whether it is an executable that Java runs
    {
        return kind == Kind::EXECUTABLE && std::filesystem::path(text).extension() == ".jar";
    }

    /// @return the absolute path of a file or folder in the chaincode's folder; empty if it is not
    /// there, or the chaincode has no folder
    std::string Find(const std::string& relative) const
    {
        std::error_code ignored;
        const auto path = std::filesystem::path(text) / relative;
        return kind == Kind::FOLDER && std::filesystem::exists(path, ignored) ? path.string() : "";
    }

    Kind kind{Kind::PLUG_IN};
    std::string text; //!< the name, the absolute path or the address
};

} // namespace iotledger
} // namespace ns3

#endif /* CHAINCODE_SOURCE_H */
