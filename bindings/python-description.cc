/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

/**
 * @file
 * The description of what a scenario builds.
 */

#include "python-run.h"

#include "ns3/network-description.h"
#include "ns3/scenario-point.h"

#include <map>
#include <pybind11/stl.h>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return the tables of a NetworkDescription as the text of their files, by name.
std::map<std::string, std::string>
DescribeAsTables(const Scenario& scenario)
{
    if (!scenario.GetAxes().empty())
    {
        throw std::invalid_argument("a scenario with a sweep has a description for each point");
    }
    const NetworkDescription network(scenario.GetPoint());
    std::map<std::string, std::string> texts;
    for (const auto& [name, table] : network.MakeTables(1))
    {
        texts[name] = table.ToString();
    }
    return texts;
}

} // namespace

void
BindDescription(py::module_& module)
{
    module.def("describe",
               &DescribeAsTables,
               py::arg("scenario"),
               Locked(),
               "What a scenario without a sweep builds: tables of its run 1 as CSV, by name.");
}

} // namespace iotledger
} // namespace ns3
