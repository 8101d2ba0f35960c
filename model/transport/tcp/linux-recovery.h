/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LINUX_RECOVERY_H
#define LINUX_RECOVERY_H

#include "ns3/ns3-compatibility.h"
#include "ns3/tcp-recovery-ops.h"

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Proportional rate reduction: how much a sender may send while it repairs a loss.
 *
 * While more than the slow start threshold is in flight, the sender sends in proportion to what
 * arrives, so that the threshold is reached at the end of the recovery. Below the threshold it
 * sends as much as arrives, and one segment more when a retransmission is acknowledged.
 *
 * ns-3's TcpPrrRecovery differs from release to release. This class gives the same windows in all.
 *
 * Source: RFC 6937, section 3, and ns-3.37's TcpPrrRecovery, with which doc/tcp.rst was measured.
 * As there, the extra segment needs an acknowledged retransmission, and a sender that has sent more
 * than has arrived gets that much less. The RFC deducts nothing.
 */
class LinuxRecovery : public PortableRecoveryOps<TcpRecoveryOps>
{
  public:
    static TypeId GetTypeId();

    std::string GetName() const override;
    void Enter(TcpSocketState& state, uint32_t unacknowledged) override;
    void Reduce(TcpSocketState& state) override;
    void ExitRecovery(Ptr<TcpSocketState> state) override;
    void UpdateBytesSent(uint32_t bytes) override;
    Ptr<TcpRecoveryOps> Fork() override;

  private:
    int64_t m_delivered{0}; //!< [B] since the recovery began: prr_delivered
    int64_t m_sent{0};      //!< [B] since the recovery began: prr_out
    int64_t m_flight{1};    //!< [B] unacknowledged when the recovery began: RecoverFS
};

} // namespace iotledger
} // namespace ns3

#endif /* LINUX_RECOVERY_H */
