/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FREEZER_H
#define FREEZER_H

#include "ns3/node.h"

#include <cstdint>
#include <functional>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Stops all programs of a node as SIGSTOP does, and lets them continue.
 *
 * Every event has an owner: the programs of a node, the kernel of a node, or the run itself (its
 * phases, faults and recorders). An event inherits the owner of the code that schedules it. While a
 * node is frozen, the DirectSimulator holds back the events of its programs; they have not expired,
 * and can be cancelled. Thaw runs them in the order in which they became due.
 *
 * Programs need no code for this. The owner changes at three borders:
 *
 * - An application's start belongs to its node's programs.
 * - A FreezableTransport separates programs from their kernel, and an Executor calls back as the
 *   owner that submitted the work.
 * - Code that drives the run names the owner with a Scope: before it calls a node's program, and
 *   before it schedules an event of its own from a program's callback.
 *
 *     const Freezer::Scope ofRun;
 *     for (const auto& client : clients)
 *     {
 *         const Freezer::Scope ofNode(client->GetNode());
 *         client->Connect();
 *     }
 *
 * Until Enable is called, nothing has an owner, and all this does nothing.
 */
class Freezer
{
  public:
    using Task = std::function<void()>;

    /// The context of an event: a node's number for its kernel, with PROGRAMS for its programs.
    using Owner = uint32_t;
    static constexpr Owner PROGRAMS = 1U << 31;
    static constexpr Owner RUN = UINT32_MAX; //!< ns-3's NO_CONTEXT

    /// Says who owns the events that are scheduled while it exists.
    class Scope
    {
      public:
        explicit Scope(Owner owner = RUN)
            : m_before(IsEnabled() ? std::exchange(*g_owner, owner) : RUN)
        {
        }

        explicit Scope(const Ptr<Node>& node) //!< of the node's programs
            : Scope(IsEnabled() ? GetPrograms(node) : RUN)
        {
        }

        Scope(const Scope&) = delete;
        Scope& operator=(const Scope&) = delete;

        ~Scope()
        {
            if (IsEnabled())
            {
                *g_owner = m_before;
            }
        }

      private:
        Owner m_before;
    };

    /// Has events get owners until Simulator::Destroy. Call it before any node is made.
    /// @return false if the simulator is no DirectSimulator, so that nothing can be frozen
    static bool Enable();

    static bool IsEnabled()
    {
        return g_owner != nullptr;
    }

    static Owner GetPrograms(const Ptr<Node>& node)
    {
        return node->GetId() | PROGRAMS;
    }

    static Owner GetOwner() //!< @return that of the code that runs now
    {
        return IsEnabled() ? *g_owner : RUN;
    }

    static bool IsPrograms(Owner owner)
    {
        return owner >= PROGRAMS && owner != RUN;
    }

    static bool IsFrozen(Owner owner)
    {
        return g_isAnyFrozen && Holds(owner);
    }

    static void Freeze(Owner programs);

    /// Runs what was held back. @param first runs before it, when the programs are no longer frozen
    static void Thaw(Owner programs, const Task& first = nullptr);

    /// Calls @p task as @p owner: now, or when that is thawed.
    template <typename Callable>
    static void Call(Owner owner, Callable&& task)
    {
        if (IsFrozen(owner))
        {
            Hold(owner, std::forward<Callable>(task));
            return;
        }
        const Scope scope(owner);
        task();
    }

    /// Makes @p task, which may be null, Call itself as the present owner.
    static void Bind(Task& task)
    {
        if (IsEnabled() && task)
        {
            Wrap(task);
        }
    }

  private:
    friend class DirectSimulator;

    static bool Holds(Owner owner);
    static void Hold(Owner owner, Task task);
    static void Wrap(Task& task);

    /// Holds back an event that is due. @param end as DirectSimulator::TaskEnd
    static void HoldEvent(Owner owner, uint32_t uid, void* target, void (*end)(void*, bool));
    static bool IsHeld(uint32_t uid);

    /// Drops all that is held back. @param context of the simulator in use; null: there is none
    static void Reset(Owner* context);

    static Owner* g_context;
    static Owner* g_owner; //!< g_context, once Enable is called
    static bool g_isAnyFrozen;
};

} // namespace iotledger
} // namespace ns3

#endif // FREEZER_H
