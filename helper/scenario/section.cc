/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "section.h"

#include <dlfcn.h>
#include <map>

namespace ns3
{
namespace iotledger
{
namespace
{

struct SectionRegistry
{
    std::map<std::string, const Section*> loaded;
    std::function<void()> buildLibrary;
};

SectionRegistry&
GetSectionRegistry()
{
    static SectionRegistry registry;
    return registry;
}

} // namespace

Section::Section(const std::string& name)
{
    GetSectionRegistry().loaded[name] = this;
}

const Section&
Section::Get(const std::string& name)
{
    const auto& [loaded, build] = GetSectionRegistry();
    if (loaded.count(name) == 0 && !OpenLibrary() && build)
    {
        build();
    }
    if (loaded.count(name) == 0 && !OpenLibrary())
    {
        throw std::runtime_error(std::string("the ledger library cannot be loaded: ") + dlerror());
    }
    return *loaded.at(name);
}

bool
Section::OpenLibrary()
{
    return dlopen("libns3-iot-ledger-fabric.so", RTLD_NOW) != nullptr; // it is beside this library
}

void
Section::SetLibraryBuilder(std::function<void()> build)
{
    GetSectionRegistry().buildLibrary = std::move(build);
}

} // namespace iotledger
} // namespace ns3
