# A constant load of key verification, with ever more data for each verified key.
name: mtp-payload
question: How do the size of the data and the network's delay change the throughput and latency of MTP?
answer: [datasend throughput, p95 pubcheck latency, p95 datasend latency]
seed: 1

network:
  fidelity: message
  topology: { type: tree }             # access switches of 48 devices around one core
  link: { rate: 100Mbps }

crypto: { execution: modelled }        # the same times as real, without doing the arithmetic

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

mqtt: { noDelay: true }                # as in paper-mqtt-testbed.yaml

keyVerification:
  registration: provisioned
  arrivals: poisson
  devices: 20
  rate: 30                             # operations per second of all devices together
  duration: 10s

sweep:
  keyVerification.payload: [100B, 1KB, 10KB, 100KB, 1MB]
  network.link.delay: [1ms, 10ms, 50ms, 200ms]   # one way
  repetitions: 3
