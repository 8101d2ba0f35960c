# The devices are offered more than they can verify and send, and nothing is dropped or times out. So the throughput is
# the highest that each strategy allows.
name: mtp-capacity
question: How far do the strategies quorum and digest raise the highest throughput of MTP?
answer: [datasend throughput]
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
  rate: 400
  duration: 1s
  queueLimit: 1000
  verificationTimeout: 300s

sweep:
  keyVerification.devices: [3, 10, 30, 100, 300, 1000, 2000]
  keyVerification.verification.type: [broadcast, quorum, digest]
