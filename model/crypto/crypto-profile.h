/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CRYPTO_PROFILE_H
#define CRYPTO_PROFILE_H

#include "ns3/nstime.h"

#include <array>
#include <bitset>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ProfileFile;
struct ProfileValue;

/// An operation whose CPU time a CryptoProfile knows. @ingroup iot-ledger
enum class CryptoOperation
{
    RSA_KEYGEN,
    RSA_OAEP_ENCRYPT,
    RSA_OAEP_DECRYPT,
    AES_128_GCM_ENCRYPT,
    AES_128_GCM_DECRYPT,
    AES_256_GCM_ENCRYPT,
    AES_256_GCM_DECRYPT,
    AES_128_CBC_ENCRYPT,
    AES_128_CBC_DECRYPT,
    AES_256_CBC_ENCRYPT,
    AES_256_CBC_DECRYPT,
    SHA_256,
    ECDSA_P256_KEYGEN,
    ECDSA_P256_SIGN,
    ECDSA_P256_VERIFY,
    X509_VERIFY,
    X25519_KEYGEN,
    X25519_DERIVE,
    ECDH_P256_DERIVE,
    SOCKET_WRITE, //!< handing a message to the operating system's TCP
    SOCKET_READ,  //!< taking a message from the operating system's TCP
    // A profile may lack those from here on: see CryptoProfile::Has.
    ML_KEM_512_KEYGEN,
    ML_KEM_512_ENCAPS,
    ML_KEM_512_DECAPS,
    ML_KEM_768_KEYGEN,
    ML_KEM_768_ENCAPS,
    ML_KEM_768_DECAPS,
    ML_KEM_1024_KEYGEN,
    ML_KEM_1024_ENCAPS,
    ML_KEM_1024_DECAPS,
    ML_DSA_44_SIGN,
    ML_DSA_44_VERIFY,
    ML_DSA_65_SIGN,
    ML_DSA_65_VERIFY,
    ML_DSA_87_SIGN,
    ML_DSA_87_VERIFY,
    EC_P256_MULTIPLY, //!< of any point of the curve by a scalar
    EC_P256_ADD,      //!< of two points
    MODEXP,           //!< with an exponent as long as the modulus
    HMAC_SHA_256,
    SHA_1,
    SHA_512,
    ED25519_KEYGEN,
    ED25519_SIGN,
    ED25519_VERIFY,
    // The remainder of a TLS handshake: what it takes beyond the operations above. See TlsCosts.
    TLS_SERVER_FULL,
    TLS_SERVER_RESUMED,
    TLS_CLIENT_FULL,
    TLS_CLIENT_RESUMED,
    TLS_TICKET_CERTIFICATE, //!< of a server, for each ticket that holds a client's certificate
};

/// Where the cost of an operation comes from. @ingroup iot-ledger
enum class CostOrigin
{
    MEASURED,  //!< on the profile's machine
    PUBLISHED, //!< by the source that a shipped profile names
    ESTIMATED, //!< scaled or derived from another figure
    GIVEN,     //!< by the user, in place of a profile
    USER,      //!< written by the user into a profile
};

/// @return the name of @p operation in profile files, such as rsa-keygen. @ingroup iot-ledger
std::string_view GetCryptoOperationName(CryptoOperation operation);

/// What the cost of an operation depends on. Internal.
enum class CostKind
{
    BY_KEY_SIZE,
    BY_BYTES,
    FIXED,
};

/// An operation with its name in profile files and what its cost depends on. Internal.
struct CryptoOperationEntry
{
    CryptoOperation operation;
    std::string_view name;
    CostKind kind;
};

