# CPU time on one core of this machine. Factors are quantiles of the time over the
# cost; they are those of batches where a single operation is too short to time.
format: 1
name: "round-1"
description: "AMD EPYC, 2 processors, Linux x86_64"
library: "OpenSSL 3.0.19 27 Jan 2026"
date: 2027-01-04
quantiles: [0.01, 0.05, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99]
operations:
  rsa-keygen:
    512:
      cost: 2.9476ms
      factors: [0.7808, 0.8133, 0.8403, 0.8949, 1, 1.121, 1.252, 1.377, 1.603]
      samples: 269 # medians of first and second half differ by 2.6 %
    1024:
      cost: 8.4501ms
      factors: [0.6987, 0.7209, 0.7518, 0.8494, 1, 1.216, 1.439, 1.591, 1.884]
      samples: 269
    2048:
      cost: 184.27ms
      factors: [0.3712, 0.4347, 0.4769, 0.6171, 1, 1.567, 1.957, 2.367, 2.907]
      samples: 45 # medians of first and second half differ by 31 %
    3072:
      cost: 541.73ms
      factors: [0.3083, 0.4237, 0.5075, 0.7239, 1, 1.581, 2.175, 2.548, 2.846]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
    4096:
      cost: 1455.3ms
      factors: [0.2292, 0.3104, 0.4072, 0.6236, 1, 1.514, 2.165, 2.388, 3.01]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
  rsa-oaep-encrypt:
    512:
      cost: 6.9393us
      factors: [0.9829, 0.9888, 0.9919, 0.9957, 1, 1.005, 1.02, 1.204, 1.351]
      samples: 269
    1024:
      cost: 10.893us
      factors: [0.9921, 0.994, 0.9954, 0.9972, 1, 1.004, 1.02, 1.209, 1.56]
      samples: 269
    2048:
      cost: 24.791us
      factors: [0.9943, 0.9955, 0.9962, 0.9978, 1, 1.002, 1.011, 1.028, 1.557]
      samples: 269
    3072:
      cost: 47.218us
      factors: [0.9953, 0.9964, 0.9972, 0.9983, 1, 1.005, 1.028, 1.191, 1.418]
      samples: 269
    4096:
      cost: 76.984us
      factors: [0.9951, 0.9958, 0.9962, 0.9974, 1, 1.008, 1.13, 1.17, 1.337]
      samples: 269
  rsa-oaep-decrypt:
    512:
      cost: 43.672us
      factors: [0.9813, 0.9849, 0.9883, 0.9926, 1, 1.018, 1.053, 1.52, 2.352]
      samples: 269
    1024:
      cost: 99.126us
      factors: [0.9936, 0.9946, 0.9951, 0.9966, 1, 1.009, 1.123, 1.336, 2.361]
      samples: 269
    2048:
      cost: 666.52us
      factors: [0.9778, 0.9788, 0.9803, 0.9888, 1, 1.024, 1.045, 1.061, 1.542]
      samples: 165
    3072:
      cost: 2.0312ms
      factors: [0.9855, 0.9879, 0.9902, 0.994, 1, 1.005, 1.011, 1.013, 1.016]
      samples: 45
    4096:
      cost: 4.5876ms
      factors: [0.9941, 0.9945, 0.9948, 0.9972, 1, 1.003, 1.005, 1.012, 1.04]
      samples: 18
  aes-128-gcm-encrypt:
    intercept: 908.98ns
    perByte: 0.23869ns
    factors: [0.9697, 0.9749, 0.9771, 0.9825, 1.007, 1.021, 1.033, 1.077, 1.371]
    samples: 1341
  aes-128-gcm-decrypt:
    intercept: 1.0003us
    perByte: 0.23862ns
    factors: [0.9776, 0.9805, 0.984, 0.9966, 1.004, 1.009, 1.02, 1.087, 1.339]
    samples: 1345
  aes-256-gcm-encrypt:
    intercept: 925.5ns
    perByte: 0.26475ns
    factors: [0.9637, 0.9691, 0.973, 0.9826, 1.006, 1.025, 1.039, 1.073, 1.343]
    samples: 1345
  aes-256-gcm-decrypt:
    intercept: 1.0213us
    perByte: 0.26295ns
    factors: [0.9766, 0.9809, 0.9863, 0.9971, 1.003, 1.01, 1.017, 1.053, 1.318]
    samples: 1345
  aes-128-cbc-encrypt:
    intercept: 588.13ns
    perByte: 0.84334ns
    factors: [0.9875, 0.9933, 0.9939, 0.9959, 1.002, 1.006, 1.017, 1.093, 1.295]
    samples: 1211
  aes-128-cbc-decrypt:
    intercept: 684.37ns
    perByte: 0.10614ns
    factors: [0.973, 0.9771, 0.9791, 0.9856, 1.003, 1.018, 1.024, 1.144, 1.304]
    samples: 1345
  aes-256-cbc-encrypt:
    intercept: 594.51ns
    perByte: 1.1599ns
    factors: [0.9885, 0.9888, 0.9893, 0.9958, 1.001, 1.012, 1.017, 1.069, 1.299]
    samples: 1159
  aes-256-cbc-decrypt:
    intercept: 696.66ns
    perByte: 0.14735ns
    factors: [0.9753, 0.9789, 0.981, 0.9876, 1.006, 1.012, 1.032, 1.13, 1.344]
    samples: 1345
  sha-256:
    intercept: 157.58ns
    perByte: 0.63326ns
    factors: [0.9847, 0.9907, 0.9933, 0.995, 1, 1.005, 1.021, 1.125, 1.271]
    samples: 1270
  ecdsa-p256-keygen:
    cost: 33.603us
    factors: [0.9468, 0.9562, 0.9634, 0.9738, 1, 1.1, 1.246, 1.308, 1.673]
    samples: 269
  ecdsa-p256-sign:
    cost: 25.974us
    factors: [0.9874, 0.99, 0.9918, 0.9958, 1, 1.011, 1.026, 1.186, 1.267]
    samples: 269
  ecdsa-p256-verify:
    cost: 71.704us
    factors: [0.9901, 0.9913, 0.9922, 0.9946, 1, 1.008, 1.122, 1.185, 1.254]
    samples: 269
  x509-verify:
    cost: 277.38us
    factors: [0.9336, 0.9427, 0.9467, 0.9625, 1, 1.054, 1.169, 1.212, 1.364]
    samples: 269
  x25519-keygen:
    cost: 46.197us
    factors: [0.9933, 0.9942, 0.995, 0.9971, 1, 1.01, 1.019, 1.172, 1.33]
    samples: 269
  x25519-derive:
    cost: 41.287us
    factors: [0.9885, 0.9901, 0.9913, 0.9937, 1, 1.008, 1.018, 1.264, 1.537]
    samples: 269
  ecdh-p256-derive:
    cost: 110.03us
    factors: [0.9905, 0.9928, 0.9944, 0.9963, 1, 1.008, 1.1, 1.134, 1.28]
    samples: 269
  socket-write:
    intercept: 6.5092us
    perByte: 0.10729ns
    factors: [0.6396, 0.81, 0.8565, 0.8896, 1.031, 1.07, 1.236, 1.361, 1.726]
    samples: 1345 # medians of first and second half differ by 24 %
  socket-read:
    intercept: 970.73ns
    perByte: 0.04895ns
    factors: [0.7865, 0.7979, 0.814, 0.8416, 1.091, 1.225, 1.512, 2.566, 2.948]
    samples: 1345 # medians of first and second half differ by 35 %
  ec-p256-multiply:
    cost: 52.008us
    factors: [0.9947, 0.9959, 0.9971, 0.9981, 1, 1.005, 1.015, 1.199, 1.338]
    samples: 269
  ec-p256-add:
    cost: 983.38ns
    factors: [0.9904, 0.9924, 0.9946, 0.9972, 1, 1.004, 1.01, 1.336, 1.785]
    samples: 269
  modexp:
    512:
      cost: 42.519us
      factors: [0.9969, 0.9974, 0.9981, 0.9988, 1, 1.001, 1.003, 1.023, 1.356]
      samples: 269
    1024:
      cost: 311.14us
      factors: [0.9895, 0.9901, 0.9905, 0.9924, 1, 1.023, 1.038, 1.063, 1.098]
      samples: 269
    2048:
      cost: 2.2271ms
      factors: [0.9886, 0.9918, 0.9923, 0.9946, 1, 1.003, 1.008, 1.009, 1.034]
      samples: 45
    3072:
      cost: 7.1649ms
      factors: [0.9963, 0.9969, 0.9977, 0.9992, 1, 1.002, 1.006, 1.009, 1.012]
      samples: 11
    4096:
      cost: 16.616ms
      factors: [0.9995, 0.9995, 0.9995, 0.9995, 1, 1, 1.001, 1.001, 1.001]
      samples: 5
  hmac-sha-256:
    intercept: 256.61ns
    perByte: 0.63477ns
    factors: [0.9855, 0.989, 0.9919, 0.995, 1, 1.006, 1.022, 1.099, 1.271]
    samples: 1259
  sha-1:
    intercept: 152.43ns
    perByte: 0.59426ns
    factors: [0.9841, 0.9853, 0.9935, 0.9954, 1.001, 1.006, 1.022, 1.136, 1.284]
    samples: 1292
  sha-512:
    intercept: 255.29ns
    perByte: 1.337ns
    factors: [0.9781, 0.9797, 0.9803, 0.9872, 0.9996, 1.033, 1.041, 1.056, 1.251]
    samples: 1155
  ed25519-keygen:
    cost: 47.198us
    factors: [0.9908, 0.9916, 0.9926, 0.9947, 1, 1.025, 1.045, 1.203, 1.434]
    samples: 269
  ed25519-sign:
    cost: 43.582us
    factors: [0.9979, 0.9982, 0.9986, 0.9991, 1, 1.003, 1.006, 1.015, 1.284]
    samples: 269
  ed25519-verify:
    cost: 118.47us
    factors: [0.9961, 0.997, 0.9974, 0.9981, 1, 1.013, 1.084, 1.105, 1.195]
    samples: 269
  tls-server-full:
    cost: 192.15us
    factors: [0.8549, 0.8683, 0.8755, 0.9322, 1, 1.109, 1.255, 1.326, 1.45]
    samples: 55 # medians of first and second half differ by 5.4 %
  tls-server-resumed:
    cost: 159.36us
    factors: [0.6566, 0.8017, 0.8791, 0.9588, 1, 1.071, 1.163, 1.249, 1.361]
    samples: 150
  tls-client-full:
    cost: 194.68us
    factors: [0.5018, 0.5365, 0.5896, 0.7976, 1, 1.082, 1.306, 1.341, 1.406]
    samples: 27 # medians of first and second half differ by 7.6 %
  tls-client-resumed:
    cost: 145.78us
    factors: [0.6838, 0.8541, 0.8846, 0.9518, 1, 1.07, 1.184, 1.233, 1.319]
    samples: 157
  tls-ticket-certificate:
    cost: 199.88us
    factors: [0.7999, 0.8472, 0.8715, 0.9047, 1, 1.094, 1.196, 1.232, 1.3]
    samples: 43 # medians of first and second half differ by 7.6 %
