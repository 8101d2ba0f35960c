/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "server-operations.h"

#include "system-calls.h"

#include <array>
#include <map>
#include <memory>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/rsa.h>
#include <vector>

namespace authenticationload
{

namespace
{

using Operation = std::function<void()>;
using Bytes = std::vector<uint8_t>;
using Key = std::shared_ptr<EVP_PKEY>;
using KeyContext = std::unique_ptr<EVP_PKEY_CTX, decltype(&EVP_PKEY_CTX_free)>;
using DigestContext = std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)>;

constexpr std::array<uint8_t, 64> DATA{1};
constexpr std::size_t DIGEST_SIZE = 32;  //!< [B] of SHA-256, and so of what is signed
constexpr std::size_t OUTPUT_SIZE = 256; //!< [B] that suffice for each result

Key
Generate(const std::string& type)
{
    EVP_PKEY* key = type == "P-256" ? EVP_EC_gen("P-256")
                    : type == "RSA" ? EVP_RSA_gen(2048)
                                    : EVP_PKEY_Q_keygen(nullptr, nullptr, type.c_str());
    CheckOpenssl(key != nullptr, "key generation");
    return {key, EVP_PKEY_free};
}

Bytes
EncodePublicKey(const Key& key)
{
    Bytes bytes(OUTPUT_SIZE);
    std::size_t size = 0;
    CheckOpenssl(EVP_PKEY_get_octet_string_param(key.get(),
                                                 OSSL_PKEY_PARAM_ENCODED_PUBLIC_KEY,
                                                 bytes.data(),
                                                 bytes.size(),
                                                 &size),
                 "encoding a key");
    bytes.resize(size);
    return bytes;
}

KeyContext
Begin(const Key& key, int (*initialize)(EVP_PKEY_CTX*))
{
    KeyContext context(EVP_PKEY_CTX_new(key.get(), nullptr), EVP_PKEY_CTX_free);
    CheckOpenssl(initialize(context.get()), "making a context");
    return context;
}

Operation
PrepareKeygen(const std::string& type)
{
    return [type] { EncodePublicKey(Generate(type)); };
}

Operation
PrepareDerive(const std::string& type)
{
    return [own = Generate(type), share = EncodePublicKey(Generate(type))] {
        const Key peer(EVP_PKEY_new(), EVP_PKEY_free);
        CheckOpenssl(EVP_PKEY_copy_parameters(peer.get(), own.get()), "copying a curve");
        CheckOpenssl(EVP_PKEY_set1_encoded_public_key(peer.get(), share.data(), share.size()),
                     "decoding a key");
        const auto context = Begin(own, EVP_PKEY_derive_init);
        CheckOpenssl(EVP_PKEY_derive_set_peer(context.get(), peer.get()), "checking a key");
        std::array<uint8_t, DIGEST_SIZE> secret{};
        std::size_t size = secret.size();
        CheckOpenssl(EVP_PKEY_derive(context.get(), secret.data(), &size), "derivation");
    };
}

Bytes
Sign(const Key& key)
{
    const DigestContext context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    CheckOpenssl(EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, key.get()),
                 "signing");
    Bytes signature(OUTPUT_SIZE);
    std::size_t size = signature.size();
    CheckOpenssl(EVP_DigestSign(context.get(), signature.data(), &size, DATA.data(), DIGEST_SIZE),
                 "signing");
    signature.resize(size);
    return signature;
}

Operation
PrepareSign(const std::string& type)
{
    return [key = Generate(type)] { Sign(key); };
}

Operation
PrepareVerify(const std::string& type)
{
    const Key key = Generate(type);
    return [key, signature = Sign(key)] {
        const DigestContext context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
        CheckOpenssl(EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr, key.get()),
                     "verification");
        CheckOpenssl(EVP_DigestVerify(context.get(),
                                      signature.data(),
                                      signature.size(),
                                      DATA.data(),
                                      DIGEST_SIZE),
                     "verification");
    };
}

/// @param transform encrypts or decrypts, as @p initialize has announced
Bytes
ApplyOaep(const Key& key,
          int (*initialize)(EVP_PKEY_CTX*),
          decltype(&EVP_PKEY_encrypt) transform,
          const Bytes& input)
{
    const auto context = Begin(key, initialize);
    CheckOpenssl(EVP_PKEY_CTX_set_rsa_padding(context.get(), RSA_PKCS1_OAEP_PADDING), "OAEP");
    Bytes output(OUTPUT_SIZE);
    std::size_t size = output.size();
    CheckOpenssl(transform(context.get(), output.data(), &size, input.data(), input.size()), "RSA");
    return output;
}

