/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DEVICE_NODE_H
#define DEVICE_NODE_H

#include "ns3/crashable.h"
#include "ns3/device-program.h"
#include "ns3/executor.h"
#include "ns3/lifeline.h"
#include "ns3/mqtt-client.h"
#include "ns3/resource-load.h"
#include "ns3/seldom.h"
#include "ns3/trace-source.h"

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class BoardSleep;
class EventLog;
struct ChaincodeEventNotice;
struct ServiceCall;
struct TransactionResult;
struct VerificationResult;

/// What became of a message that a device has published. @ingroup iot-ledger
struct Publication
{
    enum class Outcome
    {
        OK,         //!< the broker has acknowledged it; at QoS 0, the connection has taken it
        REFUSED,    //!< by the broker, or as the broker has said that it takes no such message
        LOST,       //!< with a connection, for want of one, or in a crash
        UNFINISHED, //!< when the run ended
    };

    std::string topic;
    uint8_t qos;
    uint64_t bytes; //!< [B] of its payload
    Time start;
    Time latency{}; //!< until its outcome was known
    Outcome outcome{Outcome::UNFINISHED};

    static const char* GetName(Outcome outcome); //!< @return in lower case
};

/// A piece of a program's work that succeeds or fails, such as a login. @ingroup iot-ledger
struct DeviceOperation
{
    enum class Outcome
    {
        OK,
        FAILED,
        TIMEOUT,
        CANCELLED, //!< by the program
        CRASHED,
        IN_FLIGHT, //!< when the program's time was over
    };

    std::string name;
    Time start;
    Outcome outcome{Outcome::IN_FLIGHT};
    std::string cause{}; //!< of the outcome FAILED, in the program's words

    static const char* GetName(Outcome outcome); //!< @return in lower case
};

/**
 * @ingroup iot-ledger
 * @brief A device that runs a DeviceProgram, and all that the program can do.
 *
 * No callback is called from within the method that takes it, nor after the program has crashed or
 * stopped. Each may be null. A method throws std::invalid_argument, with a line that says what to
 * change, for what a real client refuses, such as a wildcard in a topic, and for what the scenario
 * does not have, such as a ledger.
 *
 * The node subscribes again whenever the broker has lost its session, unless Subscribe was told not
 * to. A crash loses the subscriptions.
 */
class DeviceNode : public Object, public Crashable
{
  public:
    template <typename Result>
    using Done = std::function<void(const Result& result)>;
    using Texts = std::vector<std::string>;
    using Row =
        std::vector<std::pair<std::string, std::string>>; //!< cells by the names of their columns

    using Counts = std::map<std::string, uint64_t>; //!< of operations by name, such as sha-256

    /// A call of a chaincode.
    struct Invocation
    {
        Texts arguments;                                //!< the name of the function first
        bool isReadOnly{false};                         //!< it is only evaluated
        std::map<std::string, std::string> transient{}; //!< is not part of the transaction
        Texts endorsers{};                              //!< MSP IDs; empty: whom the policy needs
        std::string chaincode{};                        //!< empty: that of `fabric.chaincode`
        bool isEndorseOnly{false};                      //!< it is not submitted

        // Those of TransactionResult::prepared, which is then submitted without a new proposal.
        std::string preparedId{};
        SharedBytes preparedPayload{};
    };

    /// Which events of a chaincode a program wants, and what takes them.
    struct EventRequest
    {
        std::string chaincode;              //!< empty: that of `fabric.chaincode`
        std::optional<uint64_t> startBlock; //!< nothing: the next one that is committed
        std::string afterTransaction;       //!< id of one in that block; empty: the whole block
        Done<ChaincodeEventNotice> received;
        Done<std::string> ended; //!< gets the error by which the stream has ended
    };

    using Close = std::function<void()>; //!< ends a stream of events

    /// What reaches other parts of a simulation. Each is null where the device has no access.
    struct Access
    {
        std::function<void(const std::string& owner,
                           const std::optional<SharedBytes>& data,
                           Done<VerificationResult> done)>
            verify;
        std::function<void(const Texts& arguments, bool isReadOnly, Done<TransactionResult> done)>
            invoke;
        std::function<void(const std::string& service,
                           const std::string& method,
                           const Texts& arguments,
                           Done<ServiceCall> done)>
            call;
        /// Takes the place of invoke, if it is not null.
        std::function<void(const Invocation& invocation, Done<TransactionResult> done)> transact{};
        std::function<Close(const EventRequest& request)> listen{};
        /// Records a computation. @return the time of the operations, plus the other time
        std::function<Time(const Counts& operations, Time time)> charge{};
    };

    static TypeId GetTypeId();

