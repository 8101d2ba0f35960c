/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "library-component.h"

#include <dlfcn.h>
#include <map>
#include <set>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{
namespace
{

// In an ns-3 tree, cmake/contrib.cmake says whether the only library has Wi-Fi cells.
#ifdef IOT_LEDGER_TREE_HAS_WIFI
constexpr bool IS_IN_NS3_TREE = true;
constexpr bool IS_WIFI_LEFT_OUT = !IOT_LEDGER_TREE_HAS_WIFI;
#else
constexpr bool IS_IN_NS3_TREE = false;
constexpr bool IS_WIFI_LEFT_OUT = false;
#endif

struct ComponentRegistry
{
    std::set<std::string> loaded;
    std::map<std::string, std::any> functions;
    std::function<void(const std::string&)> build;
};

ComponentRegistry&
GetComponentRegistry()
{
    static ComponentRegistry registry;
    return registry;
}

/// @return the file name of a library. It must not be a literal: ns-3's Python bindings take each
/// text lib….so in a module for a dependency, and cannot be imported if that is missing.
std::string
NameLibrary(const std::string& name)
{
    return "lib" + name + ".so";
}

/// @return whether the component is loaded now. Its library is beside this one.
bool
OpenComponent(const std::string& component)
{
    const auto file = FindComponentLibrary(component);
    return file.empty() || dlopen(file.c_str(), RTLD_NOW) != nullptr;
}

} // namespace

std::string
FindComponentLibrary(const std::string& component)
{
    if (IS_IN_NS3_TREE)
    {
        return "";
    }
    if (dlopen(NameLibrary("iot-ledger-base").c_str(), RTLD_NOW | RTLD_NOLOAD))
    {
        return NameLibrary("iot-ledger-" + component);
    }
    if (component == "mqtt" || component == "tools" || component == "python")
    {
        return "";
    }
    return NameLibrary(component == "wifi" ? "ns3-iot-ledger-wifi" : "ns3-iot-ledger-fabric");
}

void
LoadComponent(const std::string& component)
{
    if (IS_WIFI_LEFT_OUT && component == "wifi")
    {
        throw std::runtime_error("Wi-Fi cells need ns-3's module wifi: configure the ns-3 tree "
                                 "with --enable-modules=iot-ledger,wifi");
    }
    auto& registry = GetComponentRegistry();
    if (registry.loaded.count(component) > 0)
    {
        return;
    }
    if (!OpenComponent(component) && registry.build)
    {
        registry.build(component);
    }
    if (!OpenComponent(component))
    {
        const std::string problem = component == "wifi"
                                        ? "Wi-Fi cells need ns-3's module wifi: "
                                        : "the " + component + " library cannot be loaded: ";
        throw std::runtime_error(problem + dlerror());
    }
    registry.loaded.insert(component);
}

void
SetComponentBuilder(std::function<void(const std::string& component)> build)
{
    GetComponentRegistry().build = std::move(build);
}

std::any&
GetComponentFunction(const std::string& name)
{
    return GetComponentRegistry().functions[name];
}

} // namespace iotledger
} // namespace ns3
