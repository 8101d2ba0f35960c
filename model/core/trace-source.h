/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TRACE_SOURCE_H
#define TRACE_SOURCE_H

#include "ns3/callback.h"
#include "ns3/seldom.h"

#include <forward_list>
#include <optional>
#include <string>
#include <typeinfo>
#include <utility>

namespace ns3
{
namespace iotledger
{

/// The callbacks that are connected to a trace source, whatever its arguments are.
class TraceSinks
{
  public:
    /// @return whether nothing is connected, so that nobody needs the arguments.
    bool IsEmpty() const;

  protected:
    struct Sink
    {
        Ptr<const CallbackImplBase> callback;
        Seldom<std::string> path; //!< the callback's first argument, if it takes the path
    };

    /// Ends the program if @p callback is not of the type @p expected, as ns-3's trace sources do.
    void Add(const CallbackBase& callback,
             const std::type_info& expected,
             std::optional<std::string> path);
    void Remove(const CallbackBase& callback, const std::optional<std::string>& path);

    /// Most sources have one sink at most, without a path. It needs no memory of its own.
    Ptr<const CallbackImplBase> m_first;
    std::forward_list<Sink> m_sinks; //!< the others: a callback may connect more while it is called
};

/**
 * @ingroup iot-ledger
 * @brief A trace source that works as ns3::TracedCallback and takes the compiler less time.
 *
 * For each list of arguments, the compiler makes for that class functions that bind a path, and
 * that compare and name types. Here they are the same for all.
 */
template <typename... Ts>
class TraceSource : public TraceSinks
{
    using Plain = CallbackImpl<void, Ts...>;
    using WithPath = CallbackImpl<void, std::string, Ts...>;

  public:
    void ConnectWithoutContext(const CallbackBase& callback)
    {
        Add(callback, typeid(Plain), std::nullopt);
    }

    void Connect(const CallbackBase& callback, std::string path)
    {
        Add(callback, typeid(WithPath), std::move(path));
    }

    void DisconnectWithoutContext(const CallbackBase& callback)
    {
        Remove(callback, std::nullopt);
    }

    void Disconnect(const CallbackBase& callback, std::string path)
    {
        Remove(callback, std::move(path));
    }

    void operator()(Ts... arguments) const
    {
        if (m_first)
        {
            (*static_cast<const Plain*>(PeekPointer(m_first)))(arguments...);
        }
        for (const Sink& sink : m_sinks)
        {
            const CallbackImplBase* callback = PeekPointer(sink.callback);
            if (sink.path.IsEdited())
            {
                (*static_cast<const WithPath*>(callback))(*sink.path, arguments...);
            }
            else
            {
                (*static_cast<const Plain*>(callback))(arguments...);
            }
        }
    }
};

} // namespace iotledger
} // namespace ns3

#endif /* TRACE_SOURCE_H */