/// All operations, in the order of the enumeration. Internal.
inline constexpr std::array<CryptoOperationEntry, 50> CRYPTO_OPERATIONS{{
    {CryptoOperation::RSA_KEYGEN, "rsa-keygen", CostKind::BY_KEY_SIZE},
    {CryptoOperation::RSA_OAEP_ENCRYPT, "rsa-oaep-encrypt", CostKind::BY_KEY_SIZE},
    {CryptoOperation::RSA_OAEP_DECRYPT, "rsa-oaep-decrypt", CostKind::BY_KEY_SIZE},
    {CryptoOperation::AES_128_GCM_ENCRYPT, "aes-128-gcm-encrypt", CostKind::BY_BYTES},
    {CryptoOperation::AES_128_GCM_DECRYPT, "aes-128-gcm-decrypt", CostKind::BY_BYTES},
    {CryptoOperation::AES_256_GCM_ENCRYPT, "aes-256-gcm-encrypt", CostKind::BY_BYTES},
    {CryptoOperation::AES_256_GCM_DECRYPT, "aes-256-gcm-decrypt", CostKind::BY_BYTES},
    {CryptoOperation::AES_128_CBC_ENCRYPT, "aes-128-cbc-encrypt", CostKind::BY_BYTES},
    {CryptoOperation::AES_128_CBC_DECRYPT, "aes-128-cbc-decrypt", CostKind::BY_BYTES},
    {CryptoOperation::AES_256_CBC_ENCRYPT, "aes-256-cbc-encrypt", CostKind::BY_BYTES},
    {CryptoOperation::AES_256_CBC_DECRYPT, "aes-256-cbc-decrypt", CostKind::BY_BYTES},
    {CryptoOperation::SHA_256, "sha-256", CostKind::BY_BYTES},
    {CryptoOperation::ECDSA_P256_KEYGEN, "ecdsa-p256-keygen", CostKind::FIXED},
    {CryptoOperation::ECDSA_P256_SIGN, "ecdsa-p256-sign", CostKind::FIXED},
    {CryptoOperation::ECDSA_P256_VERIFY, "ecdsa-p256-verify", CostKind::FIXED},
    {CryptoOperation::X509_VERIFY, "x509-verify", CostKind::FIXED},
    {CryptoOperation::X25519_KEYGEN, "x25519-keygen", CostKind::FIXED},
    {CryptoOperation::X25519_DERIVE, "x25519-derive", CostKind::FIXED},
    {CryptoOperation::ECDH_P256_DERIVE, "ecdh-p256-derive", CostKind::FIXED},
    {CryptoOperation::SOCKET_WRITE, "socket-write", CostKind::BY_BYTES},
    {CryptoOperation::SOCKET_READ, "socket-read", CostKind::BY_BYTES},
    {CryptoOperation::ML_KEM_512_KEYGEN, "ml-kem-512-keygen", CostKind::FIXED},
    {CryptoOperation::ML_KEM_512_ENCAPS, "ml-kem-512-encaps", CostKind::FIXED},
    {CryptoOperation::ML_KEM_512_DECAPS, "ml-kem-512-decaps", CostKind::FIXED},
    {CryptoOperation::ML_KEM_768_KEYGEN, "ml-kem-768-keygen", CostKind::FIXED},
    {CryptoOperation::ML_KEM_768_ENCAPS, "ml-kem-768-encaps", CostKind::FIXED},
    {CryptoOperation::ML_KEM_768_DECAPS, "ml-kem-768-decaps", CostKind::FIXED},
    {CryptoOperation::ML_KEM_1024_KEYGEN, "ml-kem-1024-keygen", CostKind::FIXED},
    {CryptoOperation::ML_KEM_1024_ENCAPS, "ml-kem-1024-encaps", CostKind::FIXED},
    {CryptoOperation::ML_KEM_1024_DECAPS, "ml-kem-1024-decaps", CostKind::FIXED},
    {CryptoOperation::ML_DSA_44_SIGN, "ml-dsa-44-sign", CostKind::FIXED},
    {CryptoOperation::ML_DSA_44_VERIFY, "ml-dsa-44-verify", CostKind::FIXED},
    {CryptoOperation::ML_DSA_65_SIGN, "ml-dsa-65-sign", CostKind::FIXED},
    {CryptoOperation::ML_DSA_65_VERIFY, "ml-dsa-65-verify", CostKind::FIXED},
    {CryptoOperation::ML_DSA_87_SIGN, "ml-dsa-87-sign", CostKind::FIXED},
    {CryptoOperation::ML_DSA_87_VERIFY, "ml-dsa-87-verify", CostKind::FIXED},
    {CryptoOperation::EC_P256_MULTIPLY, "ec-p256-multiply", CostKind::FIXED},
    {CryptoOperation::EC_P256_ADD, "ec-p256-add", CostKind::FIXED},
    {CryptoOperation::MODEXP, "modexp", CostKind::BY_KEY_SIZE},
    {CryptoOperation::HMAC_SHA_256, "hmac-sha-256", CostKind::BY_BYTES},
    {CryptoOperation::SHA_1, "sha-1", CostKind::BY_BYTES},
    {CryptoOperation::SHA_512, "sha-512", CostKind::BY_BYTES},
    {CryptoOperation::ED25519_KEYGEN, "ed25519-keygen", CostKind::FIXED},
    {CryptoOperation::ED25519_SIGN, "ed25519-sign", CostKind::FIXED},
    {CryptoOperation::ED25519_VERIFY, "ed25519-verify", CostKind::FIXED},
    {CryptoOperation::TLS_SERVER_FULL, "tls-server-full", CostKind::FIXED},
    {CryptoOperation::TLS_SERVER_RESUMED, "tls-server-resumed", CostKind::FIXED},
    {CryptoOperation::TLS_CLIENT_FULL, "tls-client-full", CostKind::FIXED},
    {CryptoOperation::TLS_CLIENT_RESUMED, "tls-client-resumed", CostKind::FIXED},
    {CryptoOperation::TLS_TICKET_CERTIFICATE, "tls-ticket-certificate", CostKind::FIXED},
}};

