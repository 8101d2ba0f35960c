/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "post-quantum-workload.h"

#include "ns3/abort.h"
#include "ns3/post-quantum.h"
#include "ns3/text-format.h"

#include <dlfcn.h>
#include <filesystem>
#include <memory>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <stdexcept>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr unsigned FIRST_WITH_ML_KEM = 305; //!< OpenSSL 3.5, as 100 * major + minor
constexpr std::size_t SIGNED_SIZE = 146;    //!< [B] RFC 8446, section 4.4.3, with SHA-384

/// The function of this name in a library, with the type that OpenSSL's headers give it.
#define IN_LIBRARY(library, function)                                                              \
    reinterpret_cast<decltype(&(function))>(dlsym(library, #function))

bool
HasMlKem(void* library)
{
    const auto getMajor = IN_LIBRARY(library, OPENSSL_version_major);
    const auto getMinor = IN_LIBRARY(library, OPENSSL_version_minor);
    return getMajor && getMinor && 100 * getMajor() + getMinor() >= FIRST_WITH_ML_KEM;
}

void
Succeed(bool done)
{
    NS_ABORT_MSG_IF(!done, "OpenSSL fails in an operation of ML-KEM or ML-DSA");
}

/// One algorithm of one library, with a key pair and the latest ciphertext or signature.
class LoadedAlgorithm
{
  public:
    LoadedAlgorithm(void* library, std::string_view name, uint32_t publicSize, uint32_t outputSize)
        : m_library(library),
          m_name(name),
          m_key(Generate()),
          m_public(publicSize),
          m_output(outputSize)
    {
        std::size_t size = m_public.size();
        Succeed(IN_LIBRARY(library,
                           EVP_PKEY_get_raw_public_key)(m_key.get(), m_public.data(), &size) > 0);
        Succeed(size == m_public.size());
    }

    using Key = std::unique_ptr<EVP_PKEY, void (*)(EVP_PKEY*)>;

    Key Generate() const
    {
        const Context context(m_contextByName(nullptr, m_name.c_str(), nullptr), m_freeContext);
        EVP_PKEY* key = nullptr;
        Succeed(context && m_beginKeygen(context.get()) > 0 && m_keygen(context.get(), &key) > 0);
        return {key, m_freeKey};
    }

    void Encapsulate()
    {
        const Key key(m_readKey(nullptr, m_name.c_str(), nullptr, m_public.data(), m_public.size()),
                      m_freeKey);
        const Context context(m_contextByKey(nullptr, key.get(), nullptr), m_freeContext);
        std::size_t size = m_output.size();
        std::size_t secretSize = m_text.size();
        Succeed(context && m_beginEncaps(context.get(), nullptr) > 0);
        Succeed(m_encaps(context.get(), m_output.data(), &size, m_text.data(), &secretSize) > 0);
        Succeed(size == m_output.size());
    }

    void Decapsulate()
    {
        const Context context(m_contextByKey(nullptr, m_key.get(), nullptr), m_freeContext);
        std::size_t size = m_text.size();
        Succeed(context && m_beginDecaps(context.get(), nullptr) > 0);
        Succeed(m_decaps(context.get(), m_text.data(), &size, m_output.data(), m_output.size()) >
                0);
    }

    void Sign()
    {
        const auto digest = Begin(m_beginSign);
        std::size_t size = m_output.size();
        Succeed(m_sign(digest.get(), m_output.data(), &size, m_text.data(), m_text.size()) > 0);
        Succeed(size == m_output.size());
    }

    void Verify()
    {
        const auto digest = Begin(m_beginVerify);
        const auto* signature = m_output.data();
        Succeed(m_verify(digest.get(), signature, m_output.size(), m_text.data(), SIGNED_SIZE) > 0);
    }

  private:
    using Context = std::unique_ptr<EVP_PKEY_CTX, void (*)(EVP_PKEY_CTX*)>;
    using Digest = std::unique_ptr<EVP_MD_CTX, void (*)(EVP_MD_CTX*)>;

    Digest Begin(decltype(&EVP_DigestSignInit_ex) begin) const
    {
        Digest digest(m_newDigest(), m_freeDigest);
        Succeed(begin(digest.get(), nullptr, nullptr, nullptr, nullptr, m_key.get(), nullptr) > 0);
        return digest;
    }

    void* m_library;
// Looks a function up once, so that it takes no time in a measurement.
// NOLINTNEXTLINE(bugprone-macro-parentheses): it declares the member
#define KEEP(member, function) decltype(&(function)) member = IN_LIBRARY(m_library, function)
    KEEP(m_contextByName, EVP_PKEY_CTX_new_from_name);
    KEEP(m_contextByKey, EVP_PKEY_CTX_new_from_pkey);
    KEEP(m_freeContext, EVP_PKEY_CTX_free);
    KEEP(m_beginKeygen, EVP_PKEY_keygen_init);
    KEEP(m_keygen, EVP_PKEY_generate);
    KEEP(m_readKey, EVP_PKEY_new_raw_public_key_ex);
    KEEP(m_freeKey, EVP_PKEY_free);
    KEEP(m_beginEncaps, EVP_PKEY_encapsulate_init);
    KEEP(m_encaps, EVP_PKEY_encapsulate);
    KEEP(m_beginDecaps, EVP_PKEY_decapsulate_init);
    KEEP(m_decaps, EVP_PKEY_decapsulate);
    KEEP(m_newDigest, EVP_MD_CTX_new);
    KEEP(m_freeDigest, EVP_MD_CTX_free);
    KEEP(m_beginSign, EVP_DigestSignInit_ex);
    KEEP(m_sign, EVP_DigestSign);
    KEEP(m_beginVerify, EVP_DigestVerifyInit_ex);
    KEEP(m_verify, EVP_DigestVerify);
#undef KEEP
    std::string m_name;
    Key m_key;
    std::vector<uint8_t> m_public;
    std::vector<uint8_t> m_output;             //!< a ciphertext or a signature
    std::array<uint8_t, SIGNED_SIZE> m_text{}; //!< a secret, or what is signed
};

/// @return the library in the folder of an installation; any other path as it is.
std::filesystem::path
FindLibcrypto(const std::filesystem::path& path)
{
    for (const char* stem : {"lib/libcrypto", "lib64/libcrypto", "libcrypto"})
    {
        const auto name = std::string(stem) + ".so"; // no literal: see library-component.cc
        std::error_code unreadable;
        if (std::filesystem::exists(path / name, unreadable))
        {
            return path / name;
        }
    }
    return path;
}

} // namespace

PostQuantumWorkload::PostQuantumWorkload(const std::string& openssl)
    : m_library(RTLD_DEFAULT)
{
    const auto expected = (openssl.empty() ? "--openssl" : openssl) +
                          ": expected the folder or libcrypto of OpenSSL 3.5 or later, got ";
    if (!openssl.empty())
    {
        const auto path = FindLibcrypto(std::filesystem::absolute(openssl));
        m_library = dlopen(path.c_str(), RTLD_NOW | RTLD_LOCAL);
        if (!m_library || !dlsym(m_library, "OpenSSL_version"))
        {
            throw std::invalid_argument(expected + "no such library");
        }
    }
    if (!HasMlKem(m_library))
    {
        throw std::invalid_argument(
            Format("{}{}, which has no ML-KEM and ML-DSA", expected, GetVersion()));
    }
}

bool
PostQuantumWorkload::IsInOwnOpenssl()
{
    return HasMlKem(RTLD_DEFAULT);
}

std::string
PostQuantumWorkload::GetVersion() const
{
    return IN_LIBRARY(m_library, OpenSSL_version)(OPENSSL_VERSION);
}

std::function<void()>
PostQuantumWorkload::Prepare(CryptoOperation operation) const
{
    for (const auto& kem : ML_KEMS)
    {
        if (operation != kem.keygen && operation != kem.encaps && operation != kem.decaps)
        {
            continue;
        }
        auto set =
            std::make_shared<LoadedAlgorithm>(m_library, kem.name, kem.publicKey, kem.ciphertext);
        set->Encapsulate();
        if (operation == kem.keygen)
        {
            return [set] { set->Generate(); };
        }
        return [set, isEncaps = operation == kem.encaps] {
            isEncaps ? set->Encapsulate() : set->Decapsulate();
        };
    }
    for (const auto& dsa : ML_DSAS)
    {
        if (operation != dsa.sign && operation != dsa.verify)
        {
            continue;
        }
        auto set =
            std::make_shared<LoadedAlgorithm>(m_library, dsa.name, dsa.publicKey, dsa.signature);
        set->Sign();
        return [set, isSign = operation == dsa.sign] { isSign ? set->Sign() : set->Verify(); };
    }
    NS_ABORT_MSG(GetCryptoOperationName(operation) << " is measured by PrepareOperation");
}

#undef IN_LIBRARY

} // namespace iotledger
} // namespace ns3
