/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SHIM_STREAM_H
#define SHIM_STREAM_H

#include "loopback-socket.h"

#include "ns3/grpc-message-reader.h"
#include "ns3/http2-session.h"

#include <condition_variable>
#include <mutex>
#include <string>
#include <thread>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The one gRPC stream between a peer and a real chaincode process, without TLS. Internal.
 *
 * A shim pings an idle peer every minute or two of real time, and gives up if it has no answer
 * within 20 s. A thread answers these pings. It touches nothing of the simulation.
 *
 * Source: Hyperledger Fabric v3.1.4, core/chaincode/extcc (the peer dials) and
 * chaincode_support.go (the chaincode dials); fabric-chaincode-go v2, shim/internal/config.go and
 * fabric-shim 2.5.8, lib/cmds/startCommand.js (pings).
 */
class ShimStream : private Http2Observer
{
  public:
    /// @param isDialed whether the chaincode has made the connection
    ShimStream(LoopbackSocket socket, bool isDialed);
    ~ShimStream() override;

    void Send(const SharedBytes& message); //!< it leaves during the next Receive

    SharedBytes Receive(const RealWait& wait); //!< @throws ProgramError

    /**
     * @return a message that the chaincode sends in reaction to what it has been sent so far; none
     * if it is quiet. Two pings tell, since Node.js acknowledges the first before its shim has
     * seen the messages that came with it.
     *
     * A gRPC server closes its connection at the fourth ping in a row, so after none, do not call
     * this again until the chaincode has sent something.
     *
     * @throws ProgramError
     */
    std::optional<SharedBytes> ReceiveUnlessQuiet(const RealWait& wait);

  private:
    void Exchange(const RealWait& wait); //!< sends, and takes what comes within one step

    void Flush();          //!< sends what there is room for
    bool Read(bool waits); //!< takes what has come @return whether anything has
    void AnswerPings();

    void BeginHeaders(int32_t stream) override;
    void AddHeader(int32_t stream, std::string_view name, std::string_view value) override;
    void EndHeaders(int32_t stream, bool endsStream) override;
    void AddData(int32_t stream, const SharedBytes& data) override;
    void EndData(int32_t stream, std::size_t size, bool endsStream) override;
    void CloseStream(int32_t stream, uint32_t errorCode) override;
    void ReceivePing() override;
    void HandlePingAck(const Http2Ping& ping) override;
    void ReceiveSettings() override;
    void ReceiveGoAway(uint32_t errorCode) override;
    Supply Offer(int32_t stream, std::size_t size) override;
    void Take(int32_t stream, FrameBatch& out, std::size_t size) override;

    LoopbackSocket m_socket;
    bool m_isDialed;
    Http2Session m_session;
    GrpcMessageReader m_reader;
    int32_t m_stream{0};             //!< 0: the chaincode has not opened it yet
    std::vector<uint8_t> m_messages; //!< to be sent, with their prefixes
    std::size_t m_taken{0};          //!< [B] of m_messages that are in frames
    std::vector<uint8_t> m_frames;   //!< to be sent
    std::vector<uint8_t> m_received; //!< a buffer
    std::size_t m_unreturned{0};     //!< [B] received since the windows were last widened
    bool m_awaitsPingAck{false};
    std::string m_failure; //!< why nothing more will come; empty: it may

    std::mutex m_mutex; //!< for all of the above, and m_isClosing
    std::condition_variable m_closing;
    bool m_isClosing{false};
    std::thread m_pings;
};

} // namespace iotledger
} // namespace ns3

#endif /* SHIM_STREAM_H */
