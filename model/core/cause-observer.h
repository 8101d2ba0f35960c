/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CAUSE_OBSERVER_H
#define CAUSE_OBSERVER_H

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
class Address;

namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Is told what causes what, in the run that `iot-ledger trace` repeats.
 *
 * What an event does follows from the event that scheduled it. That is wrong wherever work waits:
 * the event that ends the wait belongs to other work. Such places name the work when it begins to
 * wait, and again when it goes on:
 *
 *     if (auto* causes = CauseObserver::Get())
 *     {
 *         causes->Hold({&entry});
 *     }
 *
 * In an ordinary run there is no observer, and this branch is all that a place costs. An observer
 * changes nothing that the models can see. Times are in steps of Time. Labels are literals,
 * except that of Resume. The label of a TIMER is a code of helper/run/timer-types.cc.
 */
class CauseObserver
{
  public:
    /// What time is spent on.
    enum class Kind : uint8_t
    {
        COMPUTATION,
        DISK,
        TRANSMISSION,
        PROPAGATION,
        QUEUE,
        RETRANSMISSION,
        TIMER,
        // These take no time.
        DEPARTURE, //!< onto the network
        ARRIVAL,   //!< from the network
        BEGIN,     //!< of a message or a transaction
        END,       //!< of either
        SUBJECT,   //!< says what the following steps work on
        JOIN,      //!< of two pieces of work, which go on as one
    };

    /// Names work that waits.
    struct Key
    {
        const void* owner;
        uint64_t number{0};
        int64_t time{0};

        /// @return the key of what different nodes know by its name or its content
        static Key Of(std::string_view name, uint64_t number = 0, int64_t stage = 0)
        {
            return {nullptr, std::hash<std::string_view>()(name) + number, stage};
        }
    };

    /// The stages of a block, for Key::Of with its channel and its number.
    enum BlockStage : uint8_t
    {
        BLOCK_CUT = 1,
        BLOCK_AGREED,
    };

    /// How long a train of packets spends on one link.
    struct Hop
    {
        int64_t wakeUp; //!< of a radio
        int64_t queue;
        int64_t transmission;
        int64_t propagation;
    };

    using Task = std::function<void()>;
    using TaskEnd = void (*)(void* task, bool happens);

    /// @return null in an ordinary run
    static CauseObserver* Get()
    {
        return __builtin_expect(g_active != nullptr, 0) ? g_active : nullptr;
    }

    virtual ~CauseObserver() = default;

    // Events

    /// Replaces an event that is being scheduled. @param type mangled name of its class, or null
    virtual void Schedule(void*& task, TaskEnd& end, const char* type) = 0;

    /// Says what the delay of the next event to be scheduled stands for.
    virtual void NameDelay(Kind kind, const char* label) = 0;

    /// Says what is worked on from now until the next message leaves.
    virtual void NameSubject(const std::string& subject) = 0;

    virtual uint32_t GetCause() const = 0; //!< of what happens now, for SetCause
    virtual void SetCause(uint32_t cause) = 0;

    // Operations. A message has no key, as it ends once for each subscriber.

    virtual void Begin(uint32_t node, const std::string& name, const void* key = nullptr) = 0;
    virtual void End(uint32_t node, const std::string& name, const void* key = nullptr) = 0;

    // Work with a callback, which is replaced unless it is null

    virtual void AddScheduler(const void* scheduler, const void* host) = 0;

    /// @param machine a Host or its CoreScheduler @param duration on a core
    virtual void Compute(const void* machine, int64_t duration, Task& done) = 0;
    virtual void ComputeInTurn(Task& done) = 0; //!< on a Strand, which submits it later
    virtual void UseDisk(int64_t duration, Task& done) = 0;
    virtual void Defer(const char* label, Task& done) = 0; //!< any other wait

    // Work with a key

    virtual void Hold(const Key& key) = 0; //!< instead of earlier work of this key
    virtual void Resume(const Key& key, Kind kind, const char* label) = 0; //!< as often as needed
    virtual void Enqueue(const Key& key) = 0;                              //!< behind earlier work
    virtual void Dequeue(const Key& key, const char* label) = 0;

    /// Resumes all of @p keys, which go on as one.
    virtual void Gather(const std::vector<Key>& keys, Kind kind, const char* label) = 0;

    /// Resumes @p since, unless what happens now follows from @p origin anyway.
    virtual void Rejoin(const Key& origin, const Key& since, const char* label) = 0;

    // Connections, by the address of their channel

    /// A train passes a link at message level. @param isFirst of its route
    virtual void Pass(const Hop& hop, bool isFirst) = 0;

    /// @param bytes of the message @param local, remote ends of a connection at packet level
    virtual void Write(const void* channel, uint64_t bytes) = 0;
    virtual void Identify(const void* channel,
                          const void* socket,
                          const Address& local,
                          const Address& remote) = 0;

    /// The train that has just passed its links completes some @p messages.
    /// @param bytes on the link @param awaitsRepair whether it, or one before it, was lost
    virtual void Transmit(const void* channel,
                          const void* peer,
                          uint32_t peerNode,
                          std::size_t messages,
                          uint64_t bytes,
                          bool awaitsRepair) = 0;

    /// Data is sent, or cannot be sent, for the first time; or it is sent again.
    /// @param sender a socket, or a channel at message level
    virtual void SendSegment(const void* sender, uint32_t sequence, bool isNew) = 0;

    virtual void ReadMessage(
        const void* channel) = 0; //!< at message level: the next that was written
    virtual void ReadBytes(const void* channel, uint64_t bytes) = 0; //!< at packet level: a message
    virtual void Close(const void* channel) = 0;

    /// A message that was written to a gRPC @p stream enters the next write of its HTTP/2
    /// connection.
    virtual void Pack(const void* stream, const Key& message) = 0;

    /// A @p message of some @p bytes is taken from a stream's @p reader, of whose input Write was
    /// told.
    virtual void Unpack(const void* reader,
                        const Key& message,
                        uint64_t bytes,
                        const std::string& subject) = 0;

  protected:
    static CauseObserver* g_active; //!< direct-simulator.cc defines it
};

} // namespace iotledger
} // namespace ns3

#endif /* CAUSE_OBSERVER_H */
