/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHAINCODE_PROCESS_H
#define CHAINCODE_PROCESS_H

#include "child-process.h"

#include "ns3/chaincode.h"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace ns3
{
namespace iotledger
{

class ShimStream;
struct ShimMessage;

/**
 * @brief A real chaincode, which a process of the machine that simulates executes. Internal.
 *
 * A call blocks until the process has answered, so no simulated time passes. ShimTransaction
 * answers its requests. The process is started at the first call. If it ends during a call, as
 * after a panic, that call fails with ChaincodeUnreachable, and the next call starts another
 * process.
 *
 * It gets the environment and the argument both of a chaincode that dials its peer and of a
 * chaincode as a service. It is whichever it turns out to be.
 *
 * Source: Hyperledger Fabric v3.1.4, core/chaincode/handler.go (registration) and
 * core/container/dockercontroller (environment); fabric-samples, test-network/scripts/
 * deployCCAAS.sh (environment of a service).
 * Left out: the time that a peer needs for the start, and the failure of other calls that are under
 * way in simulated time when the process ends.
 */
class ChaincodeProcess : public Chaincode
{
  public:
    struct Settings
    {
        std::string name;       //!< by which it is installed
        std::string title;      //!< in errors, such as "chaincode meters of peer1.org1"
        ProgramCommand command; //!< without arguments: it is a service that somebody else runs
        std::string address;    //!< of such a service; else the path that the scenario names
        std::string mspId;      //!< of its peer
        uint32_t writeBatch{1}; //!< as in FabricRelease
        double timeout{30};     //!< [s] of real time, to start and for each call
        std::string logFile{};  //!< where warnings say that its output is
    };

    /// What a call has taken of the real machine.
    struct Usage
    {
        std::string function;
        double wallSeconds{0};              //!< [s]
        std::optional<double> cpuSeconds{}; //!< [s] of the process, until its next call
    };

    struct Callbacks
    {
        std::function<void()> watch; //!< during long waits; may throw a ProgramError to end them
        std::function<void(const Usage& usage)> used;

        /// @param topic is the same for warnings of one kind about one function
        std::function<void(const std::string& topic, const std::string& text)> warned;

        /// The process is of no use any more. The text is a line, followed by the end of its log.
        std::function<void(const std::string& text)> failed;
    };

    ChaincodeProcess(Settings settings, Callbacks callbacks);
    ~ChaincodeProcess() override;

    ChaincodeResponse Init(ChaincodeStub& stub) override;
    ChaincodeResponse Invoke(ChaincodeStub& stub) override;

    void Start();                           //!< ahead of the first call
    void SetCallbacks(Callbacks callbacks); //!< of another run, which takes the process over
    bool HasFailed() const;
    void Stop(); //!< kills the process. The next call starts another one

    const ProgramLog* GetLog() const; //!< of all its processes; null: there was none

    /// @return why the first promise was rejected that the chaincode has not handled, as the shim
    /// for Node.js logs it; none if there was none
    std::optional<std::string> FindUnhandledRejection() const;

  private:
    /// Does @p work, unless it has failed before. @return false if it has failed, now or before
    /// @param function that is called; null: the process starts
    bool Try(const std::string* function, const std::function<void()>& work);

    /// Kills the process, unless it ends by itself.
    /// @return what has happened, from @p reason or else from its end, and the end of its log
    std::pair<std::string, std::string> Conclude(std::string reason);

    /// Prepares the next start after the process has ended by itself, and warns of that.
    /// @param when such as "in Transfer" @param reason as ProgramEnded has it
    void Recover(const std::string& when, const std::string& reason);

    ChaincodeResponse Execute(ChaincodeStub& stub, bool isInit);

    /// @return none if the process was lost in a call that this one has made
    std::optional<ChaincodeResponse> Converse(ChaincodeStub& stub, bool isInit);

    void HandleStray(const ShimMessage& message); //!< which is no part of a call that goes on
    void Settle(const RealWait& wait);            //!< handles what earlier calls still send
    RealWait BeginWait(const std::string& late, double limit); //!< @param limit [s]
    void Launch(const RealWait& wait);
    void Register(const RealWait& wait);
    ShimMessage Receive(const RealWait& wait);
    void ReportUsage();

    Settings m_settings;
    Callbacks m_callbacks;
    std::optional<ProgramLog> m_log;
    std::unique_ptr<ChildProcess> m_process; //!< null: none runs, or it is somebody else's
    std::unique_ptr<ShimStream> m_stream;    //!< null until it is started
    std::optional<Usage> m_latest;           //!< of the call whose CPU time is not read yet
    std::optional<double> m_cpuSeconds;      //!< [s] of the process, when that call began
    std::string m_lateRequest;               //!< tells of the latest request after its call's end
    std::set<std::string> m_unsettled; //!< CHANNEL/ID of the calls that have ended since Settle
    /// CHANNEL/ID and function of the latest calls, the last one first.
    std::deque<std::pair<std::string, std::string>> m_ended;
    off_t m_logBegin{0};  //!< [B] where the output of the latest process begins
    uint64_t m_losses{0}; //!< how often a process has ended by itself
    bool m_hasFailed{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* CHAINCODE_PROCESS_H */
