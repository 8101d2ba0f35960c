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

#include "ns3/charge-table.h"
#include "ns3/cost-models.h"
#include "ns3/crypto-profile.h"
#include "ns3/network-description.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-tree.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <pybind11/stl.h>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @param key dotted, without places in lists
const ProfileKind&
GetKindOfProfileKey(const std::string& key)
{
    const auto dot = std::min(key.rfind('.'), key.size());
    for (const auto& name : {key, key.substr(0, dot) + "[]" + key.substr(dot)})
    {
        if (const auto* found = ScenarioSchema::Find(name); found && found->GetProfileKind())
        {
            return *found->GetProfileKind();
        }
    }
    throw std::invalid_argument(key + ": expected a key that names a profile");
}

std::optional<ProfilePlace>
FindProfilePlace(const std::string& key,
                 const std::string& nameOrPath,
                 const std::filesystem::path& folder)
{
    const ScenarioLocation scenario{(folder / "scenario.yaml").string(), 1};
    return ProfilePlace::Find(GetKindOfProfileKey(key), ResolveProfile(nameOrPath, scenario));
}

std::map<std::string, ProfilePlace>
ListProfilePlaces(const Scenario& scenario)
{
    std::map<std::string, ProfilePlace> places;
    const NetworkDescription network(scenario.GetPoint());
    for (const auto& use : CollectCosts(scenario.GetPoint(), network).models.Get())
    {
        if (use.place)
        {
            places.emplace(use.key, *use.place);
        }
    }
    return places;
}

std::vector<double>
GetHostCosts(const std::string& nameOrPath,
             const std::string& operation,
             uint32_t size,
             const std::vector<double>& quantiles)
{
    const auto profile = CryptoProfile::Load(nameOrPath);
    std::vector<double> costs;
    for (const auto& entry : CRYPTO_OPERATIONS)
    {
        if (entry.name != operation || !profile.Has(entry.operation))
        {
            continue;
        }
        const auto [smallest, largest] = profile.GetKeySizes(entry.operation);
        if (entry.kind != CostKind::BY_KEY_SIZE || (size >= smallest && size <= largest))
        {
            for (const double quantile : quantiles)
            {
                costs.push_back(profile.GetCost(entry.operation, size, quantile).GetSeconds());
            }
        }
    }
    return costs;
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
        [](const std::string& key, const std::string& nameOrPath, const py::str& folder) {
            const auto bytes = py::module_::import("os").attr("fsencode")(folder);
            return FindProfilePlace(key, nameOrPath, bytes.cast<std::string>());
        },
        py::arg("key"),
        py::arg("name_or_path"),
        py::arg("folder") = ".",
        Locked(),
        "The profile that a key, such as network.links.profile, names by this value in a scenario "
        "in `folder`. None if there is no such file.");
    module.def("host_costs",
               &GetHostCosts,
               py::arg("name_or_path"),
               py::arg("operation"),
               py::arg("size"),
               py::arg("quantiles"),
               Locked(),
               "The CPU time [s] of an operation at each quantile, for a key size [bit] or a data "
               "size [B]. Empty if the host profile does not have it.");
    module.def(
        "operation_family",
        [](const std::string& operation) { return std::string(GetOperationFamily(operation)); },
        py::arg("operation"),
        "The family of an operation of a host profile: public-key, cipher, hash or socket.");
    module.def("profiles",
               &ListProfilePlaces,
               py::arg("scenario"),
               Locked(),
               "The profiles that the nodes of a scenario without a sweep use, by the key that "
               "names each.");
}

} // namespace iotledger
} // namespace ns3
