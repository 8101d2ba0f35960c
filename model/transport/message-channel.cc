/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "message-channel.h"

#include "ns3/cause-observer.h"
#include "ns3/message-assembler.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(MessageChannel);
NS_OBJECT_ENSURE_REGISTERED(Transport);

TypeId
MessageChannel::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::MessageChannel").SetParent<Object>().SetGroupName("IotLedger");
    return tid;
}

const char*
MessageChannel::Describe(CloseReason reason)
{
    switch (reason)
    {
    case CloseReason::RESET:
        return "connection reset by peer";
    case CloseReason::MALFORMED:
        return "malformed transport";
    case CloseReason::REFUSED:
        return "connection refused";
    case CloseReason::TIMED_OUT:
        return "connection timed out";
    case CloseReason::CLOSED:
        break;
    }
    return "closed by peer";
}

void
MessageChannel::SetConnectedCallback(ConnectedCallback callback)
{
    m_connected = std::move(callback);
}

void
MessageChannel::SetReceivedCallback(ReceivedCallback callback)
{
    if (!m_tap || !callback)
    {
        m_received = std::move(callback);
        return;
    }
    m_received = [tap = m_tap, callback = std::move(callback)](const SharedBytes& message) {
        tap->NoteReceived(message);
        callback(message);
    };
}

void
MessageChannel::SetTap(Ptr<MessageTap> tap)
{
    m_tap = m_tap ? m_tap : tap;
}

void
MessageChannel::SetClosedCallback(ClosedCallback callback)
{
    m_closed = std::move(callback);
}

void
MessageChannel::SetDrainedCallback(DrainedCallback callback)
{
    m_drained = std::move(callback);
}

void
MessageChannel::SetNoDelay(bool /* isSet */)
{
}

void
MessageChannel::SetBuffers(uint32_t /* send */, uint32_t /* receive */)
{
}

void
MessageChannel::SetReading(bool /* isReading */)
{
}

void
MessageChannel::Replay(const std::vector<SharedBytes>& messages, std::optional<CloseReason> end)
{
    for (const auto& message : messages)
    {
        if (m_received)
        {
            m_received(message);
        }
    }
    if (const auto closed = end ? std::exchange(m_closed, nullptr) : nullptr)
    {
        closed(*end);
    }
}

void
MessageChannel::DoDispose()
{
    m_connected = nullptr;
    m_received = nullptr;
    m_closed = nullptr;
    m_drained = nullptr;
    Object::DoDispose();
}

bool
MessageChannel::HandOver(MessageAssembler& assembler, const std::function<bool()>& hasEnded)
{
    while (const auto message = assembler.Next())
    {
        if (auto* causes = CauseObserver::Get())
        {
            causes->ReadBytes(this, message->GetSize());
        }
        if (m_received)
        {
            m_received(*message);
        }
        if (hasEnded())
        {
            return false;
        }
    }
    if (assembler.IsMalformed())
    {
        auto closed = std::move(m_closed);
        Abort();
        if (closed)
        {
            closed(CloseReason::MALFORMED);
        }
        return false;
    }
    return true;
}

TypeId
Transport::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::Transport").SetParent<Object>().SetGroupName("IotLedger");
    return tid;
}

void
Transport::ForgetSessions()
{
}

void
Transport::FilterSyns(Ptr<Node> /* node */, uint16_t /* port */, const SynFilter& /* filter */)
{
}

void
Transport::SetThreads(const std::vector<Ptr<Strand>>& /* threads */)
{
}

Ptr<MessageChannel>
Transport::ConnectAtOnce(Ptr<Node> node,
                         const Address& remote,
                         std::shared_ptr<const MessageFraming> framing)
{
    return Connect(node, remote, std::move(framing));
}

bool
Transport::IsSecure() const
{
    return false;
}

} // namespace iotledger
} // namespace ns3
