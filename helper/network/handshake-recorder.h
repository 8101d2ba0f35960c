/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef HANDSHAKE_RECORDER_H
#define HANDSHAKE_RECORDER_H

#include "ns3/csv-table.h"
#include "ns3/tls-transport.h"

#include <cstdint>
#include <map>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Makes handshakes.csv: a row for each TLS handshake that a server has completed.
 *
 * The time runs from when the client's node last began to connect until the server has checked the
 * client's Finished, so it includes TCP's handshake. The bytes are those of the TLS records, with
 * the session tickets, and without what TCP adds or sends again.
 *
 * `attempts` counts how often the client began to connect since its previous row. A client whose
 * attempts led to no handshake by the end of the run has a last row of the kind `failed`.
 */
class HandshakeRecorder
{
  public:
    explicit HandshakeRecorder(uint64_t run); //!< @param run number of the run

    /// Listens to a client or a server. This recorder must outlive its handshakes.
    /// @param address of its node, without a port
    void Watch(TlsTransport& transport, const std::string& name, const Address& address);

    void Finish(); //!< adds the rows of the kind `failed`
    const CsvTable& GetTable() const;

  private:
    /// The latest attempt of a node to connect.
    struct Attempt
    {
        std::string node;
        Time start;
        uint32_t count{0}; //!< of attempts since the node's last row
    };

    void Record(const std::string& server, const Address& peer, const TlsHandshakeSummary& summary);

    uint64_t m_run;
    CsvTable m_table;
    std::map<Address, Attempt> m_attempts; //!< by the node's address
};

} // namespace iotledger
} // namespace ns3

#endif /* HANDSHAKE_RECORDER_H */
