# CPU time on one core of this machine. Measured there: ECDSA, SHA-256 (1 KB: 3.3 us) and AES-128-GCM
# (4 KB: 1.3 us) of Go's crypto packages, RSA-2048 of OpenSSL 3.0. Rows marked "estimated: true" follow
# from others as their source says. What a message costs the kernel is in the costs of whole programs
# that this profile goes with (profiles/fabric/epyc-2-core.yaml), so it is 0 here.
name: epyc-go-1.19
description: "AMD EPYC 2.45 GHz, 2 cores, Linux x86_64"
library: "Go 1.19.8; RSA: OpenSSL 3.0"
date: 2026-11-22
quantiles: [0.5]
operations:
  rsa-keygen:
    512: { cost: 4.75ms, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
    1024: { cost: 13.7ms, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
    2048: { cost: 301ms, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
    3072: { cost: 885ms, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
    4096: { cost: 2378ms, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
  rsa-oaep-encrypt:
    512: { cost: 14.1us, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
    1024: { cost: 21.3us, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
    2048: { cost: 32us, factors: [1], library: OpenSSL 3.0, source: "measured there" }
    3072: { cost: 104us, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
    4096: { cost: 108us, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
  rsa-oaep-decrypt:
    512: { cost: 59.7us, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
    1024: { cost: 138us, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
    2048: { cost: 918us, factors: [1], library: OpenSSL 3.0, source: "measured there" }
    3072: { cost: 2.61ms, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
    4096: { cost: 6.37ms, factors: [1], library: OpenSSL 3.0, source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
  aes-128-gcm-encrypt: { intercept: 300ns, perByte: 0.244ns, factors: [1], source: "one size measured; intercept of OpenSSL on such machines", estimated: intercept }
  aes-128-gcm-decrypt: { intercept: 300ns, perByte: 0.244ns, factors: [1], source: "one size measured; intercept of OpenSSL on such machines", estimated: intercept }
  aes-256-gcm-encrypt: { intercept: 300ns, perByte: 0.28ns, factors: [1], source: "aes-128-gcm with 14 rounds instead of 10 for part of the work", estimated: true }
  aes-256-gcm-decrypt: { intercept: 300ns, perByte: 0.28ns, factors: [1], source: "aes-128-gcm with 14 rounds instead of 10 for part of the work", estimated: true }
  aes-128-cbc-encrypt: { intercept: 800ns, perByte: 1.2ns, factors: [1], source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
  aes-128-cbc-decrypt: { intercept: 1us, perByte: 0.154ns, factors: [1], source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
  aes-256-cbc-encrypt: { intercept: 800ns, perByte: 1.67ns, factors: [1], source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
  aes-256-cbc-decrypt: { intercept: 1us, perByte: 0.223ns, factors: [1], source: "x86-server, another EPYC with OpenSSL 3.0.22", estimated: true }
  sha-256: { intercept: 200ns, perByte: 3.03ns, factors: [1], source: "one size measured; intercept of OpenSSL on such machines", estimated: intercept }
  ecdsa-p256-keygen: { cost: 20us, factors: [1], library: Go 1.19.8, source: "a base point multiplication, which a signature holds too", estimated: true }
  ecdsa-p256-sign: { cost: 37us, factors: [1], library: Go 1.19.8, source: "measured there" }
  ecdsa-p256-verify: { cost: 103us, factors: [1], library: Go 1.19.8, source: "measured there" }
  x509-verify: { cost: 400us, factors: [1], library: Go 1.19.8, source: "x86-server less its verification, by the ratio of verifications", estimated: true }
  x25519-keygen: { cost: 30us, factors: [1], library: Go 1.19.8, source: "golang.org/x/crypto benchmarks of X25519", estimated: true }
  x25519-derive: { cost: 80us, factors: [1], library: Go 1.19.8, source: "golang.org/x/crypto benchmarks of X25519", estimated: true }
  ecdh-p256-derive: { cost: 80us, factors: [1], library: Go 1.19.8, source: "a verification less a base point multiplication", estimated: true }
  socket-write: { intercept: 0ns, perByte: 0ns, factors: [1], source: "part of the programs' costs", estimated: true }
  socket-read: { intercept: 0ns, perByte: 0ns, factors: [1], source: "part of the programs' costs", estimated: true }
  ec-p256-multiply: { cost: 80us, factors: [1], library: Go 1.19.8, source: "as ecdh-p256-derive", estimated: true }
  ec-p256-add: { cost: 1.993us, factors: [1], library: OpenSSL 3.0, source: "the estimate in x86-server", estimated: true }
  modexp:
    512: { cost: 57.27us, factors: [1], library: OpenSSL 3.0, source: "the estimate in x86-server", estimated: true }
    1024: { cost: 425us, factors: [1], library: OpenSSL 3.0, source: "the estimate in x86-server", estimated: true }
    2048: { cost: 2.962ms, factors: [1], library: OpenSSL 3.0, source: "the estimate in x86-server", estimated: true }
    3072: { cost: 9.454ms, factors: [1], library: OpenSSL 3.0, source: "the estimate in x86-server", estimated: true }
    4096: { cost: 22.99ms, factors: [1], library: OpenSSL 3.0, source: "the estimate in x86-server", estimated: true }
  hmac-sha-256: { intercept: 400ns, perByte: 3.03ns, factors: [1], source: "sha-256 with twice its intercept, as HMAC hashes twice", estimated: true }
  sha-1: { intercept: 158.54ns, perByte: 0.8316ns, factors: [1], source: "the estimate in x86-server", estimated: true }
  sha-512: { intercept: 255.03ns, perByte: 1.88ns, factors: [1], source: "the estimate in x86-server", estimated: true }
  ed25519-keygen: { cost: 114.3us, factors: [1], library: OpenSSL 3.0, source: "the estimate in x86-server", estimated: true }
  ed25519-sign: { cost: 107.6us, factors: [1], library: OpenSSL 3.0, source: "the estimate in x86-server", estimated: true }
  ed25519-verify: { cost: 290.5us, factors: [1], library: OpenSSL 3.0, source: "the estimate in x86-server", estimated: true }
measured:
  setup: a 2.45 GHz AMD EPYC with Go 1.19.8
  note: Its error is part of that of the Fabric profiles, which were fitted together with it.