    /// @param number within its group, from 1 @param client whose callbacks this takes
    /// @param processor does what the program computes @param events outlives this
    DeviceNode(std::string name,
               uint32_t number,
               Ptr<MqttClient> client,
               Ptr<Executor> processor,
               EventLog& events);

    // For the program.

    const std::string& GetName() const;
    uint32_t GetNumber() const;
    virtual bool IsConnected() const; //!< to its broker

    /// Connects again after Disconnect or DeepSleep; the radio joins its network first. The
    /// program's HandleConnected reports success. A device in DeepSleep connects when it has woken.
    void Connect();

    /// Disconnects until Connect, as soon as all messages are acknowledged. Later messages wait for
    /// the next connection. @param timeout after which the connection is aborted instead
    /// @param done is also called if Connect calls it off
    void Disconnect(Time timeout, std::function<void()> done);

    /**
     * Disconnects, and puts the board and its radio into deep sleep. The device wakes up
     * disconnected. Callbacks of After and Compute are not held back meanwhile. A device with keys
     * or a ledger cannot sleep, as these have connections of their own.
     * @param duration from the end of the connection until the board begins to boot
     * @param timeout see Disconnect
     * @param asleep is called when the sleep begins
     * @param awake is called when the board has booted
     */
    void DeepSleep(Time duration,
                   Time timeout,
                   std::function<void()> asleep,
                   std::function<void()> awake);

    void After(Time delay, std::function<void()> done);

    /// Keeps a core of the device's machine busy. @param work on a core of speed 1
    void Compute(Time work, std::function<void()> done);

    /// Does so for operations of the host's profile, or of its key `operations`.
    void ComputeOperations(const Counts& operations, std::function<void()> done);

    /// Begins a row of device_operations.csv. It ends at the latest when the program stops.
    /// @param name of its flow, such as login @return its number, for EndOperation
    uint64_t BeginOperation(const std::string& name);

    /// Ends an operation, unless it has ended. @param cause of the outcome FAILED
    void EndOperation(uint64_t number,
                      DeviceOperation::Outcome outcome,
                      const std::string& cause = "");

    /// Publishes a message. One of QoS 1 or 2 waits while there is no connection.
    virtual void Publish(MqttPublish message, Done<Publication> done);

    /// @param done gets whether the broker has granted the subscription
    /// @param resubscribes whether the node asks for it again when the broker has lost the session
    void Subscribe(const std::string& filter,
                   uint8_t qos,
                   Done<bool> done,
                   bool resubscribes = true);
    void Unsubscribe(const std::string& filter);

    /// @return whether the broker had kept the session at the last CONNACK. A connection that only
    /// registers a will takes the place of the one before it, so a new session stays new.
    bool IsSessionPresent() const;

    bool HasStarted() const; //!< whether its program has ever run

    /// Sets or clears the will, which lasts through crashes. A will is part of CONNECT, so a
    /// connected device disconnects and connects again if its will changes.
    void SetWill(const std::optional<MqttWill>& will);

    /// Has the program acknowledge the messages that it gets from now on, until it stops.
    void SetManualAck(bool isManual);
    void Acknowledge(uint16_t packetId, uint8_t qos); //!< see MqttClient::Acknowledge

    /// Verifies a public key by the scenario's strategy. If it is right, sends @p data encrypted
    /// with it.
    /// @param owner name of a node, or of a topic of SSCP
    void Verify(const std::string& owner,
                const std::optional<SharedBytes>& data,
                Done<VerificationResult> done);

    /// Submits a transaction, or evaluates it. @param arguments the name of the chaincode's
    /// function first
    void Invoke(const Texts& arguments, bool isReadOnly, Done<TransactionResult> done);
    void Invoke(const Invocation& invocation, Done<TransactionResult> done);

    /// Receives the events of a chaincode from the device's gateway, until the stream fails.
    Close Listen(EventRequest request);

    /// Asks a service of the platform.
    void Call(const std::string& service,
              const std::string& method,
              const Texts& arguments,
              Done<ServiceCall> done);

    void Log(const std::string& text); //!< adds the event `log` to events.csv
    void Record(const Row& row);       //!< adds a row to devices.csv

    /// What has arrived for a program, and has waited until the program took it.
    struct Unread
    {
        QueueTotals totals{}; //!< since the start of the run
        Time wait{};          //!< of what it took last, while later arrivals wait; else zero
    };

    /// Lets a program that keeps an inbox of its own report it, for waits.csv and load.csv.
    void SetUnread(const Unread& unread);
    const Unread& GetUnread() const;

    /// Says that the program has done its work. A run ends early when all programs have, and their
    /// messages are out.
    void Finish();

    // For who sets the device up.

