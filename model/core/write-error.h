/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WRITE_ERROR_H
#define WRITE_ERROR_H

#include <stdexcept>

namespace ns3
{
namespace iotledger
{

/// A run cannot write one of its files; what() names the file. @ingroup iot-ledger
class WriteError : public std::runtime_error
{
  public:
    using std::runtime_error::runtime_error;
};

} // namespace iotledger
} // namespace ns3

#endif // WRITE_ERROR_H
