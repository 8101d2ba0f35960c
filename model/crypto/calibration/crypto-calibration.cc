/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "crypto-calibration.h"

#include "calibration-file.h"
#include "calibration-workload.h"
#include "handshake-workload.h"
#include "post-quantum-workload.h"

#include "ns3/crypto-profile.h"
#include "ns3/input-file.h"
#include "ns3/openssl-library.h"
#include "ns3/profile-file.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <stdexcept>
#include <system_error>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// The generation of RSA keys is measured at the sizes of which the reference machine makes this
/// many keys in the duration. That leaves a few dozen samples, as all rows share the time.
constexpr int64_t KEYS_IN_DURATION = 80;

constexpr double REPORT_INTERVAL = 0.2; //!< [s]

/// Measures all rows in turns and tells how far it has come.
class CalibrationRun
{
  public:
    CalibrationRun(const CryptoCalibration::Options& options,
                   const CryptoCalibration::Progress& progress)
        : m_options(options),
          m_progress(progress),
          m_file(options.name, options.tolerance)
    {
        std::optional<CryptoProfile> known;
        ScenarioValue written; // the operations in its file
        if (!options.extend.empty())
        {
            const auto path = std::filesystem::absolute(options.extend).string();
            known = CryptoProfile::Load(path);
            written = ProfileFile(HOST_PROFILES, path).GetCheckedRoot().Get("operations").value;
            m_extended = ReadInputFile(path, LARGEST_TEXT_FILE);
            if (m_file.Extend(m_extended).empty())
            {
                throw std::invalid_argument(options.extend +
                                            ": expected a profile with the quantiles and the "
                                            "layout that calibrate writes");
            }
        }
        const auto isMissing = [&](const CryptoOperationEntry& entry) {
            if (known && IsTlsRemainder(entry.operation)) // only OpenSSL's has an estimate
            {
                return known->Has(entry.operation) && !written.Find(std::string(entry.name));
            }
            return !IsPostQuantum(entry.operation) && !(known && known->Has(entry.operation));
        };
        // If nothing else is missing, an OpenSSL without ML-KEM is refused here.
        if (!options.openssl.empty() || PostQuantumWorkload::IsInOwnOpenssl() ||
            std::none_of(CRYPTO_OPERATIONS.begin(), CRYPTO_OPERATIONS.end(), isMissing))
        {
            m_postQuantum.emplace(options.openssl);
        }
        for (const auto& entry : CRYPTO_OPERATIONS)
        {
            if (isMissing(entry) || (m_postQuantum && IsPostQuantum(entry.operation)))
            {
                m_operations.push_back(entry);
            }
        }
    }

    std::string Measure()
    {
        RandomBytes numbers(CreateObject<UniformRandomVariable>());
        const ErrorScope errors;
        const RandomScope random(numbers);
        for (const auto& entry : m_operations)
        {
            Prepare(entry);
        }
        while (auto* row = FindNext())
        {
            Report(*row);
            row->series.TakeTurn();
        }
        for (const auto& entry : m_operations)
        {
            Write(entry);
        }
        if (m_progress)
        {
            m_progress("done", 1);
        }
        return m_extended.empty() ? m_file.ToString() : m_file.Extend(m_extended);
    }

  private:
    struct Row
    {
        CryptoOperation operation;
        SampleSeries series;
    };

    /// @return the key sizes [bit] or data sizes [B] at which an operation is measured.
    std::vector<uint64_t> GetSizes(const CryptoOperationEntry& entry) const
    {
        if (entry.kind != CostKind::BY_KEY_SIZE)
        {
            return entry.kind == CostKind::BY_BYTES ? m_options.bytes : std::vector<uint64_t>{0};
        }
        std::vector<uint64_t> sizes(m_options.rsaBits.begin(), m_options.rsaBits.end());
        std::sort(sizes.begin(), sizes.end());
        while (entry.operation == CryptoOperation::RSA_KEYGEN && sizes.size() > 1 &&
               GetReferenceKeygen(sizes.back(), 0.5) * KEYS_IN_DURATION > m_options.duration)
        {
            sizes.pop_back();
        }
        return sizes;
    }

    Time GetReferenceKeygen(uint64_t bits, double quantile) const
    {
        return m_reference.GetCost(CryptoOperation::RSA_KEYGEN, bits, quantile);
    }

    void Prepare(const CryptoOperationEntry& entry)
    {
        const bool isKeygen = entry.operation == CryptoOperation::RSA_KEYGEN;
        const auto count = std::max(m_options.minSamples, m_options.maxSamples);
        const auto time = isKeygen ? m_options.keygenLimit : m_options.rowLimit;
        for (const auto size : GetSizes(entry))
        {
            const SampleSeries series(MakeSampler(entry.operation, size), count, time, !isKeygen);
            m_rows.push_back({entry.operation, series});
        }
    }

    std::function<double()> MakeSampler(CryptoOperation operation, uint64_t size) const
    {
        if (m_postQuantum && IsPostQuantum(operation))
        {
            return TimeOperation(m_postQuantum->Prepare(operation));
        }
        if (IsTlsRemainder(operation))
        {
            return m_handshakes.Prepare(operation);
        }
        const bool isWrite = operation == CryptoOperation::SOCKET_WRITE;
        if (isWrite || operation == CryptoOperation::SOCKET_READ)
        {
            return [connection = std::make_shared<LoopbackConnection>(), isWrite, size] {
                const auto cost = connection->Move(size);
                return isWrite ? cost.write : cost.read;
            };
        }
        return TimeOperation(PrepareOperation(operation, size));
    }

