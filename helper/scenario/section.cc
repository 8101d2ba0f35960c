/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "section.h"

#include "ns3/library-component.h"

#include <map>

namespace ns3
{
namespace iotledger
{
namespace
{

std::map<std::string, const Section*>&
GetLoadedSections()
{
    static std::map<std::string, const Section*> sections;
    return sections;
}

} // namespace

Section::Section(const std::string& name)
{
    GetLoadedSections()[name] = this;
}

const Section&
Section::Get(const std::string& name)
{
    if (GetLoadedSections().count(name) == 0)
    {
        LoadComponent(FindComponent(name));
    }
    return *GetLoadedSections().at(name);
}

} // namespace iotledger
} // namespace ns3
