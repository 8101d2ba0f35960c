/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "limited-table.h"

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

LimitedTable::LimitedTable(const ResultTable& description, uint64_t limit)
    : m_description(description),
      m_limit(limit),
      m_table(MakeCsvTable(description)),
      m_headerBytes(m_table->ToString().size()),
      m_bytes(m_headerBytes)
{
}

void
LimitedTable::Add(const void* row)
{
    if (IsTooLarge())
    {
        return;
    }
    const auto addTo = [this, row](CsvTable& table) {
        AddCells(table, m_description, row);
        table.EndRow();
    };
    auto alone = MakeCsvTable(m_description);
    addTo(alone);
    m_bytes += alone.ToString().size() - m_headerBytes;
    if (m_bytes > m_limit)
    {
        m_table.reset();
        return;
    }
    addTo(*m_table);
}

bool
LimitedTable::IsTooLarge() const
{
    return !m_table;
}

const std::string&
LimitedTable::GetName() const
{
    return m_description.name;
}

void
LimitedTable::Write(const std::string& folder) const
{
    if (m_table)
    {
        m_table->Write(folder + "/" + GetName() + ".csv");
    }
}

} // namespace iotledger
} // namespace ns3
