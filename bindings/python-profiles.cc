/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

/**
 * @file
 * Where the profiles of a scenario are.
 */

#include "python-run.h"

#include "ns3/cost-models.h"
#include "ns3/network-description.h"
#include "ns3/scenario-schema.h"

#include <map>
#include <pybind11/stl.h>

namespace ns3
{
namespace iotledger
{
namespace
{

const ProfileKind&
GetKindOfProfileKey(const std::string& key)
{
    const auto* found = ScenarioSchema::Find(key);
    if (!found || !found->GetProfileKind())
    {
        throw std::invalid_argument(key + ": expected a key that names a profile");
    }
    return *found->GetProfileKind();
}

std::map<std::string, ProfilePlace>
ListProfilePlaces(const Scenario& scenario)
{
    std::map<std::string, ProfilePlace> places;
    const NetworkDescription network(scenario.GetPoint());
    for (const auto& use : ListCostModels(scenario.GetPoint(), network))
    {
        if (use.place)
        {
            places.emplace(use.key, *use.place);
        }
    }
    return places;
}

} // namespace

void
BindProfiles(py::module_& module)
{
    py::class_<ProfilePlace>(module, "ProfilePlace", "Where the file of a profile is.")
        .def_readonly("kind", &ProfilePlace::kind, "As in the column `kind` of profiles.csv.")
        .def_readonly("name", &ProfilePlace::name, "Of the file, without folder and extension.")
        .def_property_readonly(
            "path",
            [](const ProfilePlace& place) {
                return py::module_::import("os")
                    .attr("fsdecode")(py::bytes(place.path))
                    .cast<py::str>();
            },
            "The absolute path.")
        .def_readonly("digest", &ProfilePlace::digest, "SHA-256 of its text, in hexadecimal.")
        .def_readonly("is_shipped",
                      &ProfilePlace::isShipped,
                      "Whether it was found by its name among the shipped profiles.");
    module.def(
        "find_profile",
        [](const std::string& key, const std::string& nameOrPath) {
            return ProfilePlace::Find(GetKindOfProfileKey(key), nameOrPath);
        },
        py::arg("key"),
        py::arg("name_or_path"),
        Locked(),
        "The profile that a key of the schema, such as hosts.*.profile, names by this value. None "
        "if there is no such file.");
    module.def("profiles",
               &ListProfilePlaces,
               py::arg("scenario"),
               Locked(),
               "The profiles that the nodes of a scenario without a sweep use, by the key that "
               "names each.");
}

} // namespace iotledger
} // namespace ns3
