/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SOLO_CHAIN_H
#define SOLO_CHAIN_H

#include "ns3/consenter-support.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The orderer type solo: a single orderer writes each block that it cuts. Internal.
 *
 * Source: Hyperledger Fabric v2.4.3, orderer/consensus/solo/consensus.go.
 * Left out: the system channel.
 */
class SoloChain : public ConsensusChain
{
  public:
    explicit SoloChain(ConsenterSupport& support)
        : m_support(support)
    {
    }

    void Start() override
    {
        m_support.SetCutCallback(
            [this](uint64_t /* number */, const SharedBytes& block) { m_support.Write(block); });
    }

    void Submit(Submission submission) override
    {
        m_support.Order(std::move(submission));
    }

    void Receive(uint64_t /* sender */,
                 const SharedBytes& /* message */,
                 const SharedBytes& /* metadata */) override
    {
    }

    bool IsLeader() const override
    {
        return true;
    }

  private:
    ConsenterSupport& m_support;
};

} // namespace iotledger
} // namespace ns3

#endif /* SOLO_CHAIN_H */
