# CPU time on one core of this machine. Factors are quantiles of the time over the
# cost; they are those of batches where a single operation is too short to time.
name: "x86-server"
description: "AMD EPYC, 2 processors, Linux x86_64"
library: "OpenSSL 3.0.22 25 Aug 2026"
date: 2026-11-22
quantiles: [0.01, 0.05, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99]
operations:
  rsa-keygen:
    512:
      cost: 4.7513ms
      factors: [0.699, 0.7385, 0.7671, 0.8516, 1, 1.245, 1.524, 1.719, 1.995]
      samples: 2000 # medians of first and second half differ by 2.3 %
    1024:
      cost: 13.704ms
      factors: [0.607, 0.656, 0.701, 0.8151, 1, 1.252, 1.552, 1.788, 2.338]
      samples: 2000 # medians of first and second half differ by 2.1 %
    2048:
      cost: 301.08ms
      factors: [0.3007, 0.3997, 0.4645, 0.6809, 1, 1.472, 1.923, 2.44, 3.235]
      samples: 348 # medians of first and second half differ by 21 %
    3072:
      cost: 885.15ms
      factors: [0.3083, 0.4237, 0.5075, 0.7239, 1, 1.581, 2.175, 2.548, 2.846]
      samples: 112 # medians of first and second half differ by 30 %
    4096:
      cost: 2377.8ms
      factors: [0.2292, 0.3104, 0.4072, 0.6236, 1, 1.514, 2.165, 2.388, 3.01]
      samples: 43 # medians of first and second half differ by 8.8 %
  rsa-oaep-encrypt:
    512:
      cost: 14.135us
      factors: [0.9564, 0.9628, 0.9657, 0.9758, 1, 1.027, 1.044, 1.054, 1.198]
      samples: 100
    1024:
      cost: 21.265us
      factors: [0.9512, 0.96, 0.9673, 0.9773, 1, 1.043, 1.065, 1.13, 1.985]
      samples: 126
    2048:
      cost: 49.169us
      factors: [0.9714, 0.9853, 0.9884, 0.9931, 1, 1.007, 1.041, 1.351, 1.622]
      samples: 100
    3072:
      cost: 103.61us
      factors: [0.9804, 0.988, 0.991, 0.9948, 1, 1.01, 1.196, 1.234, 1.252]
      samples: 100
    4096:
      cost: 107.51us
      factors: [0.9894, 0.9898, 0.9902, 0.9922, 1, 1.014, 1.142, 1.212, 1.263]
      samples: 100
  rsa-oaep-decrypt:
    512:
      cost: 59.67us
      factors: [0.9909, 0.993, 0.9944, 0.9959, 1, 1.009, 1.196, 1.252, 2.14]
      samples: 100
    1024:
      cost: 138.34us
      factors: [0.9787, 0.9799, 0.9879, 0.9903, 1, 1.013, 1.103, 1.154, 2.192]
      samples: 100
    2048:
      cost: 898.49us
      factors: [0.9711, 0.9751, 0.9815, 0.9894, 1, 1.015, 1.143, 1.346, 1.522]
      samples: 100
    3072:
      cost: 2.6138ms
      factors: [0.9805, 0.983, 0.9881, 0.9921, 1, 1.013, 1.029, 1.061, 1.31]
      samples: 100
    4096:
      cost: 6.3705ms
      factors: [0.9467, 0.9525, 0.9576, 0.972, 1, 1.021, 1.393, 1.432, 1.478]
      samples: 100
  aes-128-gcm-encrypt:
    intercept: 1.3002us
    perByte: 0.33839ns
    factors: [0.9782, 0.9809, 0.9832, 0.9879, 0.9957, 1.022, 1.048, 1.159, 1.361]
    samples: 500
  aes-128-gcm-decrypt:
    intercept: 1.3865us
    perByte: 0.34103ns
    factors: [0.9683, 0.9773, 0.979, 0.9842, 0.9951, 1.006, 1.066, 1.267, 1.445]
    samples: 526
  aes-256-gcm-encrypt:
    intercept: 1.3402us
    perByte: 0.38078ns
    factors: [0.9634, 0.9657, 0.9672, 0.9831, 1.001, 1.02, 1.334, 1.559, 2.003]
    samples: 526
  aes-256-gcm-decrypt:
    intercept: 1.3786us
    perByte: 0.38511ns
    factors: [0.9644, 0.9669, 0.9691, 0.9866, 0.9999, 1.038, 1.33, 1.562, 1.876]
    samples: 624
  aes-128-cbc-encrypt:
    intercept: 814.6ns
    perByte: 1.1996ns
    factors: [0.9727, 0.9741, 0.9789, 0.9921, 1.009, 1.013, 1.043, 1.111, 1.409]
    samples: 500
  aes-128-cbc-decrypt:
    intercept: 991.93ns
    perByte: 0.15426ns
    factors: [0.9819, 0.9849, 0.9879, 0.9928, 0.9989, 1.007, 1.054, 1.118, 1.426]
    samples: 500
  aes-256-cbc-encrypt:
    intercept: 830.55ns
    perByte: 1.6679ns
    factors: [0.9763, 0.9831, 0.9868, 0.9902, 0.9993, 1.013, 1.055, 1.089, 1.382]
    samples: 711
  aes-256-cbc-decrypt:
    intercept: 2.0797us
    perByte: 0.22319ns
    factors: [0.8545, 0.9262, 0.957, 0.9721, 1.006, 1.025, 1.058, 1.11, 1.827]
    samples: 624
  sha-256:
    intercept: 158.54ns
    perByte: 0.88752ns
    factors: [0.7344, 0.7887, 0.805, 1.017, 1.036, 1.095, 1.415, 1.453, 1.647]
    samples: 500
    source: "the intercept is of a later calibrate, which looks the algorithm up only once, on another AMD EPYC"
  ecdsa-p256-keygen:
    cost: 79.04us
    factors: [0.971, 0.9795, 0.9829, 0.991, 1, 1.032, 1.247, 1.347, 1.519]
    samples: 100
  ecdsa-p256-sign:
    cost: 54.115us
    factors: [0.9178, 0.9281, 0.9337, 0.9694, 1, 1.017, 1.074, 1.437, 1.631]
    samples: 100
  ecdsa-p256-verify:
    cost: 139.37us
    factors: [0.869, 0.9485, 0.9651, 0.9826, 1, 1.054, 1.162, 1.204, 1.271]
    samples: 311
  x509-verify:
    cost: 1.0119ms
    factors: [0.9371, 0.9521, 0.96, 0.9856, 1, 1.014, 1.035, 1.06, 1.099]
    samples: 100
  x25519-keygen:
    cost: 113.89us
    factors: [0.9761, 0.987, 0.9879, 0.9944, 1, 1.009, 1.228, 1.271, 1.352]
    samples: 100
  x25519-derive:
    cost: 82.17us
    factors: [0.8961, 0.9138, 0.9311, 0.989, 1, 1.007, 1.12, 1.302, 1.376]
    samples: 100
  ecdh-p256-derive:
    cost: 223.4us
    factors: [0.869, 0.9485, 0.9651, 0.9826, 1, 1.054, 1.162, 1.204, 1.271]
    source: "1.603 x ECDSA P-256 verification, the ratio of medians of 400 on an Intel Xeon, OpenSSL 3.0.19, which checks the peer's key; spread of ecdsa-p256-verify"
    estimated: true
  socket-write:
    intercept: 7.7373us
    perByte: 0.17151ns
    factors: [0.8537, 0.8665, 0.8788, 1.006, 1.038, 1.074, 1.179, 1.385, 3.065]
    samples: 500
  socket-read:
    intercept: 7.9765us
    perByte: 0.075933ns
    factors: [0.2898, 0.9322, 0.9513, 0.9759, 1.005, 1.033, 1.072, 1.212, 2.25]
    samples: 789
  ml-kem-512-keygen:
    cost: 38.261us
    factors: [0.8673, 0.9153, 0.9476, 0.976, 1, 1.013, 1.027, 1.036, 2.493]
    samples: 100
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-kem-512-encaps:
    cost: 41.977us
    factors: [0.7732, 0.8084, 0.9035, 0.9672, 1, 1.02, 1.026, 1.032, 2.688]
    samples: 100
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-kem-512-decaps:
    cost: 36.644us
    factors: [0.8131, 0.8476, 0.8811, 0.9574, 1, 1.02, 1.031, 1.039, 3.395]
    samples: 389
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-kem-768-keygen:
    cost: 55.337us
    factors: [0.8051, 0.8692, 0.9103, 0.9532, 1, 1.019, 1.03, 1.042, 3.07]
    samples: 100
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-kem-768-encaps:
    cost: 59.603us
    factors: [0.7704, 0.8026, 0.8461, 0.9222, 1, 1.019, 1.032, 1.059, 1.952]
    samples: 100
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-kem-768-decaps:
    cost: 47.851us
    factors: [0.8198, 0.8629, 0.9045, 0.9741, 1, 1.012, 1.019, 1.048, 4.066]
    samples: 100
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-kem-1024-keygen:
    cost: 83.114us
    factors: [0.8093, 0.8465, 0.881, 0.9715, 1, 1.016, 1.034, 1.527, 2.533]
    samples: 100
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-kem-1024-encaps:
    cost: 84.481us
    factors: [0.8286, 0.8916, 0.9248, 0.9851, 1, 1.013, 1.025, 1.075, 2.77]
    samples: 100
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-kem-1024-decaps:
    cost: 59.824us
    factors: [0.8112, 0.8386, 0.8927, 0.9713, 1, 1.011, 1.022, 1.026, 2.109]
    samples: 100
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-dsa-44-sign:
    cost: 726.96us
    factors: [0.3365, 0.4429, 0.4842, 0.6519, 1, 1.571, 2.417, 2.959, 4.485]
    samples: 899 # medians of first and second half differ by 3.4 %
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-dsa-44-verify:
    cost: 179.72us
    factors: [0.8322, 0.8658, 0.8805, 0.9127, 1, 1.047, 1.138, 1.218, 1.626]
    samples: 100
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-dsa-65-sign:
    cost: 1.2081ms
    factors: [0.4137, 0.4314, 0.4439, 0.625, 1, 1.658, 2.383, 2.835, 4.615]
    samples: 527
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-dsa-65-verify:
    cost: 276.28us
    factors: [0.8245, 0.8583, 0.89, 0.9353, 1, 1.04, 1.185, 1.333, 1.397]
    samples: 158
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-dsa-87-sign:
    cost: 1.23ms
    factors: [0.4163, 0.4473, 0.6033, 0.6842, 1, 1.693, 2.518, 2.998, 4.21]
    samples: 474 # medians of first and second half differ by 6.5 %
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ml-dsa-87-verify:
    cost: 423.71us
    factors: [0.6586, 0.672, 0.6824, 0.8427, 1, 1.063, 1.138, 1.209, 1.292]
    samples: 762
    library: "OpenSSL 3.5.9 29 Sep 2026"
  ec-p256-multiply:
    cost: 89.89us
    factors: [0.869, 0.9485, 0.9651, 0.9826, 1, 1.054, 1.162, 1.204, 1.271]
    source: "0.645 x ecdsa-p256-verify, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that row"
    estimated: true
  ec-p256-add:
    cost: 1.993us
    factors: [0.869, 0.9485, 0.9651, 0.9826, 1, 1.054, 1.162, 1.204, 1.271]
    source: "0.0143 x ecdsa-p256-verify, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that row"
    estimated: true
  modexp:
    512:
      cost: 57.27us
      factors: [0.9787, 0.9799, 0.9879, 0.9903, 1, 1.013, 1.103, 1.154, 2.192]
      source: "0.414 x rsa-oaep-decrypt 1024, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that row"
      estimated: true
    1024:
      cost: 425us
      factors: [0.9711, 0.9751, 0.9815, 0.9894, 1, 1.015, 1.143, 1.346, 1.522]
      source: "0.473 x rsa-oaep-decrypt 2048, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that row"
      estimated: true
    2048:
      cost: 2.962ms
      factors: [0.9467, 0.9525, 0.9576, 0.972, 1, 1.021, 1.393, 1.432, 1.478]
      source: "0.465 x rsa-oaep-decrypt 4096, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that row"
      estimated: true
    3072:
      cost: 9.454ms
      factors: [0.9467, 0.9525, 0.9576, 0.972, 1, 1.021, 1.393, 1.432, 1.478]
      source: "1.484 x rsa-oaep-decrypt 4096, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that row"
      estimated: true
    4096:
      cost: 22.99ms
      factors: [0.9467, 0.9525, 0.9576, 0.972, 1, 1.021, 1.393, 1.432, 1.478]
      source: "3.609 x rsa-oaep-decrypt 4096, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that row"
      estimated: true
  hmac-sha-256:
    intercept: 317.08ns
    perByte: 0.88752ns
    factors: [0.7344, 0.7887, 0.805, 1.017, 1.036, 1.095, 1.415, 1.453, 1.647]
    source: "sha-256 with twice its intercept, as HMAC hashes twice"
    estimated: true
  sha-1:
    intercept: 158.54ns
    perByte: 0.8316ns
    factors: [0.7344, 0.7887, 0.805, 1.017, 1.036, 1.095, 1.415, 1.453, 1.647]
    source: "sha-256 with 0.937 x its time per byte: lelegard/shabench RESULTS.txt, EPYC 7543P"
    estimated: true
  sha-512:
    intercept: 255.03ns
    perByte: 1.88ns
    factors: [0.7344, 0.7887, 0.805, 1.017, 1.036, 1.095, 1.415, 1.453, 1.647]
    source: "sha-256 with 2.118 x its time per byte: lelegard/shabench RESULTS.txt, EPYC 7543P; intercept measured with that of sha-256"
    estimated: true
  ed25519-keygen:
    cost: 114.3us
    factors: [0.9761, 0.987, 0.9879, 0.9944, 1, 1.009, 1.228, 1.271, 1.352]
    source: "1.004 x x25519-keygen, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that row"
    estimated: true
  ed25519-sign:
    cost: 107.6us
    factors: [0.9761, 0.987, 0.9879, 0.9944, 1, 1.009, 1.228, 1.271, 1.352]
    source: "0.945 x x25519-keygen, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that row"
    estimated: true
  ed25519-verify:
    cost: 290.5us
    factors: [0.9761, 0.987, 0.9879, 0.9944, 1, 1.009, 1.228, 1.271, 1.352]
    source: "2.551 x x25519-keygen, the ratio of medians on an Intel Xeon, OpenSSL 3.0.19; spread of that row"
    estimated: true
