/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-process.h"

#include "shim-stream.h"
#include "shim-transaction.h"

#include "ns3/chaincode-call.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <strings.h>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Keys that a chaincode may read at once; sampleconfig/core.yaml, maxSizeGetMultipleKeys.
constexpr uint32_t MOST_KEYS_AT_ONCE = 1000;

constexpr std::size_t MOST_UNSETTLED = 256; //!< calls whose IDs are remembered
constexpr double LAST_WAIT = 2;             //!< [s] for late requests, before a process is killed

/// @return a name or a message as a line of text can have it.
std::string
ShowInLine(std::string name)
{
    constexpr std::size_t LONGEST = 100;
    name.resize(std::min(name.size(), LONGEST));
    std::replace_if(
        name.begin(),
        name.end(),
        [](unsigned char letter) { return letter < ' ' || letter > '~'; },
        '?');
    return name;
}

/// @return @p log with the files of @p sources in place of their copies in @p built, which nobody
/// should edit
std::string
NameSourceFiles(std::string log, const std::string& built, const std::string& sources)
{
    for (auto at = log.find(built + "/"); !built.empty() && at != std::string::npos;
         at = log.find(built + "/", at + 1))
    {
        const auto rest = at + built.size();
        std::error_code ignored;
        if (std::filesystem::is_regular_file(
                sources + log.substr(rest, log.find_first_of(":')\n", rest) - rest),
                ignored))
        {
            log.replace(at, built.size(), sources);
            at += sources.size();
        }
    }
    return log;
}

/// @return the last line of @p log such as "SyntaxError: …" or Go's "panic: …"; empty if none
std::string
FindErrorLine(const std::string& log)
{
    std::string found;
    std::istringstream lines(log);
    for (std::string line; std::getline(lines, line);)
    {
        if (line.find("Error: ") < line.find(' ') || line.starts_with("panic: "))
        {
            found = ShowInLine(line);
        }
    }
    return found;
}

/// @return ` for the key "KEY"`; empty if @p request is not for a single key
std::string
NameRequestedKey(const ShimMessage& request)
{
    using Type = ShimMessage::Type;
    static const std::set<Type> types{Type::GET_STATE,
                                      Type::PUT_STATE,
                                      Type::DEL_STATE,
                                      Type::GET_HISTORY_FOR_KEY,
                                      Type::GET_STATE_METADATA,
                                      Type::PUT_STATE_METADATA,
                                      Type::GET_PRIVATE_DATA_HASH,
                                      Type::PURGE_PRIVATE_DATA};
    if (types.count(request.type) == 0)
    {
        return "";
    }
    try
    {
        std::string key;
        for (const char letter : ShimFields(request.payload).GetText(1))
        {
            key += letter == '\0' ? "\\x00" : std::string(1, letter); // of a composite key
        }
        return " for the key \"" + ShowInLine(key) + "\"";
    }
    catch (const ChaincodeError&)
    {
        return "";
    }
}

/// @throws ProgramError
ShimMessage
DecodeShimMessage(const SharedBytes& bytes)
{
    auto message = ShimMessage::Decode(bytes);
    if (!message)
    {
        throw ProgramError("has sent a message that is no ChaincodeMessage");
    }
    return std::move(*message);
}

} // namespace

ChaincodeProcess::ChaincodeProcess(Settings settings, Callbacks callbacks)
    : m_settings(std::move(settings)),
      m_callbacks(std::move(callbacks))
{
}

ChaincodeProcess::~ChaincodeProcess() = default;

ChaincodeResponse
ChaincodeProcess::Init(ChaincodeStub& stub)
{
    return Execute(stub, true);
}

ChaincodeResponse
ChaincodeProcess::Invoke(ChaincodeStub& stub)
{
    return Execute(stub, false);
}

void
ChaincodeProcess::Start()
{
    if (!m_stream)
    {
        Try(nullptr, [this] {
            const auto wait = BeginWait("has not registered with its peer", m_settings.timeout);
            try
            {
                Launch(wait);
                Register(wait);
            }
            catch (const ProgramEnded&)
            {
                if (m_losses == 0 || !m_settings.command.arguments.empty())
                {
                    throw;
                }
                m_stream.reset(); // a service that has ended may still come back
            }
        });
    }
}

