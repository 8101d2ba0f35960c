/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LIBRARY_COMPONENT_H
#define LIBRARY_COMPONENT_H

#include <any>
#include <functional>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * Components are the parts of the module that are built and loaded on first use. Internal.
 *
 * cmake/unity.cmake assigns the sources to them. For Python in a source directory, each component
 * is a library. C++ programs and the installed program have them in three libraries: the main one,
 * the ledger's and that of Wi-Fi. In an ns-3 tree there is one library, and nothing to load.
 */

/// @return the file name of the library that has a component; empty if it is the main library or
/// the Python module
std::string FindComponentLibrary(const std::string& component);

/// Loads the library that has a component, and first builds it if it is not there.
/// @throws std::runtime_error if it cannot be loaded
void LoadComponent(const std::string& component);

/// Says how LoadComponent builds a component. @param build may throw
void SetComponentBuilder(std::function<void(const std::string& component)> build);

/// @return what a ComponentDefinition has stored under this name; empty before that
std::any& GetComponentFunction(const std::string& name);

/**
 * @brief A function that a component defines for code which is linked without that component.
 *
 *     inline constexpr ComponentFunction<int(int)> TWICE{"tools", "TWICE"};       // in a header
 *     const ComponentDefinition TWICE_DEFINED(TWICE, [](int x) { return 2 * x; }); // in `tools`
 *
 * Such code can call only the virtual methods of an object that the function returns.
 */
template <typename Signature>
struct ComponentFunction
{
    const char* component;
    const char* name; //!< unique among all components

    /// Loads its component, unless the function is there already.
    const std::function<Signature>& Load() const
    {
        const auto& function = GetComponentFunction(name);
        if (!function.has_value())
        {
            LoadComponent(component);
        }
        return std::any_cast<const std::function<Signature>&>(function);
    }

    template <typename... Arguments>
    auto operator()(Arguments&&... arguments) const
    {
        return Load()(std::forward<Arguments>(arguments)...);
    }
};

/// A static object of this class defines a ComponentFunction when its library is loaded.
struct ComponentDefinition
{
    template <typename Signature, typename Body>
    ComponentDefinition(const ComponentFunction<Signature>& function, Body body)
    {
        GetComponentFunction(function.name) = std::function<Signature>(std::move(body));
    }
};

} // namespace iotledger
} // namespace ns3

#endif // LIBRARY_COMPONENT_H
