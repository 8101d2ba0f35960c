# CPU time on one core of this machine. Factors are quantiles of the time over the
# cost; they are those of batches where a single operation is too short to time.
format: 1
name: "round-3"
description: "AMD EPYC, 2 processors, Linux x86_64"
library: "OpenSSL 3.0.19 27 Jan 2026"
date: 2027-01-04
quantiles: [0.01, 0.05, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99]
operations:
  rsa-keygen:
    512:
      cost: 2.9495ms
      factors: [0.7813, 0.813, 0.8344, 0.9, 1, 1.128, 1.311, 1.37, 1.699]
      samples: 290
    1024:
      cost: 8.2119ms
      factors: [0.7028, 0.74, 0.774, 0.8583, 1, 1.241, 1.485, 1.597, 2.106]
      samples: 290
    2048:
      cost: 174.13ms
      factors: [0.3472, 0.3947, 0.4303, 0.6718, 1, 1.658, 2.051, 2.409, 2.817]
      samples: 68 # medians of first and second half differ by 34 %
    3072:
      cost: 511.93ms
      factors: [0.3083, 0.4237, 0.5075, 0.7239, 1, 1.581, 2.175, 2.548, 2.846]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
    4096:
      cost: 1375.2ms
      factors: [0.2292, 0.3104, 0.4072, 0.6236, 1, 1.514, 2.165, 2.388, 3.01]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
  rsa-oaep-encrypt:
    512:
      cost: 6.866us
      factors: [0.9904, 0.9928, 0.9935, 0.9963, 1, 1.004, 1.012, 1.189, 1.296]
      samples: 290
    1024:
      cost: 10.878us
      factors: [0.9906, 0.9939, 0.9952, 0.997, 1, 1.005, 1.012, 1.241, 1.394]
      samples: 290
    2048:
      cost: 24.782us
      factors: [0.9941, 0.9958, 0.9965, 0.9982, 1, 1.003, 1.022, 1.205, 1.322]
      samples: 290
    3072:
      cost: 47.178us
      factors: [0.9951, 0.9966, 0.9971, 0.9981, 1, 1.004, 1.075, 1.196, 1.369]
      samples: 290
    4096:
      cost: 76.854us
      factors: [0.995, 0.9965, 0.997, 0.9982, 1, 1.006, 1.012, 1.105, 1.17]
      samples: 290
  rsa-oaep-decrypt:
    512:
      cost: 43.256us
      factors: [0.9856, 0.9882, 0.9906, 0.9942, 1, 1.021, 1.065, 1.288, 2.304]
      samples: 290
    1024:
      cost: 98.97us
      factors: [0.9936, 0.9947, 0.9954, 0.9966, 1, 1.008, 1.089, 1.132, 2.33]
      samples: 290
    2048:
      cost: 662.28us
      factors: [0.9831, 0.9845, 0.9862, 0.9943, 1, 1.011, 1.029, 1.054, 1.524]
      samples: 279
    3072:
      cost: 2.0133ms
      factors: [0.9923, 0.9927, 0.9935, 0.9966, 1, 1.008, 1.015, 1.022, 1.123]
      samples: 72
    4096:
      cost: 4.547ms
      factors: [0.9955, 0.9979, 0.9983, 0.9988, 1, 1.004, 1.005, 1.008, 1.011]
      samples: 27
  aes-128-gcm-encrypt:
    intercept: 911.79ns
    perByte: 0.23872ns
    factors: [0.9691, 0.9745, 0.977, 0.9819, 1.008, 1.022, 1.033, 1.058, 1.327]
    samples: 1450
  aes-128-gcm-decrypt:
    intercept: 1.0049us
    perByte: 0.23746ns
    factors: [0.9808, 0.9822, 0.9838, 0.9952, 1.006, 1.01, 1.017, 1.045, 1.336]
    samples: 1450
  aes-256-gcm-encrypt:
    intercept: 967.96ns
    perByte: 0.26385ns
    factors: [0.9679, 0.9766, 0.98, 0.9883, 1.005, 1.015, 1.026, 1.074, 1.35]
    samples: 1450
  aes-256-gcm-decrypt:
    intercept: 1.0481us
    perByte: 0.262ns
    factors: [0.9769, 0.9806, 0.9835, 0.9962, 1.005, 1.01, 1.019, 1.046, 1.304]
    samples: 1450
  aes-128-cbc-encrypt:
    intercept: 596.53ns
    perByte: 0.84325ns
    factors: [0.9858, 0.9922, 0.9941, 0.9953, 1.002, 1.006, 1.019, 1.092, 1.251]
    samples: 1387
  aes-128-cbc-decrypt:
    intercept: 701.09ns
    perByte: 0.10522ns
    factors: [0.9748, 0.9782, 0.9811, 0.9882, 1.001, 1.02, 1.039, 1.126, 1.271]
    samples: 1450 # medians of first and second half differ by 2.1 %
  aes-256-cbc-encrypt:
    intercept: 606.16ns
    perByte: 1.1585ns
    factors: [0.9897, 0.9901, 0.9904, 0.9935, 1.001, 1.012, 1.016, 1.056, 1.242]
    samples: 1303
  aes-256-cbc-decrypt:
    intercept: 720.8ns
    perByte: 0.14673ns
    factors: [0.9713, 0.9814, 0.9845, 0.9901, 1.005, 1.012, 1.039, 1.109, 1.232]
    samples: 1450
  sha-256:
    intercept: 158.6ns
    perByte: 0.63327ns
    factors: [0.9858, 0.9891, 0.9932, 0.9943, 1, 1.005, 1.016, 1.07, 1.245]
    samples: 1445
  ecdsa-p256-keygen:
    cost: 33.798us
    factors: [0.9449, 0.9517, 0.9572, 0.9708, 1, 1.078, 1.2, 1.273, 1.478]
    samples: 290
  ecdsa-p256-sign:
    cost: 25.869us
    factors: [0.9866, 0.9892, 0.9905, 0.994, 1, 1.016, 1.039, 1.189, 1.313]
    samples: 290
  ecdsa-p256-verify:
    cost: 71.729us
    factors: [0.9889, 0.9909, 0.9918, 0.9942, 1, 1.01, 1.128, 1.166, 1.28]
    samples: 290
  x509-verify:
    cost: 272.55us
    factors: [0.9502, 0.9539, 0.9577, 0.9679, 1, 1.034, 1.077, 1.134, 1.412]
    samples: 290
  x25519-keygen:
    cost: 46.081us
    factors: [0.994, 0.9949, 0.9957, 0.9974, 1, 1.014, 1.028, 1.252, 1.329]
    samples: 290
  x25519-derive:
    cost: 41.142us
    factors: [0.9913, 0.9921, 0.9928, 0.9943, 1, 1.007, 1.015, 1.053, 1.359]
    samples: 290
  ecdh-p256-derive:
    cost: 109.92us
    factors: [0.9921, 0.9931, 0.9939, 0.9957, 1, 1.008, 1.09, 1.118, 1.177]
    samples: 290
  socket-write:
    intercept: 6.3155us
    perByte: 0.10231ns
    factors: [0.6017, 0.8329, 0.8544, 0.8963, 1.042, 1.086, 1.194, 1.289, 1.749]
    samples: 1450 # medians of first and second half differ by 23 %
  socket-read:
    intercept: 962.92ns
    perByte: 0.044837ns
    factors: [0.8029, 0.8141, 0.82, 0.8898, 1.101, 1.371, 1.963, 2.846, 3.384]
    samples: 1450 # medians of first and second half differ by 4.5 %
  ec-p256-multiply:
    cost: 51.998us
    factors: [0.9944, 0.9956, 0.9967, 0.9982, 1, 1.003, 1.014, 1.054, 1.222]
    samples: 290
  ec-p256-add:
    cost: 974.17ns
    factors: [0.9891, 0.9915, 0.9937, 0.9966, 1, 1.004, 1.007, 1.012, 1.37]
    samples: 290
  modexp:
    512:
      cost: 42.5us
      factors: [0.9976, 0.9979, 0.9983, 0.999, 1, 1.002, 1.004, 1.2, 1.292]
      samples: 290
    1024:
      cost: 311.32us
      factors: [0.9891, 0.9898, 0.9901, 0.9919, 1, 1.02, 1.04, 1.058, 1.187]
      samples: 290
    2048:
      cost: 2.2188ms
      factors: [0.9904, 0.9935, 0.9942, 0.9959, 1, 1.003, 1.006, 1.007, 1.01]
      samples: 68
    3072:
      cost: 7.1491ms
      factors: [0.9976, 0.9978, 0.9979, 0.9987, 1, 1.001, 1.003, 1.007, 1.018]
      samples: 18
    4096:
      cost: 16.6ms
      factors: [0.9964, 0.9965, 0.9966, 0.998, 1, 1.002, 1.004, 1.004, 1.004]
      samples: 7
  hmac-sha-256:
    intercept: 258.57ns
    perByte: 0.6349ns
    factors: [0.9852, 0.9868, 0.9901, 0.9946, 0.9997, 1.006, 1.02, 1.099, 1.259]
    samples: 1433
  sha-1:
    intercept: 154.5ns
    perByte: 0.59412ns
    factors: [0.9843, 0.9856, 0.9936, 0.995, 1.001, 1.006, 1.017, 1.084, 1.248]
    samples: 1450
  sha-512:
    intercept: 257.31ns
    perByte: 1.3358ns
    factors: [0.9795, 0.9806, 0.9809, 0.9849, 0.999, 1.027, 1.042, 1.052, 1.244]
    samples: 1286
  ed25519-keygen:
    cost: 47.023us
    factors: [0.9935, 0.9946, 0.9954, 0.9971, 1, 1.017, 1.037, 1.185, 1.343]
    samples: 290
  ed25519-sign:
    cost: 43.612us
    factors: [0.9972, 0.9977, 0.9979, 0.9986, 1, 1.003, 1.018, 1.247, 1.31]
    samples: 290
  ed25519-verify:
    cost: 116.16us
    factors: [0.9968, 0.998, 0.9985, 0.999, 1, 1.007, 1.076, 1.097, 1.141]
    samples: 290
  tls-server-full:
    cost: 181.23us
    factors: [0.7276, 0.8828, 0.8916, 0.9759, 1, 1.077, 1.123, 1.175, 1.536]
    samples: 98 # medians of first and second half differ by 5.4 %
  tls-server-resumed:
    cost: 154.18us
    factors: [0.8292, 0.8786, 0.9001, 0.9776, 1, 1.083, 1.128, 1.194, 1.38]
    samples: 243 # medians of first and second half differ by 3.3 %
  tls-client-full:
    cost: 187.27us
    factors: [0.4822, 0.7913, 0.8293, 0.9012, 1, 1.122, 1.241, 1.34, 1.517]
    samples: 40 # medians of first and second half differ by 9.6 %
  tls-client-resumed:
    cost: 141.36us
    factors: [0.8319, 0.877, 0.9245, 0.9783, 1, 1.089, 1.15, 1.204, 1.433]
    samples: 274
  tls-ticket-certificate:
    cost: 197.8us
    factors: [0.7603, 0.8658, 0.941, 0.9723, 1, 1.044, 1.099, 1.144, 1.231]
    samples: 74