    /// @param changed gets whether the device has nothing left to do, whenever that changes
    void Install(std::unique_ptr<DeviceProgram> program, std::function<void(bool isIdle)> changed);
    /// @param board of the device. By default it boots at once, and has no radio
    void SetBoard(std::shared_ptr<BoardSleep> board);
    Access& GetAccess();
    void HandleData(const std::string& sender,
                    const SharedBytes& data); //!< passes it to the program
    void Begin(); //!< starts the program, as soon as the device has connected or failed to
    void Stop();  //!< stops it for good. Its messages go on
    void Halt();  //!< does so, and ends its messages as unfinished

    void Crash() override;
    void Restart() override;

    typedef void (*PublishedCallback)(const Publication& publication);
    typedef void (*RecordedCallback)(const Row& row);
    typedef void (*OperationCallback)(const DeviceOperation& operation);
    typedef void (*SleepCallback)(Time duration);

  protected:
    void DoDispose() override;

  private:
    /// A message whose outcome is not known yet.
    struct Pending
    {
        Publication publication;
        Done<Publication> done;
    };

    struct Subscription
    {
        uint8_t qos{0};
        std::vector<Done<bool>> waiting{}; //!< for the broker's answer
        bool resubscribes{true};
    };

    /// What the program has asked of its connection and its board. A crash forgets it.
    struct Requests
    {
        bool isJoining{false};  //!< the client connects when the radio has joined
        bool isSleeping{false}; //!< from the call of DeepSleep until the board has booted
        bool connectsAfterSleep{false};
        bool renewsWill{false};          //!< the client is being suspended, and then connects again
        bool awaitsRenewal{false};       //!< from then until the CONNACK
        bool continuesNewSession{false}; //!< the renewed connection had found no session
        Time timeout{};                  //!< of the last Disconnect
        std::vector<std::function<void()>> disconnected{}; //!< callbacks of Disconnect
    };

    struct Operations
    {
        uint64_t begun{0};
        std::map<uint64_t, DeviceOperation> open{}; //!< by number, from 1
    };

    class Receipt;

    /// @return a callback that does nothing if @p done is null, or once the program has stopped.
    template <typename Callback>
    Callback Guard(Callback done) const;

    BoardSleep& GetBoard();
    void JoinAndConnect();
    void SuspendClient();
    void WakeUp(const std::function<void()>& awake);

    void RenewWill(); //!< connects again if the broker does not have the present will

    void StartIfReady();
    void StopProgram(bool hasCrashed);
    void HandleConnected();
    void HandleLost(const std::string& clientId, const std::string& why);
    void AskFor(const std::string& filter);

    /// Tells the observer which filters from before a crash are no longer wanted, as soon as the
    /// restarted program waits for no subscription.
    void ForgetEarlierFilters();

    void End(std::list<Pending>::iterator pending, Publication::Outcome outcome);
    void EndAll(Publication::Outcome outcome);
    void ReportIdleness();

    std::string m_name;
    uint32_t m_number;
    Ptr<MqttClient> m_client;
    Ptr<Executor> m_processor;
    EventLog& m_events;
    Access m_access;
    std::shared_ptr<BoardSleep> m_board;
    Requests m_requests;
    std::unique_ptr<DeviceProgram> m_program;
    std::function<void(bool isIdle)> m_changed;

    bool m_isDue{false};    //!< Begin was called, and Stop was not
    bool m_hasTried{false}; //!< to connect, since the last restart
    bool m_hasStarted{false};
    bool m_defersConnecting{false}; //!< until the program has started
    bool m_isConnected{false};      //!< as the program was told
    bool m_isDown{false};
    bool m_hasDisconnected{
        false};               //!< ever; the client then does not connect by itself at a restart
    bool m_isRunning{false};  //!< between Start and Stop of the program
    bool m_isFinished{false}; //!< the program has said so since its last start
    bool m_isIdle{false};     //!< as m_changed was told
    std::list<Pending> m_pending;
    std::map<std::string, Subscription> m_subscriptions; //!< by filter
    std::optional<Lifeline> m_callbacks{std::in_place};  //!< of the program; replaced when it stops
    std::optional<Lifeline> m_receipts{std::in_place};   //!< replaced when m_pending is emptied
    std::vector<std::string> m_earlierFilters;           //!< subscribed to before a crash
    Seldom<Unread> m_unread;
    Seldom<Operations> m_operations;

    TraceSource<const Publication&> m_published;
    TraceSource<const Row&> m_recorded;
    TraceSource<const DeviceOperation&> m_operationBegan;
    TraceSource<const DeviceOperation&> m_operationEnded;
    TraceSource<Time> m_sleepBegan;
};

} // namespace iotledger
} // namespace ns3

#endif // DEVICE_NODE_H
