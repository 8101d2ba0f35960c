# The sweep compares six strategies, with 10 to 2,000 devices. Device 1's copy of device 2's key has been replaced
# by the attacker's key. 30 % of the devices help the attacker: they answer Check whatever keys they hold. Half of
# the sends are device 1's. The others are device 3's, which is not attacked.
name: verification-strategies
question: Which wrong keys does each verification strategy catch, and what does it cost?
answer: [pubcheck.caught, mean pubcheck latency, pubcheck.bytes]
seed: 1

network:
  topology: { type: tree }
  link: { rate: 1Gbps, delay: 5ms }
  mtu: 9000                            # jumbo frames: the data of a send goes to all devices

crypto:
  execution: modelled                  # wrong keys are found out as by real cryptography
  rsaBits: 2048

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

mqtt: { noDelay: true }                # as in paper-mqtt-testbed.yaml

keyVerification:
  protocol: mtp
  payload: 1KB
  rounds: 20
  pairs: [[1, 2], [3, 4]]              # sender, recipient, in turn
  registration: provisioned
  verification:
    type: broadcast
    witnesses: 3                       # quorum: few, so that 30 % can hide something
    timeToLive: 10min                  # cached

faults:
  - { type: tamper-key, device: 1, target: 2, replacement: attacker }
  - { type: compromise, devices: 30% }

sweep:
  keyVerification.verification.type: [none, broadcast, quorum, cached, digest, ledger]
  keyVerification.devices: [10, 50, 200, 1000, 2000]
  repetitions: 3
