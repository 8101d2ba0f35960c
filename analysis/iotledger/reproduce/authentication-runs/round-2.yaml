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
      cost: 2.9226ms
      factors: [0.7945, 0.8178, 0.843, 0.9058, 1, 1.126, 1.328, 1.386, 1.679]
      samples: 269
    1024:
      cost: 8.7106ms
      factors: [0.6827, 0.7081, 0.7585, 0.8312, 1, 1.212, 1.478, 1.601, 1.837]
      samples: 269 # medians of first and second half differ by 2.6 %
    2048:
      cost: 179.88ms
      factors: [0.3717, 0.4246, 0.4825, 0.6826, 1, 1.629, 2.308, 2.56, 3.468]
      samples: 43 # medians of first and second half differ by 9.7 %
    3072:
      cost: 528.84ms
      factors: [0.3083, 0.4237, 0.5075, 0.7239, 1, 1.581, 2.175, 2.548, 2.846]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
    4096:
      cost: 1420.6ms
      factors: [0.2292, 0.3104, 0.4072, 0.6236, 1, 1.514, 2.165, 2.388, 3.01]
      source: "scaled from rsa-keygen 2048 by the ratio in x86-server"
      estimated: true
  rsa-oaep-encrypt:
    512:
      cost: 6.8691us
      factors: [0.9891, 0.9916, 0.9932, 0.9965, 1, 1.007, 1.047, 1.198, 2.021]
      samples: 269
    1024:
      cost: 10.873us
      factors: [0.9901, 0.9932, 0.9944, 0.9966, 1, 1.004, 1.016, 1.108, 1.33]
      samples: 269
    2048:
      cost: 24.751us
      factors: [0.9951, 0.9961, 0.9968, 0.998, 1, 1.003, 1.019, 1.208, 1.329]
      samples: 269
    3072:
      cost: 47.148us
      factors: [0.9959, 0.9969, 0.9975, 0.9983, 1, 1.004, 1.129, 1.242, 1.775]
      samples: 269
    4096:
      cost: 76.834us
      factors: [0.9954, 0.9969, 0.9975, 0.9984, 1, 1.004, 1.05, 1.146, 1.526]
      samples: 269
  rsa-oaep-decrypt:
    512:
      cost: 43.642us
      factors: [0.9777, 0.9825, 0.9842, 0.9892, 1, 1.019, 1.042, 1.257, 2.286]
      samples: 269
    1024:
      cost: 99.197us
      factors: [0.9924, 0.9934, 0.994, 0.9954, 1, 1.009, 1.151, 1.389, 2.33]
      samples: 269
    2048:
      cost: 666.87us
      factors: [0.9771, 0.9797, 0.9831, 0.9902, 1, 1.016, 1.057, 1.068, 1.511]
      samples: 180
    3072:
      cost: 2.0475ms
      factors: [0.9786, 0.9795, 0.9809, 0.9893, 1, 1.028, 1.035, 1.077, 1.247]
      samples: 46 # medians of first and second half differ by 3.7 %
    4096:
      cost: 4.5857ms
      factors: [0.9931, 0.9937, 0.9969, 0.9988, 1, 1.002, 1.005, 1.009, 1.014]
      samples: 18
  aes-128-gcm-encrypt:
    intercept: 909.77ns
    perByte: 0.23852ns
    factors: [0.972, 0.9753, 0.9767, 0.9821, 1.007, 1.024, 1.031, 1.094, 1.334]
    samples: 1341
  aes-128-gcm-decrypt:
    intercept: 1.0027us
    perByte: 0.23767ns
    factors: [0.981, 0.9827, 0.9849, 0.9965, 1.005, 1.009, 1.018, 1.111, 1.361]
    samples: 1341
  aes-256-gcm-encrypt:
    intercept: 968.84ns
    perByte: 0.26336ns
    factors: [0.9696, 0.9759, 0.979, 0.9885, 1.007, 1.012, 1.025, 1.05, 1.284]
    samples: 1345
  aes-256-gcm-decrypt:
    intercept: 1.0495us
    perByte: 0.26248ns
    factors: [0.9765, 0.9803, 0.9834, 0.9965, 1.005, 1.01, 1.019, 1.122, 1.313]
    samples: 1345
  aes-128-cbc-encrypt:
    intercept: 594.77ns
    perByte: 0.84325ns
    factors: [0.9863, 0.9933, 0.9944, 0.9958, 1.002, 1.006, 1.019, 1.084, 1.254]
    samples: 1216
  aes-128-cbc-decrypt:
    intercept: 691.76ns
    perByte: 0.1061ns
    factors: [0.9748, 0.9773, 0.9796, 0.9843, 1.007, 1.016, 1.027, 1.169, 1.408]
    samples: 1345
  aes-256-cbc-encrypt:
    intercept: 619.89ns
    perByte: 1.1575ns
    factors: [0.9905, 0.991, 0.9912, 0.9929, 1.001, 1.013, 1.019, 1.057, 1.247]
    samples: 1162
  aes-256-cbc-decrypt:
    intercept: 709.39ns
    perByte: 0.14768ns
    factors: [0.9742, 0.9785, 0.9811, 0.9903, 1.005, 1.01, 1.043, 1.156, 1.392]
    samples: 1330
  sha-256:
    intercept: 157.62ns
    perByte: 0.63307ns
    factors: [0.985, 0.9894, 0.9937, 0.995, 1, 1.005, 1.014, 1.063, 1.253]
    samples: 1239
  ecdsa-p256-keygen:
    cost: 33.693us
    factors: [0.9523, 0.9614, 0.9638, 0.9747, 1, 1.068, 1.222, 1.286, 1.904]
    samples: 264
  ecdsa-p256-sign:
    cost: 25.933us
    factors: [0.9883, 0.9902, 0.9919, 0.9952, 1, 1.017, 1.144, 1.251, 1.986]
    samples: 264
  ecdsa-p256-verify:
    cost: 71.734us
    factors: [0.9896, 0.9906, 0.9917, 0.9945, 1, 1.01, 1.16, 1.382, 1.569]
    samples: 264
  x509-verify:
    cost: 276.04us
    factors: [0.9423, 0.9474, 0.9527, 0.9646, 1, 1.056, 1.153, 1.195, 1.42]
    samples: 264
  x25519-keygen:
    cost: 46.176us
    factors: [0.9933, 0.9941, 0.9952, 0.9971, 1, 1.012, 1.022, 1.251, 1.829]
    samples: 264
  x25519-derive:
    cost: 41.258us
    factors: [0.9895, 0.9901, 0.991, 0.9936, 1, 1.007, 1.017, 1.273, 1.523]
    samples: 264
  ecdh-p256-derive:
    cost: 109.95us
    factors: [0.993, 0.9938, 0.9951, 0.9964, 1, 1.008, 1.092, 1.125, 1.287]
    samples: 264
  socket-write:
    intercept: 6.4027us
    perByte: 0.12703ns
    factors: [0.6312, 0.7745, 0.8476, 0.8763, 1.05, 1.087, 1.206, 1.28, 1.52]
    samples: 1320 # medians of first and second half differ by 25 %
  socket-read:
    intercept: 944.1ns
    perByte: 0.052093ns
    factors: [0.7966, 0.8077, 0.8139, 0.8628, 1.095, 1.177, 1.58, 2.585, 3.017]
    samples: 1320 # medians of first and second half differ by 31 %
  ec-p256-multiply:
    cost: 52.072us
    factors: [0.9939, 0.995, 0.9961, 0.9974, 1, 1.007, 1.015, 1.165, 1.326]
    samples: 264
  ec-p256-add:
    cost: 963.06ns
    factors: [0.9882, 0.9923, 0.9941, 0.9963, 1, 1.004, 1.007, 1.021, 1.346]
    samples: 264
  modexp:
    512:
      cost: 42.52us
      factors: [0.9969, 0.9974, 0.9981, 0.9988, 1, 1.002, 1.004, 1.179, 1.461]
      samples: 264
    1024:
      cost: 310.92us
      factors: [0.9912, 0.9916, 0.9921, 0.9937, 1, 1.021, 1.056, 1.088, 1.127]
      samples: 264
    2048:
      cost: 2.2263ms
      factors: [0.9908, 0.9921, 0.9929, 0.9958, 1, 1.006, 1.01, 1.012, 1.036]
      samples: 40
    3072:
      cost: 7.1773ms
      factors: [0.9951, 0.9952, 0.9956, 0.9983, 1, 1.002, 1.006, 1.008, 1.009]
      samples: 13
    4096:
      cost: 16.631ms
      factors: [0.9993, 0.9993, 0.9994, 0.9997, 1, 1.007, 1.007, 1.008, 1.008]
      samples: 5
  hmac-sha-256:
    intercept: 256.61ns
    perByte: 0.63472ns
    factors: [0.9854, 0.9886, 0.9917, 0.9951, 0.9994, 1.007, 1.02, 1.103, 1.276]
    samples: 1244
  sha-1:
    intercept: 152.53ns
    perByte: 0.59419ns
    factors: [0.984, 0.9846, 0.9935, 0.9947, 1.001, 1.006, 1.017, 1.045, 1.252]
    samples: 1272
  sha-512:
    intercept: 255.99ns
    perByte: 1.3366ns
    factors: [0.9799, 0.9801, 0.9807, 0.9861, 1, 1.032, 1.041, 1.103, 1.248]
    samples: 1144
  ed25519-keygen:
    cost: 47.088us
    factors: [0.9923, 0.9932, 0.9938, 0.9957, 1, 1.028, 1.049, 1.199, 1.394]
    samples: 264
  ed25519-sign:
    cost: 43.591us
    factors: [0.9979, 0.9984, 0.9986, 0.9991, 1, 1.003, 1.008, 1.187, 1.357]
    samples: 264
  ed25519-verify:
    cost: 116.83us
    factors: [0.9955, 0.9968, 0.9973, 0.9979, 1, 1.019, 1.067, 1.088, 1.144]
    samples: 264
  tls-server-full:
    cost: 190.07us
    factors: [0.7643, 0.8745, 0.9394, 0.9645, 1, 1.109, 1.296, 1.376, 1.471]
    samples: 62
  tls-server-resumed:
    cost: 160.12us
    factors: [0.5786, 0.8348, 0.9196, 0.9536, 1, 1.053, 1.129, 1.37, 1.486]
    samples: 155
  tls-client-full:
    cost: 215.28us
    factors: [0.4559, 0.6372, 0.7419, 0.8888, 1, 1.155, 1.325, 1.353, 1.382]
    samples: 27
  tls-client-resumed:
    cost: 143.79us
    factors: [0.5007, 0.8453, 0.8826, 0.9622, 1, 1.064, 1.184, 1.348, 1.471]
    samples: 146
  tls-ticket-certificate:
    cost: 204.16us
    factors: [0.7979, 0.8406, 0.8583, 0.9299, 1, 1.07, 1.124, 1.179, 1.261]
    samples: 48 # medians of first and second half differ by 4.9 %