void
ChaincodeProcess::SetCallbacks(Callbacks callbacks)
{
    m_latest.reset();
    m_callbacks = std::move(callbacks);
}

bool
ChaincodeProcess::HasFailed() const
{
    return m_hasFailed;
}

void
ChaincodeProcess::Stop()
{
    ReportUsage();
    try
    {
        if (!m_unsettled.empty() && !m_hasFailed)
        {
            Settle(BeginWait("has not become quiet", LAST_WAIT));
        }
    }
    catch (const ProgramError&) // it has answered all its calls, so only a warning may be lost
    {
        m_unsettled.clear();
    }
    m_process.reset(); // first, or it would complain of its connection
    m_stream.reset();
}

const ProgramLog*
ChaincodeProcess::GetLog() const
{
    return m_log ? &*m_log : nullptr;
}

std::optional<std::string>
ChaincodeProcess::FindUnhandledRejection() const
{
    // fabric-shim 2.5.8, lib/logger.js
    const auto line = m_log ? m_log->FindAfter("Unhandled Rejection reason ") : std::nullopt;
    if (!line)
    {
        return std::nullopt;
    }
    return ShowInLine(line->substr(0, line->rfind(" promise Promise {")));
}

bool
ChaincodeProcess::Try(const std::string* function, const std::function<void()>& work)
{
    try
    {
        if (!m_hasFailed)
        {
            work();
        }
    }
    catch (const std::exception& error)
    {
        m_hasFailed = true;
        const auto [reason, log] = Conclude(error.what());
        m_callbacks.failed(Format("{}, {}: it {}{}",
                                  m_settings.title,
                                  function ? "in " + ShowInLine(*function) : "at its start",
                                  reason,
                                  log.empty() ? "" : "\n" + log));
    }
    return !m_hasFailed;
}

std::pair<std::string, std::string>
ChaincodeProcess::Conclude(std::string reason)
{
    // A process that dies closes its connection first, and may not have printed all yet.
    for (int step = 0; m_process && m_process->GetEnd().empty() && step < 10; ++step)
    {
        std::this_thread::sleep_for(RealWait::STEP);
    }
    const auto end = m_process ? m_process->GetEnd() : "";
    m_process.reset();
    const auto log = NameSourceFiles(m_log ? m_log->GetTail(m_logBegin) : "",
                                     m_settings.command.folder,
                                     m_settings.address);
    if (!end.empty())
    {
        const auto line = FindErrorLine(log);
        reason = Format("has ended with {}{}", end, line.empty() ? "" : " (" + line + ")");
    }
    const auto late = std::exchange(m_lateRequest, "");
    return {reason + (late.empty() ? "" : "; before, " + late), log};
}

void
ChaincodeProcess::Recover(const std::string& when, const std::string& reason)
{
    const auto [end, log] = Conclude(reason);
    ++m_losses;
    m_unsettled.clear();
    Stop();
    const auto* next = m_settings.command.arguments.empty() ? "connects to it" : "starts it";
    m_callbacks.warned(
        "ended " + when,
        Format("{}, it {}; the peer {} again at the next call{}",
               when,
               end,
               next,
               log.empty() ? "" : "; see " + m_settings.logFile + " in the run's folder"));
}

ChaincodeResponse
ChaincodeProcess::Execute(ChaincodeStub& stub, bool isInit)
{
    if (m_process && !m_process->GetEnd().empty())
    {
        Recover("between two calls", "has ended");
    }
    Start();
    if (!m_stream)
    {
        throw ChaincodeUnreachable("could not launch chaincode " + m_settings.name + ":1.0");
    }
    const auto function = stub.GetFunction();
    std::optional<ChaincodeResponse> response;
    Try(&function, [&] {
        try
        {
            response = Converse(stub, isInit);
        }
        catch (const ProgramEnded& error)
        {
            Recover("in " + ShowInLine(function), error.what());
        }
    });
    if (!response)
    {
        throw ChaincodeUnreachable("error sending: chaincode stream terminated");
    }
    if (!isInit && response->status >= ChaincodeResponse::ERROR_THRESHOLD &&
        strcasecmp(function.c_str(), "Init") == 0)
    {
        m_callbacks.warned("init",
                           "the call " + function +
                               " has failed in Invoke, as an ordinary function; to call the shim "
                               "API's Init, give its arguments in fabric.chaincodeInit");
    }
    return std::move(*response);
}

