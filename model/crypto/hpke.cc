/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "hpke.h"

#include "fingerprint.h"
#include "key-placeholder.h"
#include "openssl-keys.h"
#include "openssl-operations.h"
#include "random-bytes.h"

#include "ns3/abort.h"
#include "ns3/byte-io.h"

#include <openssl/core_names.h>
#include <openssl/params.h>
#include <string_view>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint16_t DHKEM_P256 = 0x0010;  //!< RFC 9180, table 2
constexpr uint16_t HKDF_SHA256 = 0x0001; //!< table 3
constexpr std::size_t HASH_SIZE = 32;    //!< [B]
constexpr std::size_t POINT_SIZE = 65;   //!< [B] an uncompressed public key
constexpr std::size_t NONCE_SIZE = 12;   //!< [B]
constexpr std::size_t TAG_SIZE = 16;     //!< [B]
constexpr uint32_t HMACS = 7;            //!< that Schedule makes
constexpr uint64_t HMAC_INPUT = 96;      //!< [B] typical of each of the two hashes of an HMAC

/// The key and the nonce that a message is encrypted with.
struct MessageKey
{
    SharedBytes key;
    SharedBytes nonce;
};

/// @return the number of @p mode in table 5.
uint16_t
GetAead(AesMode mode)
{
    NS_ABORT_MSG_IF(mode != AesMode::AES_128_GCM && mode != AesMode::AES_256_GCM,
                    "HPKE takes AES-GCM, not " << GetAesSizes(mode).name);
    return mode == AesMode::AES_128_GCM ? 1 : 2;
}

SharedBytes
Hmac(const SharedBytes& key, const SharedBytes& data)
{
    // RFC 5869, section 2.2: without a salt, the key is a string of zeros.
    const ContiguousBytes keyBytes(key.IsEmpty() ? SharedBytes::Zeros(HASH_SIZE) : key);
    const ContiguousBytes dataBytes(data);
    Bytes mac(HASH_SIZE);
    std::size_t size = 0;
    const auto done = EVP_Q_mac(GetOpensslLibrary(),
                                "HMAC",
                                nullptr,
                                "SHA2-256",
                                nullptr,
                                keyBytes.GetData(),
                                keyBytes.GetSize(),
                                dataBytes.GetData(),
                                dataBytes.GetSize(),
                                mac.data(),
                                mac.size(),
                                &size);
    NS_ABORT_MSG_IF(done == nullptr || size != HASH_SIZE, "OpenSSL has no HMAC with SHA-256");
    return SharedBytes(std::move(mac));
}

/// HKDF with the labels of RFC 9180, section 4, for one part of the protocol.
class LabeledHkdf
{
  public:
    explicit LabeledHkdf(SharedBytes suite)
        : m_suite(std::move(suite))
    {
    }

    SharedBytes Extract(const SharedBytes& salt,
                        std::string_view label,
                        const SharedBytes& material) const
    {
        return Hmac(
            salt,
            ByteWriter().Bytes("HPKE-v1").Bytes(m_suite).Bytes(label).Bytes(material).Take());
    }

    /// @param size [B] at most that of a hash
    SharedBytes Expand(const SharedBytes& key,
                       std::string_view label,
                       const SharedBytes& info,
                       std::size_t size) const
    {
        ByteWriter data;
        data.U16(static_cast<uint16_t>(size)).Bytes("HPKE-v1").Bytes(m_suite).Bytes(label);
        return Hmac(key, data.Bytes(info).U8(1).Take()).Slice(0, size);
    }

  private:
    SharedBytes m_suite;
};