    /// @return the row that lags most; null if none needs more samples.
    Row* FindNext()
    {
        const bool hasTime = ReadWallClock() - m_start < m_options.duration.GetSeconds();
        Row* next = nullptr;
        for (auto& row : m_rows)
        {
            const double progress = row.series.GetProgress();
            const bool isOpen = (hasTime && progress < 1) || !row.series.HasMinimum();
            if (isOpen && (!next || progress < next->series.GetProgress()))
            {
                next = &row;
            }
        }
        return next;
    }

    /// Passes on the elapsed share of the expected time, a few times a second.
    void Report(const Row& next)
    {
        const double elapsed = ReadWallClock() - m_start;
        if (!m_progress || elapsed < m_nextReport)
        {
            return;
        }
        m_nextReport = elapsed + REPORT_INTERVAL;
        double earliestEnd = elapsed;
        for (const auto& row : m_rows)
        {
            earliestEnd += row.series.GetTimeToMinimum();
        }
        const double ofLimits =
            std::max(elapsed / m_options.duration.GetSeconds(), next.series.GetProgress());
        m_reported = std::max(m_reported, std::min(ofLimits, elapsed / earliestEnd));
        m_progress(std::string(GetCryptoOperationName(next.operation)), m_reported);
    }

    void Write(const CryptoOperationEntry& entry)
    {
        std::vector<CalibrationSamples> samples;
        for (const auto& row : m_rows)
        {
            if (row.operation == entry.operation)
            {
                samples.push_back(row.series.GetSamples());
            }
        }
        const bool isPostQuantum = m_postQuantum && IsPostQuantum(entry.operation);
        const std::string ownLibrary = m_extended.empty() ? "" : OpenSSL_version(OPENSSL_VERSION);
        m_file.BeginOperation(entry.name, isPostQuantum ? m_postQuantum->GetVersion() : ownLibrary);
        if (entry.kind == CostKind::BY_KEY_SIZE)
        {
            WriteKeySizes(GetSizes(entry), samples);
        }
        else if (entry.kind == CostKind::BY_BYTES)
        {
            m_file.AddLine(m_options.bytes, samples);
        }
        else
        {
            m_file.AddCost(samples.front());
        }
    }

    /// Writes the measured @p sizes, and the larger ones, which only key generation can lack.
    void WriteKeySizes(const std::vector<uint64_t>& sizes,
                       const std::vector<CalibrationSamples>& samples)
    {
        for (std::size_t i = 0; i < sizes.size(); i++)
        {
            m_file.AddCost(static_cast<uint32_t>(sizes[i]), samples[i]);
        }
        for (const auto bits : m_options.rsaBits)
        {
            if (bits > sizes.back())
            {
                const double scale = GetQuantile(samples.back().sorted, 0.5) /
                                     GetReferenceKeygen(sizes.back(), 0.5).GetDouble();
                const auto getCost = [&](double quantile) {
                    return scale * GetReferenceKeygen(bits, quantile).GetDouble();
                };
                m_file.AddEstimate(bits,
                                   getCost,
                                   Format("scaled from rsa-keygen {} by the ratio in {}",
                                          sizes.back(),
                                          m_reference.GetName()));
            }
        }
    }

    const CryptoCalibration::Options& m_options;
    const CryptoCalibration::Progress& m_progress;
    CalibrationFile m_file;
    std::string m_extended; //!< the text of the profile that is extended; empty: none is
    std::optional<PostQuantumWorkload> m_postQuantum;
    HandshakeWorkload m_handshakes;
    std::vector<CryptoOperationEntry> m_operations; //!< that are measured
    std::vector<Row> m_rows;
    CryptoProfile m_reference{CryptoProfile::Load("x86-server")};
    double m_start{ReadWallClock()}; //!< [s]
    double m_nextReport{0};          //!< [s] after the start
    double m_reported{0};            //!< the latest progress
};

[[noreturn]] void
RefusePath(const std::string& path)
{
    throw std::runtime_error(
        Format("{}: cannot be written: {}", path, std::generic_category().message(errno)));
}

} // namespace

std::string
CryptoCalibration::Measure(const Options& options, const Progress& progress) const
{
    return CalibrationRun(options, progress).Measure();
}

void
Calibrate(const std::string& path,
          const std::function<void(const std::string&, double)>& progress,
          const std::string& openssl,
          const std::string& extend,
          const Time& duration)
{
    // Opened before the measurement, so that a bad path is refused at once.
    const auto draft = path + ".part";
    std::ofstream file(draft, std::ios::binary);
    if (!file)
    {
        RefusePath(path);
    }
    CryptoCalibration::Options options;
    options.name = std::filesystem::path(path).stem().string();
    options.openssl = openssl;
    options.extend = extend;
    options.duration = duration;
    try
    {
        file << CryptoCalibration().Measure(options, progress);
    }
    catch (...)
    {
        std::remove(draft.c_str());
        throw;
    }
    file.close();
    if (!file || std::rename(draft.c_str(), path.c_str()) != 0)
    {
        std::remove(draft.c_str());
        RefusePath(path);
    }
}

const ComponentDefinition CALIBRATION(CALIBRATE, Calibrate);

} // namespace iotledger
} // namespace ns3
