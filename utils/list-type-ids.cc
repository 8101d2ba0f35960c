/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

/**
 * @file
 * Loads the libraries that its arguments name, and prints the attributes and trace sources of all
 * registered classes as JSON, for doc/scripts/attributes.py. Debian's ns-3 has no
 * print-introspected-doxygen.
 */

#include "ns3/type-id.h"

#include <dlfcn.h>
#include <iostream>
#include <nlohmann/json.hpp>

namespace
{

using Json = nlohmann::json;

Json
Describe(ns3::TypeId type)
{
    auto attributes = Json::array();
    for (std::size_t i = 0; i < type.GetAttributeN(); ++i)
    {
        const auto attribute = type.GetAttribute(i);
        const auto initial = attribute.originalInitialValue->SerializeToString(attribute.checker);
        attributes.push_back({attribute.name, initial, attribute.help});
    }
    auto sources = Json::array();
    for (std::size_t i = 0; i < type.GetTraceSourceN(); ++i)
    {
        const auto source = type.GetTraceSource(i);
        sources.push_back({source.name, source.callback, source.help});
    }
    const auto parent = type.GetParent().GetUid() == 0 ? type : type.GetParent();
    return {{"name", type.GetName()},
            {"parent", parent.GetName()},
            {"attributes", attributes},
            {"trace_sources", sources}};
}

} // namespace

int
main(int argc, char** argv) // NOLINT(bugprone-exception-escape)
{
    for (int i = 1; i < argc; ++i)
    {
        if (dlopen(argv[i], RTLD_NOW) == nullptr)
        {
            std::cerr << dlerror() << '\n';
            return 1;
        }
    }
    auto types = Json::array();
    for (uint16_t i = 0; i < ns3::TypeId::GetRegisteredN(); ++i)
    {
        types.push_back(Describe(ns3::TypeId::GetRegistered(i)));
    }
    std::cout << types << '\n';
    return 0;
}
