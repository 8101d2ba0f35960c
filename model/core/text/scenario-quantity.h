/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_QUANTITY_H
#define SCENARIO_QUANTITY_H

#include "ns3/data-rate.h"
#include "ns3/nstime.h"
#include "ns3/queue-size.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Quantities as scenarios write them: a decimal number with its unit, `5ms`, `1.5Gbps`.
 *
 * ns-3's own readers end the process at a wrong unit, and take other units for sizes than Fabric's
 * configuration does; so these read a text first. Each Parse… returns nothing if the text is no
 * such quantity; a plain 0 needs no unit. A number may have an exponent, and a unit may be spelled
 * out: `2.3e-3 msec`. Each Format… returns the shortest text that reads back as the same value.
 */
namespace quantity
{

/// A unit that a number may have.
struct Unit
{
    std::string_view name;
    std::string_view base; //!< s, bit/s, B, 1/s, W, A, V, J or C; empty: a plain number
    double factor;         //!< how many of the base unit it is
    bool isAlias{false};   //!< conditions take it, but scenario keys do not, such as `years`
    bool hasAnyCase{false}; //!< `mah` and `MAH` stand for it, too
};

/// @return the unit of a symbol, in which µ may stand for u, or of a word such as `seconds` or
/// `kbits/sec`; null if there is none.
const Unit* FindUnit(std::string_view name);

/// A number with its unit, as it was written. It refers to the text that it was read from.
struct Quantity
{
    double number;
    std::string_view digits; //!< with sign and exponent
    std::string_view gap;    //!< the spaces before the symbol
    std::string_view symbol; //!< of the unit; may be empty
    const Unit* unit;        //!< null: the symbol is unknown
};

/// Reads any quantity: `5ms`, `-2.5e3 tps`, `10 years`, `3%`, `7`. All other parsers build on it.
std::optional<Quantity> Parse(std::string_view text);

/// @param base as Unit::base @return a quantity from 0 in that unit, such as 0.011 for 11mW and W
std::optional<double> ParseIn(std::string_view text, std::string_view base);

std::optional<uint64_t> ParseCount(const std::string& text); //!< a whole number
std::optional<double> ParseNumber(const std::string& text);  //!< a decimal number, 1.5 or 1e-3
std::optional<double> ParseShare(const std::string& text);   //!< the same; 1% is 0.01
std::optional<Time> ParseTime(const std::string& text);      //!< ns us (or µs) ms s min h
std::optional<DataRate> ParseRate(const std::string& text);  //!< bps kbps Mbps Gbps (1000 each)
std::optional<uint64_t> ParseSize(const std::string& text);  //!< [B] B KB (or kB) MB GB (1024 each)
/// @return [bit] a size with its unit. ParseSize reads bits too, but rounds them up to whole bytes
std::optional<uint64_t> ParseBits(const std::string& text);
std::optional<QueueSize> ParseQueue(const std::string& text); //!< packets, `100p`, or a size
/// @return what true or false says; True and TRUE are the same (YAML 1.2, 10.3.2)
std::optional<bool> ParseFlag(const std::string& text);

/// @return [ns] a time as programs write it into profiles, which is not rounded: `0.244ns`
std::optional<double> ParseNanoseconds(const std::string& text);

std::string FormatNumber(double value);
std::string FormatTime(Time value);
std::string FormatRate(DataRate value);
std::string FormatSize(uint64_t bytes);
std::string FormatQueue(QueueSize value);

} // namespace quantity
} // namespace iotledger
} // namespace ns3

#endif /* SCENARIO_QUANTITY_H */
