/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DISK_H
#define DISK_H

#include "ns3/data-rate.h"
#include "ns3/host.h"
#include "ns3/nstime.h"
#include "ns3/object.h"

#include <cstdint>
#include <functional>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The disk of a machine: one request at a time, in order of submission.
 *
 * A plain write goes to the page cache and takes no disk time. A synchronised write (append and
 * fsync) takes SyncLatency, plus the time to write its own bytes and those in the page cache at
 * WriteBandwidth. A read takes the time of its bytes at ReadBandwidth.
 *
 * The caller pays for the CPU time of its requests. Only the work of the kernel's own threads at a
 * sync (file system journal, block layer) is modelled here: SyncCost, which competes with the
 * processes of the machine.
 *
 * The defaults fit what was measured on a cloud virtual machine with a 2.45 GHz AMD EPYC: append
 * and fsync of 4 KB 0.44 ms, of 64 KB 0.52 ms, of 700 KB 1.15 ms (0.44 ms and 1 GB/s give
 * 0.444, 0.504 and 1.14).
 * A sync writes whole blocks of the file system and the journal's blocks (BlockSize,
 * JournalBlocks). GetWrittenBytes counts them, so a small write counts for more than its bytes.
 * Left out: seeks, merging of syncs, the later write-back of bytes that nobody synchronises, and
 * the copying of the journal's blocks to their final place.
 */
class Disk : public Object
{
  public:
    using Task = std::function<void()>;

    static TypeId GetTypeId();

    /// @param host runs the kernel's work at each sync (attribute SyncCost); null: no machine does
    void SetHost(Ptr<Host> host);

    /// Writes to the page cache. @p done is called at once, from the event loop; it may be null.
    void Write(uint64_t bytes, Task done);

    /// Appends and synchronises. @p done is called when the bytes are safe; it may be null.
    void WriteAndSync(uint64_t bytes, Task done);

    /// Reads what is not in memory. @p done may be null.
    void Read(uint64_t bytes, Task done);

    uint64_t GetWrittenBytes() const; //!< [B] of all writes so far, with the file system's
    uint64_t GetReadBytes() const;    //!< [B] of all reads so far

    /// @return for how long the disk has served requests until now.
    Time GetBusyTime() const;
    Time GetWait() const; //!< @return for how long the requests so far still take

    const QueueTotals& GetTotals() const; //!< @return of the requests

  private:
    void Serve(Time duration, Task done);

    Ptr<Host> m_host;
    Time m_syncLatency;
    Time m_syncCost;
    uint32_t m_blockSize; //!< [B]
    uint32_t m_journalBlocks;
    DataRate m_writeBandwidth;
    DataRate m_readBandwidth;
    Time m_freeAt;
    QueueTotals m_totals;
    Time m_reserved;        //!< time of all requests so far, waiting ones included
    uint64_t m_written{0};  //!< [B]
    uint64_t m_read{0};     //!< [B]
    uint64_t m_unsynced{0}; //!< [B] in the page cache
};

} // namespace iotledger
} // namespace ns3

#endif /* DISK_H */
