/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "message-traces.h"

#include "ns3/trace-handlers.h"
#include "ns3/trace-source-accessor.h"

namespace ns3
{
namespace iotledger
{

namespace
{

/// Passes each call on, and gives the channels a tap.
class TappingTransport : public Transport
{
  public:
    TappingTransport(Ptr<Transport> below, Ptr<MessageTap> tap)
        : m_below(below),
          m_tap(tap)
    {
    }

    Ptr<MessageChannel> Connect(Ptr<Node> node,
                                const Address& remote,
                                std::shared_ptr<const MessageFraming> framing) override
    {
        const auto channel = m_below->Connect(node, remote, std::move(framing));
        channel->SetTap(m_tap);
        return channel;
    }

    void Listen(Ptr<Node> node,
                uint16_t port,
                std::shared_ptr<const MessageFraming> framing,
                AcceptedCallback accepted) override
    {
        const auto accept = [tap = m_tap, accepted](Ptr<MessageChannel> channel) {
            channel->SetTap(tap);
            accepted(channel);
        };
        m_below->Listen(node, port, std::move(framing), accept);
    }

    void StopListening(Ptr<Node> node, uint16_t port) override
    {
        m_below->StopListening(node, port);
    }

    void ForgetSessions() override
    {
        m_below->ForgetSessions();
    }

    void FilterSyns(Ptr<Node> node, uint16_t port, const SynFilter& filter) override
    {
        m_below->FilterSyns(node, port, filter);
    }

    void SetThreads(const std::vector<Ptr<Strand>>& threads) override
    {
        m_below->SetThreads(threads);
    }

    bool IsSecure() const override
    {
        return m_below->IsSecure();
    }

  private:
    Ptr<Transport> m_below;
    Ptr<MessageTap> m_tap;
};

} // namespace

Ptr<Packet>
MakePacket(const SharedBytes& bytes)
{
    const auto zeros = static_cast<uint32_t>(bytes.GetZeroTail());
    if (bytes.GetHeadSize() == 0)
    {
        return Create<Packet>(zeros);
    }
    auto packet = Create<Packet>(bytes.GetHead(), static_cast<uint32_t>(bytes.GetHeadSize()));
    if (zeros > 0)
    {
        // ns-3 joins the two without storing the zeros; AddPaddingAtEnd would not even write them.
        packet->AddAtEnd(Create<Packet>(zeros));
    }
    return packet;
}

TypeId
MessageTraces::AddTxAndRx(TypeId tid)
{
    return tid
        .AddTraceSource("Tx",
                        "The application has written a message to a connection.",
                        MakeTraceSourceAccessor(&MessageTraces::m_tx),
                        "ns3::Packet::TracedCallback")
        .AddTraceSource("Rx",
                        "The application has read a message from a connection.",
                        MakeTraceSourceAccessor(&MessageTraces::m_rx),
                        "ns3::Packet::TracedCallback");
}

void
MessageTraces::OwnTap::NoteSent(const SharedBytes& message) const
{
    if (traces)
    {
        traces->NoteSent(message);
    }
}

void
MessageTraces::OwnTap::NoteReceived(const SharedBytes& message) const
{
    if (traces)
    {
        traces->NoteReceived(message);
    }
}

MessageTraces::~MessageTraces()
{
    if (m_tap)
    {
        m_tap->traces = nullptr;
    }
}

Ptr<Transport>
MessageTraces::Tap(Ptr<Transport> below)
{
    if (!below)
    {
        return nullptr;
    }
    if (!m_tap)
    {
        m_tap = Create<OwnTap>();
        m_tap->traces = this;
    }
    return CreateObject<TappingTransport>(below, m_tap);
}

void
MessageTraces::Repeat(MessageTraces& part)
{
    using Message = Ptr<const Packet>;
    part.m_tx.ConnectWithoutContext(MakeSink<Message>([this](Message packet) { m_tx(packet); }));
    part.m_rx.ConnectWithoutContext(MakeSink<Message>([this](Message packet) { m_rx(packet); }));
}

} // namespace iotledger
} // namespace ns3