std::optional<ChaincodeResponse>
ChaincodeProcess::Converse(ChaincodeStub& stub, bool isInit)
{
    using Type = ShimMessage::Type;
    ReportUsage();
    // Peers that share a process call it with the same ID, and their requests must not be mixed.
    auto id = stub.GetChannelId() + "/" + stub.GetTxId();
    if (m_unsettled.count(id) > 0 || m_unsettled.size() >= MOST_UNSETTLED)
    {
        Settle(BeginWait("has not ended its earlier calls", m_settings.timeout));
    }
    const auto wait = BeginWait("has not answered", m_settings.timeout);
    ShimTransaction transaction(stub, m_settings.name, isInit);
    m_stream->Send(transaction.Begin().Encode());
    for (uint32_t count = 1;; ++count)
    {
        const auto message = Receive(wait);
        const bool isLast = message.type == Type::COMPLETED || message.type == Type::ERROR;
        if (!transaction.Owns(message) || !(isLast || message.IsRequest()))
        {
            HandleStray(message);
        }
        else if (!isLast)
        {
            const auto losses = m_losses;
            const auto answer = transaction.Answer(message); // may call this process again
            if (m_hasFailed || m_losses != losses)
            {
                return std::nullopt;
            }
            m_stream->Send(answer.Encode());
        }
        else
        {
            m_latest = {stub.GetFunction(), wait.GetSeconds()};
            m_ended.emplace_front(id, m_latest->function);
            m_ended.resize(std::min(m_ended.size(), MOST_UNSETTLED));
            m_unsettled.insert(std::move(id));
            try
            {
                return transaction.End(message);
            }
            catch (const ChaincodeError& error)
            {
                throw ProgramError("has sent a malformed response (" + error.GetMessage() + ")");
            }
        }
        if (count % 256 == 0) // a chaincode that keeps asking leaves no pause to wait in
        {
            wait.Check();
        }
    }
}

void
ChaincodeProcess::HandleStray(const ShimMessage& message)
{
    using Type = ShimMessage::Type;
    if (message.IsRequest())
    {
        const auto id = message.channel + "/" + message.txId;
        const auto call = std::find_if(m_ended.begin(), m_ended.end(), [&id](const auto& ended) {
            return ended.first == id;
        });
        const auto function = call == m_ended.end() ? "" : ShowInLine(call->second);
        m_lateRequest =
            Format("it sent {}{} after its function {}{}had returned (is an await missing?)",
                   message.GetTypeName(),
                   NameRequestedKey(message),
                   function,
                   function.empty() ? "" : " ");
        m_callbacks.warned("late " + function, m_lateRequest);
        m_stream->Send(message.Refuse("no ledger context").Encode());
    }
    else if (message.type != Type::COMPLETED && message.type != Type::ERROR &&
             message.type != Type::KEEPALIVE)
    {
        throw ProgramError("has sent a message of type " + message.GetTypeName() +
                           ", which a peer does not take during a call");
    }
}

void
ChaincodeProcess::Settle(const RealWait& wait)
{
    m_unsettled.clear();
    while (const auto bytes = m_stream->ReceiveUnlessQuiet(wait))
    {
        HandleStray(DecodeShimMessage(*bytes));
        wait.Check();
    }
}

