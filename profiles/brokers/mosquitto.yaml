# CPU time of the broker's process, with the kernel's part in it: system calls, TCP, loopback.
#
# busy: packets of many clients wait, one of each, so that the broker does not sleep between them;
#   brought to what a broker takes that is full.
# isolated: each packet finds the broker asleep; to wake up costs more than the work.
# A broker's costs matter when it is busy, so these are the ones that a simulated broker takes;
# what waking up adds to the delay of a message is small beside any network's.
name: mosquitto
machine: "AMD EPYC, 2 processors, x86_64"
kernel: "Linux 7.3.0-fc-v793"
broker: "mosquitto 2.0.11 (Debian 2.0.11-1.2+deb12u2)"
date: 2026-12-24
cpu:
  busy:
    publish: [7.044us, 19.13us, 33.42us] # QoS 0, 1, 2: read, and acknowledged
    delivery: [9.538us, 14.61us, 21.99us] # QoS 0, 1, 2: to one subscriber, until it has acknowledged
    readByte: 0.6274ns # of a PUBLISH on the wire
    writeByte: 0.5769ns
    residual: { mean: 0.094, largest: 0.27 }
  isolated:
    publish: [33.54us, 53.2us, 82.09us] # QoS 0, 1, 2: read, and acknowledged
    delivery: [9.844us, 18.67us, 30.7us] # QoS 0, 1, 2: to one subscriber, until it has acknowledged
    readByte: 0ns # of a PUBLISH on the wire
    writeByte: 0.2741ns
    residual: { mean: 0.071, largest: 0.33 }
  connect: 142.3us # TCP connection, CONNECT, DISCONNECT, end
  subscribe: 2.513us # one filter more in SUBSCRIBE
  ping: 21.45us # PINGREQ and PINGRESP
memory: # resident [B]
  connection: 747
  retained: { message: 354, byte: 1.01 }
  queued: { message: 329, byte: 1.01 }
# full, QoS 1: publishers, subscribers of each: deliveries a second of CPU time
#   100   1: 29613
#     1 100: 67502
# busy: QoS, receivers, bytes: measured, fitted
#   0  0    30: 5.309us, 7.062us
#   0  0  1039: 6.556us, 7.695us
#   0  0  4111: 8.7us, 9.623us
#   0  0 16400: 15.32us, 17.33us
#   0  1    30: 16.18us, 16.62us
#   0  1  1039: 13.55us, 17.83us
#   0  1  4111: 15.89us, 21.53us
#   0  1 16400: 28.63us, 36.33us
#   0  8    30: 65.95us, 83.51us
#   0  8  1039: 69.01us, 88.8us
#   0  8  4111: 74.87us, 104.9us
#   0  8 16400: 146.9us, 169.3us
#   0 32    30: 189.8us, 312.8us
#   0 32  1039: 232.4us, 332.1us
#   0 32  4111: 294.4us, 390.7us
#   0 32 16400: 512.5us, 625.3us
#   1  0    32: 13.52us, 19.15us
#   1  0  1041: 15.83us, 19.78us
#   1  0  4113: 17.25us, 21.71us
#   1  0 16402: 25.91us, 29.42us
#   1  1    32: 29.83us, 33.77us
#   1  1  1041: 32.53us, 34.99us
#   1  1  4113: 30.68us, 38.68us
#   1  1 16402: 61.77us, 53.48us
#   1  8    32: 100.5us, 136.1us
#   1  8  1041: 95.64us, 141.4us
#   1  8  4113: 115.4us, 157.5us
#   1  8 16402: 213.4us, 222us
#   1 32    32: 293.6us, 487.1us
#   1 32  1041: 361.6us, 506.4us
#   1 32  4113: 382.9us, 565us
#   1 32 16402: 674.6us, 799.6us
#   2  0    32: 22.13us, 33.44us
#   2  0  1041: 25.93us, 34.07us
#   2  0  4113: 34.96us, 36us
#   2  0 16402: 37.7us, 43.71us
#   2  1    32: 53.35us, 55.45us
#   2  1  1041: 50.91us, 56.67us
#   2  1  4113: 60.91us, 60.37us
#   2  1 16402: 64.16us, 75.17us
#   2  8    32: 161.3us, 209.5us
#   2  8  1041: 126.4us, 214.8us
#   2  8  4113: 137.2us, 230.9us
#   2  8 16402: 209us, 295.4us
#   2 32    32: 514.7us, 737.8us
#   2 32  1041: 609.8us, 757.1us
#   2 32  4113: 675.6us, 815.7us
#   2 32 16402: 866.4us, 1050us
# isolated: QoS, receivers, bytes: measured, fitted
#   0  0    30: 36.91us, 33.54us
#   0  0  1039: 35.43us, 33.54us
#   0  0  4111: 30.74us, 33.54us
#   0  0 16400: 28.62us, 33.54us
#   0  1    30: 40.4us, 43.4us
#   0  1  1039: 52.12us, 43.67us
#   0  1  4111: 66.84us, 44.51us
#   0  1 16400: 44.99us, 47.88us
#   0  8    30: 109.5us, 112.4us
#   0  8  1039: 119us, 114.6us
#   0  8  4111: 128.2us, 121.3us
#   0  8 16400: 146.9us, 148.3us
#   0 32    30: 338.2us, 348.8us
#   0 32  1039: 352.9us, 357.7us
#   0 32  4111: 381.2us, 384.6us
#   0 32 16400: 469.4us, 492.4us
#   1  0    32: 48.4us, 53.2us
#   1  0  1041: 48us, 53.2us
#   1  0  4113: 54.11us, 53.2us
#   1  0 16402: 58.34us, 53.2us
#   1  1    32: 81.24us, 71.87us
#   1  1  1041: 71.93us, 72.15us
#   1  1  4113: 81.32us, 72.99us
#   1  1 16402: 81.46us, 76.36us
#   1  8    32: 176.9us, 202.6us
#   1  8  1041: 197.4us, 204.8us
#   1  8  4113: 205.9us, 211.5us
#   1  8 16402: 242.1us, 238.5us
#   1 32    32: 670.9us, 650.8us
#   1 32  1041: 676.8us, 659.6us
#   1 32  4113: 741.4us, 686.6us
#   1 32 16402: 783.8us, 794.4us
#   2  0    32: 76.7us, 82.09us
#   2  0  1041: 76.54us, 82.09us
#   2  0  4113: 74.88us, 82.09us
#   2  0 16402: 81.3us, 82.09us
#   2  1    32: 153.9us, 112.8us
#   2  1  1041: 124.9us, 113.1us
#   2  1  4113: 119.6us, 113.9us
#   2  1 16402: 128.8us, 117.3us
#   2  8    32: 318.6us, 327.8us
#   2  8  1041: 304.1us, 330us
#   2  8  4113: 313.4us, 336.7us
#   2  8 16402: 424.4us, 363.6us
#   2 32    32: 1091us, 1065us
#   2 32  1041: 1045us, 1074us
#   2 32  4113: 1102us, 1101us
#   2 32 16402: 1153us, 1208us
measured:
  setup: "mosquitto 2.0.11 on AMD EPYC"
  note: "After the fit, the costs were scaled to the throughput of the saturated broker."
  source: "doc/broker-profile.rst"
  error: { of: "CPU time per message", values: 48, mean: 0.28, largest: 0.7, fitted: true }
  range:
    clients: [1, 200]
    payloadBytes: [16, 16402]
    threads: 1
    hostProfile: [epyc-go-1.19, x86-server]