/// @return whether @p operation is one of ML-KEM or ML-DSA. Internal.
constexpr bool
IsPostQuantum(CryptoOperation operation)
{
    return operation >= CryptoOperation::ML_KEM_512_KEYGEN &&
           operation <= CryptoOperation::ML_DSA_87_VERIFY;
}

/// @return whether @p operation is a part of the remainder of a TLS handshake. Internal.
constexpr bool
IsTlsRemainder(CryptoOperation operation)
{
    return operation >= CryptoOperation::TLS_SERVER_FULL &&
           operation <= CryptoOperation::TLS_TICKET_CERTIFICATE;
}

/// @return whether a profile may lack @p operation. Internal.
constexpr bool
IsOptional(CryptoOperation operation)
{
    return operation >= CryptoOperation::ML_KEM_512_KEYGEN;
}

/// The operations whose costs were taken from a CryptoProfile. @ingroup iot-ledger
class ChargedOperations
{
  public:
    /// An operation, and its key size [bit] if its cost depends on that; otherwise 0.
    using Entry = std::pair<CryptoOperation, uint32_t>;

    void Add(CryptoOperation operation, uint32_t bits = 0);
    std::set<Entry> GetAll() const;

  private:
    std::bitset<CRYPTO_OPERATIONS.size()> m_withoutKeySize; //!< by CryptoOperation
    std::set<Entry> m_withKeySize;
};

/**
 * @ingroup iot-ledger
 * @brief What each operation costs on one kind of machine, as a distribution.
 *
 *     const auto profile = CryptoProfile::Load("raspberry-pi-4");
 *     const Time median = profile.GetCost(CryptoOperation::RSA_OAEP_DECRYPT, 2048, 0.5);
 *     std::cout << profile.GetDescription() << " decrypts in " << median.As(Time::MS) << "\n";
 *
 * A profile is read from a YAML file. The file names the machine, the library and version, the date
 * and, for every figure not measured there, its public source. The cost of an operation is either
 * fixed, for each key size, or grows with the bytes by an intercept and a slope. Quantiles of a
 * factor around that cost give the distribution.
 *
 *     name: NAME                 what scenarios call it
 *     description: TEXT          the machine
 *     library: TEXT              library and version
 *     date: YYYY-MM-DD
 *     microcontroller: true      optional: see IsMicrocontroller
 *     quantiles: [q, ...]        in (0, 1), ascending: where the factors below are taken
 *     operations:
 *       rsa-keygen:              likewise rsa-oaep-encrypt, rsa-oaep-decrypt, modexp
 *         2048: ROW              by modulus size [bit], at least two sizes
 *       sha-256: ROW             every operation has its row
 *       ml-kem-768-keygen: ROW   but those from ML-KEM on may be missing
 *
 * A ROW has `cost`, a time with a unit (ns, us, ms, s), or for operations by bytes `intercept` and
 * `perByte`; `factors`, one per quantile, ascending, which multiply that cost; and where it comes
 * from: `samples` if it was measured on this machine, `source` if it was not, with
 * `estimated: true` if the figure is scaled or derived rather than published, or
 * `estimated: intercept` if that is so of the intercept only. A row's `library` overrides the
 * profile's. Only the rows of shipped profiles count as published.
 *
 * `operations: NAME` takes the quantiles and operations of the shipped profile of that name, as
 * estimates, and whether it is a microcontroller. `extends: NAME` takes all that the file does not have from that shipped profile.
 *
 * A profile whose `library` begins with OpenSSL, and that lacks the remainder of a TLS handshake,
 * gets an estimate: a measured multiple of its own operations.
 */
class CryptoProfile
{
  public:
    /**
     * Reads a profile.
     * @param nameOrPath a shipped profile's name (x86-server, raspberry-pi-4, esp32) or a file.
     *
     * A name has no slash and does not end in .yaml. It is looked for in the folder of shipped
     * profiles, or in the folder that the environment variable IOT_LEDGER_PROFILES names.
     * @throws std::invalid_argument with one line: file, line, key, what was expected.
     */
    static CryptoProfile Load(const std::string& nameOrPath);

    /// @return a copy that adds each operation of GetCost to @p charged. It shares the costs.
    CryptoProfile Recording(std::shared_ptr<ChargedOperations> charged) const;