/// @param secret the outcome of ECDH @param ephemeral, @param receiver: the two public keys
MessageKey
Schedule(AesMode mode,
         const SharedBytes& secret,
         const SharedBytes& ephemeral,
         const SharedBytes& receiver,
         const SharedBytes& info)
{
    const SharedBytes none;
    const LabeledHkdf kem(ByteWriter().Bytes("KEM").U16(DHKEM_P256).Take()); // section 4.1
    const auto shared = kem.Expand(kem.Extract(none, "eae_prk", secret),
                                   "shared_secret",
                                   ByteWriter().Bytes(ephemeral).Bytes(receiver).Take(),
                                   HASH_SIZE);

    const LabeledHkdf hpke( // section 5.1
        ByteWriter().Bytes("HPKE").U16(DHKEM_P256).U16(HKDF_SHA256).U16(GetAead(mode)).Take());
    const auto context = ByteWriter()
                             .U8(0) // mode Base
                             .Bytes(hpke.Extract(none, "psk_id_hash", none))
                             .Bytes(hpke.Extract(none, "info_hash", info))
                             .Take();
    const auto key = hpke.Extract(shared, "secret", none);
    return {hpke.Expand(key, "key", context, GetAesSizes(mode).key),
            hpke.Expand(key, "base_nonce", context, NONCE_SIZE)};
}

SharedBytes
GetPoint(const EVP_PKEY* key)
{
    Bytes point(POINT_SIZE);
    std::size_t size = 0;
    const auto done = EVP_PKEY_get_octet_string_param(key,
                                                      OSSL_PKEY_PARAM_PUB_KEY,
                                                      point.data(),
                                                      point.size(),
                                                      &size) > 0;
    NS_ABORT_MSG_IF(!done || size != POINT_SIZE, "a P-256 key has an uncompressed point");
    return SharedBytes(std::move(point));
}

/// @return the public key at @p point; null if it is none on the curve.
PkeyHandle
MakePublicKey(const SharedBytes& point)
{
    auto bytes = point.ToVector();
    char curve[] = "P-256";
    const OSSL_PARAM parameters[] = {
        OSSL_PARAM_construct_utf8_string(OSSL_PKEY_PARAM_GROUP_NAME, curve, 0),
        OSSL_PARAM_construct_octet_string(OSSL_PKEY_PARAM_PUB_KEY, bytes.data(), bytes.size()),
        OSSL_PARAM_construct_end()};
    const PkeyContext context(EVP_PKEY_CTX_new_from_name(GetOpensslLibrary(), EC_KEY, nullptr));
    EVP_PKEY* key = nullptr;
    if (bytes.size() != POINT_SIZE || EVP_PKEY_fromdata_init(context.get()) <= 0 ||
        EVP_PKEY_fromdata(context.get(),
                          &key,
                          EVP_PKEY_PUBLIC_KEY,
                          const_cast<OSSL_PARAM*>(parameters)) <= 0)
    {
        return nullptr;
    }
    return PkeyHandle(key);
}

std::optional<HpkeSealed>
SealReally(RandomBytes random,
           AesMode mode,
           const SharedBytes& publicKey,
           const SharedBytes& info,
           const SharedBytes& associated,
           const SharedBytes& plaintext)
{
    const ErrorScope errors;
    const RandomScope scope(random);
    const auto receiver = DecodePublicKey(publicKey, EC_KEY);
    const auto ephemeral = GenerateKey(EC_KEY);
    const auto secret = receiver ? DeriveSecret(ephemeral.get(), receiver.get()) : std::nullopt;
    if (!secret)
    {
        return std::nullopt;
    }
    const auto encapsulated = GetPoint(ephemeral.get());
    const auto key = Schedule(mode, *secret, encapsulated, GetPoint(receiver.get()), info);
    const auto sealed = AesSeal(mode, key.key, key.nonce, plaintext, associated);
    return HpkeSealed{encapsulated, sealed->ciphertext, sealed->tag};
}

std::optional<SharedBytes>
OpenReally(AesMode mode,
           const SharedBytes& privateKey,
           const SharedBytes& info,
           const SharedBytes& associated,
           const HpkeSealed& sealed)
{
    const ErrorScope errors;
    const auto receiver = DecodePrivateKey(privateKey, EC_KEY);
    const auto ephemeral = MakePublicKey(sealed.encapsulated);
    const auto secret =
        receiver && ephemeral ? DeriveSecret(receiver.get(), ephemeral.get()) : std::nullopt;
    if (!secret)
    {
        return std::nullopt;
    }
    const auto key = Schedule(mode, *secret, sealed.encapsulated, GetPoint(receiver.get()), info);
    return AesOpen(mode, key.key, {key.nonce, sealed.tag, sealed.ciphertext}, associated);
}

