# Devices verify a key before they send, by the Message on Transmission Protocol (MTP).
name: mtp-devices
question: How does key verification by MTP scale with the number of devices and the delay to the broker?
answer: [mean pubcheck latency, mean datasend latency, mean register latency]
seed: 1

network:
  transport: tcp
  topology: { type: tree }             # access switches of 48 devices around one core
  link: { rate: 1Gbps, loss: 0 }       # each device's own link
  mtu: 9000                            # jumbo frames: a send moves 2 GB to 2,000 devices

crypto:
  execution: modelled                  # the same times as real, without doing the arithmetic
  rsaBits: 2048
  aes: aes-256-gcm

hosts:                                 # what the nodes of each role run on; one machine each
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

mqtt: { noDelay: true }                # as in paper-mqtt-testbed.yaml

keyVerification:
  protocol: mtp
  payload: 1MB                         # the paper's (section 5.1); MB = 1024 * 1024 bytes
  rounds: 1                            # each: a verification, then a send, between two devices
  registration: together               # every device registers as soon as it has joined
  announceInterval: 100ms              # the broker announces keys registered within it together

sweep:                                 # every combination, each repeated with other random draws
  keyVerification.devices: [3, 10, 100, 500, 1000, 2000]
  network.link.delay: [0ms, 5ms, 50ms] # one way: one room, one city, half the way round the world
  repetitions: 5
