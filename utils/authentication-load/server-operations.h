/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SERVER_OPERATIONS_H
#define SERVER_OPERATIONS_H

#include <functional>
#include <string>

namespace authenticationload
{

/**
 * Returns a function that performs an operation of a scheme with OpenSSL, as a server would: it
 * reads a peer's key share from its bytes, and makes a new context for each public-key operation.
 * It shares no code with `calibrate`, which it serves to check.
 *
 * @param name as in a scenario, without a size: data has 64 B, and an RSA key 2048 bits
 * @throws std::runtime_error if the name is unknown; the function throws it if OpenSSL fails
 */
std::function<void()> PrepareServerOperation(const std::string& name);

} // namespace authenticationload

#endif // SERVER_OPERATIONS_H