/// @return the tag of a modelled message.
SharedBytes
GetCheck(AesMode mode,
         const KeyIdentity& receiver,
         const SharedBytes& info,
         const SharedBytes& associated,
         const HpkeSealed& sealed)
{
    return SharedBytes(Fingerprint()
                           .Add(GetAead(mode))
                           .Add(receiver.id)
                           .Add(sealed.encapsulated)
                           .Add(info)
                           .Add(associated)
                           .Add(sealed.ciphertext)
                           .Take(TAG_SIZE));
}

std::optional<HpkeSealed>
SealModelled(RandomBytes random,
             AesMode mode,
             const SharedBytes& publicKey,
             const SharedBytes& info,
             const SharedBytes& associated,
             const SharedBytes& plaintext)
{
    const auto receiver = ReadEcdsaPublicKey(publicKey);
    if (!receiver)
    {
        return std::nullopt;
    }
    auto point = random.Take(POINT_SIZE);
    point.front() = 4; // uncompressed: SEC 1, section 2.3.3
    HpkeSealed sealed{SharedBytes(std::move(point)), plaintext, {}};
    sealed.tag = GetCheck(mode, *receiver, info, associated, sealed);
    return sealed;
}

std::optional<SharedBytes>
OpenModelled(AesMode mode,
             const SharedBytes& privateKey,
             const SharedBytes& info,
             const SharedBytes& associated,
             const HpkeSealed& sealed)
{
    const auto receiver = ReadEcdsaPrivateKey(privateKey);
    const auto isRight =
        receiver && sealed.tag == GetCheck(mode, *receiver, info, associated, sealed);
    return isRight ? std::optional(sealed.ciphertext) : std::nullopt;
}

/// @return the cost of ECDH, key schedule and @p cipher over @p bytes; of a new key pair, too, if
/// @p isSealing.
Time
DrawHpkeCost(Crypto& crypto, CryptoOperation cipher, uint64_t bytes, bool isSealing)
{
    const auto quantile = crypto.DrawQuantile();
    const auto& profile = crypto.GetProfile();
    return (isSealing ? profile.GetCost(CryptoOperation::ECDSA_P256_KEYGEN, 0, quantile) : Time()) +
           profile.GetCost(CryptoOperation::ECDH_P256_DERIVE, 0, quantile) +
           2 * HMACS * profile.GetCost(CryptoOperation::SHA_256, HMAC_INPUT, quantile) +
           profile.GetCost(cipher, bytes, quantile);
}

} // namespace

Costed<std::optional<HpkeSealed>>
HpkeSeal(Crypto& crypto,
         AesMode mode,
         const SharedBytes& publicKey,
         const SharedBytes& info,
         const SharedBytes& associated,
         const SharedBytes& plaintext)
{
    const auto cipher = GetAead(mode) == 1 ? CryptoOperation::AES_128_GCM_ENCRYPT
                                           : CryptoOperation::AES_256_GCM_ENCRYPT;
    const auto seal = crypto.IsModelled() ? SealModelled : SealReally;
    return {seal(crypto.GetRandomBytes(), mode, publicKey, info, associated, plaintext),
            DrawHpkeCost(crypto, cipher, plaintext.GetSize(), true)};
}

Costed<std::optional<SharedBytes>>
HpkeOpen(Crypto& crypto,
         AesMode mode,
         const SharedBytes& privateKey,
         const SharedBytes& info,
         const SharedBytes& associated,
         const HpkeSealed& sealed)
{
    const auto cipher = GetAead(mode) == 1 ? CryptoOperation::AES_128_GCM_DECRYPT
                                           : CryptoOperation::AES_256_GCM_DECRYPT;
    const auto open = crypto.IsModelled() ? OpenModelled : OpenReally;
    return {open(mode, privateKey, info, associated, sealed),
            DrawHpkeCost(crypto, cipher, sealed.ciphertext.GetSize(), false)};
}

} // namespace iotledger
} // namespace ns3
