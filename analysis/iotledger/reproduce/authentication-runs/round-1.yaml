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
      cost: 2.946ms
      factors: [0.7788, 0.81, 0.8381, 0.9006, 1, 1.152, 1.306, 1.399, 1.725]
      samples: 310
    1024:
      cost: 8.5036ms
      factors: [0.6918, 0.7202, 0.762, 0.8692, 1, 1.186, 1.473, 1.586, 1.945]
      samples: 310 # medians of first and second half differ by 5.4 %
    2048:
      cost: 171.48ms
      factors: [0.3354, 0.4224, 0.53, 0.6463, 1, 1.409, 1.929, 2.45, 3.144]
      samples: 93 # medians of first and second half differ by 3.3 %
    3072:
      cost: 504.13ms
      factors: [0.3083, 0.4237, 0.5075, 0.7239, 1, 1.581, 2.175, 2.548, 2.846]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
    4096:
      cost: 1354.3ms
      factors: [0.2292, 0.3104, 0.4072, 0.6236, 1, 1.514, 2.165, 2.388, 3.01]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
  rsa-oaep-encrypt:
    512:
      cost: 6.993us
      factors: [0.9765, 0.9877, 0.9909, 0.9956, 1, 1.005, 1.014, 1.159, 1.23]
      samples: 310
    1024:
      cost: 10.958us
      factors: [0.9932, 0.9945, 0.9954, 0.9975, 1, 1.005, 1.016, 1.231, 1.301]
      samples: 310
    2048:
      cost: 24.831us
      factors: [0.9956, 0.9965, 0.997, 0.9982, 1, 1.004, 1.016, 1.175, 1.276]
      samples: 310
    3072:
      cost: 47.237us
      factors: [0.996, 0.9969, 0.9975, 0.9985, 1, 1.004, 1.029, 1.18, 1.258]
      samples: 310
    4096:
      cost: 76.904us
      factors: [0.9955, 0.9969, 0.9973, 0.9982, 1, 1.006, 1.1, 1.142, 1.162]
      samples: 310
  rsa-oaep-decrypt:
    512:
      cost: 43.477us
      factors: [0.9845, 0.9874, 0.9897, 0.993, 1, 1.019, 1.16, 1.292, 2.283]
      samples: 310
    1024:
      cost: 99.07us
      factors: [0.9946, 0.9955, 0.9962, 0.9974, 1, 1.006, 1.078, 1.12, 2.34]
      samples: 310
    2048:
      cost: 660.65us
      factors: [0.9841, 0.9857, 0.9871, 0.9956, 1, 1.011, 1.024, 1.039, 1.513]
      samples: 310
    3072:
      cost: 2.0127ms
      factors: [0.9924, 0.9931, 0.9936, 0.9959, 1, 1.004, 1.013, 1.083, 1.363]
      samples: 96
    4096:
      cost: 4.5499ms
      factors: [0.9972, 0.9972, 0.9973, 0.9985, 1, 1.004, 1.011, 1.06, 1.113]
      samples: 31
  aes-128-gcm-encrypt:
    intercept: 933.1ns
    perByte: 0.23915ns
    factors: [0.9605, 0.9672, 0.9713, 0.9837, 1.004, 1.024, 1.043, 1.066, 1.278]
    samples: 1550
  aes-128-gcm-decrypt:
    intercept: 984.77ns
    perByte: 0.23818ns
    factors: [0.9814, 0.9845, 0.9857, 0.9946, 1.005, 1.01, 1.022, 1.043, 1.308]
    samples: 1550
  aes-256-gcm-encrypt:
    intercept: 956.91ns
    perByte: 0.26371ns
    factors: [0.9675, 0.9727, 0.9755, 0.9819, 1.006, 1.019, 1.033, 1.046, 1.319]
    samples: 1550
  aes-256-gcm-decrypt:
    intercept: 1.003us
    perByte: 0.26301ns
    factors: [0.976, 0.9792, 0.9833, 0.9962, 1.005, 1.011, 1.021, 1.037, 1.302]
    samples: 1550
  aes-128-cbc-encrypt:
    intercept: 590.82ns
    perByte: 0.84315ns
    factors: [0.9821, 0.9879, 0.9939, 0.9952, 1.002, 1.007, 1.018, 1.132, 1.306]
    samples: 1526
  aes-128-cbc-decrypt:
    intercept: 681.3ns
    perByte: 0.10626ns
    factors: [0.9722, 0.9769, 0.9807, 0.9871, 1.002, 1.015, 1.03, 1.126, 1.27]
    samples: 1550
  aes-256-cbc-encrypt:
    intercept: 585.93ns
    perByte: 1.1588ns
    factors: [0.9804, 0.9884, 0.9904, 0.9918, 1, 1.013, 1.025, 1.064, 1.254]
    samples: 1436
  aes-256-cbc-decrypt:
    intercept: 698.38ns
    perByte: 0.14763ns
    factors: [0.969, 0.9792, 0.9827, 0.9891, 1.005, 1.012, 1.024, 1.086, 1.237]
    samples: 1550
  sha-256:
    intercept: 160.18ns
    perByte: 0.63498ns
    factors: [0.9843, 0.9867, 0.9908, 0.9962, 1, 1.006, 1.015, 1.056, 1.202]
    samples: 1550
  ecdsa-p256-keygen:
    cost: 33.383us
    factors: [0.9535, 0.9602, 0.9646, 0.9752, 1, 1.116, 1.199, 1.334, 1.55]
    samples: 310
  ecdsa-p256-sign:
    cost: 25.976us
    factors: [0.988, 0.9903, 0.9924, 0.9949, 1, 1.013, 1.035, 1.231, 1.491]
    samples: 310
  ecdsa-p256-verify:
    cost: 71.939us
    factors: [0.9887, 0.9898, 0.9907, 0.9935, 1, 1.006, 1.016, 1.118, 1.19]
    samples: 310
  x509-verify:
    cost: 271.92us
    factors: [0.9541, 0.9586, 0.9619, 0.9714, 1, 1.033, 1.094, 1.125, 1.244]
    samples: 310
  x25519-keygen:
    cost: 46.256us
    factors: [0.9929, 0.9935, 0.9939, 0.9959, 1, 1.008, 1.02, 1.251, 1.361]
    samples: 310
  x25519-derive:
    cost: 41.287us
    factors: [0.9891, 0.9905, 0.991, 0.9925, 1, 1.005, 1.021, 1.256, 1.525]
    samples: 310
  ecdh-p256-derive:
    cost: 110.08us
    factors: [0.9912, 0.9928, 0.9937, 0.9956, 1, 1.007, 1.094, 1.13, 1.188]
    samples: 310
  socket-write:
    intercept: 6.4364us
    perByte: 0.10482ns
    factors: [0.5936, 0.7229, 0.8624, 0.9114, 1.02, 1.087, 1.177, 1.27, 1.7]
    samples: 1550 # medians of first and second half differ by 9.9 %
  socket-read:
    intercept: 928.32ns
    perByte: 0.057148ns
    factors: [0.7365, 0.7476, 0.7583, 1.066, 1.122, 1.199, 2.222, 2.45, 2.784]
    samples: 1550 # medians of first and second half differ by 3 %
  ec-p256-multiply:
    cost: 52.028us
    factors: [0.9942, 0.9961, 0.9971, 0.9979, 1, 1.005, 1.011, 1.15, 1.251]
    samples: 310
  ec-p256-add:
    cost: 991.39ns
    factors: [0.985, 0.9888, 0.9901, 0.9946, 1, 1.007, 1.021, 1.318, 1.563]
    samples: 310
  modexp:
    512:
      cost: 42.56us
      factors: [0.996, 0.9972, 0.9974, 0.9981, 1, 1.008, 1.058, 1.223, 1.317]
      samples: 310
    1024:
      cost: 312.75us
      factors: [0.9853, 0.9859, 0.9866, 0.9889, 1, 1.017, 1.042, 1.072, 1.181]
      samples: 310
    2048:
      cost: 2.2212ms
      factors: [0.9918, 0.9925, 0.9929, 0.9964, 1, 1.004, 1.012, 1.02, 1.061]
      samples: 89
    3072:
      cost: 7.1519ms
      factors: [0.9974, 0.9982, 0.9983, 0.9992, 1, 1.002, 1.002, 1.005, 1.007]
      samples: 21
    4096:
      cost: 16.573ms
      factors: [0.9977, 0.9982, 0.9988, 0.9991, 1, 1.001, 1.011, 1.032, 1.048]
      samples: 10
  hmac-sha-256:
    intercept: 258.71ns
    perByte: 0.63519ns
    factors: [0.9848, 0.9875, 0.9912, 0.9951, 1, 1.007, 1.024, 1.137, 1.316]
    samples: 1550
  sha-1:
    intercept: 153.93ns
    perByte: 0.59426ns
    factors: [0.9844, 0.985, 0.9933, 0.9961, 1.001, 1.007, 1.02, 1.122, 1.251]
    samples: 1550
  sha-512:
    intercept: 255.8ns
    perByte: 1.337ns
    factors: [0.9795, 0.9799, 0.9808, 0.9873, 0.9991, 1.027, 1.045, 1.055, 1.234]
    samples: 1402
  ed25519-keygen:
    cost: 47.243us
    factors: [0.9895, 0.9905, 0.9912, 0.9948, 1, 1.011, 1.029, 1.157, 1.36]
    samples: 310
  ed25519-sign:
    cost: 43.712us
    factors: [0.9947, 0.9954, 0.9959, 0.997, 1, 1.006, 1.016, 1.18, 1.254]
    samples: 310
  ed25519-verify:
    cost: 118.75us
    factors: [0.9948, 0.9957, 0.9961, 0.9971, 1, 1.011, 1.068, 1.092, 1.16]
    samples: 310
  tls-server-full:
    cost: 180.34us
    factors: [0.8105, 0.893, 0.9077, 0.9764, 1, 1.058, 1.136, 1.156, 1.192]
    samples: 139
  tls-server-resumed:
    cost: 156.16us
    factors: [0.8488, 0.8837, 0.9226, 0.974, 1, 1.08, 1.161, 1.244, 1.83]
    samples: 309
  tls-client-full:
    cost: 182.64us
    factors: [0.7409, 0.7775, 0.8403, 0.9395, 1, 1.081, 1.196, 1.325, 1.399]
    samples: 51
  tls-client-resumed:
    cost: 144.37us
    factors: [0.8188, 0.8698, 0.9037, 0.9662, 1, 1.064, 1.118, 1.194, 1.385]
    samples: 310
  tls-ticket-certificate:
    cost: 199.75us
    factors: [0.9014, 0.9284, 0.944, 0.967, 1, 1.051, 1.105, 1.165, 1.186]
    samples: 97