RealWait
ChaincodeProcess::BeginWait(const std::string& late, double limit)
{
    const auto seconds = std::to_string(std::lround(limit));
    return {limit,
            Format("{} within {} s of real time (fabric.chaincodeTimeout)", late, seconds),
            [this] {
                m_callbacks.watch();
                if (m_process && !m_process->GetEnd().empty())
                {
                    throw ProgramEnded("has ended");
                }
            }};
}

void
ChaincodeProcess::Launch(const RealWait& wait)
{
    if (m_settings.command.arguments.empty())
    {
        auto socket = LoopbackSocket::Connect(m_settings.address);
        if (!socket)
        {
            throw ProgramEnded("does not listen there; start it as a service first");
        }
        m_stream = std::make_unique<ShimStream>(std::move(*socket), false);
        return;
    }
    const auto peer = LoopbackSocket::Listen();
    const auto service = LoopbackSocket::Reserve();
    const auto id = m_settings.name + ":1.0";
    auto command = m_settings.command;
    command.arguments.push_back("--peer.address=" + peer.GetAddress());
    for (const auto& [name, value] :
         std::map<std::string, std::string>{{"CHAINCODE_ID", id},
                                            {"CHAINCODE_SERVER_ADDRESS", service.GetAddress()},
                                            {"CHAINCODE_TLS_DISABLED", "true"},
                                            {"CORE_CHAINCODE_ID_NAME", id},
                                            {"CORE_PEER_ADDRESS", peer.GetAddress()},
                                            {"CORE_PEER_LOCALMSPID", m_settings.mspId},
                                            {"CORE_PEER_TLS_ENABLED", "false"},
                                            {"no_grpc_proxy", "127.0.0.1"}})
    {
        command.environment[name] = value;
    }
    if (std::getenv("CORE_CHAINCODE_LOGGING_LEVEL") == nullptr) // INFO has a line for each call
    {
        command.environment.emplace("CORE_CHAINCODE_LOGGING_LEVEL", "WARNING");
    }
    m_logBegin = (m_log ? *m_log : m_log.emplace()).GetSize();
    m_process = std::make_unique<ChildProcess>(command, *m_log);
    while (!m_stream)
    {
        if (auto dialed = peer.Await() ? peer.Accept() : std::nullopt)
        {
            m_stream = std::make_unique<ShimStream>(std::move(*dialed), true);
        }
        else if (auto socket = LoopbackSocket::Connect(service.GetAddress()))
        {
            m_stream = std::make_unique<ShimStream>(std::move(*socket), false);
        }
        else
        {
            wait.Check();
        }
    }
}

void
ChaincodeProcess::Register(const RealWait& wait)
{
    using Type = ShimMessage::Type;
    if (const auto first = Receive(wait); first.type != Type::REGISTER)
    {
        throw ProgramError("has sent a message of type " + first.GetTypeName() + ", not REGISTER");
    }
    ProtobufWriter abilities; // ChaincodeAdditionalParams, which came with Fabric 3.1
    if (m_settings.writeBatch > 1)
    {
        abilities.Number(1, 1).Number(2, m_settings.writeBatch);
        abilities.Number(3, 1).Number(4, MOST_KEYS_AT_ONCE);
    }
    m_stream->Send(ShimMessage{Type::REGISTERED}.Encode());
    m_stream->Send(ShimMessage{Type::READY, abilities.Take()}.Encode());
}

ShimMessage
ChaincodeProcess::Receive(const RealWait& wait)
{
    while (true)
    {
        auto message = DecodeShimMessage(m_stream->Receive(wait));
        if (message.type != ShimMessage::Type::KEEPALIVE)
        {
            return message;
        }
    }
}

/// Reads the CPU time between calls, when the process is idle and has collected its garbage.
void
ChaincodeProcess::ReportUsage()
{
    const auto before =
        std::exchange(m_cpuSeconds, m_process ? m_process->GetCpuSeconds() : std::nullopt);
    if (auto usage = std::exchange(m_latest, std::nullopt))
    {
        if (before && m_cpuSeconds)
        {
            usage->cpuSeconds = *m_cpuSeconds - *before;
        }
        m_callbacks.used(*usage);
    }
}

} // namespace iotledger
} // namespace ns3
