/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_OPERATION_RECORDER_H
#define KEY_OPERATION_RECORDER_H

#include "ns3/csv-table.h"
#include "ns3/key-operation-tracker.h"

#include <cstdint>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Makes operations.csv: a row for each operation and each attack, in order of their end.
 */
class KeyOperationRecorder
{
  public:
    /// @param run number of the run @param tracker reports ended operations; this must outlive it
    KeyOperationRecorder(uint64_t run, KeyOperationTracker& tracker);

    KeyOperationRecorder(const KeyOperationRecorder&) = delete;
    KeyOperationRecorder& operator=(const KeyOperationRecorder&) = delete;

    const CsvTable& GetTable() const;

  private:
    void Write(const KeyOperation& operation);

    uint64_t m_run;
    CsvTable m_table;
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_OPERATION_RECORDER_H */
