/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MESSAGE_CHANNEL_H
#define MESSAGE_CHANNEL_H

#include "ns3/address.h"
#include "ns3/message-framing.h"
#include "ns3/node.h"
#include "ns3/object.h"
#include "ns3/shared-bytes.h"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace ns3
{
namespace iotledger
{

class MessageAssembler;
class Strand;

/// Is told of the messages that an application writes to its channels and reads from them.
/// @ingroup iot-ledger
struct MessageTap : SimpleRefCount<MessageTap>
{
    virtual ~MessageTap() = default;
    virtual void NoteSent(const SharedBytes& message) const = 0;
    virtual void NoteReceived(const SharedBytes& message) const = 0;
};

/**
 * @ingroup iot-ledger
 * @brief One end of an ordered, reliable pipe of messages between two nodes.
 *
 *     auto channel = transport->Connect(node, broker, std::make_shared<MqttFraming>());
 *     channel->SetReceivedCallback([](const SharedBytes& message) { Show(message); });
 *     channel->SetClosedCallback([](MessageChannel::CloseReason reason) { Report(reason); });
 *     channel->Send(packet);
 *     channel->Close();
 *
 * The channel carries whole messages of one protocol, whose MessageFraming finds where they end. It
 * adds no bytes of its own. Send never refuses a message: what the transport cannot take yet waits
 * in the channel, and GetBacklog tells how much, so that the owner can hold back. Every callback
 * comes from the event loop. After the closed callback no other callback comes, and Send does
 * nothing. Keep a reference to the channel: when the last one goes, the messages that wait are
 * lost.
 */
class MessageChannel : public Object
{
  public:
    enum class CloseReason
    {
        CLOSED,    //!< the peer closed in order, or this end did and the peer followed
        RESET,     //!< the peer broke the connection off, or does not know it
        MALFORMED, //!< the peer's bytes cannot start a message; this end aborted
        REFUSED,   //!< the peer does not accept the connection
        TIMED_OUT, //!< the peer does not answer, and all retries are used up
    };

    /// @return @p reason in words, which are those of strerror where it has any.
    static const char* Describe(CloseReason reason);

    using ConnectedCallback = std::function<void()>;
    using ReceivedCallback = std::function<void(const SharedBytes& message)>;
    using ClosedCallback = std::function<void(CloseReason reason)>;
    using DrainedCallback = std::function<void()>;

    static TypeId GetTypeId();

    void SetConnectedCallback(ConnectedCallback callback);
    void SetReceivedCallback(ReceivedCallback callback);
    void SetClosedCallback(ClosedCallback callback);
    void SetDrainedCallback(DrainedCallback callback); //!< the backlog has become empty

    /// Has the channel report its messages, unless it has a tap already. Call it before
    /// SetReceivedCallback.
    void SetTap(Ptr<MessageTap> tap);

    /// Queues one message. Messages wait until the channel is connected.
    virtual void Send(const SharedBytes& message) = 0;

    /// @return [B] accepted by Send that the transport has not taken yet.
    virtual uint64_t GetBacklog() const = 0;

    /// Closes the channel in order: what was sent is still delivered.
    virtual void Close() = 0;

    /// Ends the channel at once; the peer sees RESET. The closed callback of this end is not
    /// called.
    virtual void Abort() = 0;

    /// @return the peer's address and port, as the transport knows it.
    virtual Address GetPeer() const = 0;

    /// @return when bytes last came, even if their message is not complete yet.
    virtual Time GetLastReceived() const = 0;

    /// Sets TCP_NODELAY: whether a small message goes at once, or waits while the peer has not
    /// acknowledged the one before (Nagle, RFC 896). By default the transport decides.
    virtual void SetNoDelay(bool isSet);

    /// Sets SO_SNDBUF and SO_RCVBUF [B], as a program does that does not leave it to the system.
    /// Call it before anything is sent. @param send, receive 0: the transport decides
    virtual void SetBuffers(uint32_t send, uint32_t receive);

    /// Pauses reading, or resumes it. During a pause, what comes stays in the receive buffer, and
    /// the peer has to wait once
    /// that is full. Messages that were taken out already are still handed over, and so is all the
    /// rest when the peer ends the connection. By default a channel cannot pause.
    virtual void SetReading(bool isReading);

    /// Gives the callbacks what came before they were set. @param end nothing: the channel lives
    void Replay(const std::vector<SharedBytes>& messages, std::optional<CloseReason> end);

  protected:
    void DoDispose() override;

    /// Hands over the messages that @p assembler has whole. If it has bytes that cannot start one,
    /// this end aborts and reports MALFORMED. @param hasEnded whether this end has, as it may when
    /// its owner has a message @return whether more bytes may come
    bool HandOver(MessageAssembler& assembler, const std::function<bool()>& hasEnded);

    /// Reports a message to the tap, if there is one. Send calls it.
    void NoteSent(const SharedBytes& message) const
    {
        if (m_tap)
        {
            m_tap->NoteSent(message);
        }
    }

    ConnectedCallback m_connected; //!< these four may be empty
    ReceivedCallback m_received;
    ClosedCallback m_closed;
    DrainedCallback m_drained;

  private:
    Ptr<MessageTap> m_tap; //!< may be null
};

/**
 * @ingroup iot-ledger
 * @brief Opens and accepts MessageChannels: the replaceable choice of transport.
 */
class Transport : public Object
{
  public:
    using AcceptedCallback = std::function<void(Ptr<MessageChannel>)>;
    using SynFilter = std::function<bool(const Address& from)>; //!< false: drop the SYN

    static TypeId GetTypeId();

    /**
     * Opens a channel from @p node to @p remote (address and port). Call it at simulated time >= 0,
     * inside the run. The result reports by its connected or closed callback.
     */
    virtual Ptr<MessageChannel> Connect(Ptr<Node> node,
                                        const Address& remote,
                                        std::shared_ptr<const MessageFraming> framing) = 0;

    /// Accepts channels at @p port of @p node until StopListening, or until the transport or the
    /// node is gone.
    virtual void Listen(Ptr<Node> node,
                        uint16_t port,
                        std::shared_ptr<const MessageFraming> framing,
                        AcceptedCallback accepted) = 0;

    /// Stops accepting at @p port of @p node; accepted channels live on.
    virtual void StopListening(Ptr<Node> node, uint16_t port) = 0;

    /// Drops what the transport keeps in the memory of its program, which has been killed. TCP is
    /// the kernel's, so it drops nothing.
    virtual void ForgetSessions();

    /// Has @p filter decide which requests for a connection are answered, until StopListening. Call
    /// it after Listen. A transport that is not TCP's answers all.
    virtual void FilterSyns(Ptr<Node> node, uint16_t port, const SynFilter& filter);

    /// Names the threads of a server. They take turns for the transport's work on new connections.
    /// TCP is the kernel's, so it has no such work.
    virtual void SetThreads(const std::vector<Ptr<Strand>>& threads);

    virtual bool IsSecure() const; //!< @return whether its channels use TLS

    /// Opens a channel that stands for a connection which has long been open: it needs no
    /// handshake. A transport that cannot leave the handshake out does what Connect does.
    virtual Ptr<MessageChannel> ConnectAtOnce(Ptr<Node> node,
                                              const Address& remote,
                                              std::shared_ptr<const MessageFraming> framing);
};

} // namespace iotledger
} // namespace ns3

#endif /* MESSAGE_CHANNEL_H */
