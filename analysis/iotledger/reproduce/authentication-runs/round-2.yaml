# CPU time on one core of this machine. Factors are quantiles of the time over the
# cost; they are those of batches where a single operation is too short to time.
format: 1
name: "round-2"
description: "AMD EPYC, 2 processors, Linux x86_64"
library: "OpenSSL 3.0.19 27 Jan 2026"
date: 2027-01-04
quantiles: [0.01, 0.05, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99]
operations:
  rsa-keygen:
    512:
      cost: 2.9588ms
      factors: [0.782, 0.8196, 0.8396, 0.9038, 1, 1.153, 1.366, 1.461, 1.648]
      samples: 290 # medians of first and second half differ by 2.1 %
    1024:
      cost: 8.6195ms
      factors: [0.6858, 0.7281, 0.7566, 0.8359, 1, 1.216, 1.459, 1.572, 2.119]
      samples: 290 # medians of first and second half differ by 2.1 %
    2048:
      cost: 146.33ms
      factors: [0.3584, 0.4749, 0.5279, 0.7457, 1, 1.813, 2.81, 3.761, 4.48]
      samples: 72 # medians of first and second half differ by 3.8 %
    3072:
      cost: 430.21ms
      factors: [0.3083, 0.4237, 0.5075, 0.7239, 1, 1.581, 2.175, 2.548, 2.846]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
    4096:
      cost: 1155.7ms
      factors: [0.2292, 0.3104, 0.4072, 0.6236, 1, 1.514, 2.165, 2.388, 3.01]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
  rsa-oaep-encrypt:
    512:
      cost: 6.9581us
      factors: [0.9852, 0.9877, 0.9901, 0.9941, 1, 1.009, 1.02, 1.177, 1.273]
      samples: 290
    1024:
      cost: 10.989us
      factors: [0.9866, 0.9894, 0.9905, 0.9936, 1, 1.007, 1.035, 1.239, 1.531]
      samples: 290
    2048:
      cost: 24.872us
      factors: [0.9925, 0.9945, 0.9954, 0.9968, 1, 1.008, 1.023, 1.165, 1.255]
      samples: 290
    3072:
      cost: 47.449us
      factors: [0.9911, 0.9922, 0.9928, 0.9943, 1, 1.007, 1.021, 1.162, 1.3]
      samples: 290
    4096:
      cost: 77.245us
      factors: [0.991, 0.9927, 0.9932, 0.9955, 1, 1.009, 1.1, 1.136, 1.29]
      samples: 290
  rsa-oaep-decrypt:
    512:
      cost: 43.742us
      factors: [0.9766, 0.9817, 0.9837, 0.9904, 1, 1.015, 1.037, 1.268, 2.298]
      samples: 290
    1024:
      cost: 99.386us
      factors: [0.9917, 0.9925, 0.9933, 0.9961, 1, 1.007, 1.092, 1.109, 2.332]
      samples: 290
    2048:
      cost: 665.82us
      factors: [0.9783, 0.9799, 0.9815, 0.9917, 1, 1.011, 1.037, 1.061, 1.513]
      samples: 258
    3072:
      cost: 2.0143ms
      factors: [0.9932, 0.9942, 0.9945, 0.9967, 1, 1.009, 1.019, 1.039, 1.321]
      samples: 74
    4096:
      cost: 4.571ms
      factors: [0.9913, 0.9938, 0.9946, 0.9957, 1, 1.008, 1.01, 1.012, 1.019]
      samples: 22
  aes-128-gcm-encrypt:
    intercept: 934.05ns
    perByte: 0.24047ns
    factors: [0.9604, 0.9657, 0.9696, 0.9762, 1.006, 1.025, 1.045, 1.061, 1.323]
    samples: 1450
  aes-128-gcm-decrypt:
    intercept: 985.56ns
    perByte: 0.23923ns
    factors: [0.9751, 0.9787, 0.983, 0.995, 1.003, 1.013, 1.018, 1.029, 1.312]
    samples: 1450
  aes-256-gcm-encrypt:
    intercept: 973.99ns
    perByte: 0.26447ns
    factors: [0.9589, 0.969, 0.9734, 0.9825, 1.006, 1.019, 1.036, 1.049, 1.325]
    samples: 1450
  aes-256-gcm-decrypt:
    intercept: 1.0242us
    perByte: 0.26255ns
    factors: [0.9762, 0.9809, 0.9853, 0.9954, 1.004, 1.013, 1.022, 1.037, 1.306]
    samples: 1450
  aes-128-cbc-encrypt:
    intercept: 589.52ns
    perByte: 0.84517ns
    factors: [0.9797, 0.9864, 0.9918, 0.9942, 0.9997, 1.009, 1.014, 1.074, 1.23]
    samples: 1359
  aes-128-cbc-decrypt:
    intercept: 678.87ns
    perByte: 0.10578ns
    factors: [0.9741, 0.9778, 0.9799, 0.985, 1.001, 1.018, 1.032, 1.135, 1.311]
    samples: 1450
  aes-256-cbc-encrypt:
    intercept: 581.76ns
    perByte: 1.1605ns
    factors: [0.9852, 0.9881, 0.9888, 0.9916, 1, 1.012, 1.023, 1.059, 1.258]
    samples: 1300
  aes-256-cbc-decrypt:
    intercept: 695.16ns
    perByte: 0.14758ns
    factors: [0.9713, 0.9777, 0.9811, 0.9905, 1.005, 1.014, 1.037, 1.121, 1.283]
    samples: 1450
  sha-256:
    intercept: 159.07ns
    perByte: 0.63534ns
    factors: [0.9818, 0.9869, 0.9904, 0.9959, 1, 1.006, 1.017, 1.082, 1.244]
    samples: 1450
  ecdsa-p256-keygen:
    cost: 33.623us
    factors: [0.9457, 0.9563, 0.9618, 0.9739, 1, 1.067, 1.178, 1.235, 1.397]
    samples: 290
  ecdsa-p256-sign:
    cost: 26.039us
    factors: [0.9827, 0.9852, 0.9869, 0.9911, 1, 1.014, 1.039, 1.215, 1.393]
    samples: 290
  ecdsa-p256-verify:
    cost: 71.945us
    factors: [0.9879, 0.9898, 0.9911, 0.9947, 1, 1.008, 1.124, 1.166, 1.256]
    samples: 290
  x509-verify:
    cost: 276.12us
    factors: [0.9397, 0.9478, 0.9528, 0.9654, 1, 1.035, 1.105, 1.185, 1.418]
    samples: 290
  x25519-keygen:
    cost: 46.467us
    factors: [0.9888, 0.9901, 0.9912, 0.9938, 1, 1.008, 1.018, 1.233, 1.344]
    samples: 290
  x25519-derive:
    cost: 41.357us
    factors: [0.9879, 0.9886, 0.9896, 0.9925, 1, 1.006, 1.019, 1.26, 1.417]
    samples: 290
  ecdh-p256-derive:
    cost: 110.19us
    factors: [0.9912, 0.9923, 0.9934, 0.9965, 1, 1.008, 1.083, 1.111, 1.188]
    samples: 290
  socket-write:
    intercept: 6.6456us
    perByte: 0.099074ns
    factors: [0.6544, 0.8789, 0.8882, 0.945, 1.029, 1.113, 1.319, 1.55, 3.387]
    samples: 1450 # medians of first and second half differ by 25 %
  socket-read:
    intercept: 964.56ns
    perByte: 0.057425ns
    factors: [0.7305, 0.7363, 0.7437, 1.009, 1.135, 1.253, 1.594, 2.455, 2.74]
    samples: 1450 # medians of first and second half differ by 33 %
  ec-p256-multiply:
    cost: 52.193us
    factors: [0.9918, 0.9938, 0.9943, 0.9959, 1, 1.005, 1.013, 1.177, 1.281]
    samples: 290
  ec-p256-add:
    cost: 979.81ns
    factors: [0.981, 0.9885, 0.9905, 0.9944, 1, 1.008, 1.013, 1.022, 1.384]
    samples: 290
  modexp:
    512:
      cost: 42.806us
      factors: [0.9909, 0.9917, 0.9919, 0.9933, 1, 1.004, 1.013, 1.233, 1.292]
      samples: 290
    1024:
      cost: 312.27us
      factors: [0.9864, 0.9869, 0.9879, 0.9895, 1, 1.016, 1.03, 1.038, 1.075]
      samples: 290
    2048:
      cost: 2.2211ms
      factors: [0.993, 0.9942, 0.9946, 0.9972, 1, 1.004, 1.012, 1.015, 1.018]
      samples: 55
    3072:
      cost: 7.1605ms
      factors: [0.9971, 0.9972, 0.9977, 0.9986, 1, 1.002, 1.004, 1.005, 1.005]
      samples: 16
    4096:
      cost: 16.671ms
      factors: [0.9922, 0.9928, 0.9935, 0.9964, 1, 1.042, 1.045, 1.046, 1.047]
      samples: 8 # medians of first and second half differ by 4.3 %
  hmac-sha-256:
    intercept: 259.7ns
    perByte: 0.6363ns
    factors: [0.984, 0.9862, 0.99, 0.9948, 1, 1.006, 1.017, 1.087, 1.236]
    samples: 1440
  sha-1:
    intercept: 154.62ns
    perByte: 0.59716ns
    factors: [0.9792, 0.9802, 0.9875, 0.9933, 0.9984, 1.005, 1.014, 1.096, 1.234]
    samples: 1450
  sha-512:
    intercept: 255.72ns
    perByte: 1.3409ns
    factors: [0.977, 0.978, 0.979, 0.9844, 0.9976, 1.028, 1.046, 1.065, 1.247]
    samples: 1275
  ed25519-keygen:
    cost: 47.444us
    factors: [0.9858, 0.9876, 0.9889, 0.9923, 1, 1.014, 1.035, 1.154, 1.309]
    samples: 290
  ed25519-sign:
    cost: 43.912us
    factors: [0.99, 0.9906, 0.9911, 0.9927, 1, 1.002, 1.006, 1.106, 1.285]
    samples: 290
  ed25519-verify:
    cost: 117.29us
    factors: [0.9933, 0.9942, 0.9947, 0.9968, 1, 1.02, 1.083, 1.115, 1.186]
    samples: 290
  tls-server-full:
    cost: 184.87us
    factors: [0.7765, 0.8894, 0.9104, 0.9627, 1, 1.06, 1.137, 1.198, 1.375]
    samples: 93
  tls-server-resumed:
    cost: 157.51us
    factors: [0.8121, 0.8856, 0.9103, 0.97, 1, 1.061, 1.11, 1.154, 1.398]
    samples: 237
  tls-client-full:
    cost: 186.12us
    factors: [0.1527, 0.5048, 0.7428, 0.8512, 1, 1.146, 1.51, 1.628, 1.82]
    samples: 34
  tls-client-resumed:
    cost: 144.27us
    factors: [0.846, 0.8773, 0.9172, 0.9695, 1, 1.072, 1.118, 1.198, 1.312]
    samples: 249
  tls-ticket-certificate:
    cost: 200.58us
    factors: [0.8248, 0.9075, 0.9361, 0.9676, 1, 1.046, 1.094, 1.114, 1.58]
    samples: 68 # medians of first and second half differ by 3.9 %
