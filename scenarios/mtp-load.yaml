# Devices verify keys and send data at the same time. The offered load is that of all devices together.
name: mtp-load
question: How many key verifications per second can 3 to 2,000 devices make, and with what latency?
answer: [pubcheck throughput, p95 pubcheck latency, pubcheck loss]
seed: 1

network:
  fidelity: message
  topology: { type: tree }             # access switches of 48 devices around one core
  link: { rate: 1Gbps, delay: 5ms }

crypto: { execution: modelled }        # the same times as real, without doing the arithmetic

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

mqtt: { noDelay: true }                # as in paper-mqtt-testbed.yaml

keyVerification:
  registration: provisioned
  payload: 1KB
  duration: 5s
  arrivals: poisson

sweep:
  keyVerification.devices: [3, 20, 200, 2000]
  keyVerification.rate: [4, 10, 25, 60, 150]   # operations per second
