/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "freezer.h"

#include "ns3/cause-observer.h"

#include <map>
#include <memory>
#include <unordered_set>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

std::unordered_set<uint32_t> g_heldEvents;                        //!< their numbers
std::map<Freezer::Owner, std::vector<Freezer::Task>> g_heldTasks; //!< of each that is frozen

/// An event that is held back. It is destroyed even if it never happens.
class HeldEvent
{
  public:
    HeldEvent(uint32_t uid, void* target, void (*end)(void*, bool))
        : m_uid(uid),
          m_target(target),
          m_end(end)
    {
        g_heldEvents.insert(uid);
    }

    HeldEvent(const HeldEvent&) = delete;
    HeldEvent& operator=(const HeldEvent&) = delete;

    ~HeldEvent()
    {
        End(false);
    }

    void End(bool happens)
    {
        if (const auto end = std::exchange(m_end, nullptr))
        {
            g_heldEvents.erase(m_uid);
            end(m_target, happens);
        }
    }

  private:
    uint32_t m_uid;
    void* m_target;
    void (*m_end)(void*, bool); //!< null: it has ended
};

} // namespace

Freezer::Owner* Freezer::g_context = nullptr;
Freezer::Owner* Freezer::g_owner = nullptr;
bool Freezer::g_isAnyFrozen = false;

bool
Freezer::Enable()
{
    g_owner = g_context;
    return IsEnabled();
}

void
Freezer::Freeze(Owner programs)
{
    NS_ASSERT_MSG(IsEnabled() && IsPrograms(programs), "only programs can be frozen");
    g_heldTasks[programs];
    g_isAnyFrozen = true;
}

void
Freezer::Thaw(Owner programs, const Task& first)
{
    const auto held = g_heldTasks.extract(programs);
    g_isAnyFrozen = !g_heldTasks.empty();
    const Scope scope(programs);
    if (first)
    {
        first();
    }
    for (std::size_t i = 0; held && i < held.mapped().size(); ++i)
    {
        std::exchange(held.mapped()[i], nullptr)();
    }
}

bool
Freezer::Holds(Owner owner)
{
    return g_heldTasks.count(owner) > 0;
}

void
Freezer::Hold(Owner owner, Task task)
{
    if (auto* causes = CauseObserver::Get())
    {
        causes->Defer("frozen process", task);
    }
    g_heldTasks.at(owner).push_back(std::move(task));
}

void
Freezer::Wrap(Task& task)
{
    task = [owner = GetOwner(), own = std::move(task)] { Call(owner, own); };
}

void
Freezer::HoldEvent(Owner owner, uint32_t uid, void* target, void (*end)(void*, bool))
{
    g_heldTasks.at(owner).push_back(
        [event = std::make_shared<HeldEvent>(uid, target, end)] { event->End(true); });
}

bool
Freezer::IsHeld(uint32_t uid)
{
    return !g_heldEvents.empty() && g_heldEvents.count(uid) > 0;
}

void
Freezer::Reset(Owner* context)
{
    g_isAnyFrozen = false;
    g_owner = nullptr;
    g_context = context;
    std::exchange(g_heldTasks, {}); // what the tasks own may use this class once more
}

} // namespace iotledger
} // namespace ns3
