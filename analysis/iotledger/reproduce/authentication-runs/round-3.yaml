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
      cost: 2.9238ms
      factors: [0.7873, 0.8251, 0.8431, 0.9038, 1, 1.147, 1.309, 1.419, 1.638]
      samples: 310 # medians of first and second half differ by 3.4 %
    1024:
      cost: 8.4787ms
      factors: [0.6884, 0.712, 0.7626, 0.8554, 1, 1.207, 1.453, 1.609, 1.988]
      samples: 310
    2048:
      cost: 165.27ms
      factors: [0.3447, 0.419, 0.4802, 0.6682, 1, 1.546, 2.201, 2.747, 3.942]
      samples: 88
    3072:
      cost: 485.88ms
      factors: [0.3083, 0.4237, 0.5075, 0.7239, 1, 1.581, 2.175, 2.548, 2.846]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
    4096:
      cost: 1305.2ms
      factors: [0.2292, 0.3104, 0.4072, 0.6236, 1, 1.514, 2.165, 2.388, 3.01]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
  rsa-oaep-encrypt:
    512:
      cost: 6.9561us
      factors: [0.9864, 0.9893, 0.9913, 0.9947, 1, 1.006, 1.012, 1.153, 1.241]
      samples: 310
    1024:
      cost: 10.948us
      factors: [0.9907, 0.9936, 0.9945, 0.9973, 1, 1.006, 1.014, 1.206, 1.348]
      samples: 310
    2048:
      cost: 24.844us
      factors: [0.9943, 0.9961, 0.9967, 0.9983, 1, 1.004, 1.021, 1.204, 1.263]
      samples: 310
    3072:
      cost: 47.298us
      factors: [0.9945, 0.9956, 0.9962, 0.9977, 1, 1.004, 1.015, 1.151, 1.245]
      samples: 310
    4096:
      cost: 76.885us
      factors: [0.9952, 0.9965, 0.9971, 0.9983, 1, 1.005, 1.091, 1.124, 1.239]
      samples: 310
  rsa-oaep-decrypt:
    512:
      cost: 43.437us
      factors: [0.9813, 0.9844, 0.9858, 0.9909, 1, 1.018, 1.047, 1.222, 2.291]
      samples: 310
    1024:
      cost: 99.145us
      factors: [0.9938, 0.9944, 0.995, 0.9964, 1, 1.008, 1.099, 1.13, 2.286]
      samples: 310
    2048:
      cost: 661.02us
      factors: [0.9847, 0.9857, 0.9864, 0.9905, 1, 1.009, 1.022, 1.054, 1.519]
      samples: 310
    3072:
      cost: 2.0134ms
      factors: [0.9925, 0.9928, 0.9941, 0.9962, 1, 1.003, 1.008, 1.014, 1.312]
      samples: 99
    4096:
      cost: 4.5533ms
      factors: [0.9968, 0.9973, 0.9975, 0.9988, 1, 1.004, 1.011, 1.015, 1.021]
      samples: 31
  aes-128-gcm-encrypt:
    intercept: 933.89ns
    perByte: 0.23902ns
    factors: [0.96, 0.9658, 0.9704, 0.9786, 1.007, 1.029, 1.043, 1.051, 1.258]
    samples: 1550
  aes-128-gcm-decrypt:
    intercept: 986.37ns
    perByte: 0.23806ns
    factors: [0.9797, 0.9821, 0.984, 0.9939, 1.006, 1.01, 1.023, 1.073, 1.339]
    samples: 1550
  aes-256-gcm-encrypt:
    intercept: 976.98ns
    perByte: 0.2638ns
    factors: [0.9598, 0.968, 0.974, 0.9819, 1.007, 1.023, 1.037, 1.049, 1.333]
    samples: 1550
  aes-256-gcm-decrypt:
    intercept: 1.0238us
    perByte: 0.26291ns
    factors: [0.978, 0.9818, 0.9836, 0.9946, 1.005, 1.012, 1.022, 1.084, 1.32]
    samples: 1550
  aes-128-cbc-encrypt:
    intercept: 591.78ns
    perByte: 0.84303ns
    factors: [0.9855, 0.9879, 0.9936, 0.9952, 1.001, 1.007, 1.015, 1.087, 1.251]
    samples: 1522
  aes-128-cbc-decrypt:
    intercept: 681.88ns
    perByte: 0.1061ns
    factors: [0.9742, 0.9782, 0.9815, 0.9858, 1.001, 1.019, 1.027, 1.112, 1.245]
    samples: 1550
  aes-256-cbc-encrypt:
    intercept: 590.03ns
    perByte: 1.1583ns
    factors: [0.9859, 0.9897, 0.9901, 0.9926, 1, 1.013, 1.024, 1.066, 1.272]
    samples: 1429
  aes-256-cbc-decrypt:
    intercept: 701.04ns
    perByte: 0.14721ns
    factors: [0.973, 0.9812, 0.9828, 0.9902, 1.003, 1.012, 1.026, 1.118, 1.258]
    samples: 1550
  sha-256:
    intercept: 160.43ns
    perByte: 0.63291ns
    factors: [0.9853, 0.9861, 0.9937, 0.9953, 1.001, 1.006, 1.016, 1.101, 1.252]
    samples: 1540
  ecdsa-p256-keygen:
    cost: 33.694us
    factors: [0.948, 0.9558, 0.9602, 0.9705, 1, 1.084, 1.208, 1.365, 1.615]
    samples: 305
  ecdsa-p256-sign:
    cost: 25.799us
    factors: [0.9891, 0.9909, 0.9919, 0.9944, 1, 1.015, 1.029, 1.079, 1.298]
    samples: 305
  ecdsa-p256-verify:
    cost: 71.803us
    factors: [0.9893, 0.9908, 0.9918, 0.9942, 1, 1.007, 1.128, 1.164, 1.254]
    samples: 305
  x509-verify:
    cost: 276.74us
    factors: [0.9385, 0.9477, 0.9519, 0.9646, 1, 1.051, 1.116, 1.167, 1.254]
    samples: 306
  x25519-keygen:
    cost: 46.137us
    factors: [0.9943, 0.9954, 0.9961, 0.9974, 1, 1.01, 1.019, 1.21, 1.388]
    samples: 305
  x25519-derive:
    cost: 41.017us
    factors: [0.9944, 0.9958, 0.9966, 0.9976, 1, 1.009, 1.014, 1.02, 1.249]
    samples: 305
  ecdh-p256-derive:
    cost: 110.02us
    factors: [0.9917, 0.993, 0.9937, 0.9953, 1, 1.006, 1.091, 1.111, 1.216]
    samples: 305
  socket-write:
    intercept: 6.1024us
    perByte: 0.1047ns
    factors: [0.582, 0.6837, 0.8586, 0.9106, 1.022, 1.094, 1.197, 1.274, 1.479]
    samples: 1525 # medians of first and second half differ by 2.6 %
  socket-read:
    intercept: 622.05ns
    perByte: 0.052992ns
    factors: [0.7126, 0.726, 0.7395, 1.05, 1.127, 1.253, 2.256, 2.838, 3.097]
    samples: 1525 # medians of first and second half differ by 33 %
  ec-p256-multiply:
    cost: 52.067us
    factors: [0.9948, 0.9958, 0.9965, 0.9977, 1, 1.004, 1.011, 1.196, 1.269]
    samples: 305
  ec-p256-add:
    cost: 997.5ns
    factors: [0.9846, 0.9875, 0.9903, 0.9943, 1, 1.007, 1.017, 1.025, 1.334]
    samples: 305
  modexp:
    512:
      cost: 42.55us
      factors: [0.9965, 0.9972, 0.9976, 0.9986, 1, 1.008, 1.012, 1.222, 1.317]
      samples: 305
    1024:
      cost: 309.75us
      factors: [0.9938, 0.9947, 0.9955, 0.9971, 1, 1.024, 1.036, 1.056, 1.08]
      samples: 305
    2048:
      cost: 2.2192ms
      factors: [0.9934, 0.9938, 0.9943, 0.9956, 1, 1.004, 1.013, 1.018, 1.059]
      samples: 83
    3072:
      cost: 7.1447ms
      factors: [0.9977, 0.998, 0.9985, 0.999, 1, 1.002, 1.003, 1.006, 1.01]
      samples: 22
    4096:
      cost: 16.577ms
      factors: [0.9985, 0.9985, 0.9985, 0.9988, 1, 1.001, 1.024, 1.027, 1.029]
      samples: 9
  hmac-sha-256:
    intercept: 258.09ns
    perByte: 0.63577ns
    factors: [0.9842, 0.9877, 0.9914, 0.995, 1, 1.007, 1.018, 1.116, 1.275]
    samples: 1525
  sha-1:
    intercept: 154.76ns
    perByte: 0.59464ns
    factors: [0.9833, 0.9841, 0.9926, 0.9945, 1, 1.007, 1.017, 1.062, 1.234]
    samples: 1525
  sha-512:
    intercept: 259.44ns
    perByte: 1.3385ns
    factors: [0.9775, 0.9787, 0.9794, 0.983, 0.9996, 1.038, 1.054, 1.088, 1.245]
    samples: 1378
  ed25519-keygen:
    cost: 47.289us
    factors: [0.9875, 0.9896, 0.9907, 0.9932, 1, 1.013, 1.037, 1.215, 1.32]
    samples: 305
  ed25519-sign:
    cost: 43.712us
    factors: [0.9952, 0.9954, 0.9959, 0.9968, 1, 1.006, 1.01, 1.221, 1.274]
    samples: 305
  ed25519-verify:
    cost: 116.56us
    factors: [0.9949, 0.996, 0.9963, 0.9972, 1, 1.006, 1.083, 1.107, 1.189]
    samples: 305
  tls-server-full:
    cost: 180.16us
    factors: [0.8007, 0.882, 0.905, 0.9773, 1, 1.053, 1.156, 1.213, 1.302]
    samples: 132
  tls-server-resumed:
    cost: 156.81us
    factors: [0.7843, 0.8696, 0.901, 0.9752, 1, 1.073, 1.119, 1.177, 1.322]
    samples: 307
  tls-client-full:
    cost: 189.99us
    factors: [0.4744, 0.8126, 0.8204, 0.8836, 1, 1.086, 1.26, 1.329, 1.636]
    samples: 49 # medians of first and second half differ by 9.8 %
  tls-client-resumed:
    cost: 142.56us
    factors: [0.7887, 0.8799, 0.911, 0.9741, 1, 1.072, 1.116, 1.234, 1.456]
    samples: 309
  tls-ticket-certificate:
    cost: 200.35us
    factors: [0.9114, 0.9401, 0.9573, 0.9783, 1, 1.045, 1.086, 1.102, 1.234]
    samples: 98
