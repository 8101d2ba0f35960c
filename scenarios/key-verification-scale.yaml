# One device sends 10 messages per second. Before each, it asks all others to confirm the receiver's key (MTP).
# In mtp-load.yaml, all devices send.
name: key-verification-scale
question: How does key verification scale with the number of devices and the network delay?
answer: [mean pubcheck latency, pubcheck throughput]
seed: 1

network:
  fidelity: message
  topology: { type: tree }             # access switches of 48 devices around one core

crypto: { execution: modelled }        # the same times as real, without doing the arithmetic

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

mqtt: { noDelay: true }                # as in paper-mqtt-testbed.yaml

keyVerification:
  registration: provisioned
  payload: 1KB
  pairs: [[1, 2]]                      # sender, recipient
  rate: 10                             # operations per second
  duration: 5s

sweep:
  keyVerification.devices: [3, 30, 300, 1000, 2000]
  network.link.delay: [1ms, 5ms, 10ms]   # of each device's link, one way
  repetitions: 3
