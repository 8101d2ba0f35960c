/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "freezable-transport.h"

#include "ns3/direct-simulator.h"
#include "ns3/freezer.h"
#include "ns3/layered-channel.h"

#include <optional>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(FreezableTransport);

/// A program's end of a connection.
class FreezableTransport::End : public LayeredChannel
{
  public:
    End(Ptr<MessageChannel> below, uint32_t node, std::shared_ptr<Ends> ends)
        : LayeredChannel(std::move(below)),
          m_kernel(node),
          m_programs(node | Freezer::PROGRAMS),
          m_ends(std::move(ends)),
          m_place(m_ends->insert(m_ends->end(), this))
    {
        m_below->SetConnectedCallback([this] { Tell(&End::m_connected); });
        m_below->SetDrainedCallback([this] { Tell(&End::m_drained); });
        m_below->SetReceivedCallback([this](const SharedBytes& message) {
            Tell([message](End& end) {
                end.m_lastRead.reset();
                if (end.m_received)
                {
                    end.m_received(message);
                }
            });
        });
        m_below->SetClosedCallback([this](CloseReason reason) {
            Tell([reason](End& end) {
                if (const auto closed = std::exchange(end.m_closed, nullptr))
                {
                    closed(reason);
                }
            });
        });
    }

    ~End() override
    {
        DetachFromBelow();
        m_ends->erase(m_place);
    }

    void Pause() //!< does nothing unless the programs are frozen
    {
        if (!Freezer::IsFrozen(m_programs))
        {
            return;
        }
        m_isPaused = true;
        m_lastRead = GetLastReceived();
        UpdateReading();
        Freezer::Call(m_programs, [self = Ptr<End>(this)] {
            self->m_isPaused = false;
            self->m_thawed = GetNow();
            self->UpdateReading();
        });
    }

    void Send(const SharedBytes& message) override
    {
        NoteSent(message);
        Ask([message](End& end) { end.m_below->Send(message); });
    }

    void Close() override
    {
        Ask([](End& end) { end.m_below->Close(); });
    }

    void Abort() override
    {
        m_isAborted = true;
        Ask([](End& end) { end.m_below->Abort(); });
    }

    /// Overdue timers fire before the programs read, so they know of nothing since the freeze.
    Time GetLastReceived() const override
    {
        return m_lastRead && (m_isPaused || GetNow() == m_thawed) ? *m_lastRead
                                                                  : m_below->GetLastReceived();
    }

    void SetReading(bool isReading) override
    {
        m_isReading = isReading;
        UpdateReading();
    }

  private:
    /// Has the programs hear of something, once they run.
    template <typename News>
    void Tell(News news)
    {
        Freezer::Call(m_programs, [self = Ptr<End>(this), news = std::move(news)] {
            if (!self->m_isAborted)
            {
                news(*self);
            }
        });
    }

    void Tell(std::function<void()> MessageChannel::*callback)
    {
        Tell([callback](End& end) {
            if (end.*callback)
            {
                (end.*callback)();
            }
        });
    }

    /// Makes a system call, once the programs run.
    template <typename SystemCall>
    void Ask(SystemCall call)
    {
        Freezer::Call(m_programs, [self = Ptr<End>(this), call = std::move(call)] {
            const Freezer::Scope ofKernel(self->m_kernel);
            call(*self);
        });
    }

    void UpdateReading()
    {
        const Freezer::Scope ofKernel(m_kernel);
        m_below->SetReading(m_isReading && !m_isPaused);
    }

    Freezer::Owner m_kernel;
    Freezer::Owner m_programs;
    std::shared_ptr<Ends> m_ends; //!< of its node
    Ends::iterator m_place;
    std::optional<Time> m_lastRead; //!< before the last freeze, until a message is read again
    Time m_thawed;
    bool m_isReading{true}; //!< as the program wants it
    bool m_isPaused{false};
    bool m_isAborted{false};
};

TypeId
FreezableTransport::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::FreezableTransport")
                            .SetParent<Transport>()
                            .SetGroupName("IotLedger");
    return tid;
}

FreezableTransport::FreezableTransport(Ptr<Transport> below)
    : m_below(std::move(below))
{
}

void
FreezableTransport::Pause(Ptr<Node> node)
{
    for (End* end : *GetEnds(node->GetId()))
    {
        end->Pause();
    }
}

Ptr<Transport>
FreezableTransport::Bypass(Ptr<Transport> transport)
{
    const auto border = DynamicCast<FreezableTransport>(transport);
    return border ? border->m_below : transport;
}

Ptr<MessageChannel>
FreezableTransport::Connect(Ptr<Node> node,
                            const Address& remote,
                            std::shared_ptr<const MessageFraming> framing)
{
    const Freezer::Scope ofKernel(node->GetId());
    return MakeEnd(m_below->Connect(node, remote, std::move(framing)), node->GetId());
}

Ptr<MessageChannel>
FreezableTransport::ConnectAtOnce(Ptr<Node> node,
                                  const Address& remote,
                                  std::shared_ptr<const MessageFraming> framing)
{
    const Freezer::Scope ofKernel(node->GetId());
    return MakeEnd(m_below->ConnectAtOnce(node, remote, std::move(framing)), node->GetId());
}

Ptr<MessageChannel>
FreezableTransport::MakeEnd(Ptr<MessageChannel> below, uint32_t node)
{
    const auto end = CreateObject<End>(below, node, GetEnds(node));
    end->Pause();
    return end;
}

void
FreezableTransport::Listen(Ptr<Node> node,
                           uint16_t port,
                           std::shared_ptr<const MessageFraming> framing,
                           AcceptedCallback accepted)
{
    const uint32_t id = node->GetId();
    const auto listener = std::make_shared<Listener>(Listener{std::move(accepted)});
    const auto accept = [id, ends = GetEnds(id), own = std::weak_ptr<Listener>(listener)](
                            Ptr<MessageChannel> channel) {
        const auto end = CreateObject<End>(channel, id, ends);
        end->Pause();
        const auto handOver = [own, end] {
            const auto alive = own.lock();
            alive ? alive->accepted(end) : end->Abort();
        };
        if (const auto alive = own.lock(); alive && alive->hasBacklog)
        {
            const Freezer::Scope ofPrograms(id | Freezer::PROGRAMS);
            handOver();
            return;
        }
        Freezer::Call(id | Freezer::PROGRAMS, handOver);
    };
    const Freezer::Scope ofKernel(id);
    m_below->Listen(node, port, std::move(framing), accept);
    m_listeners[{id, port}] = listener;
}

void
FreezableTransport::StopListening(Ptr<Node> node, uint16_t port)
{
    const Freezer::Scope ofKernel(node->GetId());
    m_listeners.erase({node->GetId(), port});
    if (m_below)
    {
        m_below->StopListening(node, port);
    }
}

void
FreezableTransport::FilterSyns(Ptr<Node> node, uint16_t port, const SynFilter& filter)
{
    m_listeners.at({node->GetId(), port})->hasBacklog = true;
    m_below->FilterSyns(node, port, filter);
}

void
FreezableTransport::DoDispose()
{
    m_listeners.clear();
    m_below = nullptr;
    Transport::DoDispose();
}

std::shared_ptr<FreezableTransport::Ends>
FreezableTransport::GetEnds(uint32_t node)
{
    auto& ends = m_ends[node];
    return ends ? ends : ends = std::make_shared<Ends>();
}

} // namespace iotledger
} // namespace ns3
