/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef YAML_LIMITS_H
#define YAML_LIMITS_H

#include <cstddef>

namespace ns3
{
namespace iotledger
{

/// The largest document that ReadYaml accepts. @ingroup iot-ledger
struct YamlLimits
{
    static constexpr std::size_t DEPTH = 64;         //!< levels of lists and maps
    static constexpr std::size_t VALUES = 1'000'000; //!< keys and values
    static constexpr std::size_t TEXT = 4096;        //!< [B] of a string: as long as a path may be

    /// Keys and values in anchors and aliases, through which a few lines can stand for billions.
    static constexpr std::size_t COPIES = 200'000;
};

} // namespace iotledger
} // namespace ns3

#endif /* YAML_LIMITS_H */
