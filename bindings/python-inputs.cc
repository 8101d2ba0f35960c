/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

/**
 * @file
 * What a run is made from, besides its scenario's text: components, and files that keys name.
 */

#include "python-run.h"

#include "ns3/scenario-schema.h"

#include <pybind11/stl.h>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return the kind of input that a key names, by the key.
std::map<std::string, std::string>
DescribeInputKeys()
{
    constexpr const char* KINDS[]{"contents", "workspace", "module", "rate-control"};
    static_assert(std::size(KINDS) == static_cast<std::size_t>(InputKey::Kind::RATE_CONTROL) + 1);
    std::map<std::string, std::string> kinds;
    for (const auto& key : ScenarioSchema::GetKeys())
    {
        if (key.GetShape() == ScenarioShape::PROFILE)
        {
            kinds[key.GetName()] = "profile";
        }
        else if (key.GetShape() == ScenarioShape::FILE)
        {
            kinds[key.GetName()] = "file";
        }
        else if (!key.GetOwnKind().empty())
        {
            kinds[key.GetName()] = key.GetOwnKind() == OWN_CHAINCODES.kind ? "program" : "code";
        }
    }
    for (const auto& section : GetSections())
    {
        for (const auto& input : section.inputs)
        {
            kinds[ScenarioSchema::Get(input.key).GetName()] = KINDS[static_cast<int>(input.kind)];
        }
    }
    return kinds;
}

} // namespace

void
BindInputs(py::module_& module)
{
    module.def("input_keys",
               &DescribeInputKeys,
               Locked(),
               "The keys that may name a file, a folder, a program or a plug-in, with its kind.");
    module.def("component_library",
               &FindComponentLibrary,
               py::arg("name"),
               "The file name of a component's library; empty if the main library has it.");
}

} // namespace iotledger
} // namespace ns3
