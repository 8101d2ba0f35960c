/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TRACE_HANDLERS_H
#define TRACE_HANDLERS_H

#include "ns3/callback.h"
#include "ns3/object.h"

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// @return a sink for a trace source with the arguments Ts. It calls @p function.
template <typename... Ts, typename Function>
CallbackBase
MakeSink(Function function)
{
    const CallbackComponentVector identity{std::make_shared<CallbackComponent<int, false>>(0)};
    return Callback<void, Ts...>(
        Create<CallbackImpl<void, Ts...>>(std::function<void(Ts...)>(std::move(function)),
                                          identity));
}

/**
 * @return a trace sink that calls @p method of @p object.
 *
 * It takes less time to compile, and to call, than one of MakeCallback. But it equals only its own
 * copies: keep one to disconnect it.
 */
template <typename T, typename... Ts>
CallbackBase
MakeSink(void (T::*method)(Ts...), T* object)
{
    return MakeSink<Ts...>([=](Ts... arguments) { (object->*method)(arguments...); });
}

/**
 * @ingroup iot-ledger
 * @brief Handlers of trace sources, made once for all the objects that an observer watches.
 *
 *     const TraceHandlers handlers({{"Sent", MakeSink(&Recorder::HandleSent, this)}});
 *     handlers.Connect(device1);
 *     handlers.Connect(device2);
 *
 * A callback made for each object would take 200 B, which add up with many devices.
 */
class TraceHandlers
{
  public:
    /// @param handlers by the name of their trace source
    TraceHandlers(std::vector<std::pair<std::string, CallbackBase>> handlers)
        : m_handlers(std::move(handlers))
    {
    }

    void Connect(const Ptr<Object>& object) const
    {
        if (const TypeId type = object->GetInstanceTypeId(); type != m_type)
        {
            m_type = type;
            m_sources.clear();
            for (const auto& handler : m_handlers)
            {
                m_sources.push_back(type.LookupTraceSourceByName(handler.first));
            }
        }
        for (std::size_t i = 0; i < m_sources.size(); ++i)
        {
            if (m_sources[i])
            {
                m_sources[i]->ConnectWithoutContext(PeekPointer(object), m_handlers[i].second);
            }
        }
    }

  private:
    std::vector<std::pair<std::string, CallbackBase>> m_handlers;
    // ns-3 takes long to find a trace source by its name, so those of the last type are kept.
    mutable TypeId m_type;
    mutable std::vector<Ptr<const TraceSourceAccessor>> m_sources; //!< null: the type has none
};

} // namespace iotledger
} // namespace ns3

#endif /* TRACE_HANDLERS_H */
