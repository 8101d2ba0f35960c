/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COST_ROWS_H
#define COST_ROWS_H

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

/// A row of parameters.csv. @ingroup iot-ledger
struct ParameterRow
{
    static const ResultTable& Describe();

    uint64_t run{0};
    std::string key;
    std::string figure;
    std::string_view kind;
    std::string meaning;
    std::string roles;
    std::string host;
    std::string text;
    std::optional<double> value;
    std::string_view unit;
    std::string_view source;
    std::string profile;
    std::string factor;
    std::string_view varied;
};

/// A row of profiles.csv. @ingroup iot-ledger
struct ProfileRow
{
    static const ResultTable& Describe();

    uint64_t run{0};
    std::string kind;
    std::string role;
    std::string host;
    std::string key;
    std::string profile;
    std::string digest;
};

/// A row of properties.csv. @ingroup iot-ledger
struct PropertyRow
{
    static const ResultTable& Describe();

    uint64_t run{0};
    std::string_view kind;
    std::string host;
    std::string_view use;
    std::string property;
    std::string value;
};

/// A row of charges.csv. @ingroup iot-ledger
struct ChargeRow
{
    static const ResultTable& Describe();

    uint64_t run{0};
    std::string role;
    std::string host;
    std::string profile;
    std::string_view operation;
    std::optional<uint64_t> keyBits;
    std::string unknown;
    std::string origin;
};

} // namespace iotledger
} // namespace ns3

#endif // COST_ROWS_H
