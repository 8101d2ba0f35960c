# The machine of the MQTT paper's experiment (T.-C. Hsu and H.-S. Lu, WACV workshops 2024, section 5).
# Written by `PYTHONPATH=analysis /usr/bin/python3 -m iotledger.reproduce.fit_mqtt`. Rows whose source
# says "fitted" stand for programs in an interpreter, whose every message and byte of data takes long;
# the others are x86-server's.
name: paper-mqtt-testbed
description: one machine, Windows, programs in an interpreter
library: unknown
date: '2024-01-01'
quantiles: [0.01, 0.05, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99]
operations:
  rsa-keygen:
    512:
      cost: 19500188.000ns
      factors: &id001 [1, 1, 1, 1, 1, 1, 1, 1, 1]
      source: fitted to tables 3 and 4 of the MQTT paper by iotledger.reproduce.fit_mqtt
      estimated: true
    1024:
      cost: 13.704ms
      factors: [0.607, 0.656, 0.701, 0.8151, 1, 1.252, 1.552, 1.788, 2.338]
      source: x86-server
      estimated: true
    2048:
      cost: 2997913336.000ns
      factors: *id001
      source: fitted to tables 3 and 4 of the MQTT paper by iotledger.reproduce.fit_mqtt
      estimated: true
    3072:
      cost: 885.15ms
      factors: [0.3083, 0.4237, 0.5075, 0.7239, 1, 1.581, 2.175, 2.548, 2.846]
      source: x86-server
      estimated: true
    4096:
      cost: 2377.8ms
      factors: [0.2292, 0.3104, 0.4072, 0.6236, 1, 1.514, 2.165, 2.388, 3.01]
      source: x86-server
      estimated: true
  rsa-oaep-encrypt:
    512:
      cost: 14.135us
      factors: [0.9564, 0.9628, 0.9657, 0.9758, 1, 1.027, 1.044, 1.054, 1.198]
      source: x86-server
      estimated: true
    1024:
      cost: 21.265us
      factors: [0.9512, 0.96, 0.9673, 0.9773, 1, 1.043, 1.065, 1.13, 1.985]
      source: x86-server
      estimated: true
    2048:
      cost: 49.169us
      factors: [0.9714, 0.9853, 0.9884, 0.9931, 1, 1.007, 1.041, 1.351, 1.622]
      source: x86-server
      estimated: true
    3072:
      cost: 103.61us
      factors: [0.9804, 0.988, 0.991, 0.9948, 1, 1.01, 1.196, 1.234, 1.252]
      source: x86-server
      estimated: true
    4096:
      cost: 107.51us
      factors: [0.9894, 0.9898, 0.9902, 0.9922, 1, 1.014, 1.142, 1.212, 1.263]
      source: x86-server
      estimated: true
  rsa-oaep-decrypt:
    512:
      cost: 59.67us
      factors: [0.9909, 0.993, 0.9944, 0.9959, 1, 1.009, 1.196, 1.252, 2.14]
      source: x86-server
      estimated: true
    1024:
      cost: 138.34us
      factors: [0.9787, 0.9799, 0.9879, 0.9903, 1, 1.013, 1.103, 1.154, 2.192]
      source: x86-server
      estimated: true
    2048:
      cost: 898.49us
      factors: [0.9711, 0.9751, 0.9815, 0.9894, 1, 1.015, 1.143, 1.346, 1.522]
      source: x86-server
      estimated: true
    3072:
      cost: 2.6138ms
      factors: [0.9805, 0.983, 0.9881, 0.9921, 1, 1.013, 1.029, 1.061, 1.31]
      source: x86-server
      estimated: true
    4096:
      cost: 6.3705ms
      factors: [0.9467, 0.9525, 0.9576, 0.972, 1, 1.021, 1.393, 1.432, 1.478]
      source: x86-server
      estimated: true
  aes-128-gcm-encrypt:
    intercept: 1.3002us
    perByte: 29.719ns
    factors: *id001
    source: fitted to tables 3 and 4 of the MQTT paper by iotledger.reproduce.fit_mqtt
    estimated: true
  aes-128-gcm-decrypt:
    intercept: 1.3865us
    perByte: 29.719ns
    factors: *id001
    source: fitted to tables 3 and 4 of the MQTT paper by iotledger.reproduce.fit_mqtt
    estimated: true
  aes-256-gcm-encrypt:
    intercept: 1.3402us
    perByte: 0.38078ns
    factors: [0.9634, 0.9657, 0.9672, 0.9831, 1.001, 1.02, 1.334, 1.559, 2.003]
    source: x86-server
    estimated: true
  aes-256-gcm-decrypt:
    intercept: 1.3786us
    perByte: 0.38511ns
    factors: [0.9644, 0.9669, 0.9691, 0.9866, 0.9999, 1.038, 1.33, 1.562, 1.876]
    source: x86-server
    estimated: true
  aes-128-cbc-encrypt:
    intercept: 814.6ns
    perByte: 1.1996ns
    factors: [0.9727, 0.9741, 0.9789, 0.9921, 1.009, 1.013, 1.043, 1.111, 1.409]
    source: x86-server
    estimated: true
  aes-128-cbc-decrypt:
    intercept: 991.93ns
    perByte: 0.15426ns
    factors: [0.9819, 0.9849, 0.9879, 0.9928, 0.9989, 1.007, 1.054, 1.118, 1.426]
    source: x86-server
    estimated: true
  aes-256-cbc-encrypt:
    intercept: 830.55ns
    perByte: 1.6679ns
    factors: [0.9763, 0.9831, 0.9868, 0.9902, 0.9993, 1.013, 1.055, 1.089, 1.382]
    source: x86-server
    estimated: true
  aes-256-cbc-decrypt:
    intercept: 2.0797us
    perByte: 0.22319ns
    factors: [0.8545, 0.9262, 0.957, 0.9721, 1.006, 1.025, 1.058, 1.11, 1.827]
    source: x86-server
    estimated: true
  sha-256:
    intercept: 158.54ns
    perByte: 0.88752ns
    factors: [0.7344, 0.7887, 0.805, 1.017, 1.036, 1.095, 1.415, 1.453, 1.647]
    source: x86-server
    estimated: true
  ecdsa-p256-keygen:
    cost: 79.04us
    factors: [0.971, 0.9795, 0.9829, 0.991, 1, 1.032, 1.247, 1.347, 1.519]
    source: x86-server
    estimated: true
  ecdsa-p256-sign:
    cost: 54.115us
    factors: [0.9178, 0.9281, 0.9337, 0.9694, 1, 1.017, 1.074, 1.437, 1.631]
    source: x86-server
    estimated: true
  ecdsa-p256-verify:
    cost: 139.37us
    factors: [0.869, 0.9485, 0.9651, 0.9826, 1, 1.054, 1.162, 1.204, 1.271]
    source: x86-server
    estimated: true
  x509-verify:
    cost: 1.0119ms
    factors: [0.9371, 0.9521, 0.96, 0.9856, 1, 1.014, 1.035, 1.06, 1.099]
    source: x86-server
    estimated: true
  x25519-keygen:
    cost: 113.89us
    factors: [0.9761, 0.987, 0.9879, 0.9944, 1, 1.009, 1.228, 1.271, 1.352]
    source: x86-server
    estimated: true
  x25519-derive:
    cost: 82.17us
    factors: [0.8961, 0.9138, 0.9311, 0.989, 1, 1.007, 1.12, 1.302, 1.376]
    source: x86-server
    estimated: true
  ecdh-p256-derive:
    cost: 223.4us
    factors: [0.869, 0.9485, 0.9651, 0.9826, 1, 1.054, 1.162, 1.204, 1.271]
    source: 1.603 x ECDSA P-256 verification, the ratio of medians of 400 on an Intel Xeon, OpenSSL 3.0.19,
      which checks the peer's key; spread of ecdsa-p256-verify
    estimated: true
  socket-write:
    intercept: 421637.073ns
    perByte: 0.17151ns
    factors: *id001
    source: fitted to tables 3 and 4 of the MQTT paper by iotledger.reproduce.fit_mqtt
    estimated: true
  socket-read:
    intercept: 421637.073ns
    perByte: 0.075933ns
    factors: *id001
    source: fitted to tables 3 and 4 of the MQTT paper by iotledger.reproduce.fit_mqtt
    estimated: true
  ec-p256-multiply:
    cost: 89.89us
    factors: [0.869, 0.9485, 0.9651, 0.9826, 1, 1.054, 1.162, 1.204, 1.271]
    source: 0.645 x ecdsa-p256-verify, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of
      that row
    estimated: true
  ec-p256-add:
    cost: 1.993us
    factors: [0.869, 0.9485, 0.9651, 0.9826, 1, 1.054, 1.162, 1.204, 1.271]
    source: 0.0143 x ecdsa-p256-verify, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread
      of that row
    estimated: true
  modexp:
    512:
      cost: 57.27us
      factors: [0.9787, 0.9799, 0.9879, 0.9903, 1, 1.013, 1.103, 1.154, 2.192]
      source: 0.414 x rsa-oaep-decrypt 1024, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread
        of that row
      estimated: true
    1024:
      cost: 425us
      factors: [0.9711, 0.9751, 0.9815, 0.9894, 1, 1.015, 1.143, 1.346, 1.522]
      source: 0.473 x rsa-oaep-decrypt 2048, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread
        of that row
      estimated: true
    2048:
      cost: 2.962ms
      factors: [0.9467, 0.9525, 0.9576, 0.972, 1, 1.021, 1.393, 1.432, 1.478]
      source: 0.465 x rsa-oaep-decrypt 4096, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread
        of that row
      estimated: true
    3072:
      cost: 9.454ms
      factors: [0.9467, 0.9525, 0.9576, 0.972, 1, 1.021, 1.393, 1.432, 1.478]
      source: 1.484 x rsa-oaep-decrypt 4096, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread
        of that row
      estimated: true
    4096:
      cost: 22.99ms
      factors: [0.9467, 0.9525, 0.9576, 0.972, 1, 1.021, 1.393, 1.432, 1.478]
      source: 3.609 x rsa-oaep-decrypt 4096, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread
        of that row
      estimated: true
  hmac-sha-256:
    intercept: 317.08ns
    perByte: 0.88752ns
    factors: [0.7344, 0.7887, 0.805, 1.017, 1.036, 1.095, 1.415, 1.453, 1.647]
    source: sha-256 with twice its intercept, as HMAC hashes twice
    estimated: true
  sha-1:
    intercept: 158.54ns
    perByte: 0.8316ns
    factors: [0.7344, 0.7887, 0.805, 1.017, 1.036, 1.095, 1.415, 1.453, 1.647]
    source: 'sha-256 with 0.937 x its time per byte: lelegard/shabench RESULTS.txt, EPYC 7543P'
    estimated: true
  sha-512:
    intercept: 255.03ns
    perByte: 1.88ns
    factors: [0.7344, 0.7887, 0.805, 1.017, 1.036, 1.095, 1.415, 1.453, 1.647]
    source: 'sha-256 with 2.118 x its time per byte: lelegard/shabench RESULTS.txt, EPYC 7543P; intercept
      measured with that of sha-256'
    estimated: true
  ed25519-keygen:
    cost: 114.3us
    factors: [0.9761, 0.987, 0.9879, 0.9944, 1, 1.009, 1.228, 1.271, 1.352]
    source: 1.004 x x25519-keygen, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that
      row
    estimated: true
  ed25519-sign:
    cost: 107.6us
    factors: [0.9761, 0.987, 0.9879, 0.9944, 1, 1.009, 1.228, 1.271, 1.352]
    source: 0.945 x x25519-keygen, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that
      row
    estimated: true
  ed25519-verify:
    cost: 290.5us
    factors: [0.9761, 0.987, 0.9879, 0.9944, 1, 1.009, 1.228, 1.271, 1.352]
    source: 2.551 x x25519-keygen, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that
      row
    estimated: true
measured:
  setup: the latencies in the MQTT paper
  estimated: true
  note: Four costs were fitted to the paper's values for 3 devices. The error leaves out L_TopicSubscribe.
  source: doc/paper-mqtt.rst
  error: {of: latencies for 10 devices, values: 5, ratios: [0.58, 1.18]}
