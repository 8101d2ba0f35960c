# The default costs of the broker. `./iot-ledger reproduce broker` fits them to the recorded runs.
name: "mosquitto"
machine: "Intel(R) Xeon(R) Processor @ 2.00GHz, 2 processors, x86_64"
kernel: "Linux 7.3.0-fc-v793"
broker: "mosquitto 2.0.11 (Debian 2.0.11-1.2+deb12u2)"
date: "2027-01-01"
cpu: # of the saturated broker's process, including system calls and TCP
  read: 5.980us # each packet read
  write: 16.612us # each packet written
  readByte: 0.431ns # each byte read
  writeByte: 0.379ns # each byte written
  largeByte: 1.407ns # each byte read of a packet above 64 KB, in addition
  recipient: 9.535ns # each delivery to an MQTT 3.1.1 client, for each earlier one of its message
  tlsRecord: 2.074us # each TLS record
  tlsByte: 1.016ns # each byte encrypted or decrypted
  connect: 86.687us # a connection, from its acceptance to its end
  subscribe: 1.737us # a SUBSCRIBE, in addition to its packets
memory: # resident [B]
  connection: 747
  retained: { message: 354, byte: 1.01 }
  queued: { message: 329, byte: 1.01 }
measured:
  setup: mosquitto 2.0.11 on a 2.0 GHz Xeon VM
  source: doc/broker-profile.rst
  error: { of: latencies and throughputs, values: 42, median: 0.094, ratios: [0.45, 1.31] }
  range:
    clients: [1, 2500]
    payloadBytes: [16, 1048576]
    threads: 1
    hostProfile: [epyc-go-1.19, x86-server]
    packetCost: 5980ns
    deliveryCost: 16612ns
  otherServers: [0.54, 2.2]