Operation
PrepareDecrypt(const std::string& type)
{
    const Key key = Generate(type);
    const Bytes sealed = ApplyOaep(key, EVP_PKEY_encrypt_init, EVP_PKEY_encrypt, Bytes(16, 1));
    return [key, sealed] { ApplyOaep(key, EVP_PKEY_decrypt_init, EVP_PKEY_decrypt, sealed); };
}

Operation
PrepareMultiply(const std::string& type)
{
    const std::shared_ptr<EC_GROUP> curve(
        EC_GROUP_new_by_curve_name(EC_curve_nist2nid(type.c_str())),
        EC_GROUP_free);
    const std::shared_ptr<BN_CTX> numbers(BN_CTX_new(), BN_CTX_free);
    const std::shared_ptr<EC_POINT> point(EC_POINT_new(curve.get()), EC_POINT_free);
    const std::shared_ptr<BIGNUM> scalar(BN_new(), BN_free);
    CheckOpenssl(BN_rand_range(scalar.get(), EC_GROUP_get0_order(curve.get())), "drawing a scalar");
    return [=, share = EncodePublicKey(Generate(type))]() {
        auto* const group = curve.get();
        CheckOpenssl(
            EC_POINT_oct2point(group, point.get(), share.data(), share.size(), numbers.get()),
            "decoding a point");
        CheckOpenssl(
            EC_POINT_mul(group, point.get(), nullptr, point.get(), scalar.get(), numbers.get()),
            "multiplication");
        std::array<uint8_t, OUTPUT_SIZE> product{};
        const auto size = EC_POINT_point2oct(group,
                                             point.get(),
                                             POINT_CONVERSION_UNCOMPRESSED,
                                             product.data(),
                                             product.size(),
                                             numbers.get());
        CheckOpenssl(size > 0, "encoding a point");
    };
}

Operation
PrepareHash(const std::string& type)
{
    const std::shared_ptr<EVP_MD> hash(EVP_MD_fetch(nullptr, type.c_str(), nullptr), EVP_MD_free);
    return [hash] {
        std::array<uint8_t, EVP_MAX_MD_SIZE> digest{};
        CheckOpenssl(
            EVP_Digest(DATA.data(), DATA.size(), digest.data(), nullptr, hash.get(), nullptr),
            "hashing");
    };
}

Operation
PrepareHmac(const std::string& type)
{
    const std::shared_ptr<EVP_MAC> hmac(EVP_MAC_fetch(nullptr, "HMAC", nullptr), EVP_MAC_free);
    const std::shared_ptr<EVP_MAC_CTX> context(EVP_MAC_CTX_new(hmac.get()), EVP_MAC_CTX_free);
    std::string hash = type;
    const std::array parameters{
        OSSL_PARAM_construct_utf8_string(OSSL_MAC_PARAM_DIGEST, hash.data(), 0),
        OSSL_PARAM_construct_end()};
    CheckOpenssl(EVP_MAC_CTX_set_params(context.get(), parameters.data()), "HMAC");
    return [context] {
        std::array<uint8_t, EVP_MAX_MD_SIZE> code{};
        std::size_t size = 0;
        CheckOpenssl(EVP_MAC_init(context.get(), DATA.data(), DIGEST_SIZE, nullptr), "HMAC");
        CheckOpenssl(EVP_MAC_update(context.get(), DATA.data(), DATA.size()), "HMAC");
        CheckOpenssl(EVP_MAC_final(context.get(), code.data(), &size, code.size()), "HMAC");
    };
}

} // namespace

Operation
PrepareServerOperation(const std::string& name)
{
    const std::map<std::string, std::pair<Operation (*)(const std::string&), std::string>> known{
        {"sha-256", {PrepareHash, "SHA2-256"}},
        {"hmac-sha-256", {PrepareHmac, "SHA2-256"}},
        {"ec-p256-multiply", {PrepareMultiply, "P-256"}},
        {"ecdsa-p256-keygen", {PrepareKeygen, "P-256"}},
        {"ecdh-p256-derive", {PrepareDerive, "P-256"}},
        {"ecdsa-p256-sign", {PrepareSign, "P-256"}},
        {"ecdsa-p256-verify", {PrepareVerify, "P-256"}},
        {"x25519-keygen", {PrepareKeygen, "X25519"}},
        {"x25519-derive", {PrepareDerive, "X25519"}},
        {"ed25519-sign", {PrepareSign, "ED25519"}},
        {"ed25519-verify", {PrepareVerify, "ED25519"}},
        {"rsa-oaep-decrypt", {PrepareDecrypt, "RSA"}},
    };
    const auto found = known.find(name);
    if (found == known.end())
    {
        throw std::runtime_error("unknown operation " + name);
    }
    const auto& [prepare, type] = found->second;
    auto operation = prepare(type);
    operation(); // OpenSSL loads an algorithm when it is first used
    return operation;
}

} // namespace authenticationload
