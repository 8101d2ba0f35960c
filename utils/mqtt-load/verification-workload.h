/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef VERIFICATION_WORKLOAD_H
#define VERIFICATION_WORKLOAD_H

#include "load-clients.h"
#include "workload.h"

#include <vector>

namespace mqttload
{

/**
 * @brief The messages of MTP's key verification (model/keys/mtp-message.h), between devices that
 * need no time for cryptography.
 *
 * In an operation, a sender asks all devices, receives their answers, and sends its data to all.
 * The devices send in turn, and each verifies one key at a time. A completion is an operation. Its
 * latency is that of the verification: from the operation's arrival to the last answer.
 */
class VerificationWorkload : public Workload
{
  public:
    struct Settings
    {
        std::size_t devices;
        std::size_t payload;          //!< [B] of the plaintext
        std::vector<double> arrivals; //!< [s] of the operations, ascending from the start
    };

    VerificationWorkload(LoadClients& clients, Settings settings);

    std::size_t GetClientCount() const override;
    void Subscribe() override;
    void WarmUp() override;
    Completions Run() override;

  private:
    struct Operation
    {
        double arrival; //!< [s]
        std::size_t answers{0};
        std::size_t copies{0}; //!< of the data that have been delivered
    };

    Completions RunArrivals(const std::vector<double>& arrivals);
    void StartIfReady(std::size_t number); //!< if it has arrived and its sender is free
    void HandleDelivery(std::size_t device, std::string_view topic, uint32_t number);

    LoadClients& m_clients;
    Settings m_settings;
    std::vector<Operation> m_operations; //!< that have arrived
    Completions m_completions;
};

} // namespace mqttload

#endif /* VERIFICATION_WORKLOAD_H */