    /**
     * @param given the times that a user gives, by name: see FindGivenCost. Those that name no
     * operation of a profile are left out
     * @return a copy in which they replace the profile's. They have no spread, their origin is
     * GIVEN, and they are not recorded. A given ecdsa-p256-verify also replaces the verification
     * that the profile's x509-verify includes. The remainder of a TLS handshake changes only by
     * its own names, such as tls-client-full.
     */
    CryptoProfile WithGivenCosts(const std::map<std::string, Time>& given) const;

    /// @return a copy in which each cost, also a given one, is @p factor times as long.
    CryptoProfile Scaled(double factor) const;

    bool IsMicrocontroller() const; //!< @return whether the machine is too small for Linux

    const std::string& GetName() const;
    const std::string& GetDescription() const; //!< the machine
    const std::string& GetLibrary() const;     //!< library and version that was measured
    const std::string& GetDate() const;        //!< of the measurement or compilation, ISO 8601

    /// @return the library whose cost of @p operation the profile has: that of the operation's row
    /// (the first, if there are several key sizes), or else that of the profile.
    const std::string& GetLibrary(CryptoOperation operation) const;

    /**
     * @param operation what is done
     * @param size key size [bit] of RSA operations, data size [B] if the cost grows with it, else 0
     * @param quantile where in the distribution, in [0, 1): 0.5 is the median
     * @return the time on one core of this machine
     *
     * The cost is linear between the quantiles of the file and constant beyond them. Between the
     * key sizes of the file, its logarithm is linear in the logarithm of the size. A size outside
     * GetKeySizes aborts the program, as does an operation for which Has is false.
     */
    Time GetCost(CryptoOperation operation, uint64_t size, double quantile) const;

    /// @return GetCost of a @p part of the remainder of a TLS handshake; zero if the profile lacks
    /// it. The part is recorded in both cases.
    Time GetTlsRemainder(CryptoOperation part, double quantile) const;

    /// @return whether the profile knows the cost of @p operation.
    bool Has(CryptoOperation operation) const;

    /// @return whether the profile knows the RSA costs of keys of @p bits.
    bool HasRsa(uint32_t bits) const;

    /// @return the smallest and the largest key size [bit] of an operation that the profile has.
    /// Both are 0 if its cost depends on no key size.
    std::pair<uint32_t, uint32_t> GetKeySizes(CryptoOperation operation) const;

    /// @return where a cost of GetCost comes from. One between two key sizes is estimated.
    CostOrigin GetOrigin(CryptoOperation operation, uint64_t size) const;

    /// @return hexadecimal SHA-256 of the file, for the manifest.
    const std::string& GetDigest() const;

  private:
    /// The cost of an operation, for RSA at one key size.
    struct Row
    {
        uint32_t bits;               //!< key size [bit], else 0
        double fixed;                //!< [ns] at factor 1
        double perByte;              //!< [ns/B] at factor 1
        std::vector<double> factors; //!< of fixed + perByte * bytes, one at each of m_levels
        CostOrigin origin;
        std::string library;
    };

    /// By CryptoOperation, then by key size.
    using Rows = std::array<std::vector<Row>, CRYPTO_OPERATIONS.size()>;

    /// By operation and by size, as GetCost takes it. An entry without a size covers the others.
    using GivenTimes = std::map<std::pair<CryptoOperation, std::optional<uint64_t>>, Time>;

    explicit CryptoProfile(const ProfileFile& file);
    void ReadRsa(const ProfileValue& sizes, std::vector<Row>& rows);
    Row ReadRow(const ProfileValue& value, CostKind kind) const;

    /// Adds the parts of the remainder of a TLS handshake that @p rows lack.
    static void EstimateTlsRemainder(Rows& rows);

    /// @return the time that the user gives for an operation, if there is one.
    std::optional<Time> FindGiven(CryptoOperation operation, uint64_t size) const;

    /// @return the factor of @p row at @p quantile.
    double GetFactor(const Row& row, double quantile) const;

    /// @return the cost [ns] of an RSA operation.
    double GetRsaCost(const std::vector<Row>& rows, uint32_t bits, double quantile) const;

    std::string m_name;
    std::string m_description;
    std::string m_library;
    std::string m_date;
    std::string m_digest;
    bool m_isMicrocontroller{false};
    double m_factor{1}; //!< of Scaled
    std::vector<double> m_levels;         //!< quantiles at which the factors are given, ascending
    std::shared_ptr<const Rows> m_rows;
    std::shared_ptr<const GivenTimes> m_given;    //!< null: there are none
    std::shared_ptr<ChargedOperations> m_charged; //!< null: nothing is recorded
    uint32_t m_minRsaBits{0};             //!< smallest key size with all RSA costs
    uint32_t m_maxRsaBits{0};             //!< largest key size with all RSA costs
};

} // namespace iotledger
} // namespace ns3

#endif /* CRYPTO_PROFILE_H */
