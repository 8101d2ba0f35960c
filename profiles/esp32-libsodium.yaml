# The ESP32 with libsodium's X25519 in place of Mbed TLS's, so that X25519 and Ed25519 are of one library.
#
# [bench] github.com/ankushachwani/esp32-pqc-bench, results/summary.md: the same run as in esp32.
name: esp32-libsodium
extends: esp32
description: "ESP32 at 240 MHz with AES, SHA and RSA accelerators, and libsodium for X25519"
library: "libsodium (X25519, Ed25519); otherwise as esp32"
date: 2027-01-04
operations:
  x25519-keygen:
    cost: 8.77ms
    factors: &constant [1, 1, 1, 1, 1, 1, 1, 1, 1]
    library: libsodium
    source: "[bench]: X25519 (libsodium)"
  x25519-derive:
    cost: 15.9ms
    factors: *constant
    library: libsodium
    source: "[bench]: X25519 (libsodium)"
measured:
  setup: one ESP32 in published benchmarks
  note: libsodium has no TLS. The scheme tls stands for a TLS library that calls it for X25519.
