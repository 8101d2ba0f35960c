/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_LOAD_CLIENT_H
#define FABRIC_LOAD_CLIENT_H

#include "ns3/fabric-gateway-client.h"
#include "ns3/paced-sender.h"

#include <functional>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A client of a peer's gateway that submits transactions on a schedule. FabricClientHelper
 * installs it.
 *
 * It does not wait for one transaction before it submits the next. The trace source
 * TransactionEnded reports each result.
 */
class FabricLoadClient : public FabricGatewayClient, public PacedSender
{
  public:
    using RequestSource = std::function<TransactionRequest()>;

    static TypeId GetTypeId();

    /// Has the client submit what @p source returns, from its start time or from now on, whichever
    /// is later.
    void SetRequestSource(RequestSource source);

    int64_t AssignStreams(int64_t stream) override;

  protected:
    void DoDispose() override;
    void StartApplication() override;
    void StopApplication() override;

  private:
    void StartIfReady();

    RequestSource m_source; //!< null: it waits
    bool m_hasStarted{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_LOAD_CLIENT_H */
