/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GATEWAY_CALL_H
#define GATEWAY_CALL_H

#include "ns3/fabric-environment.h"
#include "ns3/grpc-server.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct FabricPeerTraces;

/**
 * @brief Limits how many calls of a service are in progress. Further calls fail at once. Internal.
 *
 * Source: Hyperledger Fabric v2.4.3, internal/peer/node/grpc_limiters.go (its error has no code of
 * its own, so it travels as UNKNOWN).
 */
class ConcurrencyLimit
{
  public:
    ConcurrencyLimit(std::string service, uint32_t limit);

    /// @return whether one more call may begin, which then counts until Release().
    bool TryAcquire();
    void Release();
    GrpcStatus GetRefusal() const;

  private:
    std::string m_service;
    uint32_t m_limit;
    uint32_t m_used{0};
};

/// A unary call that is being served. It is answered once, and counts towards the limit until then,
/// or until its client gives up. Internal.
class ServedCall
{
  public:
    using Handler = std::function<void(const SharedBytes& request, std::shared_ptr<ServedCall>)>;

    /// Serves @p method of @p server by @p handler. @param traces are told of each answer
    static void Serve(GrpcServer& server,
                      FabricPeerTraces& traces,
                      const std::string& method,
                      std::shared_ptr<ConcurrencyLimit> limit,
                      Handler handler);

    ServedCall(Ptr<GrpcStream> stream, std::shared_ptr<ConcurrencyLimit> limit);
    ~ServedCall();

    void Reply(const SharedBytes& message);
    void Fail(GrpcCode code, const std::string& message);

    /// Notes the error of an endorser or orderer, for FailWithDetails.
    void AddDetail(const FabricEndpoint& node, const std::string& message);

    /**
     * Ends the call with an error. A real program gets @p summary and an ErrorDetail for each call
     * of AddDetail, as from Fabric (v3.1.4, internal/pkg/gateway/apiutils.go, newRpcError).
     * @param message what it gets instead if there are no details or they exceed the size of a
     * header block, and what simulated clients always get
     */
    void FailWithDetails(GrpcCode code, const std::string& summary, const std::string& message);

    bool IsOpen() const; //!< it is neither answered nor given up
    const GrpcStream& GetStream() const; //!< only while it is open

    /// Has @p givenUp called when the client gives up.
    void SetGivenUpCallback(std::function<void()> givenUp);

  private:
    void Finish(const GrpcStatus& status); //!< sends it
    void End(const GrpcStatus& status);

    Ptr<GrpcStream> m_stream;
    std::shared_ptr<ConcurrencyLimit> m_limit;
    std::function<void()> m_givenUp;
    std::vector<SharedBytes> m_details; //!< each an ErrorDetail; only for real programs
    bool m_isOpen{true};
    FabricPeerTraces* m_traces{nullptr}; //!< null until the request has arrived
    std::shared_ptr<const std::string> m_method;
    Time m_requested;
};

} // namespace iotledger
} // namespace ns3

#endif /* GATEWAY_CALL_H */
