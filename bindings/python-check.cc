/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

/**
 * @file
 * What the command `check` needs: a scenario as it was written, and its nodes.
 */

#include "python-run.h"

#include "ns3/network-description.h"
#include "ns3/scenario-file.h"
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

/// @return (kind, file, line, text, items, entries); an entry is (key, file, line, value).
py::tuple
PackWritten(const ScenarioValue& value)
{
    py::list items;
    for (const auto& item : value.items)
    {
        items.append(PackWritten(item));
    }
    py::list entries;
    for (const auto& [key, location, own] : value.entries)
    {
        entries.append(py::make_tuple(key, location.file, location.line, PackWritten(own)));
    }
    return py::make_tuple(static_cast<int>(value.kind),
                          value.location.file,
                          value.location.line,
                          value.text,
                          items,
                          entries);
}

/// The reverse of PackWritten.
ScenarioValue
UnpackWritten(const py::tuple& packed)
{
    ScenarioValue value;
    value.kind = static_cast<ScenarioValue::Kind>(packed[0].cast<int>());
    value.location = {packed[1].cast<std::string>(), packed[2].cast<int>()};
    value.text = packed[3].cast<std::string>();
    for (const auto& item : packed[4].cast<std::vector<py::tuple>>())
    {
        value.items.push_back(UnpackWritten(item));
    }
    for (const auto& entry : packed[5].cast<std::vector<py::tuple>>())
    {
        value.entries.push_back({entry[0].cast<std::string>(),
                                 {entry[1].cast<std::string>(), entry[2].cast<int>()},
                                 UnpackWritten(entry[3].cast<py::tuple>())});
    }
    return value;
}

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

std::map<std::string, std::vector<std::string>>
ListNodeGlobs()
{
    std::map<std::string, std::vector<std::string>> globs;
    for (const auto& section : GetSections())
    {
        for (const auto& role : section.roles)
        {
            auto& own = globs[section.name];
            own.insert(own.end(), role.globs.begin(), role.globs.end());
        }
    }
    return globs;
}

} // namespace

void
BindCheck(py::module_& module)
{
    module.def(
        "read_written",
        [](const std::string& path) { return PackWritten(ReadScenarioFile(path)); },
        py::arg("path"),
        Locked(),
        "A scenario file with what it includes, as nested tuples whose keys are not checked.");
    module.def(
        "from_written",
        [](const py::tuple& written) { return Scenario::FromWritten(UnpackWritten(written)); },
        py::arg("written"),
        Locked(),
        "Checks what read_written has returned.");
    module.def("describe",
               &DescribeAsTables,
               py::arg("scenario"),
               Locked(),
               "What a scenario without a sweep builds: tables of its run 1 as CSV, by name.");
    module.def("node_globs", &ListNodeGlobs, Locked(), "Globs of the nodes of each section.");
}

} // namespace iotledger
} // namespace ns3
