/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-operation.h"

namespace ns3
{
namespace iotledger
{

LedgerOperation::LedgerOperation(const OperationSpec& spec)
    : m_function(spec.function),
      m_arguments(spec.arguments.begin(), spec.arguments.end()),
      m_isReadOnly(spec.isReadOnly),
      m_transient(spec.transient.begin(), spec.transient.end()),
      m_endorsers(spec.endorsers),
      m_chaincode(spec.chaincode)
{
}

TransactionRequest
LedgerOperation::MakeRequest(const std::string& channel,
                             const std::string& chaincode,
                             const ArgumentContext& context) const
{
    TransactionRequest request{channel,
                               m_chaincode.empty() ? chaincode : m_chaincode,
                               {SharedBytes(m_function)},
                               m_isReadOnly,
                               m_endorsers};
    for (const auto& argument : m_arguments)
    {
        request.arguments.emplace_back(argument.Fill(context));
    }
    for (const auto& [name, value] : m_transient)
    {
        request.transient[name] = value.Fill(context);
    }
    return request;
}

} // namespace iotledger
} // namespace ns3
