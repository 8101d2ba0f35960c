/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "cost-rows.h"

namespace ns3
{
namespace iotledger
{

// clang-format off
const ResultTable&
ParameterRow::Describe()
{
    using Row = ParameterRow;
    static const auto table = DescribeTable("parameters", ResultTable::Join::APPEND,
        "One row for each cost parameter and main setting that a node takes. "
        "iot-ledger sensitivity varies them.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("key", &Row::key, "",
            "The scenario key, with its entry, such as network.links[2].delay. For a figure of a "
            "profile, the key that names the profile."),
        Column("figure", &Row::figure, "",
            "A figure of a profile that no scenario key sets, such as energy.idle. Empty for a "
            "scenario key."),
        Column("kind", &Row::kind, "",
            "Kind of parameter: cost (you measure it) or setting (you choose it)."),
        Column("meaning", &Row::meaning, "", "What the parameter is, in a few words."),
        Column("roles", &Row::roles, "",
            "Roles of the nodes that take the value from this host, link or Wi-Fi cell, separated "
            "by spaces. Empty for other keys."),
        Column("host", &Row::host, "",
            "The entry of hosts that has the key. Empty for other keys."),
        Column("text", &Row::text, "",
            "The value as a scenario writes it, such as 20ms. For a matrix, its maximum."),
        Column("value", &Row::value, "",
            "The value in the unit of the column unit. It is 1 for true and 0 for false."),
        Column("unit", &Row::unit, "",
            "Base unit of the value, such as s, B, bit/s, W or J. Empty for a plain number."),
        Column("source", &Row::source, "",
            "Where the value comes from: profile, built-in or written. A written value that equals "
            "the profile's or the built-in value counts as that value."),
        Column("profile", &Row::profile, "",
            "Name of the profile that gives the value, or of the assumed board to which a host's "
            "speed refers. Otherwise empty."),
        Column("factor", &Row::factor, "",
            "Name under which iot-ledger sensitivity varies the parameter. Rows with the same name "
            "are varied together."),
        Column("varied", &Row::varied, "",
            "When iot-ledger sensitivity varies the parameter, unless its value is the number 0: "
            "always, energy (if an energy, a power or a battery life is analyzed) or on-request."),
    });
    return table;
}

const ResultTable&
ProfileRow::Describe()
{
    using Row = ProfileRow;
    static const auto table = DescribeTable("profiles", ResultTable::Join::APPEND,
        "One row for each use of a profile or of a built-in cost model.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("kind", &Row::kind, "",
            "What the costs are for: host, link, broker, rate limit, Fabric, CouchDB, chaincode, "
            "Wi-Fi, objects, queue, streaming or platform."),
        Column("role", &Row::role, "",
            "Role of the nodes that use the host, the link or the Wi-Fi cell. Empty for other "
            "kinds."),
        Column("host", &Row::host, "", "The entry of hosts. Empty for other kinds."),
        Column("key", &Row::key, "",
            "The scenario key that names the profile. Empty for a built-in cost model."),
        Column("profile", &Row::profile, "",
            "Name of the profile's file, without its folder and extension. Empty for a built-in "
            "cost model."),
        Column("digest", &Row::digest, "",
            "SHA-256 of the profile's text, in hexadecimal. Empty for a built-in cost model."),
    });
    return table;
}

const ResultTable&
PropertyRow::Describe()
{
    using Row = PropertyRow;
    static const auto table = DescribeTable("properties", ResultTable::Join::APPEND,
        "One row for each property of the scenario that the accuracy of its costs depends on. A "
        "property with several values has a row for each.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("kind", &Row::kind, "", "The costs, as in profiles.csv: Fabric, broker or host."),
        Column("host", &Row::host, "", "The entry of hosts. Empty for other kinds."),
        Column("use", &Row::use, "",
            "What the row says. range: a profile's measured.range can bound this property. scale: "
            "this key multiplies the costs, or divides them, by a value other than 1. excluded: "
            "this workload round only prepares others, so its load does not count."),
        Column("property", &Row::property, "",
            "Name of the property, such as organizations, or the scenario key."),
        Column("value", &Row::value, "", "A word, or a number in seconds or bytes."),
    });
    return table;
}

const ResultTable&
ChargeRow::Describe()
{
    using Row = ChargeRow;
    static const auto table = DescribeTable("charges", ResultTable::Join::DISTINCT,
        "One row for each operation of a host profile whose cost the run charged to nodes of a "
        "role at least once. The operations that begin with tls- are the remainder of a TLS "
        "handshake, and are listed even if the profile lacks them.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("role", &Row::role, "", "Role of the nodes."),
        Column("host", &Row::host, "", "The nodes' entry of hosts."),
        Column("profile", &Row::profile, "", "Name of the host's profile."),
        Column("operation", &Row::operation, "",
            "The operation as the profile names it, such as ecdsa-p256-sign."),
        Column("key_bits", &Row::keyBits, "",
            "Size of the RSA key or of the modulus of modexp in bits. Empty for other operations."),
        Column("unknown", &Row::unknown, "",
            "If the cost is unknown for the profile's machine, where the charged time comes from, "
            "such as: taken from raspberry-pi-4. Otherwise empty."),
        Column("origin", &Row::origin, "",
            "Where the cost comes from: measured, published, estimated, or user for a row that "
            "you wrote into a profile. It is missing if the "
            "profile lacks this remainder, so that no time was charged."),
    });
    return table;
}

// clang-format on

} // namespace iotledger
} // namespace ns3
