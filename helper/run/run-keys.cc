/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/section-description.h"
#include "ns3/section.h"

namespace ns3
{
namespace iotledger
{
namespace
{

const Section RESULTS_SECTION("results");

} // namespace

SectionDescription
DescribeResults()
{
    using namespace keytable;
    SectionDescription section{"results", {}};
    section.canBeCut = true;
    // clang-format off
    section.keys = {
        Attribute("results.interval", "ResourceRecorder", "Interval"),
        Own("results.format", Form::CHOICE, "csv",
            "File format of a sweep's merged tables. parquet is for large tables, and needs "
            "DuckDB, pyarrow or fastparquet.").WithChoices({"csv", "parquet"}).NotSwept(),
    };
    section.faults = {
        {"crash", Target::EVERY_NODE, "a node of the scenario", {"until"},
            "All programs on the node end at once, as by SIGKILL, and keep only what they have on "
            "disk. At until they start again."},
        {"restart", Target::EVERY_NODE, "a node of the scenario", {},
            "The programs of a crashed node start again. Those of a running node crash first."},
    };
    // clang-format on
    section.tables = {{"events", {"node", "event", "detail"}},
                      {"resources", {"host", "node", "role"}},
                      {"load", {"role", "node", "queue"}}};
    section.isAskedFor = [](const ScenarioValue&) { return true; };
    return section;
}

} // namespace iotledger
} // namespace ns3
