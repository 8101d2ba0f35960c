/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_REGISTRY_H
#define KEY_REGISTRY_H

#include "ns3/application.h"
#include "ns3/mtp-registry.h"
#include "ns3/program-state.h"
#include "ns3/sscp-registry.h"

namespace ns3
{
namespace iotledger
{

class DigestProver;

/**
 * @ingroup iot-ledger
 * @brief The plug-ins with which a broker keeps, announces and proves public keys.
 * KeyVerificationHelper installs it.
 *
 * They answer only between this application's start and stop times. They have no connections of
 * their own: the broker's Tx and Rx report their messages. The attributes Mtp and Sscp lead to the
 * trace sources of the protocols.
 */
class KeyRegistry : public Application, public Crashable
{
  public:
    /// The plug-ins, which are attached to the broker already.
    struct PlugIns
    {
        Ptr<MtpRegistry> mtp;
        Ptr<DigestProver> prover;
        Ptr<SscpRegistry> sscp; //!< null: the protocol is MTP
    };

    static TypeId GetTypeId();

    KeyRegistry();
    ~KeyRegistry() override;

    void SetPlugIns(PlugIns plugIns); //!< before the start
    Ptr<MtpRegistry> GetMtp() const;
    Ptr<SscpRegistry> GetSscp() const; //!< @return null with MTP
    void Crash() override;             //!< keeps all keys
    void Restart() override;

  protected:
    void DoDispose() override;

  private:
    void StartApplication() override;
    void StopApplication() override;
    void Halt();

    PlugIns m_plugIns;
    ProgramState m_state;
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_REGISTRY_H */
