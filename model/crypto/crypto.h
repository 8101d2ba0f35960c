/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CRYPTO_H
#define CRYPTO_H

#include "ns3/crypto-profile.h"
#include "ns3/crypto-values.h"
#include "ns3/object.h"
#include "ns3/rng-stream.h"
#include "ns3/shared-bytes.h"

#include <memory>
#include <optional>
#include <string>
#include <variant>

namespace ns3
{
namespace iotledger
{

class CryptoExecution;
class RandomBytes;

/// A result and the CPU time that computing it takes on the profile's machine. @ingroup iot-ledger
template <typename T>
struct Costed
{
    T value;
    Time cost;
};

/**
 * @ingroup iot-ledger
 * @brief The cryptography of one simulated node, with the CPU time that each operation takes.
 *
 * With the attribute Execution at "real", OpenSSL performs every operation. At "modelled", results
 * are placeholders of the same sizes, which still tell a right key from a wrong one. Both draw the
 * cost of an operation from the profile with the same random stream, so simulated times agree. In
 * real execution OpenSSL's random numbers come from a generator that this object's stream seeds, so
 * keys and signatures repeat with the seed.
 *
 * An operation that fails (wrong key, altered data) returns an empty optional and costs its time
 * too. Only RSA operations on bytes that are no RSA key, or on a key size that the profile lacks,
 * cost nothing. CBC does not authenticate: in real execution the padding reveals a wrong key 255
 * times in 256, in modelled execution a wrong key is always found.
 *
 * @code
 * auto crypto = CreateObject<Crypto>();
 * crypto->SetProfile(std::make_shared<CryptoProfile>(CryptoProfile::Load("raspberry-pi-4")));
 * const auto keys = crypto->GenerateRsaKey(2048);
 * host->Submit(keys.cost, [this, pair = keys.value] { Use(pair); }); // when the CPU has made them
 * @endcode
 */
class Crypto : public Object
{
  public:
    static TypeId GetTypeId();
    Crypto();
    ~Crypto() override;
    void SetProfile(std::shared_ptr<const CryptoProfile> profile);
    const CryptoProfile& GetProfile() const;

    static constexpr int64_t STREAMS = 2; //!< that AssignStreams takes

    /// Pins the random streams. @return how many were taken.
    int64_t AssignStreams(int64_t stream);

    /// @param bits modulus size, 512 to 4096 [bit]
    Costed<KeyPair> GenerateRsaKey(uint32_t bits);

    /// RSAES-OAEP with SHA-1 and MGF1 (RFC 8017, section 7.1). @return bits / 8 bytes, or empty if
    /// @p plaintext is too long for the key or @p publicKey is no RSA key.
    Costed<std::optional<SharedBytes>> RsaEncrypt(const SharedBytes& publicKey,
                                                  const SharedBytes& plaintext);
    Costed<std::optional<SharedBytes>> RsaDecrypt(const SharedBytes& privateKey,
                                                  const SharedBytes& ciphertext);

    /// @return 16 or 32 random bytes; costs nothing worth modelling.
    SharedBytes GenerateAesKey(AesMode mode);
    Costed<AesSealed> AesEncrypt(AesMode mode,
                                 const SharedBytes& key,
                                 const SharedBytes& plaintext);
    Costed<std::optional<SharedBytes>> AesDecrypt(AesMode mode,
                                                  const SharedBytes& key,
                                                  const AesSealed& sealed);

    Costed<SharedBytes> Sha256(const SharedBytes& data);

    Costed<KeyPair> GenerateEcdsaKey();
    /// ECDSA on P-256 with SHA-256 (FIPS 186-4); the hash of @p data is part of the cost.
    /// @return a DER Ecdsa-Sig-Value of 70 to 72 bytes
    Costed<SharedBytes> EcdsaSign(const SharedBytes& privateKey, const SharedBytes& data);
    Costed<bool> EcdsaVerify(const SharedBytes& publicKey,
                             const SharedBytes& data,
                             const SharedBytes& signature);

    /// @return whether @p certificate (DER) is signed by @p issuer (DER), both valid at @p epoch
    /// [s] (RFC 5280, section 6). Certificates have no placeholders: OpenSSL decides in both
    /// executions.
    Costed<bool> X509Verify(const SharedBytes& certificate,
                            const SharedBytes& issuer,
                            int64_t epoch);

    Costed<KeyPair> GenerateX25519Key();
    Costed<std::optional<SharedBytes>> X25519Derive(const SharedBytes& privateKey,
                                                    const SharedBytes& peerPublicKey);

    /// @return the CPU time of handing @p bytes to the socket, or of taking them from it.
    Time SocketWrite(uint64_t bytes);
    Time SocketRead(uint64_t bytes);

    // The functions below serve protocols that do their cryptography themselves, such as TLS.

    bool IsModelled() const;
    /// @return the source of random bytes for keys, nonces and the like.
    RandomBytes GetRandomBytes() const;
    /// Draws one number from the cost stream, as every operation does.
    /// @return the quantile of the operation's cost, in [0, 1)
    double DrawQuantile();

    /// Draws the cost of an ECDSA operation whose result the caller knows already.
    /// @return that cost, with that of hashing @p size bytes for it
    Time DrawSignatureCost(CryptoOperation operation, uint64_t size);

  private:
    /// Draws what a UniformRandomVariable of the same stream draws. Each node has two streams, so
    /// this one is no Object, and is seeded only when its first number is needed.
    class Stream
    {
      public:
        Stream();
        void Assign(int64_t stream); //!< -1: the next automatic one
        double Draw();               //!< @return a number in [0, 1)
        uint32_t DrawWord();

      private:
        struct Origin
        {
            uint32_t seed;
            uint64_t stream;
            uint64_t run;
        };

        std::variant<Origin, RngStream> m_state;
    };

    bool SetExecution(std::string execution);
    std::string GetExecution() const;
    /// Draws one number from the cost stream. @return the cost of @p operation at that quantile.
    Time DrawCost(CryptoOperation operation, uint64_t size = 0);
    /// @return @p value and the cost of the RSA operation; neither if the profile lacks @p bits.
    Costed<std::optional<SharedBytes>> WithRsaCost(CryptoOperation operation,
                                                   uint32_t bits,
                                                   std::optional<SharedBytes> value);

    std::shared_ptr<const CryptoProfile> m_profile;
    Stream m_costs;                               //!< draws the quantile of each cost
    mutable Stream m_bytes;                       //!< draws keys, IVs, nonces and the like
    std::unique_ptr<CryptoExecution> m_execution; //!< real or modelled
    bool m_modelled{true};
};

} // namespace iotledger
} // namespace ns3

#endif /* CRYPTO_H */
